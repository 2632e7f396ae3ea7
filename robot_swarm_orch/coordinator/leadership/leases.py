# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Issues the leases without which robots stop."""

from math import inf
from typing import Optional

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.back_pressure import BackPressure
from robot_swarm_orch.coordinator.leadership.periodic import Periodic
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.types import Lease


class Leases:
    """The leases of one term."""

    def __init__(self, config: CoordinatorConfig, term: int, reports: ReportBook,
                 devices: Devices, back_pressure: BackPressure):
        """Make the first lease due at once."""
        self._config, self._term = config, term
        self._reports, self._devices, self._back_pressure = reports, devices, back_pressure
        self._renewal = Periodic(config.lease_period_s, -inf)
        self._seq = 0

    def is_due(self, now_s: float) -> bool:
        """Return whether the next lease is to be sent."""
        return self._renewal.is_due(now_s)

    def renew(self, now_s: float, contact_age_s: Optional[float]) -> Optional[Lease]:
        """
        Return the lease to send now; None if none is due, or the quorum is in doubt.

        contact_age_s: the age of the newest Raft message that a majority has answered. The lease
        is shorter by that age, so that it never outlives this leader's mandate.
        """
        config = self._config
        if contact_age_s is None or contact_age_s > config.election_max_s:
            return None
        if not self._renewal.take(now_s):
            return None
        self._seq += 1
        return Lease(self._term, config.node_id, self._seq, config.lease_s - contact_age_s,
                     self._reports.lease_pairs(now_s), self._back_pressure.report_period_s,
                     open_nodes=tuple(sorted(self._devices.open_nodes(now_s))))
