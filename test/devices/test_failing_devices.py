# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Devices that die, restart or are misconfigured, at a real Mosquitto and a real Modbus server.

The links get a clock that the test sets, so that no test waits for a state to get old.
"""

from contextlib import closing, contextmanager
import getpass
import json
from pathlib import Path
import shutil
import socket
import subprocess

import pytest
from robot_swarm_orch.devices.device_table import DeviceSignal, read_table
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import ALARM, OPEN, QUIET, SHUT

mqtt = pytest.importorskip('paho.mqtt.client', reason='paho-mqtt is not installed')
modbus = pytest.importorskip('pymodbus.client', reason='pymodbus is not installed')
from robot_swarm_orch.devices.modbus_driver import ModbusDriver  # noqa: E402,I100
from robot_swarm_orch.devices.mqtt_driver import (  # noqa: E402
    _DeviceBroker, ALARM_HOLD_S, MqttDriver)

from test_links import free_port, Plc, until  # noqa: E402,I100

GATE = {'ask': {'topic': 'gate/set', 'open': 'ON', 'shut': 'OFF'},
        'say': {'topic': 'gate/state', 'open': 'up', 'shut': 'down'}}
FIRE = {'topic': 'fire', 'alarm': '1', 'quiet': '0'}
WILL = {'topic': 'status', 'online': 'online'}


class Clock:
    now_s = 100.0

    def __call__(self):
        return self.now_s


def table_of(folder, **table):
    path = folder / 'doors.yaml'
    path.write_text(json.dumps(table))
    return read_table(str(path))


@contextmanager
def mosquitto(folder, settings='allow_anonymous true'):
    """Run a broker on loopback, and yield its port."""
    program = shutil.which('mosquitto') or shutil.which('mosquitto', path='/usr/sbin')
    if program is None:
        pytest.skip('mosquitto is not installed')
    port, config = free_port(), folder / 'mosquitto.conf'
    config.write_text(f'user {getpass.getuser()}\nlistener {port} 127.0.0.1\n{settings}\n')

    def listens():
        with socket.socket() as probe:
            return probe.connect_ex(('127.0.0.1', port)) == 0
    with subprocess.Popen([program, '-c', str(config)]) as running:
        try:
            until(listens)
            yield port
        finally:
            running.terminate()


class Device:
    """A controller that has a last will, and records its requests."""

    def __init__(self, port):
        self.requests, subscribed = [], []
        client = self.client = mqtt.Client(mqtt.CallbackAPIVersion.VERSION2)
        client.will_set('status', 'offline', 1, True)
        client.on_message = lambda _client, _data, message: self.requests.append(message.payload)
        client.on_subscribe = lambda *_: subscribed.append(True)
        client.connect('127.0.0.1', port)
        client.subscribe('gate/set', 1)
        client.loop_start()
        until(lambda: subscribed)

    def publish(self, topic, payload):
        self.client.publish(topic, payload, qos=1, retain=True).wait_for_publish(30.0)

    def close(self):
        """Lose power: no DISCONNECT is sent."""
        self.client.loop_stop()
        if self.client.socket():
            self.client.socket().close()


@pytest.fixture
def port(tmp_path):
    with mosquitto(tmp_path) as number:
        yield number


@pytest.fixture
def device(port):
    with closing(Device(port)) as made:
        yield made


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def connect(tmp_path, clock):
    """Return what makes a link to a gate and a fire panel with further settings."""
    links = []

    def make(port, server=(), gate=(), **both):
        links.append(MqttDriver(table_of(
            tmp_path, mqtt={'host': '127.0.0.1', 'port': port, **dict(server)},
            doors={'gate': {**GATE, **both, **dict(gate)}}, panels={'fire': {**FIRE, **both}}),
            clock))
        return links[-1]
    yield make
    for link in links:
        link.close()


def is_well(link):
    return link.look() == {'gate': DeviceSignal(OPEN), 'fire': DeviceSignal(QUIET)}


def all_have(link, fault):
    return all(fault in said.fault and said.opening == SHUT for said in link.look().values())


def report(device):
    device.publish('gate/state', 'up')
    device.publish('fire', '0')


def test_a_retained_state_does_not_count_and_a_live_one_expires(port, device, connect, clock):
    report(device)
    link = connect(port)
    until(lambda: all_have(link, 'only a retained message'))
    for _ in range(2):
        report(device)
        until(lambda: is_well(link))
        clock.now_s += 4.9
        assert is_well(link)
        clock.now_s += 0.2
        for advice in ('for 5 s', 'heartbeat', 'last will', 'max_age_s: unlimited'):
            assert all_have(link, advice)


def test_the_maximum_age_can_be_switched_off_for_a_table_and_set_for_a_device(
        port, device, connect, clock):
    report(device)
    link = connect(port, server={'max_age_s': 'unlimited'}, gate={'max_age_s': 60})
    until(lambda: link.look()['fire'] == DeviceSignal(QUIET))
    report(device)
    until(lambda: is_well(link))
    clock.now_s += 61.0
    assert link.look()['fire'] == DeviceSignal(QUIET) and 'for 60 s' in link.look()['gate'].fault


def test_a_device_with_a_last_will_counts_until_it_dies(port, device, connect, clock):
    report(device)
    link = connect(port, availability=WILL)
    until(lambda: all_have(link, 'no availability message'))
    device.publish('status', 'online')
    until(lambda: is_well(link))
    clock.now_s += 1e6
    assert is_well(link)
    device.close()
    until(lambda: all_have(link, 'offline'))
    with closing(Device(port)) as restarted:
        restarted.publish('status', 'online')
        until(lambda: all_have(link, 'since it came back online'))
        report(restarted)
        until(lambda: is_well(link))


def test_a_heartbeat_on_another_topic_keeps_a_state_valid(port, device, connect, clock):
    report(device)
    device.publish('status', 'online')
    link = connect(port, availability=WILL, max_age_s=3)
    until(lambda: all_have(link, 'only a retained message'))
    device.publish('status', 'online')
    until(lambda: is_well(link))
    clock.now_s += 3.1
    assert all_have(link, 'for 3 s')


def test_a_retained_alarm_is_reported_but_not_for_ever(port, device, connect, clock):
    device.publish('fire', '1')
    link = connect(port)
    until(lambda: link.look()['fire'] == DeviceSignal(ALARM))
    clock.now_s += ALARM_HOLD_S + 1.0
    assert 'only a retained message' in link.look()['fire'].fault


@pytest.mark.parametrize('repeat_s, expected', [(1, b'ON ON ON OFF OFF ON'),
                                                ('never', b'ON OFF ON')])
def test_requests_are_repeated_and_one_to_shut_only_until_it_is_obeyed(
        port, device, connect, clock, repeat_s, expected):
    device.publish('gate/state', 'up')
    link = connect(port, gate={'repeat_s': repeat_s, 'max_age_s': 'unlimited'})
    until(lambda: link.look()['gate'] == DeviceSignal(OPEN))

    def ask(opening, half_seconds):
        for _ in range(half_seconds):
            link.ask('gate', opening)
            clock.now_s += 0.5
    ask(OPEN, 6)
    ask(SHUT, 4)
    for payload, said in (('down', DeviceSignal(SHUT)), ('up', DeviceSignal(OPEN))):
        device.publish('gate/state', payload)
        until(lambda said=said: link.look()['gate'] == said)
        ask(SHUT, 6)
    ask(OPEN, 1)
    until(lambda: device.requests[-2:] == [b'OFF', b'ON'])
    assert device.requests == expected.split()


def test_a_rejected_login_is_reported_as_such(tmp_path, connect):
    with mosquitto(tmp_path, 'allow_anonymous false') as port:
        link = connect(port)
        until(lambda: all_have(link, 'Not authorized'))


def test_a_rejected_subscription_faults_its_device_alone(tmp_path, connect):
    plugin = next(Path('/usr/lib').glob('*/mosquitto_dynamic_security.so'), None)
    if plugin is None:
        pytest.skip("mosquitto's dynamic security plugin is not installed")
    rules = tmp_path / 'rules.json'
    rules.write_text(json.dumps({
        'defaultACLAccess': {'subscribe': False}, 'anonymousGroup': 'all', 'clients': [],
        'groups': [{'groupname': 'all', 'roles': [{'rolename': 'fire'}]}],
        'roles': [{'rolename': 'fire', 'acls': [
            {'acltype': 'subscribeLiteral', 'topic': 'fire', 'allow': True}]}]}))
    with mosquitto(tmp_path, f'allow_anonymous true\nplugin {plugin}\n'
                             f'plugin_opt_config_file {rules}') as port:
        link = connect(port)
        until(lambda: 'rejects the subscription to gate/state' in link.look()['gate'].fault)
        assert link.look()['fire'].fault == 'no message received on fire'


def test_an_invalid_topic_faults_its_device_alone(port, device, connect):
    report(device)
    link = connect(port, max_age_s='unlimited', gate={'say': {**GATE['say'], 'topic': 'a/#/b'}})
    until(lambda: link.look()['fire'] == DeviceSignal(QUIET))
    assert 'not a valid MQTT topic' in link.look()['gate'].fault


@pytest.mark.filterwarnings('error::pytest.PytestUnhandledThreadExceptionWarning')
def test_an_exception_in_the_network_thread_is_reported_and_survived(
        port, device, connect, monkeypatch):
    take, is_broken = _DeviceBroker._take, [True]

    def fail(*arguments):
        if is_broken:
            raise RuntimeError('injected')
        take(*arguments)
    monkeypatch.setattr(_DeviceBroker, '_take', fail)
    report(device)
    link = connect(port, max_age_s='unlimited')
    until(lambda: all_have(link, 'injected'))
    is_broken.clear()
    until(lambda: is_well(link))


@pytest.fixture
def plc():
    with Plc(free_port()) as server, closing(
            modbus.ModbusTcpClient('127.0.0.1', port=server.port)) as program:
        until(program.connect)
        program.write_coils(0, [False, True, True])
        yield server.port, program


def plc_link(folder, port, clock, server=(), **doors):
    return closing(ModbusDriver(table_of(
        folder, modbus={'host': '127.0.0.1', 'port': port, **dict(server)},
        doors={**doors, 'gate': {'ask': {'coil': 0}, 'open': {'coil': 1}}},
        panels={'fire': {'quiet': {'coil': 2}}}), clock))


@pytest.mark.parametrize('wrong, fault', [
    ({'open': {'coil': 900}}, "{'coil': 900} with exception 02"),
    ({'ask': {'coil': 900}}, "{'coil': 900} with exception 02"),
    ({'fault': {'register': 900, 'bit': 0}}, 'exception 02'),
    ({'fault': {'register': 1, 'bit': 16}}, '0 to 15')])
def test_an_illegal_modbus_address_faults_its_device_alone(tmp_path, plc, clock, wrong, fault):
    port, program = plc
    with plc_link(tmp_path, port, clock,
                  typo={'ask': {'coil': 4}, 'open': {'coil': 5}, **wrong}) as link:
        link.ask('typo', OPEN)
        link.ask('gate', OPEN)

        def is_isolated():
            said = link.look()
            return fault in said.pop('typo').fault and said == {
                'gate': DeviceSignal(OPEN), 'fire': DeviceSignal(QUIET)}
        until(is_isolated)
        assert program.read_coils(0, count=1).bits[0]


def test_a_plc_whose_program_has_stopped_is_noticed_by_its_heartbeat(tmp_path, plc, clock):
    port, program = plc
    with plc_link(tmp_path, port, clock, {'heartbeat': {'coil': 9}}) as link:
        until(lambda: all_have(link, 'heartbeat'))
        program.write_coil(9, True)
        until(lambda: is_well(link))
        clock.now_s += 5.1
        until(lambda: all_have(link, 'heartbeat'))
        program.write_coil(2, False)
        until(lambda: link.look()['fire'] == DeviceSignal(ALARM))


@pytest.mark.parametrize('setting', [
    {'max_age_s': 0}, {'max_age_s': 'off'}, {'max_age_s': True}, {'repeat_s': 'unlimited'},
    {'availability': 'status'}, {'availability': {'topic': 'status', 'online': True}}])
def test_a_wrong_timing_setting_is_rejected_by_name(tmp_path, setting):
    with pytest.raises(ConfigError, match=f'gate: {next(iter(setting))} is'):
        table_of(tmp_path, mqtt={'host': '127.0.0.1'}, doors={'gate': {**GATE, **setting}})
