# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A driver that a robot's builder brought moves the robot by other means than `cmd_vel`.

Whatever the limiter finds, the driver must hear of it in the same tick: nobody else could stop it.
"""

from dataclasses import replace
from math import hypot, inf, pi
from pathlib import Path
import re
import sys
from types import SimpleNamespace

from edge_rig import corner_site, line_site, Rig, SimulatedBase
import numpy as np
import pytest

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.plugins import TURNING_MPS
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import (
    CommandKind, EmergencyStop, Grant, GrantStatus, LoadReading, LoadStatus, Mode, Motion, Outcome,
    Peer, Pose, Reason, Scan, Sight, STANDSTILL)

PAGE = Path(__file__).parents[2] / 'docs' / 'how_to' / 'write_a_plugin.md'
CONFIG = RobotConfig(camera=True, camera_required=True)


class Shuttle(SimulatedBase):
    """A robot with a protocol of its own: it does not listen on `cmd_vel`."""

    def command(self, motion):
        """Hear nothing."""

    def go(self, motion):
        """Obey its own protocol."""
        super().command(motion)


def driver_of_the_page(shuttle):
    """Return the driver that the manual shows, on a shuttle; it notes its limits."""
    code = re.search(r'```python\n(from my_robot.*?)```', PAGE.read_text('utf-8'), re.DOTALL)[1]
    robot = SimpleNamespace(go=lambda speed, rate: shuttle.go(Motion(speed, rate)))
    hardware = SimpleNamespace(connect=lambda robot_id: robot)
    names = {}
    with pytest.MonkeyPatch.context() as patched:
        patched.setitem(sys.modules, 'my_robot', hardware)
        exec(compile(code, str(PAGE), 'exec'), names)

    class Noting(names['MyDriver']):
        """The same, and a witness."""

        limits = ()

        def drive(self, body, base, speed_limit_mps):
            self.limits += (speed_limit_mps,)
            return super().drive(body, base, speed_limit_mps)
    return Noting('r1', CONFIG, None)


class OldDriver:
    """A driver as the first release had them: no attributes, and velocities for `cmd_vel`."""

    def __init__(self, shuttle):
        self._inner = driver_of_the_page(Shuttle(CONFIG))

    @property
    def limits(self):
        return self._inner.limits

    def drive(self, body, base, speed_limit_mps):
        edges, at = base.edges, (base.node, body.pose.x_m)  # never None, in no tick
        assert isinstance(edges, tuple) and len(at) == 2
        return self._inner.drive(body, base, speed_limit_mps)


class GuidedRig(Rig):
    """An agent with a driver of the builder's."""

    def __init__(self, site, config=CONFIG, driver=driver_of_the_page, base=Shuttle):
        self.make, self.ticks, self.blocked_at = driver, 0, None
        super().__init__(site, config, 0, base=base)

    def boot(self):
        """Start the agent, and a driver with it."""
        super().boot()
        self.driver, self.ticks = self.make(self.base), 0
        self.agent = RobotAgent(self.robot, self.site, self.config, self.seed, self.journal,
                                self.planner, self.peers, driver=self.driver)

    def tick(self, **values):
        """Run one control period with a free floor before laser and camera, unless told else."""
        now, self.ticks = self.base.now_s, self.ticks + 1
        pose = Pose(self.base.x, self.base.y, self.base.yaw)
        ranges = np.full(72, inf)
        if self.blocked_at is not None:
            ranges[36] = self.blocked_at - self.base.x
        return super().tick(**{
            'scan': Scan(ranges, -pi, 2.0 * pi / 72, 8.0, now),
            'sight': Sight(now, False, 0.1, 6.0, pose), **values})


def under_way(**options):
    """Return a rig whose robot drives along a street at full speed."""
    rig = GuidedRig(line_site(30), **options)
    assert rig.run(2.0, lambda: rig.agent.book.mode == Mode.AUTOMATIC) < inf
    rig.send(CommandKind.GO, 29)
    assert rig.run(20.0, lambda: rig.base.v > 1.4) < inf
    return rig


@pytest.mark.parametrize('driver, base', [
    (driver_of_the_page, Shuttle), (OldDriver, SimulatedBase)])
def test_a_driver_of_ones_own_follows_the_base_round_a_corner_to_the_goal(driver, base):
    rig = GuidedRig(corner_site(), driver=driver, base=base)
    assert rig.run(2.0, lambda: rig.agent.book.mode == Mode.AUTOMATIC) < inf
    rig.send(CommandKind.GO, 6)
    assert rig.run(60.0, lambda: any(ack.outcome == Outcome.DONE for ack in rig.acks)) < inf
    assert hypot(rig.base.x - 6.0, rig.base.y - 6.0) < CONFIG.position_error_m
    assert len(rig.driver.limits) == rig.ticks and max(rig.driver.limits) == CONFIG.speed_mps


def stays(rig):
    """Let the leader say that the robot was only just enrolled."""
    hear = rig.keeper.hear
    rig.keeper.hear = lambda *heard: replace(hear(*heard), stays=True)
    rig.send(CommandKind.CANCEL, target_seq=rig.command_count)


def in_doubt(rig):
    """Stop for a pick, and restart the program in the midst of it."""
    pick(rig)
    rig.boot()
    rig.load = LoadReading('', LoadStatus.IDLE, False)


def pick(rig):
    """Stop at a node and pick there."""
    rig.send(CommandKind.CANCEL, target_seq=rig.command_count)
    rig.run(20.0, lambda: rig.agent.where.standing_at >= 0)
    rig.send(CommandKind.PICK, rig.agent.where.standing_at)
    rig.run(0.5)


def fenced(rig):
    """Let the leader say that another boot has taken the robot's place, and no more."""
    rig.leading = False
    rig.next_mail['grants'] = [Grant('r1', rig.agent.book.boot_id, rig.site.hash, 1, 0, 0, (),
                                     GrantStatus.FENCED)]


def button(rig):
    """Press the emergency stop."""
    rig.next_mail['stops'] = [EmergencyStop('button', 1, True)]


def someone_ahead(rig):
    """Put a neighbour into the way."""
    rig.peers.update(Peer('other', 1, 1, Mode.AUTOMATIC, Pose(rig.base.x + 4.0, 0.0, 0.0),
                          STANDSTILL, 0.7, (), rig.base.now_s + 60.0))


STOPS = {
    Reason.AUTHORITY: (lambda rig: setattr(rig, 'granting', False), {}),
    Reason.LEASE: (lambda rig: setattr(rig, 'leading', False), {}),
    Reason.SCAN: (lambda rig: setattr(rig, 'blocked_at', rig.base.x + 4.0), {}),
    Reason.PEER: (someone_ahead, {}),
    Reason.DETECTION: (None, {'sight': lambda rig: Sight(
        rig.base.now_s, True, 0.9, 3.5, rig.seen_clear)}),
    Reason.STALE_ODOM: (None, {'odometry': lambda rig: None}),
    Reason.STALE_SCAN: (None, {'scan': lambda rig: None}),
    Reason.STALE_CAMERA: (None, {'sight': lambda rig: None}),
    Reason.POSE: (lambda rig: setattr(rig.base, 'y', 0.5), {}),
    Reason.EMERGENCY: (button, {}),
    Reason.INACTIVE: (None, {'active': lambda rig: False}),
    Reason.RIVAL: (None, {'rival': lambda rig: 'a joystick'}),
    Reason.JOINING: (lambda rig: (setattr(rig, 'leading', False), rig.boot()), {}),
    Reason.FENCED: (fenced, {}),
    Reason.PAYLOAD: (pick, {}),
    Reason.IN_DOUBT: (in_doubt, {}),
    Reason.FIRST_ORDER: (stays, {}),
}
SLOWS = {Reason.AUTHORITY, Reason.SCAN, Reason.PEER, Reason.DETECTION}


def test_every_reason_of_the_limiter_is_tried():
    assert set(STOPS) == set(Reason) - {Reason.NONE}


@pytest.mark.parametrize('reason', STOPS, ids=lambda reason: reason.name)
def test_a_driver_is_told_to_stop_for_each_reason_that_the_limiter_has(reason):
    """And before that to slow down, where there is room; it is told so until it may turn back."""
    rig = under_way()
    rig.seen_clear = Pose(rig.base.x, 0.0, 0.0)
    cause, inputs = STOPS[reason]
    if cause is not None:
        cause(rig)
    told = []
    for _ in range(80 if reason is Reason.DETECTION else 120):
        rig.tick(**{name: value(rig) for name, value in inputs.items()})
        told.append((rig.agent.safety.reason, rig.driver.limits[-1]))
        assert not rig.agent.safety.stopped or rig.driver.limits[-1] == 0.0
    limits = [limit for why, limit in told if why == reason]
    assert limits[-1] == 0.0 and rig.base.v == 0.0
    assert len(rig.driver.limits) == rig.ticks
    if reason in SLOWS:
        assert any(0.0 < limit < CONFIG.speed_mps for limit in limits)


def test_a_robot_that_faces_elsewhere_may_turn_though_its_laser_does_not_see_its_way():
    rig = GuidedRig(line_site())
    rig.base.yaw = pi
    view = (-1.0, 2.0)

    def tick():
        rig.tick(scan=Scan(np.full(72, inf), -pi, 2.0 * pi / 72, 8.0, rig.base.now_s, view=view))
    for _ in range(20):
        tick()
    rig.send(CommandKind.GO, 3)
    for _ in range(10):
        tick()
    assert rig.driver.limits[-1] == TURNING_MPS and rig.base.v == 0.0
    for _ in range(200):
        tick()
    assert abs(rig.base.x - 6.0) < CONFIG.position_error_m


def test_nothing_is_said_to_a_base_that_may_be_another_robots():
    rig = GuidedRig(line_site())
    rig.tick(is_hushed=True)
    assert rig.driver.limits == ()


def test_who_ticks_the_agent_no_more_can_still_stop_the_robot():
    rig = under_way()
    rig.agent.stand()
    assert rig.driver.limits[-1] == 0.0


def test_a_driver_without_cmd_vel_is_refused_where_only_velocities_keep_robots_apart():
    site = load_site(Path(__file__).parents[2] / 'config/free_zone_site.yaml')
    with pytest.raises(ConfigError, match='free zones.*Noting'):
        GuidedRig(site)


def test_a_driver_without_cmd_vel_is_refused_unless_it_is_kept_out_of_lifts():
    house = {'name': 'house', 'nodes': {'a': [0, 0], 'b': [2, 0], 'l0': [4, 0], 'l1': [4, 20],
                                        'c': [0, 20]},
             'edges': [['a', 'b'], ['b', 'l0'], ['l1', 'c']],
             'devices': {'lift': {'kind': 'lift', 'nodes': {'ground': 'l0', 'upper': 'l1'}}}}
    with pytest.raises(ConfigError, match='cannot use lifts.*`only`'):
        GuidedRig(load_site(house))
    GuidedRig(load_site({
        **house, 'robots': {'rider': {'names': 'x*', 'footprint_radius_m': 0.75}},
        'areas': {'upstairs': {'nodes': ['l0', 'l1', 'c'], 'only': 'rider'}}}))
