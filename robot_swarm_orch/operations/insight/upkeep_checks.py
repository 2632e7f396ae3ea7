# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The findings of the upkeep check, as `swarm doctor` shows them."""

from typing import List

from robot_swarm_orch.operations.insight.findings import Facts, Finding, Level, NAMED_MAX
from robot_swarm_orch.operations.upkeep import finding as upkeep_finding
from robot_swarm_orch.operations.upkeep.clocks import EARLIEST_S
from robot_swarm_orch.operations.upkeep.findings import check
from robot_swarm_orch.operations.upkeep.survey import Sighting, Survey


def clocks(facts: Facts) -> List[Finding]:
    """Return the findings about clocks."""
    return [_shown(one) for one in check(_survey(facts))
            if one.kind == upkeep_finding.CLOCK][:NAMED_MAX]


def upkeep(facts: Facts) -> List[Finding]:
    """Return the findings about certificates, keys, rosters, backups and disks."""
    return [_shown(one) for one in check(_survey(facts)) if one.kind != upkeep_finding.CLOCK]


def _survey(facts: Facts) -> Survey:
    """Return the nodes' survey, with this machine and the stamps of reports and leases added."""
    picture, here = facts.picture, facts.upkeep_here
    # One stamp cannot tell a clock in 1970 from simulated time, but the machine's own facts can.
    unset = {one.machine for one, _ in picture.upkeep.sightings if one.time_s < EARLIEST_S}
    return Survey(
        (*picture.upkeep.sightings, *([Sighting(here)] if here else [])),
        # Stamps also cover nodes of earlier releases, and show a wrong use_sim_time.
        {**picture.upkeep.offsets_s, **picture.offsets_s},
        standing=frozenset(picture.offsets_s) - picture.running_clocks - unset)


def _shown(finding: upkeep_finding.Finding) -> Finding:
    return Finding(Level.ERROR if finding.is_critical else Level.WARN, finding.text,
                   finding.remedy)
