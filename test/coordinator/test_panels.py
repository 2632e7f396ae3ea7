# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What follows from the words, and the silence, of fire panels."""

from robot_swarm_orch.coordinator.fire_panels import FirePanels, SILENT_S
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.types import ALARM, DeviceState, QUIET, SHUT


class Hall:
    """A panel p, a leader that asks it, and the log."""

    def __init__(self, silence_counts=True):
        self.state, self.now_s = FleetState(), 100.0
        self.site = {'p': silence_counts}
        self.lead()

    def lead(self):
        self.panels = FirePanels(self.state, 'c1', 1, self.now_s)

    def apply(self, *decided):
        """Write something down; return its sentences."""
        self.state.apply(self.state.index + 1, ev.Batch(int(1000 * self.now_s), decided))
        return [getattr(event, 'text', type(event).__name__) for event in decided]

    def hears(self, opening=None, fault='', for_s=0.5):
        """Let time pass in which the panel says one thing; return what is decided in it."""
        decided, until_s = [], self.now_s + for_s
        while self.now_s < until_s:
            self.now_s += 0.5
            for request in self.panels.requests(self.now_s, self.site):
                if opening is not None:
                    self.panels.hear(DeviceState('p', request.seq, opening, False, fault))
            decided += self.apply(*self.panels.decide(self.now_s, self.site, 0.0))
        return decided


def test_an_alarm_is_raised_once_as_soon_as_a_panel_says_so():
    hall = Hall()
    assert hall.hears(QUIET, for_s=5.0) == []
    assert hall.hears(ALARM, for_s=5.0) == ['the fire panel p reports an alarm']


def test_a_person_ends_the_alarm_only_when_the_panel_is_quiet():
    hall = Hall()
    hall.hears(ALARM)
    assert 'p still reports an alarm' in hall.panels.why_not_end(hall.now_s, hall.site)
    hall.hears(QUIET)
    assert hall.panels.why_not_end(hall.now_s, hall.site) == ''


def test_a_panel_that_is_silent_for_long_or_has_a_fault_is_an_alarm():
    for said in (None, SHUT):
        hall = Hall()
        hall.hears(QUIET)
        assert hall.hears(said, for_s=SILENT_S - 1.0) == []
        assert hall.panels.troubles(hall.now_s, hall.site)
        assert hall.hears(said, 'wire broken', for_s=5.0) == ['the fire panel p is offline']


def test_a_site_may_have_silence_as_a_trouble_alone():
    hall = Hall(silence_counts=False)
    assert hall.hears(for_s=3.0 * SILENT_S) == []
    assert 'fire panel p' in hall.panels.troubles(hall.now_s, hall.site)[0]


def test_work_can_go_on_though_a_panel_stays_silent_until_it_was_heard_again():
    hall = Hall()
    hall.hears(for_s=SILENT_S + 1.0)
    hall.apply(ev.AlarmEnded('', 'anna', hall.panels.silent(hall.now_s, hall.site)))
    hall.lead()  # and another leader knows it as well
    assert hall.hears(for_s=3.0 * SILENT_S) == []
    assert hall.hears(QUIET) == ['PanelsHeard']
    assert hall.hears(for_s=SILENT_S + 3.0) == ['the fire panel p is offline']


def test_an_answer_to_another_leader_is_nothing():
    hall = Hall()
    hall.panels.hear(DeviceState('p', 7, ALARM))
    assert hall.hears() == []
