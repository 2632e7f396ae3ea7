# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Per-vehicle options: manufacturer-specific behavior, timeouts, and the length of the base."""

from dataclasses import dataclass, replace
from typing import Mapping, Tuple

from robot_swarm_orch.config import check, check_ranges, param, RobotConfig
from robot_swarm_orch.domain.load_reports import Finding
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MapSettings
from robot_swarm_orch.types import LoadAction

ACTIONS: Mapping[LoadAction, str] = {
    LoadAction.PICK: 'pick', LoadAction.DROP: 'drop', LoadAction.DOCK: 'finePositioning',
    LoadAction.CHARGE: 'startCharging', LoadAction.INSPECT: 'detectObject'}
"""What vehicles call the load actions, unless `VehicleOptions.actions` says otherwise."""

OUTCOMES = tuple(finding.value for finding in Finding if finding is not Finding.LOAD_READ)
"""What a failed pick or drop can tell about the stock."""

FIELD_PARENTS = ('', 'nodes', 'nodes.nodePosition', 'nodes.actions', 'edges')
"""The parts of an order to which `VehicleOptions.order_fields` can add."""


@dataclass(frozen=True)
class VehicleOptions:
    """What may differ between kinds of vehicles."""

    map_id: str = param('', "mapId that the vehicle uses for the site's map; empty: the site name")
    streets_ahead: int = param(
        2, 'maximum number of lanes released ahead of the vehicle, unless it needs more room to '
        'brake; if it loses the broker, it drives on to their end', 1, 20)
    deviation_m: float = param(
        0.05, 'distance from a node within which the vehicle may count it as reached, and stop; '
        'at most position_error_m [m]', 0.0, 1.0)
    state_old_s: float = param(
        3.0, 'position timeout: a moving vehicle that has not reported its position for this long '
        'is stopped and gets no new nodes [s]', 0.5, 5.0)
    state_period_s: float = param(
        1.0, 'interval at which the state of a moving vehicle is requested while it sends none '
        '[s]',
        0.1, 30.0)
    silent_s: float = param(
        35.0, 'offline timeout of a stationary vehicle; the standard allows 30 s between states '
        '[s]', 5.0, 600.0)
    repeat_s: float = param(
        2.0, 'first interval at which an order or action is resent until the state confirms it '
        '[s]', 0.2, 60.0)
    obeys_max_speed: bool = param(
        False, 'the vehicle obeys the speed limits of edges although its factsheet does not list '
        'that parameter')
    actions: tuple = param(
        (), 'vehicle-specific names of load actions, such as pick=liftLoad; the defaults are '
        + ', '.join(f'{action.name.lower()}={name}' for action, name in ACTIONS.items()))
    parameters: tuple = param(
        (), 'additional parameters of pick and drop actions, such as loadType=EPAL, or of another '
        'action, such as startCharging.current=20')
    maps: Tuple[MapSettings, ...] = param(
        (), "the vehicle's maps, with their transforms to the site; empty: the site's own frame")
    horizon_edges: int = param(
        8, 'maximum number of unreleased edges that an order shows ahead; 0: no horizon', 0, 64)
    always_send_headings: bool = param(
        False, 'send theta and orientation on sites without headings too, whatever the factsheet '
        'lists')
    global_orientation: bool = param(
        False, "send an edge's orientation as an angle on the vehicle's map, not to the edge, "
        'as vda-5050-lib expects')
    safety_fields: tuple = param(
        (), "names of the factsheet's envelopes that are safety fields and not the body, with * "
        'as a wildcard; empty: those whose name or description says so')
    obstacle_errors: tuple = param(
        (), 'errorType values with which the vehicle reports a blocked path, in addition to '
        'fieldViolation and NODE_UNREACHABLE')
    outcomes: tuple = param(
        (), "what the vehicle's error types and texts mean when a pick or drop fails, such as "
        'no_load=stationEmpty, with * as a wildcard; the outcomes are ' + ', '.join(OUTCOMES))
    order_fields: tuple = param(
        (), 'optional fields with a fixed value in every order, such as edges.maxHeight=2.1')
    full_after_s: float = param(
        1800.0, 'a charging vehicle counts as full if it reports 80 % or more, and no rise for '
        'this long; for one that reports only 20 or 80 %, set the time of a charge [s]',
        1.0, 3_600_000.0)

    def __post_init__(self) -> None:
        """Check ranges and pairs."""
        check_ranges(self)
        for name in ('actions', 'parameters', 'outcomes', 'order_fields'):
            pairs = tuple(getattr(self, name))
            object.__setattr__(self, name, pairs)
            for pair in pairs:
                check('=' in pair, f'{name}: {pair!r} must have the form name=value')
        known = [action.name.lower() for action in ACTIONS]
        for pair in self.actions:
            check(pair.split('=')[0] in known, f'actions: {pair!r} must begin with one of '
                  f'{", ".join(known)}')
        for pair in self.outcomes:
            outcome, pattern = pair.split('=', 1)
            check(outcome in OUTCOMES and bool(pattern.strip()), f'outcomes: {pair!r} must be one '
                  f"of {', '.join(OUTCOMES)}, then = and the vehicle's error type or text")
        for pair in self.order_fields:
            check(pair.split('=')[0].removeprefix('order.').rpartition('.')[0] in FIELD_PARENTS,
                  f'order_fields: {pair!r} must name a field of the order, or one under '
                  f'{", ".join(FIELD_PARENTS[1:])}')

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
