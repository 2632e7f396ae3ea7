# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decodes the MQTT payloads and PLC bits of fire panels.

    mqtt: {host: 10.0.0.7}
    panels: {hall_panel: {topic: hall/fire, alarm: 'ON', quiet: 'OFF', fault: error}}

    modbus: {host: 10.0.0.8}
    panels: {hall_panel: {quiet: {input: 4}, fault: {input: 5}}}

Behind a PLC one of the two bits will do. With `quiet` alone a broken wire is an alarm, as in a
circuit that is closed while all is well.
"""

from typing import Callable, Mapping, Optional

from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.types import ALARM, QUIET
from robot_swarm_orch.util.documents import Json


def said_in_words(panel: Mapping[str, Json], word: Optional[str]) -> DeviceSignal:
    """Return what a panel says with a word on its topic, None if there was none."""
    if word is None:
        return DeviceSignal(fault=f'no message received on {panel["topic"]}')
    for says in (ALARM, QUIET):
        if word == str(panel[says]):
            return DeviceSignal(says)
    return DeviceSignal(fault='it reports a fault' if word == str(panel.get('fault'))
                        else f'it reports the unknown state {word[:40]!r}')


def said_in_bits(panel: Mapping[str, Json],
                 bit: Callable[[Mapping[str, int]], bool]) -> DeviceSignal:
    """Return what a panel says; bit(place): whether the PLC has one set."""
    if 'fault' in panel and bit(panel['fault']):
        return DeviceSignal(fault='its PLC reports a fault')
    is_loud = bit(panel[ALARM]) if ALARM in panel else not bit(panel[QUIET])
    if ALARM in panel and QUIET in panel and bit(panel[QUIET]) == is_loud:
        return DeviceSignal(fault='its PLC reports both or neither of alarm and quiet')
    return DeviceSignal(ALARM if is_loud else QUIET)
