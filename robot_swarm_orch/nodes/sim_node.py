# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The simulation node: the bases, lasers, batteries and payload devices of a whole fleet.

It offers the topics that robots offer, each robot in its namespace, so the edge node cannot tell
the difference. The world runs in steps of `step_s`, in real time or, with `simulation_time`, on a
clock that this node publishes for the whole fleet. Robots take turns: in each step some of them
get odometry and a scan, so each robot has both at 10 Hz and no step costs much more than another.
Robots that share a process get theirs together, shortly before that process ticks.

By default `odom` carries a pose in the map frame with a bounded error. With `wheel_odometry` it is
what the wheels alone say, and the localisation speaks on `pose`, a turn late as localisers are.
"""

import time

from builtin_interfaces.msg import Time
import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.simtime.state import bounded_speed, Command, Control, parse_speed
from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicles
from robot_swarm_orch.maps.building import has_other_building, OTHER_BUILDING
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.obstacle_list_wire import write_positions
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pacing import Pace
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.ready_subscriptions import ReadySubscriptions
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.process.site_watch import SiteWatch
from robot_swarm_orch.nodes.simulation.lidar_feed import LidarFeed
from robot_swarm_orch.nodes.simulation.robot_frames import FleetFrames
from robot_swarm_orch.nodes.simulation.settings import SimParams
from robot_swarm_orch.nodes.simulation.simulated_robot import SENSOR_PERIOD_S, SimulatedRobot
from robot_swarm_orch.nodes.simulation.time_source import TimeSource
from robot_swarm_orch.nodes.simulation.truth_file import TruthFile
from robot_swarm_orch.sim.day.forklift_tracker import ForkliftTracker
from robot_swarm_orch.sim.hardware.doors import Doors, seen_m
from robot_swarm_orch.sim.hardware.lidars import parse_lidars
from robot_swarm_orch.sim.hardware.obstacles import parse_obstacles
from robot_swarm_orch.sim.kernels import load_kernels
from robot_swarm_orch.sim.world import World
from rosgraph_msgs.msg import Clock as ClockMsg

SLOW_PERIOD_S = 1.0
# The world does not make up for a longer stall: it was frozen meanwhile, like a paused film [s].
STALL_S = 0.04
# Steps are this much ahead of the grid on which edge nodes tick, so sensor data is fresh [s].
LEAD_S = 0.015
# ROS time starts here if nodes take it from /clock, where 0 means that there is none [ns].
CLOCK_START_NS = 1_000_000_000


def sensor_turns(robots, groups, turns: int) -> list:
    """
    Return the indices of the robots that get sensor data in each step of a sensor period.

    groups: the parameter `frame_groups`. Their processes tick at even intervals, in that order.
    """
    turn_of = {robot: number * turns // len(groups)
               for number, group in enumerate(groups) for robot in group.split()}
    return [np.array([index for index, robot in enumerate(robots)
                      if turn_of.get(robot, index % turns) == turn], dtype=int)
            for turn in range(turns)]


class SimNode(Host):
    """The lifecycle host of a simulated fleet."""

    uses_frames = True

    def __init__(self):
        """Declare and check parameters; raises ConfigError."""
        self._cameras = None
        super().__init__('sim')
        self._config = declare(self, RobotConfig)
        self._options = declare(self, SimParams)

    def make_clock(self, node, endpoints):
        """Return the source of simulation time, or the steady clock."""
        if not self.shared.simulation_time:
            return self.clock
        ros_ns = CLOCK_START_NS if self._options.publish_clock else time.time_ns()
        return TimeSource(node, endpoints, self.wire, ros_ns, parse_speed(self._options.speed))

    def uses_network(self) -> bool:
        """Return False: a restart would lose the simulated world."""
        return False

    def build(self) -> None:
        """Make the world and its topics, and let time run."""
        options = self._options
        self._world = World(
            self.site, self.site.place_robots(options.robot_count), self._config, options.seed,
            options.world_options(), parse_obstacles(options.obstacles))
        load_kernels(self.site, options.robot_count)
        self._asked_in = self.endpoints.inbox(self, topics.DEVICE_REQUEST)
        self._doors_out = self.endpoints.outlet(self, topics.DEVICE_STATE)
        self._tracker = ForkliftTracker()
        self._tracked_out = (self.endpoints.outlet(self, topics.TRACKED_VEHICLES)
                             if options.track_forklifts else None)
        self._clock_out = (self.endpoints.outlet(self, topics.CLOCK)
                           if options.publish_clock or self.shared.simulation_time else None)
        self._robots = [SimulatedRobot(index, robot, self.open_node('_base', f'/{robot}'),
                                       self.endpoints, options, self.wire.header)
                        for index, robot in enumerate(self._world.robots)]
        self.metrics.set('robots', len(self._robots))
        self._lidars = [LidarFeed(self._world, robot.index, robot.node, self.endpoints, options)
                        for robot in self._robots if options.lidars]
        if options.lidars:
            self.get_logger().info('for these lidars, give edge nodes range_sensors: '
                                   f'{[one.range_sensor for one in parse_lidars(options.lidars)]}')
        self._tf = FleetFrames(self, [robot.node for robot in self._robots], self._world, options,
                               [feed.frames() for feed in self._lidars])
        if options.camera_frames_per_s > 0.0:
            from robot_swarm_orch.nodes.simulation.camera_feed import CameraFeed
            self._cameras = CameraFeed(self, [(robot.robot, robot.node) for robot in self._robots],
                                       options.camera_frames_per_s, options.seed)
            self.resources.callback(self._cameras.close)
        turns = max(1, round(SENSOR_PERIOD_S / options.step_s))
        self._turns = sensor_turns(self._world.robots, self.shared.frame_groups, turns)
        self._slow_turns = max(1, round(SLOW_PERIOD_S / options.step_s))
        self._glance = ReadySubscriptions(self.context, [
            inbox for robot in self._robots for inbox in robot.inboxes])
        self._site_watch = SiteWatch(self.endpoints, self, self.wire, self.site)
        self._shown_paused = self._is_held = False
        self._begin_run()
        # The truth is closed first, since a large fleet may be killed before the end.
        self.resources.callback(lambda: self._truth.close())
        if self.shared.simulation_time:
            self.clock.controls = self._controls
            self.resources.callback(setattr, self.clock, 'controls', list)
        self._pace = Pace(options.step_s, self.metrics, 'sim_', self.clock.now_s, self.pulse.due_s)

    def _begin_run(self) -> None:
        """Start what a reset starts again."""
        options = self._options
        self._doors = Doors(self.site, seen_m(self._config)) if options.doors else None
        self._truth = TruthFile(options.truth_path, self._world, self.clock.now_s, self.run)
        self._stepped_s = self.clock.now_s()
        self._stamp_ns = 0  # the ROS time of the world's last step
        self.pulse = Pulse(options.step_s, self._step, clock=self.clock, slack_s=options.step_s,
                           phase_s=-LEAD_S)

    def restart(self) -> None:
        """Put the world back to its start; topics and a Gazebo server stay."""
        self.get_logger().info('the simulation was reset')
        self.run = self.clock.run
        self._truth.close()
        self.traffic.clear()
        self.traffic.settled = True
        self._world.reset()
        for feed in self._lidars:
            feed.reset()
        self._site_watch.go_back(self.site)
        self._begin_run()

    def _controls(self) -> list:
        """Return what a user has asked for in the physics engine's own window."""
        state, world = self.clock.simulation, self._world
        if state.paused and self.active and self._stepped_s < state.limit_s <= self.clock.now_s():
            self._advance(state.limit_s)  # the part of a step up to the pause
        if state.paused != self._shown_paused:
            self._shown_paused = state.paused
            world.show_paused(state.paused)
        asked, controls = world.poll_controls(), []
        if asked.paused is not None:
            controls.append(Control(Command.PAUSE if asked.paused else Command.RESUME))
        if asked.step_s:
            controls.append(Control(Command.STEP, asked.step_s))
        if asked.speed is not None:
            controls.append(Control(Command.SPEED, bounded_speed(asked.speed)))
        return controls + [Control(Command.RESET)] * asked.reset

    def _obey_in_real_time(self) -> None:
        """Let the engine's pause freeze the bodies; its other controls need simulation time."""
        asked = self._world.poll_controls()
        if asked.paused is not None:
            self._is_held = asked.paused
        if asked.step_s or asked.speed is not None or asked.reset:
            self.get_logger().warning('step, real-time factor and reset need simulation time: '
                                      'start without --real-time or real_time:=true')

    def _step(self) -> None:
        """Run one step of the world; while inactive its time stands still."""
        now_s, frames = self.clock.now_s(), self.endpoints.frames
        if not self.shared.simulation_time:
            self._obey_in_real_time()
        if not self.active or self._is_held:
            self._stepped_s = now_s
            return
        with self._pace:
            site = self._site_watch.look(now_s)
            if site is not None:
                self._world.change_site(site)
                if has_other_building(site, self.site):
                    self.get_logger().warning(OTHER_BUILDING)
                if self._doors is not None:
                    self._doors.change_site(site)
            self._glance.look()
            if frames is not None:
                frames.receive()
            since_s = 0.5 * min(now_s - self._stepped_s, self._options.step_s)
            for robot in self._robots:
                robot.obey(self._world, self.wire, self._world.time_s + since_s,
                           self._stamp_ns * 1e-9 + since_s)
            stamp_ns = self._advance(now_s)
            self._publish(round((self.pulse.due_s + LEAD_S) / self._options.step_s))
            if frames is not None:
                frames.flush()
            if self._cameras is not None:
                self._cameras.offer(self._world, stamp_ns, now_s)

    def _advance(self, now_s: float) -> int:
        """Move the world on to a time; return the stamp of that moment [ns]."""
        passed_s, self._stepped_s = now_s - self._stepped_s, now_s
        most_s = max(STALL_S, 2.0 * self._options.step_s) + 1e-6
        if passed_s > most_s:
            self.metrics.count('sim_stalled_s', passed_s - most_s)
            passed_s = most_s
        self.metrics.count('sim_ran_s', passed_s)
        if passed_s > 0.0:
            self._world.step(passed_s)
        self._truth.step(now_s)
        stamp_ns = self._tell_time(now_s)
        self._move_doors(passed_s)
        if self._tracked_out is not None and (
                positions := self._tracker.positions(self._world.time_s, self._world.obstacles)):
            self._tracked_out.send(write_positions(self.wire, TrackedVehicles(positions)))
        return stamp_ns

    def _move_doors(self, passed_s: float) -> None:
        """Let the doors do what they are asked for, and tell how they are."""
        if self._doors is None:
            return
        wire, world = self.wire, self._world
        for request in wire.hear_all(wire.read_device_request, self._asked_in.all()):
            self._doors.hear(request)
        for state in self._doors.step(world.time_s, passed_s, world.x, world.y):
            self._doors_out.send(wire.write_device_state(state))
        world.ride(self._doors.rides)
        world.show_doors(self._doors)

    def _tell_time(self, now_s: float) -> int:
        """Set the stamp of what is published now, and publish it if this is its source."""
        if self.shared.simulation_time:
            ros_ns = int(now_s * 1e9) + self.clock.simulation.ros_offset_ns
        elif self._clock_out is not None:
            ros_ns = int(self._world.time_s * 1e9) + CLOCK_START_NS
        else:
            ros_ns = self.ros_ns() - int((self.clock.now_s() - now_s) * 1e9)
        self._stamp_ns = ros_ns
        self.wire.set_time(ros_ns)
        if self._clock_out is not None and self._clock_out.listeners:
            self._clock_out.send(ClockMsg(clock=Time(sec=ros_ns // 10 ** 9,
                                                     nanosec=ros_ns % 10 ** 9)))
        return ros_ns

    def _publish(self, step: int):
        """Publish the sensors of the robots whose turn it is in a step."""
        world, chosen = self._world, self._turns[step % len(self._turns)]
        if len(chosen):
            for index, ranges in zip(chosen.tolist(), world.scans(chosen)):
                robot = self._robots[index]
                robot.handle_load(world, self.wire)
                robot.sense(world, ranges)
                if self._lidars:
                    self._lidars[index].publish(self._stamp_ns)
        self._tf.publish(chosen.tolist())
        for index in range(step % self._slow_turns, len(self._robots), self._slow_turns):
            self._robots[index].tell_slowly(world)

    def gather(self) -> None:
        """Add how fast simulation time runs."""
        super().gather()
        if self.clock.simulation is not None:
            self.metrics.set('sim_real_time_factor', self.clock.simulation.real_time_factor)

    def health(self):
        """Return how the simulation keeps up."""
        if self.pulse is None:
            return 1, 'inactive'
        stalled_s = self.metrics.counters.get('sim_stalled_s', 0.0)
        word = f'{len(self._robots)} robots, {self._truth.overlaps} overlaps'
        state = self.clock.simulation
        if state is not None:
            word += ', paused' if state.paused else (
                f', real-time factor {state.real_time_factor:.2f}')
        if self._truth.trouble:
            return 1, f'{word}; {self._truth.trouble}'
        if stalled_s > 1.0:
            return 1, f'{word}; the simulation lost {stalled_s:.1f} s to CPU overload'
        return (0 if self.active else 1), word


main = entry_point(SimNode)

if __name__ == '__main__':
    main()
