# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Frames over real DDS: the same decisions as plain topics, which remain for subscribers."""

from math import inf
import os
from random import Random
import time
from types import SimpleNamespace

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.context import Context  # noqa: E402
from rclpy.node import Node  # noqa: E402
from robot_swarm_orch import types as t  # noqa: E402
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig  # noqa: E402
from robot_swarm_orch.coordinator.replica import Replica  # noqa: E402
from robot_swarm_orch.edge.agent import RobotAgent  # noqa: E402
from robot_swarm_orch.edge.journal import MemoryJournal  # noqa: E402
from robot_swarm_orch.edge.peers import PeerTable  # noqa: E402
from robot_swarm_orch.msg import Frame  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402
from robot_swarm_orch.network.security.key_files import KeyFiles  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.coordinator import robot_topics  # noqa: E402
from robot_swarm_orch.nodes.messages.robot_wire import MotionWriter  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process import frames as module  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.frames import Frames  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.nodes.process.quiet_node import quiet_node  # noqa: E402
from robot_swarm_orch.nodes.process.signed_endpoints import Guard  # noqa: E402
from robot_swarm_orch.nodes.robot.fleet_subscriptions import FleetSubscriptions  # noqa: E402
from robot_swarm_orch.nodes.robot.hosted_robot import HostedRobot  # noqa: E402
from robot_swarm_orch.nodes.robot.settings import EdgeParams  # noqa: E402
from robot_swarm_orch.nodes.robot.zones import ZoneTopics  # noqa: E402
from robot_swarm_orch.nodes.simulation.settings import SimParams  # noqa: E402
from robot_swarm_orch.nodes.simulation.simulated_robot import SimulatedRobot  # noqa: E402
from robot_swarm_orch.operations.bringup import default_site_file  # noqa: E402
from robot_swarm_orch.operations.telemetry.event_log import EventLog  # noqa: E402
from robot_swarm_orch.operations.telemetry.trail import CoordinatorTrail  # noqa: E402
from robot_swarm_orch.raft import MemoryStore  # noqa: E402
from robot_swarm_orch.routing.planning import Planner  # noqa: E402
from robot_swarm_orch.sim.world import World  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.util.metrics import Metrics  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
SITE = 'warehouse'
GROUPS = ('r001 r002 r003 r004 r005 r006',)


class Processes:
    """Makes what each process has of ROS, all on one node: DDS then delivers at once."""

    def __init__(self):
        self.context = Context()
        self.context.init(domain_id=int(os.environ.get('ROS_DOMAIN_ID', 78)))
        self.node = Node('frames', context=self.context, enable_rosout=False)
        self.made, self.nodes = [], []

    def add(self, groups=GROUPS, keys=None, names=()):
        wire = Wire(SITE)
        guard = Guard(KeyFiles(str(keys), SITE, names), wire) if keys else None
        endpoints = Endpoints(self.node, SITE, Traffic(), guard)
        if groups:
            endpoints.frames = Frames(endpoints, self.node, wire, groups)
        self.made.append(endpoints)
        return endpoints, wire

    def node_of(self, robot):
        self.nodes.append(quiet_node(self.node, f'_robot{len(self.nodes)}', f'/{robot}'))
        return self.nodes[-1]

    def close(self):
        while self.made:
            self.made.pop().close()
        while self.nodes:
            self.nodes.pop().destroy_node()


@pytest.fixture
def processes(monkeypatch):
    monkeypatch.setattr(module, 'CHECK_PERIOD_S', 0.0)
    monkeypatch.setattr(robot_topics, 'READING_S', inf)
    made = Processes()
    yield made
    made.close()
    made.node.destroy_node()
    made.context.try_shutdown()


def until(holds, what):
    end_s = time.monotonic() + 30.0
    while not holds():
        assert time.monotonic() < end_s, what


def exchange(sender, receiver):
    """Do what two processes do between the tick of one and that of the other."""
    if sender.frames is not None:
        sender.frames.flush()
    if receiver.frames is not None:
        receiver.frames.receive()


def drive(processes, groups):
    """Run a world, six robots and a leader for 30 s; return all decisions, and samples sent."""
    site, config, log = load_site(default_site_file()), RobotConfig(), EventLog('frames')
    placement, node, now_s = site.place_robots(6), processes.node, 0.0
    (sim, sim_wire), (edge, wire), (lead, lead_wire) = (processes.add(groups) for _ in range(3))
    world = World(site, placement, config, 1)
    bases = [SimulatedRobot(index, robot, processes.node_of(robot), sim, SimParams(),
                            sim_wire.header) for index, robot in enumerate(world.robots)]
    replica = Replica(CoordinatorConfig(node_id='c1', voters=('c1',)), site, config,
                      MemoryStore(), Random(1), placement=placement)
    talk = robot_topics.RobotTopics(node, lead, lead_wire, replica, CoordinatorTrail(log),
                                    world.robots)
    leases = lead.outlet(node, topics.LEASE)
    peers, planner = PeerTable(), Planner(site, config)
    shared = SimpleNamespace(
        zones=ZoneTopics(node, edge, site, config.peer_radius_m), **{
            name: edge.outlet(node, topic) for name, topic in (
                ('report', topics.ROBOT_REPORT), ('ack', topics.COMMAND_ACK),
                ('bid', topics.BID), ('news', topics.FLOOR_NEWS))})
    ears = FleetSubscriptions(node, edge, wire, world.robots, shared.zones, peers, None, None)
    host = SimpleNamespace(event_log=log, times=lambda: (now_s, round(now_s * 1e9)))
    options = EdgeParams(robots=world.robots, pose_source='odom', odom_is_map_pose=True)
    robots = [HostedRobot(RobotAgent(robot, site, config, number + 1, MemoryJournal(), planner,
                                     peers), processes.node_of(robot), edge, wire, Metrics(),
                          shared, options, host) for number, robot in enumerate(world.robots)]
    decisions = []
    for tick in range(1, 301):
        now_s = 0.1 * tick
        exchange(edge, sim)
        for base in bases:
            base.obey(world, sim_wire)
        world.step(0.1)
        sim_wire.set_time(round(now_s * 1e9))
        for base, ranges in zip(bases, world.scans()):
            base.handle_load(world, sim_wire)
            base.sense(world, ranges)
            if tick % 10 == 0:
                base.tell_slowly(world)
        exchange(sim, edge)
        received = ears.hear(now_s, True)
        for robot in robots:
            robot.tick(received)
        exchange(edge, lead)
        if tick == 40:
            for number, (pick, drop) in enumerate(zip(site.storage[:6], site.stations)):
                replica.submit(now_s, t.Order(f'o{number}', 't', t.OrderKind.MOVE, pick, drop))
        replica.tick(now_s)
        talk.hear(now_s)
        outputs = replica.poll(now_s)
        if outputs.lease is not None:
            leases.send(lead_wire.write_lease(outputs.lease))
        talk.tell(outputs.grants, outputs.commands)
        decisions.append((outputs.grants, world.x.tolist(), world.y.tolist(), [
            (robot.agent.safety, robot.agent.book.held, peers.get(robot.robot),
             repr(robot.inputs.battery)) for robot in robots]))
    sent = sum(endpoints.traffic.sent for endpoints in (sim, edge, lead))
    assert world.truth.driven_m > 50.0
    processes.close()
    return decisions, sent


def test_frames_and_plain_topics_give_the_same_decisions(processes):
    plain, plain_samples = drive(processes, ())
    framed, framed_samples = drive(processes, GROUPS)
    assert framed == plain
    assert framed_samples < plain_samples / 3


def odometry_line(processes):
    """Return a simulator's endpoints and its outlet of r002/odom, and the same of an edge node."""
    (sim, _), (edge, wire) = processes.add(), processes.add()
    node = processes.node_of('r002')
    outlet, inbox = sim.outlet(node, topics.ODOM), edge.inbox(node, topics.ODOM)
    until(lambda: sim.frames.flush() or outlet.uses_frames, 'frames are not used')
    return sim, outlet, edge, inbox, wire


def test_a_robots_own_topic_is_published_while_somebody_else_subscribes(processes):
    sim, outlet, edge, inbox, _ = odometry_line(processes)
    user, _ = processes.add(())
    echo = user.inbox(processes.node_of('r002'), topics.ODOM)
    until(lambda: sim.frames.flush() or not outlet.uses_frames, 'the subscriber is not noticed')
    outlet.send(topics.ODOM.message(child_frame_id='seen'))
    exchange(sim, edge)
    assert [msg.child_frame_id for msg in echo.all() + inbox.all()] == ['seen', 'seen']
    user.close()
    until(lambda: sim.frames.flush() or outlet.uses_frames, 'frames are not used again')


def test_a_robot_with_frames_receives_other_publishers_of_its_topics(processes):
    _, _, _, inbox, _ = odometry_line(processes)
    processes.add(())[0].outlet(processes.node_of('r002'), topics.ODOM).send(
        topics.ODOM.message(child_frame_id='mine'))
    assert inbox.newest().child_frame_id == 'mine'


def test_more_than_a_datagram_is_split_and_arrives_whole(processes):
    (edge, wire), (lead, _) = processes.add(), processes.add()
    outlet = edge.outlet(processes.node, topics.ROBOT_REPORT)
    inbox = lead.inbox(processes.node, topics.ROBOT_REPORT)
    edge.frames.flush()
    sent = [wire.report_to_send(report_of('r001', seq)) for seq in range(1000)]
    for data in sent:
        outlet.send(data)
    exchange(edge, lead)
    assert inbox.all_raw() == sent and 2 < edge.traffic.sent < 10


def test_ros_reads_a_frame_as_it_was_written(processes):
    (edge, wire), (reader, _) = processes.add(), processes.add(())
    outlet = edge.outlet(processes.node, topics.ROBOT_REPORT)
    reader.inbox(processes.node, topics.ROBOT_REPORT)
    frames = reader.inbox(processes.node, topics.FRAME, stream='robot_report')
    edge.frames.flush()
    sent = [wire.report_to_send(report_of(robot, 1)) for robot in ('r001', 'a_longer_name')]
    for data in sent:
        outlet.send(data)
    edge.frames.flush()
    assert frames.all() == [Frame(topics=[outlet.name] * 2, sizes=list(map(len, sent)),
                                  data=b''.join(sent))]


def test_a_frame_whose_sizes_do_not_fit_is_rejected_whole(processes):
    _, _, edge, inbox, wire = odometry_line(processes)
    processes.add(())[0].outlet(processes.node, topics.FRAME, stream='sensors/r001').send(
        Frame(topics=['/r002/odom'], sizes=[9], data=bytes(8)))
    edge.frames.receive()
    assert inbox.all_raw() == [] and wire.counters.refused == {'Frame.sizes': 1}


def report_of(robot, seq):
    return t.Report(robot, 1, seq, t.Mode.AUTOMATIC, 1, (1,), (), t.Pose(0.0, 0.0, 0.0))


def test_messages_in_frames_are_signed_and_checked_as_on_their_topics(processes, tmp_path):
    authority = found(tmp_path / 'keys', SITE)
    authority.issue('robot', ['r001', 'r002'])
    authority.issue('coordinator', ['c1'])
    lead, lead_wire = processes.add(keys=tmp_path / 'keys', names=['c1'])
    inbox = lead.inbox(processes.node, topics.ROBOT_REPORT)
    edge, wire = processes.add(keys=tmp_path / 'keys', names=['r001', 'r002'])
    keyless, _ = processes.add()
    for endpoints, robot in ((edge, 'r002'), (keyless, 'r001')):
        outlet = endpoints.outlet(processes.node, topics.ROBOT_REPORT)
        endpoints.frames.flush()
        assert outlet.uses_frames
        outlet.send(wire.report_to_send(report_of(robot, 1)))
        exchange(endpoints, lead)
    assert [msg.robot_id for msg in inbox.all()] == ['r002']
    assert lead_wire.counters.refused == {'RobotReport.unsigned': 1}


@pytest.mark.parametrize('frame, moves', [('r001/base_link', False), ('', True)])
def test_a_velocity_that_waited_in_a_frame_times_out_by_its_stamp(processes, frame, moves):
    """A teleop node names no frame, and may stamp by another clock."""
    site = load_site(default_site_file())
    (sim, sim_wire), (edge, wire) = (processes.add() for _ in range(2))
    world = World(site, site.place_robots(1), RobotConfig(), 1)
    base = SimulatedRobot(0, 'r001', processes.node_of('r001'), sim, SimParams(), sim_wire.header)
    outlet = edge.outlet(processes.node_of('r001'), topics.CMD_VEL)
    until(lambda: edge.frames.flush() or outlet.uses_frames, 'frames are used')
    wire.set_time(10 ** 10)
    outlet.send(MotionWriter(wire.header(frame)).write(t.Motion(1.0, 0.0)))
    ages = []
    command = world.command
    world.command = lambda *given: ages.append(given[-1]) or command(*given)
    until(lambda: exchange(edge, sim) or base.obey(world, sim_wire, None, 10.5) or ages, 'a frame')
    world.step(0.2)
    assert (world.v[0] > 0.0) == moves
