# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What one robot of a process hears and says, with a made-up agent and no DDS."""

from math import isnan
from types import SimpleNamespace

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from builtin_interfaces.msg import Time  # noqa: E402,I100
from geometry_msgs.msg import TwistStamped  # noqa: E402,I100
from nav_msgs.msg import Odometry as OdometryMsg  # noqa: E402
from odometry_messages import fill_odometry  # noqa: E402
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402
from robot_swarm_orch import types as t  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.domain.stops.stop_latch import StopLatch  # noqa: E402
from robot_swarm_orch.edge.agent import Outputs  # noqa: E402
from robot_swarm_orch.edge.control.motion import Reckoner  # noqa: E402
from robot_swarm_orch.edge.journal import MemoryJournal  # noqa: E402
from robot_swarm_orch.errors import StorageError  # noqa: E402
from robot_swarm_orch.nodes.messages.robot_wire import read_motion  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.messages.wire_checks import seconds_of  # noqa: E402
from robot_swarm_orch.nodes.params import EdgeParams  # noqa: E402
from robot_swarm_orch.nodes.robot.body_host import BodyHost  # noqa: E402
from robot_swarm_orch.nodes.robot.fleet_robot import tick_together  # noqa: E402
from robot_swarm_orch.nodes.robot.fleet_subscriptions import Shared  # noqa: E402
from robot_swarm_orch.nodes.robot.hosted_robot import HostedRobot  # noqa: E402
from robot_swarm_orch.nodes.robot.robot_health import samples_of  # noqa: E402
from robot_swarm_orch.operations.telemetry.event_log import EventLog  # noqa: E402
from robot_swarm_orch.util.metrics import Metrics  # noqa: E402
from sensor_msgs.msg import BatteryState  # noqa: E402


class Inbox:
    """Gives out what a test puts in."""

    def __init__(self):
        self.queue, self.parts = [], (self,)

    def all_told(self):
        return [(msg, {}) for msg in self.all()]

    def all(self):
        queue, self.queue = self.queue, []
        return queue

    def newest(self):
        queue = self.all()
        return queue[-1] if queue else None

    newest_bytes = newest

    def all_raw(self):
        return [serialize_message(msg) for msg in self.all()]


class Outlet:
    """Keeps what was sent."""

    def __init__(self):
        self.sent = []

    def send(self, msg, *_):
        self.sent.append(msg)


class Endpoints:
    """Makes the two above, by topic key."""

    def __init__(self):
        self.inboxes, self.outlets = {}, {}

    def inbox(self, node, topic, message=None, **parts):
        return self.inboxes.setdefault(topic.key, Inbox())

    def outlet(self, node, topic, message=None, **parts):
        return self.outlets.setdefault(topic.key, Outlet())


class Rig:
    """A hosted robot whose agent answers what `answer` says, after `thinking_s`."""

    thinking_s = 0.0

    def __init__(self, uses_cmd_vel=True):
        self.endpoints, self.wire, self.metrics = Endpoints(), Wire('north', 100), Metrics()
        self.fleet = SimpleNamespace(report=Outlet(), ack=Outlet(), bid=Outlet(),
                                     zones=Outlet())
        self.seen, self.answer, self.now_s = [], Outputs(t.STANDSTILL), 0.0
        self.event_log = EventLog('rig')
        agent = SimpleNamespace(robot='r001', tick=self._tick, config=RobotConfig(), driver=None,
                                book=SimpleNamespace(mode=t.Mode.AUTOMATIC, boot_id=1),
                                uses_cmd_vel=uses_cmd_vel, stand=self._stand, rides_m=(),
                                reckoner=Reckoner(RobotConfig()))
        self.stands = 0  # how often a driver of the builder's was told to stop
        self.robot = HostedRobot(
            agent, None, self.endpoints, self.wire, self.metrics, self.fleet,
            EdgeParams(robots=('r001',), pose_source='odom', odom_is_map_pose=True), self)

    def _stand(self):
        self.stands += 1
        raise RuntimeError('the driver is broken too')

    def times(self):
        """Return the same time for both clocks."""
        return self.now_s, int(self.now_s * 1e9)

    def _tick(self, inputs):
        self.seen.append(inputs)
        self.now_s += self.thinking_s
        if isinstance(self.answer, Exception):
            raise self.answer
        return self.answer

    def tick(self, now_s=1.0, **shared):
        """Run one control period and return what the agent was told."""
        known = {'leases': {}, 'stops': (), 'view': None, 'active': True, **shared}
        self.now_s = now_s
        self.robot.tick(Shared(**known))
        return self.seen[-1]

    def put(self, key, msg):
        """Let a message arrive."""
        self.endpoints.inboxes[key].queue.append(msg)

    @property
    def speeds(self):
        """Return the velocities commanded so far."""
        return [read_motion(deserialize_message(data, TwistStamped))
                for data in self.endpoints.outlets['cmd_vel'].sent]


def odometry(x=1.0):
    """Return the bytes of an odometry."""
    msg = fill_odometry(OdometryMsg(), t.Odometry(t.Pose(x, 2.0, 0.5), t.STANDSTILL, 0.0))
    return bytes(serialize_message(msg))


def stamp_s(data):
    return seconds_of(deserialize_message(data, Time))


def test_sensors_are_kept_until_something_newer_is_heard():
    """The agent gets the latest known value, and judges its age itself."""
    rig = Rig()
    assert rig.tick().odometry is None
    rig.put('odom', odometry(1.0))
    rig.put('battery_state', serialize_message(BatteryState(percentage=0.5)))
    assert rig.tick().odometry.pose.x_m == 1.0
    inputs = rig.tick()
    assert inputs.odometry.pose.x_m == 1.0 and inputs.battery == 0.5


def test_a_driver_may_send_strings_of_length_zero_and_any_serial_number():
    rig, data = Rig(), odometry(1.0)
    rig.put('odom', data[:12] + bytes(8) + data[28:])  # both frames without their NUL
    battery = serialize_message(BatteryState(percentage=0.5, serial_number='ABC'))
    rig.put('battery_state', battery.replace(b'ABC', b'\xff\xff\xff'))
    inputs = rig.tick()
    assert inputs.odometry.pose.x_m == 1.0 and inputs.battery == 0.5


def test_a_sensor_value_that_makes_no_sense_changes_nothing_and_is_counted():
    """The last good odometry ages until the agent stops for it; a bad battery is unknown."""
    rig = Rig()
    rig.put('odom', odometry(1.0))
    rig.tick()
    rig.put('odom', odometry(float('nan')))
    rig.put('battery_state', serialize_message(BatteryState(percentage=85.0)))
    inputs = rig.tick()
    assert inputs.odometry.pose.x_m == 1.0 and isnan(inputs.battery)
    assert rig.wire.counters.refused == {'Odometry.pose': 1, 'BatteryState.percentage': 1}


def test_a_report_is_stamped_after_the_grants_that_it_speaks_of_were_read():
    """Stamped earlier, it would claim nodes for a time when another robot still held them."""
    rig = Rig()
    rig.thinking_s = 0.5
    rig.answer = Outputs(t.STANDSTILL, report=t.Report(
        'r001', 7, 1, t.Mode.AUTOMATIC, 5, (1,), (2,), t.Pose(1.0, 2.0, 0.5)))
    stamps = []
    rig.fleet.report.send = lambda data: stamps.append(stamp_s(data))

    def read_slowly():
        rig.now_s += 0.25
        return []
    rig.endpoints.inboxes['authority'].all_raw = read_slowly
    rig.tick(1.0)
    assert stamps == [1.25]


def test_a_velocity_is_stamped_with_the_time_that_it_was_decided_for():
    rig = Rig()
    rig.thinking_s, rig.answer = 0.0625, Outputs(t.Motion(1.0, 0.0))
    rig.tick(1.0)
    assert [stamp_s(data) for data in rig.endpoints.outlets['cmd_vel'].sent] == [1.0]


def test_a_late_velocity_is_reduced_and_a_very_late_one_is_replaced_by_standstill():
    rig = Rig()
    rig.answer = Outputs(t.Motion(1.0, 0.5))
    for now_s, rig.thinking_s in ((1.0, 0.0), (1.1, 0.05), (1.2, 0.3)):
        rig.tick(now_s)
    on_time, late, very_late = rig.speeds
    assert on_time == t.Motion(1.0, 0.5) and very_late == t.STANDSTILL
    assert 0.9 < late.speed_mps < 0.97 and late.yaw_rate_radps == 0.5 * late.speed_mps


def test_a_velocity_that_was_stuck_in_the_publisher_is_followed_by_standstill():
    rig = Rig()
    rig.answer, outlet = Outputs(t.Motion(1.0, 0.0)), rig.endpoints.outlets['cmd_vel']

    def send_slowly(data):
        rig.now_s += 0.3
        outlet.sent.append(data)
    outlet.send = send_slowly
    rig.tick(1.0)
    assert rig.speeds == [t.Motion(1.0, 0.0), t.STANDSTILL]


def test_words_reach_the_agent_once_and_only_its_own():
    """A grant to another robot on this robot's topic is refused."""
    rig = Rig()
    mine = t.Grant('r001', 7, 5, 1, 1, 1, (1, 2))
    for robot in ('r001', 'r002'):
        grant = t.Grant(robot, 7, 5, 1, 1, 1, (1, 2))
        rig.put('authority', rig.wire.write_grant(grant))
    assert rig.tick().grants == (mine,)
    assert rig.tick().grants == ()
    assert rig.wire.counters.refused == {'MovementAuthority.robot_id': 1}


def test_stops_of_the_fleet_and_of_the_robot_both_reach_the_agent():
    """In the order fleet, robot."""
    rig = Rig()
    rig.put('robot_stop', rig.wire.write_stop(t.EmergencyStop('panel', 1, True)))
    inputs = rig.tick(stops=(t.EmergencyStop('hall', 3, True),))
    assert [stop.source for stop in inputs.stops] == ['hall', 'panel']


def test_a_tick_that_raises_halts_the_robot_for_good():
    """Zero speed from then on, the reason on safety_state, and the agent is asked no more."""
    rig = Rig()
    rig.answer = Outputs(t.Motion(1.0, 0.0))
    rig.tick()
    rig.answer = ValueError('lost count')
    with pytest.raises(ValueError):
        rig.tick()
    asked = len(rig.seen)
    rig.answer = Outputs(t.Motion(1.0, 0.0))
    rig.tick()
    assert rig.speeds == [t.Motion(1.0, 0.0), t.STANDSTILL, t.STANDSTILL]
    assert len(rig.seen) == asked and 'lost count' in rig.robot.halted
    told = rig.endpoints.outlets['safety_state'].sent[-1]
    assert told.stopped and 'lost count' in told.detail


def test_a_robot_that_cannot_tell_what_it_decided_is_halted_too():
    rig = Rig()
    rig.answer = Outputs(t.Motion(1.0, 0.0), acks=('no ack',))
    with pytest.raises(AttributeError):
        rig.tick()
    rig.answer = Outputs(t.Motion(1.0, 0.0))
    rig.tick()
    assert rig.robot.halted and rig.speeds[1:] == [t.STANDSTILL] * 2


def test_robots_that_tick_together_all_hear_then_all_decide_then_all_tell():
    rigs, done = [Rig(), Rig()], []
    for name, rig in zip('ab', rigs):
        def noting(what, result, name=name):
            return lambda *_: done.append(f'{name} {what}') or result
        rig.endpoints.inboxes['odom'].newest_bytes = noting('hears', None)
        rig.robot.agent.tick = noting('decides', rig.answer)
        rig.endpoints.outlets['cmd_vel'].send = noting('tells', None)
    tick_together([rig.robot for rig in rigs], Shared(True, {}, (), None), pytest.fail)
    assert done == ['a hears', 'b hears', 'a decides', 'b decides', 'a tells', 'b tells']


def test_a_robot_that_fails_among_others_stands_and_they_drive_on():
    rigs, failed, fast = [Rig(), Rig(), Rig()], [], t.Motion(1.0, 0.0)
    for rig, answer in zip(rigs, (Outputs(fast), ValueError('lost count'), Outputs(fast))):
        rig.answer = answer
    for _ in range(2):
        tick_together([rig.robot for rig in rigs], Shared(True, {}, (), None),
                      lambda *what: failed.append(what))
    assert failed == [(rigs[1].robot, rigs[1].answer)]
    assert [rig.speeds for rig in rigs] == [[fast] * 2, [t.STANDSTILL] * 2, [fast] * 2]


def test_the_time_of_a_decision_is_without_what_other_robots_take_meanwhile(monkeypatch):
    rigs = [Rig(), Rig()]
    rigs[0].thinking_s, rigs[1].thinking_s = 0.5, 0.002
    monkeypatch.setattr('robot_swarm_orch.nodes.robot.fleet_robot.perf_counter',
                        lambda: sum(rig.now_s for rig in rigs))
    tick_together([rig.robot for rig in rigs], Shared(True, {}, (), None), pytest.fail)
    took_s = [rig.metrics.histogram('decision_s').total for rig in rigs]
    assert took_s == pytest.approx([0.5, 0.002])


def test_a_driver_that_moves_the_robot_by_other_means_is_stopped_when_its_agent_fails():
    """Nothing goes to `cmd_vel`, which is not ours then."""
    rig = Rig(uses_cmd_vel=False)
    rig.answer = Outputs(t.Motion(1.0, 0.0))
    rig.tick()
    rig.answer = ValueError('lost count')
    with pytest.raises(ValueError):
        rig.tick()
    rig.tick()
    rig.robot.stand()
    assert rig.stands == 3 and 'cmd_vel' not in rig.endpoints.outlets


def test_a_halted_robot_still_writes_an_emergency_stop_down():
    """Whoever starts it again gets a robot that is latched, though its agent hears no more."""
    rig, journal, ticks = Rig(), MemoryJournal(), []
    latch = rig.robot.agent.latch = StopLatch()
    rig.robot.keeping = SimpleNamespace(
        tick=lambda now_s: (ticks.append(len(rig.speeds)), latch.keep(journal, now_s)))
    rig.tick()
    rig.answer = ValueError('lost count')
    with pytest.raises(ValueError):
        rig.tick()
    rig.put('robot_stop', rig.wire.write_stop(t.EmergencyStop('panel', 1, True)))
    rig.tick(stops=(t.EmergencyStop('hall', 3, True),))
    assert latch.by == 'hall, panel' == journal.load().latch.by
    assert ticks == [1, 3]  # each time after the speed was sent


def test_a_latch_that_cannot_be_written_is_a_trouble_for_people():
    """It says which robot, why, and what follows."""
    rig = Rig()
    latch = rig.robot.agent.latch = StopLatch()
    assert rig.robot.troubles(9.0) == []
    latch.hear(t.EmergencyStop('hall', 1, True))
    latch.failed(StorageError('no space left on device'), 9.0)
    (level, words), = rig.robot.troubles(9.0)
    assert level == 2 and words.startswith('r001 cannot store its emergency stop: no space')


def test_a_stop_is_counted_by_its_reason_when_it_begins():
    """A stop that lasts is one stop; the same reason again after driving is another."""
    rig = Rig()
    stopped = t.Safety(0.0, t.Reason.LEASE, True)
    for safety in (t.Safety(1.0), stopped, None, t.Safety(1.0), stopped):
        rig.answer = Outputs(t.STANDSTILL, safety=safety)
        rig.tick()
    assert {reason: count for reason, count in rig.robot.stops.items() if count} == {'LEASE': 2}
    assert len(rig.endpoints.outlets['safety_state'].sent) == 4


def test_a_robot_that_joins_stands_and_was_not_stopped():
    """Yet 0 is told, or nobody would see the first time that it is stopped."""
    rig = Rig()
    for reason in (t.Reason.JOINING, t.Reason.POSE, t.Reason.LEASE):
        rig.answer = Outputs(t.STANDSTILL, safety=t.Safety(0.0, reason, True))
        rig.tick()
    assert set(rig.robot.stops.values()) == {0}
    assert ('safe_stop_total', ('lease', 'r001'), 0) in samples_of([rig.robot])


def test_acks_and_load_requests_are_published():
    """What the agent answers goes out in the same tick."""
    rig = Rig()
    ack = t.Ack('r001', 7, 'c-1', '', 1, 1, 1, t.Outcome.ACCEPTED)
    rig.answer = Outputs(t.STANDSTILL, acks=(ack,),
                         load_request=t.LoadRequest('a-1', t.LoadAction.PICK))
    rig.tick()
    assert rig.wire.read_ack(rig.fleet.ack.sent[0]) == ack
    assert rig.endpoints.outlets['load_command'].sent[0].action_id == 'a-1'


def test_a_standing_robot_tells_its_neighbours_less_often_and_a_starting_one_at_once():
    """Twice a second at rest."""
    rig = Rig()

    def state(speed, now_s):
        return t.Peer('r001', 7, 1, t.Mode.AUTOMATIC, t.Pose(0.0, 0.0, 0.0),
                      t.Motion(speed, 0.0), 0.7, (), now_s)
    for step in range(20):
        rig.answer = Outputs(t.STANDSTILL, state=state(0.0, 0.1 * step))
        rig.tick(0.1 * step)
    assert len(rig.fleet.zones.sent) in (4, 5)
    rig.fleet.zones.sent.clear()
    rig.answer = Outputs(t.STANDSTILL, state=state(1.0, 2.01))
    rig.tick(2.01)
    assert len(rig.fleet.zones.sent) == 1


def test_a_process_of_robots_says_when_it_cannot_see_who_else_drives_them(monkeypatch):
    """Behind a discovery server; docs/how_to/middleware.md."""
    host = SimpleNamespace(_hosted=(), clock=SimpleNamespace(now_s=lambda: 0.0))
    monkeypatch.setenv('ROS_DISCOVERY_SERVER', '10.0.0.11:11811')
    monkeypatch.setenv('ROS_SUPER_CLIENT', 'TRUE')
    assert BodyHost.troubles(host) == []
    monkeypatch.delenv('ROS_SUPER_CLIENT')
    (level, text), = BodyHost.troubles(host)
    assert level == 1 and 'set ROS_SUPER_CLIENT=TRUE' in text
