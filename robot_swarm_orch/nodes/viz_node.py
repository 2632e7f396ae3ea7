# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The fleet for RViz and Foxglove: what `operations/viz/` draws, as markers, map and transforms.

It costs next to nothing while nobody looks: it only asks how many listeners there are. Its own
subscriptions are opened with the first listener and closed when the last one has been gone for a
while, so that reports are not even received. Map and roadmap are latched and said once.
"""

import time

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.building import has_other_building, OTHER_BUILDING, read_building
from robot_swarm_orch.network.client.simulation import is_paused
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.packed.report_glance import glance
from robot_swarm_orch.nodes.messages.viz_wire import MarkerWriter, transforms, write_grid
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.process.site_watch import SiteWatch
from robot_swarm_orch.nodes.viz_focus import FocusMarkers
from robot_swarm_orch.nodes.viz_goal import GoalTool
from robot_swarm_orch.operations.viz.building import building_grid
from robot_swarm_orch.operations.viz.focus import Focus
from robot_swarm_orch.operations.viz.roadmap import roadmap
from robot_swarm_orch.operations.viz.scene import Scene
from robot_swarm_orch.operations.viz.settings import VizParams
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.util.missing_packages import importing

# Reports are read at least this often, or their queue would overflow with a large fleet [s].
READ_PERIOD_S = 0.2
# Subscriptions stay open for so long after the last listener left: viewers come and go [s].
LINGER_S = 2.0


class VizNode(Host):
    """The lifecycle host of a drawing."""

    signs = False
    uses_frames = only_observes = True

    def __init__(self):
        """Declare and check parameters; raises ConfigError."""
        super().__init__('viz')
        self._options = declare(self, VizParams)
        self._tf_type = _tf_type() if self._options.publish_tf else None
        self._own_site, self._floors = self.site, ()
        try:
            self._floors = tuple(read_building(self.site).values())
        except SiteError as error:
            self.get_logger().error(f'the map is shown without walls: {error}')

    def build(self) -> None:
        """Make the scene and the publishers, and say what stands still."""
        options, endpoints = self._options, self.endpoints
        self._node = self.open_io()
        route = Planner(self.site, RobotConfig()).route if options.routes else None
        self._scene = Scene(self.site, options.forget_s, route)
        header = self._header = self.wire.header(options.map_frame)
        self._period_s = 1.0 / options.rate_hz
        lifetime_s = 2.0 + 2.0 * self._period_s
        self._writer = MarkerWriter(header, lifetime_s)
        self._focus = FocusMarkers(endpoints, self._node, Focus(self.site, route),
                                   MarkerWriter(header, lifetime_s))
        self._markers_out = endpoints.outlet(self._node, topics.MARKERS)
        self._map_out = endpoints.outlet(self._node, topics.MAP)
        self._roadmap_out = endpoints.outlet(self._node, topics.ROADMAP)
        self._tf_out = endpoints.outlet(self._node, topics.TF) if self._tf_type else None
        self._inboxes = ()
        self._goal_tool = (GoalTool(self, self._node, options.goal_robot, header)
                           if options.goal_robot else None)
        self._due_s, self._left_s, self._stamp_ns = 0.0, None, 0
        self._scene_s = self.metrics.histogram('scene_s')
        self.wire.set_time(self.ros_ns())
        self._map_out.send(write_grid(
            building_grid(self.site, self._floors, options.map_resolution_m), header))
        self._roadmap_out.send(MarkerWriter(header).write(roadmap(self.site)))
        self._site_watch = SiteWatch(endpoints, self._node, self.wire, self.site)
        self.pulse = Pulse(min(self._period_s, READ_PERIOD_S), self._step)

    # -- running --------------------------------------------------------------------------------

    def _step(self) -> None:
        """Look whether somebody listens; read, and draw when it is time."""
        self.clock.poll()
        now_s, fleet_s = time.monotonic(), self.clock.now_s()
        site = self._site_watch.look(now_s)
        if site is not None:
            if has_other_building(site, self._own_site):
                self.get_logger().warning(OTHER_BUILDING)
            self.change_site(site)
            return
        if self._goal_tool is not None and self.active:
            self._goal_tool.step()
        viewers = self._markers_out.listeners if self.active else 0
        followers = self._tf_out.listeners if self.active and self._tf_out is not None else 0
        is_focused = self.active and self._focus.listeners > 0
        if not is_focused:
            self._focus.rest()
        if not (viewers or followers or is_focused):
            self._rest(now_s)
            return
        self._left_s = None
        if not self._inboxes:
            self._open(now_s)
        self._read(fleet_s)
        if now_s < self._due_s:
            return
        self._due_s += self._period_s * (1 + (now_s - self._due_s) // self._period_s)
        before_ns, self._stamp_ns = self._stamp_ns, self.ros_ns()
        self.wire.set_time(self._stamp_ns)
        if viewers:
            self._markers_out.send(self._writer.write(self._scene.draw(fleet_s)))
            self._scene_s.observe(time.monotonic() - now_s)
            self.metrics.count('scenes', 1)
        if is_focused:
            self._focus.publish(now_s, self._scene.report_of(
                self._options.shown_robot or self._options.goal_robot))
        # tf2 warns of each transform that repeats a stamp.
        if followers and not (is_paused(self.clock.simulation) and self._stamp_ns == before_ns):
            # The simulator publishes the frames of its robots; a frame may have only one parent.
            nodes = set(self._node.get_node_names_and_namespaces())
            self._tf_out.send(transforms(
                self._header, self._options.base_frame,
                [(robot, pose) for robot, pose in self._scene.poses()
                 if ('_base', f'/{robot}') not in nodes]))

    def _open(self, now_s) -> None:
        """Begin to listen, with a scene that knows nothing yet."""
        self._scene.forget()
        self._writer.forget()
        self._due_s = now_s
        self._inboxes = self._reports_in, self._views_in, self._leases_in = tuple(
            self.endpoints.inbox(self._node, topic)
            for topic in (topics.ROBOT_REPORT, topics.FLEET_STATUS, topics.LEASE))

    def _rest(self, now_s) -> None:
        """Stop listening some time after the last listener left."""
        if not self._inboxes:
            return
        if self._left_s is None:
            self._left_s = now_s
        if now_s - self._left_s >= LINGER_S:
            for inbox in self._inboxes:
                self.endpoints.drop(inbox)
            self._inboxes = ()

    def _read(self, now_s) -> None:
        """Take in what was said."""
        scene, wire = self._scene, self.wire
        if self.endpoints.frames is not None:
            self.endpoints.frames.receive()
        for _, report in wire.hear_all(glance, self._reports_in.all_raw()):
            if not scene.hear(now_s, report):
                wire.counters.refuse('RobotReport.pose')
        if (view := wire.hear_newest(wire.read_view, self._views_in)) is not None:
            scene.hear_view(view)
        if self._leases_in.discard():
            scene.hear_lease(now_s)

    def gather(self) -> None:
        """Add who looks, and at how many robots."""
        super().gather()
        if self.pulse is not None:
            self.metrics.set('viewers', self._markers_out.listeners)
            self.metrics.set('drawn_robots', self._scene.robots if self._inboxes else 0)

    def active_health(self):
        """Return what is drawn for whom."""
        if not self._inboxes:
            return 0, 'no viewers'
        return 0, f'{self._scene.robots} robots, {self._markers_out.listeners} viewers'


def _tf_type():
    """Return the message type of /tf; raises ConfigError when it is not installed."""
    with importing('publish_tf needs tf2_msgs (apt install ros-$ROS_DISTRO-tf2-msgs): install it, '
                   'or set publish_tf: false'):
        return topics.TF.message


main = entry_point(VizNode)

if __name__ == '__main__':
    main()
