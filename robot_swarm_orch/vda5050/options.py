# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How the fleet treats a VDA 5050 vehicle: what its maker leaves open, and how far it may go."""

from dataclasses import dataclass, replace
from typing import Mapping

from robot_swarm_orch.config import check, check_ranges, param, RobotConfig
from robot_swarm_orch.types import LoadAction

ACTIONS: Mapping[LoadAction, str] = {
    LoadAction.PICK: 'pick', LoadAction.DROP: 'drop', LoadAction.DOCK: 'finePositioning',
    LoadAction.CHARGE: 'startCharging', LoadAction.INSPECT: 'detectObject'}
"""What vehicles call the load actions, unless `VehicleOptions.actions` says otherwise."""


@dataclass(frozen=True)
class VehicleOptions:
    """What may differ between kinds of vehicles."""

    map_id: str = param('', "what the vehicle calls the site's map; empty: the site's name")
    streets_ahead: int = param(
        2, 'how many streets ahead of the vehicle are released at most, unless it needs more room '
        'to brake; without the broker it drives on to the end of them', 1, 20)
    deviation_m: float = param(
        0.05, 'how far from a node the vehicle may count it as passed, and stop [m]', 0.0, 1.0)
    state_old_s: float = param(
        3.0, 'a vehicle that moves and has not said where it is for this long is stopped, and '
        'gets nothing new [s]', 0.5, 5.0)
    state_period_s: float = param(
        1.0, 'how often a vehicle that moves is asked for its state, if it is silent [s]',
        0.1, 30.0)
    silent_s: float = param(
        35.0, 'a vehicle that stands and was not heard for this long is silent [s]; the standard '
        'lets it be silent for 30 s', 5.0, 600.0)
    repeat_s: float = param(
        2.0, 'an order or action is said again after this long, until the state shows it [s]',
        0.2, 60.0)
    obeys_max_speed: bool = param(
        False, 'the vehicle obeys the speed limit of an edge although its factsheet does not list '
        'that parameter')
    actions: tuple = param(
        (), 'names of load actions that differ, such as pick=liftLoad')
    parameters: tuple = param(
        (), 'further parameters of pick and drop, such as lhd=LHD1')

    def __post_init__(self) -> None:
        """Check ranges and pairs."""
        check_ranges(self)
        for name in ('actions', 'parameters'):
            pairs = tuple(getattr(self, name))
            object.__setattr__(self, name, pairs)
            for pair in pairs:
                check('=' in pair, f'{name}: {pair!r} is not written as name=value')
        known = [action.name.lower() for action in ACTIONS]
        for pair in self.actions:
            check(pair.split('=')[0] in known, f'actions: {pair!r} begins with none of '
                  f'{", ".join(known)}')

    def action(self, action: LoadAction) -> str:
        """Return what the vehicle calls a load action."""
        own = dict(pair.split('=', 1) for pair in self.actions)
        return own.get(action.name.lower(), ACTIONS[action])


def config_of(config: RobotConfig, options: VehicleOptions) -> RobotConfig:
    """
    Return the settings of the mind of such a vehicle.

    It has its own scanner, tells its pose seldom, arrives as exactly as it is told to, and chooses
    itself which end leads.
    """
    check(options.deviation_m <= config.position_error_m,
          f'deviation_m {options.deviation_m} must not exceed position_error_m '
          f'{config.position_error_m}: the vehicle would stop outside of its node')
    return replace(config, scan_required=False, camera=False, camera_required=False,
                   backwards_mps=0.0,
                   odometry_stale_s=max(config.odometry_stale_s, options.state_old_s),
                   arrive_m=max(config.arrive_m, options.deviation_m))
