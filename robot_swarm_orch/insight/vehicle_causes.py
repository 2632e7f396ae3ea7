# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Causes that a VDA 5050 vehicle reports, which the limiter of its agent does not know."""

from typing import Optional, Tuple

from robot_swarm_orch.insight.cause import Cause, is_stopped
from robot_swarm_orch.insight.picture import Picture
from robot_swarm_orch.types import Reason, Report

_CONNECTION = ('check the vehicle and its connection to the MQTT broker; its manufacturer '
               'and serial number must match the vehicles file')

REMEDIES = {
    'broker': 'check the broker, and the parameters broker, user and password_file',
    'connection': _CONNECTION,
    'setup': 'see "Error handling" in docs/how_to/vda5050.md',
    'emergency': 'when all is safe, reset it at the vehicle',
    'error': 'clear the error at the vehicle',
    'paused': 'resume it at the vehicle',
    'found_paused': 'resume it at the vehicle, or give it an emergency stop and release that',
    'foreign': 'the fleet cancels that order; if it returns, stop the other master control',
    'rejects': 'fix the problem that the vehicle reports',
    'restarted': '',
    'disobeys': "check the vehicle's log",
    'speed': 'set obeys_max_speed in the vehicles file if it does obey speed limits, or keep '
             'it off that lane with an area that is `only` for other robots',
    'field': 'remove the obstacle',
    '0': _CONNECTION,  # an earlier release numbers its findings
}
"""What to do, by the kind of a `vda5050.conditions.Condition`; the first that applies is told."""

# With these reasons the agent knows of nothing that would stop the vehicle for long.
_WOULD_WORK = frozenset((Reason.NONE, Reason.AUTHORITY, Reason.PAYLOAD, Reason.PEER))


def vehicle_trouble(picture: Picture, robot: str) -> Tuple[str, str]:
    """Return (what stops a vehicle, what to do), both '' if nothing is known."""
    for kind, remedy in REMEDIES.items():
        text = picture.lack(robot, f'vda5050 {kind}')
        if text:
            return f'the vehicle {text}', remedy
    return '', ''


def vehicle_cause(picture: Picture, report: Report) -> Optional[Cause]:
    """Return why a vehicle is stopped although its agent would let it work, else None."""
    text, remedy = vehicle_trouble(picture, report.robot)
    if not text or report.safety not in _WOULD_WORK or not is_stopped(report):
        return None
    return Cause('vehicle', report.robot, f'is stopped: {text}', '', remedy)
