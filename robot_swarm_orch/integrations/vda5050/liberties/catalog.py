# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The list of what VDA 5050 2.0, 2.1 and 3.0 leave to a vehicle, and a random vehicle from it."""

from dataclasses import dataclass, Field, field, fields
from random import Random
from typing import Any, Dict, Tuple

from robot_swarm_orch.config import check, check_choice, check_ranges
from robot_swarm_orch.integrations.vda5050.dialects import VERSIONS
from robot_swarm_orch.integrations.vda5050.virtual import QUIRKS
from robot_swarm_orch.util.documents import Document

NO_FACTSHEET = 'none'
NEEDS = ('position', 'stop', 'direction')
"""What a vehicle may lack although the fleet cannot do without it, as named in `lacks`."""

_NUMBER_MAX = 1e6
_LACKING_SHARE = 0.03  # of drawn vehicles


def _liberty(default: Any, doc: str, *choices: Any, is_declared: bool = False) -> Any:
    """
    Return a field of `Liberties`, with the values that are drawn besides its default.

    A tuple takes any subset of them. is_declared: only a factsheet makes it known to the fleet.
    """
    is_number = type(default) in (int, float)
    return field(default=default, metadata={
        'doc': doc, 'choices': choices or (True,), 'is_declared': is_declared,
        'low': 0 if is_number else None, 'high': _NUMBER_MAX if is_number else None})


def _declared(default: Any, doc: str, *choices: Any) -> Any:
    return _liberty(default, doc, *choices, is_declared=True)


@dataclass(frozen=True)
class Liberties:
    """One kind of vehicle. The defaults take no liberty; a limit of 0 is none."""

    version: str = _liberty('2.1', 'Version of the standard', *VERSIONS)
    factsheet: str = _liberty(
        'on_request', 'When it publishes its factsheet; `unretained` is on request, as 2.0 allows',
        'at_start', 'unretained', NO_FACTSHEET)

    # Limits
    id_length: int = _declared(0, 'Longest id of an order, node, edge or action', 8, 9, 12, 32, 36)
    load_id_length: int = _declared(0, 'Longest `loadId`; it reports no longer one', 4, 32)
    message_bytes: int = _declared(0, 'Longest message', 1500, 4000)
    order_nodes: int = _declared(0, 'Most nodes in one message', 2, 3, 5)
    node_states: int = _declared(0, 'Most nodes that it can have ahead', 2, 4)
    instant_actions: int = _declared(0, 'Most instant actions in one message', 1, 2)
    action_parameters: int = _declared(0, 'Most parameters of an action', 4, 6)
    action_states: int = _declared(0, 'Most action states; the oldest ended ones go', 3, 5)
    errors: int = _declared(0, 'Most errors in a state; the newest stay', 1)
    order_interval_s: float = _declared(0.0, 'Least time between orders', 0.5, 1.0, 2.0)

    # Orders
    unsupported: Tuple[str, ...] = _declared(
        (), 'Optional fields of an order that it rejects', 'theta', 'allowedDeviationXY',
        'allowedDeviationTheta', 'maxSpeed', 'maxRotationSpeed', 'orientation', 'trajectory',
        'length')
    required: Tuple[str, ...] = _declared(
        (), 'Optional fields of an order that it needs', 'trajectory', 'length', 'theta',
        'allowedDeviationXY', 'maxSpeed')
    lists_no_fields: bool = _declared(
        False, 'Its `optionalParameters` are empty, and it takes all fields that it can use')
    knows_layout: bool = _liberty(
        False, 'After the first node of an order, it takes only nodes and lanes of the site')
    cancels_at_node: bool = _liberty(False, 'After `cancelOrder`, it drives on to a node')

    # Actions
    required_parameters: Tuple[str, ...] = _declared(
        (), 'Parameters that a pick or drop needs; a pick of 2.x always needs the first two',
        'stationType', 'loadType', 'lhd')
    unsupported_parameters: Tuple[str, ...] = _declared(
        (), 'Parameters of a pick or drop that it rejects', 'loadId', 'stationName')
    blocking_type: str = _declared(
        'any', 'The only `blockingType` that it takes; in 3.0, only on nodes', 'HARD', 'SOFT')
    charging_scope: str = _declared('both', 'Where it takes `startCharging`', 'node', 'instant')
    no_state_request: bool = _declared(False, 'It does not support `stateRequest`')
    no_pause: bool = _declared(False, 'It does not support `startPause`, as 2.x allows')
    prepares_s: float = _liberty(
        0.0, 'Time for which an action is `INITIALIZING`, and can be `PAUSED`', 0.5, 2.0)
    aborts_transfers: bool = _liberty(False, '`cancelOrder` stops a running pick or drop')
    failure_report: str = _liberty(
        'fleet_code', 'How it says why a pick or drop has failed: by its own text as the result, '
        'by its own error type, or not at all', 'own_result', 'own_error', 'silent')

    # State, visualization and connection
    omits: Tuple[str, ...] = _liberty(
        (), 'Optional fields that its messages lack', 'actionType', 'paused', 'newBaseRequest',
        'velocity', 'loads', 'loadId', 'errorDescription', 'visualizationHeader')
    is_verbose: bool = _liberty(False, 'It fills in optional fields that the fleet has no use for')
    deviation_range_m: float = _liberty(
        0.0, 'The `deviationRange` that it reports for display', 0.15, 0.5, 2.0)
    coarse_battery: bool = _liberty(False, 'Its state of charge is 20 % or 80 %')
    warns: bool = _liberty(False, 'It always lists a warning that maintenance is due')
    state_interval_s: float = _liberty(0.1, 'Least time between states', 0.5, 1.0)
    state_period_s: float = _liberty(30.0, 'Longest time between states', 1.0, 5.0)
    visualization_s: float = _liberty(0.0, 'Period of `visualization`; 0: never', 0.5, 1.0)
    clock_behind_s: float = _liberty(0.0, 'How far its timestamps are behind', 2.0, 7200.0)
    wraps_header_id: bool = _liberty(False, 'Its `headerId` overflows after some messages')

    quirks: Tuple[str, ...] = _liberty((), 'Those of `virtual_fleet --quirk`', *QUIRKS)
    lacks: Tuple[str, ...] = _liberty(
        (), 'Makes it unfit for the fleet: it reports no `position`, has no action to `stop` it, '
        'or needs a `direction` that nobody has configured', *NEEDS)

    def __post_init__(self) -> None:
        """Check the names and the ranges."""
        check_ranges(self)
        for item in fields(self):
            value, choices = getattr(self, item.name), item.metadata['choices']
            if isinstance(value, str):
                check_choice(item.name, value, tuple(dict.fromkeys((str(item.default), *choices))))
            for name in value if isinstance(value, tuple) else ():
                check_choice(item.name, name, choices)
        both = ', '.join(sorted(set(self.required) & set(self.unsupported)))
        check(not both, f'{both} cannot be both required and unsupported: remove one')


def draw_liberties(rng: Random) -> Document:
    """Return a vehicle, as the fields of `Liberties` that differ from their defaults."""
    share = rng.uniform(0.15, 0.6)  # some take few liberties, so that no single one hides others
    drawn = {item.name: _draw(rng, item, share) for item in fields(Liberties)}
    drawn['version'] = rng.choice(VERSIONS)
    drawn['lacks'] = [rng.choice(NEEDS)] if rng.random() < _LACKING_SHARE else []
    _make_coherent(drawn)
    return {item.name: drawn[item.name] for item in fields(Liberties)
            if item.name == 'version' or drawn[item.name] not in (item.default, [])}


def _draw(rng: Random, item: 'Field[Any]', share: float) -> Any:
    choices = item.metadata['choices']
    if isinstance(item.default, tuple):
        return [name for name in choices if rng.random() < share * 0.7]
    return rng.choice(choices) if rng.random() < share else item.default


def _make_coherent(drawn: Dict[str, Any]) -> None:
    """Remove what no vehicle of the standard would combine."""
    if drawn['factsheet'] == 'unretained' and drawn['version'] != '2.0' or drawn['lacks']:
        drawn['factsheet'] = 'on_request'
    if drawn['factsheet'] == NO_FACTSHEET:  # it has no limits that the fleet could not know of
        drawn.update({item.name: item.default for item in fields(Liberties)
                      if item.metadata['is_declared']})
        drawn['quirks'] = [one for one in drawn['quirks']
                           if one not in ('numeric_ids', 'ignores_max_speed')]
    if drawn['version'] == '3.0':
        drawn['no_pause'] = False
    else:  # 2.0 has no `blockingTypes`, and the schema of 2.1 admits no value for them
        drawn['blocking_type'] = 'any'
    if drawn['lacks']:
        drawn['lists_no_fields'] = False
    if drawn['lists_no_fields']:
        drawn['unsupported'] = drawn['required'] = []
    if 'ignores_max_speed' in drawn['quirks']:
        drawn['required'] = [name for name in drawn['required'] if name != 'maxSpeed']
    drawn['unsupported'] = [name for name in drawn['unsupported'] if name not in drawn['required']]
    if drawn['no_state_request'] and not drawn['visualization_s']:
        drawn['state_period_s'] = 1.0  # else nothing would show it between two nodes
