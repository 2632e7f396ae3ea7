# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real doors: by a broker and by a Modbus server, both on this machine."""

import asyncio
from contextlib import contextmanager
import shutil
import socket
import subprocess
import threading
import time

import pytest
from robot_swarm_orch.devices.device_table import DeviceSignal, read_table
from robot_swarm_orch.devices.driver import link_of
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import ALARM, OPEN, QUIET, SHUT

MQTT = """
mqtt: {{host: 127.0.0.1, port: {port}}}
doors:
  gate: {{ask: {{topic: gate/set, open: 'ON', shut: 'OFF'}},
         say: {{topic: gate/state, open: up, shut: down, fault: jam}}}}
  lift: {{ask: {{topic: lift/set, 0: G, 1: U, shut: X}},
         say: {{topic: lift/state, 0: at G, 1: at U, shut: shut}}}}
panels: {{fire: {{topic: fire, alarm: '1', quiet: '0'}}}}
"""
MODBUS = """
modbus: {{host: 127.0.0.1, port: {port}}}
doors:
  gate: {{ask: {{coil: 0}}, open: {{coil: 1}}, shut: {{coil: 2}}, fault: {{register: 3, bit: 2}}}}
  lift: {{ask: {{ground: {{coil: 4}}, upper: {{coil: 5}}}},
         open: {{ground: {{coil: 6}}, upper: {{coil: 7}}}}}}
panels: {{fire: {{quiet: {{coil: 8}}}}}}
"""


def free_port():
    with socket.socket() as probe:
        probe.bind(('127.0.0.1', 0))
        return probe.getsockname()[1]


def until(holds, patience_s=30.0):
    """Wait for another program; fail if it never comes."""
    end_s = time.monotonic() + patience_s
    while not holds():
        assert time.monotonic() < end_s, 'nothing came of it'
        time.sleep(0.02)


@contextmanager
def linked(tmp_path, text, port):
    path = tmp_path / 'doors.yaml'
    path.write_text(text.format(port=port))
    link = link_of(read_table(str(path)), str(tmp_path))
    try:
        yield link
    finally:
        link.close()


@contextmanager
def broker(port):
    """Run mosquitto, which by default serves this machine alone."""
    program = shutil.which('mosquitto') or shutil.which('mosquitto', path='/usr/sbin')
    if program is None:
        pytest.skip('mosquitto is not installed')
    running = subprocess.Popen([program, '-p', str(port)])
    try:
        yield running
    finally:
        running.terminate()
        running.wait()


def test_a_door_at_a_broker_does_as_asked_and_is_lost_with_the_broker(tmp_path):
    mqtt = pytest.importorskip('paho.mqtt.client', reason='paho-mqtt is not installed')
    port, asked = free_port(), []
    with broker(port) as running, linked(tmp_path, MQTT, port) as link:
        until(lambda: link.look()['gate'].fault == 'no message received on gate/state')
        door = mqtt.Client(mqtt.CallbackAPIVersion.VERSION2)
        door.on_message = lambda _client, _data, message: asked.append(message.payload)
        door.on_connect = lambda client, *_: client.subscribe([('gate/set', 1), ('lift/set', 1)])
        ready = []
        door.on_subscribe = lambda *_: ready.append(True)
        door.connect('127.0.0.1', port)
        door.loop_start()
        until(lambda: ready)
        link.ask('gate', OPEN)
        link.ask('gate', OPEN)
        link.ask('gate', SHUT)
        until(lambda: len(asked) == 2)
        assert asked == [b'ON', b'OFF']
        for word, said in (('up', DeviceSignal(OPEN)), ('down', DeviceSignal()),
                           ('half', DeviceSignal(moving=True)),
                           ('jam', DeviceSignal(fault='it reports a fault')),
                           ('up', DeviceSignal(OPEN))):
            door.publish('gate/state', word, qos=1, retain=True)
            until(lambda said=said: link.look()['gate'] == said)
        link.ask('lift', '1')
        until(lambda: asked[2:] == [b'U'])
        for word, said in (('at U', DeviceSignal('1')), ('shut', DeviceSignal()),
                           ('at G', DeviceSignal('0'))):
            door.publish('lift/state', word, qos=1, retain=True)
            until(lambda said=said: link.look()['lift'] == said)
        for word, said in (('1', DeviceSignal(ALARM)), ('0', DeviceSignal(QUIET)),
                           ('1', DeviceSignal(ALARM))):
            door.publish('fire', word, qos=1, retain=True)
            until(lambda said=said: link.look()['fire'] == said)
        running.terminate()
        until(lambda: link.look()['gate'] == DeviceSignal(fault='the MQTT broker does not answer'))
        door.loop_stop()


class Plc:
    """A Modbus server in a thread of its own."""

    def __init__(self, port):
        server = pytest.importorskip('pymodbus.server', reason='pymodbus is not installed')
        from pymodbus.datastore import (
            ModbusDeviceContext, ModbusSequentialDataBlock, ModbusServerContext)
        self.port, self.loop, self._server = port, asyncio.new_event_loop(), server
        self.context = ModbusServerContext(ModbusDeviceContext(
            co=ModbusSequentialDataBlock(1, [False] * 16),
            hr=ModbusSequentialDataBlock(1, [0] * 16)))
        self.thread = threading.Thread(target=self.loop.run_until_complete, args=(self._run(),))

    async def _run(self):
        self.server = self._server.ModbusTcpServer(self.context, address=('127.0.0.1', self.port))
        await self.server.serve_forever()

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        asyncio.run_coroutine_threadsafe(self.server.shutdown(), self.loop).result(10.0)
        self.thread.join(10.0)


def test_a_door_behind_a_plc_does_as_asked_and_is_lost_with_the_plc(tmp_path):
    client = pytest.importorskip('pymodbus.client', reason='pymodbus is not installed')
    port = free_port()
    with linked(tmp_path, MODBUS, port) as link:
        assert link.look()['gate'].fault == 'the PLC does not answer'
        with Plc(port):
            link.ask('gate', OPEN)
            until(lambda: not link.look()['gate'].fault)
            panel = client.ModbusTcpClient('127.0.0.1', port=port)
            until(panel.connect)
            assert panel.read_coils(0, count=1).bits[0]
            assert link.look()['gate'] == DeviceSignal(moving=True)
            assert link.look()['fire'] == DeviceSignal(ALARM), 'as with a broken wire'
            panel.write_coil(8, True)
            assert link.look()['fire'] == DeviceSignal(QUIET)
            panel.write_coil(1, True)
            assert link.look()['gate'] == DeviceSignal(OPEN)
            panel.write_coil(2, True)
            assert 'open and closed' in link.look()['gate'].fault
            panel.write_coil(1, False)
            link.ask('gate', SHUT)
            assert link.look()['gate'] == DeviceSignal()
            assert not panel.read_coils(0, count=1).bits[0]
            link.ask('lift', 'upper')
            assert link.look()['lift'] == DeviceSignal()
            assert panel.read_coils(4, count=2).bits[:2] == [False, True]
            panel.write_coil(7, True)
            assert link.look()['lift'] == DeviceSignal('upper')
            panel.write_coil(6, True)
            assert link.look()['lift'].fault == 'its PLC reports it at ground and upper at once'
            panel.write_register(3, 4)
            assert link.look()['gate'].fault == 'its PLC reports a fault'
            panel.close()
        until(lambda: 'the PLC does not answer' in link.look()['gate'].fault)


@pytest.mark.parametrize('text, words', [
    ('doors: {}', 'out of mqtt, modbus'),
    ('mqtt: {port: 1}\ndoors: {gate: {}}', 'it needs a host'),
    ('mod_bus: {host: a}\ndoors: {gate: {}}', "unknown key 'mod_bus': did you mean 'modbus'"),
    ('modbus: {hots: a}\ndoors: {gate: {}}', "modbus: unknown key 'hots': did you mean 'host'"),
    ('modbus: {host: a}\ndoors: {gate: {ask: {coil: 1}, opne: {coil: 2}}}',
     "gate: unknown key 'opne': did you mean 'open'"),
    ('modbus: {host: a}\npanels: {fire: {bell: {coil: 1}}}',
     "fire: unknown key 'bell': use one of alarm, quiet, fault"),
    ('mqtt: {host: a}\ndoors: {gate: {ask: {topic: a}}}', 'gate: ask is'),
    ('modbus: {host: a}\ndoors: {gate: {ask: {coil: 1}, open: {coil: x}}}', 'gate: open is'),
    ('modbus: {host: a}\ndoors: {gate: {ask: {input: 1}, open: {coil: 1}}}', 'only a coil'),
    ('modbus: {host: a}\ndoors: {lift: {ask: {g: {coil: 1}, u: {coil: 2}}, open: {coil: 1}}}',
     'g, u, but its states are open'),
    ('mqtt: {host: a}\ndoors: {lift: {ask: {topic: a, g: 1, shut: 0}, say: {topic: b, g: 1, '
     'shut: 0}}}', 'at least two levels'),
    ('mqtt: {host: a}\npanels: {fire: {topic: a, alarm: b}}', 'fire: it is'),
    ('modbus: {host: a}\npanels: {fire: {fault: {coil: 1}}}', 'fire: it is'),
    ('modbus: {host: a}\npanels: {fire: {alarm: {coil: x}}}', 'fire: alarm is'),
])
def test_a_wrong_table_is_refused_by_name(tmp_path, text, words):
    path = tmp_path / 'doors.yaml'
    path.write_text(text)
    with pytest.raises(ConfigError, match=words):
        read_table(str(path))


BUTTON = """
mqtt: {{host: 127.0.0.1, port: {port}}}
panels: {{fire: {{topic: fire, alarm: '1', quiet: '0'}}}}
buttons: {{b: {{topic: b, pressed: 'ON', released: 'OFF', debounce_s: 0}}}}
"""


def test_a_retained_or_repeated_message_is_no_press(tmp_path):
    publish = pytest.importorskip('paho.mqtt.publish')
    port = free_port()

    def send(topic, payload, retain=False):
        try:
            publish.single(topic, payload, 1, retain, '127.0.0.1', port)
        except OSError:
            return False
        return True

    def has_read_all(word, state):
        until(lambda: send('fire', word) and link.look()['fire'].opening == state)
    with broker(port):
        until(lambda: send('b', 'ON', True))
        with linked(tmp_path, BUTTON, port) as link:
            has_read_all('0', 'quiet')
            assert link.look()['b'].opening == ''
            for payload in ('ON', 'OFF', 'ON', 'ON'):
                send('b', payload)
            has_read_all('1', 'alarm')
            press = link.look()['b'].opening
            assert press
        with linked(tmp_path, BUTTON, port) as link:  # as after a restart
            assert link.look()['b'].opening == press
            link.ask('b', press)
            assert link.look()['b'].opening == ''


def test_a_wrong_button_is_rejected_by_name(tmp_path):
    path = tmp_path / 'doors.yaml'
    path.write_text('modbus: {host: 127.0.0.1}\nbuttons: {b: {pressed: 3}}')
    with pytest.raises(ConfigError, match='b: pressed is 3'):
        read_table(str(path))


def test_only_a_rising_edge_at_a_plc_is_a_press(tmp_path):
    client = pytest.importorskip('pymodbus.client', reason='pymodbus is not installed')
    port = free_port()
    table = MODBUS + 'buttons: {{b: {{pressed: {{coil: 9}}}}}}'
    with linked(tmp_path, table, port) as link, Plc(port):
        button = client.ModbusTcpClient('127.0.0.1', port=port)
        until(button.connect)
        for is_down, is_pressed in ((True, False), (False, False), (True, True)):
            button.write_coil(9, is_down)
            assert bool(link.look()['b'].opening) == is_pressed
        link.ask('b', link.look()['b'].opening)
        assert link.look()['b'] == DeviceSignal()
        button.close()
