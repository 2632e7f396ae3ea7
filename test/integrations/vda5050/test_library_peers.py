# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The vehicles and the master control of `vda-5050-lib`, through a real Mosquitto.

The agent runs in this process in real time. All scenarios run at once, each with a vehicle of its
own, because they spend their time waiting.

The pinned release has version 2.0 of the standard. To try vehicles of 2.1, set VDA5050_MODULES to
a `node_modules` folder with release 1.6 or later, and VDA5050_VERSION to 2.1.
"""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import datetime, timezone
import json
from math import nan
import os
from pathlib import Path
import shutil
import subprocess
import time

import pytest

pytest.importorskip('paho.mqtt.enums', reason='paho-mqtt 2 is not installed')
from edge_rig import line_site, Rig  # noqa: E402,I100
from robot_swarm_orch.devices.mqtt_client import MqttClient  # noqa: E402
from robot_swarm_orch.integrations.vda5050.dialects import Address  # noqa: E402
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions  # noqa: E402
from robot_swarm_orch.integrations.vda5050.settings import MasterConfig  # noqa: E402
from robot_swarm_orch.integrations.vda5050.vehicle import Vehicle  # noqa: E402
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualForks  # noqa: E402
from robot_swarm_orch.types import CommandKind, EmergencyStop, Mode, Outcome  # noqa: E402
from test_broker import MOSQUITTO, Server, until  # noqa: E402
from test_obeying import ADDRESS, edge, EmptyStation, node, Obedient  # noqa: E402
from vda_rig import CONFIG, RobotAgent  # noqa: E402

HERE = Path(__file__).resolve().parent
MODULES = HERE.parents[2] / '.swarm' / 'vda5050' / 'node_modules'
VEHICLE_MODULES = os.environ.get('VDA5050_MODULES', MODULES)
VERSION = os.environ.get('VDA5050_VERSION', '2.0')
OPTIONS = VehicleOptions(parameters=('stationType=floor', 'loadType=EPAL'))
PATIENCE_S = 90.0

pytestmark = [
    pytest.mark.tier('commit'),
    pytest.mark.skipif(MOSQUITTO is None, reason='mosquitto is not installed'),
    pytest.mark.skipif(not MODULES.exists() or not shutil.which('node'),
                       reason='the vehicles are not installed: run .ci/vda5050')]


class Script:
    """A program of `bought/` that takes commands."""

    def __init__(self, name, port, *arguments, output=None, modules=MODULES):
        self.port = port
        self._process = subprocess.Popen(
            ['node', str(HERE / 'bought' / name), f'mqtt://127.0.0.1:{port}', *arguments],
            stdin=subprocess.PIPE, stdout=output, bufsize=0,
            env={**os.environ, 'NODE_PATH': str(modules)})

    def send(self, *command):
        """Send one command."""
        self._process.stdin.write(json.dumps(command).encode() + b'\n')

    def close(self):
        """End the program."""
        self._process.kill()
        self._process.communicate()


class LibraryRig(Rig):
    """An agent whose vehicle is the library's."""

    def __init__(self, script, serial, site=None, options=OPTIONS):
        self.script, self.sent, self.options = script, [], options
        self.address = Address('uagv', VERSION, 'RobotCompany', serial)
        super().__init__(site or line_site(), CONFIG, 0)
        self.broker = MqttClient(MasterConfig(broker_port=script.port), [self.vehicle.topics])

    def boot(self):
        """Start the master control, anew after the first time."""
        self.seed += 1
        self.vehicle = Vehicle(self.robot, self.address, self.site, CONFIG, self.options)
        self.agent = RobotAgent(self.robot, self.site, CONFIG, self.seed, self.journal,
                                self.planner, self.peers, driver=self.vehicle)

    def tick(self, **values):
        """Run one control period in real time."""
        time.sleep(CONFIG.tick_s)
        now_s, vehicle = self.base.now_s, self.vehicle
        for _, topic, payload in self.broker.heard():
            vehicle.hear(topic, payload, now_s)
        out = super().tick(odometry=vehicle.odometry(), load=vehicle.reading(), **values)
        if out.load_request is not None:
            vehicle.request(out.load_request)
        vehicle.is_stopped = bool(self.agent.latch.by)
        for letter in vehicle.tell(now_s, datetime.now(timezone.utc)):
            self.sent.append(letter)
            self.broker.send(letter)
        assert set(vehicle.released.way[1:]) <= set(self.agent.book.held)

    def command(self, name, argument):
        """Do something to the vehicle."""
        self.script.send(name, self.address.serial_number, argument)

    def join(self, **options):
        """Switch the vehicle on, and wait until its agent has joined."""
        self.command('start', options)
        self.wait(lambda: self.agent.book.mode == Mode.AUTOMATIC)

    def restart(self):
        """Start the master control anew, and wait until its agent has joined."""
        self.boot()
        self.wait(lambda: self.agent.book.mode == Mode.AUTOMATIC)

    def wait(self, holds):
        """Run until something holds."""
        assert self.run(PATIENCE_S, holds) < PATIENCE_S, (self.troubles, self.reported, self.acks)

    def finish(self, outcome=Outcome.DONE):
        """Run until the last command has ended like this."""
        self.wait(lambda: any((ack.seq, ack.outcome) == (self.command_count, outcome)
                              for ack in self.acks))

    def repeat(self, command):
        """Repeat a command until it is done, as the leader does after a restart."""
        def is_done():
            self.next_mail['commands'] = [replace(command, boot_id=self.agent.book.boot_id)]
            return (self.acks[-1].seq, self.acks[-1].outcome) == (command.seq, Outcome.DONE)
        self.wait(is_done)

    @property
    def reported(self):
        """Return the vehicle's last state."""
        return self.vehicle.ears.state

    @property
    def x_m(self):
        """Return where the vehicle is."""
        return self.vehicle.ears.place.pose.x_m

    @property
    def troubles(self):
        """Return the diagnostics of the vehicle."""
        return '; '.join(text for _, text in self.vehicle.troubles())

    @property
    def orders(self):
        """Return how many orders were sent."""
        return sum(letter.topic.endswith('/order') for letter in self.sent)


def emergency_stop_and_release(rig, restarts=False):
    rig.join()
    rig.send(CommandKind.GO, 2)
    rig.wait(lambda: rig.x_m > 0.2)
    rig.tick(stops=(EmergencyStop('panel', 1, True),))
    rig.wait(lambda: rig.reported.paused)
    x_m = rig.x_m
    rig.wait(lambda: all(one.kind != 'startPause' for one in rig.reported.actions.values()))
    assert rig.reported.paused and rig.x_m == x_m
    if restarts:
        rig.boot()
        rig.wait(lambda: rig.agent.book.mode == Mode.AUTOMATIC and rig.reported.paused)
        rig.send(CommandKind.GO, 2)
    rig.tick(stops=(EmergencyStop('panel', 2, False),))
    rig.finish()
    assert rig.x_m == pytest.approx(4.0)


def master_restart_during_an_emergency_stop(rig):
    emergency_stop_and_release(rig, restarts=True)


def master_restarts_during_a_transport(rig):
    rig.join()
    for kind in (CommandKind.PICK, CommandKind.DROP):
        sent = rig.send(kind, 0, parameters=(('duration', 3),))
        rig.wait(lambda: sent.command_id in rig.reported.actions)
        orders = rig.orders
        rig.restart()
        rig.repeat(sent)
        assert rig.orders == orders and rig.reported.carrying == (kind == CommandKind.PICK)
    rig.send(CommandKind.GO, 2)
    rig.wait(lambda: rig.x_m > 0.7)
    rig.restart()
    rig.send(CommandKind.GO, 2)
    rig.finish()
    assert rig.x_m == pytest.approx(4.0)


def reboot(rig, at_m):
    rig.join()
    rig.send(CommandKind.GO, 2)
    rig.command('reboot', at_m)
    rig.wait(lambda: 'lost its order' in rig.troubles)
    assert rig.reported.order_id == '' and rig.x_m >= at_m
    rig.finish()
    rig.wait(lambda: rig.agent.book.held == (2,))


def reboot_in_mid_order(rig):
    reboot(rig, 2.0)


def reboot_between_nodes(rig):
    reboot(rig, 0.7)  # the library takes no first node that is over 0.5 m away


def reboot_during_a_pick(rig):
    rig.join()
    rig.send(CommandKind.PICK, 0, parameters=(('duration', 600),))
    rig.wait(lambda: any(one.kind == 'pick' for one in rig.reported.actions.values()))
    rig.command('reboot', 0.0)
    rig.finish(Outcome.IN_DOUBT)  # the new controller does not report its load


def full_charge(rig):
    rig.join(initialBatteryCharge=99.6, fullBatteryChargeTime=1000)  # so it trickle-charges
    rig.send(CommandKind.CHARGE, 0)
    rig.finish()
    rig.send(CommandKind.GO, 1)
    rig.finish()
    assert not rig.reported.charging and rig.orders == 2


def rejection(rig):
    rig.join()
    rig.command('safety', {'fieldViolation': True})  # the library rejects orders then
    rig.wait(lambda: rig.reported.field_violation)
    rig.send(CommandKind.GO, 1)
    rig.wait(lambda: 'rejected an order (orderError' in rig.troubles)
    rig.command('safety', {})
    rig.finish()


def obstacle_in_its_base(rig):
    rig.join()
    rig.command('obstacle', 0.7)
    rig.send(CommandKind.GO, 2)
    rig.wait(lambda: (0, 1) in rig.agent.way.obstacles.edges)
    assert rig.reported.field_violation and not rig.reported.paused
    rig.wait(lambda: rig.x_m < 0.1)


def disabled(rig, name, on, off, text):
    rig.join()
    rig.command(name, on)
    rig.wait(lambda: text in rig.troubles)
    rig.send(CommandKind.GO, 1)
    rig.run(3.0)
    assert rig.orders == 0 and rig.vehicle.is_unavailable
    rig.command(name, off)
    rig.finish()


def fatal_error(rig):
    disabled(rig, 'fatal', 'add', 'remove', 'driveFault')


def own_emergency_stop(rig):
    disabled(rig, 'safety', {'eStop': 'MANUAL'}, {}, 'emergency stop pressed')


class Unweighed(VirtualForks):
    """Forks without a scale."""

    def reading(self):
        return replace(super().reading(), load_mass_kg=nan)


class LibraryRobot(Obedient):
    """Our robot under the library's master control."""

    def __init__(self, port, output):
        super().__init__(address=replace(ADDRESS, version='2.0'))  # the library takes no other
        self.forks, self._output = Unweighed(), output
        self.broker = MqttClient(MasterConfig(broker_port=port),
                                 [(ADDRESS.topic('order'), ADDRESS.topic('instantActions'))])
        tell = self.agent.tell

        def publish(now_s, utc):
            letters = tell(now_s, utc)
            for letter in letters:
                self.broker.send(letter)
            return letters
        self.agent.tell = publish

    def wait(self, *conclusion, holds=None):
        """Run, faster than time, until the master control has come to a conclusion."""
        def step():
            for _, topic, payload in self.broker.heard():
                self.agent.hear(topic, payload)
            self.tick()
            return holds() if holds else json.dumps(
                conclusion, separators=(',', ':')) in self._output.read_text()
        until(step, PATIENCE_S)


def order(name, nodes, update=0):
    """Return an order through some nodes; all of its actions have the same id."""
    for one in nodes:
        for action in one['actions']:
            action['actionId'] = 'Order_destination_action_0'
    return {'orderId': name, 'orderUpdateId': update, 'nodes': nodes, 'edges': [
        edge(b['sequenceId'] - 1, b['released'], startNodeId=a['nodeId'], endNodeId=b['nodeId'])
        for a, b in zip(nodes, nodes[1:])]}


def drive_our_robot(port, folder):
    output = folder / 'master.log'
    with open(output, 'w') as file:
        master = Script('scripted_master.js', port, ADDRESS.serial_number, output=file)
    robot = LibraryRobot(port, output)
    robot.broker.start()
    try:
        until(lambda: robot.broker.is_there)
        robot.wait('started', '')
        master.send('order', order('fetch', [
            node('a', 0, 0.0, 0.0), node('b', 2, 2.0, 0.0, actions=['pick'])]))
        robot.wait('done', 'fetch')
        assert robot.forks.reading().carrying
        master.send('order', order('bring', [
            node('b', 0, 2.0, 0.0), node('c', 2, 4.0, 0.0, actions=['drop'])]))
        robot.wait('done', 'bring')
        assert not robot.forks.reading().carrying
        master.send('order', order('far', [node('c', 0, 4.0, 0.0), node('z', 2, 9e3, 0.0)]))
        robot.wait(holds=lambda: robot.speed_mps > 0.5)
        master.send('action', 'startPause')
        robot.wait('FINISHED', 'startPause')
        assert robot.speed_mps == 0.0
        master.send('action', 'stopPause')
        robot.wait(holds=lambda: robot.speed_mps > 0.5)
        master.send('action', 'cancelOrder')
        robot.wait('FINISHED', 'cancelOrder')
        assert robot.speed_mps == 0.0 and not robot.told['nodeStates']
        robot.forks = EmptyStation()
        master.send('order', order('miss', [node('here', 0, *robot.place, actions=['pick'])]))
        robot.wait('done', 'miss')  # its error is not taken for a rejection of the order
        assert robot.error == 'orderActionError'
    finally:
        robot.broker.stop()
        master.close()


SCENARIOS = (emergency_stop_and_release, master_restart_during_an_emergency_stop,
             master_restarts_during_a_transport, reboot_in_mid_order, reboot_between_nodes,
             reboot_during_a_pick, full_charge, rejection, obstacle_in_its_base, fatal_error,
             own_emergency_stop)


def play(scenario, script):
    """Run one scenario with a vehicle of its own."""
    rig = LibraryRig(script, scenario.__name__)
    rig.broker.start()
    try:
        scenario(rig)
    finally:
        rig.broker.stop()


@pytest.fixture(scope='module')
def running(tmp_path_factory):
    """Start all scenarios; yield their futures."""
    folder = tmp_path_factory.mktemp('library')
    server = Server(folder, 'allow_anonymous true', 'log_type error')
    script = Script('scripted_vehicles.js', server.port, modules=VEHICLE_MODULES)
    try:
        with ThreadPoolExecutor(len(SCENARIOS) + 1) as pool:
            yield {drive_our_robot: pool.submit(drive_our_robot, server.port, folder),
                   **{one: pool.submit(play, one, script) for one in SCENARIOS}}
    finally:
        script.close()
        server.kill()


@pytest.mark.parametrize('scenario', SCENARIOS, ids=lambda scenario: scenario.__name__)
def test_a_vehicle_of_the_library_gets_through(running, scenario):
    running[scenario].result()


def test_the_library_s_master_control_moves_a_load_pauses_and_cancels(running):
    running[drive_our_robot].result()
