# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The edge node: hosts one robot (on the robot) or several (in a simulation).

On a robot it runs in the robot's namespace, which is the robot's id, and its topics stand there.
With `robots` it hosts those, each with its topics in a namespace of its own. Either way there is
one lifecycle node, one timer and one table of neighbours a process.
"""

from pathlib import Path
import random
import time
from typing import Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.edge.free_zones.neighbours import AvoidanceConfig
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.nodes.link.linked_host import LinkedHost
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.rclpy_internals import SubscriptionTrigger
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.process.wait_set import WaitSet
from robot_swarm_orch.nodes.robot.body_host import REAL_ROBOTS
from robot_swarm_orch.nodes.robot.hosted_robot import HostedRobot
from robot_swarm_orch.nodes.robot.plugin_loader import driver_maker, make_driver
from robot_swarm_orch.nodes.robot.ros_bases import RosBases
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.nodes.robot.stop_link import DIRECT_WAKEUPS_MAX, RELAY_WAKEUPS_MAX
from robot_swarm_orch.operations.recorder.channels import COMPRESSED_IMAGE, IMAGE
from robot_swarm_orch.operations.recorder.settings import RecorderParams
from robot_swarm_orch.perception.onboard.options import DetectorOptions, EffortOptions


class EdgeNode(RosBases, LinkedHost):
    """The lifecycle host of one or several robots whose bases speak ROS."""

    uses_frames = follows_simulation = True
    _stop_triggers = ()

    def __init__(self, arguments=()):
        """Declare and check parameters; raises ConfigError. `arguments`: the process's own."""
        super().__init__('edge', arguments)
        self._avoidance = declare(self, AvoidanceConfig, 'avoidance.')
        self._options = declare(self, EdgeParams)
        self._eye = declare(self, DetectorOptions)
        self._effort = declare(self, EffortOptions)
        self._recording = declare(self, RecorderParams)
        self._data_dir = self._options.data_dir
        namespace = self.get_namespace().strip('/')
        check(bool(self._options.robots) or is_robot_id(namespace),
              f'the namespace is {self.get_namespace()!r}: run the node in the namespace of its '
              'robot (-r __ns:=/r001), or list the robots to host in the parameter `robots`')
        self._robots = self._options.robots or (namespace,)
        check(bool(self._options.robots) or not self.shared.simulation_time, REAL_ROBOTS)
        self._check_size()
        self._declare_link()
        driver_maker(self._options.driver)
        self._drivers = {}  # robot -> its motion driver: outlives a cleanup

    def build(self) -> None:
        """Make the robots; in real time, an emergency stop does not wait for their tick."""
        self._open_link(self._stop_from_link)
        super().build()
        if not self._options.robots:
            self.get_logger().info(f'started on site {self.site_id}: `swarm why {self._robots[0]} '
                                   f'--site {self.site_id}` says what the robot waits for')
        link = self._ears.stop_link
        direct, relays = link.direct_inboxes(self._hosted), link.relay_inboxes()
        self._stop_wakeups = DIRECT_WAKEUPS_MAX  # none before the first tick
        if self._timer is not None and self.shared.executor != 'events':
            self._stop_triggers = tuple(
                SubscriptionTrigger(self, [one.handle for one in inboxes],
                                    self._stop_between_ticks) for inboxes in (direct, relays))
            for trigger in self._stop_triggers:
                self.add_waitable(trigger)
                self.resources.callback(self.remove_waitable, trigger)
        elif self._timer is None and not self.shared.simulation_time:
            wait_sets = (None, WaitSet(self.context, direct),
                         WaitSet(self.context, direct + relays))
            self.pulse.listen(lambda: wait_sets[sum(self._may_wake())], self._stop_between_ticks)

    def _tick(self) -> None:
        """Run one control period of all robots."""
        super()._tick()
        self._flush_link()
        self._stop_wakeups = 0
        self._arm_triggers()
        # Everything is sent, and the next tick is furthest away.
        self._recorders.after_tick(self.clock.now_s())
        self._files.step()

    def _may_wake(self) -> Tuple[bool, bool]:
        """Return whether a direct stop, and a relayed one, is received before the next tick."""
        return (self._stop_wakeups < DIRECT_WAKEUPS_MAX,
                self._stop_wakeups < RELAY_WAKEUPS_MAX
                and not all(robot.agent.latch.stops for robot in self._hosted))

    def _arm_triggers(self) -> None:
        for trigger, may_wake in zip(self._stop_triggers, self._may_wake()):
            trigger.is_armed = may_wake

    def _stop_from_link(self) -> None:
        if self._hosted and self._may_wake()[0]:
            self._stop_between_ticks()

    def _stop_between_ticks(self) -> None:
        """Obey, confirm and relay an emergency stop that has just arrived."""
        if not self._hosted:
            return
        self._stop_wakeups += 1
        self.wire.set_time(self.clock.ros_ns())
        self._ears.stop_link.stop_between_ticks(self.clock.now_s(), self._hosted)
        if self.endpoints.frames is not None:
            self.endpoints.frames.flush()
        self._flush_link()
        self._arm_triggers()

    def _await_phase(self) -> None:
        """Wait for this process's part of the period: processes shall not tick all at once."""
        time.sleep((self._own_phase_s() - time.monotonic()) % self._config.tick_s)

    def _own_phase_s(self) -> float:
        phase = self._options.tick_phase
        return (phase if phase >= 0.0 else random.random()) * self._config.tick_s

    def _phase_s(self):
        """Return the phase of the pulse in a simulated fleet, None on a robot."""
        is_simulated = self.shared.simulation_time or self.shared.frame_groups
        return self._own_phase_s() if is_simulated and self._options.robots else None

    def _host(self, robot) -> HostedRobot:
        """Return one robot with its agent."""
        node = self.open_node('_edge', f'/{robot}') if self._options.robots else self._io
        if robot not in self._drivers:
            self._drivers[robot] = make_driver(self._options.driver, robot, self._config, self)
        agent = self._agent(robot, self._drivers[robot])
        hosted = self._body(agent, node, self._fleet, self._ears.stops_in)
        hosted.decision_cpu = self._cpu_histogram('decision_cpu_s')
        if not self._options.robots or robot in self._recording.recorder_robots:
            self._record(hosted)
        return hosted

    def _record(self, hosted: HostedRobot) -> None:
        """Give a robot its flight recorder, if there is a place for the files."""
        if not (self._data_dir and self._recording.recorder_mib):
            return
        writer = self._recorders.add(hosted, self._last_journal, Path(self._data_dir),
                                     self._recording.recorder_mib << 20)
        if self._recording.recorder_images and hosted.camera is not None:
            channel = COMPRESSED_IMAGE if self._effort.camera_compressed else IMAGE
            hosted.camera.on_image = lambda time_s, data: writer.add_image((channel, time_s, data))


main = entry_point(EdgeNode, takes_arguments=True)
__getattr__ = old_names(__name__)

if __name__ == '__main__':
    main()
