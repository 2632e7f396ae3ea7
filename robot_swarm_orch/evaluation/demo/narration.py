# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm demo --quick` tells a viewer: what is happening now, and what to watch."""

from typing import Optional

from robot_swarm_orch.evaluation.demo.evidence import Evidence, FaultRecord
from robot_swarm_orch.evaluation.demo.timeline import LEADER, MAJORITY
from robot_swarm_orch.util.wording import counted, joined


def narration(evidence: Evidence) -> str:
    """Return the text for the present stage. It follows what was observed, not the schedule."""
    options = evidence.options
    if not evidence.start_s:
        return (f'Starting {counted(options.robots, "robot")} and '
                f'{counted(options.coordinators, "coordinator")}. Robots wait for a leader.')
    if evidence.end_s:
        return 'The run is over. Its summary will appear in the terminal.'
    if evidence.faults:
        return _fault(evidence, evidence.faults[-1])
    if options.no_orders:
        return 'The fleet is ready. Submit an order in the web UI.'
    if evidence.desk.done_s:
        return ('The first loads are delivered; longer trips take a minute or more. Watch the '
                'robots take turns at junctions.')
    return 'The leader is assigning orders. Watch the robots fetch loads and deliver them.'


def _fault(evidence: Evidence, record: FaultRecord) -> str:
    kind, successor = record.fault.kind, _successor(evidence, record)
    if kind == MAJORITY:
        if successor:
            return f'Quorum is back and {successor} leads. Watch the robots resume their orders.'
        if record.ended_s is not None:
            return 'The coordinators are restarting from their logs. Robots wait for a new leader.'
        return ('A majority of coordinators was killed, so quorum is lost. Watch every robot stop '
                f'by itself within {evidence.bound_s:.1f} s.')
    if kind == LEADER and record.led:
        if successor:
            return (f'The leader was killed, and {successor} has taken over. Watch the robots '
                    'carry on with their orders.')
        return 'The leader was killed. Watch for the election of a new one.'
    victims = f' on {joined(record.victims)}' if record.victims else ''
    state = 'under way' if record.ended_s is None else 'over'
    return f'The fault "{kind}"{victims} is {state}. Watch how the fleet responds.'


def _successor(evidence: Evidence, record: FaultRecord) -> Optional[str]:
    """Return the leader, if it was elected after a fault began."""
    seen = evidence.observation
    term, _ = seen.new_lease_after(record.begun_s)
    return seen.leader if term is not None and seen.term >= term else None
