# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Periodic frames with the state of all robots, shared by all viewers.

A frame says what has changed since the one before: places of robots as whole numbers, everything
else as facts under names. Who comes new, or missed a frame, gets a full one. The last minutes are
kept, each stretch beginning with a full frame, so that a viewer can look back.
"""

from collections import deque
import json
from math import inf
from typing import Dict, List, NamedTuple, Optional

from robot_swarm_orch.network.client.port import Listener
from robot_swarm_orch.types import FleetView, LastPlace, Mode, Report
from robot_swarm_orch.util.documents import Document

# Robots report five times a second: one that was silent for so long is not heard [s].
SILENT_S = 1.5
# A stretch of the recording begins with a full frame after so long [s].
STRETCH_S = 10.0


class Frame(NamedTuple):
    """One frame as viewers get it: its number, the fleet's time [s], and JSON about it."""

    number: int
    time_s: float
    text: str


class Stretch:
    """A full frame, and the changes after it."""

    def __init__(self, first: Frame):
        """Begin with a full frame."""
        self.first = first
        self.changes: List[Frame] = []

    def frames(self) -> List[Frame]:
        """Return all of it, the full one first."""
        return [self.first, *self.changes]


def facts_of(report: Report) -> Document:
    """Return what is told of a robot when it changes."""
    return {
        'mode': report.mode.name.lower(), 'limited_by': report.safety.name.lower(),
        'battery': None if report.battery != report.battery else round(report.battery, 2),
        'order_id': report.order_id or None, 'carrying': report.carrying,
        'held': list(report.held), 'wanted': list(report.wanted),
        'goal': report.goal if report.goal >= 0 else None,
        'emergency_stop': report.emergency_stop, 'errors': list(report.faults),
        'estimated': list(report.estimated),
        'passing': report.passing.name.lower(), 'is_heard': True}


def _place_of(report: Report) -> List[int]:
    """Return x and y [cm], heading [hundredths of a radian] and speed [cm/s]."""
    pose = report.pose
    return [round(100.0 * value)
            for value in (pose.x_m, pose.y_m, pose.yaw_rad, report.speed_mps)]


class Frames(Listener):
    """Takes reports in, and makes the frames of a fleet; a listener of a `port.FleetPort`."""

    def __init__(self, kept_s: float = 600.0):
        """Start with nobody known; keep frames for `kept_s`."""
        self.number = 0
        self.newest: Optional[Frame] = None   # the changes since the frame before
        self._kept_s = kept_s
        self._stretches: deque = deque()
        self._names: List[str] = []
        self._numbers: Dict[str, int] = {}
        self._places: Dict[int, List[int]] = {}
        self._facts: Dict[int, Document] = {}
        self._heard_s: Dict[int, float] = {}
        self._fresh: Dict[str, Report] = {}
        self._enrolled: Dict[str, Mode] = {}
        self._has_view = False
        self._offline: Dict[str, LastPlace] = {}
        self._full: Optional[Frame] = None

    # -- hearing --------------------------------------------------------------------------------

    def hear_view(self, view: FleetView) -> None:
        """Remember who is enrolled, and where the offline robots are."""
        self._offline = {last.robot: last for last in view.silent}
        self._enrolled = dict(zip(view.robots, view.modes))
        self._has_view = True

    def hear_report(self, report: Report) -> None:
        """Keep the newest report of a robot for the next frame."""
        self._fresh[report.robot] = report

    # -- making ---------------------------------------------------------------------------------

    def make(self, now_s: float, age_scale: float = 1.0, is_paused: bool = False) -> Frame:
        """
        Make the next frame, at the fleet's time `now_s`, and return it.

        age_scale: multiplies SILENT_S. While simulation time stands still nothing is recorded.
        """
        is_still = is_paused and self.newest is not None and self.newest.time_s == now_s
        self.number += 1
        names_before = len(self._names)
        places: List[int] = []
        facts: Dict[int, Document] = {}
        for name, report in self._fresh.items():
            index = self._number_of(name)
            self._heard_s[index] = now_s
            place = _place_of(report)
            if place != self._places.get(index):
                self._places[index] = place
                places += [index, *place]
            self._note(index, facts_of(report), facts)
        self._fresh = {}
        for name in self._enrolled:
            self._number_of(name)
        for name, index in self._numbers.items():
            is_unenrolled = self._has_view and name not in self._enrolled
            if is_unenrolled or 'is_unenrolled' in self._facts.get(index, ()):
                self._note(index, {'is_unenrolled': is_unenrolled}, facts)
            if now_s - self._heard_s.get(index, -inf) > SILENT_S * age_scale:
                mode = self._enrolled.get(name)
                self._note(index, {'is_heard': False, 'mode': (
                    mode.name.lower() if mode is not None else 'unknown')}, facts)
                places += self._place_offline(name, index, facts)
        content: Document = {'number': self.number, 'time': round(now_s, 2)}
        if len(self._names) > names_before:
            content['names'] = self._names[names_before:]
        content['places'] = places
        if facts:
            content['facts'] = facts
        self.newest = Frame(self.number, now_s, _text(content))
        self._full = None
        if not is_still:
            self._keep(self.newest)
        return self.newest

    def _place_offline(self, name: str, index: int, facts: Dict[int, Document]) -> List[int]:
        """Show an offline robot at rest where the leader has it; return its place if it is new."""
        last = self._offline.get(name)
        if last is None:
            return []
        known = self._places.get(index)
        place = [round(100.0 * last.x_m), round(100.0 * last.y_m), known[2] if known else 0, 0]
        if place == known:
            return []
        self._places[index] = place
        if self._enrolled.get(name) != Mode.LOST:  # an operator has enrolled it there
            self._note(index, {'held': [last.node], 'wanted': [], 'goal': None, 'order_id': None,
                               'carrying': False}, facts)
        return [index, *place]

    def _number_of(self, name: str) -> int:
        """Return the number of a robot, which it keeps."""
        index = self._numbers.get(name)
        if index is None:
            index = self._numbers[name] = len(self._names)
            self._names.append(name)
        return index

    def _note(self, index: int, told: Document, facts: Dict[int, Document]) -> None:
        """Add to `facts` what is new of what is told of a robot."""
        known = self._facts.setdefault(index, {})
        news = {key: value for key, value in told.items()
                if key not in known or known[key] != value}
        if news:
            known.update(news)
            facts.setdefault(index, {}).update(news)

    def full(self) -> Frame:
        """Return all that is known, as of the newest frame."""
        if self._full is None:
            time_s = self.newest.time_s if self.newest else 0.0
            self._full = Frame(self.number, time_s, _text({
                'number': self.number, 'time': round(time_s, 2), 'is_full': True,
                'names': self._names,
                'places': [part for index, place in self._places.items()
                           for part in (index, *place)],
                'facts': self._facts}))
        return self._full

    # -- looking back ---------------------------------------------------------------------------

    def _keep(self, frame: Frame) -> None:
        """Record the newest frame, and forget what is too old."""
        kept, now_s = self._stretches, frame.time_s
        if self._kept_s <= 0.0:
            return
        if (not kept or not 0.0 <= now_s - kept[-1].first.time_s < STRETCH_S
                or frame.number != kept[-1].first.number + len(kept[-1].changes) + 1):
            kept.append(Stretch(self.full()))
        else:
            kept[-1].changes.append(frame)
        while len(kept) > 1 and kept[1].first.time_s < now_s - self._kept_s:
            kept.popleft()

    def forget(self) -> None:
        """Drop the recording and the newest frame: no frames will follow for a while."""
        self._stretches.clear()
        self.newest = self._full = None

    def since(self, time_s: float, until_s: float) -> List[Frame]:
        """
        Return the recorded frames from a moment on until another one.

        The first is a full one: the last that was made before that moment, or the oldest kept.
        """
        stretches = [stretch for stretch, after in zip(self._stretches, [
            *list(self._stretches)[1:], None]) if after is None or after.first.time_s > time_s]
        return [frame for stretch in stretches if stretch.first.time_s <= until_s
                for frame in stretch.frames() if frame.time_s <= until_s]

    @property
    def oldest_s(self) -> Optional[float]:
        """Return the time of the oldest frame that is kept, None if none is."""
        return self._stretches[0].first.time_s if self._stretches else None


def _text(content: Document) -> str:
    return json.dumps(content, separators=(',', ':'))
