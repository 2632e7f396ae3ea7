# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a vehicle with some liberties takes, and how its factsheet says so."""

from typing import Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.util.documents import Document

LOAD_TYPE, LOAD_HANDLER = 'EPAL', 'LHD1'
"""The only values that it takes for `loadType` and `lhd`."""

TRANSFERS = ('pick', 'drop')
_TRANSFER_PARAMETERS = {
    **dict.fromkeys(('lhd', 'stationType', 'stationName', 'loadType', 'loadId', 'side'), 'STRING'),
    'height': 'NUMBER', 'depth': 'NUMBER'}
_OTHER_PARAMETERS = {
    'finePositioning': {'stationType': 'STRING', 'stationName': 'STRING'},
    **dict.fromkeys(('initPosition', 'initializePosition'), {
        'x': 'NUMBER', 'y': 'NUMBER', 'theta': 'NUMBER', 'mapId': 'STRING',
        'lastNodeId': 'STRING'})}


class ActionRules(NamedTuple):
    """Where an action may be used, and the type of each parameter; without any, all are taken."""

    scopes: Tuple[str, ...]
    parameters: Dict[str, str]
    required: Tuple[str, ...] = ()


class Datasheet:
    """
    The rules of one vehicle, which hold whether or not it publishes them.

    fields: SUPPORTED or REQUIRED for each optional field, by its path below `order`.
    """

    def __init__(self, liberties: Liberties, lenient: Document):
        """Restrict the factsheet of the lenient vehicle."""
        self.liberties, self._lenient = liberties, lenient
        self._words = Dialect(liberties.version)
        self.has_numeric_ids = 'numeric_ids' in liberties.quirks
        features = lenient['protocolFeatures']
        self.fields = self._fields(features['optionalParameters'])
        self.actions = {one['actionType']: self._action(one['actionType'], one['actionScopes'])
                        for one in features[self._words['actions']]
                        if self._supports(one['actionType'])}

    def _fields(self, listed: List[Document]) -> Dict[str, str]:
        liberties, words = self.liberties, self._words
        support = {one['parameter'].removeprefix('order.'): one['support'] for one in listed}
        support.update(dict.fromkeys(('edges.trajectory', 'edges.length'), 'SUPPORTED'))
        turning = words['rotation_allowed'] or 'reachOrientationBeforeEntering'
        paths = {
            **{name: [f'nodes.nodePosition.{name}']
               for name in ('theta', 'allowedDeviationXY', 'allowedDeviationTheta')},
            **{name: [f'edges.{name}'] for name in ('trajectory', 'length')},
            'maxSpeed': [f'edges.{words["maximum_speed"]}'],
            'maxRotationSpeed': [f'edges.{words["maximum_rate"]}'],
            'orientation': ['edges.orientation', 'edges.orientationType', f'edges.{turning}']}
        unsupported = {path for name in liberties.unsupported for path in paths[name]}
        support.update({path: 'REQUIRED' for name in liberties.required for path in paths[name]})
        if 'direction' in liberties.lacks:
            support['edges.direction'] = 'REQUIRED'
        return {path: value for path, value in support.items() if path not in unsupported}

    def _supports(self, kind: str) -> bool:
        liberties = self.liberties
        if kind in ('startPause', 'stopPause', 'cancelOrder') and 'stop' in liberties.lacks:
            return False
        if kind in ('startPause', 'stopPause'):
            return not liberties.no_pause
        return not (kind == 'stateRequest' and liberties.no_state_request)

    def _action(self, kind: str, scopes: List[str]) -> ActionRules:
        liberties = self.liberties
        if kind == 'startCharging' and liberties.charging_scope != 'both':
            scopes = [liberties.charging_scope.upper()]
        if kind not in TRANSFERS:
            return ActionRules(tuple(scopes), _OTHER_PARAMETERS.get(kind, {}))
        required = liberties.required_parameters
        if kind == 'pick' and liberties.version != '3.0':
            required += ('stationType', 'loadType')
        parameters = {key: value for key, value in _TRANSFER_PARAMETERS.items()
                      if key not in liberties.unsupported_parameters}
        return ActionRules(tuple(scopes), parameters, required)

    def blocking_type(self, kind: str, scope: str) -> Optional[str]:
        """Return the only blocking type that an action may have, None if any will do."""
        only = self.liberties.blocking_type
        if self.liberties.version == '3.0' and scope == 'INSTANT':
            return 'NONE'
        return None if only == 'any' or kind == 'factsheetRequest' else only

    def factsheet(self) -> Document:
        """Return the body of the factsheet."""
        listed = {} if self.liberties.lists_no_fields else self.fields
        return {
            **self._lenient, 'protocolLimits': self._limits(),
            'protocolFeatures': {
                'optionalParameters': [{'parameter': f'order.{path}', 'support': support}
                                       for path, support in listed.items()],
                self._words['actions']: [self._described(kind) for kind in self.actions]},
            'loadSpecification': {'loadPositions': [LOAD_HANDLER],
                                  'loadSets': [{'setName': 'DEFAULT', 'loadType': LOAD_TYPE}]}}

    def _limits(self) -> Document:
        liberties, words = self.liberties, self._words
        arrays = {
            'order.nodes': liberties.order_nodes, 'order.edges': max(0, liberties.order_nodes - 1),
            'state.nodeStates': liberties.node_states, 'state.errors': liberties.errors,
            'instantActions': liberties.instant_actions,
            'actions.actionsParameters': liberties.action_parameters,
            f'state.{words["instant_states"]}': liberties.action_states}
        return {
            words['string_limits']: {words['message_length']: liberties.message_bytes,
                                     words['id_length']: liberties.id_length,
                                     words['load_id_length']: liberties.load_id_length,
                                     'idNumericalOnly': self.has_numeric_ids},
            words['array_limits']: {name: most for name, most in arrays.items() if most},
            'timing': {words['order_interval']: liberties.order_interval_s,
                       words['state_interval']: liberties.state_interval_s,
                       'defaultStateInterval': liberties.state_period_s,
                       'visualizationInterval': liberties.visualization_s}}

    def _described(self, kind: str) -> Document:
        rules = self.actions[kind]
        described: Document = {'actionType': kind, 'actionScopes': list(rules.scopes)}
        if rules.parameters:
            described['actionParameters'] = [
                {'key': key, 'valueDataType': data_type, 'isOptional': key not in rules.required}
                for key, data_type in rules.parameters.items()]
        if self.liberties.blocking_type != 'any' and kind != 'factsheetRequest':
            described['blockingTypes'] = list(dict.fromkeys(
                self.blocking_type(kind, scope) for scope in rules.scopes))
        if self.liberties.version == '3.0':
            is_cancellable = self.liberties.aborts_transfers or kind not in TRANSFERS
            described.update(pauseAllowed=False, cancelAllowed=is_cancellable)
        return described
