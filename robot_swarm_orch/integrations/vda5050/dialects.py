# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Field names that differ between VDA 5050 versions, and the MQTT address of a vehicle.

The code speaks the words of the left column; what a message says comes from the table. A word of
`''` is one that a version does not have.
"""

from dataclasses import dataclass
from functools import cached_property
import re
from typing import Dict, Tuple

from robot_swarm_orch.config import check

VERSIONS = ('2.0', '2.1', '3.0')

_TABLE: Dict[str, Tuple[str, str, str]] = {
    'version': ('2.0.0', '2.1.0', '3.0.0'),
    'level': ('v2', 'v2', 'v3'),  # of the topics
    # order
    'start_node': ('startNodeId', 'startNodeId', ''),
    'end_node': ('endNodeId', 'endNodeId', ''),
    'maximum_speed': ('maxSpeed', 'maxSpeed', 'maximumSpeed'),
    'maximum_rate': ('maxRotationSpeed', 'maxRotationSpeed', 'maximumRotationSpeed'),
    'rotation_allowed': ('rotationAllowed', 'rotationAllowed', ''),
    'corridor': ('', 'corridor', 'corridor'),
    'description': ('Description', 'Description', 'Descriptor'),  # after node, edge or action
    # instant actions; the schema of 2.0 asks for a name that its text does not know
    'action_name': ('actionName', '', ''),
    # Makers who follow the drafts of 2.0 have another name for the list.
    'draft_actions': ('instantActions', '', ''),
    'clear_actions': ('', '', 'clearInstantActions'),
    'init_position': ('initPosition', 'initPosition', 'initializePosition'),
    # state
    'position': ('agvPosition', 'agvPosition', 'mobileRobotPosition'),
    'localized': ('positionInitialized', 'positionInitialized', 'localized'),
    'power': ('batteryState', 'batteryState', 'powerSupply'),
    'charge': ('batteryCharge', 'batteryCharge', 'stateOfCharge'),
    'emergency_stop': ('eStop', 'eStop', 'activeEmergencyStop'),
    'result': ('resultDescription', 'resultDescription', 'actionResult'),
    'instant_states': ('actionStates', 'actionStates', 'instantActionStates'),
    # connection
    'broken': ('CONNECTIONBROKEN', 'CONNECTIONBROKEN', 'CONNECTION_BROKEN'),
    # factsheet
    'string_limits': ('maxStringLens', 'maxStringLens', 'maximumStringLengths'),
    'message_length': ('msgLen', 'msgLen', 'maximumMessageLength'),
    'id_length': ('idLen', 'idLen', 'maximumIdLength'),
    'load_id_length': ('loadIdLen', 'loadIdLen', 'maximumLoadIdLength'),
    'array_limits': ('maxArrayLens', 'maxArrayLens', 'maximumArrayLengths'),
    'order_interval': ('minOrderInterval', 'minOrderInterval', 'minimumOrderInterval'),
    'actions': ('agvActions', 'agvActions', 'mobileRobotActions'),
    'top_speed': ('speedMax', 'speedMax', 'maximumSpeed'),
    'braking': ('decelerationMax', 'decelerationMax', 'maximumDeceleration'),
    'top_rate': ('', 'angularSpeedMax', 'maximumAngularSpeed'),
    'geometry': ('agvGeometry', 'agvGeometry', 'mobileRobotGeometry'),
    'envelope': ('polygonPoints', 'polygonPoints', 'vertices'),
    'envelope_name': ('set', 'set', 'envelope2dId'),
    'kinematics': ('agvKinematic', 'agvKinematic', 'mobileRobotKinematics'),
    'class': ('agvClass', 'agvClass', 'mobileRobotClass'),
    'load': ('maxLoadMass', 'maxLoadMass', 'maximumLoadMass'),
    'slowest': ('speedMin', 'speedMin', 'minimumSpeed'),
    'acceleration': ('accelerationMax', 'accelerationMax', 'maximumAcceleration'),
    'lowest': ('heightMin', 'heightMin', 'minimumHeight'),
    'highest': ('heightMax', 'heightMax', 'maximumHeight'),
    'state_interval': ('minStateInterval', 'minStateInterval', 'minimumStateInterval'),
    'differential': ('DIFF', 'DIFF', 'DIFFERENTIAL'),
}
_LEVEL = re.compile(r'[^/+#$\s]+')


class Dialect:
    """The words of one version: `dialect['position']`."""

    def __init__(self, version: str):
        """Choose the column of the table."""
        self.version = version
        self._column = VERSIONS.index(version)

    def __getitem__(self, word: str) -> str:
        """Return what this version calls something."""
        return _TABLE[word][self._column]


@dataclass(frozen=True)
class Address:
    """
    Who a vehicle is to the broker: `uagv/v2/KIT/0001` is ('uagv', '2.1', 'KIT', '0001').

    interface: the first level of the topics, which makers suggest and sites choose.
    """

    interface: str
    version: str
    manufacturer: str
    serial_number: str

    def __post_init__(self) -> None:
        """Check that topics can be made of it."""
        check(self.version in VERSIONS,
              f'VDA 5050 {self.version!r} is not {", ".join(VERSIONS[:-1])} or {VERSIONS[-1]}')
        for name in ('interface', 'manufacturer', 'serial_number'):
            level = getattr(self, name)
            check(bool(_LEVEL.fullmatch(level)),
                  f'{name} {level!r} cannot be part of a topic: remove spaces, / + # and $')

    @cached_property
    def dialect(self) -> Dialect:
        """Return the words of its version."""
        return Dialect(self.version)

    def topic(self, name: str) -> str:
        """Return the topic of a kind of message: state, order and so on."""
        return (f'{self.interface}/{self.dialect["level"]}/{self.manufacturer}/'
                f'{self.serial_number}/{name}')
