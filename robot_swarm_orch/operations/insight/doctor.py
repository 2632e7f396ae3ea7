# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm doctor`: the list of checks of this machine, the ROS domain and the fleet.

Each check takes `Facts` and returns what it found; `CHECKS` is the list, in the order in which a
person would look. A finding names its remedy. Nothing here reads anything: `machine.py` and
`nodes/client/lookout.py` do.
"""

from dataclasses import asdict, dataclass
from typing import Callable, Dict, List, Mapping, Sequence

from robot_swarm_orch.operations.insight.findings import Facts, Finding, Level
from robot_swarm_orch.operations.insight.fleet_checks import (  # noqa: F401 - the numbers are released
    cameras, consensus, fleet_heard, floor, one_fleet, one_name_each, processes, queue,
    QUEUE_BOUND, QUEUE_SHARE, robots, signatures)
from robot_swarm_orch.operations.insight.link_checks import address, links, relays
from robot_swarm_orch.operations.insight.machine_checks import (  # noqa: F401 - the numbers are released
    crashes, disk, domain, DOMAIN_MAX, LOCALHOST_MAX, multicast, participants, PARTICIPANTS_MANY,
    PARTICIPANTS_MAX, shared_memory, SHM_FREE_BYTES, SYNC_ERROR_S, SYNC_WARN_S)
from robot_swarm_orch.operations.insight.upkeep_checks import clocks, upkeep
from robot_swarm_orch.operations.upkeep.clocks import (  # noqa: F401 - the numbers are released
    CLOCK_ERROR_S, CLOCK_WARN_S)
from robot_swarm_orch.util.wording import counted


@dataclass(frozen=True)
class Check:
    """
    A check: its name for programs, what it looks at for people, and the function.

    of_fleet: it looks at what a fleet says, so there is nothing to look at while none is heard.
    on_robot: it also works on a robot behind relays, from the diagnostics of its edge node.
    """

    name: str
    title: str
    look: Callable[[Facts], List[Finding]]
    of_fleet: bool = False
    on_robot: bool = False


CHECKS = (
    Check('domain', 'ROS domain and discovery range', domain),
    Check('participants', 'DDS participants on this machine', participants),
    Check('address', 'network address of this machine', address),
    Check('multicast', 'multicast on the interfaces', multicast),
    Check('shared_memory', 'shared memory (/dev/shm)', shared_memory),
    Check('disk', 'disk sync latency', disk),
    Check('crashes', 'crash reports', crashes),
    Check('fleet', 'the fleet is on this domain, under this site id', fleet_heard),
    Check('relays', 'relays', relays, of_fleet=True, on_robot=True),
    Check('links', 'links of the robots', links, of_fleet=True, on_robot=True),
    Check('consensus', 'leader and quorum', consensus, of_fleet=True),
    Check('one_fleet', 'one fleet on this site id', one_fleet, of_fleet=True),
    Check('one_name', 'unique robot names', one_name_each, of_fleet=True),
    Check('clocks', 'clocks', clocks),
    Check('upkeep', 'certificates, keys, backups and disk space', upkeep),
    Check('queue', 'order queue', queue, of_fleet=True),
    Check('robots', 'robots that need an operator', robots, of_fleet=True),
    Check('floor', 'obstacles', floor, of_fleet=True),
    Check('cameras', 'cameras', cameras, of_fleet=True),
    Check('signatures', 'message authentication', signatures, of_fleet=True),
    Check('processes', 'process diagnostics', processes, of_fleet=True, on_robot=True),
)


def examine(facts: Facts) -> Dict[str, List[Finding]]:
    """Return {check name: its findings} of all checks that have something to look at."""
    heard = facts.picture.is_heard and not facts.picture.is_paused
    return {check.name: check.look(facts) for check in CHECKS
            if not check.of_fleet or (check.on_robot if facts.is_on_robot else heard)}


def lines(results: Mapping[str, list], table: Sequence[str] = ()) -> List[str]:
    """Return the results as lines: a line a check, two for each finding, then `table`."""
    out = []
    for check in CHECKS:
        if check.name not in results:
            out.append(f'{"--":6}{check.title}: not checked')
            continue
        findings = results[check.name]
        worst = max((finding.level for finding in findings), default=Level.OK)
        out.append(f'{worst.name:6}{check.title}')
        for finding in findings:
            out += [f'      - {finding.text}', f'        -> {finding.remedy}']
    count = len(_faults(results))
    return out + [*table, '', f'{counted(count, "finding")}.' if count else 'Nothing is wrong.']


def is_healthy(results: Mapping[str, list]) -> bool:
    """Return whether nothing is wrong; a remark (level OK) is no fault."""
    return not _faults(results)


def _faults(results: Mapping[str, list]) -> List[Finding]:
    """Return the findings that are more than a remark."""
    return [finding for findings in results.values() for finding in findings
            if finding.level > Level.OK]


def to_plain(results: Mapping[str, list]) -> Dict[str, object]:
    """Return the results as values for JSON."""
    return {'healthy': is_healthy(results), 'checks': [
        {'name': check.name, 'title': check.title, 'findings': [
            dict(asdict(finding), level=finding.level.name)
            for finding in results.get(check.name, ())], 'looked': check.name in results}
        for check in CHECKS]}
