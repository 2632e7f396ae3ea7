# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds the state and factsheet messages that a robot sends to its master control."""

from math import isfinite
from typing import Any, List, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.integrations.vda5050.json_fields import LARGEST_BYTES
from robot_swarm_orch.types import LoadReading, Odometry, Pose, STANDSTILL
from robot_swarm_orch.util.documents import Document

# What stands for the position of a robot that knows none: the standard has it say so, and lets
# only those leave the position out that can never tell it.
_NOWHERE = Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, 0.0)


def state_words(robot: Any) -> Document:
    """Return the body of a state message of a robot (`robot.VdaRobot`)."""
    words, errand, body = robot.address.dialect, robot.errand, robot.body or _NOWHERE
    pose, motion, reading = body.pose, body.motion, robot.device.reading()
    state: Document = {
        'orderId': errand.order_id, 'orderUpdateId': errand.update_id,
        'lastNodeId': errand.last_node, 'lastNodeSequenceId': errand.last_sequence,
        'nodeStates': [{'nodeId': stop.node_id, 'sequenceId': stop.sequence,
                        'released': stop.released} for stop in robot.ahead],
        'edgeStates': [{'edgeId': stop.edge_id, 'sequenceId': stop.edge_sequence,
                        'released': stop.released} for stop in robot.ahead],
        'driving': abs(motion.speed_mps) > STILL_MPS or abs(motion.yaw_rate_radps) > STILL_MPS,
        'paused': robot.paused, 'operatingMode': robot.mode,
        'newBaseRequest': bool(errand.horizon) and sum(
            stop.released for stop in errand.ahead) < 2,
        words['position']: {
            'x': pose.x_m, 'y': pose.y_m, 'theta': pose.yaw_rad, 'mapId': robot.map_id,
            words['localized']: robot.is_localized and robot.body is not None,
            **({'deviationRange': body.pose_error_m} if isfinite(body.pose_error_m) else {})},
        'velocity': {'vx': motion.speed_mps, 'vy': 0.0, 'omega': motion.yaw_rate_radps},
        'loads': _loads(reading),
        words['power']: {words['charge']: 100.0 * robot.battery, 'charging': robot.charging},
        'errors': robot.errors + robot.complaints,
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
    actions = [{'actionType': kind, 'pauseAllowed': False,
                'actionScopes': ['NODE', 'INSTANT'] if kind in robot.also_instant else ['NODE'],
                'cancelAllowed': True} for kind in (*robot.load_actions, *config.tools)]
    instant = ('cancelOrder', 'startPause', 'stopPause', 'stopCharging', 'stateRequest',
               'factsheetRequest', words['init_position'], words['clear_actions'])
    actions += [{'actionType': kind, 'actionScopes': ['INSTANT'], 'pauseAllowed': False,
                 'cancelAllowed': False} for kind in instant if kind]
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
