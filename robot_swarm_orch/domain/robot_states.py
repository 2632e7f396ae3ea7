# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The states of a robot as people see them, in one table.

The web UI takes its labels, colors, legend, lists, filters and counts from `STATES`. A state that
depends only on `limited_by` also gives the label in RViz, the alert, and a cause in `swarm why`.
"""

from enum import IntEnum
from typing import Dict, Literal, Mapping, NamedTuple, Optional, Tuple


class Mode(IntEnum):
    """A robot's operating mode; only AUTOMATIC reports may release or request nodes."""

    UNKNOWN = 0
    JOINING = 1
    AUTOMATIC = 2
    MANUAL = 3
    LOST = 4


class Reason(IntEnum):
    """Why a robot's speed is limited; the values match SafetyState.REASON_*."""

    NONE = 0
    AUTHORITY = 1
    LEASE = 2
    SCAN = 3
    PEER = 4
    DETECTION = 5
    STALE_ODOM = 6
    STALE_SCAN = 7
    POSE = 8
    EMERGENCY = 9
    INACTIVE = 10
    JOINING = 11
    FENCED = 12
    PAYLOAD = 13
    IN_DOUBT = 14
    STALE_CAMERA = 15
    RIVAL = 16
    FIRST_ORDER = 17


class Passing(IntEnum):
    """How far a robot is in passing an obstacle; the values match RobotReport.PASSING_*."""

    NONE = 0
    REQUESTED = 1
    DRIVING = 2
    RETURNING = 3


class State(NamedTuple):
    """
    A row of `STATES`. Label, color and severity each come from the first matching row with one.

    when: facts that must all hold. A value is compared for equality, a tuple lists alternatives,
    and `{'below': 0.2}` is an upper limit. The facts are the keys of `gateway.frames.facts_of`
    (`errors` matches if it contains the value) and of `FACTS` in `desk/pages/robot_state.js`.
    group: the filter of `GROUPS` that counts it; `attention` counts the robots on the list of what
    needs a person instead. tone: the color of its label.
    color: of the robot on the map, as '#rrggbb' or a name in `desk/palette.js`.
    legend: the name of that color in the legend.
    severity: 1 or 2 (urgent) draws a ring around the robot and lists it in a replay.
    marker: its label in RViz. alert: (title after the robot's name, what to do).
    """

    when: Mapping[str, object]
    label: str = ''
    group: str = ''
    tone: Literal['', 'good', 'warn', 'bad'] = ''
    color: str = ''
    legend: str = ''
    severity: Literal[0, 1, 2] = 0
    marker: str = ''
    alert: Optional[Tuple[str, str]] = None


GROUPS = {'working': 'Working', 'idle': 'Idle', 'charging': 'At charger',
          'held': 'Paused or manual', 'out': 'Out of service', 'attention': 'Need attention'}
"""The filters of the web UI's list of robots."""

_MAINTENANCE = 'Call maintenance if it does not recover.'

STATES = (
    # What the robot reports.
    State({'incident': 'removed', 'needs_recovery': False}, 'Out of the fleet', 'out', 'warn'),
    State({'incident': 'awaited', 'needs_recovery': True}, 'Offline, to be switched on',
          'attention', 'warn'),
    State({'is_offline': True, 'is_drained': True}, 'Out of service, offline', 'out', 'warn'),
    State({'is_heard': False}, color='unheard', legend='Offline'),
    State({'is_offline': True}, 'Offline', 'attention', 'bad', color='severe', severity=2),
    State({'emergency_stop': True}, 'Emergency stop', 'attention', 'bad', color='severe',
          legend='Stopped or lost', severity=2),
    State({'limited_by': Reason.EMERGENCY}, 'Emergency stop', 'attention', 'bad', severity=2,
          marker='EMERGENCY STOP'),
    State({'mode': Mode.MANUAL}, 'Manual mode', 'held', 'warn', color='manual', legend='Manual'),
    State({'incident': 'removed'}, 'Waiting to be brought back', 'attention', 'bad', severity=2),
    State({'awaits_enrolment': True}, 'Waiting to be added', 'attention', 'warn', severity=1),
    State({'incident': 'misplaced'}, 'Not where expected', 'attention', 'bad', severity=2),
    State({'mode': Mode.LOST}, 'Position uncertain', 'attention', 'bad', color='severe',
          severity=2),
    State({'mode': Mode.JOINING}, 'Starting', 'held', color='joining', legend='Starting'),
    State({'limited_by': Reason.POSE}, 'Position uncertain', 'attention', 'bad', severity=2,
          marker='POSE UNCERTAIN',
          alert=('is unsure of its position', 'Check where it is, and move it onto its lane.')),
    State({'limited_by': Reason.IN_DOUBT}, 'Load needs checking', 'attention', 'bad', severity=2,
          marker='IN DOUBT: WAS IT LOADED?',
          alert=('has a load in doubt', 'Check where the load is, and confirm it.')),
    State({'limited_by': Reason.FENCED}, 'Must rejoin the fleet', 'attention', 'bad', severity=2,
          marker='FENCED', alert=('must rejoin the fleet', _MAINTENANCE)),
    State({'limited_by': Reason.RIVAL}, 'Conflicting drive commands', 'attention', 'bad',
          severity=2, marker='COMPETING CONTROLLER',
          alert=('is commanded by a second controller', 'Call maintenance.')),
    State({'limited_by': Reason.LEASE}, 'Waiting for fleet control', 'attention', 'warn',
          severity=1, marker='NO LEASE'),
    State({'limited_by': Reason.STALE_ODOM}, 'No wheel sensor data', 'attention', 'warn',
          severity=1, marker='NO ODOMETRY', alert=('has no wheel data', _MAINTENANCE)),
    State({'limited_by': Reason.STALE_SCAN}, 'No scanner data', 'attention', 'warn', severity=1,
          marker='NO LIDAR', alert=('has no laser scanner data', _MAINTENANCE)),
    State({'limited_by': Reason.STALE_CAMERA}, 'No camera data', 'attention', 'warn', severity=1,
          marker='NO CAMERA', alert=('has no camera image', _MAINTENANCE)),
    State({'limited_by': Reason.INACTIVE}, 'Not active', 'attention', 'warn', severity=1,
          marker='INACTIVE', alert=('is not active', 'Call maintenance.')),

    # What operators have decided, or still must.
    State({'in_alarm': True, 'is_moving': True}, 'Evacuating', 'held', 'warn'),
    State({'in_alarm': True}, 'Stopped for the alarm', 'held', 'warn'),
    State({'is_drained': True, 'order_state': None}, 'Out of service', 'out', 'warn'),
    State({'is_drained': True, 'is_paused_itself': True}, 'Out of service', 'out', 'warn'),
    State({'is_paused': True, 'is_moving': True}, 'Pausing', 'held', 'warn'),
    State({'is_paused': True}, 'Paused', 'held', 'warn'),
    State({'order_state': 'in_doubt'}, 'Load needs checking', 'attention', 'bad'),
    State({'incident': 'stray_load'}, 'Load without an order', 'attention', 'bad', severity=1),
    State({'awaits_confirmation': True}, 'Waiting for confirmation', 'attention', 'warn',
          color='driving'),
    State({'is_stalled': True}, 'Stuck', 'attention', 'bad'),
    State({'is_drained': True}, 'Out of service after this order', 'out', 'warn'),

    # Ordinary work.
    State({'goal': None, 'order_id': None, 'is_moving': False}, color='idle', legend='Idle'),
    State({'passing': Passing.DRIVING}, 'Passing an obstacle', 'working', 'good'),
    State({'passing': Passing.RETURNING}, 'Returning to its lane', 'working', 'good'),
    State({'passing': Passing.REQUESTED, 'limited_by': Reason.NONE, 'is_moving': False},
          'Waiting to pass an obstacle', 'working', 'warn'),
    State({'is_moving': True, 'carrying': True}, 'Driving, loaded', 'working', 'good'),
    State({'is_moving': True}, 'Driving', 'working', 'good'),
    State({'is_at_goal': True, 'place_kind': 'charger'}, 'At charger', 'charging', 'good'),
    State({'limited_by': Reason.PAYLOAD, 'carrying': True}, 'Setting down', 'working', 'good'),
    State({'limited_by': Reason.PAYLOAD}, 'Picking up', 'working', 'good'),
    State({'is_at_goal': True, 'order_id': None, 'order_state': None}, 'Idle', 'idle'),
    State({'is_at_goal': True}, 'Working', 'working', 'good'),
    State({'limited_by': (Reason.AUTHORITY, Reason.PEER)}, 'Waiting for traffic', 'working',
          'good'),
    State({'limited_by': (Reason.SCAN, Reason.DETECTION)}, 'Obstacle ahead', 'working', 'warn'),
    State({}, 'Driving', 'working', 'good', color='driving', legend='Working'),
)
"""All states, from what needs a person down to ordinary work."""

OF_REASON: Dict[Reason, State] = {
    reason: state for state in reversed(STATES) for reason in Reason
    if len(state.when) == 1 and state.when.get('limited_by') is reason}
"""The states that depend on nothing but the safety limiter's reason."""


def as_json(value: object) -> object:
    """Return a part of the table as JSON values, with enum members as frames name them."""
    if isinstance(value, State):
        value = value._asdict()
    if isinstance(value, Mapping):
        return {key: as_json(part) for key, part in value.items()}
    if isinstance(value, tuple):
        return [as_json(part) for part in value]
    return value.name.lower() if isinstance(value, IntEnum) else value
