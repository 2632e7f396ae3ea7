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

    opcua: {url: 'opc.tcp://10.0.0.9', server_cert_file: plc.der, namespace: 'urn:plc'}
    doors:
      gate_5: {ask: {node: s=Gate.Request}, open: {node: s=Gate.State, equals: 2}}

A lift has the names of its levels where a door has `open`, and behind a PLC a place for each:

      lift_1: {ask: {topic: hall/lift_1/set, ground: '0', upper: '1', shut: '-'},
               say: {topic: hall/lift_1/state, ground: '0', upper: '1', shut: moving}}
      lift_2: {ask: {ground: {coil: 4}, upper: {coil: 5}},
               open: {ground: {input: 4}, upper: {input: 5}}}

By MQTT a device may have `max_age_s` and `availability` (`freshness.py`), and `repeat_s`
(`request_repeats.py`). A PLC may have a `heartbeat` bit.
"""

from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
import re
from typing import Callable, Collection, Dict, List, Mapping, NamedTuple
from urllib.parse import urlsplit

from robot_swarm_orch.config import check, ConfigError
from robot_swarm_orch.devices.freshness import UNLIMITED
from robot_swarm_orch.devices.request_repeats import NEVER
from robot_swarm_orch.types import ALARM, OPEN, QUIET, SHUT
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.sections import suggestion
from robot_swarm_orch.util.yaml_files import read_yaml

BITS = ('coil', 'input', 'register')
"""Where a PLC keeps a bit; of a register it is `bit`, counted from the lowest, 0."""


class DeviceSignal(NamedTuple):
    """The state of a device: OPEN, a level or SHUT, whether it moves, and its fault, if any."""

    opening: str = SHUT
    moving: bool = False
    fault: str = ''


@dataclass(frozen=True)
class DeviceTable:
    """
    The devices of one broker, PLC or plugin.

    kind: a key of CONNECTIONS. server: how to reach it. doors: by name, as the file has them;
    behind a PLC those that are no lifts have their places as if `open` were a level.
    """

    kind: str
    server: Mapping[str, Json]
    doors: Mapping[str, Mapping[str, Mapping[str, Json]]]
    panels: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)  # see `fire_panels.py`
    buttons: Mapping[str, Mapping[str, Json]] = field(default_factory=dict)  # see `buttons.py`

    def __contains__(self, name: str) -> bool:
        """Return whether a device is in the table."""
        return name in self.doors or name in self.panels or name in self.buttons


class Connection(NamedTuple):
    """A kind of connection: its driver, and the checks of its parts of a table."""

    driver: str  # module:Class in this package, built as Class(table, data_dir=...); '': in nodes
    library: str  # what the module needs from pip, if anything
    check_server: Callable[[Json], None]
    check_door: Callable[[Json], None]
    check_panel: Callable[[Json], None]
    check_button: Callable[[Json], None]
    needs_devices: bool = True


_PAYLOAD = (str, int, float)
_MQTT_KEYS: Document = {
    'host': str, 'port': int, 'user': str, 'password_file': str, 'tls': bool, 'tls_ca_file': str,
    'tls_cert_file': str, 'tls_key_file': str, 'max_age_s': object}
_MODBUS_KEYS: Document = {
    'host': str, 'port': int, 'unit': int, 'heartbeat': dict, 'max_age_s': object}
_OPCUA_KEYS: Document = {
    'url': str, 'security': str, 'server_cert_file': str, 'cert_file': str, 'key_file': str,
    'user': str, 'password_file': str, 'namespace': str, 'heartbeat': dict, 'max_age_s': object}
# OPC 10000-6, 5.3.1.10: a namespace by index or URI, then a number, string, GUID or byte string.
_NODE_ID = re.compile(r'(ns=\d{1,4};|nsu=[^;]+;)?(i=\d{1,10}|s=.+|b=[\w+/]+=*'
                      r'|g=[\da-fA-F]{8}(-[\da-fA-F]{4}){3}-[\da-fA-F]{12})', re.ASCII)
# The keys of a place on a PLC, by which it differs from the levels of a lift.
_PLACE_KEYS = {'modbus': set(BITS), 'opcua': {'node'}}

_CheckPlace = Callable[[str, Json], None]


def read_table(path: str) -> DeviceTable:
    """Return a table, checked; ConfigError names what is wrong."""
    drawn = read_yaml(Path(path), 'device table')
    with located(f'the device table {path}'):
        return _table(drawn)


def _table(drawn: Json) -> DeviceTable:
    sections = 'doors', 'panels', 'buttons'
    _check_known_keys(drawn, (*CONNECTIONS, *sections))
    kinds = [kind for kind in CONNECTIONS if _has(drawn, [kind], sections)]
    check(bool(kinds) and (len(drawn) > 1 or not CONNECTIONS[kinds[0]].needs_devices),
          'it must contain doors, panels or buttons, and exactly '
          f'one connection out of {", ".join(CONNECTIONS)}; see docs/how_to/devices.md')
    kind, panels, buttons = kinds[0], drawn.get('panels', {}), drawn.get('buttons', {})
    connection = CONNECTIONS[kind]
    may_lack_doors = bool(panels or buttons) or not connection.needs_devices
    doors = drawn.get('doors', {} if may_lack_doors else None)
    connection.check_server(drawn[kind])
    check(isinstance(buttons, dict), 'buttons must map names to buttons')
    check(isinstance(panels, dict), f'panels is {panels!r}; it must map names to fire panels')
    check(isinstance(doors, dict) and (bool(doors) or may_lack_doors),
          f'doors is {doors!r}; it must map names to devices')
    parts = {name: _by_openings(kind, door) for name, door in doors.items()}, panels, buttons
    checks = connection.check_door, connection.check_panel, connection.check_button
    for devices, check_device in zip(parts, checks):
        for name, device in devices.items():
            with located(str(name)):
                check_device(device)
    return DeviceTable(kind, drawn[kind], *(
        {str(name): device for name, device in devices.items()} for devices in parts))


def is_topic_name(topic: str) -> bool:
    """Return whether messages can be published on an MQTT topic."""
    return bool(topic) and set(topic).isdisjoint('+#\0')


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
        if part in ('ask', OPEN) and not _PLACE_KEYS.get(kind, set()).isdisjoint(told):
            told = {OPEN: told}
        return {str(name): value for name, value in told.items()}
    return {part: named(part, told) for part, told in door.items()}


def _has(entry: Json, needs: Collection[str], may: Collection[str] = ()) -> bool:
    """Return whether an entry is a mapping with the keys that it needs, and no unknown ones."""
    return isinstance(entry, dict) and set(needs) <= set(entry) <= {*needs, *may}


def _check_known_keys(entry: Json, known: Collection[str]) -> None:
    """Name an unknown key of a mapping, and the key that may be meant."""
    for key in entry if isinstance(entry, dict) else ():
        if key not in known:
            raise ConfigError(f'unknown key {key!r}{suggestion(str(key), known)}')


def _check_server(kind: str, known: Document, server: Json) -> None:
    """Check the keys of a connection; the first of the known ones is required."""
    with located(kind):
        _check_known_keys(server, known)
    address = next(iter(known))
    check(isinstance(server, dict) and address in server and all(
        isinstance(value, known.get(name, type(None))) for name, value in server.items()),
        f'{kind} is {server!r}; it needs a {address}, and may have {", ".join(known)}')
    with located(kind):
        _check_timing(server)
        if 'heartbeat' in server:
            (_check_node if kind == 'opcua' else _check_address)('heartbeat', server['heartbeat'])


def _check_opcua(server: Json) -> None:
    _check_server('opcua', _OPCUA_KEYS, server)
    security = server.get('security', 'encrypt')
    with located('opcua'):
        check(_is_opcua_url(server['url']),
              'url must be opc.tcp://HOST or opc.tcp://HOST:PORT, without user and password')
        check(security in ('encrypt', 'sign', 'none'),
              f'security is {security!r}; it must be encrypt, sign or none')
        check(security == 'none' or 'server_cert_file' in server,
              'it needs server_cert_file, the certificate of the PLC or of its issuer; the file '
              'need not exist yet, see docs/how_to/devices.md')
        check(security != 'none' or {'server_cert_file', 'cert_file'}.isdisjoint(server),
              'certificates are not used with `security: none`: remove one or the other')
        check(('cert_file' in server) == ('key_file' in server),
              'cert_file and key_file must be set together')
        check(('user' in server) == ('password_file' in server),
              'user and password_file must be set together')


def _is_opcua_url(url: str) -> bool:
    try:
        parts = urlsplit(url)
        return (parts.scheme == 'opc.tcp' and bool(parts.hostname) and parts.port != 0
                and '@' not in parts.netloc)
    except ValueError:
        return False


def _check_timing(entry: Mapping[str, Json]) -> None:
    for key, off in (('max_age_s', UNLIMITED), ('repeat_s', NEVER)):
        value = entry.get(key, off)
        check(value == off or type(value) in (int, float) and 0.1 <= value <= 86400,
              f'{key} is {value!r}; it must be seconds, from 0.1 to 86400, or {off}')
    will = entry.get('availability', {'topic': ''})
    check(_has(will, ['topic'], ['online']) and set(map(type, will.values())) <= {str, int},
          f'availability is {will!r}; it must be {{topic: ..., online: ...}}, with the payload in '
          'quotes')


def _check_openings(asked: List[str], said: List[str]) -> None:
    """Check what a door may be asked for against what it may report."""
    requests = f'its requests are {", ".join(asked)}'
    check(sorted(asked) == sorted(said),
          f'{requests}, but its states are {", ".join(said)}: they must have the same names')
    check((OPEN in asked) == (len(asked) == 1),
          f'{requests}: a door needs open, and a lift at least two levels')


def _check_address(part: str, place: Json) -> None:
    """Check where a Modbus server keeps a bit."""
    check(any(_has(place, keys) for keys in (['coil'], ['input'], ['register', 'bit']))
          and all(type(number) is int and 0 <= number < 65536 for number in place.values()),
          f'{part} is {place!r}; it must be {{coil: N}}, {{input: N}} or {{register: N, bit: B}}')
    check(not part.startswith('ask') or 'coil' in place,
          f'ask is {place!r}; only a coil can be written')


def _check_node(part: str, place: Json) -> None:
    """Check where an OPC UA server keeps a bit."""
    check(any(_has(place, keys) for keys in (['node'], ['node', 'bit'], ['node', 'equals']))
          and type(place.get('equals', 0)) in (int, bool)
          and type(place.get('bit', 0)) is int and 0 <= place.get('bit', 0) < 64,
          f'{part} is {place!r}; it must be {{node: ID}}, {{node: ID, bit: B}} or '
          '{node: ID, equals: N}')
    check(isinstance(place['node'], str) and _NODE_ID.fullmatch(place['node']) is not None,
          f'{part}: {place["node"]!r} is not a node ID such as s=NAME, i=7, ns=3;s=NAME or '
          'nsu=URI;s=NAME')
    check(not part.startswith('ask') or len(place) == 1,
          f'ask is {place!r}; only a whole variable can be written')


def _check_mqtt_door(door: Json) -> None:
    for part, may in (('ask', ()), ('say', ('fault',))):
        told: Json = door.get(part) if isinstance(door, dict) else None
        names = openings_in(told) if isinstance(told, dict) else []
        check(bool(names) and _has(told, ('topic', 'shut', *names), may)
              and all(isinstance(word, _PAYLOAD) for word in told.values()),
              f'{part} is {told!r}; it must be {{topic: ..., open: ..., shut: ...}}, or for a '
              'lift {topic: ..., shut: ...} with a payload for each level')
    _check_openings(openings_in(door['ask']), openings_in(door['say']))
    _check_timing(door)


def _check_plc_door(check_place: _CheckPlace, door: Json) -> None:
    _check_known_keys(door, ('ask', OPEN, 'shut', 'fault'))
    check(_has(door, ('ask', OPEN), ('shut', 'fault')),
          f'it is {door!r}; it needs ask and open, and may have shut and fault')
    for part, told in door.items():
        has_levels = part in ('ask', OPEN) and isinstance(told, dict) and told
        for name, place in told.items() if has_levels else [(part, told)]:
            check_place(part if name in (OPEN, part) else f'{part}: {name}', place)
    _check_openings(list(door['ask']), list(door[OPEN]))


def _check_mqtt_panel(panel: Json) -> None:
    words = ('topic', ALARM, QUIET)
    optional = 'fault', 'max_age_s', 'availability'
    _check_known_keys(panel, (*words, *optional))
    check(_has(panel, words, optional)
          and all(isinstance(panel.get(key, ''), _PAYLOAD) for key in (*words, 'fault')),
          f'it is {panel!r}; it must be {{topic: ..., alarm: ..., quiet: ...}}')
    _check_timing(panel)


def _check_plc_panel(check_place: _CheckPlace, panel: Json) -> None:
    _check_known_keys(panel, (ALARM, QUIET, 'fault'))
    check(_has(panel, (), (ALARM, QUIET, 'fault')) and (ALARM in panel or QUIET in panel),
          f'it is {panel!r}; it needs alarm or quiet, and may have fault')
    for part, place in panel.items():
        check_place(part, place)


def _check_button(button: Json, needs: Collection[str], may: Collection[str]) -> None:
    _check_known_keys(button, (*needs, *may))
    check(_has(button, needs, may),
          f'it is {button!r}; it needs {" and ".join(needs)}, and may have {" and ".join(may)}')
    debounce_s = button.get('debounce_s', 0)
    check(type(debounce_s) in (int, float) and 0 <= debounce_s <= 3600,
          f'debounce_s is {debounce_s!r}; it must be seconds, from 0 to 3600')


def _check_mqtt_button(button: Json) -> None:
    _check_button(button, ('pressed', 'topic'), ('debounce_s', 'released'))
    check(all(type(button.get(key, '')) in (str, int) for key in ('topic', 'pressed', 'released')),
          'its topic and payloads must be text in quotes')
    check(is_topic_name(str(button['topic'])), 'its topic must not be empty or contain + or #')


def _check_plc_button(check_place: _CheckPlace, button: Json) -> None:
    _check_button(button, ['pressed'], ['debounce_s'])
    check_place('pressed', button['pressed'])


def _check_plugin(server: Json) -> None:
    check(isinstance(server, dict) and isinstance(server.get('driver'), str),
          f'plugin is {server!r}; it needs a driver, as package.module:Class')


def _check_plugin_device(device: Json) -> None:
    check(isinstance(device, dict), f"it is {device!r}; it must be the plugin's settings, or {{}}")


def _check_plugin_button(button: Json) -> None:
    check(False, 'a plugin cannot have buttons: use MQTT or a PLC, or POST /buttons/NAME/press')


def _check_open_rmf(entry: Json) -> None:
    """Check the form only: `integrations/open_rmf/settings.py` reads the keys."""
    check(isinstance(entry, dict), f'open_rmf and each of its doors must be a mapping, not '
          f'{entry!r}; see docs/how_to/open_rmf.md')


def _check_not_on_open_rmf(device: Json) -> None:
    check(False, 'open_rmf has only doors and lifts: connect this with another device node')


CONNECTIONS: Dict[str, Connection] = {
    'mqtt': Connection(
        'mqtt_driver:MqttDriver', 'paho-mqtt', partial(_check_server, 'mqtt', _MQTT_KEYS),
        _check_mqtt_door, _check_mqtt_panel, _check_mqtt_button),
    'modbus': Connection(
        'modbus_driver:ModbusDriver', 'pymodbus', partial(_check_server, 'modbus', _MODBUS_KEYS),
        partial(_check_plc_door, _check_address), partial(_check_plc_panel, _check_address),
        partial(_check_plc_button, _check_address)),
    'opcua': Connection(
        'opcua_driver:OpcUaDriver', 'asyncua', _check_opcua,
        partial(_check_plc_door, _check_node), partial(_check_plc_panel, _check_node),
        partial(_check_plc_button, _check_node)),
    'plugin': Connection(
        'plugin_driver:PluginDriver', '', _check_plugin,
        _check_plugin_device, _check_plugin_device, _check_plugin_button),
    'open_rmf': Connection(
        '', '', _check_open_rmf, _check_open_rmf, _check_not_on_open_rmf, _check_not_on_open_rmf,
        needs_devices=False),
}
"""The connections that a table may have, by their key."""
