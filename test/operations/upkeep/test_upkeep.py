# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The upkeep check warns early, names the machine and the remedy, and is silent otherwise."""

from dataclasses import replace
from datetime import datetime, timezone
import json
import shutil
import ssl

import pytest
from robot_swarm_orch.cli.provisioning import tls
from robot_swarm_orch.operations.upkeep.disk_trend import DiskTrend
from robot_swarm_orch.operations.upkeep.facts import (
    Backup, Disk, Expiry, Facts, from_values, to_values)
from robot_swarm_orch.operations.upkeep.finding import DAY_S, HOUR_S
from robot_swarm_orch.operations.upkeep.findings import check
from robot_swarm_orch.operations.upkeep.probe import Probe
from robot_swarm_orch.operations.upkeep.survey import GONE_S, Sighting, Survey, Surveyor
from robot_swarm_orch.util.backup_status import BackupStatus, write_status
from robot_swarm_orch.util.installation import Installation

NOW_S, GIB = 1_800_000_000.0, 2 ** 30  # 2027-01-15
HEALTHY = Facts('c1', NOW_S, DAY_S, True, (Expiry('https', 'a.crt', NOW_S + 29 * DAY_S),),
                (Disk('/', 50 * GIB, 1000 * GIB, GIB),), Backup(NOW_S - 25 * HOUR_S),
                roster_serial=7, roster_held_s=DAY_S)


def findings(*facts):
    return check(Survey(tuple(map(Sighting, facts))))


def expiring(kind, days):
    return {'expiries': (Expiry(kind, 'x', NOW_S + days * DAY_S),)}


@pytest.mark.parametrize('changes', [
    {}, {'backup': None}, {'backup': Backup(), 'running_s': HOUR_S}, {'is_synchronized': None},
    {'is_synchronized': False, 'running_s': 60.0}, expiring('authority', 91),
    {'disks': (Disk('/', GIB, 4 * GIB),)}])
def test_nothing_is_found_where_nothing_is_due(changes):
    assert findings(replace(HEALTHY, **changes)) == []


@pytest.mark.parametrize('changes, kind, text, remedy, is_critical', [
    (expiring('https', 27), 'certificate', 'expires in 3 weeks, on 2027-02-11', 'init', False),
    (expiring('https', 6), 'certificate', 'expires in 6 days', 'no restart', True),
    (expiring('https', -1), 'certificate', 'expired on 2027-01-14', 'swarm init', True),
    (expiring('authority', 89), 'certificate', 'authority x on c1', 'clients trust', False),
    (expiring('certificate', 20), 'certificate', 'certificate x on c1', 'restart', False),
    (expiring('key', 1), 'key', 'key x on c1 expires in 24 hours', 'keys rotate', False),
    (expiring('key', 1 / 48), 'key', 'expires in 30 min', 'keys rotate', True),
    ({'renewal_failure': 'bad'}, 'certificate', 'keeps its old certificate', 'correct', False),
    ({'backup': Backup(NOW_S, 'no space')}, 'backup', 'failed: no space', 'swarm backup', False),
    ({'backup': Backup(NOW_S - 27 * HOUR_S)}, 'backup', 'is 27 hours old', 'timer', False),
    ({'backup': Backup()}, 'backup', 'was ever made', 'timer', False),
    ({'disks': (Disk('/', GIB, 100 * GIB),)}, 'disk', 'has 1.0 GiB left', 'du -x', False),
    ({'disks': (Disk('/', GIB // 8, 100 * GIB),)}, 'disk', 'has 128 MiB left', 'du -x', True),
    ({'disks': (Disk('/', 42 * GIB, 99 * GIB, 2 * GIB),)}, 'disk', 'about 3 weeks', 'du', False),
    ({'disks': (Disk('/', 42 * GIB, 99 * GIB, 21 * GIB),)}, 'disk', 'about 2 days', 'du', True),
    ({'is_synchronized': False}, 'clock', 'follows no time server', 'chrony', False),
    ({'time_s': 60.0}, 'clock', 'never set: it shows 1970-01-01', 'chronyc makestep', True)])
def test_each_fault_is_found_once_for_its_machine(changes, kind, text, remedy, is_critical):
    facts = from_values(to_values(replace(HEALTHY, **changes)))
    found, = findings(facts, facts, replace(HEALTHY, machine='c2'))
    assert (found.kind, found.machine, found.is_critical) == (kind, 'c1', is_critical)
    assert text in found.text and remedy in found.remedy and 'c1' in found.title
    assert 'use_sim_time' not in found.text + found.remedy


@pytest.mark.parametrize('old_held_s, old_age_s, new_held_s, is_found', [
    (DAY_S, 0.0, 61.0, True), (DAY_S, 0.0, 59.0, False),
    (59.0, 0.0, DAY_S, False),  # it has just been switched on
    (DAY_S, 30.0, 61.0, False)])  # it may have got the new one since it was last sampled
def test_a_roster_is_old_after_a_minute(old_held_s, old_age_s, new_held_s, is_found):
    found = check(Survey((
        Sighting(replace(HEALTHY, machine='r1', roster_held_s=old_held_s), old_age_s),
        Sighting(replace(HEALTHY, machine='without keys', roster_serial=None)),
        Sighting(replace(HEALTHY, roster_serial=8, roster_held_s=new_held_s)))))
    assert [one.title for one in found] == [
        'Machine r1 has an older roster than the fleet'] * is_found


def test_a_late_message_is_no_wrong_clock_and_a_silent_node_is_forgotten():
    surveyor = Surveyor()
    for delay_s in (9.0, 0.01, 5.0):
        for machine, ahead_s in (('c1', 0.0), ('r1', 2.0)):
            facts = replace(HEALTHY, machine=machine, time_s=NOW_S + ahead_s)
            surveyor.receive('/gateway', to_values(facts), NOW_S + delay_s, 0.0)
        assert 'c1' not in {one.machine for one in check(surveyor.survey(0.0))}
    found, = check(surveyor.survey(1.0, 'c2'))
    assert found.text.startswith('the clock of r1 is 2.0 s ahead of that of c2')
    assert surveyor.survey(GONE_S) == Survey()


def test_facts_survive_diagnostics_and_those_of_earlier_releases_are_none():
    assert from_values(to_values(HEALTHY)) == HEALTHY
    assert to_values(HEALTHY)['roster_serial'] == '7'
    assert from_values({'pid': '1'}) is None


@pytest.mark.parametrize('junk', [
    None, 'x', [], [[]], [['https', 'x', 1e300]], [['/', 1, 1, 1]], [['/']], {'a': 1}, -1e300,
    float('nan'), 10 ** 400, [-1e300, '\ud800']], ids=lambda junk: repr(junk)[:20])
def test_no_diagnostics_break_the_check(junk):
    content = json.loads(to_values(HEALTHY)['upkeep'])
    for name in content:
        facts = from_values({'upkeep': json.dumps({**content, name: junk})})
        for one in findings(*filter(None, [facts])):
            assert one.text.encode()


def test_a_trend_ignores_daily_churn_and_one_large_copy():
    steady, filling = DiskTrend(), DiskTrend()
    for hour in range(6 * 24):
        free = 100 * GIB - GIB * (hour % 6) - 30 * GIB * (hour > 60)
        assert steady.add(hour * HOUR_S, free) == 0
        loss = filling.add(hour * HOUR_S, free - GIB * (hour // 24))
        assert loss == (GIB if hour >= 4 * 24 else 0)


def test_a_server_without_a_gateway_reports_its_backup_disk_and_certificates(tmp_path):
    server = Installation(tmp_path, {'MACHINE': 'c3', 'UNITS': 'swarm-coordinator.service'})
    server.state_dir.mkdir(parents=True)
    assert Probe(server).measure(0.0, {}).backup == Backup()
    write_status(server.state_dir, BackupStatus(failure='no space'))
    now = datetime.fromtimestamp(NOW_S, timezone.utc)
    issuer = tls.authority(tmp_path / 'ca.key', 'plant', [], now)
    own = tls.server(tmp_path / 'own.key', 'localhost', issuer, now)
    chain = tmp_path / 'chain.pem'
    chain.write_bytes(own.certificate_pem() + issuer.certificate_pem())
    facts = Probe(server).measure(0.0, {'tls_cert_file': chain, 'tls_ca_file': '/missing'})
    assert (facts.machine, facts.backup) == ('c3', Backup(None, 'no space'))
    assert [(one.kind, one.end_s) for one in facts.expiries] == [
        ('certificate', own.expires.timestamp()), ('authority', issuer.expires.timestamp())]
    assert [disk.total_bytes for disk in facts.disks] == [shutil.disk_usage(tmp_path).total]
    chain.write_bytes(ssl.PEM_cert_to_DER_cert(own.certificate_pem().decode()))
    assert Probe(server).measure(0.0, {'cert_file': chain}).expiries == facts.expiries[:1]


def test_a_machine_that_is_not_installed_needs_no_backup_and_no_time_server(tmp_path):
    facts = Probe(None, tmp_path).measure(DAY_S, {})
    assert facts.backup is None and facts.is_synchronized is None
