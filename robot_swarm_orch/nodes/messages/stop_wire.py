# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Emergency stops, releases and stop states: messages to plain values and back."""

import re
from typing import Any, Callable, Iterable, Tuple

from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.domain.stops.stop_set import ID_PATTERN, stop_id
from robot_swarm_orch.msg import ActiveStop, EmergencyStop as StopMsg, StopState as StateMsg
from robot_swarm_orch.nodes.messages.wire_checks import (
    at_most, count, COUNT_MAX, LIST_MAX, refuse, short_text, short_texts, TEXT_MAX, told)
from robot_swarm_orch.types import EmergencyStop
from std_msgs.msg import Header

_IDS_MAX = 1024
_TIME_MAX_NS = 1 << 63  # numbering adds to a time, which must still fit its field
_is_id = re.compile(ID_PATTERN).fullmatch


class StopWire:
    """The part of `wire.Wire` that reads and writes emergency stops."""

    site_id: str
    _header: Header
    _site: Callable[[Any], None]

    def write_stop(self, value: EmergencyStop) -> StopMsg:
        """Return the message of a stop or release."""
        return StopMsg(header=self._header, site_id=self.site_id, source=value.source,
                       seq=value.seq, active=value.active, reason=told(value.reason),
                       selective=value.ends is not None, ends=list(value.ends or ()))

    def read_stop(self, msg: StopMsg) -> EmergencyStop:
        """
        Return a stop or release.

        A release must be flawless. A stop counts whatever else its sender got wrong: the topic
        says whom it is for, and a number that is none is left out.
        """
        if msg.active:
            number = msg.seq if msg.seq < COUNT_MAX else 0
            return EmergencyStop(msg.source[:TEXT_MAX], number, True, msg.reason[:TEXT_MAX])
        self._site(msg)
        ends = _ids(msg, 'ends', msg.ends) if names_stops(msg) else None
        return EmergencyStop(short_text(msg, 'source', msg.source),
                             count(msg, 'seq', msg.seq) if ends is None else msg.seq,
                             False, short_text(msg, 'reason', msg.reason), ends)

    def write_stop_state(self, value: StopState) -> StateMsg:
        """Return the message of the stops that robots or a coordinator keep."""
        return StateMsg(
            header=self._header, site_id=self.site_id, holders=list(value.holders),
            stops=[ActiveStop(id=stop_id(stop), fleet=stop.is_fleet, source=stop.source,
                              seq=stop.seq, reason=stop.reason, sent_ns=stop.sent_ns)
                   for stop in value.stops],
            ended=list(value.ended), enrolled=list(value.enrolled))

    def read_stop_state(self, msg: StateMsg, is_coordinator: bool = False,
                        sent_ns: int = 0) -> StopState:
        """Return the stops that robots or a coordinator keep; the topic says which."""
        self._site(msg)
        at_most(msg, 'stops', msg.stops, _IDS_MAX, 'stops')
        stops = tuple(EmergencyStop(one.source[:TEXT_MAX], one.seq, True, one.reason[:TEXT_MAX],
                                    None, one.fleet, min(one.sent_ns, _TIME_MAX_NS))
                      for one in msg.stops)
        return StopState(short_texts(msg, 'holders', msg.holders, LIST_MAX), stops, is_coordinator,
                         _ids(msg, 'ended', msg.ended),
                         short_texts(msg, 'enrolled', msg.enrolled, LIST_MAX), sent_ns)


def names_stops(msg: StopMsg) -> bool:
    """Return whether a release ends only the stops that it lists."""
    return bool(msg.selective or msg.ends)


def _ids(msg: Any, field: str, values: Iterable[str]) -> Tuple[str, ...]:
    ids = tuple(values)
    if len(ids) > _IDS_MAX or not all(map(_is_id, ids)):
        refuse(msg, field,
               f'expected up to {_IDS_MAX} stop ids, as listed by `swarm estop --list`')
    return ids
