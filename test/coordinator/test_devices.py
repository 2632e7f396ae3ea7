# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the leader asks doors for, and when it takes one for open."""

from pathlib import Path
from types import SimpleNamespace

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.coordinator.right_of_way.lifts import level_for_comers
from robot_swarm_orch.domain.robot_reasons import DeviceTrouble
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.doorways import Device
from robot_swarm_orch.types import DeviceState, OPEN, Pose, SHUT

DRAWING = {'name': 'hall', 'nodes': {'a': [0, 0], 'one': [4, 0], 'b': [8, 0], 'two': [12, 0],
                                     'c': [16, 0]},
           'edges': [['a', 'one'], ['one', 'b'], ['b', 'two'], ['two', 'c']]}


class Hall:
    """A leader's doors, with time that a test lets pass, and robots that want to pass."""

    def __init__(self, **devices):
        self.site = load_site({**DRAWING, 'devices': devices})
        self.now_s, self.owner, self.wishes = 0.0, {}, []
        self.devices = Devices(self.site, 3, RobotConfig(), CoordinatorConfig(), 0.0)

    def want(self, node, x_m, since_s=0.0, obstacle=None):
        self.wishes.append(SimpleNamespace(
            heard_s=1e9, since_s=since_s, obstacle=obstacle, report=SimpleNamespace(
                held=(self.site.node_named('a'),), wanted=(self.site.node_named(node),),
                pose=Pose(x_m, 0.0, 0.0))))

    def ask(self, later_s=0.3):
        """Let time pass; return what each door is asked for, and keep the requests' number."""
        self.now_s += later_s
        self.devices.need(self.now_s, self.owner, self.wishes)
        requests = self.devices.requests(self.now_s)
        self.seq = requests[0].seq
        return {request.device: request.opening for request in requests}

    def say(self, device, opening, **more):
        self.devices.hear(self.now_s, DeviceState(device, more.pop('seq', self.seq), opening,
                                                  **more))

    def open(self):
        return {self.site.node_names[node] for node in self.devices.open_nodes(self.now_s)}


def test_a_door_is_open_only_while_its_own_fresh_word_says_so():
    hall = Hall(gate={'nodes': ['one']})
    hall.ask()
    assert hall.open() == set()
    hall.say('gate', OPEN)
    assert hall.open() == {'one'}
    hall.now_s += 1.1
    assert hall.open() == set(), 'its word is old'
    hall.ask()
    hall.say('gate', OPEN, moving=True)
    assert hall.open() == set()
    hall.say('gate', OPEN, fault='light curtain dirty')
    assert hall.open() == set()


def test_a_word_that_answers_another_leader_or_came_late_opens_nothing():
    hall = Hall(gate={'nodes': ['one']})
    hall.ask()
    hall.say('gate', OPEN, seq=(2 << 32) + 5)
    assert hall.open() == set()
    old = hall.seq
    hall.ask()
    hall.say('gate', SHUT)
    hall.say('gate', OPEN, seq=old)
    assert hall.open() == set()


def test_a_door_is_asked_in_time_for_who_comes_and_not_before():
    hall = Hall(gate={'nodes': ['two'], 'opens_s': 4.0})
    hall.want('two', -20.0)
    assert hall.ask() == {'gate': SHUT}
    hall.wishes.clear()
    hall.want('two', 8.0)
    assert hall.ask() == {'gate': OPEN}


def test_a_door_stays_open_while_somebody_owns_its_doorway_also_for_a_new_leader():
    hall = Hall(gate={'nodes': ['one']})
    hall.owner[hall.site.node_named('one')] = 7
    assert hall.ask() == {'gate': OPEN}
    hall.owner.clear()
    assert hall.ask(1.0) == {'gate': OPEN}, 'others may follow'
    assert hall.ask(2.0) == {'gate': SHUT}


def test_a_door_that_does_not_open_is_out_of_order_until_it_does():
    hall = Hall(gate={'nodes': ['one']})
    hall.want('one', 0.0)
    for _ in range(100):
        hall.ask()
        hall.say('gate', SHUT, moving=True)
    assert hall.devices.closed == {hall.site.node_named('one')}
    assert 'moving, requested to open for' in hall.devices.says(hall.now_s)['gate']
    hall.wishes.clear()
    assert hall.ask(5.0) == {'gate': OPEN}, 'else nobody would learn that it was mended'
    hall.say('gate', OPEN)
    hall.ask()
    assert hall.devices.closed == frozenset()


def test_a_door_whose_fault_comes_and_goes_stays_out_of_order_until_it_was_quiet_for_a_while():
    hall = Hall(gate={'nodes': ['one']})
    closed = set()
    for number in range(40):
        hall.ask()
        hall.say('gate', OPEN, fault='loose contact' * (number % 2))
        hall.ask()
        closed.add(hall.devices.closed)
    assert closed == {frozenset(), frozenset({hall.site.node_named('one')})}
    assert len(closed) == 2 and hall.devices.closed
    hall.say('gate', OPEN)
    assert hall.open() == {'one'}, 'who stands before it may pass'
    assert hall.devices.troubles(hall.now_s) == ['door gate: open; it reported a fault 0 s ago']
    for _ in range(40):
        hall.ask()
        hall.say('gate', OPEN)
    assert not hall.devices.closed and not hall.devices.troubles(hall.now_s)


def test_who_wants_through_both_doors_of_an_airlock_gets_the_first_one_first():
    hall = Hall(inner={'nodes': ['one'], 'excludes': 'outer'}, outer={'nodes': ['two']})
    hall.want('two', 16.0)
    hall.wishes[0].report.wanted = tuple(map(hall.site.node_named, ('two', 'b', 'one', 'a')))
    hall.wishes[0].obstacle = SimpleNamespace(kind='device', node=hall.site.node_named('two'))
    hall.ask()
    hall.say('inner', SHUT)
    hall.say('outer', SHUT)
    assert hall.ask() == {'inner': SHUT, 'outer': OPEN}


def test_of_an_airlock_one_door_is_asked_at_a_time_and_only_once_the_other_is_shut():
    hall = Hall(outer={'nodes': ['one'], 'excludes': 'inner'}, inner={'nodes': ['two']})
    hall.want('one', 0.0, since_s=1.0)
    hall.want('two', 8.0, since_s=2.0)
    assert hall.ask() == {'outer': SHUT, 'inner': SHUT}, 'nobody knows yet how they are'
    hall.say('outer', SHUT)
    hall.say('inner', SHUT)
    assert hall.ask() == {'outer': OPEN, 'inner': SHUT}
    hall.say('outer', OPEN)
    hall.wishes.pop(0)  # it is in the lock now, and wants on
    hall.ask()
    assert hall.ask() == {'outer': SHUT, 'inner': SHUT}
    hall.say('outer', SHUT, moving=True)
    assert hall.ask() == {'outer': SHUT, 'inner': SHUT}
    hall.say('outer', SHUT)
    hall.say('inner', SHUT)
    assert hall.ask() == {'outer': SHUT, 'inner': OPEN}


def test_the_time_that_a_door_is_held_open_for_a_slow_robot_does_not_make_it_late():
    hall = Hall(gate={'nodes': ['one']})
    hall.owner[hall.site.node_named('one')] = 7
    for _ in range(200):
        hall.ask()
        hall.say('gate', OPEN)
    for _ in range(5):
        hall.ask()
        hall.say('gate', SHUT, moving=True)  # its timer closes it, and it opens again
    assert hall.devices.closed == frozenset()


def test_a_slow_lift_is_not_redirected_on_its_way_to_a_waiting_robot():
    lift = Device('lift', frozenset((1, 2)), 'lift', 5.0, (), (('low', 1), ('high', 2)), 60.0)
    comers = [(0.0, 1), (50.0, 2)]
    assert level_for_comers(lift, 100.0, 'high', comers) == 'high', 'less than a round trip'
    assert level_for_comers(lift, 300.0, 'high', comers) == 'low'
    assert level_for_comers(lift, 300.0, 'high', comers, is_under_way=True) == 'high'


def test_a_lift_is_called_no_earlier_than_it_needs_to_arrive():
    site = load_site(Path(__file__).parents[2] / 'config' / 'two_floors_site.yaml')
    lift, = (device for device in site.devices if device.name == 'lift_1')
    (here, near), (there, far) = lift.levels

    def asked(node, in_s, owner=()):
        devices = Devices(site, 3, RobotConfig(), CoordinatorConfig(), 0.0)
        devices.need(0.0, {}, [])
        devices.hear(0.1, DeviceState('lift_1', devices.requests(0.0)[0].seq, here))
        devices.need(1.0, dict(owner), [], {node: 1.0 + in_s})
        return {request.device: request.opening for request in devices.requests(1.0)}['lift_1']
    assert [asked(near, lift.opens_s + late_s) for late_s in (0.5, -0.5)] == [SHUT, here]
    assert [asked(far, lift.slowest_s + late_s) for late_s in (0.5, -0.5)] == [SHUT, there]
    assert asked(far, 0.0, {near: 0}) == here, 'it stays with the robot that has reserved it'


def test_a_new_leader_does_not_release_a_lift_until_its_offline_robot_is_cleared():
    site = load_site(Path(__file__).parents[2] / 'config' / 'two_floors_site.yaml')
    devices = Devices(site, 3, RobotConfig(), CoordinatorConfig(), 0.0)

    def asked(now_s, owner):
        devices.need(now_s, owner, [])
        return {request.device: request.opening for request in devices.requests(now_s)}
    for now_s in (0.1, 2.0, 600.0):
        requests = asked(now_s, {site.node_named('ground_lift_1'): 0})
        assert 'lift_1' not in requests and requests['lift_2'] == SHUT
    assert devices.says(600.0)['lift_1'].code is DeviceTrouble.KEPT_FOR_ROBOT
    assert asked(601.0, {})['lift_1'] == SHUT
