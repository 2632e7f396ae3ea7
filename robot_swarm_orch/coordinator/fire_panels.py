# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The leader's view of fire panels, which use the same messages and topics as doors.

A panel says `alarm` or `quiet` in answer to each request. An alarm is raised as soon as one says
so. One that says neither for long, or has a fault, may be what burns: that is an alarm as well,
unless the site file has it as a trouble. How old a word is, `device_polling.py` tells.
"""

from typing import Dict, List, Mapping, Optional, Sequence, Tuple, Union

from robot_swarm_orch.coordinator.device_polling import DevicePolling
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.alarms import key_of
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.types import ALARM, DeviceRequest, DeviceState, QUIET, SHUT

SILENT_S = 30.0
"""A panel that says nothing of use for this long is silent [s]: a program restarts sooner."""

_FRESH_S = 2.0
_ASK_S = 0.5


class FirePanels:
    """All fire panels of a site; one object a leadership."""

    def __init__(self, state: FleetState, node_id: str, term: int, now_s: float):
        """Know of no word yet. state: FleetState."""
        self._state, self._node_id, self._since_s = state, node_id, now_s
        self._asking = DevicePolling(term, _ASK_S)
        self._words: Dict[str, Tuple[int, str]] = {}  # panel -> (seq, ALARM, QUIET or a fault)
        self._heard_s: Dict[str, float] = {}          # when it last said ALARM or QUIET

    def requests(self, now_s: float, panels: Mapping[str, bool]) -> Tuple[DeviceRequest, ...]:
        """Return what to ask the panels of the site now; asked for is nothing but a word."""
        seq = self._asking.due(now_s) if panels else None
        return () if seq is None else tuple(
            DeviceRequest(name, SHUT, seq, self._node_id) for name in panels)

    def hear(self, state: DeviceState) -> None:
        """Take in what a panel says; an answer to another leader, or an older one, is nothing."""
        sent_s = self._asking.sent_s(state.seq, self._words.get(state.device, (0, ''))[0])
        if sent_s is None:
            return
        is_word = state.opening in (ALARM, QUIET) and not state.fault
        self._words[state.device] = state.seq, state.opening if is_word else (
            state.fault or 'its state is neither alarm nor quiet')
        if is_word:
            self._heard_s[state.device] = sent_s

    def _silent_s(self, now_s: float, panel: str) -> float:
        return now_s - self._heard_s.get(panel, self._since_s)

    def _says(self, now_s: float, panel: str) -> str:
        """Return ALARM or QUIET if a panel said so just now, else ''."""
        word = self._words.get(panel, (0, ''))[1]
        return word if word in (ALARM, QUIET) and self._silent_s(now_s, panel) < _FRESH_S else ''

    def decide(self, now_s: float, panels: Mapping[str, bool], ros_s: float,
               areas: Optional[Mapping[str, str]] = None
               ) -> Sequence[Union[events.AlarmRaised, events.PanelsHeard]]:
        """
        Return the events that follow from what panels say.

        panels: whether silence counts as an alarm, by name. ros_s: ROS time, for people.
        areas: of the panels that do not watch the whole site.
        """
        alarms, decided, heard = self._state.alarms, [], []
        for panel, counts in panels.items():
            says, area = self._says(now_s, panel), (areas or {}).get(panel, '')
            if says and panel in alarms.excused:
                heard.append(panel)
            if key_of(panel, area) in alarms.standing or panel in alarms.standing:
                continue
            if says == ALARM:
                decided.append(events.AlarmRaised(
                    panel, f'the fire panel {panel} reports an alarm', raised_s=ros_s, area=area))
            elif (counts and panel not in alarms.excused
                  and self._silent_s(now_s, panel) > SILENT_S):
                decided.append(events.AlarmRaised(
                    panel, f'the fire panel {panel} is offline',
                    self._words.get(panel, (0, ''))[1], '', ros_s, area))
        return decided + ([events.PanelsHeard(tuple(heard))] if heard else [])

    def why_not_end(self, now_s: float, panels: Mapping[str, bool]) -> str:
        """Return which panel keeps an alarm from its end, '' if none does."""
        loud = [panel for panel in panels if self._says(now_s, panel) == ALARM]
        return (f'the fire panel {", ".join(loud)} still reports an alarm: reset the panel first'
                if loud else '')

    def silent(self, now_s: float, panels: Mapping[str, bool]) -> Tuple[str, ...]:
        """Return the panels that say nothing of use now."""
        return tuple(panel for panel in panels if not self._says(now_s, panel))

    def troubles(self, now_s: float, panels: Mapping[str, bool]) -> List[str]:
        """Return which panels a person should look after, in words."""
        return [f'fire panel {panel}: no valid status for {silent_s:.0f} s'
                + f' ({why})' * bool(why) for panel in panels
                for silent_s in (self._silent_s(now_s, panel),) if silent_s > 5.0 * _FRESH_S
                for why in (self._words.get(panel, (0, ''))[1],)]
