# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Messages of an earlier release, which lack the newest fields.

Releases may work side by side while a fleet is upgraded, so fields are added at the end of a
message only. The middleware lets an older reader pass over them, but drops a message that is
shorter than the reader expects: `message_of` reads it.
"""

from typing import Any

from rclpy.serialization import deserialize_message
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.security.message_authentication import without_seal

GROWN = {'RaftMessage': 16, 'FleetLease': 32, 'MovementAuthority': 48, 'TaskCommand': 32,
         'FleetStatus': 120, 'LoadCommand': 16, 'RobotReport': 32, 'RobotState': 16,
         'EmergencyStop': 8, 'SafetyState': 8, 'OrderNews': 8, 'FloorNews': 24}
"""Messages with fields that an earlier release lacks, and how many bytes may be missing."""


def message_of(data: bytes, message: type) -> Any:
    """
    Return the message behind its bytes; what an earlier release did not send is 0 or empty.

    Raises RuntimeError for bytes that are none.
    """
    data = without_seal(data)
    try:
        return deserialize_message(data, message)
    except RuntimeError:
        if message.__name__ not in GROWN:
            raise
    return deserialize_message(data + bytes(GROWN[message.__name__]), message)


def read_message(data: bytes, message: type) -> Any:
    """Return the same; bytes that are none are refused with WireError."""
    try:
        return message_of(data, message)
    except (RuntimeError, UnicodeDecodeError) as error:
        raise WireError(f'{message.__name__}.bytes: not a message of this type') from error
