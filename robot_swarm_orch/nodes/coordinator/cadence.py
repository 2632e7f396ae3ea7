# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Schedules a coordinator's next step. It wakes rarely, as waking costs more than an idle step.

| Situation                    | Next step                                                   |
|------------------------------|-------------------------------------------------------------|
| no leader was heard of late  | after one Raft tick: each counts when an election is near   |
| leader with clients, backlog | after two ticks                                             |
| idle leader                  | when the next heartbeat, lease or reading is due            |
| follower                     | along with a heartbeat; by itself once two have stayed away |
"""

from math import inf

from robot_swarm_orch.config import CoordinatorConfig

TICKS_AT_ONCE = 2
"""A busy leader hands the replica so many ticks in each step; messages bring it up to date."""

# A leader counts as busy for this long after a client's request or an unfinished reading [s].
BUSY_S = 0.3
# Simulation time waits for a coordinator that has not stepped for this share of the shortest
# election timeout.
_HORIZON = 0.87
# A leader that is new or behind reads reports for up to this share of a lease in one go.
_CATCH_UP_SHARE = 0.25


class Cadence:
    """The periods of one coordinator [s]."""

    def __init__(self, config: CoordinatorConfig):
        """Derive them from the consensus settings."""
        self.busy_period_s = TICKS_AT_ONCE * config.tick_s
        self._config = config
        self._idle_period_s = max(self.busy_period_s, min(
            config.heartbeat_s, config.lease_period_s, 0.5 * config.traffic_period_s))
        self._follower_period_s = max(self.busy_period_s, min(
            2.0 * config.heartbeat_s, config.election_min_s - config.heartbeat_s))
        self._busy_s = self._stepped_s = -inf

    def note_work(self, now_s: float) -> None:
        """Note a client's request, or work that is left for the next step."""
        self._busy_s = now_s

    def after_step(self, now_s: float, leads: bool, hears_leader: bool) -> float:
        """Note a step, and return the time to the next one."""
        self._stepped_s = now_s
        if not hears_leader:
            return self._config.tick_s
        if not leads:
            return self._follower_period_s
        return self.busy_period_s if now_s - self._busy_s < BUSY_S else self._idle_period_s

    def steps_early(self, now_s: float) -> bool:
        """Return whether a follower that a message has woken takes its step now."""
        return now_s - self._stepped_s >= self._config.heartbeat_s - self._config.tick_s

    def extra_reading_s(self, late_s: float, worked_s: float, leading_s: float) -> float:
        """
        Return for how much longer than usual a leader reads reports in this step.

        late_s: since the reading was due. worked_s: since the last one. leading_s: of this term.
        """
        most_s = _CATCH_UP_SHARE * self._config.lease_s
        if leading_s < self._config.lease_s:
            return most_s  # the last leader's leases are ending, and only a report renews one
        return max(0.0, min(late_s - self._config.traffic_period_s, worked_s, most_s))

    def slack_s(self, period_s: float) -> float:
        """Return how late the next step may be before simulation time waits for it."""
        return max(self._config.tick_s, _HORIZON * self._config.election_min_s - period_s)
