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

from math import inf
import struct
from typing import Any, Callable

from builtin_interfaces.msg import Time
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.msg import (
    CommandAck, FleetLease, MovementAuthority, RaftMessage, RobotReport, RobotState, TaskCommand,
    Vow as VowMsg)
from robot_swarm_orch.nodes.messages.action_parameter_wire import read_parameters, write_parameters
from robot_swarm_orch.nodes.messages.bid_wire import BidWire
from robot_swarm_orch.nodes.messages.device_wire import DeviceWire
from robot_swarm_orch.nodes.messages.fleet_status_wire import ViewWire
from robot_swarm_orch.nodes.messages.layout import (
    AS_IS, between, checked, Columns, COUNT, each, GIVEN, layout, nested, NODE, NODE_OR_NONE,
    NODES, packed_layout, Part, Spread, TEXT)
from robot_swarm_orch.nodes.messages.load_wire import LoadWire
from robot_swarm_orch.nodes.messages.obstacle_wire import FloorWire
from robot_swarm_orch.nodes.messages.operation_wire import OperationWire
from robot_swarm_orch.nodes.messages.order_wire import OrderWire
from robot_swarm_orch.nodes.messages.packed.codec import fields_of
from robot_swarm_orch.nodes.messages.stop_wire import StopWire
from robot_swarm_orch.nodes.messages.wire_checks import (
    at_most, DURATION_S, FAST_MPS, FAST_RADPS, LIST_MAX, MASS_KG, NODES_MAX, PAYLOAD_MAX, RADIUS_M,
    refuse, seconds_of, YAW_RAD)
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.site.versions import SiteWord
from robot_swarm_orch.types import (
    Ack, Command, Counters, Grant, Lease, Motion, Peer, Pose, Report, Vow)
from robot_swarm_orch.util import codec
from std_msgs.msg import Header

_FAR = between(-FAR_M, FAR_M)
_POSE = Part(Pose, {'x_m': _FAR, 'y_m': _FAR, 'yaw_rad': between(-YAW_RAD, YAW_RAD)})
_SPEED, _DURATION = between(-FAST_MPS, FAST_MPS), between(0.0, DURATION_S)
_FOOTPRINT = {'held': NODES, 'pose': _POSE, 'pose_error_m': between(0.0, FAR_M),
              'footprint_radius_m': between(0.0, RADIUS_M)}
_VOW = nested(Vow, VowMsg, node=NODE, to=NODE, along_m=between(0.0, inf))._replace(pack=tuple)


class Wire(OrderWire, LoadWire, OperationWire, BidWire, DeviceWire, FloorWire, StopWire,
           ViewWire):
    """
    Reads and writes the messages of one site.

    `node_count`: roadmap nodes, 0 when unknown; node numbers must be below. `counters.refused`
    counts refusals, and `refusals` holds the last text of each kind. Written messages share one
    stamp, set by `set_time`; those of a leader name its group, `group_id`. The frequent
    messages have a `layout.packed_layout`: `*_to_send` returns their bytes.
    """

    def __init__(self, site_id: str, node_count: int = 0, map_frame: str = 'map'):
        """Remember the site; every message of another one is refused."""
        self.site_id = site_id
        self.group_id = 0
        self.counters = Counters()
        self.refusals = {}  # kind of refusal -> the last text
        self.refused = ''
        self._node_limit = node_count or 1 << 31
        self._stamp = Time()
        self._header = Header(stamp=self._stamp, frame_id=map_frame)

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
            kind, colon, _ = text.partition(':')
            if not colon or ' ' in kind:  # it names no field, and may quote the message
                kind = f'{type(msg).__name__}.payload'
            self.counters.refuse(kind)
            self.refusals[kind] = self.refused = text
            return None

    def hear_all(self, read, messages) -> tuple:
        """Return what `hear` makes of each message, without those that are refused."""
        values = [self.hear(read, msg) for msg in messages]
        return tuple([value for value in values if value is not None])

    def hear_newest(self, read: Callable[[Any], Any], inbox: Any) -> Any:
        """Return what `hear` makes of the newest message of a subscription; None without one."""
        msg = inbox.newest()
        return None if msg is None else self.hear(read, msg)

    def _site(self, msg):
        if msg.site_id != self.site_id:
            refuse(msg, 'site_id', f'{msg.site_id[:80]!r} is not this site, {self.site_id!r}')

    # -- robots: report and state ---------------------------------------------------------------

    write_report, read_report, report_to_send, read_report_bytes = packed_layout(
        Report, RobotReport, **_FOOTPRINT, wanted=NODES, heir_of=NODES, followed=NODES,
        passing_nodes=NODES,
        goal=NODE_OR_NONE, speed_mps=_SPEED, errors=each(TEXT, 32, 'errors'),
        load_mass_kg=between(-MASS_KG, MASS_KG, may_be_nan=True),
        battery=between(0.0, 1.0, may_be_nan=True))

    # `heard_s`, the second argument of the readers, is on the own steady clock.
    write_state, read_state, state_to_send, read_state_bytes = packed_layout(
        Peer, RobotState, **_FOOTPRINT, heard_s=GIVEN, vows=each(_VOW, NODES_MAX // 2, 'vows'),
        standstill_s=_DURATION,
        motion=Part(Motion, {'speed_mps': _SPEED,
                             'yaw_rate_radps': between(-FAST_RADPS, FAST_RADPS)}),
        sent_s=Spread(lambda wire, msg: seconds_of(msg.header.stamp) if msg.roster else 0.0))

    # -- the leader's words ---------------------------------------------------------------------

    write_lease, read_lease, lease_to_send, read_lease_bytes = packed_layout(
        Lease, FleetLease, duration_s=_DURATION, report_period_s=_DURATION, open_nodes=NODES,
        heard=Columns({'robots': each(AS_IS, LIST_MAX, 'robots'), 'heard_seqs': AS_IS}))

    def lease_messages(self, inbox) -> tuple:
        """Return the new messages of a subscription to leases, for `read_lease`."""
        return self.hear_all(lambda data: fields_of(data, FleetLease), inbox.all_raw())

    write_grant, read_grant, grant_to_send, read_grant_bytes = packed_layout(
        Grant, MovementAuthority, nodes=NODES, advice=NODE_OR_NONE, advice_route=NODES,
        commit_index=COUNT._replace(name='seq'),
        successions=Columns({'successions': NODES, 'succession_entries': AS_IS}))

    write_command, read_command = layout(
        Command, TaskCommand, ttl_s=_DURATION, node=NODE_OR_NONE,
        parameters=checked(read_parameters, write=write_parameters))
    write_ack, read_ack = layout(Ack, CommandAck)

    # -- consensus ------------------------------------------------------------------------------

    def write_raft(self, message, cluster_id: str, group_id: int = 0) -> RaftMessage:
        """Return the envelope of a consensus message; group_id: of the sender's log."""
        from robot_swarm_orch.raft import encode  # late: robots load no consensus
        return self.envelope(encode(message), cluster_id, message.sender, group_id, message.to)

    def envelope(self, payload: bytes, cluster_id: str, sender: str, group_id: int,
                 to: str = '') -> RaftMessage:
        """Return the message in which a coordinator sends some bytes."""
        return RaftMessage(site_id=self.site_id, cluster_id=cluster_id, sender=sender, to=to,
                           version=RaftMessage.VERSION, payload=payload, group_id=group_id)

    def write_site(self, value: SiteWord, cluster_id: str, sender: str) -> RaftMessage:
        """Return the message of the site that the fleet has."""
        return self.envelope(codec.pack(value), cluster_id, sender, self.group_id)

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
        at_most(msg, 'payload', msg.payload, PAYLOAD_MAX, 'bytes')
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
