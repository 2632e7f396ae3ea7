# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Operators' acts as requests of `Operate.srv`, and the nodes and edges that messages name.

Where `robot_id` may name several robots (`Together`), there are blanks between them.
"""

from robot_swarm_orch.domain.operator_commands import (
    Alarm, AlarmEnd, Amendment, AuditNote, Blockage, ButtonPress, Cancellation, Clearance,
    Confirmation, Drain, Enrolment, GroupAct, GroupAmendment, GroupCancellation, GroupVerb, Pause,
    Settlement, SiteChange, SlotWord, Stranding, Takeover, Together, Unloading)
from robot_swarm_orch.nodes.messages.wire_checks import (
    a_name, an_id, id_or_empty, LIST_MAX, NODES_MAX, refuse, robot_name, seconds_of, short_text,
    time_msg, told, within)
from robot_swarm_orch.srv import Operate

_Verb = Operate.Request

# The service's constants of these two; also right for a build of the messages that lacks them.
_CONFIRM, _PRESS = 27, 28

SEALED = ' seal:'
"""Stands between who acts and the seal of a signed call, which has no field of its own."""

SITE_FILE_MAX = 16 << 20
"""Characters that a site file may have which a fleet is to go over to."""


class OperationWire:
    """
    The part of `wire.Wire` that reads and writes operators' acts.

    `_node_limit` is how many nodes there are; nodes beyond are refused.
    """

    _node_limit = 0

    def _nodes(self, msg, field, nodes):
        if not nodes:
            return ()
        if len(nodes) > NODES_MAX:
            refuse(msg, field, f'{len(nodes)} nodes; at most {NODES_MAX} are allowed')
        if max(nodes) >= self._node_limit:
            refuse(msg, field, f'node index {max(nodes)} is out of range for a roadmap of '
                   f'{self._node_limit} nodes')
        return tuple(nodes)

    def _edges(self, msg, field, flat):
        nodes = self._nodes(msg, field, flat)
        if len(nodes) % 2:
            refuse(msg, field, f'{len(nodes)} nodes; expected pairs')
        return tuple(zip(nodes[::2], nodes[1::2]))

    def _node_or_none(self, msg, field, node):
        if not -1 <= node < self._node_limit:
            refuse(msg, field,
                   f'node index {node} is out of range for a roadmap of {self._node_limit} nodes')
        return node

    def read_operation(self, msg: Operate.Request):
        """Return an operator's act: an Enrolment, a Clearance, a Blockage, ...; see `acts`."""
        read = _READ.get(msg.verb)
        if read is None:
            return refuse(msg, 'verb', f'unknown value {msg.verb}')
        return read(self, msg, short_text(msg, 'operator_id',
                                          msg.operator_id.partition(SEALED)[0]))

    @staticmethod
    def write_operation(value) -> Operate.Request:
        """Return the request of an operator's act."""
        acts = value.acts if isinstance(value, Together) else (value,)
        fields = _WRITE[type(acts[0])](acts[0])
        if len(acts) > 1:
            fields['robot_id'] = ' '.join(act.robot for act in acts)
        return Operate.Request(operator_id=value.operator_id, **fields)


def _of_each(msg, make):
    """Return the act on the robot that a message names, or Together on all that it names."""
    robots = dict.fromkeys(msg.robot_id.split(' '))
    if len(robots) > LIST_MAX:
        refuse(msg, 'robot_id', f'{len(robots)} robots; at most {LIST_MAX} are allowed')
    acts = tuple(make(robot_name(msg, robot)) for robot in robots)
    return acts[0] if len(acts) == 1 else Together(acts)


def _read_enrolment(wire, msg, operator):
    return Enrolment(robot_name(msg, msg.robot_id), wire._node_or_none(msg, 'node', msg.node),
                     operator)


def _read_clearance(wire, msg, operator):
    return Clearance(robot_name(msg, msg.robot_id), wire._nodes(msg, 'occupied', msg.occupied),
                     operator)


def _read_settlement(wire, msg, operator):
    return Settlement(robot_name(msg, msg.robot_id), msg.happened, operator)


def _read_group_act(wire, msg, operator):
    named = id_or_empty if msg.verb == _Verb.TRANSFER else an_id
    return GroupAct(GroupVerb(msg.verb), named(msg, 'coordinator_id', msg.coordinator_id),
                    operator)


def _read_blockage(wire, msg, operator):
    return Blockage(wire._nodes(msg, 'nodes', msg.nodes), wire._edges(msg, 'edges', msg.edges),
                    msg.verb == _Verb.BLOCK, operator)


def _read_cancellation(wire, msg, operator):
    if msg.verb == _Verb.CANCEL_GROUP:
        return GroupCancellation(a_name(msg, 'order_id', msg.order_id), operator)
    return Cancellation(an_id(msg, 'order_id', msg.order_id), operator)


def _read_confirmation(wire, msg, operator):
    if not (msg.what.isascii() and msg.what.isdecimal() and len(msg.what) < 10):
        refuse(msg, 'what', f'{msg.what[:40]!r} must be the number of the wait, such as 1')
    return Confirmation(an_id(msg, 'order_id', msg.order_id), int(msg.what), operator)


def _read_press(wire, msg, operator):
    return ButtonPress(short_text(msg, 'what', msg.what), an_id(msg, 'order_id', msg.order_id),
                       operator)


def _read_amendment(wire, msg, operator):
    make, named = (Amendment, an_id) if msg.verb == _Verb.AMEND else (GroupAmendment, a_name)
    return make(
        named(msg, 'order_id', msg.order_id), within(msg, 'priority', msg.priority, -1, 255),
        seconds_of(msg.deadline) if msg.change_deadline else -1.0, operator)


def _read_pause(wire, msg, operator):
    if msg.robot_id and msg.area:
        refuse(msg, 'area', 'name a robot or an area, not both')
    area, is_paused = a_name(msg, 'area', msg.area), msg.verb == _Verb.PAUSE
    if not msg.robot_id:
        return Pause('', area, is_paused, operator)
    return _of_each(msg, lambda robot: Pause(robot, area, is_paused, operator))


def _read_drain(wire, msg, operator):
    return _of_each(msg, lambda robot: Drain(robot, msg.verb == _Verb.DRAIN, operator))


def _read_takeover(wire, msg, operator):
    return _of_each(msg, lambda robot: Takeover(robot, msg.verb == _Verb.MANUAL, operator))


def _read_load_word(wire, msg, operator):
    make = Stranding if msg.verb == _Verb.STRAND else Unloading
    return make(robot_name(msg, msg.robot_id), a_name(msg, 'place', msg.place), operator)


def _read_slot_word(wire, msg, operator):
    return SlotWord(a_name(msg, 'place', msg.place), msg.verb == _Verb.OCCUPY,
                    short_text(msg, 'load_id', msg.load_id), operator)


def _read_site_change(wire, msg, operator):
    if len(msg.what) > SITE_FILE_MAX:
        refuse(msg, 'what',
               f'{len(msg.what)} characters; a site file may have at most {SITE_FILE_MAX}')
    return SiteChange(msg.what, short_text(msg, 'result', msg.result), operator)


def _read_alarm(wire, msg, operator):
    why = short_text(msg, 'result', msg.result)
    if msg.verb == _Verb.END_ALARM:
        return AlarmEnd(why, operator)
    return Alarm(short_text(msg, 'what', msg.what), why, '', operator)


def read_alarm(msg) -> Alarm:
    """Return the alarm of any program's message: however it is written, it is one."""
    return Alarm(told(' '.join(msg.data.split())) or 'somewhere', '', 'a program')


def _read_audit_note(wire, msg, operator):
    return AuditNote(short_text(msg, 'what', msg.what), short_text(msg, 'result', msg.result),
                     operator)


_READ = {
    _Verb.ENROL: _read_enrolment, _Verb.CLEAR: _read_clearance, _Verb.SETTLE: _read_settlement,
    _Verb.ADD: _read_group_act, _Verb.REMOVE: _read_group_act, _Verb.TRANSFER: _read_group_act,
    _Verb.BLOCK: _read_blockage, _Verb.UNBLOCK: _read_blockage,
    _Verb.CANCEL: _read_cancellation, _Verb.AMEND: _read_amendment,
    _Verb.CANCEL_GROUP: _read_cancellation, _Verb.AMEND_GROUP: _read_amendment,
    _Verb.PAUSE: _read_pause, _Verb.RESUME: _read_pause,
    _Verb.DRAIN: _read_drain, _Verb.UNDRAIN: _read_drain, _Verb.STRAND: _read_load_word,
    _Verb.UNLOAD: _read_load_word,
    _Verb.MANUAL: _read_takeover, _Verb.AUTOMATIC: _read_takeover,
    _Verb.OCCUPY: _read_slot_word, _Verb.VACATE: _read_slot_word, _Verb.AUDIT: _read_audit_note,
    _Verb.CHANGE_SITE: _read_site_change, _CONFIRM: _read_confirmation, _PRESS: _read_press,
    _Verb.ALARM: _read_alarm, _Verb.END_ALARM: _read_alarm,
}


def _write_amendment(act):
    changes = act.deadline_s >= 0.0
    whom = ({'verb': _Verb.AMEND, 'order_id': act.order_id} if isinstance(act, Amendment)
            else {'verb': _Verb.AMEND_GROUP, 'order_id': act.group})
    return {**whom, 'priority': act.priority,
            'deadline': time_msg(act.deadline_s if changes else 0.0), 'change_deadline': changes}


_WRITE = {
    Enrolment: lambda act: {'verb': _Verb.ENROL, 'robot_id': act.robot, 'node': act.node},
    Clearance: lambda act: {
        'verb': _Verb.CLEAR, 'robot_id': act.robot, 'occupied': act.occupied},
    Settlement: lambda act: {
        'verb': _Verb.SETTLE, 'robot_id': act.robot, 'happened': act.happened},
    GroupAct: lambda act: {'verb': int(act.verb), 'coordinator_id': act.coordinator},
    Blockage: lambda act: {
        'verb': _Verb.BLOCK if act.is_blocked else _Verb.UNBLOCK, 'nodes': act.nodes,
        'edges': [node for edge in act.edges for node in edge]},
    Cancellation: lambda act: {'verb': _Verb.CANCEL, 'order_id': act.order_id},
    Confirmation: lambda act: {'verb': _CONFIRM, 'order_id': act.order_id, 'what': str(act.wait)},
    ButtonPress: lambda act: {'verb': _PRESS, 'order_id': act.order_id, 'what': act.button},
    GroupCancellation: lambda act: {'verb': _Verb.CANCEL_GROUP, 'order_id': act.group},
    Amendment: _write_amendment, GroupAmendment: _write_amendment,
    Pause: lambda act: {'verb': _Verb.PAUSE if act.is_paused else _Verb.RESUME,
                        'robot_id': act.robot, 'area': act.area},
    Drain: lambda act: {'verb': _Verb.DRAIN if act.is_drained else _Verb.UNDRAIN,
                        'robot_id': act.robot},
    Takeover: lambda act: {'verb': _Verb.MANUAL if act.is_manual else _Verb.AUTOMATIC,
                           'robot_id': act.robot},
    Stranding: lambda act: {'verb': _Verb.STRAND, 'robot_id': act.robot, 'place': act.place},
    Unloading: lambda act: {'verb': _Verb.UNLOAD, 'robot_id': act.robot, 'place': act.place},
    SlotWord: lambda act: {'verb': _Verb.OCCUPY if act.is_occupied else _Verb.VACATE,
                           'place': act.place, 'load_id': act.load_id},
    SiteChange: lambda act: {
        'verb': _Verb.CHANGE_SITE, 'what': act.text, 'result': act.note},
    Alarm: lambda act: {'verb': _Verb.ALARM, 'what': act.text, 'result': act.why},
    AlarmEnd: lambda act: {'verb': _Verb.END_ALARM, 'result': act.why},
    AuditNote: lambda act: {'verb': _Verb.AUDIT, 'what': act.what, 'result': act.result},
}
