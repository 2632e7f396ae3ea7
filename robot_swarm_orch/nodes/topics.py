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

__all__ = [
    'ALARM', 'AUTHORITY', 'BATTERY_STATE', 'BEGIN', 'BID', 'BY_KEY', 'CALL_FOR_BIDS', 'CLOCK',
    'CMD_VEL', 'COMMAND', 'COMMAND_ACK', 'DETECTIONS', 'DEVICE_REQUEST', 'DEVICE_STATE',
    'DIAGNOSTICS', 'EMERGENCY_STOP', 'END', 'FIND_LOADS', 'FIND_ORDERS', 'FLEET', 'FLEET_STATUS',
    'FLEET_STOPS', 'FLOOR_NEWS', 'FRAME', 'GET_GROUP', 'GET_LOG', 'GET_ORDER', 'GET_REPORT',
    'IMAGE', 'INITIAL_POSE', 'LEASE', 'LEVEL', 'LIST_ORDERS', 'LOAD_COMMAND', 'LOAD_STATE',
    'LOOK_ANSWER', 'LOOK_REQUEST', 'main', 'MANUAL', 'MAP', 'markdown_table', 'MARKERS', 'MODELS',
    'NEW_ESTIMATE', 'ODOM', 'OF_ROBOT', 'OPERATE', 'ORDER', 'ORDER_NEWS', 'ORDERS', 'OURS', 'POSE',
    'PRESENCE', 'Qos', 'RAFT', 'ROADMAP', 'ROBOT_REPORT', 'ROBOT_STATE', 'ROBOT_STOP',
    'ROBOT_STOPS', 'SAFETY_STATE', 'SCAN', 'SIMULATION_ACK', 'SIMULATION_CONTROL',
    'SIMULATION_TIME', 'SITE', 'SUBMIT_ORDER', 'TASK_STATUS', 'TF', 'Topic', 'TOPICS',
    'with_table']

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

RAFT = Topic(
    'raft', FLEET + 'raft/{coordinator}', f'{OURS}/msg/RaftMessage', 'coordinator -> coordinator',
    _reliable(256),
    'Consensus survives loss, but each lost append costs a heartbeat; volatile, because a '
    'restarted coordinator must not hear old votes; one for each receiver, because a word wakes '
    'all who listen.')
PRESENCE = Topic(
    'presence', FLEET + 'presence', f'{OURS}/msg/RaftMessage', 'coordinator -> coordinators',
    _best_effort(64),
    'Five times a second, so a lost one is harmless; no two processes take one place.')
LEASE = Topic(
    'lease', FLEET + 'lease', f'{OURS}/msg/FleetLease', 'leader -> robots', _best_effort(8),
    'A late word is worth nothing and the next comes in 50 ms; 8 deep, so that a deposed '
    "leader's word cannot push out its successor's.")
ROBOT_REPORT = Topic(
    'robot_report', FLEET + 'robot_report', f'{OURS}/msg/RobotReport', 'robot -> coordinators',
    _best_effort(256),
    'Whole state, at once when it changed: losing one is harmless. Heard 2048 deep: two words of '
    'each of a thousand robots between two readings.', heard=_best_effort(2048))
AUTHORITY = Topic(
    'authority', OF_ROBOT + 'authority', f'{OURS}/msg/MovementAuthority', 'leader -> robot',
    _best_effort(4),
    'States what the log holds and is repeated until the robot shows it, so a retransmitted old '
    'one would only cost time.')
COMMAND = Topic(
    'command', OF_ROBOT + 'command', f'{OURS}/msg/TaskCommand', 'leader -> robot', _reliable(8),
    'One step a robot is open at a time; repeated until acknowledged, with a time to live.')
COMMAND_ACK = Topic(
    'command_ack', FLEET + 'command_ack', f'{OURS}/msg/CommandAck', 'robot -> coordinators',
    _reliable(256),
    'The saga waits for it; deep enough for one answer of every robot between two readings.')
ROBOT_STATE = Topic(
    'robot_state', FLEET + 'zone/{zone}/robot_state', f'{OURS}/msg/RobotState',
    'robot -> robots of the zone', _best_effort(256),
    'Whole state at up to 10 Hz for whoever is near; read once a tick, so deep enough for a full '
    'zone.')
FLOOR_NEWS = Topic(
    'floor_news', FLEET + 'floor_news', f'{OURS}/msg/FloorNews', 'robots -> robots',
    _best_effort(256), 'Said several times when something is new, so that loss does not matter; '
    'deep enough for a fleet that answers a newcomer.')
MODELS = Topic(
    'models', FLEET + 'models', 'std_msgs/msg/String', 'robots -> robots', _latched(1),
    'Which model of their cameras is rolled out, and how robots do with it, as JSON; latched, so '
    'that whoever comes knows it. Heard 256 deep: one word of each process.',
    heard=_latched(256))
LOOK_REQUEST = Topic(
    'look_request', FLEET + 'look_request', f'{OURS}/msg/LookRequest', 'robot -> perception',
    _best_effort(64),
    'Pictures that a robot is unsure of; a late answer is worth nothing, so none is sent again.')
LOOK_ANSWER = Topic(
    'look_answer', OF_ROBOT + 'look_answer', f'{OURS}/msg/Detections', 'perception -> robot',
    _best_effort(4), 'Only the answer to the last question counts, and the robot does without.')
CALL_FOR_BIDS = Topic(
    'call_for_bids', FLEET + 'call_for_bids', f'{OURS}/msg/CallForBids', 'leader -> robots',
    _best_effort(2),
    'The next call comes soon, and the leader does without bids; only while orders wait.')
BID = Topic(
    'bid', FLEET + 'bid', f'{OURS}/msg/Bid', 'robot -> coordinators', _best_effort(256),
    'Worth nothing once it is late; deep enough for one answer of every robot that is asked.')
DEVICE_REQUEST = Topic(
    'device_request', FLEET + 'device_request', f'{OURS}/msg/DeviceRequest', 'leader -> doors',
    _reliable(64), 'What doors on the way are asked for, five times a second; reliable, since '
    'subscriptions of others ask for that by default.')
DEVICE_STATE = Topic(
    'device_state', FLEET + 'device_state', f'{OURS}/msg/DeviceState', 'door -> coordinators',
    _reliable(64), 'At once when it changed, and in answer to each request; heard best effort, so '
    'from every publisher.', heard=_best_effort(64))
ORDER = Topic(
    'order', FLEET + 'order', f'{OURS}/msg/TaskOrder', 'client -> leader', _reliable(1000),
    'A burst of 1,000 orders must fit; an order is repeated until a TaskStatus names it.')
ORDERS = Topic(
    'orders', FLEET + 'orders', f'{OURS}/msg/OrderBatch', 'client -> leader', _reliable(100),
    'Many orders in one message, and those that have to do with others or with time; as order.')
TASK_STATUS = Topic(
    'task_status', FLEET + 'task_status', f'{OURS}/msg/TaskStatus', 'leader -> clients',
    _reliable(1000),
    'Clients count on it; whoever missed one asks by sending the order again.')
ORDER_NEWS = Topic(
    'order_news', FLEET + 'order_news', f'{OURS}/msg/OrderNews', 'leader -> gateways',
    _reliable(1000),
    'As task_status, with what the orders ask for; said only while somebody listens.')
FLEET_STATUS = Topic(
    'status', FLEET + 'status', f'{OURS}/msg/FleetStatus', 'leader -> everybody', _latched(1),
    'Latched, so that a screen or a starting robot sees the fleet at once.')
SITE = Topic(
    'site', FLEET + 'site', f'{OURS}/msg/RaftMessage', 'leader -> everybody', _latched(1),
    'Which version of the site is in force, and which one comes; latched, so that whoever starts '
    'gets the site from the fleet.')
EMERGENCY_STOP = Topic(
    'emergency_stop', FLEET + 'emergency_stop', f'{OURS}/msg/EmergencyStop',
    'operator -> robots', _latched(16),
    'Stops and releases of all robots. Coordinators subscribe too; whoever receives a stop relays '
    "it. 16 deep, so that one source cannot push out another's message.")
ROBOT_STOPS = Topic(
    'robot_stops', FLEET + 'robot_stops', f'{OURS}/msg/StopState', 'robots -> everybody',
    _reliable(16),
    'The stops that robots keep: three times after a change, then each second while there are '
    'any. Relays fleet stops without a leader, and tells clients what to name in a release. '
    'Received best effort, since it is repeated.', heard=_best_effort(1024))
FLEET_STOPS = Topic(
    'fleet_stops', FLEET + 'fleet_stops', f'{OURS}/msg/StopState', 'coordinators -> everybody',
    _latched(1),
    'The fleet stops that a coordinator keeps, and those that were released. Latched for robots '
    'that start later; received 32 deep, since every coordinator publishes.', heard=_latched(32))
ALARM = Topic(
    'alarm', FLEET + 'alarm', 'std_msgs/msg/String', 'anybody -> coordinators', _reliable(16),
    'Raises an alarm, and says where; all coordinators remember it until it is in the log. No '
    'message ends one. Heard best effort, so from every publisher.', heard=_best_effort(16))
SUBMIT_ORDER = Topic(
    'submit_order', FLEET + 'submit_order', f'{OURS}/srv/SubmitOrder', 'client -> leader',
    _reliable(10), 'Service: answers once the order is on disk on a majority; only a leader '
    'answers, so call again with the same order_id after a timeout.')
OPERATE = Topic(
    'operate', FLEET + 'operate', f'{OURS}/srv/Operate', 'operator -> leader', _reliable(10),
    'Service: acts of people on orders, robots, ways, places and coordinators; answers once the '
    'act is in the log.')

GET_ORDER = Topic(
    'get_order', FLEET + 'get_order', f'{OURS}/srv/GetOrder', 'client -> leader', _reliable(10),
    'Service: one order with its history; only a leader answers, once a majority has confirmed '
    'that it leads.')
LIST_ORDERS = Topic(
    'list_orders', FLEET + 'list_orders', f'{OURS}/srv/ListOrders', 'client -> leader',
    _reliable(10), 'Service: orders by id, a page at a time; as get_order.')
GET_GROUP = Topic(
    'get_group', FLEET + 'get_group', f'{OURS}/srv/GetGroup', 'client -> leader', _reliable(10),
    'Service: how the orders of a group do, and what an order has to do with others; as '
    'get_order.')
GET_LOG = Topic(
    'get_log', FLEET + 'get_log', f'{OURS}/srv/GetLog', 'client -> leader', _reliable(10),
    "Service: a page of the leader's event log; as get_order.")
GET_REPORT = Topic(
    'get_report', FLEET + 'get_report', f'{OURS}/srv/GetReport', 'client -> leader',
    _reliable(10), 'Service: what the fleet did, summed up for each hour of the last 400 days; '
    'only a leader answers.')
FIND_ORDERS = Topic(
    'find_orders', FLEET + 'find_orders', f'{OURS}/srv/FindOrders', 'client -> leader',
    _reliable(10), 'Service: orders by what they are about, a page at a time; as get_order.')
FIND_LOADS = Topic(
    'find_loads', FLEET + 'find_loads', f'{OURS}/srv/FindLoads', 'client -> coordinators',
    _reliable(10), 'Service: where loads are; those answer that do not lead, the first counts.')

ODOM = Topic(
    'odom', 'odom', 'nav_msgs/msg/Odometry', 'base -> edge', _best_effort(1),
    'Only the newest counts; best effort hears reliable publishers too.')
POSE = Topic(
    'pose', 'pose', 'geometry_msgs/msg/PoseWithCovarianceStamped', 'localisation -> edge',
    _best_effort(4), 'The map pose when pose_source is `pose`, its error alone when it is `tf`; '
    'remap to amcl_pose for AMCL.')
INITIAL_POSE = Topic(
    'initial_pose', 'initialpose', 'geometry_msgs/msg/PoseWithCovarianceStamped',
    'edge -> localisation', _reliable(1), 'Where a master control says that the robot is '
    '(VDA 5050), or a lift has taken it; the name and type that AMCL hears.')
NEW_ESTIMATE = Topic(
    'new_estimate', 'request_nomotion_update', 'std_srvs/srv/Empty', 'edge -> localisation',
    _reliable(10), 'Service of AMCL, which says nothing new while a robot stands: called when the '
    'pose is not known well enough to drive.')
LEVEL = Topic(
    'level', 'level', 'std_msgs/msg/String', 'edge -> localisation', _latched(1),
    'On sites with lifts, the level whose map the robot is on now. Latched, so that a '
    'localisation that starts knows it.')
SCAN = Topic(
    'scan', 'scan', 'sensor_msgs/msg/LaserScan', 'laser -> edge', _best_effort(1),
    'Sensor data: only the newest counts.')
IMAGE = Topic(
    'image', 'camera/image_raw', 'sensor_msgs/msg/Image', 'camera -> edge', _best_effort(1),
    'Sensor data: only the newest counts. Read with `camera: true`; rgb8, bgr8, mono8, rgba8 or '
    'bgra8.')
BATTERY_STATE = Topic(
    'battery_state', 'battery_state', 'sensor_msgs/msg/BatteryState', 'base -> edge',
    _best_effort(1), 'Slow whole state: only the newest counts.')
CMD_VEL = Topic(
    'cmd_vel', 'cmd_vel', 'geometry_msgs/msg/TwistStamped', 'edge -> base', _reliable(1),
    'Reliable matches both kinds of subscription; 1 deep, so that an old speed is never driven. '
    'The simulated base hears it best effort. geometry_msgs/msg/Twist with cmd_vel_stamped: '
    'false.',
    heard=_best_effort(1))
LOAD_COMMAND = Topic(
    'load_command', 'load_command', f'{OURS}/msg/LoadCommand', 'edge -> payload', _reliable(4),
    'Repeated until load_state names the action.')
LOAD_STATE = Topic(
    'load_state', 'load_state', f'{OURS}/msg/LoadState', 'payload -> edge', _latched(1),
    'Latched: after a reboot it decides at once whether a pick took place.')
SAFETY_STATE = Topic(
    'safety_state', 'safety_state', f'{OURS}/msg/SafetyState', 'edge -> people', _latched(1),
    'Sent when it changes, so whoever looks later must get the last one.')
DETECTIONS = Topic(
    'detections', 'detections', f'{OURS}/msg/Detections', 'edge -> people', _reliable(4),
    'What the camera saw, image by image; reliable, since that is what subscriptions of others '
    'ask for by default.')
ROBOT_STOP = Topic(
    'robot_stop', 'emergency_stop', f'{OURS}/msg/EmergencyStop', 'operator -> edge', _latched(16),
    'As the fleet-wide stop, for one robot.')
MANUAL = Topic(
    'manual', 'manual', 'std_msgs/msg/Bool', 'panel -> edge', _latched(1),
    'true: a person drives the robot, by joystick or its own panel; false: it drives by itself. '
    'Latched, so that a robot that starts knows it.')

MARKERS = Topic(
    'markers', FLEET + 'markers', 'visualization_msgs/msg/MarkerArray', 'viz -> RViz, Foxglove',
    _reliable(1),
    'The whole fleet 5 times a second while somebody listens; reliable, since RViz asks for that, '
    'and 1 deep: only the newest counts.')
ROADMAP = Topic(
    'roadmap', FLEET + 'roadmap', 'visualization_msgs/msg/MarkerArray', 'viz -> RViz, Foxglove',
    _latched(1), 'Streets and places, said once; latched for viewers that start later.')
MAP = Topic(
    'map', FLEET + 'map', 'nav_msgs/msg/OccupancyGrid', 'viz -> RViz, Foxglove', _latched(1),
    'Racks and free streets, said once; latched, as maps are everywhere in ROS.')
TF = Topic(
    'tf', '/tf', 'tf2_msgs/msg/TFMessage', 'viz -> all', _reliable(100),
    "Robots' poses with publish_tf: true, for simulated fleets; ROS's own profile for it.")

DIAGNOSTICS = Topic(
    'diagnostics', '/diagnostics', 'diagnostic_msgs/msg/DiagnosticArray', 'all -> people',
    _reliable(10), "ROS's own place for health, 1 Hz; figures as compact JSON under `metrics`.")
CLOCK = Topic(
    'clock', '/clock', 'rosgraph_msgs/msg/Clock', 'simulation -> all', _best_effort(1),
    'ROS time for nodes with use_sim_time.')
SIMULATION_TIME = Topic(
    'simulation_time', FLEET + 'simulation/time', f'{OURS}/msg/SimulationTime',
    'simulation -> simulated fleet, clients', _best_effort(1),
    'The clock of a simulated fleet; each message replaces the one before.')
SIMULATION_ACK = Topic(
    'simulation_ack', FLEET + 'simulation/ack', f'{OURS}/msg/SimulationAck',
    'simulated fleet -> simulation', _best_effort(512),
    'Repeated while time stands still, so loss costs real time only; deep enough for several '
    'ticks of every process.')
SIMULATION_CONTROL = Topic(
    'simulation_control', FLEET + 'simulation/control', f'{OURS}/msg/SimulationControl',
    'operator -> simulation', _reliable(16), 'Pause, resume, step, speed and reset.')
FRAME = Topic(
    'frame', FLEET + '_frames/{stream}', f'{OURS}/msg/Frame',
    'simulated fleet -> simulated fleet', _best_effort(64),
    "One process's messages of one tick as one sample; best effort, as their subscriptions are. "
    'Hidden, so that tools that subscribe to everything get the plain topics.')

TOPICS: Tuple[Topic, ...] = (
    RAFT, PRESENCE, LEASE, ROBOT_REPORT, AUTHORITY, COMMAND, COMMAND_ACK, ROBOT_STATE,
    FLOOR_NEWS, MODELS, LOOK_REQUEST, LOOK_ANSWER, CALL_FOR_BIDS, BID, DEVICE_REQUEST,
    DEVICE_STATE, ORDER, ORDERS, TASK_STATUS, ORDER_NEWS, FLEET_STATUS, SITE, EMERGENCY_STOP,
    ROBOT_STOPS, FLEET_STOPS, ALARM,
    SUBMIT_ORDER, OPERATE, GET_ORDER, LIST_ORDERS, GET_GROUP, GET_LOG, GET_REPORT, FIND_ORDERS,
    FIND_LOADS, ODOM, POSE, INITIAL_POSE, NEW_ESTIMATE, LEVEL, SCAN, IMAGE, BATTERY_STATE,
    CMD_VEL, LOAD_COMMAND, LOAD_STATE, SAFETY_STATE, DETECTIONS, ROBOT_STOP, MANUAL, MARKERS,
    ROADMAP, MAP, TF, DIAGNOSTICS, CLOCK, SIMULATION_TIME, SIMULATION_ACK, SIMULATION_CONTROL,
    FRAME)
BY_KEY: Dict[str, Topic] = {topic.key: topic for topic in TOPICS}


def _shown(template: str) -> str:
    """Return a template as people write it."""
    return template.replace('{', '<').replace('}', '>')


def _shown_qos(topic: Topic) -> str:
    """Return a topic's profile, and whether others need not keep to it."""
    return f'{topic.qos}' + ('; volatile ones are heard too'
                             if topic.is_from_others and topic.qos.latched else '')


def markdown_table() -> str:
    """Return the table of `docs/reference/topics.md`."""
    lines = ['| Topic | Type | From, to | QoS | Why |', '|---|---|---|---|---|']
    for topic in TOPICS:
        lines.append(f'| `{_shown(topic.template)}` | `{topic.type_name}` | {topic.flow} '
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


if __name__ == '__main__':
    main()
