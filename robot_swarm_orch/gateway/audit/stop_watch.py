# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the emergency stops that a gateway did not send itself, for the audit trail.

Stops bypass the log, so one from the command line, a panel or any ROS node would leave no record.
A gateway sees all stops in force, with or without a leader. It does not see who releases one.
"""

from dataclasses import dataclass, replace
from typing import Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.domain.audit import StopNote
from robot_swarm_orch.domain.stops.overview import HeldStop
from robot_swarm_orch.types import FleetView

WAIT_S = 4.0
"""The gateway that sends a stop or release notes it within this time, with the confirmations."""
_GONE_S = 8.0  # by then a robot that was switched off, and not released, counts as offline
_STARTING_S = 5.0
_AGE_MAX_S = 30 * 86400.0  # a record that is dated far back would be deleted as expired

_Key = Tuple[str, str, str]  # robot, source, reason: the repeats of a panel are one stop


@dataclass
class _Seen:
    note: StopNote
    seen_s: float
    is_noted: bool = False
    gone: Optional[Tuple[float, int]] = None  # since when: steady time [s], ROS time [ms]
    newest_id: str = ''  # of its repeats


class StopWatch:
    """The stops in force, and which of them are noted. `now_s` is steady time."""

    def __init__(self) -> None:
        """Start without any."""
        self._seen: Dict[_Key, _Seen] = {}
        self._replaced: List[Tuple[str, StopNote]] = []  # by a new stop, before they were noted
        self._began_s: Optional[float] = None
        self._view: Optional[FleetView] = None

    def look(self, now_s: float, ros_s: float, wall_s: float, held: Sequence[HeldStop],
             view: Optional[FleetView]) -> None:
        """Take in the stops in force, and the leader's view of the fleet if there is one."""
        self._began_s = now_s if self._began_s is None else self._began_s
        self._view, found = view, _by_key(held)
        for key, one in found.items():
            known = self._seen.get(key)
            if known and (known.gone is None or known.newest_id == one.stop_id):
                known.gone, known.newest_id = None, one.stop_id
                continue
            if known and not known.is_noted:
                self._replaced.append((key[1], known.note))
            # The publisher's clock may be wrong: it only dates stops older than this gateway.
            age_s = wall_s - 1e-9 * one.stop.sent_ns
            if now_s - self._began_s >= _STARTING_S or not 0.0 <= age_s <= _AGE_MAX_S:
                age_s = 0.0
            self._seen[key] = _Seen(StopNote(
                False, key[0], key[2], 'seen by a gateway', max(0, int(1000 * (ros_s - age_s))),
                one.stop_id), now_s, newest_id=one.stop_id)
        for key, seen in self._seen.items():
            if key not in found and seen.gone is None:
                seen.gone = now_s, int(1000 * ros_s)

    def sent(self, who: str, note: StopNote, held: Sequence[HeldStop]) -> StopNote:
        """Take in a stop or release of this gateway; return its note with the stop's id."""
        found = _by_key(held)
        if note.is_release:
            self._seen = {key: seen for key, seen in self._seen.items()
                          if key[0] != note.robot or key in found or not seen.is_noted}
            return note
        own = [(one.stop.sent_ns, key) for key, one in found.items()
               if key[:2] == (note.robot, who[:64])]
        if not own:
            return note
        key = max(own)[1]
        note = replace(note, stop_id=found[key].stop_id)
        self._seen[key] = _Seen(note, 0.0, True, newest_id=note.stop_id)
        return note

    def pending(self) -> List[Tuple[str, StopNote]]:
        """Return (source, note) of the stops that are not noted yet."""
        return [(key[1], seen.note) for key, seen in self._seen.items() if not seen.is_noted]

    def due(self, now_s: float, flush: bool = False) -> List[Tuple[str, StopNote]]:
        """Return (who, note) of what is to be noted now; flush: do not wait for the senders."""
        notes, self._replaced = self._replaced, []
        for key, seen in list(self._seen.items()):
            if not seen.is_noted and (flush or now_s - seen.seen_s >= WAIT_S):
                seen.is_noted = True
                notes.append((key[1], seen.note))
            if seen.gone and now_s - seen.gone[0] >= _GONE_S and self._is_online(key[0]):
                del self._seen[key]
                notes.append(('', StopNote(True, key[0], '', 'seen by a gateway', seen.gone[1])))
        return notes

    def _is_online(self, robot: str) -> bool:
        """Return whether those who keep the stops of a scope would still publish them."""
        return self._view is not None and all(last.robot != robot for last in self._view.silent)


def _by_key(held: Sequence[HeldStop]) -> Dict[_Key, HeldStop]:
    """Return the newest stop of each kind."""
    return {(robot, one.stop.source[:64], one.stop.reason): one for one in held
            for robot in (('',) if one.stop.is_fleet else one.robots)}
