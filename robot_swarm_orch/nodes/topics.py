# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Every topic and service: its name, type, QoS profile, and the reason for the profile.

Fleet topics stand under `/fleet/<site>/`. A robot's own topics are relative: they stand in its
namespace, which is its id, and remap like those of any other node. `docs/reference/topics.md`
shows this table; `python3 -m robot_swarm_orch.nodes.topics docs/reference/topics.md` writes it
there, and a test keeps the two equal.

Each topic has one profile that publishers and subscriptions share, so that they always match; a
subscription of ours may ask for less than is offered. What other people's nodes publish
(`Topic.is_from_others`) is heard from ordinary publishers too, reliable and volatile, as ROS makes
them by default: of such a latched topic there are two subscriptions (`latched_inbox.py`).
Every policy named here can be overridden by parameter (`endpoints.overridden_qos`).
"""

from dataclasses import dataclass, replace
from importlib import import_module
import sys
from typing import Dict, Optional, Tuple

OURS = 'robot_swarm_orch'
_NAMESPACE = '/{robot}/'
_OTHERS = frozenset(('operator', 'client', 'base', 'localisation', 'laser', 'camera', 'payload',
                     'panel', 'door'))


@dataclass(frozen=True)
class Qos:
    """The policies that a topic sets; the others stay at the middleware's default."""

    reliable: bool
    latched: bool
    depth: int

    def __str__(self):
        """Return the profile in the words of the documentation."""
        reliability = 'reliable' if self.reliable else 'best effort'
        durability = 'transient local' if self.latched else 'volatile'
        return f'{reliability}, {durability}, keep last {self.depth}'


@dataclass(frozen=True)
class Topic:
    """
    One topic or service; `template` may hold `{site}`, `{robot}`, `{zone}`, `{coordinator}`.

    Publishers and subscriptions share `qos`, unless our subscriptions ask for less (`heard`).
    """

    key: str
    template: str
    type_name: str
    flow: str
    qos: Qos
    reason: str
    heard: Optional[Qos] = None

    def name(self, **parts) -> str:
        """
        Return the topic's name for a site, and a robot, a zone or a coordinator.

        A coordinator's id may hold what a topic's name may not; two that come to one name only
        read each other's words and drop them, since each word says whom it is for.
        """
        if 'coordinator' in parts:
            token = parts['coordinator'].replace('-', '_').replace('.', '_')
            parts['coordinator'] = f'c{token}' if token[:1].isdigit() else token
        return self.template.format(**parts)

    def shown_name(self, site: str) -> str:
        """Return the name by which parameters call it: without zone, robot, coordinator."""
        return replace(self, template=self.template.removeprefix(_NAMESPACE)).name(
            site=site, zone='', robot='', coordinator='', stream='').replace('//', '/').rstrip('/')

    @property
    def of_a_robot(self) -> 'Topic':
        """
        Return the topic as those call it who stand outside of the robot's namespace.

        Its name needs the robot then: a relative name said from elsewhere is another topic, on
        which no robot listens.
        """
        if self.template.startswith('/'):
            return self
        return replace(self, template=_NAMESPACE + self.template)

    @property
    def is_fleet(self) -> bool:
        """Return True for fleet topics, False for those in a robot's namespace or of ROS."""
        return self.template.startswith('/fleet/')

    @property
    def is_from_others(self) -> bool:
        """Return whether programs publish it that are not of this package."""
        return self.flow.split(' -> ')[0] in _OTHERS

    @property
    def message(self):
        """Return the message or service class; raises ImportError when it is not installed."""
        package, folder, name = self.type_name.split('/')
        return getattr(import_module(f'{package}.{folder}'), name)


def _best_effort(depth):
    return Qos(reliable=False, latched=False, depth=depth)


def _reliable(depth):
    return Qos(reliable=True, latched=False, depth=depth)


def _latched(depth):
    return Qos(reliable=True, latched=True, depth=depth)


FLEET = '/fleet/{site}/'
OF_ROBOT = FLEET + 'robot/{robot}/'


def _fleet(key: str, kind: str, flow: str, qos: Qos, reason: str,
           heard: Optional[Qos] = None) -> Topic:
    """Return the topic `/fleet/<site>/<key>`; a type without a package is one of our messages."""
    type_name = kind if '/' in kind else f'{OURS}/msg/{kind}'
    return Topic(key, FLEET + key, type_name, flow, qos, reason, heard)


def _service(key: str, kind: str, flow: str, reason: str) -> Topic:
    return _fleet(key, f'{OURS}/srv/{kind}', flow, _reliable(10), reason)


RAFT = Topic(
    'raft', FLEET + 'raft/{coordinator}', f'{OURS}/msg/RaftMessage', 'coordinator -> coordinator',
    _reliable(256),
    'Raft messages. Reliable, because each lost append costs a heartbeat; volatile, so that a '
    'restarted coordinator receives no old votes; one topic per receiver, because a message wakes '
    'every subscriber.')
PRESENCE = _fleet(
    'presence', 'RaftMessage', 'coordinator -> coordinators', _best_effort(64),
    'Coordinator presence, used to detect two processes with the same id. Sent at 5 Hz, so loss '
    'is harmless.')
LEASE = _fleet(
    'lease', 'FleetLease', 'leader -> robots', _best_effort(8),
    'Lease renewals, which permit robots to move. Best effort, because the next follows in 50 ms; '
    "depth 8, so that a deposed leader cannot displace its successor's message.")
ROBOT_REPORT = _fleet(
    'robot_report', 'RobotReport', 'robot -> coordinators', _best_effort(256),
    'Complete robot state, sent periodically and on change, so loss is harmless. Subscription '
    'depth 2048: two reports from each of 1,000 robots between reads.', heard=_best_effort(2048))
AUTHORITY = Topic(
    'authority', OF_ROBOT + 'authority', f'{OURS}/msg/MovementAuthority', 'leader -> robot',
    _best_effort(4),
    'Movement authority: the committed reservations of one robot. Repeated until the robot '
    'confirms it, so retransmission would only add latency.')
COMMAND = Topic(
    'command', OF_ROBOT + 'command', f'{OURS}/msg/TaskCommand', 'leader -> robot', _reliable(8),
    'Task commands, one open step per robot. Repeated until acknowledged, with a time to live.')
COMMAND_ACK = _fleet(
    'command_ack', 'CommandAck', 'robot -> coordinators', _reliable(256),
    "Command acknowledgments, which advance an order's saga. The depth holds one from every robot "
    'between reads.')
ROBOT_STATE = Topic(
    'robot_state', FLEET + 'zone/{zone}/robot_state', f'{OURS}/msg/RobotState',
    'robot -> robots of the zone', _best_effort(256),
    'Robot state for collision avoidance between neighbors, at up to 10 Hz. Read once per tick, '
    'so the depth holds a full zone.')
FLOOR_NEWS = _fleet(
    'floor_news', 'FloorNews', 'robots -> robots', _best_effort(256),
    'Obstacles and people that robots detect. New reports are repeated, so loss is harmless; the '
    "depth holds the whole fleet's replies to a joining robot.")
TRACKED_VEHICLES = _fleet(
    'tracked_vehicles', 'TrackedVehicles', 'client -> coordinators', _best_effort(128),
    'Positions of manually driven vehicles, which routes avoid. Best effort, because the next '
    'position replaces a lost one; the depth holds one message from each vehicle.')
MODELS = _fleet(
    'models', 'std_msgs/msg/String', 'robots -> robots', _latched(1),
    "Camera model rollout and each robot's status in it, as JSON. Latched for late joiners. "
    'Subscription depth 256: one message per process.',
    heard=_latched(256))
LOOK_REQUEST = _fleet(
    'look_request', 'LookRequest', 'robot -> perception', _best_effort(64),
    'Offloaded inference requests: images that a robot is unsure of. Never retransmitted, because '
    'a late result is useless.')
LOOK_ANSWER = Topic(
    'look_answer', OF_ROBOT + 'look_answer', f'{OURS}/msg/Detections', 'perception -> robot',
    _best_effort(4), 'Offloaded inference results. Only the reply to the latest request is used, '
    'and the robot can drive without it.')
SENSOR_VIEW_REQUEST = Topic(
    'sensor_view_request', OF_ROBOT + 'sensor_view_request', f'{OURS}/msg/SensorViewRequest',
    'gateway -> robot', _best_effort(1),
    "Requests for a robot's sensor view, repeated while somebody looks at it. One topic per "
    'robot, so that the others receive nothing.')
SENSOR_VIEW = _fleet(
    'sensor_view', 'SensorView', 'robot -> gateways', _best_effort(64),
    'Laser points and reservations for the web UI: only on request, and at most 1.4 kB twice a '
    'second per robot. Never retransmitted, because the next view replaces it.')
STANDSTILLS = _fleet(
    'standstills', 'StandstillBatch', 'robot -> coordinators', _best_effort(256),
    'Stops for the stop record. Repeated until confirmed, so loss is harmless.')
STANDSTILL_RECEIPTS = _fleet(
    'standstill_receipts', 'StandstillReceipt', 'coordinators -> robots', _best_effort(16),
    'Confirms stored stops. A robot that misses it sends them again.')
STANDSTILL_SYNC = _fleet(
    'standstill_sync', 'StandstillSync', 'coordinator -> coordinators', _best_effort(16),
    'Copies the stop record between coordinators. Repeated until the others have it.')
INCIDENT_FILE_REQUEST = _fleet(
    'incident_file_request', 'IncidentFileRequest', 'clients -> robots, coordinators',
    _best_effort(16), 'Requests for recordings, parameters and logs, only during the export of an '
    'incident. Best effort, because they repeat. A relay passes each to its robot alone.')
INCIDENT_FILE_CHUNK = _fleet(
    'incident_file_chunk', 'IncidentFileChunk', 'robots, coordinators -> incident export',
    _best_effort(16), 'Up to 8 KiB of such a file for each request. Best effort, so that no '
    'sender waits; a lost chunk is requested again.')
CALL_FOR_BIDS = _fleet(
    'call_for_bids', 'CallForBids', 'leader -> robots', _best_effort(2),
    'Calls for bids, sent only while orders wait. Best effort, because calls repeat and the '
    'leader can allocate without bids.')
BID = _fleet(
    'bid', 'Bid', 'robot -> coordinators', _best_effort(256),
    "Robots' bids for waiting orders. Late bids are useless; the depth holds one from every robot "
    'that was asked.')
DEVICE_REQUEST = _fleet(
    'device_request', 'DeviceRequest', 'leader -> doors', _reliable(64),
    'Requests to doors and lifts, at 5 Hz. Reliable, to match default third-party subscriptions.')
DEVICE_STATE = _fleet(
    'device_state', 'DeviceState', 'door -> coordinators', _reliable(64),
    'State of doors and lifts, sent on change and in reply to each request. Subscribed best '
    'effort, to match any publisher.',
    heard=_best_effort(64))
ORDER = _fleet(
    'order', 'TaskOrder', 'client -> leader', _reliable(1000),
    'Order submission. The depth holds a burst of 1,000 orders; repeat an order until a '
    'TaskStatus confirms it.')
ORDERS = _fleet(
    'orders', 'OrderBatch', 'client -> leader', _reliable(100),
    'Batch order submission, and orders with dependencies or schedules. Repeat a batch until a '
    'TaskStatus confirms each order.')
TASK_STATUS = _fleet(
    'task_status', 'TaskStatus', 'leader -> clients', _reliable(1000),
    'Order status updates. Reliable, because clients depend on them; to recover a missed update, '
    'submit the order again.')
ORDER_NEWS = _fleet(
    'order_news', 'OrderNews', 'leader -> gateways', _reliable(1000),
    'Order status updates that include the order contents. Published only while there is a '
    'subscriber.')
FLEET_STATUS = _fleet(
    'status', 'FleetStatus', 'leader -> everybody', _latched(1),
    'Fleet status summary. Latched, so that a dashboard or a starting robot receives it '
    'immediately.')
SITE = _fleet(
    'site', 'RaftMessage', 'leader -> everybody', _latched(1),
    'The active site version and the pending one. Latched, so that a starting node gets the site '
    'from the fleet.')
ROSTER = _fleet(
    'roster', 'std_msgs/msg/String', 'coordinators -> members', _latched(1),
    'The signed roster of a fleet with keys. Latched for members that start later; subscription '
    'depth 32, because every coordinator and relay publishes.', heard=_latched(32))
ROSTER_OFFER = _fleet(
    'roster_offer', 'std_msgs/msg/String', 'members -> coordinators', _latched(1),
    "A roster that is newer than the coordinators', from a new member or the key authority. "
    'Latched, and withdrawn once the coordinators publish it.', heard=_latched(32))
EMERGENCY_STOP = _fleet(
    'emergency_stop', 'EmergencyStop', 'operator -> robots', _latched(16),
    'Emergency stops and releases for all robots. Coordinators subscribe too, and every receiver '
    "relays a stop. Depth 16, so that one source cannot displace another's message.")
ROBOT_STOPS = _fleet(
    'robot_stops', 'StopState', 'robots -> everybody', _reliable(16),
    'Emergency stops latched by robots: sent three times after a change, then each second while '
    'any is active. Relays fleet stops without a leader, and gives clients the ids to release. '
    'Subscribed best effort, because it is repeated.', heard=_best_effort(1024))
FLEET_STOPS = _fleet(
    'fleet_stops', 'StopState', 'coordinators -> everybody', _latched(1),
    'Active and released fleet-wide emergency stops known to a coordinator. Latched for robots '
    'that start later; subscription depth 32, because every coordinator publishes.',
    heard=_latched(32))
ALARM = _fleet(
    'alarm', 'std_msgs/msg/String', 'anybody -> coordinators', _reliable(16),
    'Raises an alarm; the string is its location. Every coordinator keeps it until it is in the '
    'log. No message ends an alarm. Subscribed best effort, to match any publisher.',
    heard=_best_effort(16))
SUBMIT_ORDER = _service(
    'submit_order', 'SubmitOrder', 'client -> leader',
    'Service: submit an order. Replies once a quorum has it on disk. Only the leader replies, so '
    'retry with the same order_id after a timeout.')
OPERATE = _service(
    'operate', 'Operate', 'operator -> leader',
    'Service: operator commands for orders, robots, lanes, places and coordinators. Replies once '
    'the command is in the log.')

GET_ORDER = _service(
    'get_order', 'GetOrder', 'client -> leader',
    'Service: one order with its history. Only the leader replies, after a quorum has confirmed '
    'its leadership.')
LIST_ORDERS = _service(
    'list_orders', 'ListOrders', 'client -> leader',
    'Service: list orders by id, paginated. Only the leader replies.')
GET_GROUP = _service(
    'get_group', 'GetGroup', 'client -> leader',
    'Service: progress of an order group, and the dependencies of an order. Only the leader '
    'replies.')
PLAN_RECOVERY = _service(
    'plan_recovery', 'PlanRecovery', 'client -> leader',
    'Service: the robots that need recovery, and the preview of one. Only the leader replies.')
GET_OBSTACLES = _service(
    'get_obstacles', 'GetObstacles', 'client -> leader',
    'Service: obstacle reports and tracked vehicles, with their ages. Only the leader replies.')
GET_ESTIMATES = _service(
    'get_estimates', 'GetEstimates', 'client -> leader',
    'Service: when orders are expected to start and to end. Only the leader replies.')
GET_LOG = _service(
    'get_log', 'GetLog', 'client -> leader',
    'Service: one page of the event log. Only the leader replies.')
GET_REPORT = _service(
    'get_report', 'GetReport', 'client -> leader',
    'Service: hourly fleet statistics for the last 400 days. Only the leader replies.')
GET_AUDIT = _service(
    'get_audit', 'GetAudit', 'client -> leader',
    'Service: one page of the audit trail. Only the leader replies.')
GET_STANDSTILLS = _service(
    'get_standstills', 'GetStandstills', 'client -> coordinators',
    'Service: the stop record. The leader replies, or the others if it does not keep the record.')
FIND_ORDERS = _service(
    'find_orders', 'FindOrders', 'client -> leader',
    'Service: search orders by their contents, paginated. Only the leader replies.')
FIND_LOADS = _service(
    'find_loads', 'FindLoads', 'client -> coordinators',
    'Service: look up where loads are. Followers reply; use the first response.')
EXECUTE_ORDER = _fleet(
    'execute_order', f'{OURS}/action/ExecuteOrder', 'operator -> action server', _reliable(1000),
    'Action: submit an order, follow it and cancel it. Clients use the default QoS; the depth '
    'holds a burst of goals. Goals cannot be signed, see the parameter `accept_unsigned_goals`.')
ACTION_STEPS = Topic(
    'action_steps', FLEET + '_action_steps', 'std_msgs/msg/String',
    'action server -> action server', _reliable(1000),
    'Replies and feedback that an action server has sent, so that standby servers do not repeat '
    'them. Hidden, and unused with a single server.')

ODOM = Topic(
    'odom', 'odom', 'nav_msgs/msg/Odometry', 'base -> edge', _best_effort(1),
    'Odometry. Only the latest message is used; best effort also matches reliable publishers.')
POSE = Topic(
    'pose', 'pose', 'geometry_msgs/msg/PoseWithCovarianceStamped', 'localisation -> edge',
    _best_effort(4), 'Localization: the map pose when pose_source is `pose`, only its covariance '
    'when it is `tf`. Remap to amcl_pose for AMCL.')
ROBOT_MAP = Topic(
    'robot_map', 'map', 'nav_msgs/msg/OccupancyGrid', 'localisation -> edge', _latched(1),
    "The localizer's map, subscribed with `map_match_min`. Latched, as Nav2's map server has it.")
INITIAL_POSE = Topic(
    'initial_pose', 'initialpose', 'geometry_msgs/msg/PoseWithCovarianceStamped',
    'edge -> localisation', _reliable(1), 'Initial pose for localization, set by a VDA 5050 '
    'master control or after a lift ride. Name and type match AMCL.')
NEW_ESTIMATE = Topic(
    'new_estimate', 'request_nomotion_update', 'std_srvs/srv/Empty', 'edge -> localisation',
    _reliable(10), 'Service of AMCL, which publishes no new pose while the robot is stopped. '
    'Called when the pose is too uncertain to drive.')
LEVEL = Topic(
    'level', 'level', 'std_msgs/msg/String', 'edge -> localisation', _latched(1),
    'Current floor of the robot on sites with lifts, to select the map. Latched for a localizer '
    'that starts later.')
SCAN = Topic(
    'scan', 'scan', 'sensor_msgs/msg/LaserScan', 'laser -> edge', _best_effort(1),
    'Lidar scans. Only the latest message is used. `range_sensors` names other topics, also of '
    'point clouds.')
IMAGE = Topic(
    'image', 'camera/image_raw', 'sensor_msgs/msg/Image', 'camera -> edge', _best_effort(1),
    'Camera images, subscribed with `camera: true`: rgb8, bgr8, mono8, rgba8 or bgra8. Only the '
    'latest is used.')
COMPRESSED_IMAGE = Topic(
    'compressed_image', 'camera/image_raw/compressed', 'sensor_msgs/msg/CompressedImage',
    'camera -> edge', _best_effort(1),
    'JPEG or PNG images, subscribed instead of the raw ones with `camera_compressed: true`.')
CAMERA_INFO = Topic(
    'camera_info', 'camera/camera_info', 'sensor_msgs/msg/CameraInfo', 'camera -> edge',
    _reliable(1), 'Camera calibration; without it, `camera_field_rad` counts. The simulator sends '
    'it with each image, in the frame `<robot>/camera`. The edge node and the visualization '
    'subscribe best effort.', heard=_best_effort(1))
DEPTH_IMAGE = Topic(
    'depth_image', 'camera/depth/image_raw', 'sensor_msgs/msg/Image', 'camera -> edge',
    _best_effort(1), 'Depth images, subscribed with `camera_depth: true`: 16UC1 in millimeters or '
    '32FC1 in meters. Only the latest is used.')
DEPTH_INFO = Topic(
    'depth_info', 'camera/depth/camera_info', 'sensor_msgs/msg/CameraInfo', 'camera -> edge',
    _best_effort(1), 'Calibration of the depth camera, without which its images are not used.')
BATTERY_STATE = Topic(
    'battery_state', 'battery_state', 'sensor_msgs/msg/BatteryState', 'base -> edge',
    _best_effort(1), 'Battery state. Only the latest message is used.')
CMD_VEL = Topic(
    'cmd_vel', 'cmd_vel', 'geometry_msgs/msg/TwistStamped', 'edge -> base', _reliable(1),
    'Velocity commands; geometry_msgs/msg/Twist with cmd_vel_stamped: false. Reliable, to match '
    'any subscription; depth 1, so that a stale command is never executed. The stamp is the time '
    'that the velocity was decided for. The simulated base subscribes best effort.',
    heard=_best_effort(1))
LOAD_COMMAND = Topic(
    'load_command', 'load_command', f'{OURS}/msg/LoadCommand', 'edge -> payload', _reliable(4),
    'Commands to the payload device, such as pick and drop. Repeated until load_state confirms '
    'the action.')
LOAD_STATE = Topic(
    'load_state', 'load_state', f'{OURS}/msg/LoadState', 'payload -> edge', _latched(1),
    'State of the payload device. Latched, so that a restarted edge node knows immediately '
    'whether a pick happened.')
SAFETY_STATE = Topic(
    'safety_state', 'safety_state', f'{OURS}/msg/SafetyState', 'edge -> people', _latched(1),
    'Whether and why the robot is stopped. Sent on change, and latched for late subscribers.')
DETECTIONS = Topic(
    'detections', 'detections', f'{OURS}/msg/Detections', 'edge -> people', _reliable(4),
    'Camera detections for each image. Reliable, to match default third-party subscriptions.')
ROBOT_STOP = Topic(
    'robot_stop', 'emergency_stop', f'{OURS}/msg/EmergencyStop', 'operator -> edge', _latched(16),
    'Emergency stops and releases for one robot. Depth 16, so that one source cannot displace '
    "another's message.")
MANUAL = Topic(
    'manual', 'manual', 'std_msgs/msg/Bool', 'panel -> edge', _latched(1),
    'Manual mode. true: a person drives the robot by joystick or control panel; false: automatic '
    'mode. Latched for an edge node that starts later.')

MARKERS = _fleet(
    'markers', 'visualization_msgs/msg/MarkerArray', 'viz -> RViz, Foxglove', _reliable(1),
    'Markers of the whole fleet, at 5 Hz while there is a subscriber. Reliable, as RViz requests; '
    'depth 1, because only the latest is used.')
ROBOT_MARKERS = _fleet(
    'robot_markers', MARKERS.type_name, MARKERS.flow, _reliable(1),
    'Markers of the robot `shown_robot`, while there is a subscriber. Namespaces: `route`, '
    '`reserved_area`, `detection` and `detection_text`. Beyond the nodes that the robot has '
    'requested, the route is the shortest one, which ignores congestion and obstacles.')
GOAL_POSE = Topic(
    'goal_pose', '/goal_pose', 'geometry_msgs/msg/PoseStamped', 'RViz, Foxglove -> viz',
    _reliable(1), "Goals from RViz's 2D Goal Pose tool: an order sends the robot `goal_robot` to "
    'the nearest place within 5 m. A fleet with keys rejects them.')
GOAL_MARKERS = _fleet(
    'goal_markers', MARKERS.type_name, MARKERS.flow, _reliable(1),
    "The state of the last goal's order, or why the goal was rejected, as text. Sent on change.")
ROADMAP = _fleet(
    'roadmap', 'visualization_msgs/msg/MarkerArray', 'viz -> RViz, Foxglove', _latched(1),
    'Markers of lanes and places, published once. Latched for viewers that start later.')
MAP = _fleet(
    'map', 'nav_msgs/msg/OccupancyGrid', 'viz -> RViz, Foxglove', _latched(1),
    'Occupancy grid of walls, racks and lanes, published once. Latched, as is usual for maps.')
TF = Topic(
    'tf', '/tf', 'tf2_msgs/msg/TFMessage', 'viz -> all', _reliable(100),
    'The simulator publishes `map -> <robot>/odom -> <robot>/base_link` and the moving joints of '
    'its robots, at 10 Hz while there is a subscriber. With publish_tf: true, viz adds the poses '
    'of other robots. Uses the standard TF profile.')
TF_STATIC = Topic(
    'tf_static', '/tf_static', TF.type_name, 'simulated fleet -> people', _latched(1),
    'Fixed joints of all simulated robots, as `<robot>/<link>`, in one message.')
ROBOT_TF = Topic(
    'robot_tf', 'tf', TF.type_name, TF_STATIC.flow, TF.qos,
    "One simulated robot's part of /tf without the prefix, as in Nav2's multi-robot bringup. "
    'An edge node reads it too.')
ROBOT_TF_STATIC = Topic(
    'robot_tf_static', 'tf_static', TF.type_name, TF_STATIC.flow, _latched(1),
    "One simulated robot's fixed joints without the prefix, and identity transforms to the "
    'prefixed frames that its odometry, scans and images name. An edge node reads it too.')
JOINT_STATES = Topic(
    'joint_states', 'joint_states', 'sensor_msgs/msg/JointState', TF_STATIC.flow, _reliable(10),
    'Positions of the wheels and the lift of a simulated robot, at 10 Hz while there is a '
    'subscriber.')
ROBOT_DESCRIPTION = Topic(
    'robot_description', 'robot_description', 'std_msgs/msg/String', TF_STATIC.flow, _latched(1),
    'URDF of a simulated robot. From the 21st robot on, this topic, `joint_states`, `tf` and '
    '`tf_static` are advertised only once one of them has a subscriber. With 100 robots that '
    'takes up to 20 s, or 4 s while /tf has a subscriber.')

DIAGNOSTICS = Topic(
    'diagnostics', '/diagnostics', 'diagnostic_msgs/msg/DiagnosticArray', 'all -> people',
    _reliable(10),
    'Standard ROS diagnostics, at 1 Hz. Metrics are compact JSON under the key `metrics`.')
CLOCK = Topic(
    'clock', '/clock', 'rosgraph_msgs/msg/Clock', 'simulation -> all', _best_effort(1),
    'ROS time for nodes with use_sim_time.')
SIMULATION_TIME = Topic(
    'simulation_time', FLEET + 'simulation/time', f'{OURS}/msg/SimulationTime',
    'simulation -> simulated fleet, clients', _best_effort(1),
    'Clock of a simulated fleet. Each message replaces the previous one.')
SIMULATION_ACK = Topic(
    'simulation_ack', FLEET + 'simulation/ack', f'{OURS}/msg/SimulationAck',
    'simulated fleet -> simulation', _best_effort(512),
    'Acknowledges simulation ticks. Repeated while time is halted, so loss costs only real time; '
    'the depth holds several ticks of every process.')
SIMULATION_CONTROL = Topic(
    'simulation_control', FLEET + 'simulation/control', f'{OURS}/msg/SimulationControl',
    'operator -> simulation', _reliable(16),
    'Simulation control: pause, resume, step, speed and reset.')
FRAME = Topic(
    'frame', FLEET + '_frames/{stream}', f'{OURS}/msg/Frame',
    'simulated fleet -> simulated fleet', _best_effort(64),
    'All messages of one process and tick, batched into one sample. Best effort, like their '
    'subscriptions. Hidden, so that tools that subscribe to everything get the plain topics.')

RMF_DOOR_REQUESTS = Topic(
    'rmf_door_requests', '/adapter_door_requests', 'rmf_door_msgs/msg/DoorRequest',
    'device -> Open-RMF', _reliable(100),
    'Begins and ends sessions with the door supervisor, which subscribes reliable.')
RMF_DOOR_HEARTBEAT = Topic(
    'rmf_door_heartbeat', '/door_supervisor_heartbeat', 'rmf_door_msgs/msg/SupervisorHeartbeat',
    'Open-RMF -> device', _best_effort(1),
    'All door sessions, in reply to each request. Best effort, to match any publisher.')
RMF_DOOR_STATES = Topic(
    'rmf_door_states', '/door_states', 'rmf_door_msgs/msg/DoorState', 'Open-RMF -> device',
    _best_effort(256), 'States of all doors of the building. Best effort, to match any adapter.')
RMF_LIFT_REQUESTS = Topic(
    'rmf_lift_requests', '/adapter_lift_requests', 'rmf_lift_msgs/msg/LiftRequest',
    'device -> Open-RMF', _latched(1),
    'Calls and releases lifts. Latched, as the lift supervisor demands; one publisher per lift, '
    'so that a restarted supervisor receives only the latest request of each.')
RMF_LIFT_STATES = Topic(
    'rmf_lift_states', '/lift_states', 'rmf_lift_msgs/msg/LiftState', 'Open-RMF -> device',
    _best_effort(256), 'States of all lifts of the building. Best effort, to match any adapter.')
RMF_FLEET_STATES = Topic(
    'rmf_fleet_states', '/fleet_states', 'rmf_fleet_msgs/msg/FleetState',
    'device, Open-RMF -> Open-RMF, device', _reliable(1),
    'Our robots with their routes, at 1 Hz, and the robots of other fleets. Subscribed best '
    'effort, to match any fleet adapter.', heard=_best_effort(100))

OF_OPEN_RMF: Tuple[Topic, ...] = (RMF_DOOR_REQUESTS, RMF_DOOR_HEARTBEAT, RMF_DOOR_STATES,
                                  RMF_LIFT_REQUESTS, RMF_LIFT_STATES, RMF_FLEET_STATES)
"""Open-RMF's own topics. Their types are optional, and they are never signed."""
OF_ACTION: Tuple[Topic, ...] = (EXECUTE_ORDER, ACTION_STEPS)
"""The action and the topic between its servers. Neither is ever signed."""
TOPICS: Tuple[Topic, ...] = tuple(
    one for one in tuple(globals().values())
    if isinstance(one, Topic) and one not in (*OF_ACTION, *OF_OPEN_RMF))
"""All others, in the order above."""

BY_KEY: Dict[str, Topic] = {topic.key: topic for topic in TOPICS}


def _shown(template: str) -> str:
    """Return a template as people write it."""
    return template.replace('{', '<').replace('}', '>')


_SHOWN_ENDS = {'anybody': 'any node', 'everybody': 'all nodes', 'all': 'all nodes',
               'people': 'monitoring tools', 'localisation': 'localization', 'laser': 'lidar',
               'base': 'mobile base', 'payload': 'payload device', 'panel': 'control panel'}


def _shown_flow(topic: Topic) -> str:
    """Return a topic's publishers and subscribers in the terms of the manual."""
    return ' -> '.join(_SHOWN_ENDS.get(end, end) for end in topic.flow.split(' -> '))


def _shown_qos(topic: Topic) -> str:
    """Return a topic's profile, and whether others need not keep to it."""
    return f'{topic.qos}' + ('; volatile publishers are accepted too'
                             if topic.is_from_others and topic.qos.latched else '')


def range_topic(name: str, is_cloud: bool = False) -> Topic:
    """Return the topic of an entry of `range_sensors`."""
    if name == SCAN.template and not is_cloud:
        return SCAN
    return replace(SCAN, key=f'{SCAN.key}:{name}', template=name,
                   type_name='sensor_msgs/msg/PointCloud2' if is_cloud else SCAN.type_name)


def markdown_table() -> str:
    """Return the table of `docs/reference/topics.md`."""
    lines = ['| Topic | Type | From, to | QoS | Why |', '|---|---|---|---|---|']
    for topic in (*TOPICS, *OF_ACTION, *OF_OPEN_RMF):
        lines.append(f'| `{_shown(topic.template)}` | `{topic.type_name}` | {_shown_flow(topic)} '
                     f'| {_shown_qos(topic)} | {topic.reason} |')
    return '\n'.join(lines) + '\n'


BEGIN, END = '<!-- table: begin -->\n', '<!-- table: end -->\n'


def with_table(page: str) -> str:
    """Return the page with the table between its two marks replaced by the current one."""
    head, rest = page.split(BEGIN)
    return head + BEGIN + markdown_table() + END + rest.split(END)[1]


def main() -> None:
    """Write the table into the page named on the command line."""
    path = sys.argv[1]
    with open(path, encoding='utf-8') as page:
        text = with_table(page.read())
    with open(path, 'w', encoding='utf-8') as page:
        page.write(text)


__all__ = ['main', 'markdown_table', 'Qos', 'range_topic', 'Topic', 'with_table',
           *(name for name in tuple(globals()) if name.isupper() and name[0] != '_')]

if __name__ == '__main__':
    main()
