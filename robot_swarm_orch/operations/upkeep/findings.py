# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The upkeep check: a survey goes in, and findings with their remedies come out."""

from math import inf
from typing import Dict, Iterator, List, Sequence

from robot_swarm_orch.operations.upkeep import clocks
from robot_swarm_orch.operations.upkeep.facts import (
    AUTHORITY, CERTIFICATE as OTHER, Facts, FLEET_KEY, HTTPS)
from robot_swarm_orch.operations.upkeep.finding import (
    BACKUP, CERTIFICATE, day_of, DAY_S, DISK, Finding, HOUR_S, KEY, lasting, ROSTER)
from robot_swarm_orch.operations.upkeep.survey import Sighting, Survey

BACKUP_OVERDUE_S = 26 * HOUR_S
FIRST_BACKUP_S = 2 * HOUR_S  # the timer is hourly, with a random delay
ROSTER_SPREADS_S = 60.0
FULL_WARN_S, FULL_CRITICAL_S = 28 * DAY_S, 3 * DAY_S
# A disk is low below both a share and a size, so that neither small nor large ones always are.
_LOW, _VERY_LOW = (0.10, 2 * 2 ** 30), (0.02, 256 * 2 ** 20)

_RENEW = ('run `swarm init`, and then install.sh on this server; or replace your own certificate '
          'and key. The gateway needs no restart')
# By the kind of an expiry: the finding's kind, what expires, the notice of the warning and of the
# critical finding, and the remedy. Tools like certbot renew 30 days ahead, unprompted.
_EXPIRIES = {
    HTTPS: (CERTIFICATE, 'HTTPS certificate', 28 * DAY_S, 7 * DAY_S, _RENEW),
    AUTHORITY: (CERTIFICATE, 'certificate authority {}', 90 * DAY_S, 7 * DAY_S,
                'get a new one (for HTTPS: `swarm init`), and make all clients trust it before '
                'you install it'),
    OTHER: (CERTIFICATE, 'certificate {}', 28 * DAY_S, 7 * DAY_S,
            'get a new one from its issuer, replace the file, and restart the node that uses it'),
    FLEET_KEY: (KEY, 'fleet key {}', inf, HOUR_S,  # only a rotated key ends
                'copy the new key from `swarm keys rotate` to this machine')}


def check(survey: Survey) -> List[Finding]:
    """Return the findings of all machines, each once, the critical ones first."""
    found = [finding for facts, _ in survey.sightings
             for look in (_expiries, _renewal, _backup, _disks, clocks.of_machine)
             for finding in look(facts)]
    found += _rosters(survey.sightings)
    found += clocks.compared(survey.offsets_s, survey.observer, survey.standing)
    by_title: Dict[str, Finding] = {}  # several processes report the same machine
    for finding in sorted(found, key=lambda one: (not one.is_critical, one.title)):
        by_title.setdefault(finding.title, finding)
    return list(by_title.values())


def is_backup_overdue(made_s: float, now_s: float) -> bool:
    """Return whether a server whose last backup was made then should have a newer one."""
    return now_s - made_s > BACKUP_OVERDUE_S


def _expiries(facts: Facts) -> Iterator[Finding]:
    for expiry in facts.expiries:
        kind, what, warn_s, critical_s, remedy = _EXPIRIES[expiry.kind]
        left_s = expiry.end_s - facts.time_s
        if left_s > warn_s:
            continue
        subject = f'{what.format(expiry.name)} on {facts.machine}'
        day = day_of(expiry.end_s)
        if left_s > 0.0:
            title, text = f'expires on {day}', f'expires in {lasting(left_s)}, on {day}'
        else:
            title, text = 'has expired', f'expired on {day}, so it is rejected'
        yield Finding(kind, facts.machine, f'The {subject} {title}', f'the {subject} {text}',
                      remedy, is_critical=left_s <= critical_s)


def _renewal(facts: Facts) -> Iterator[Finding]:
    if facts.renewal_failure:
        yield Finding(
            CERTIFICATE, facts.machine, f'The new HTTPS files on {facts.machine} are not in use',
            f'the gateway on {facts.machine} keeps its old certificate: {facts.renewal_failure}',
            'correct the files before the gateway is restarted; it loads them by itself')


def _backup(facts: Facts) -> Iterator[Finding]:
    if facts.backup is None:
        return
    machine, (made_s, failure) = facts.machine, facts.backup
    remedy = ('check `systemctl status swarm-backup.timer swarm-backup.service` on this server, '
              'or run `sudo swarm backup`')
    if failure:
        yield Finding(BACKUP, machine, f'The backup of {machine} failed',
                      f'the last backup of {machine} failed: {failure}',
                      'remove the cause, then run `sudo swarm backup` on this server')
    elif made_s is None:
        if facts.running_s > FIRST_BACKUP_S:
            yield Finding(BACKUP, machine, f'No backup of {machine} was ever made',
                          f'no backup of {machine} was ever made', remedy)
    elif is_backup_overdue(made_s, facts.time_s):
        yield Finding(BACKUP, machine, f'The backup of {machine} is overdue',
                      f'the last backup of {machine} is {lasting(facts.time_s - made_s)} old',
                      remedy)


def _disks(facts: Facts) -> Iterator[Finding]:
    for mount, free, total, loss_per_day in facts.disks:
        full_in_s = DAY_S * free / loss_per_day if loss_per_day > 0 else inf
        is_low, is_very_low = (free < min(share * total, size)
                               for share, size in (_LOW, _VERY_LOW))
        if not is_low and full_in_s > FULL_WARN_S:
            continue
        disk = f'disk {mount} on {facts.machine}'
        left = f'{free / 2 ** 30:.1f} GiB' if free >= 2 ** 30 else f'{free >> 20} MiB'
        trend = f', and will be full in about {lasting(full_in_s)}' if full_in_s < inf else ''
        yield Finding(DISK, facts.machine, f'The {disk} is running out of space',
                      f'the {disk} has {left} left{trend}',
                      f'find what fills it (`sudo du -xh -d 3 {mount} | sort -h`), and delete or '
                      'move that; or enlarge the disk',
                      is_critical=is_very_low or full_in_s <= FULL_CRITICAL_S)


def _rosters(sightings: Sequence[Sighting]) -> Iterator[Finding]:
    """Yield the machines that kept a roster for over a minute while another had a newer one."""
    first_ago_s: Dict[int, float] = {}  # how long ago each roster first appeared
    for facts, age_s in sightings:
        if facts.roster_serial is not None:
            first_ago_s[facts.roster_serial] = max(first_ago_s.get(facts.roster_serial, 0.0),
                                                   age_s + facts.roster_held_s)
    for facts, age_s in sightings:
        if facts.roster_serial is None or facts.roster_held_s <= ROSTER_SPREADS_S:
            continue
        missed = [serial for serial, ago_s in first_ago_s.items()
                  if serial > facts.roster_serial and ago_s - age_s > ROSTER_SPREADS_S]
        if missed:
            yield _old_roster(
                facts.machine, f'the fleet has roster {max(missed)}, but {facts.machine} still '
                f'has {facts.roster_serial}: it rejects new keys, and accepts revoked ones',
                'check its connection and that it can write its state folder')
    for member in sorted({member for facts, _ in sightings for member in facts.outdated}):
        yield _old_roster(member, f'{member} signs with a shared key that was replaced, so other '
                          'robots reject its position', 'upgrade it, so that it fetches rosters')


def _old_roster(machine: str, text: str, remedy: str) -> Finding:
    return Finding(ROSTER, machine, f'Machine {machine} has an older roster than the fleet', text,
                   f'{remedy}, or copy the roster to it by hand')
