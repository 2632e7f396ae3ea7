# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One sentence for each cause, and for each chain of causes: right, and with what to do."""

from dataclasses import replace
import json
import re

from insight_values import picture, RAMP, report, safety, waits
import pytest
from robot_swarm_orch.operations.insight.picture import Process
from robot_swarm_orch.operations.insight.why import explain
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.named_areas import part_named, ways_in
from robot_swarm_orch.types import BARS, FleetView, Grant, GrantStatus, LastPlace, Mode, Reason


def said(*reports, robot='r1', **fields):
    """Return the sentence about a robot."""
    answer = explain(picture(*reports, **fields), robot)
    for cause in json.loads(json.dumps(answer.to_plain()))['causes']:
        assert not re.search(r'`|\bn\d\b', cause['operator_text'] + cause['operator_remedy'])
    return answer.text


def kinds(*reports, robot='r1', **fields):
    """Return the kinds of the causes about a robot."""
    return [cause.kind for cause in explain(picture(*reports, **fields), robot).causes]


def test_a_chain_is_followed_to_its_end():
    reports = (
        report('r1', Reason.AUTHORITY, wanted=(4,), goal=7, held=(3,)),
        report('r2', Reason.AUTHORITY, wanted=(5,), goal=7, held=(4,)),
        report('r3', Reason.PAYLOAD, held=(5,), order_id='o3'))
    answer = explain(picture(*reports, waits=(waits('r1', 4, 'r2'), waits('r2', 5, 'r3')),
                             safeties={'r3': safety(Reason.PAYLOAD, 'pick at shelf')}), 'r1')
    assert answer.text == ('r1 is waiting for r2 to clear n4; r2 is waiting for r3 to clear n5; '
                           'r3 is picking at shelf')
    assert [cause.kind for cause in answer.causes] == ['node_held', 'node_held', 'payload']
    assert answer.unheard == ('r1', 'r2')
    plain = answer.to_plain()
    assert plain['causes'][0]['node'] == 4 and plain['causes'][0]['holder'] == 'r2'
    assert not plain['person_needed']


def test_without_the_leaders_word_the_reports_tell_who_holds_the_node():
    reports = (report('r1', Reason.AUTHORITY, wanted=(4, 5), goal=7),
               report('r2', held=(5,)))
    assert said(*reports) == 'r1 is waiting for r2 to clear n5; r2 is idle at n5'


def test_a_ring_of_waiting_robots_is_named_as_one():
    reports = [report(f'r{i}', Reason.AUTHORITY, wanted=(1 + i % 3,), held=(i,), goal=7)
               for i in (1, 2, 3)]
    ring = [waits('r1', 2, 'r2'), waits('r2', 3, 'r3'), waits('r3', 1, 'r1')]
    text = said(*reports, waits=ring)
    assert 'deadlock of 3 robots (r1, r2, r3)' in text
    assert 'manual' in text
    outside = report('r9', Reason.AUTHORITY, wanted=(1,), held=(0,), goal=7)
    text = said(outside, *reports, robot='r9', waits=[waits('r9', 1, 'r1'), *ring])
    assert text.startswith('r9 is waiting for r1 to clear n1; r1')
    assert 'deadlock of 3 robots (r1, r2, r3)' in text


def test_a_robot_behind_a_silent_one_says_so_and_what_to_do():
    text = said(report('r1', Reason.AUTHORITY, wanted=(4,), goal=7), lost=('r2',),
                waits=(waits('r1', 4, 'r2'),), silent_s={'r2': 12.1})
    assert text.startswith('r1 is waiting for r2 to clear n4; r2 has been offline for 12 s and '
                           'is marked as lost; its nodes stay reserved; check its power')
    assert '`swarm recover r2 --site row`' in text


@pytest.mark.parametrize('kind, words', [
    ('area', 'waiting for n4, in an area that is at its robot limit'),
    ('shut', 'blocked it or the lane to it; `swarm unblock n4 --site row`'),
    ('blocked', 'n4, which is blocked by the cleared robot r2; remove r2'),
    ('promised', 'waiting for r2 to pass n4 first; r2'),
    ('plan', 'n4, which it may enter after other robots'),
    ('junction', 'n4, a junction'),
    ('ring', 'n4 (free, but entering it would cause a deadlock)')])
def test_other_obstacles_are_told_from_a_held_node(kind, words):
    reports = (report('r1', Reason.AUTHORITY, wanted=(4,), goal=7), report('r2', held=(6,)))
    assert words in said(*reports, waits=(waits('r1', 4, 'r2', kind),))


@pytest.mark.parametrize('word, text', [
    (report('r1', Reason.AUTHORITY, wanted=(6,), goal=7), 'is waiting for n6, in ramp'),
    (report('r1', goal=7, errors=('no_way',)), 'is stopped: no route leads to desk in ramp')])
def test_a_closed_part_is_told_by_its_name_with_what_opens_it(word, text):
    seen = picture(word, waits=(waits('r1', 6, '', 'shut'),))
    seen = replace(seen, view=replace(seen.view, blocked_edges=RAMP))
    assert explain(seen, 'r1').text == (
        f'r1 {text}, which an operator closed; `swarm open ramp --site row` when it is clear')


def test_what_is_to_be_opened_is_the_whole_aisle_that_was_closed():
    hall = load_site({'warehouse': {'columns': 8, 'blocks': 2, 'block_cells': 5}})
    shut = ways_in(hall, part_named('aisle_07', hall).nodes)
    at = hall.node_named('storage_07_2_01')
    seen = replace(picture(report('r1', goal=at, errors=('no_way',), site_hash=hall.hash)),
                   site=hall)
    seen = replace(seen, view=replace(seen.view, blocked_edges=shut))
    assert '`swarm open aisle_07 --site row`' in explain(seen, 'r1').text


@pytest.mark.parametrize('paused, kind', [
    (('ramp',), 'idle'), (('n2 - n4',), 'paused'), (('n4 - n6', 'r1'), 'paused')])
def test_who_is_idle_in_a_paused_part_of_whatever_name_is_paused(paused, kind):
    seen = picture(report('r1'))
    seen = replace(seen, view=replace(seen.view, paused=paused))
    assert [cause.kind for cause in explain(seen, 'r1').causes] == [kind]


@pytest.mark.parametrize('asked, words', [
    ({'drained': ('r1',)}, 'r1 is drained: it gets no further orders until `swarm undrain r1 '),
    ({'paused': ('*',)}, 'r1 is paused, or its area is: it will stop')])
def test_a_robot_at_work_says_at_once_what_people_have_just_told_it(asked, words):
    seen = picture(report('r1', goal=7, order_id='o1', speed_mps=1.0))
    seen = replace(seen, view=replace(seen.view, **asked))
    assert f'and nothing limits it. In addition, {words}' in explain(seen, 'r1').text


def test_a_nearly_empty_battery_is_not_hidden_by_another_cause_that_needs_a_person():
    word = report('r1', Reason.AUTHORITY, wanted=(4,), goal=7, battery=0.04)
    shut = {'waits': (waits('r1', 4, '', 'shut'),)}
    assert kinds(word, **shut) == ['way_blocked', 'battery']
    assert 'r1 is nearly empty: its battery is at 4 %; check that a charger' in said(word, **shut)
    assert kinds(replace(word, battery=0.5), **shut) == ['way_blocked']
    assert kinds(report('r1', goal=7, speed_mps=1.0, battery=0.04)) == ['driving']
    assert kinds(report('r1', battery=0.04)) == ['battery']


def test_a_blocked_node_is_named_without_the_leaders_words_too():
    seen = picture(report('r1', Reason.AUTHORITY, wanted=(4,), goal=7))
    seen = replace(seen, view=replace(seen.view, blocked=(4,)))
    assert 'n4, which is blocked' in explain(seen, 'r1').text


@pytest.mark.parametrize('word, topic, words, kind', [
    (report('r1', Reason.STALE_ODOM), 'odom', 'stopped: nobody publishes /r1/odom; start the',
     'stale_odom'),
    (report('r1', Reason.STALE_SCAN), 'scan', 'stopped: nobody publishes /r1/scan; start the',
     'stale_scan'),
    (report('r1', goal=7), 'cmd_vel', ': nobody publishes /r1/cmd_vel; start', 'base_deaf'),
    (report('r1', Reason.PAYLOAD), 'load_state', 'n3: nobody publishes /r1/load_state; check',
     'payload_silent'),
    (report('r1', Reason.EMERGENCY), 'robot_stop', '. In addition, nobody publishes '
     '/r1/robot_stop',
     'emergency')])
def test_what_a_robots_topics_lack_is_the_cause_or_said_besides(word, topic, words, kind):
    """The edge node counts who is there; its word names the topic."""
    lacks = {'r1': {topic: f'nobody publishes /r1/{topic}'}}
    answer = explain(picture(word, lacks=lacks), 'r1')
    assert words in answer.text and answer.causes[0].kind == kind


def test_a_robot_without_odometry_is_known_though_it_never_reports():
    """It has no place to report; its edge node speaks on /diagnostics all the same."""
    lacks = {'r1': {'odom': 'nobody publishes /r1/odom'}}
    seen = picture(lacks=lacks)
    assert seen.is_known('r1') and 'r1' in seen.robots()
    assert explain(seen, 'r1').text.startswith(
        'r1 cannot report its position: nobody publishes /r1/odom; start the')


def test_of_a_bought_vehicle_the_broker_is_named_and_no_topic():
    lacks = {'r1': {'vda5050 0': 'has not told its state for 9 s'}}
    for seen in (picture(lacks=lacks), picture(report('r1', Reason.STALE_ODOM), lacks=lacks)):
        text = explain(seen, 'r1').text
        assert 'the vehicle has not told its state for 9 s; check the vehicle' in text


def test_a_robot_that_the_leader_does_not_know_is_not_enrolled():
    """Whether or not its word to that robot was heard here."""
    stranger = report('r9', Reason.JOINING, mode=Mode.JOINING, held=())
    seen = picture(report('r1'))
    seen = replace(seen, reports={**seen.reports, 'r9': stranger},
                   report_ages_s={**seen.report_ages_s, 'r9': 0.1})
    answer = explain(seen, 'r9')
    assert answer.causes[0].kind == 'unenrolled' and '`swarm enrol r9 NODE' in answer.text


def test_no_lease_and_nobody_leads():
    text = said(report('r1', Reason.LEASE), leader=None, alive=frozenset(('c2',)),
                safeties={'r1': safety(Reason.LEASE, 'last leader c1, term 4')})
    assert text == ('r1 is stopped: safe stop, no lease for 3.2 s, no leader: of 3 coordinators '
                    'only c2 is online (last leader c1, term 4); start c1, c3, or check the '
                    'network: a majority must run')


def test_no_lease_and_no_coordinator_at_all():
    text = said(report('r1', Reason.LEASE), leader=None, alive=frozenset())
    assert 'no coordinator is reachable from here (last known term 4); run `swarm doctor' in text


@pytest.mark.parametrize('heard, words', [
    (('r2',), 'c1 is the leader (term 4) but does not receive its reports'),
    (('r1',), 'the lease does not reach the robot in time')])
def test_no_lease_though_somebody_leads(heard, words):
    seen = picture(report('r1', Reason.LEASE))
    seen = replace(seen, lease=replace(seen.lease, heard=tuple((name, 5) for name in heard)))
    answer = explain(seen, 'r1')
    assert words in answer.text and 'network' in answer.text


@pytest.mark.parametrize('fleet, whom, release', [
    (True, 'of all robots by kim (fire drill)', '`swarm estop --release --site row`'),
    (False, 'of this robot by kim (fire drill)', '`swarm estop --release --robot r1 --site row`')])
def test_an_emergency_stop_says_of_whom_by_whom_and_how_it_ends(fleet, whom, release):
    seen = picture(report('r1', Reason.EMERGENCY, emergency_stop=True),
                   safeties={'r1': safety(Reason.EMERGENCY, 'kim (fire drill)')})
    seen = replace(seen, view=replace(seen.view, emergency_stop=fleet))
    assert explain(seen, 'r1').text == (
        f'r1 is stopped: emergency stop {whom}; when all is safe, release it with {release}')


@pytest.mark.parametrize('seen, detail, kind, words', [
    (report('r1', Reason.POSE, mode=Mode.LOST), 'pose error 0.31 m > 0.10 m', 'pose_error',
     'pose error 0.31 m > 0.10 m; relocalize it'),
    (report('r1', Reason.POSE, held=(3, 4)), '', 'pose_outside',
     'at (6.00, 0.00) it is outside its reserved nodes (n3, n4); move it back'),
    (report('r1', Reason.STALE_ODOM), '0.6 s old', 'stale_odom',
     'no fresh odometry for 3.2 s; check its base driver'),
    (report('r1', Reason.STALE_SCAN), '', 'stale_scan', 'no fresh laser scan for 3.2 s'),
    (report('r1', Reason.STALE_ODOM), 'frozen: always the same odometry', 'odom_frozen',
     'its odometry is frozen, or its base does not respond for 3.2 s; check that the base'),
    (report('r1', Reason.STALE_ODOM), 'refused: Odometry.pose: (nan', 'stale_odom',
     'its odometry is refused: Odometry.pose: (nan'),
    (report('r1', Reason.STALE_SCAN), 'rejected: LaserScan.ranges: 0', 'stale_scan',
     'its laser scan is rejected: LaserScan.ranges: 0'),
    (report('r1', Reason.STALE_SCAN), 'frozen: always the same scan', 'scan_frozen',
     'the same scan for 3.2 s; restart the lidar'),
    (report('r1', Reason.SCAN, wanted=(4,), goal=7), 'blind from 0.40 m', 'scan_blind',
     'nor an obstacle (blind from'),
    (report('r1', Reason.SCAN, wanted=(4,), goal=7), 'out of view at 0.20 m', 'scan_remembered',
     'if the robot still waits, restart its edge node, or take it over'),
    (report('r1', Reason.SCAN, wanted=(4,), goal=7), '0.55 m free, 0.62 m needed',
     'scan_too_narrow', 'than the map (0.55 m free, 0.62 m needed); open the door fully'),
    (report('r1', Reason.STALE_CAMERA), 'frozen: always the same image', 'camera_frozen',
     'the same image for 3.2 s; restart the camera driver'),
    (report('r1', Reason.DETECTION, speed_mps=0.5), 'camera is blind: no image yet',
     'camera_blind', 'its speed is limited because its camera is blind: no image yet; check its'),
    (report('r1', Reason.SCAN, speed_mps=0.5), 'blind from range_max, 1.40 m', 'scan_blind',
     'check range_max'),
    (report('r1', Reason.STALE_CAMERA), '0.9 s old', 'stale_camera', 'no fresh camera image'),
    (report('r1', Reason.SCAN, wanted=(4,), goal=7), '0.40 m', 'scan',
     'is stopped: the lidar detects an obstacle about 0.40 m ahead; remove'),
    (report('r1', Reason.SCAN, speed_mps=0.5), '0.90 m', 'scan',
     'is driving: the lidar detects an obstacle about 0.90 m ahead'),
    (report('r1', Reason.DETECTION), 'lane blocked', 'detection',
     'an obstacle ahead (lane blocked); clear the lane'),
    (report('r1', Reason.INACTIVE, mode=Mode.MANUAL), '', 'manual',
     '`swarm manual r1 --off --site row`'),
    (report('r1', Reason.INACTIVE), '', 'inactive', 'its edge node is not active; activate it'),
    (report('r1', Reason.INACTIVE), 'ValueError: odd', 'halted',
     'its agent failed (ValueError: odd); restart its edge node'),
    (report('r1', Reason.FENCED), '', 'fenced', 'took over its name'),
    (report('r1', Reason.PAYLOAD, carrying=True, held=(7,)), '', 'payload', 'is dropping at desk'),
    (report('r1', Reason.PAYLOAD), 'charge', 'payload', 'is charging at n3'),
    (report('r1', Reason.JOINING, mode=Mode.JOINING), '', 'joining',
     'joining, and no leader has answered yet')])
def test_each_reason_of_the_limiter_has_its_sentence(seen, detail, kind, words):
    safeties = {'r1': safety(seen.safety, detail)}
    assert words in said(seen, safeties=safeties)
    assert kinds(seen, safeties=safeties) == [kind]


def test_every_reason_that_a_limiter_can_give_has_a_sentence_of_its_own():
    told = {reason: said(report('r1', reason)) for reason in Reason}
    assert len(set(told.values())) >= len(Reason) - 1, told


def test_who_else_drives_a_base_is_named_with_the_way_out():
    seen = report('r1', Reason.RIVAL)
    word = '/r1/controller_server and /r1/edge publish on /r1/cmd_vel'
    text = said(seen, safeties={'r1': safety(Reason.RIVAL, word)})
    assert f'r1 is stopped: {word}; stop the other publisher' in text
    assert kinds(seen) == ['rival']


def test_a_missing_watchdog_is_not_blamed_on_another_publisher():
    word = 'cmd_vel_watchdog is set, but that node does not publish on /r1/cmd_vel'
    text = said(report('r1', Reason.RIVAL), safeties={'r1': safety(Reason.RIVAL, word)})
    assert f'{word}; robot.launch.py and the unit swarm-robot start it' in text


def test_a_robot_that_was_just_enrolled_waits_for_an_order_and_needs_nobody():
    text = said(report('r1', Reason.FIRST_ORDER))
    assert text == ('r1 is stopped: it was enrolled and is waiting for its first order, or for '
                    '`swarm '
                    'resume --robot r1`')


def test_doubt_about_a_load_says_how_to_settle_it():
    text = said(report('r1', Reason.IN_DOUBT, order_id='o1', errors=('in_doubt',)),
                safeties={'r1': safety(Reason.IN_DOUBT, 'pick at shelf')})
    assert 'unknown whether pick at shelf of order o1 took place' in text
    assert 'settle it (`swarm settle r1 happened --site row`, or `not`' in text


@pytest.mark.parametrize('status, reason, kind, words', [
    (GrantStatus.REFUSED, 'r1: another boot of it reported 0.3 s ago', 'joining_refused',
     'rejected, another boot of it reported 0.3 s ago; if this persists, switch off'),
    (GrantStatus.REFUSED, 'r1: it uses roadmap 5, not 6', 'joining_refused',
     'rejected, it uses roadmap 5, not 6; if this persists, give it the site file'),
    (GrantStatus.REFUSED, 'r1: it is larger than the site allows: 0.90 m', 'joining_refused',
     'it is larger than the site allows: 0.90 m; correct its parameters if it is smaller'),
    (GrantStatus.UNENROLLED, 'r1: an operator must enrol it first', 'unenrolled',
     'joining, but it is not enrolled; enrol it')])
def test_a_robot_that_is_not_let_in_says_why(status, reason, kind, words):
    seen = report('r1', Reason.JOINING, mode=Mode.JOINING, held=())
    grants = {'r1': Grant('r1', 1, 0, 4, 0, 0, (), status, reason=reason)}
    assert words in said(seen, grants=grants)
    assert kinds(seen, grants=grants) == [kind]


def test_a_robot_that_joins_at_the_wrong_place_says_where_it_should_be():
    seen = report('r1', Reason.POSE, mode=Mode.JOINING, held=(), errors=('pose',))
    grants = {'r1': Grant('r1', 1, 0, 4, 0, 0, (4, 5))}
    assert 'outside the nodes reserved for it (n4, n5)' in said(seen, grants=grants)


def test_a_neighbour_that_is_near_is_followed():
    reports = (report('r1', Reason.PEER, wanted=(4,), goal=7), report('r2', held=(4,)))
    assert said(*reports, safeties={'r1': safety(Reason.PEER, 'r2')}) == (
        'r1 is stopped: r2 is near; r2 is idle at n4')


def test_a_silent_robot_is_told_with_how_long():
    assert 'offline for at least 3 s and is marked as lost' in said(lost=('r1',))
    assert 'offline for 12 s' in said(lost=('r1',), silent_s={'r1': 12.0})
    seen = picture(lost=('r1',), silent_s={'r1': 12.0})
    seen = replace(seen, view=replace(seen.view, silent=(LastPlace('r1', 7, 14.04, 0.0),)))
    assert explain(seen, 'r1').text.startswith(
        'r1 has been offline for 12 s, last at desk, x 14.0 y 0.0 m, and is marked as lost; ')
    assert 'offline for 9 s' in said(report('r1'), report_ages_s={'r1': 9.0})


def test_a_robot_that_the_leader_hears_is_not_called_silent():
    lost = picture(lost=('r1',))
    answer = explain(replace(lost, view=replace(lost.view, modes=(Mode.AUTOMATIC,))), 'r1')
    assert [cause.kind for cause in answer.causes] == ['unheard']
    assert '(AUTOMATIC)' in answer.text and 'within 3 s' in answer.text
    assert not answer.to_plain()['person_needed']


def test_a_robot_without_any_odometry_is_not_just_silent():
    text = said(lost=('r1',), safeties={'r1': safety(Reason.STALE_ODOM, 'none yet')})
    assert 'it has no odometry (none yet), so it has no position' in text


def test_a_halted_robot_is_not_just_silent():
    text = said(lost=('r1',), safeties={'r1': safety(Reason.INACTIVE, 'ValueError: odd')})
    assert 'its agent failed (ValueError: odd)' in text


def test_two_programs_of_one_name_are_told_from_a_restart():
    assert kinds(report('r1'), boots={'r1': (1, 2, 1)}) == ['twins']
    assert kinds(report('r1'), boots={'r1': (1, 2)}) == ['idle']


def test_an_unknown_robot_is_told_with_the_known_ones():
    text = said(report('r1'), report('r2'), robot='r999')
    assert 'r999 is unknown on site row' in text and 'known: r1, r2' in text


@pytest.mark.parametrize('seen, words', [
    (report('r1', held=(0,)), 'r1 is idle at shelf: it has no order'),
    (report('r1', goal=7, order_id='o1', speed_mps=1.2, wanted=(4,)),
     'r1 is driving to desk for order o1 at 1.2 m/s, and nothing limits it'),
    (report('r1', goal=7, wanted=(4,)), 'turning, or about to start'),
    (report('r1', order_id='o1'), 'r1 is between two steps of order o1'),
    (report('r1', goal=7, errors=('no_way',)), 'blocks the only route to desk'),
    (report('r1', Reason.AUTHORITY, goal=7, wanted=(4,), speed_mps=0.7),
     'slowing toward the end')])
def test_what_a_robot_does_that_nothing_stops(seen, words):
    assert words in said(seen)


def test_places_are_left_out_on_an_unknown_site():
    assert said(report('r1', held=(0,)), site=None) == 'r1 is idle at node 0: it has no order'


def test_a_chain_is_cut_where_it_gets_too_long():
    count = 20
    reports = [report(f'r{i}', Reason.AUTHORITY, wanted=(i + 1,), held=(i,), goal=99)
               for i in range(count)]
    text = said(*reports, robot='r0', waits=[waits(f'r{i}', i + 1, f'r{i + 1}')
                                             for i in range(count)])
    assert text.endswith(', and so on') and text.count(';') == 11


def test_a_view_of_an_empty_fleet_is_no_trouble():
    empty = FleetView(1, 'c1', 1, 0, ('c1',), (), (), (), 0, 0, 0)
    assert 'known: none' in said(robot='r1', view=empty)


def test_robots_that_flee_or_stand_in_refuges_name_the_alarm_and_how_it_ends():
    view = replace(picture(report('r1')).view, alarm='hall B (smoke), raised by anna')
    assert said(report('r1', held=(3,)), view=view) == (
        'r1 is stopped at n3: there is an alarm (hall B (smoke), raised by anna); when all is '
        'safe, end it with `swarm alarm end --site row`')
    assert kinds(report('r1', held=(3,), goal=7, speed_mps=1.0), view=view) == ['alarm']


@pytest.mark.parametrize('blocks', (BARS, ' bars the way from '))  # also as release 0.1 writes it
def test_who_finds_no_way_for_a_box_is_told_with_it(blocks):
    box = f'something{blocks}a to b, seen 9 s ago by r2'
    words = said(report('r1', goal=7, errors=('no_way',)), processes={
        '/c1': Process('/c1', 1, f'leader, term 1; {box}: clear it away')})
    assert f'the only route to desk; {box}' in words and 'remove the obstacle' in words


def test_a_robot_that_cannot_write_its_journal_says_so():
    assert 'cannot write its journal' in explain(
        picture(report('r1', goal=3, errors=('journal',))), 'r1').text


def test_why_a_scan_is_rejected_is_told_although_the_limiter_knew_no_more_when_it_stopped():
    rejected = 'its laser scan is rejected: LaserScan.header: TF does not connect'
    answer = explain(picture(report('r1', Reason.STALE_SCAN), lacks={'r1': {'scan': rejected}}),
                     'r1')
    assert f'r1 is stopped: {rejected}; fix its lidar driver, its TF' in answer.text


def test_a_cause_has_a_code_its_arguments_and_the_sentences_for_an_operator():
    seen = picture(report('r1', Reason.AUTHORITY), waits=[waits('r1', 4, kind='shut')])
    cause, = explain(seen, 'r1').to_plain()['causes']
    assert (cause['code'], cause['arguments']['target']) == ('way_blocked', 'n4')
    assert cause['operator_text'].startswith('is waiting for the lane near desk, but an operator')
    assert cause['operator_remedy'] == 'reopen the lane when it is clear'
