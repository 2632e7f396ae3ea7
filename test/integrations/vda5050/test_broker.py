# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The connection to a real broker comes back by itself, and says nothing that is out of date."""

import getpass
from glob import glob
import shutil
import socket
import subprocess
import time

import pytest

pytest.importorskip('paho.mqtt.enums', reason='paho-mqtt 2 is not installed')
from robot_swarm_orch.about import default_site_file  # noqa: E402,I100
from robot_swarm_orch.devices.mqtt_client import MqttClient  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.integrations.vda5050.json_fields import LARGEST_BYTES  # noqa: E402
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage  # noqa: E402
from robot_swarm_orch.integrations.vda5050.roster import read_roster  # noqa: E402
from robot_swarm_orch.integrations.vda5050.settings import MasterConfig  # noqa: E402
from robot_swarm_orch.integrations.vda5050.state_messages import factsheet  # noqa: E402
from robot_swarm_orch.nodes.vda5050.virtual_fleet import VirtualFleet  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402

pytestmark = pytest.mark.tier('commit')

MOSQUITTO = shutil.which('mosquitto') or shutil.which('mosquitto', path='/usr/sbin')
SECURITY = glob('/usr/lib/*/mosquitto_dynamic_security.so')
needs_mosquitto = pytest.mark.skipif(MOSQUITTO is None, reason='mosquitto is not installed')


class Server:
    """A broker that a test may kill."""

    def __init__(self, folder, *lines):
        with socket.socket() as probe:
            probe.bind(('127.0.0.1', 0))
            self.port = probe.getsockname()[1]
        self._file = folder / 'mosquitto.conf'
        self._file.write_text('\n'.join([f'listener {self.port} 127.0.0.1', *lines, '']))
        self.start()

    def start(self):
        """Start it, anew after `kill`."""
        self._process = subprocess.Popen([MOSQUITTO, '-c', str(self._file)])

    def kill(self):
        """Let it vanish."""
        self._process.kill()
        self._process.wait()


def until(holds, patience_s=60.0):
    """Wait until something holds."""
    end_s = time.monotonic() + patience_s
    while not holds():
        assert time.monotonic() < end_s
        time.sleep(0.01)


@needs_mosquitto
@pytest.mark.parametrize('version', ['3.1.1', '5'])
def test_a_connection_comes_back_and_says_nothing_that_is_out_of_date(tmp_path, version):
    server = Server(tmp_path, 'allow_anonymous true')
    config = MasterConfig(broker_port=server.port, mqtt_version=version)
    broker, heard = MqttClient(config, [('a/b', 'a/c')]), []

    def hears(payload):
        heard.extend(broker.heard())
        return heard and heard[-1].payload == payload
    broker.start()
    try:
        until(lambda: broker.is_there)
        until(lambda: broker.send(MqttMessage('a/b', b'one')) or hears(b'one'))
        assert heard[-1].topic == 'a/b' and heard[-1].came_s <= time.monotonic()
        server.kill()
        until(lambda: not broker.is_there)
        assert f'127.0.0.1:{server.port}' in broker.trouble(time.monotonic())
        broker.send(MqttMessage('a/b', b'old'))
        server.start()
        until(lambda: broker.is_there)
        assert not broker.trouble(time.monotonic())
        until(lambda: broker.send(MqttMessage('a/c', b'new')) or hears(b'new'))
        assert b'old' not in [one.payload for one in heard]
        assert (broker.connects, broker.lost) == (2, 1)
    finally:
        broker.stop()
        server.kill()


@needs_mosquitto
def test_a_broker_that_refuses_this_client_is_named_with_its_reason(tmp_path):
    server = Server(tmp_path, 'allow_anonymous false')
    broker = MqttClient(MasterConfig(broker_port=server.port), [('a',)])
    broker.start()
    try:
        until(lambda: 'rejects this client: Not authorized' in broker.trouble(0.0))
    finally:
        broker.stop()
        server.kill()


@needs_mosquitto
@pytest.mark.skipif(not SECURITY, reason="mosquitto's dynamic security plugin is not installed")
def test_a_subscription_that_the_broker_rejects_is_reported(tmp_path):
    rules = tmp_path / 'rules.json'
    rules.write_text('{"defaultACLAccess": {"subscribe": false}}')
    server = Server(tmp_path, 'allow_anonymous true', f'user {getpass.getuser()}',
                    f'plugin {SECURITY[0]}', f'plugin_opt_config_file {rules}')
    broker = MqttClient(MasterConfig(broker_port=server.port), [('a/state',)])
    broker.start()
    try:
        until(lambda: 'rejects 1 subscriptions, such as a/state' in broker.trouble(0.0))
    finally:
        broker.stop()
        server.kill()


def test_an_exception_in_the_network_thread_is_reported():
    broker = MqttClient(MasterConfig(broker='a..b'), [])  # no look-up: the name cannot be encoded
    broker.start()
    try:
        until(lambda: 'the MQTT client failed (Unicode' in broker.trouble(0.0))
    finally:
        broker.stop()


@needs_mosquitto
def test_the_network_thread_reconnects_after_an_exception(tmp_path, monkeypatch):
    server, take = Server(tmp_path, 'allow_anonymous true'), MqttClient._take

    def fragile(self, client, data, message):
        take(self, client, data, message)
        assert message.payload != b'fatal'
    monkeypatch.setattr(MqttClient, '_take', fragile)
    broker = MqttClient(MasterConfig(broker_port=server.port), [('a',)])
    broker.start()
    try:
        until(lambda: broker.is_there)
        broker.send(MqttMessage('a', b'fatal'))
        until(lambda: broker.connects == 2 and broker.is_there)
        broker.send(MqttMessage('a', b'next'))
        until(lambda: b'next' in [one.payload for one in broker.heard()])
    finally:
        broker.stop()
        server.kill()


@needs_mosquitto
def test_a_retained_state_is_ignored_and_a_long_message_is_cut(tmp_path):
    server, heard = Server(tmp_path, 'allow_anonymous true'), []
    config = MasterConfig(broker_port=server.port)
    vehicle = MqttClient(config, [('sheet',)])
    master = MqttClient(config, [('state',), ('sheet',)], live_only=['state'])
    vehicle.start()
    try:
        until(lambda: vehicle.is_there)
        vehicle.send(MqttMessage('state', b'old', 1, True))
        vehicle.send(MqttMessage('sheet', b'x' * 2 * LARGEST_BYTES, 1, True))
        until(vehicle.heard)
        master.start()
        until(lambda: heard.extend(master.heard()) or heard)
        assert [(one.topic, len(one.payload)) for one in heard] == [('sheet', LARGEST_BYTES + 1)]
    finally:
        master.stop()
        vehicle.stop()
        server.kill()


def test_files_that_cannot_be_read_are_named():
    with pytest.raises(ConfigError, match='cannot read the password file /nowhere'):
        MqttClient(MasterConfig(user='me', password_file='/nowhere'), [])
    with pytest.raises(ConfigError, match='see tls_ca_file'):
        MqttClient(MasterConfig(tls=True, tls_ca_file='/nowhere'), [])


@pytest.mark.parametrize('starts, words', [
    ({'agv9': 'station_03'}, "has no 'agv9'"), ({'agv1': ''}, "no place or node ''"),
    ({'agv1': 'station_03', 'agv2': 'station_03'}, 'agv1 cannot start at')])
def test_a_start_of_a_virtual_vehicle_is_checked(tmp_path, starts, words):
    file = tmp_path / 'vehicles.yaml'
    file.write_text('all: {manufacturer: KIT, version: 2.1}\n'
                    'vehicles: [{robot: agv1, serial_number: 1}, {robot: agv2, serial_number: 2}]')
    with pytest.raises(ConfigError, match=words):
        VirtualFleet(load_site(default_site_file()), read_roster(str(file)), MasterConfig(),
                     starts=starts)


def test_virtual_vehicles_offer_the_actions_that_they_were_started_with(tmp_path):
    file = tmp_path / 'vehicles.yaml'
    file.write_text('vehicles: [{robot: agv1, manufacturer: KIT, version: 2.1, serial_number: 1}]')
    fleet = VirtualFleet(load_site(default_site_file()), read_roster(str(file)), MasterConfig(),
                         actions=['scan'])
    (vehicle, _), = fleet.pairs
    offered = factsheet(vehicle)['protocolFeatures']['agvActions']
    assert {'scan', 'pick'} <= {action['actionType'] for action in offered}
