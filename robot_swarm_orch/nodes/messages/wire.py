# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Messages to plain values and back: the door of the pure cores.

Reading refuses what no healthy sender says: NaN and infinities, values out of range, lists too
long, malformed ids, another site. It raises WireError; its text starts with `<Message>.<field>:`;
`Wire.hear` counts it by that start and goes on. Nothing of a refused message is used. Writing
trusts its values: they come from our own cores.

`canonical_bytes` is the encoding that signatures cover, the same one that the log uses (`codec`).
"""

from array import array
from math import inf
import struct

from builtin_interfaces.msg import Time
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.msg import (
    CommandAck, FleetLease, MovementAuthority, RaftMessage, RobotReport, RobotState, TaskCommand,
    Vow as VowMsg)
from robot_swarm_orch.nodes.messages.action_parameter_wire import read_parameters, write_parameters
from robot_swarm_orch.nodes.messages.bid_wire import BidWire
from robot_swarm_orch.nodes.messages.device_wire import DeviceWire
from robot_swarm_orch.nodes.messages.earlier_release import message_of, read_message
from robot_swarm_orch.nodes.messages.fleet_status_wire import ViewWire
from robot_swarm_orch.nodes.messages.layout import (
    between, checked, each, layout, NODE_OR_NONE, NODES, Spread, TEXT)
from robot_swarm_orch.nodes.messages.load_wire import LoadWire
from robot_swarm_orch.nodes.messages.obstacle_wire import FloorWire
from robot_swarm_orch.nodes.messages.operation_wire import OperationWire
from robot_swarm_orch.nodes.messages.order_wire import OrderWire
from robot_swarm_orch.nodes.messages.packed.fleet_bytes import (
    grant_bytes, report_bytes, sound_grant, sound_state, state_bytes)
from robot_swarm_orch.nodes.messages.packed.lease_bytes import lease_bytes, LeaseReader
from robot_swarm_orch.nodes.messages.packed.report_glance import sound
from robot_swarm_orch.nodes.messages.stop_wire import StopWire
from robot_swarm_orch.nodes.messages.wire_checks import (
    an_id, count, DURATION_S, FAST_MPS, FAST_RADPS, LIST_MAX, MASS_KG, MODES, pairs_up,
    PAYLOAD_MAX, RADIUS_M, refuse, robot_name, seconds_of, within, YAW_RAD)
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.site.versions import SiteWord
from robot_swarm_orch.types import (
    Ack, Command, Counters, Grant, Lease, Motion, Peer, Pose, Report, Vow)
from robot_swarm_orch.util import codec
from std_msgs.msg import Header


def _read_successions(wire, msg):
    pairs_up(msg, 'successions', msg.successions, msg.succession_entries)
    return tuple(zip(wire._nodes(msg, 'successions', msg.successions), msg.succession_entries))


class Wire(OrderWire, LoadWire, OperationWire, BidWire, DeviceWire, FloorWire, StopWire,
           ViewWire):
    """
    Reads and writes the messages of one site.

    `node_count`: roadmap nodes, 0 when unknown; node numbers must be below. `counters.refused`
    counts refusals, and `refusals` holds the last text of each kind. Written messages share one
    stamp, set by `set_time`; those of a leader name its group, `group_id`. States are written into
    one message, again and again, because making one costs more than sending it: publish it before
    the next is written. Other messages follow a `layout.layout`, unless they are read very often.
    """

    def __init__(self, site_id: str, node_count: int = 0, map_frame: str = 'map'):
        """Remember the site; every message of another one is refused."""
        self.site_id = site_id
        self.group_id = 0
        self.counters = Counters()
        self.refusals = {}  # kind of refusal -> the last text
        self.refused = ''
        self._node_limit = node_count or 1 << 31
        self._stamp, self._lease_reader = Time(), LeaseReader()
        self._header = Header(stamp=self._stamp, frame_id=map_frame)
        self._state = RobotState(header=self._header, site_id=site_id)

    def grow(self, node_count: int) -> None:
        """Take more nodes than before: the site has changed."""
        self._node_limit = max(self._node_limit, node_count)

    def set_time(self, ros_time_ns: int) -> None:
        """Set the stamp of all messages written from now on [ns, ROS time]."""
        self._stamp.sec, self._stamp.nanosec = divmod(ros_time_ns, 1_000_000_000)

    def header(self, frame_id: str) -> Header:
        """Return a header of another frame that shares the stamp."""
        return Header(stamp=self._stamp, frame_id=frame_id)

    def hear(self, read, msg, *more):
        """
        Return what `read(msg, *more)` makes of a message, or None when it is refused.

        `refused` is then why the last one was refused, '' if it was not.
        """
        self.refused = ''
        try:
            return read(msg, *more)
        except WireError as error:
            text = str(error)
            kind = text.split(':', 1)[0]
            self.counters.refuse(kind)
            self.refusals[kind] = self.refused = text
            return None

    def hear_all(self, read, messages) -> tuple:
        """Return what `hear` makes of each message, without those that are refused."""
        values = [self.hear(read, msg) for msg in messages]
        return tuple([value for value in values if value is not None])

    def _site(self, msg):
        if msg.site_id != self.site_id:
            refuse(msg, 'site_id', f'{msg.site_id[:80]!r} is not this site, {self.site_id!r}')

    # -- robots: report and state ---------------------------------------------------------------

    write_report, read_report = layout(
        Report, RobotReport, held=NODES, wanted=NODES, heir_of=NODES, followed=NODES,
        goal=NODE_OR_NONE, pose=Spread(lambda wire, msg: wire._pose(msg), lambda pose: {
            'x': pose.x_m, 'y': pose.y_m, 'yaw': pose.yaw_rad}),
        speed_mps=between(-FAST_MPS, FAST_MPS), errors=each(TEXT, 32, 'errors'),
        load_mass_kg=between(-MASS_KG, MASS_KG, may_be_nan=True),
        battery=between(0.0, 1.0, may_be_nan=True), pose_error_m=between(0.0, FAR_M),
        footprint_radius_m=between(0.0, RADIUS_M))

    def report_to_send(self, value: Report):
        """Return a report for a publisher: its bytes, or else its message."""
        return report_bytes(self._header, self.site_id, value) or self.write_report(value)

    def read_report_bytes(self, data: bytes):
        """Return the Report of a serialized message."""
        report = sound(data, self.site_id, self._node_limit)
        if report is not None:
            return report
        try:
            msg = message_of(data, RobotReport)
        except RuntimeError as error:
            raise WireError(f'RobotReport.bytes: {error}') from error
        return self.read_report(msg)

    def _pose(self, msg):
        """Return the pose of a report or state."""
        x_m, y_m, yaw_rad = msg.x, msg.y, msg.yaw
        if not (-FAR_M <= x_m <= FAR_M and -FAR_M <= y_m <= FAR_M):
            refuse(msg, 'x', f'({x_m}, {y_m}) is not a position within {FAR_M:.0f} m')
        if not -YAW_RAD <= yaw_rad <= YAW_RAD:
            refuse(msg, 'yaw', f'{yaw_rad} must be between -pi and pi')
        return Pose(x_m, y_m, yaw_rad)

    def write_state(self, value: Peer) -> RobotState:
        """Return the message that tells neighbours of a robot, valid until the next is written."""
        msg = self._state
        msg.robot_id = value.robot
        msg.boot_id = value.boot_id
        msg.seq = value.seq
        msg.mode = int(value.mode)
        pose, motion = value.pose, value.motion
        msg.x, msg.y, msg.yaw = pose.x_m, pose.y_m, pose.yaw_rad
        msg.speed, msg.yaw_rate = motion.speed_mps, motion.yaw_rate_radps
        msg.pose_error = value.pose_error_m
        msg.footprint_radius = value.footprint_radius_m
        msg.held = value.held
        msg.carrying = value.carrying
        msg.roster = value.roster
        msg.vows = [VowMsg(node=vow.node, entry=vow.entry, to=vow.to, along=vow.along_m)
                    for vow in value.vows]
        return msg

    def state_to_send(self, value: Peer):
        """Return a robot's state for a publisher: its bytes, or else its message."""
        return state_bytes(self._header, self.site_id, value) or self.write_state(value)

    def read_state_bytes(self, data: bytes, heard_s: float) -> Peer:
        """Return what `read_state` does, of a serialized message."""
        return (sound_state(data, self.site_id, self._node_limit, heard_s)
                or self.read_state(read_message(data, RobotState), heard_s))

    def read_state(self, msg: RobotState, heard_s: float) -> Peer:
        """Return what a neighbour says, heard at `heard_s` on the own steady clock."""
        self._site(msg)
        mode = MODES.get(msg.mode)
        if mode is None:
            refuse(msg, 'mode', f'unknown value {msg.mode}')
        motion = Motion(within(msg, 'speed', msg.speed, -FAST_MPS, FAST_MPS),
                        within(msg, 'yaw_rate', msg.yaw_rate, -FAST_RADPS, FAST_RADPS))
        return Peer(
            robot_name(msg, msg.robot_id), msg.boot_id, count(msg, 'seq', msg.seq), mode,
            self._pose(msg), motion,
            within(msg, 'footprint_radius', msg.footprint_radius, 0.0, RADIUS_M),
            self._nodes(msg, 'held', msg.held), heard_s, msg.carrying,
            within(msg, 'pose_error', msg.pose_error, 0.0, FAR_M),
            seconds_of(msg.header.stamp) if msg.roster else 0.0,
            count(msg, 'roster', msg.roster), self._vows(msg) if msg.vows else ())

    def _vows(self, msg):
        """Return what a robot tells its heirs."""
        self._nodes(msg, 'vows', [node for vow in msg.vows for node in (vow.node, vow.to)])
        return tuple(Vow(vow.node, count(msg, 'vows', vow.entry), vow.to,
                         within(msg, 'vows', vow.along, 0.0, inf)) for vow in msg.vows)

    # -- the leader's words ---------------------------------------------------------------------

    def write_lease(self, value: Lease) -> FleetLease:
        """Return the message of a lease."""
        return FleetLease(
            header=self._header, site_id=self.site_id, term=value.term,
            leader_id=value.leader_id, seq=value.seq, duration=float(value.duration_s),
            robots=[robot for robot, _ in value.heard],
            heard_seqs=array('Q', [seq for _, seq in value.heard]),
            report_period=float(value.report_period_s), group_id=self.group_id,
            open_nodes=value.open_nodes)

    def lease_to_send(self, value: Lease) -> bytes:
        """Return a lease for a publisher."""
        return lease_bytes(self._header, self.site_id, self.group_id, value)

    def lease_messages(self, inbox) -> tuple:
        """Return the new messages of a subscription to leases, for `read_lease`."""
        return self.hear_all(self._lease_reader.fields, inbox.all_raw())

    def read_lease(self, msg: FleetLease) -> Lease:
        """Return a lease with all pairs of robot and newest report heard."""
        self._site(msg)
        if len(msg.robots) != len(msg.heard_seqs) or len(msg.robots) > LIST_MAX:
            refuse(msg, 'robots', f'{len(msg.robots)} robots and {len(msg.heard_seqs)} sequence '
                   f'numbers; the counts must match and be at most {LIST_MAX}')
        return Lease(
            count(msg, 'term', msg.term), an_id(msg, 'leader_id', msg.leader_id),
            count(msg, 'seq', msg.seq),
            within(msg, 'duration', msg.duration, 0.0, DURATION_S),
            tuple(zip(msg.robots, msg.heard_seqs)),
            within(msg, 'report_period', msg.report_period, 0.0, DURATION_S),
            count(msg, 'group_id', msg.group_id),
            self._nodes(msg, 'open_nodes', msg.open_nodes))

    write_grant, read_grant = layout(
        Grant, MovementAuthority, nodes=NODES, advice=NODE_OR_NONE, advice_route=NODES,
        commit_index=checked(count)._replace(name='seq'),
        successions=Spread(_read_successions, lambda pairs: {
            'successions': [node for node, _ in pairs],
            'succession_entries': [entry for _, entry in pairs]}))

    def grant_to_send(self, value: Grant):
        """Return a movement authority for a publisher: its bytes, or else its message."""
        return (grant_bytes(self._header, self.site_id, self.group_id, value)
                or self.write_grant(value))

    def read_grant_bytes(self, data: bytes) -> Grant:
        """Return what `read_grant` does, of a serialized message."""
        return (sound_grant(data, self.site_id, self._node_limit)
                or self.read_grant(read_message(data, MovementAuthority)))

    write_command, read_command = layout(
        Command, TaskCommand, ttl_s=between(0.0, DURATION_S), node=NODE_OR_NONE,
        parameters=checked(read_parameters, write=write_parameters))
    write_ack, read_ack = layout(Ack, CommandAck)

    # -- consensus ------------------------------------------------------------------------------

    def write_raft(self, message, cluster_id: str, group_id: int = 0) -> RaftMessage:
        """Return the envelope of a consensus message; group_id: of the sender's log."""
        from robot_swarm_orch.raft import encode  # late: robots load no consensus
        return RaftMessage(site_id=self.site_id, cluster_id=cluster_id, sender=message.sender,
                           to=message.to, version=RaftMessage.VERSION, payload=encode(message),
                           group_id=group_id)

    def write_site(self, value: SiteWord, cluster_id: str, sender: str) -> RaftMessage:
        """Return the message of the site that the fleet has."""
        return RaftMessage(site_id=self.site_id, cluster_id=cluster_id, sender=sender,
                           version=RaftMessage.VERSION, payload=codec.pack(value),
                           group_id=self.group_id)

    def read_site(self, msg: RaftMessage) -> SiteWord:
        """Return the site that the fleet has; from then on its nodes are known here."""
        self._site(msg)
        word = codec.unpack(bytes(msg.payload))
        if not isinstance(word, SiteWord):
            refuse(msg, 'payload', 'it contains no site')
        self.grow(max(drawing.count for drawing in (word.now, word.coming) if drawing))
        return word

    def check_envelope(self, msg: RaftMessage, cluster_id: str) -> None:
        """Refuse words of another site or cluster, and of a release that speaks otherwise."""
        self._site(msg)
        if msg.cluster_id != cluster_id:
            refuse(msg, 'cluster_id', f'{msg.sender[:80]!r} of cluster {msg.cluster_id[:80]!r} '
                   f'publishes on this site, whose cluster is {cluster_id!r}: two fleets share a '
                   'site_id; change one of them')
        if msg.version != RaftMessage.VERSION:
            refuse(msg, 'version', f'{msg.sender[:80]!r} uses protocol version {msg.version}, '
                   f'this release uses version {RaftMessage.VERSION}: install the same release '
                   'everywhere')

    def read_raft(self, msg: RaftMessage, cluster_id: str):
        """Return the consensus message in an envelope."""
        from robot_swarm_orch.raft import decode, MalformedMessage
        self.check_envelope(msg, cluster_id)
        if len(msg.payload) > PAYLOAD_MAX:
            refuse(msg, 'payload', f'{len(msg.payload)} bytes; at most {PAYLOAD_MAX} are allowed')
        try:
            message = decode(bytes(msg.payload))
        except MalformedMessage as error:
            raise WireError(f'RaftMessage.payload: from {msg.sender[:80]!r}: {error}') from error
        if (message.sender, message.to) != (msg.sender, msg.to):
            refuse(msg, 'sender', f'the envelope is from {msg.sender[:80]!r} to {msg.to[:80]!r}, '
                   f'but the payload is from {message.sender!r} to {message.to!r}')
        return message


_SINGLE = struct.Struct('<f')


def canonical_bytes(msg) -> bytes:
    """
    Return the bytes that a signature covers: all of a message but `key_id` and `signature`.

    They are the log's own encoding (`codec.pack`) of the tuple (type name, field, ...), fields in
    the order of the .msg file, messages inside as tuples of their own. A float32 counts with the
    value that it has after its journey, so sender and receiver get equal bytes.
    """
    return codec.pack(_plain(msg))


def _plain(msg) -> tuple:
    """Return a message as nested tuples."""
    fields = msg.get_fields_and_field_types()
    return (type(msg).__name__, *(_plain_field(getattr(msg, name), kind)
                                  for name, kind in fields.items()
                                  if name not in ('key_id', 'signature')))


def _plain_field(value, kind: str):
    """Return one field as canonical values."""
    if kind.startswith('sequence<'):
        inner = kind[len('sequence<'):-1].split(',')[0]
        return tuple(_plain_field(item, inner) for item in value)
    if kind == 'float':
        return _SINGLE.unpack(_SINGLE.pack(value))[0]
    if '/' in kind:
        return _plain(value)
    return value
