# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The tables of the reasons that robots, devices and the leader send about a robot's progress.

Messages carry the sentences, so keep the old one in `earlier` when you reword a row.
"""

from robot_swarm_orch.domain.reasons import (
    Code, ERROR, INFO, Need, NOBODY, PERSON, ReasonTable, WARNING)
from robot_swarm_orch.domain.robot_states import Reason


class SafetyDetail(ReasonTable):
    """What a robot adds to the reason of its safety limiter."""

    REJECTED = Need(PERSON, ERROR, 'rejected: {fault}', earlier=['refused: {fault}'])
    FROZEN = Need(PERSON, ERROR, 'frozen: {symptom}')
    NONE_YET = Need(PERSON, WARNING, 'none yet')
    TOO_OLD = Need(PERSON, WARNING, '{age_s:.1f} s old, {allowed_s:g} s allowed')
    CAMERA_BLIND = Need(PERSON, WARNING, 'camera is blind: {fault}')
    SCAN_SHORT_RANGE = Need(PERSON, WARNING, 'blind from range_max, {range_m:.2f} m')
    SCAN_BLIND = Need(PERSON, WARNING, 'blind from {distance_m:.2f} m')
    SCAN_REMEMBERED = Need(PERSON, WARNING, 'out of view at {distance_m:.2f} m')
    SCAN_TOO_NARROW = Need(PERSON, WARNING, '{free_m:.2f} m free, {needed_m:.2f} m needed')
    SCAN_UNCHECKED = Need(NOBODY, INFO, 'floor not seen for {distance_m:.1f} m')
    SCAN_OBSTACLE = Need(NOBODY, INFO, '{distance_m:.2f} m')
    OBJECT_AHEAD = Need(NOBODY, INFO, '{what} ahead ({confidence:.2f})')
    POSE_ERROR = Need(PERSON, ERROR, 'pose error {error_m:.3f} m > {allowed_m:.3f} m')
    POSE_OUTSIDE = Need(PERSON, ERROR, 'at ({x_m:.2f}, {y_m:.2f})')
    LAST_LEADER = Need(PERSON, WARNING, 'last leader {leader:s}, term {term:d}')
    CANNOT_UNDOCK = Need(PERSON, ERROR, 'cannot undock at {place}: {fault}')
    ACTION = Need(NOBODY, INFO, '{action:s} at {place}')
    NO_WATCHDOG = Need(PERSON, ERROR, 'cmd_vel_watchdog is set, but {fault}')


BLIND = (SafetyDetail.CAMERA_BLIND, SafetyDetail.SCAN_SHORT_RANGE, SafetyDetail.SCAN_BLIND,
         SafetyDetail.SCAN_UNCHECKED)
"""The codes with which a sensor limits the speed because it sees nothing, not an obstacle."""

REMEMBERED = 'a remembered obstacle'
"""What a robot reports that it has seen earlier, and cannot see from where it has stopped."""

TOO_NARROW = 'a gap that is too narrow'
"""What a robot reports of a narrow lane that has less room than the site states."""

# With these the detail is a name or free text, which could look like any row.
_FREE_TEXT = Reason.EMERGENCY, Reason.INACTIVE, Reason.PEER


def safety_code(reason: Reason, detail: str) -> str:
    """Return the code of the limiter's detail, or else of its reason; '' if nothing limits."""
    code = SafetyDetail.read('' if reason in _FREE_TEXT else detail).code
    return code.name if code in SafetyDetail.codes() else reason.name.lower() if reason else ''


_WHERE = 'from {start} to {end}, seen {age_s:.0f} s ago by {robot:s}: {advice}'


class Diagnosis(ReasonTable):
    """The messages on /diagnostics that `swarm why` and `swarm doctor` act on."""

    INPUT_REJECTED = Code(ERROR, 'its {sensor} is {detail}', detail=(SafetyDetail.REJECTED,))
    OBSTACLE = Code(WARNING, '{what} blocks the lane ' + _WHERE,
                    earlier=['{what} bars the way ' + _WHERE])
    STALL = Code(WARNING, 'no progress for {for_s:.0f} s: {robots} at {places}, because {why}')
    LANE_OBSTRUCTED = Code(WARNING, 'lane {lane} has been obstructed for {for_s:.0f} s')
    CAMERA = Code(WARNING, '{robot:s}: its camera {trouble}')
    LATE_TICKS = Code(WARNING, '{percent:.1f} % of ticks were late')
    HIGH_CPU = Code(WARNING, 'CPU usage is {cores:.2f} of a core')
    ALLOCATOR_FAILED = Code(ERROR, 'allocator plugin {plugin:s} failed: {why}')
    CHOOSER_FAILED = Code(ERROR, '{choice:s}_chooser plugin {plugin:s} failed: {why}')


class ObstacleReport(ReasonTable):
    """The two parts of a `Diagnosis.OBSTACLE`, in the wording of any release."""

    WITH_ADVICE = Code(WARNING, '{sighting}: {advice}')


class JoinRefusal(ReasonTable):
    """Why the leader does not let an enrolled robot join."""

    OTHER_ROADMAP = Code(ERROR, 'it uses roadmap {theirs:d}, not {ours:d}')
    TOO_LARGE = Code(ERROR, 'it is larger than the site allows: {sizes}', '', 'correct its '
                     'parameters if it is smaller, otherwise adapt the site to its size')
    OTHER_BOOT = Code(ERROR, 'another boot of it {does}', '',
                      'if this persists, switch off the other one')


class GrantReason(JoinRefusal):
    """A refusal as the leader sends it to a robot."""

    ADDRESSED = Code(ERROR, '{robot:s}: {why}', why=())


class JoinCondition(ReasonTable):
    """What an accepted robot must do before it joins. Robots act on it, so never reword a row."""

    SITE_VERSION = Code(INFO, 'joining requires site version {number:d}')


class DeviceTrouble(ReasonTable):
    """The states of a door, lift, conveyor or dispenser that need a person."""

    NEVER_CONNECTED = Need(PERSON, ERROR, 'never connected', earlier=['was never heard'])
    OFFLINE = Need(PERSON, ERROR, 'offline for {for_s:.0f} s', earlier=['silent for {for_s} s'])
    FAULT = Need(PERSON, ERROR, 'fault: {fault}')
    TIMED_OUT = Need(PERSON, ERROR, 'timed out getting ready', earlier=['did not get ready'])
    NO_STATUS = Need(PERSON, ERROR, 'no status received here')
    KEPT_FOR_ROBOT = Need(PERSON, ERROR,
                          'kept where it is for a robot that is offline or in manual mode')


class StallCause(ReasonTable):
    """Why robots make no progress. The most specific come first."""

    DEVICE = Need(PERSON, ERROR, '{culprit} is out of order', '',
                  'check {culprit} and its controller')
    FAILED_ROBOT = Need(PERSON, ERROR, '{culprit} has failed or is offline, and is in the way', '',
                        'repair {culprit}, or remove and clear it',
                        'repair {culprit}, or recover it and any load on it')
    STOPPED_ROBOT = Need(PERSON, ERROR,
                         '{culprit} was paused or stopped by an operator, and is in the way', '',
                         'let {culprit} continue, or move it aside')
    FAULT = Need(PERSON, ERROR, '{culprit} cannot drive', '', 'check {culprit}')
    CLOSED = Need(PERSON, ERROR, 'the route to {culprit} is closed or paused',
                  'the route ahead is closed or paused', 'reopen the route when it is safe')
    OBSTRUCTED = Need(PERSON, ERROR, 'an obstacle blocks lane {culprit}',
                      'an obstacle blocks the lane',
                      'remove the obstacle')
    OBSTACLE = Need(PERSON, ERROR, 'an obstacle is in front of {culprit}', '',
                    'remove the obstacle')
    LIVELOCK = Need(PERSON, ERROR, '{culprit} is sent back and forth, and gets nothing done', '',
                    'pause {culprit} where it is out of the way, and resume it when the others '
                    'have passed; if it recurs, add the parking place that `swarm map check FILE '
                    '--robots N` suggests',
                    'pause {culprit} where it is out of the way, and resume it when the others '
                    'have passed')
    NO_ROOM = Need(PERSON, ERROR, 'there is no room to pass', '',
                   'the fleet resolves this itself if `swarm map check FILE --robots N` accepts '
                   'the site; otherwise drive one robot aside manually, and add a passing bay',
                   'if it lasts, drive one robot aside manually')
    UNKNOWN = Need(PERSON, ERROR, 'the cause is unknown', '', 'check the robots on site')
