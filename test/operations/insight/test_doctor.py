# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Each check finds its fault, says what to do, and is silent when all is well."""

from dataclasses import replace
import os
import socket

from insight_values import machine, picture, RAMP, report, safety
import pytest
from robot_swarm_orch.operations.insight import doctor, fleet_checks
from robot_swarm_orch.operations.insight.group import is_discovered
from robot_swarm_orch.operations.insight.machine import (
    Interface, interfaces, leftover_segments, Machine, multicast_echo, participants_by_domain,
    read_machine, sync_times_s, udp_ports)
from robot_swarm_orch.operations.insight.picture import Process
from robot_swarm_orch.operations.telemetry.crashes import Crash
from robot_swarm_orch.operations.upkeep.facts import Backup, Facts
from robot_swarm_orch.operations.upkeep.survey import Sighting, Survey
from robot_swarm_orch.types import BARS, LastPlace, Reason


def healthy(**fields):
    """Return the facts of a fleet and a machine with which nothing is wrong."""
    values = {'machine': machine(), 'picture': picture(report('r1'), report('r2')), **fields}
    return doctor.Facts(**values)


def found(check, facts):
    """Return the only finding of all checks; it must be this check's."""
    results = {name: findings for name, findings in doctor.examine(facts).items() if findings}
    assert list(results) == [check], results
    finding, = results[check]
    assert finding.remedy
    return finding


def test_nothing_is_found_where_nothing_is_wrong():
    results = doctor.examine(healthy())
    assert not any(results.values())
    assert doctor.lines(results)[-1] == 'Nothing is wrong.'
    assert doctor.to_plain(results)['healthy']
    assert len(results) == len(doctor.CHECKS)


def test_a_process_that_crashed_is_named_with_its_newest_report():
    crashes = tuple(Crash(f'/data/crashes/{day}.json', 'coordinator_c1', f'2026-12-{day}',
                          f'ValueError: {day}') for day in (20, 22, 21))
    finding = found('crashes', healthy(machine=machine(crashes=crashes)))
    assert 'coordinator_c1' in finding.text and 'ValueError: 22' in finding.text
    assert 'of 3 crashes' in finding.text and '/data/crashes/22.json' in finding.remedy


def test_simulated_time_is_told_from_a_wrong_clock():
    """A whole fleet in a simulation is in order; one robot without its /clock is not."""
    simulated = {'r1': 1.7e9, 'r2': 1.7e9 + 0.1, 'c1': 1.7e9}
    assert not doctor.clocks(healthy(picture=picture(report('r1'), offsets_s=simulated)))
    finding = found('clocks', healthy(picture=picture(
        report('r1'), offsets_s={**simulated, 'r1': 0.0, 'c1': 0.0})))
    assert 'r2 use simulated time' in finding.text and 'use_sim_time' in finding.remedy


@pytest.mark.parametrize('offsets_s, text', [
    ({'r1': 0.0, 'r2': 1.8e9, 'c1': 0.0}, 'clock of r2 is 57 years behind'),
    (dict.fromkeys(('r1', 'r2', 'c1'), -1.8e9), 'clock of this machine is 57 years behind'),
    (dict.fromkeys(('r1', 'r2', 'c1'), 1.8e9), 'clock of this machine is 57 years ahead')])
def test_a_running_clock_in_1970_is_not_taken_for_simulated_time(offsets_s, text):
    finding = found('clocks', healthy(picture=picture(
        report('r1'), offsets_s=offsets_s, running_clocks=frozenset(offsets_s))))
    assert text in finding.text and 'chronyc' in finding.remedy
    assert 'use_sim_time' not in finding.text + finding.remedy


def test_one_stamp_from_1970_is_explained_by_the_facts_of_its_machine():
    finding = found('clocks', healthy(picture=picture(
        report('r1'), offsets_s={'r1': 1.8e9, 'c1': 0.0},
        upkeep=Survey((Sighting(Facts('r1', 60.0)),)))))
    assert 'r1 was never set' in finding.text and 'use_sim_time' not in finding.remedy


def test_upkeep_of_this_machine_is_checked_without_a_node():
    here = Facts('c1', 1.8e9, backup=Backup(None, 'no space'))
    assert found('upkeep', healthy(upkeep_here=here)).text == (
        'the last backup of c1 failed: no space')


@pytest.mark.parametrize('environment, words', [
    ({'ROS_AUTOMATIC_DISCOVERY_RANGE': 'OFF'}, 'is OFF'),
    ({'ROS_LOCALHOST_ONLY': '1'}, 'ROS_LOCALHOST_ONLY is set'),
    ({'ROS_DISCOVERY_SERVER': '10.0.0.1:11811'}, 'without ROS_SUPER_CLIENT')])
def test_a_discovery_range_that_hides_the_fleet(environment, words):
    assert words in found('domain', healthy(machine=machine(environment=environment))).text


def test_a_discovery_server_needs_no_multicast():
    served = machine(environment={'ROS_DISCOVERY_SERVER': '10.0.0.1:11811',
                                  'ROS_SUPER_CLIENT': 'TRUE'}, interfaces=())
    assert doctor.multicast(healthy(machine=served)) == []
    assert doctor.domain(healthy(machine=served)) == []


def test_a_domain_beyond_the_ports_and_a_profile_that_is_not_there():
    bad = replace(machine(), domain=150, missing_profiles=('/no/such.xml',))
    texts = [finding.text for finding in doctor.domain(healthy(machine=bad))]
    assert 'domain 150' in texts[0] and '/no/such.xml does not exist' in texts[1]


@pytest.mark.parametrize('count, environment, level', [
    (79, {}, None), (80, {}, doctor.Level.WARN), (100, {}, doctor.Level.ERROR),
    (33, {'ROS_AUTOMATIC_DISCOVERY_RANGE': 'LOCALHOST'}, doctor.Level.ERROR),
    (33, {'ROS_AUTOMATIC_DISCOVERY_RANGE': 'LOCALHOST',
          'FASTDDS_DEFAULT_PROFILES_FILE': 'x.xml'}, None)])
def test_participants_are_counted_against_the_limit_of_a_host(count, environment, level):
    facts = healthy(machine=machine(participants={62: count, 5: 300}, environment=environment))
    findings = doctor.participants(facts)
    assert [finding.level for finding in findings] == ([] if level is None else [level])


def test_multicast_is_missed_only_where_it_is_needed():
    none = (Interface('lo', True, True, False),)
    mute = (*none, Interface('wlan0', True, False, False))
    deaf = (*none, Interface('wlan0', True, False, True, False))
    assert 'only the loopback' in found(
        'multicast', healthy(machine=machine(interfaces=none))).text
    assert 'no interface (wlan0) supports multicast' in found(
        'multicast', healthy(machine=machine(interfaces=mute))).text
    assert 'does not come back' in found(
        'multicast', healthy(machine=machine(interfaces=deaf))).text
    profile = machine(interfaces=deaf, environment={'FASTDDS_DEFAULT_PROFILES_FILE': 'x.xml'})
    assert not doctor.multicast(healthy(machine=profile))


def test_shared_memory_that_is_full_or_littered():
    assert found('shared_memory', healthy(machine=machine(shm_free_bytes=1000))).level \
        == doctor.Level.ERROR
    littered = found('shared_memory', healthy(machine=machine(leftovers=('fastrtps_1',))))
    assert 'belong to no process: fastrtps_1' in littered.text
    assert 'fastdds shm clean' in littered.remedy


@pytest.mark.parametrize('slow_s, level', [
    (0.01, None), (0.06, doctor.Level.WARN), (0.4, doctor.Level.ERROR)])
def test_a_slow_disk_is_told_by_its_p99(slow_s, level):
    times = (0.001,) * 49 + (slow_s,)
    findings = doctor.disk(healthy(machine=machine(sync_times_s=times)))
    assert [finding.level for finding in findings] == ([] if level is None else [level])
    if level == doctor.Level.ERROR:
        assert '400 ms' in findings[0].text and 'an election' in findings[0].text


def test_a_disk_that_is_slow_in_truth_is_found():
    """The measurement itself, with a sync that takes its time."""
    from time import sleep
    times = sync_times_s('/tmp', count=5, sync=lambda number: sleep(0.06))
    assert found('disk', healthy(machine=machine(sync_times_s=times))).level == doctor.Level.WARN


def test_a_data_directory_that_cannot_be_written():
    text = found('disk', healthy(machine=machine(disk_error='Permission denied'))).text
    assert text == '/data cannot be written: Permission denied'


def silence(**fields):
    """Return facts of a machine that hears nobody."""
    seen = picture(leader=None, alive=frozenset(), voters=frozenset(), view=None)
    return healthy(picture=seen, **fields)


@pytest.mark.parametrize('fields, words, remedy', [
    ({'elsewhere': {77: ('row',)}}, 'wrong domain: site row was not found on domain 62, but '
     'it is on domain 77', 'ROS_DOMAIN_ID=77'),
    ({'sites_here': ('depot',)}, 'wrong site id', '--site depot'),
    ({'elsewhere': {77: ('depot',)}}, 'on domain 77 there is site depot', '--site depot'),
    ({}, 'site row was not found on domain 62', 'start the fleet')])
def test_a_fleet_that_is_not_here_is_looked_for_elsewhere(fields, words, remedy):
    finding = found('fleet', silence(**fields))
    assert words in finding.text and remedy in finding.remedy


def test_no_consensus_is_told_with_who_is_missing():
    seen = picture(report('r1', Reason.LEASE), leader=None, alive=frozenset(('c3',)))
    finding = found('consensus', healthy(picture=seen))
    assert 'only c3 is online' in finding.text and 'start c1, c2' in finding.remedy


def test_a_coordinator_that_is_missing_while_others_go_on():
    seen = picture(report('r1'), alive=frozenset(('c1', 'c2')))
    finding = found('consensus', healthy(picture=seen))
    assert 'of 3 coordinators c3 is offline' in finding.text
    assert 'the loss of 0 more' in finding.text


@pytest.mark.parametrize('fields, words', [
    ({'logs': frozenset(('hall_a', 'hall_b'))}, 'their cluster ids are hall_a, hall_b'),
    ({'leaders': ((4, 'c1'), (2, 'd1'), (4, 'c1'))}, 'c1 (term 4), d1 (term 2)')])
def test_two_fleets_on_one_site_id(fields, words):
    assert words in found('one_fleet', healthy(picture=picture(report('r1'), **fields))).text


def test_a_change_of_leader_is_no_second_fleet():
    seen = picture(report('r1'), leaders=((4, 'c1'), (5, 'c2')), logs=frozenset(('demo',)))
    assert not doctor.one_fleet(healthy(picture=seen))


def test_two_robots_of_one_name():
    seen = picture(report('r1'), boots={'r1': (1, 2, 1, 2)})
    assert 'under the same name: r1' in found(
        'one_name', healthy(picture=seen)).text


@pytest.mark.parametrize('offsets, words', [
    ({'r1': 0.01, 'r2': 10.0, 'c1': 0.0}, 'the clock of r2 is 10.0 s behind that of this machine'),
    ({'r1': 0.01, 'r2': -10.0, 'c1': 0.0}, 'the clock of r2 is 10.0 s ahead of that of this'),
    ({'r1': 10.0, 'r2': 10.1, 'c1': 9.9}, 'the clock of this machine is 10.0 s ahead of that of '
     'all others')])
def test_a_clock_that_is_off_is_told_whose_and_by_how_much(offsets, words):
    finding = found('clocks', healthy(picture=picture(report('r1'), offsets_s=offsets)))
    assert words in finding.text and 'chrony' in finding.remedy
    assert finding.level == doctor.Level.ERROR


@pytest.mark.parametrize('waiting, settings, level', [
    (799, {}, None), (800, {}, doctor.Level.WARN), (1000, {}, doctor.Level.ERROR),
    (1000, {'queue_bound': 5000}, None), (20, {'queue_bound': 20}, doctor.Level.ERROR)])
def test_a_queue_is_measured_by_its_bound(waiting, settings, level):
    seen = picture(report('r1'))
    seen = replace(seen, view=replace(seen.view, orders_waiting=waiting))
    findings = doctor.queue(healthy(picture=seen, settings=settings))
    assert [finding.level for finding in findings] == ([] if level is None else [level])


def test_robots_that_need_a_person_are_told_by_kind():
    seen = picture(report('r1', Reason.IN_DOUBT), report('r2', Reason.SCAN, wanted=(4,)),
                   report('r3', Reason.SCAN, wanted=(4,)), lost=('r4', 'r5'))
    findings = doctor.robots(healthy(picture=seen))
    texts = [finding.text for finding in findings]
    assert len(texts) == 3
    assert any(text.startswith('r2 ') and 'obstacle ahead (and r3)' in text for text in texts)
    assert any('r4 has been offline' in text and '(and r5)' in text for text in texts)
    assert all(finding.remedy for finding in findings)


def test_a_frozen_camera_is_a_finding_of_its_own():
    seen = picture(report('r1', Reason.STALE_CAMERA),
                   safeties={'r1': safety(Reason.STALE_CAMERA, 'frozen: always the same image')})
    finding = found('cameras', healthy(picture=seen))
    assert 'r1 is stopped: its camera is frozen' in finding.text


def test_a_camera_that_protects_nobody_is_a_finding_of_its_own_with_the_command_to_run():
    warning = 'model floor 1 PROTECTS NOBODY on a real camera: run `swarm model get fastestdet`'
    facts = healthy(picture=picture(report('r1'), processes={
        '/r1/edge': Process('/r1/edge', 1, f'1 robot; r1: its camera {warning}')}))
    assert found('cameras', facts).text == f'r1: the camera {warning}'
    assert not fleet_checks.processes(facts)


def test_what_a_process_says_of_itself_is_passed_on():
    seen = picture(report('r1'), processes={'/sim': Process('/sim', 1, 'the world lost 3.0 s')})
    finding = found('processes', healthy(picture=seen))
    assert (finding.level, finding.text) == (doctor.Level.WARN, 'sim: the world lost 3.0 s')


def test_late_ticks_come_with_a_remedy():
    seen = picture(report('r1'), processes={
        '/edge': Process('/edge', 1, '2.0 % of ticks were late; 2 robots')})
    assert 'fewer robots per process' in found('processes', healthy(picture=seen)).remedy


@pytest.mark.parametrize('more', ['', '; 2.0 % of ticks were late'])
def test_a_failed_plugin_is_not_blamed_on_the_cpu(more):
    failure = 'allocator plugin mine:slow failed: it took more than 30 ms (allocation_box_s).'
    seen = picture(report('r1'), processes={'/c1': Process('/c1', 1, f'leader{more}; {failure}')})
    finding = found('processes', healthy(picture=seen))
    assert failure in finding.text and finding.remedy.startswith('correct the plugin')


def test_blocks_are_remarks_and_the_node_of_an_offline_robot_is_not_among_them():
    view = replace(picture(report('r1')).view, blocked=(1, 4), blocked_edges=((2, 3), *RAMP),
                   silent=(LastPlace('r2', 1, 2.0, 0.0),))
    results = doctor.examine(healthy(picture=picture(report('r1'), view=view)))
    blocked, closed = results['floor']
    assert blocked.text == 'blocked: n4, lane n2-n3' and 'unblock n4 n2-n3 ' in blocked.remedy
    assert closed.text == 'closed: ramp' and 'swarm open ramp' in closed.remedy
    assert doctor.is_healthy(results)


BOX = f'something{BARS}a to b, seen 9 s ago by r2'


def test_what_lies_in_the_way_is_no_fault_of_the_process_that_tells_it():
    seen = picture(report('r1'), processes={
        '/c1': Process('/c1', 1, f'leader, term 1; {BOX}: clear it away')})
    finding = found('floor', healthy(picture=seen))
    assert finding.text == BOX and 'remove the obstacle' in finding.remedy
    assert not doctor.examine(healthy(picture=seen))['processes']


def test_findings_are_printed_with_their_remedies_and_counted():
    out = doctor.lines(doctor.examine(silence(elsewhere={77: ('row',)})))
    assert any(line.startswith('ERROR') and 'domain' in line for line in out)
    assert any('-> export ROS_DOMAIN_ID=77' in line for line in out)
    assert out[-1] == '1 finding.'


# -- reading the machine ---------------------------------------------------------------------

def test_ports_tell_the_participants_of_each_domain():
    def pair(domain, participant):
        first = 7400 + 250 * domain + 10 + 2 * participant
        return {first, first + 1}
    ports = pair(0, 0) | pair(62, 0) | pair(62, 1) | pair(62, 118) | {7400 + 250 * 62, 53, 40000}
    assert participants_by_domain(ports) == {0: 1, 62: 3}
    assert participants_by_domain({7400 + 250 * 7 + 10}) == {}


def test_an_open_socket_is_among_the_ports():
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as ear:
        ear.bind(('127.0.0.1', 0))
        assert ear.getsockname()[1] in udp_ports()


def test_a_segment_that_no_process_maps_is_a_leftover(tmp_path):
    for name in ('fastrtps_dead', 'fastrtps_live', 'fastrtps_dead_el', 'other'):
        (tmp_path / name).touch()
    proc = tmp_path / 'proc' / '17'
    proc.mkdir(parents=True)
    (proc / 'maps').write_text(f'7f0-7f1 rw-s 0 00:19 4 {tmp_path}/fastrtps_live\n')
    (tmp_path / 'fastrtps_removed_after_the_listing').symlink_to('nothing')
    assert leftover_segments(tmp_path, tmp_path / 'proc') == ('fastrtps_dead',)
    assert leftover_segments(tmp_path / 'none') == ()


def test_syncs_are_timed_and_nothing_is_left_behind(tmp_path):
    calls = []
    assert len(sync_times_s(tmp_path, 7, sync=calls.append)) == len(calls) == 7
    assert os.listdir(tmp_path) == []
    with pytest.raises(OSError):
        sync_times_s(tmp_path / 'none')


def test_this_machine_can_be_read(tmp_path):
    read = read_machine(62, str(tmp_path), echo=False)
    assert len(read.sync_times_s) == 50 and not read.disk_error
    assert any(link.is_loopback for link in read.interfaces)
    assert read_machine(62, str(tmp_path / 'none'), echo=False).disk_error
    assert {link.name for link in interfaces(False)} == {link.name for link in read.interfaces}


def test_multicast_on_an_address_that_is_not_ours_does_not_come_back():
    assert not multicast_echo('192.0.2.1')


def test_a_machine_without_profile_relies_on_multicast():
    assert not Machine(1).has_profile


def test_what_could_not_be_looked_at_is_not_called_ok():
    results = doctor.examine(silence())
    assert '--    order queue: not checked' in doctor.lines(results)
    checks = {check['name']: check for check in doctor.to_plain(results)['checks']}
    assert checks['disk']['looked'] and not checks['robots']['looked']


def test_an_open_fleet_is_told_so_and_half_a_signed_one_is_a_fault():
    def told(**signs):
        return healthy(picture=picture(report('r1'), processes={
            name: Process(name, 0, '', counters={'signs_words': float(sign)})
            for name, sign in signs.items()}))
    open_ = doctor.examine(told(c1=False, edge=False))
    assert doctor.is_healthy(open_) and doctor.to_plain(open_)['healthy']
    assert 'authentication is off' in '\n'.join(doctor.lines(open_))
    assert not doctor.examine(told(c1=True, edge=True))['signatures']
    assert found('signatures', told(c1=True, edge=False)).text.startswith('edge do not sign')


def test_a_coordinator_that_answers_the_leader_is_not_missing_before_it_is_discovered():
    leader = {'node_id': 'c1', 'role': 'leader', 'leader': 'c1', 'term': 4, 'commit_index': 9,
              'applied_index': 9, 'last_index': 9, 'voters': ['c1', 'c2', 'c3'], 'learners': [],
              'peers': {'c2': {'match_index': 9, 'contact_s': 0.03},
                        'c3': {'match_index': 2, 'contact_s': 60.0}}}
    assert not is_discovered({'c1': leader})
    finding = found('consensus', healthy(picture=picture(
        report('r1'), alive=frozenset({'c1'}), members={'c1': leader})))
    assert finding.remedy == 'start c3'
