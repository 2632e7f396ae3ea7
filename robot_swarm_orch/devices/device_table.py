# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads and validates the device table: the request and state signals of each device.

    mqtt: {host: 10.0.0.7}
    doors:
      gate_3: {ask: {topic: hall/gate_3/set, open: OPEN, shut: CLOSE},
               say: {topic: hall/gate_3/state, open: open, shut: closed, fault: error}}

    modbus: {host: 10.0.0.8, port: 502, unit: 1}
    doors:
      gate_4: {ask: {coil: 0}, open: {input: 0}, shut: {input: 1}, fault: {input: 2}}

A lift has the names of its levels where a door has `open`, and behind a PLC a place for each:

      lift_1: {ask: {topic: hall/lift_1/set, ground: '0', upper: '1', shut: '-'},
               say: {topic: hall/lift_1/state, ground: '0', upper: '1', shut: moving}}
      lift_2: {ask: {ground: {coil: 4}, upper: {coil: 5}},
               open: {ground: {input: 4}, upper: {input: 5}}}

By MQTT a device may have `max_age_s` and `availability` (`freshness.py`), and `repeat_s`
(`request_repeats.py`). A PLC may have a `heartbeat` bit.
"""

from dataclasses import dataclass, field
from pathlib import Path
from typing import Dict, List, Mapping, NamedTuple

from robot_swarm_orch.devices.freshness import UNLIMITED
from robot_swarm_orch.devices.request_repeats import NEVER
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import ALARM, OPEN, QUIET, SHUT
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.yaml_files import read_yaml

BITS = ('coil', 'input', 'register')
"""Where a PLC keeps a bit; of a register it is `bit`, counted from the lowest, 0."""


class DeviceSignal(NamedTuple):
    """What a door says: OPEN, a level or SHUT, whether it moves, and what is wrong with it."""

    opening: str = SHUT
    moving: bool = False
    fault: str = ''


@dataclass(frozen=True)
class DeviceTable:
    """
    The doors and lifts of one broker or PLC.

    kind: mqtt or modbus. server: how to reach it. doors: by name, as the file has them; behind a
    PLC those that are no lifts have their places as if `open` were a level.
    """

    kind: str
    server: Mapping[str, Json]
    doors: Mapping[str, Mapping[str, Mapping[str, Json]]]
    panels: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)  # see `fire_panels.py`
    buttons: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)  # see `buttons.py`

    def __contains__(self, name: str) -> bool:
        """Return whether a device is in the table."""
        return name in self.doors or name in self.panels or name in self.buttons


_SERVERS: Dict[str, Document] = {
    'mqtt': {'host': str, 'port': int, 'user': str, 'password_file': str, 'tls': bool,
             'tls_ca_file': str, 'tls_cert_file': str, 'tls_key_file': str,
             'max_age_s': object},
    'modbus': {'host': str, 'port': int, 'unit': int, 'heartbeat': dict, 'max_age_s': object}}


def read_table(path: str) -> DeviceTable:
    """Return a table, checked; ConfigError names what is wrong."""
    drawn = read_yaml(Path(path), 'device table')
    kinds = [kind for kind in _SERVERS if isinstance(drawn, dict) and kind in drawn]
    if len(kinds) != 1 or not {kinds[0]} < set(drawn) <= {
            kinds[0], 'doors', 'panels', 'buttons'}:
        raise ConfigError(f'the device table {path}: it must contain doors, panels or buttons, '
                          f'and exactly one connection out of {", ".join(_SERVERS)}; see '
                          'docs/how_to/devices.md')
    kind, panels = kinds[0], drawn.get('panels', {})
    buttons = drawn.get('buttons', {})
    if not isinstance(buttons, dict):
        raise ConfigError(f'the device table {path}: buttons must map names to buttons')
    for name, button in buttons.items():
        why_not = _check_button(kind, button)
        if why_not:
            raise ConfigError(f'the device table {path}: {name}: {why_not}')
    doors = drawn.get('doors', {} if panels or buttons else None)
    server = drawn[kind]
    known = _SERVERS[kind]
    if not isinstance(server, dict) or 'host' not in server or any(
            not isinstance(value, known.get(name, type(None))) for name, value in server.items()):
        raise ConfigError(f'the device table {path}: {kind} is {server!r}; it needs a host, and '
                          f'may have {", ".join(known)}')
    why_not = _check_timing(server) or (
        _check_place('heartbeat', server['heartbeat']) if 'heartbeat' in server else '')
    if why_not:
        raise ConfigError(f'the device table {path}: {kind}: {why_not}')
    if not isinstance(panels, dict):
        raise ConfigError(f'the device table {path}: panels is {panels!r}; it must map names to '
                          'fire panels')
    if not isinstance(doors, dict) or not (doors or panels or buttons):
        raise ConfigError(f'the device table {path}: doors is {doors!r}; it must map names to '
                          'devices')
    check = _check_mqtt if kind == 'mqtt' else _check_modbus
    doors = {name: _by_openings(kind, door) for name, door in doors.items()}
    for name, door in doors.items():
        why_not = check(door)
        if why_not:
            raise ConfigError(f'the device table {path}: {name}: {why_not}')
    for name, panel in panels.items():
        why_not = (_check_mqtt_panel if kind == 'mqtt' else _check_modbus_panel)(panel)
        if why_not:
            raise ConfigError(f'the device table {path}: {name}: {why_not}')
    return DeviceTable(kind, server, *({str(name): drawn for name, drawn in some.items()}
                                       for some in (doors, panels, buttons)))


def openings_in(words: Mapping[str, Json]) -> List[str]:
    """Return what a door may be asked for, or may say, by its words for that: OPEN, or levels."""
    return [name for name in words if name not in ('topic', 'shut', 'fault')]


def _by_openings(kind: str, door: Json) -> Json:
    """Return a door as the table has it, where the file may leave something out."""
    if not isinstance(door, dict):
        return door

    def named(part: str, told: object) -> object:
        if not isinstance(told, dict):
            return told
        if kind == 'modbus' and part in ('ask', OPEN) and not set(BITS).isdisjoint(told):
            told = {OPEN: told}
        return {str(name): value for name, value in told.items()}
    return {part: named(part, told) for part, told in door.items()}


def _check_mqtt(door: Json) -> str:
    """Return what is wrong with a door, '' if nothing."""
    openings: Dict[str, List[str]] = {}
    for part, most in (('ask', {'topic', 'shut'}), ('say', {'topic', 'shut', 'fault'})):
        told: Json = door.get(part) if isinstance(door, dict) else None
        names = openings[part] = openings_in(told) if isinstance(told, dict) else []
        if not names or not {'topic', 'shut'} <= set(told) <= {*most, *names} or any(
                not isinstance(word, (str, int, float)) for word in told.values()):
            return (f'{part} is {told!r}; it must be {{topic: ..., open: ..., shut: ...}}, or for '
                    'a lift {topic: ..., shut: ...} with a payload for each level')
    return _check_openings(openings['ask'], openings['say']) or _check_timing(door)


def _check_timing(entry: Mapping[str, Json]) -> str:
    """Return what is wrong with `max_age_s`, `repeat_s` or `availability`, '' if nothing."""
    for key, off in (('max_age_s', UNLIMITED), ('repeat_s', NEVER)):
        value = entry.get(key, off)
        if value != off and not (type(value) in (int, float) and 0.1 <= value <= 86400):
            return f'{key} is {value!r}; it must be seconds, from 0.1 to 86400, or {off}'
    will = entry.get('availability', {'topic': ''})
    if not isinstance(will, dict) or not {'topic'} <= set(will) <= {'topic', 'online'} or any(
            type(word) not in (str, int) for word in will.values()):
        return (f'availability is {will!r}; it must be {{topic: ..., online: ...}}, with the '
                'payload in quotes')
    return ''


def _check_openings(asked: List[str], said: List[str]) -> str:
    """Return what is wrong with what a door may be asked for, and may say, '' if nothing."""
    if sorted(asked) != sorted(said):
        return (f'its requests are {", ".join(asked)}, but its states are {", ".join(said)}: they '
                'must have the same names')
    if OPEN in asked and len(asked) > 1 or len(asked) == 1 and OPEN not in asked:
        return (f'its requests are {", ".join(asked)}: a door needs open, and a lift at least two '
                'levels')
    return ''


def _check_modbus(door: object) -> str:
    """Return what is wrong with a door, '' if nothing."""
    if not isinstance(door, dict) or not {'ask', OPEN} <= set(door) <= {
            'ask', OPEN, 'shut', 'fault'}:
        return f'it is {door!r}; it needs ask and open, and may have shut and fault'
    for part, told in door.items():
        places = told if part in ('ask', OPEN) and isinstance(told, dict) and told else {
            part: told}
        for name, place in places.items():
            why_not = _check_place(part if name in (OPEN, part) else f'{part}: {name}', place)
            if why_not:
                return why_not
            if part == 'ask' and 'coil' not in place:
                return f'ask is {place!r}; only a coil can be written'
    return _check_openings(list(door['ask']), list(door[OPEN]))


def _check_place(part: str, place: Json) -> str:
    """Return what is wrong with where a PLC keeps a bit, '' if nothing."""
    kinds = [kind for kind in BITS if isinstance(place, dict) and kind in place]
    rest = {'register', 'bit'} if kinds == ['register'] else set(kinds)
    if len(kinds) != 1 or set(place) != rest or any(
            type(number) is not int or not 0 <= number < 65536 for number in place.values()):
        return (f'{part} is {place!r}; it must be {{coil: N}}, {{input: N}} or '
                '{register: N, bit: B}')
    return ''


def _check_button(kind: str, button: Json) -> str:
    """Return what is wrong with a button, '' if nothing."""
    needs, may = ({'topic', 'pressed'}, {'released'}) if kind == 'mqtt' else ({'pressed'}, set())
    if not isinstance(button, dict) or not needs <= set(button) <= {*needs, *may, 'debounce_s'}:
        return (f'it is {button!r}; it needs {" and ".join(sorted(needs))}, and may have '
                + ' and '.join(sorted({*may, 'debounce_s'})))
    debounce_s = button.get('debounce_s', 0)
    if type(debounce_s) not in (int, float) or not 0 <= debounce_s <= 3600:
        return f'debounce_s is {debounce_s!r}; it must be seconds, from 0 to 3600'
    if kind == 'modbus':
        return _check_place('pressed', button['pressed'])
    if any(type(button.get(key, '')) not in (str, int) for key in (*needs, *may)):
        return 'its topic and payloads must be text in quotes'
    topic = str(button['topic'])
    return '' if topic and set(topic).isdisjoint('+#\0') else (
        'its topic must not be empty or contain + or #')


def _check_mqtt_panel(panel: object) -> str:
    """Return what is wrong with a fire panel, '' if nothing."""
    words = {'topic', ALARM, QUIET}
    if isinstance(panel, dict) and words <= set(panel) <= words | {
            'fault', 'max_age_s', 'availability'} and all(
            isinstance(panel.get(key, ''), (str, int, float)) for key in (*words, 'fault')):
        return _check_timing(panel)
    return f'it is {panel!r}; it must be {{topic: ..., alarm: ..., quiet: ...}}'


def _check_modbus_panel(panel: object) -> str:
    """Return what is wrong with a fire panel, '' if nothing."""
    if not isinstance(panel, dict) or not {ALARM, QUIET} & set(panel) or not set(panel) <= {
            ALARM, QUIET, 'fault'}:
        return f'it is {panel!r}; it needs alarm or quiet, and may have fault'
    return next(filter(None, (_check_place(part, place) for part, place in panel.items())), '')
