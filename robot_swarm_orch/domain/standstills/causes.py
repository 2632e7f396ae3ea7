# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The causes of stops. Their names are stored and sent, so never rename one."""

from enum import Enum
from typing import Mapping, NamedTuple


class Kind(Enum):
    """When a stop counts as lost time: always, while the robot has work to do, or never."""

    FAULT = 'fault'
    DELAY = 'delay'
    ROUTINE = 'routine'


class Cause(NamedTuple):
    """How a cause is shown and counted. `limited_by` is its closest reason in map frames."""

    label: str
    kind: Kind
    limited_by: str = 'none'


CAUSES: Mapping[str, Cause] = {
    # Known to the robot.
    'emergency_stop': Cause('Emergency stop', Kind.FAULT, 'emergency'),
    'no_odometry': Cause('No wheel sensor data', Kind.FAULT, 'stale_odom'),
    'no_scan': Cause('No scanner data', Kind.FAULT, 'stale_scan'),
    'no_camera': Cause('No camera data', Kind.FAULT, 'stale_camera'),
    'sensor_blind': Cause('Sensor cannot see ahead', Kind.FAULT, 'scan'),
    'localization': Cause('Position uncertain', Kind.FAULT, 'pose'),
    'no_lease': Cause('Waiting for fleet control', Kind.FAULT, 'lease'),
    'fenced': Cause('Must rejoin the fleet', Kind.FAULT, 'fenced'),
    'second_controller': Cause('Conflicting drive commands', Kind.FAULT, 'rival'),
    'load_in_doubt': Cause('Load needs checking', Kind.FAULT, 'in_doubt'),
    'cannot_undock': Cause('Cannot undock', Kind.FAULT, 'payload'),
    'unresponsive': Cause('Robot software not responding', Kind.FAULT, 'inactive'),
    'vehicle_error': Cause('Vehicle error', Kind.FAULT, 'inactive'),
    'obstacle': Cause('Obstacle ahead', Kind.DELAY, 'scan'),
    'traffic': Cause('Waiting for traffic', Kind.DELAY, 'authority'),
    'no_route': Cause('No open route', Kind.DELAY),
    'lift': Cause('Waiting for a lift', Kind.DELAY, 'authority'),
    'paused': Cause('Paused', Kind.DELAY),
    'manual': Cause('Manual mode', Kind.DELAY),
    'inactive': Cause('Not active', Kind.DELAY, 'inactive'),
    'starting': Cause('Starting', Kind.DELAY, 'joining'),
    'alarm': Cause('Stopped for the alarm', Kind.FAULT),
    'unknown': Cause('Cause unknown', Kind.DELAY),
    'handling': Cause('Working at a place', Kind.ROUTINE, 'payload'),
    'idle': Cause('Idle', Kind.ROUTINE),
    # Known to the leader.
    'no_link': Cause('No network link', Kind.FAULT, 'lease'),
    'no_leader': Cause('Fleet control had no leader', Kind.FAULT, 'lease'),
    'offline': Cause('Offline', Kind.DELAY),
    'door': Cause('Waiting for a door', Kind.DELAY, 'authority'),
    'device': Cause('Waiting for a device', Kind.DELAY),
    'closed': Cause('Route closed', Kind.DELAY, 'authority'),
    'confirmation': Cause('Waiting for confirmation', Kind.DELAY),
    'stray_load': Cause('Load without an order', Kind.DELAY),
    'no_destination': Cause('Waiting to deliver', Kind.DELAY),
    'charger_queue': Cause('Waiting for a charger', Kind.DELAY),
    'charging': Cause('Charging', Kind.ROUTINE),
}


def cause_named(name: str) -> Cause:
    """Return a cause; one of a later release is shown by its name."""
    return CAUSES.get(name) or Cause(name.replace('_', ' ').capitalize(), Kind.DELAY)
