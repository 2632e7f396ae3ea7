# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds the state and factsheet messages that a robot sends to its master control."""

from math import isfinite, isnan
from typing import Any, List, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.error_list import error_entry
from robot_swarm_orch.integrations.vda5050.json_fields import LARGEST_BYTES
from robot_swarm_orch.types import LoadReading, Odometry, Pose, STANDSTILL
from robot_swarm_orch.util.documents import Document

# What stands for the position of a robot that knows none: the standard has it say so, and lets
# only those leave the position out that can never tell it.
_NOWHERE = Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, 0.0)
_NO_POSE = 'the pose is missing, too old or too uncertain'
_NO_CHARGE = 'the state of charge is not measured, and 0 % stands in for it: publish battery_state'


def is_driving(body: Odometry) -> bool:
    """Return the state's `driving`, which includes turning on the spot."""
    return max(abs(body.motion.speed_mps), abs(body.motion.yaw_rate_radps)) > STILL_MPS


def instant_action_types(address: Address) -> Tuple[str, ...]:
    """Return the instant actions that every robot here supports."""
    kinds = ('cancelOrder', 'startPause', 'stopPause', 'stopCharging', 'stateRequest',
             'factsheetRequest', address.dialect['init_position'],
             address.dialect['clear_actions'])
    return tuple(filter(None, kinds))


def state_words(robot: Any) -> Document:
    """Return the body of a state message of a robot (`robot.VdaRobot`)."""
    words, errand, body = robot.address.dialect, robot.errand, robot.body or _NOWHERE
    pose, motion, reading = body.pose, body.motion, robot.device.reading()
    ahead, errors = robot.ahead, robot.error_list.entries + robot.complaints
    is_localized, percent = robot.is_localized and robot.body is not None, 100.0 * robot.battery
    if not is_localized:
        errors.append(error_entry(robot.address.version, 'LOCALIZATION_ERROR', _NO_POSE))
    if isnan(percent):  # the field is mandatory, and 0 is the value that promises nothing
        percent = 0.0
        errors.append(error_entry(robot.address.version, 'BATTERY_UNKNOWN', _NO_CHARGE))
    state: Document = {
        'orderId': errand.order_id, 'orderUpdateId': errand.update_id,
        'lastNodeId': errand.last_node, 'lastNodeSequenceId': errand.last_sequence,
        'nodeStates': [{'nodeId': stop.node_id, 'sequenceId': stop.sequence,
                        'released': stop.released} for stop in ahead],
        'edgeStates': [{'edgeId': stop.edge_id, 'sequenceId': stop.edge_sequence,
                        'released': stop.released} for stop in ahead],
        'driving': is_driving(body),
        'paused': robot.reports_paused, 'operatingMode': robot.reported_mode,
        'newBaseRequest': bool(errand.horizon) and not errand.is_halted and sum(
            stop.released for stop in errand.ahead) < 2,
        words['position']: {
            'x': pose.x_m, 'y': pose.y_m, 'theta': pose.yaw_rad, 'mapId': robot.map_id,
            words['localized']: is_localized,
            **({'deviationRange': body.pose_error_m} if isfinite(body.pose_error_m) else {})},
        'velocity': {'vx': motion.speed_mps, 'vy': 0.0, 'omega': motion.yaw_rate_radps},
        **({} if robot.device_actions.carries(reading) is None else {'loads': _loads(reading)}),
        words['power']: {words['charge']: percent, 'charging': robot.charging},
        'errors': errors,
        'safetyState': {words['emergency_stop']: robot.emergency_stop,
                        'fieldViolation': robot.field_violation},
        'actionStates': list(errand.actions.values())}
    told = words['instant_states']
    state[told] = state.get(told, []) + list(robot.instant.values())
    return state


def _loads(reading: Optional[LoadReading]) -> List[Document]:
    """Return the loads on board; an id or mass that is not known is left out."""
    if reading is None or not reading.carrying:
        return []
    is_known = isfinite(reading.load_mass_kg) and reading.load_mass_kg >= 0.0
    return [{**({'loadId': reading.load_id} if reading.load_id else {}),
             **({'weight': reading.load_mass_kg} if is_known else {})}]


def factsheet(robot: Any) -> Document:
    """Return the body of the factsheet of a robot (`robot.VdaRobot`)."""
    config, words = robot.config, robot.address.dialect
    side_m = round(1.414 * config.footprint_radius_m, 3)
    length_m, width_m = robot.size_m or (side_m, side_m)
    actions = [{'actionType': kind, 'pauseAllowed': robot.rule_of(kind).moves,
                'actionScopes': ['NODE', 'INSTANT'] if kind in robot.also_instant else ['NODE'],
                'cancelAllowed': True} for kind in (*robot.load_actions, *config.tools)]
    actions += [{'actionType': kind, 'actionScopes': ['INSTANT'], 'pauseAllowed': False,
                 'cancelAllowed': False} for kind in instant_action_types(robot.address)]
    supported: Tuple[str, ...] = (
        'nodes.nodePosition.theta', 'nodes.nodePosition.allowedDeviationXY',
        'nodes.nodePosition.allowedDeviationTheta', 'nodes.actions.actionParameters',
        f'edges.{words["maximum_speed"]}', f'edges.{words["maximum_rate"]}')
    if robot.reverses:
        supported += ('edges.orientation', 'edges.orientationType',
                      f'edges.{words["rotation_allowed"] or "reachOrientationBeforeEntering"}')
    if robot.swerves:
        supported += ('edges.corridor',)
    optional = [{'parameter': 'order.nodes.nodePosition', 'support': 'REQUIRED'},
                *({'parameter': f'order.{name}', 'support': 'SUPPORTED'} for name in supported)]
    return {
        'typeSpecification': {
            'seriesName': robot.type.series_name, words['class']: robot.type.vehicle_class,
            words['kinematics']: words['differential'],
            words['load']: config.payload_max_kg, 'localizationTypes': ['NATURAL'],
            'navigationTypes': ['VIRTUAL_LINE_GUIDED']},
        'physicalParameters': {
            words['top_speed']: config.speed_mps, words['slowest']: 0.01,
            words['acceleration']: config.acceleration_mps2, words['braking']: config.brake_mps2,
            words['lowest']: robot.type.height_m, words['highest']: robot.type.height_m,
            **({words['top_rate']: config.yaw_rate_radps} if words['top_rate'] else {}),
            'length': length_m, 'width': width_m},
        'protocolLimits': {
            words['string_limits']: {words['message_length']: LARGEST_BYTES},
            words['array_limits']: {},
            'timing': {words['order_interval']: 0.0, words['state_interval']: 0.1}},
        'protocolFeatures': {'optionalParameters': optional, words['actions']: actions},
        words['geometry']: {}, 'loadSpecification': {}}
