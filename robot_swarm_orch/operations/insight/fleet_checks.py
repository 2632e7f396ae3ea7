# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fleet checks of `swarm doctor`: quorum, names, queue, robots, authentication."""

from typing import Callable, Dict, List, Tuple

from robot_swarm_orch.domain.robot_reasons import Diagnosis
from robot_swarm_orch.operations.insight.blockages import (
    blocked_ways, unblock_command, ways_in_words)
from robot_swarm_orch.operations.insight.cause import Cause
from robot_swarm_orch.operations.insight.cause_table import CLEAR_AWAY, Why
from robot_swarm_orch.operations.insight.causes import cause_of, has_twin
from robot_swarm_orch.operations.insight.findings import Facts, Finding, Level, listed
from robot_swarm_orch.operations.insight.group import (
    DISK_FAILED, group_rows, in_contact, NO_CONTACT, OTHER_GROUP)
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.robot_causes import no_lease
from robot_swarm_orch.operations.insight.stalls import stalls_in
from robot_swarm_orch.site.named_areas import closed_parts
from robot_swarm_orch.util.wording import counted

QUEUE_BOUND, QUEUE_SHARE = 1000, 0.8
_GRAVE = frozenset(('silent', 'halted', 'rival', 'in_doubt', 'camera_frozen'))
_RELIEVE = ('the process is short of CPU time: if this persists, stop other programs on its '
            'machine, give it a dedicated core, or host fewer robots per process')
_FIX_PLUGIN = ('correct the plugin or remove its parameter, then restart the coordinators one by '
               'one (docs/how_to/write_an_allocator.md)')
# A plugin comes first, because a slow one makes ticks late.
_REMEDIES = {Diagnosis.ALLOCATOR_FAILED: _FIX_PLUGIN, Diagnosis.CHOOSER_FAILED: _FIX_PLUGIN,
             Diagnosis.LATE_TICKS: _RELIEVE, Diagnosis.HIGH_CPU: _RELIEVE}


# -- who is heard --------------------------------------------------------------------------------

def fleet_heard(facts: Facts) -> List[Finding]:
    """Look whether the fleet is on this domain at all, under this site id."""
    picture, machine = facts.picture, facts.machine
    if picture.is_paused:
        return [Finding(Level.OK, 'the simulation is paused, so the fleet cannot be checked',
                        f'resume it with {picture.command("sim", "resume")}')]
    if facts.is_on_robot:
        return [Finding(Level.OK, f'this is the robot {listed(picture.links.robots)}, which uses '
                        'relays: the fleet is not visible over DDS here',
                        f'to check it, run {picture.command("doctor")} on the wired network')]
    if picture.is_heard:
        return []
    if facts.relayed_here:
        return [Finding(Level.ERROR, f'the edge node of {listed(facts.relayed_here)} runs here, '
                        f'but sends no diagnostics for site {picture.site_id}',
                        'give its site with --site; if that is right, read its log')]
    here = f'site {picture.site_id} was not found on domain {machine.domain}'
    others = [number for number, sites in sorted(facts.elsewhere.items())
              if picture.site_id in sites]
    if others:
        return [Finding(Level.ERROR, f'wrong domain: {here}, but it is on domain '
                        + ', '.join(map(str, others)),
                        f'export ROS_DOMAIN_ID={others[0]} (with ./swarm: SWARM_DOMAIN_ID)')]
    if facts.sites_here:
        return [Finding(Level.ERROR, f'wrong site id: {here}, which has '
                        f'{listed(facts.sites_here)}',
                        f'use --site {facts.sites_here[0]}')]
    if facts.elsewhere:
        number, sites = next(iter(sorted(facts.elsewhere.items())))
        return [Finding(Level.ERROR, f'{here}; on domain {number} there is site {listed(sites)}',
                        f'export ROS_DOMAIN_ID={number} (with ./swarm: SWARM_DOMAIN_ID), and use '
                        f'--site {sites[0]}')]
    return [Finding(Level.ERROR, f'{here}: neither a coordinator nor an edge node answers',
                    'on a robot, start its edge node, which then tests the network; elsewhere, '
                    'start the fleet. If it runs, use its ROS_DOMAIN_ID, RMW_IMPLEMENTATION and '
                    '--site')]


def consensus(facts: Facts) -> List[Finding]:
    """Look whether somebody leads, and whether all coordinators are there."""
    return _quorum(facts.picture) + _unavailable_members(facts.picture) + _elections(facts.picture)


def _elections(picture: Picture) -> List[Finding]:
    count = len(picture.leaders) - 1
    if count < 1 or has_twin(picture.leaders):
        return []
    return [Finding(
        Level.WARN if count > 1 else Level.OK,
        f'{counted(count, "election")} within {picture.listened_s:.0f} s',
        "if this repeats, check the coordinators' network, CPU load and disks. Unreachable robots "
        'on direct DDS can block them too: use relays (docs/how_to/network.md)')]


def _unavailable_members(picture: Picture) -> List[Finding]:
    """Name the coordinators that run, but cannot vote or replicate."""
    found = []
    for row in group_rows(dict(picture.members)) if picture.members else ():
        name = row['coordinator']
        if row['part'] == OTHER_GROUP:
            found.append(Finding(
                Level.ERROR, f'{name} has the log of another group, so it cannot vote in this one',
                'choose the group to keep: docs/how_to/operate.md, "Split brain"'))
        elif row['role'] == DISK_FAILED:
            found.append(Finding(Level.ERROR, f'{name} cannot write its log, so it does not vote',
                                 f'free or repair the disk of {name}; it then rejoins by itself'))
        elif row['role'] == NO_CONTACT:
            found.append(Finding(
                Level.WARN, f'{name} runs, but the leader gets no valid replies from it',
                f'check the network between the coordinators, and the keys and the log of {name}'))
    return found


def _quorum(picture: Picture) -> List[Finding]:
    if picture.lease is None:
        why, remedy = no_lease(picture)
        # A machine that is cut off knows nothing of the quorum.
        text = f'no quorum: {why}; the robots are stopped' if picture.alive else why
        return [Finding(Level.ERROR, text, remedy)]
    missing = picture.voters - picture.alive - in_contact(dict(picture.members))
    if missing:
        left = len(picture.voters) - len(missing)
        spare = left - (len(picture.voters) // 2 + 1)
        return [Finding(Level.WARN, f'of {len(picture.voters)} coordinators {listed(missing)} '
                        f'{"is" if len(missing) == 1 else "are"} offline; the fleet keeps '
                        f'running and tolerates the loss of {max(0, spare)} more',
                        f'start {listed(missing)}')]
    return []


def one_fleet(facts: Facts) -> List[Finding]:
    """Look for two fleets that use one site id on one domain."""
    picture, remedy = facts.picture, 'give one of the fleets another site_id or domain'
    if len(picture.logs) > 1:
        return [Finding(Level.ERROR, f'two fleets use the site id {picture.site_id}: their '
                        f'cluster ids are {listed(picture.logs)}', remedy)]
    if len(picture.leaders) > len(set(picture.leaders)):
        who = {f'{leader} (term {term})' for term, leader in picture.leaders}
        return [Finding(Level.ERROR, f'several leaders are active on site {picture.site_id} '
                        f'at once: {listed(who)}', remedy)]
    return []


def one_name_each(facts: Facts) -> List[Finding]:
    """Look for two robots of one name."""
    twins = [robot for robot, boots in facts.picture.boots.items() if has_twin(boots)]
    if not twins:
        return []
    return [Finding(Level.ERROR, f'two processes report under the same name: {listed(twins)}',
                    'give each robot a unique name (namespace) and restart it')]


# -- how the fleet does --------------------------------------------------------------------------

def queue(facts: Facts) -> List[Finding]:
    """Look how many orders wait."""
    view = facts.picture.view
    if view is None:
        return []
    bound = int(facts.settings.get('queue_bound', QUEUE_BOUND))
    waiting = view.orders_waiting
    if waiting < QUEUE_SHARE * bound:
        return []
    remedy = 'submit orders more slowly, or add robots; queue_bound sets the limit'
    if waiting >= bound:
        return [Finding(Level.ERROR, f'the queue is full: {waiting} of at most {bound} orders '
                        'are waiting, and new ones are rejected', remedy)]
    return [Finding(Level.WARN, f'the queue is filling up: {waiting} of at most {bound} orders '
                    'are waiting', remedy)]


def robots(facts: Facts) -> List[Finding]:
    """Look for robots that need a person."""
    return [*(Finding(Level.WARN, stall.text, stall.remedy)
              for stall in stalls_in(facts.picture.waits)),
            *_by_kind(facts.picture, lambda kind: kind != 'twins' and 'camera' not in kind)]


def cameras(facts: Facts) -> List[Finding]:
    """Look for cameras that stop their robots, are blind, or may not detect people."""
    robots: Dict[str, List[str]] = {}
    for _, process in sorted(facts.picture.processes.items()):
        for word in map(Diagnosis.read, process.words):
            if word.code is Diagnosis.CAMERA:
                robots.setdefault(word.args['trouble'], []).append(word.args['robot'])
    return _by_kind(facts.picture, lambda kind: 'camera' in kind) + [
        Finding(Level.WARN, f'{listed(names)}: the camera {trouble}', 'see docs/how_to/cameras.md')
        for trouble, names in robots.items()]


def _by_kind(picture: Picture, is_wanted: Callable[[str], bool]) -> List[Finding]:
    """Return a finding for each kind of cause that needs a person, with the robots it is about."""
    if picture.lease is None:
        return []
    by_kind: Dict[Tuple[str, str], List[Cause]] = {}
    for robot in picture.robots():
        cause = cause_of(picture, robot)
        if cause.remedy and is_wanted(cause.kind):
            variant: str = cause.text if cause.kind == 'emergency' else ''  # stops differ by robot
            if cause.text.code is Why.LINK_DOWN:
                variant = cause.text.args['why'].code.name
            by_kind.setdefault((cause.kind, variant), []).append(cause)
    found = []
    for (kind, _), causes in sorted(by_kind.items()):
        first = causes[0]
        more = f' (and {listed(cause.who for cause in causes[1:])})' if causes[1:] else ''
        level = Level.ERROR if kind in _GRAVE else Level.WARN
        found.append(Finding(level, f'{first.who} {first.text}{more}', first.remedy))
    return found


def signatures(facts: Facts) -> List[Finding]:
    """Tell who could lead this fleet: whoever reaches its network, or members with keys alone."""
    told = {name: process.counters['signs_words'] > 0.0
            for name, process in facts.picture.processes.items()
            if 'signs_words' in process.counters}
    unsigned = [name.lstrip('/') for name, signs in told.items() if not signs]
    if not unsigned:
        return []
    if len(unsigned) < len(told):
        return [Finding(Level.ERROR, f'{listed(unsigned)} do not sign their messages, but other '
                        'nodes require authentication: they cannot communicate',
                        'give all nodes of the fleet `fleet_keys` '
                        '(docs/how_to/authentication.md)')]
    return [Finding(Level.OK, 'message authentication is off: anyone on the network can control '
                    'the fleet',
                    'restrict access to the network, or enable authentication '
                    '(docs/how_to/authentication.md)')]


def floor(facts: Facts) -> List[Finding]:
    """Return the obstacles, and as remarks what operators have blocked or closed."""
    picture = facts.picture
    found = [Finding(Level.WARN, thing, CLEAR_AWAY) for thing in picture.obstacles]
    if any(ways := blocked_ways(picture)):
        found.append(Finding(
            Level.OK, f'blocked: {ways_in_words(picture.site, *ways)}',
            f'to lift a block set by an operator, run {unblock_command(picture, *ways)}'))
    if picture.site is not None and picture.view is not None:
        found += [Finding(Level.OK, f'closed: {part.name}',
                          f'to reopen it, run {picture.command("open", part.name)}')
                  for part in closed_parts(picture.site, picture.view.blocked_edges)]
    return found


def processes(facts: Facts) -> List[Finding]:
    """Pass on what processes complain about, except what other checks report."""
    of_links = {text for own in facts.picture.links.robots.values() for _, text in own.troubles()}
    senders: Dict[Tuple[Level, str, str], List[str]] = {}
    for name, process in sorted(facts.picture.processes.items()):
        state, *words = map(Diagnosis.read, process.words)
        others = [word for word in words if word not in of_links
                  and word.code not in (Diagnosis.OBSTACLE, Diagnosis.STALL, Diagnosis.CAMERA,
                                        Diagnosis.LANE_OBSTRUCTED)]
        if process.level > 0 and (others or not words):
            text, codes = '; '.join([state, *others]), {word.code for word in (state, *others)}
            remedy = next((_REMEDIES[code] for code in _REMEDIES if code in codes), 'see its log')
            senders.setdefault((Level(min(2, process.level)), text, remedy), []).append(
                name.lstrip('/'))
    return [Finding(level, f'{listed(names)}: {text}', remedy)
            for (level, text, remedy), names in senders.items()]
