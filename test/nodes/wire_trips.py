# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A value, its writer, its reader and a wrong field for messages beyond `test_wire.EXAMPLES`.

A new message needs a row there or here. A new part of a message must occur in a row's value.
"""

from dataclasses import replace
from functools import partial
from math import nan
from types import SimpleNamespace
from typing import Any, Callable, NamedTuple, Tuple

from rclpy.serialization import deserialize_message, serialize_message
from robot_swarm_orch import msg as messages, types as t
from robot_swarm_orch.domain import audit, loads, obstacle_list, recovery, sensor_views
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.domain.orders import OrderFacts
from robot_swarm_orch.domain.simtime.state import ClockState, Command, Control, TickAck
from robot_swarm_orch.domain.standstills import records
from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicle, TrackedVehicles
from robot_swarm_orch.nodes.messages import (
    audit_wire, estimate_wire, incident_wire, obstacle_list_wire, offload_wire, recovery_wire,
    robot_wire, sensor_view_wire, simulation_wire, standstill_wire)
from robot_swarm_orch.nodes.messages.packed import cdr
from robot_swarm_orch.nodes.process import frames
from robot_swarm_orch.operations.incidents.transfer import FileChunk, FileRequest
from robot_swarm_orch.raft import Vote
from std_msgs.msg import Header


class Trip(NamedTuple):
    """`write(wire, value)` returns a message, and `read(wire, msg)` the value again."""

    value: Any
    write: Callable[[Any, Any], Any]
    read: Callable[[Any, Any], Any]
    wrong: Tuple[str, Any]  # a field, and a content that `read` must reject


def of_wire(kind, value, wrong, *more):
    """Return the trip through `Wire.write_KIND` and `Wire.read_KIND`, which takes `more` too."""
    return Trip(value, lambda wire, value: getattr(wire, f'write_{kind}')(value),
                lambda wire, msg: getattr(wire, f'read_{kind}')(msg, *more), wrong)


def _of_module(module, kind, value, wrong):
    return Trip(value, getattr(module, f'write_{kind}'), getattr(module, f'read_{kind}'), wrong)


def _of_robot(kind, value, wrong):
    write, read = getattr(robot_wire, f'write_{kind}'), getattr(robot_wire, f'read_{kind}')
    return Trip(value, lambda _, value: write(value, 'r1', Header()),
                lambda _, msg: read(msg, 'r1'), wrong)


def _as_bytes(message_type, write, read, value, wrong):
    return Trip(value,
                lambda wire, value: deserialize_message(write(value, wire.site_id), message_type),
                lambda _, msg: read(serialize_message(msg)), wrong)


def _read_batch(wire, msg):
    return [wire.read_batched(msg, number) for number in range(wire.count_batch(msg))]


def _write_question(_, asked):
    rule = SimpleNamespace(name='unsure', deadline_s=asked.left_s)
    question = SimpleNamespace(seq=asked.seq, rule=rule, crop=SimpleNamespace(jpeg=asked.picture))
    return offload_wire.write_question(question, asked.robot, asked.header)


def _write_frame(_, contents):
    sent = []
    sender = frames._Sender(SimpleNamespace(send=sent.append))
    for data in contents:
        sender.add(cdr.padded(cdr.strings('/r1/odom'), cdr.LENGTH.size, cdr.HEADER_AT), data)
    sender.flush()
    return deserialize_message(sent[0], messages.Frame)


def _read_frame(_, msg):
    receiver, contents = frames._Receiver(None), []
    receiver.queues['/r1/odom'] = contents.append
    receiver.unpack(serialize_message(msg))
    return contents


_LONG = 'x' * 10_000
_JPEG_HEADER = bytes.fromhex('ffd8 ffc0 0011 08 0010 0010 03')  # of 16 x 16 pixels
_STOP = records.Standstill('r1', 1, 9000, 4000, True, 'obstacle', None, 1.5, 2.5)
_VEHICLE = TrackedVehicle('forklift_7', 6.0, 1.0, radius_m=0.5)
_SEQUENCE = t.Order('o1', 'o1', t.OrderKind.SEQUENCE, '', '', group='W1', created_s=5.0, legs=(
    t.Leg(t.OrderKind.ACT, '', 'a', work=Work('scan')),))
_TOLD = t.OrderStatus('o1', 'o1', 1, 1, t.OrderState.DONE, facts=replace(OrderFacts(
    t.OrderKind.MOVE, 'PAL 07', 'shelf_1', 'dock', 'wms', 'W1', 100.5, 160.25), changed_s=160.25))
_PEER = t.Peer('r1', 7, 1, t.Mode.AUTOMATIC, t.Pose(1.0, 2.0, 0.5), t.STANDSTILL, 0.5, (1,), 12.5,
               vows=(t.Vow(1, 9, 2, 0.5),))
_VIEW = sensor_views.SensorView(
    'r1', 5, sensor_views.PoseState.OK, 5.0, 0.0, 0.0, 0.0, 0.25, 0.5, False, (1,), (),
    sensor_views.LaserState.OK, 0.25, ((150, -20),))

TRIPS = {
    'state with a vow': of_wire('state', _PEER, ('vows', [messages.Vow(along=nan)]), 12.5),
    'raft': Trip(Vote('c2', 'c1', 1, 0, 0), lambda wire, vote: wire.write_raft(vote, 'demo'),
                 lambda wire, msg: wire.read_raft(msg, 'demo'), ('version', 2)),
    'batch': Trip([_SEQUENCE], lambda wire, orders: wire.write_batch(orders), _read_batch,
                  ('terms', [messages.OrderTerms()] * 2)),
    'news': Trip((_TOLD,), lambda wire, statuses: wire.write_news(statuses),
                 lambda wire, msg: wire.read_told(msg.orders, msg.facts),
                 ('facts', [messages.OrderFacts(kind=99)])),
    'estimate': _of_module(estimate_wire, 'estimate',
                           OrderEstimate('o2', 100.5, 160.25, True, 'r1', 2, 'o1'),
                           ('robot_id', 'a b')),
    'load': of_wire('load', loads.LoadPlace('PAL 07', loads.LoadState.STANDS, 'shelf_1'),
                    ('state', 99)),
    'load request': _of_robot('load_request', t.LoadRequest('a1', t.LoadAction.PICK),
                              ('action', 99)),
    'load reading': _of_robot('load_reading', t.LoadReading('a1', t.LoadStatus.DONE, True, 2.5),
                              ('status', 99)),
    'safety': _of_robot('safety', t.Safety(0.5), ('speed_limit', nan)),
    'look request': Trip(offload_wire.Asked('r1', 7, 0.25, _JPEG_HEADER, Header()),
                         _write_question, lambda _, msg: offload_wire.read_question(msg),
                         ('picture', b'no picture')),
    'detections': Trip(
        offload_wire.Answer('r1', 7, 'floor', 0.25, [('person', 0.5, (1.0, 2.0, 3.0, 4.0))]),
        lambda _, answer: offload_wire.write_answer(answer, Header()),
        lambda _, msg: offload_wire.read_answer(msg), ('detections', [messages.Detection()])),
    'sensor view': _of_module(sensor_view_wire, 'sensor_view', _VIEW, ('x', nan)),
    'vehicles': _of_module(obstacle_list_wire, 'positions', TrackedVehicles((_VEHICLE,)),
                           ('vehicles', [messages.TrackedVehicle()])),
    'obstacles': _of_module(
        obstacle_list_wire, 'list', obstacle_list.ObstacleList(
            (obstacle_list.ReportedObstacle(1, 2, 'pallet', 'r1', 0.5, 9.0, 1.0, 2.0),)),
        ('reports', [messages.ReportedObstacle(age=nan)])),
    'file request': _of_module(incident_wire, 'file_request', FileRequest('r1', 7, 'a.mcap', 0),
                               ('source_id', 'a b')),
    'file chunk': _of_module(incident_wire, 'file_chunk', FileChunk('r1', 7, 0, 2, 9, b'\0\xff'),
                             ('error', _LONG)),
    'standstill batch': _of_module(standstill_wire, 'batch',
                                   records.Batch('r1', 1, 9500, (_STOP,)),
                                   ('stops', [messages.Standstill()])),
    'standstill receipt': _of_module(standstill_wire, 'receipt', records.Receipt((('r1', 1),)),
                                     ('batch_ids', [1, 2])),
    'standstill sync': _of_module(standstill_wire, 'sync',
                                  records.Sync('c1', 1, 2, ((3, 4),), 0, 2, (_STOP,)),
                                  ('sender', 'a b')),
    'standstill page': _of_module(
        standstill_wire, 'page', records.StandstillPage(
            totals=(records.Total('obstacle', 'dock', 1.5, 2.5, 3, 4000),)),
        ('totals', [messages.StandstillTotal()])),
    'recovery plan': _of_module(
        recovery_wire, 'plan', recovery.RecoveryPlan((recovery.Incident(
            'r1', 'lost', 'r1 is offline', True, 3, 'o1', '', (('off', 'Off the lanes'),), ()),)),
        ('incidents', [messages.Incident(robot_id='a b')])),
    'audit page': Trip(
        (audit.AuditRecord(9000, 7, 0, 'stops', 'Stop', 'ann', '', {'a': 1}, [['bob', 'smoke']]),),
        lambda _, found: audit_wire.write_page(found),
        lambda _, msg: audit_wire.read_page(msg).records,
        ('records', [messages.AuditRecord(details='{')])),
    'simulation time': _as_bytes(
        messages.SimulationTime, simulation_wire.write_time,
        partial(simulation_wire.read_time, arrived_s=9.0), ClockState(8.0, 1.0, 1.0, 2.0),
        ('time', nan)),
    'simulation ack': _as_bytes(
        messages.SimulationAck, simulation_wire.write_ack, simulation_wire.read_ack,
        TickAck('edge', 2.0, 1.0, 0, 77), ('time', nan)),
    'simulation control': Trip(
        Control(Command.STEP, 0.5, 7), lambda _, control: simulation_wire.write_control(control),
        lambda _, msg: simulation_wire.read_control(msg), ('value', nan)),
    'frame': Trip([b'one', b'another'], _write_frame, _read_frame, ('sizes', [3])),
}
