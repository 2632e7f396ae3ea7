# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The verdict on a demo: each broken law is found, and nothing is made up."""

from collections import namedtuple
from dataclasses import replace
import json
from types import SimpleNamespace

import demo_evidence as made
import pytest
from robot_swarm_orch.evaluation.demo.fault_judges import may_resume
from robot_swarm_orch.evaluation.demo.history import History
from robot_swarm_orch.evaluation.demo.report import build_report, robot_process_failures
from robot_swarm_orch.evaluation.demo.text import report_text
from robot_swarm_orch.operations.bringup.supervisor import stolen_ratio
from robot_swarm_orch.types import Lease, Pose, Reason

# Released fields of report.json, which programs may rely on.
PROMISED = {
    'robots', 'seed', 'duration_s', 'overlaps', 'nodes_held_twice', 'orders_accepted',
    'orders_done', 'orders_lost', 'orders_duplicated', 'orders_taken_back', 'orders_retried',
    'orders_per_hour', 'orders_per_hour_ghost',
    'leaders_per_term_max', 'failover_s', 'robots_stopped_in_failover', 'safe_stop_s_max',
    'safe_stop_bound_s', 'resume_s_max', 'nuisance_stops_per_robot_hour', 'tick_overrun_ratio',
    'decision_s', 'route_s', 'commit_s', 'perception_s', 'inference_s', 'network', 'processes',
    'passed', 'failures', 'stolen_ratio', 'too_slow', 'robots_in_time', 'real_time_factor'}


def verdict(evidence, truth=None, ghost=None):
    """Return the report on some evidence."""
    return build_report(evidence, truth or made.truth(), ghost, made.SITE)


def test_a_run_without_a_completed_order_is_inconclusive():
    report = verdict(made.evidence('none'))
    assert report['failures'] == []
    text = report_text(report)
    assert 'PASSED' not in text and 'INCONCLUSIVE' in text and 'No order was completed' in text


def test_a_run_in_which_all_went_well_passes():
    report = verdict(made.evidence('none'), made.truth((89.0, 'drop', {'order': 'foreign'})))
    assert report['failures'] == []
    assert report['passed']
    assert PROMISED <= report.keys()
    json.dumps(report, allow_nan=False)
    assert 'PASSED' in report_text(report)


def test_viewers_of_the_page_are_set_beside_the_time_without_them():
    evidence = made.evidence('leader@100,leader@400')
    for index, lease_s in enumerate((101.2, 401.5)):
        made.killed(evidence, index)
        evidence.observation.hear_lease(made.START_S + lease_s, Lease(2 + index, 'c2', 1, 1.0, ()))
    evidence.viewers_s = made.START_S + 300.0
    evidence.before_viewers = made.healthy()
    later = made.healthy()
    later.merge(made.healthy())
    later.count('tick_overruns', 47)
    evidence.observation.hear_metrics(made.START_S + 600.0, 'edge', later)
    report = verdict(evidence)
    without, seen = report['viewers']['without'], report['viewers']['with']
    assert (without['failover_s'], seen['failover_s']) == (1.2, 1.5)
    assert (without['tick_overrun_ratio'], seen['tick_overrun_ratio']) == (0.0003, 0.005)
    assert seen['decision_s']['count'] == without['decision_s']['count'] == 1000
    assert 'viewers' in report_text(report)


def test_what_was_not_measured_has_no_value():
    report = verdict(made.evidence('none', duration_s=60.0), ghost=100.0)
    for name in ('orders_per_hour', 'failover_s', 'robots_stopped_in_failover', 'safe_stop_s_max',
                 'resume_s_max', 'nuisance_stops_per_robot_hour', 'ghost_ratio'):
        assert report[name] is None, name
    assert report['passed']


def test_an_overlap_fails_the_run():
    report = verdict(made.evidence('none'),
                     made.truth((9.0, 'overlap', {'robots': ['r001', 'r002'], 'gap_m': -0.1})))
    assert report['overlaps'] == 1
    assert not report['passed']
    assert 'overlaps is 1' in report_text(report)


def test_a_node_held_twice_fails_the_run():
    evidence = made.evidence('none')
    for seq, at_s in ((1, 1.0), (2, 1.1)):
        evidence.observation.hear_report(0.0, at_s, made.report('r001', 3, seq=seq))
    evidence.observation.hear_report(0.0, 1.05, made.report('r002', 3, seq=1))
    report = verdict(evidence)
    assert report['nodes_held_twice'] == 1
    assert report['violations'][0] in report_text(report)


def test_a_node_handed_over_is_not_held_twice():
    evidence = made.evidence('none')
    evidence.observation.hear_report(0.0, 1.0, made.report('r001', 3, seq=1))
    evidence.observation.hear_report(0.0, 1.1, made.report('r001', 4, seq=2))
    evidence.observation.hear_report(0.0, 1.2, made.report('r002', 3, seq=1))
    evidence.observation.hear_report(0.0, 1.3, made.report('r002', 3, seq=2))
    assert verdict(evidence)['nodes_held_twice'] == 0


@pytest.mark.parametrize('safety, found', [(Reason.NONE, 1), (Reason.STALE_ODOM, 0)])
def test_a_body_outside_its_nodes_is_found_unless_the_robot_says_that_it_is_lost(safety, found):
    evidence = made.evidence('none')
    evidence.observation.hear_report(0.0, 1.0, made.report('r001', 3, away_m=50.0, safety=safety))
    assert verdict(evidence)['robots_outside_their_nodes'] == found


def test_two_leaders_in_a_term_fail_the_run():
    evidence = made.evidence('none')
    evidence.observation.hear_lease(made.START_S + 1.0, Lease(1, 'c2', 1, 1.0, ()))
    report = verdict(evidence)
    assert report['leaders_per_term_max'] == 2
    assert not report['passed']


def test_an_order_called_done_that_was_never_dropped_is_lost():
    evidence = made.evidence('none')
    first, second = made.handed_in(evidence)
    made.done(evidence, first, made.START_S + 90.0)
    made.done(evidence, second, made.START_S + 91.0)
    report = verdict(evidence, made.truth((89.0, 'drop', {'order': first})))
    assert report['orders_lost'] == 1


def test_an_open_order_that_the_leader_does_not_know_is_lost():
    evidence = made.evidence('none')
    first, second = made.handed_in(evidence)
    evidence.vouched = {first}
    assert verdict(evidence)['orders_lost'] == 1
    evidence.vouched = {first, second}
    assert verdict(evidence)['orders_lost'] == 0
    evidence.counted = 1
    assert verdict(evidence)['orders_lost'] == 1


def test_an_order_picked_twice_is_duplicated():
    evidence = made.evidence('none')
    first, _ = made.handed_in(evidence)
    report = verdict(evidence, made.truth((50.0, 'pick_started', {'order': first}),
                                          (70.0, 'pick_started', {'order': first})))
    assert report['orders_duplicated'] == 1
    assert not report['passed']


@pytest.mark.parametrize('happenings, wrong', [
    ((('pick', 'p'), ('drop', '')), 0), ((('drop', ''),), 1),
    ((('pick', 'p'), ('drop', ''), ('drop', '')), 1),
    ((('pick', 'p'), ('pick', 'p'), ('drop', '')), 1), ((('pick', 'p'), ('drop', 'else')), 1)])
def test_a_done_order_was_picked_once_and_dropped_once_where_it_was_to_be(happenings, wrong):
    evidence = made.evidence('none')
    first, _ = made.handed_in(evidence)
    made.done(evidence, first, made.START_S + 90.0)
    asked = evidence.desk.drop_of([first])[first]
    report = verdict(evidence, made.truth(*(
        (80.0 + t, event, {'order': first, 'place': place or asked})
        for t, (event, place) in enumerate(happenings))))
    assert report['orders_not_done_once'] == wrong
    assert report['passed'] == (not wrong)
    assert report['picks'] == [event for event, _ in happenings].count('pick')


def test_an_order_that_stands_twice_in_the_history_fails_the_run():
    evidence = made.evidence('none')
    first, second = made.handed_in(evidence)
    evidence.history = History()
    evidence.history.accepted.update({first: {(3, 0)}, second: {(4, 0)}})
    assert verdict(evidence)['passed']
    evidence.history.accepted[second].add((9, 1))
    report = verdict(evidence)
    assert report['orders_not_once_in_history'] == 1 and not report['passed']
    assert report['orders_in_history'] == 2


def test_an_order_that_began_before_the_one_that_comes_first_was_done_fails_the_run():
    evidence = made.evidence('none')
    first, second = made.handed_in(evidence)
    evidence.desk.after = {second: first}
    evidence.history = History()
    evidence.history.accepted.update({first: {(3, 0)}, second: {(4, 0)}})
    evidence.history.done.update({first: {(7, 1)}})
    for begun, early in (((7, 2), 0), ((7, 0), 1), ((8, 0), 0)):
        evidence.history.begun[second] = {begun}
        report = verdict(evidence)
        assert (report['orders_begun_too_early'], report['passed']) == (early, not early)


def test_an_end_that_was_taken_back_fails_the_run():
    evidence = made.evidence('none')
    evidence.desk.taken_back['o1'] = 'DONE, then ASSIGNED'
    report = verdict(evidence)
    assert report['orders_taken_back'] == 1 and not report['passed']


def test_the_rate_counts_drops_in_the_steady_state_alone():
    evidence = made.evidence('none')
    begin, end = evidence.timeline.steady
    drops = [(t, 'drop', {'order': f'o{t}'}) for t in (begin - 1.0, begin + 1.0, end - 1.0)]
    report = verdict(evidence, made.truth(*drops), ghost=30.0)
    assert report['orders_per_hour'] == pytest.approx(2 * 3600.0 / (end - begin), abs=0.1)
    assert report['ghost_ratio'] < 0.7
    assert not report['passed']


@pytest.mark.parametrize('name, value, word', [
    ('decision_s', 0.05, 'decision_s'), ('route_s', 0.2, 'route_s'),
    ('perception_s', 0.02, 'perception_s')])
def test_slow_decisions_fail_the_run(name, value, word):
    evidence = made.evidence('none')
    slow = made.healthy()
    for _ in range(100):
        slow.observe(name, value)
    evidence.observation.hear_metrics(0.0, 'edge', slow)
    failed = [failure for failure in verdict(evidence)['failures'] if word in failure]
    assert failed and ' has a p99 of 0.' in failed[0]


def test_late_ticks_fail_the_run():
    evidence = made.evidence('none')
    late = made.healthy()
    late.count('tick_overruns', 200)
    evidence.observation.hear_metrics(0.0, 'edge', late)
    assert any('tick_overrun_ratio' in failure for failure in verdict(evidence)['failures'])


def test_ticks_that_a_frozen_process_left_out_are_not_held_against_it():
    evidence = made.evidence('freeze-edge@300+6')
    late = made.healthy()
    late.count('tick_overruns', 200)
    evidence.observation.hear_metrics(0.0, 'edge', late)
    report = verdict(evidence)
    assert report['tick_overrun_ratio'] > 0.01
    assert not any('tick_overrun_ratio' in failure for failure in report['failures'])


def test_the_figures_of_a_killed_process_are_kept():
    evidence = made.evidence('none')
    before = verdict(evidence)['decision_s']['count']
    evidence.observation.process_ended('edge')
    evidence.observation.hear_metrics(0.0, 'edge', made.healthy())
    assert verdict(evidence)['decision_s']['count'] == 2 * before


def test_a_failover_is_timed_to_the_new_leaders_first_lease():
    evidence = made.evidence('leader@300')
    killed_s = made.killed(evidence)
    evidence.observation.hear_lease(killed_s + 0.02, Lease(1, 'c1', 99, 1.0, ()))  # still queued
    evidence.observation.hear_lease(killed_s + 0.31, Lease(2, 'c2', 1, 1.0, ()))
    report = verdict(evidence)
    assert report['failover_s'] == pytest.approx(0.31)
    assert report['robots_stopped_in_failover'] == 0
    assert report['passed']


def test_a_robot_that_stops_in_a_failover_fails_the_run():
    evidence = made.evidence('leader@300')
    killed_s = made.killed(evidence)
    evidence.observation.hear_report(killed_s + 1.1, 1.0,
                                     made.report('r001', safety=Reason.LEASE))
    evidence.observation.hear_lease(killed_s + 1.2, Lease(2, 'c2', 1, 1.0, ()))
    report = verdict(evidence)
    assert report['robots_stopped_in_failover'] == 1
    assert not report['passed']


def test_nobody_leading_after_a_fault_fails_the_run():
    evidence = made.evidence('leader@300')
    made.killed(evidence)
    assert any('no leader' in failure for failure in verdict(evidence)['failures'])


def majority(stop_s, lease_s=8.5, resume_s=9.0):
    """Return evidence and truth of a majority's death, times from the kill."""
    evidence = made.evidence('majority@300')
    killed_s = made.killed(evidence)
    seen, at = evidence.observation, killed_s - made.START_S
    seen.hear_report(killed_s + 2.0, 1.0, made.report('r001', away_m=0.9, safety=Reason.LEASE))
    seen.hear_report(killed_s + 2.0, 1.0, made.report('r002', 9, safety=Reason.LEASE))
    seen.hear_lease(killed_s + lease_s, Lease(2, 'c2', 1, 1.0, ()))
    return evidence, made.truth(
        (10.0, 'moves', {'robot': 'r001'}), (at + stop_s, 'rests', {'robot': 'r001'}),
        (at + resume_s, 'moves', {'robot': 'r001'}))


def test_safe_stop_and_resume_are_read_from_ground_truth():
    report = verdict(*majority(stop_s=2.2))
    assert report['safe_stop_s_max'] == pytest.approx(2.2)
    assert report['resume_s_max'] == pytest.approx(0.5)
    assert report['robots_with_authority_to_resume'] == 1  # the other one stands at its last node
    assert report['passed']


@pytest.mark.parametrize('share, is_timed', [(-0.4, True), (0.0, False), (0.4, False)])
def test_a_close_follower_must_resume_only_before_its_last_node(share, is_timed):
    ahead = made.SITE.successors[0][0]
    x_m, y_m = made.SITE.xy[0] + share * (made.SITE.xy[ahead] - made.SITE.xy[0])
    report = replace(made.report('r001', safety=Reason.LEASE), heir_of=(ahead,),
                     pose=Pose(x_m, y_m, 0.0))
    assert may_resume(report, made.SITE) == is_timed


def test_an_observer_found_late_learns_of_the_new_lease_from_the_robots():
    evidence, truth = majority(stop_s=2.2, lease_s=9.5, resume_s=8.8)
    record = evidence.faults[0]
    record.ended_s = record.begun_s + 8.0
    again = replace(made.report('r001', away_m=0.9, safety=Reason.LEASE), term=2, lease_seq=1)
    observation = made.evidence('majority@300').observation
    first = made.report('r001', away_m=0.9, safety=Reason.LEASE)
    for at_s, report in ((2.0, first), (8.6, again)):
        observation.hear_report(record.begun_s + at_s, 1.0, report)
    observation.hear_lease(record.begun_s + 9.5, Lease(2, 'c2', 1, 1.0, ()))
    evidence.observation = observation
    report = verdict(evidence, truth)
    assert report['safe_stop_s_max'] == pytest.approx(2.2)
    assert report['resume_s_max'] == pytest.approx(0.2)


def test_an_observer_that_missed_the_first_leases_blames_no_robot_for_moving():
    evidence, truth = majority(stop_s=2.2, lease_s=8.9, resume_s=8.7)
    record = evidence.faults[0]
    assert any('under the old term' in text for text in verdict(evidence, truth)['failures'])
    renewed = replace(made.report('r001', away_m=0.9, seq=2), term=2, lease_seq=1)
    evidence.observation.hear_report(record.begun_s + 8.6, 1.0, renewed)
    report = verdict(evidence, truth)
    assert report['passed'] and report['resume_s_max'] == pytest.approx(0.1)


@pytest.mark.parametrize('late, passes', [(0, True), (200, False)])
def test_late_ticks_of_the_start_can_be_left_out(late, passes):
    evidence = made.evidence('none')
    metrics = evidence.observation.metrics['edge']
    metrics.count('tick_overruns', 500)
    evidence.observation.skip_ticks_so_far()
    metrics.count('ticks', 10_000)
    metrics.count('tick_overruns', late)
    assert verdict(evidence)['passed'] == passes


def test_a_stop_beyond_the_bound_fails_the_run():
    report = verdict(*majority(stop_s=made.BOUND_S + 0.1))
    assert any('safe_stop_s_max' in failure for failure in report['failures'])


def test_a_robot_that_never_comes_to_rest_fails_the_run():
    report = verdict(*majority(stop_s=8.6))
    assert any('still moving' in failure for failure in report['failures'])


def test_a_robot_that_resumes_late_or_never_fails_the_run():
    late = verdict(*majority(stop_s=2.0, resume_s=12.0))
    assert any('resume_s_max' in failure for failure in late['failures'])
    evidence, _ = majority(stop_s=2.0)
    at = evidence.faults[0].begun_s - made.START_S
    never = verdict(evidence, made.truth((10.0, 'moves', {'robot': 'r001'}),
                                         (at + 2.0, 'rests', {'robot': 'r001'})))
    assert any('never moved' in failure for failure in never['failures'])


def test_what_went_wrong_on_the_way_fails_the_run():
    evidence = made.evidence('none')
    evidence.trouble.append('sim ended with status 1')
    evidence.forced.append('edge_2')
    evidence.segments_left.append('fastrtps_1234')
    failures = '\n'.join(verdict(evidence)['failures'])
    assert 'sim ended' in failures
    assert 'edge_2 had to be killed' in failures
    assert 'fastrtps_1234' in failures


def test_a_robots_own_process_has_a_budget():
    def process(name, cpu, mebibytes):
        return {'name': name, 'cpu_share': cpu, 'peak_memory_bytes': mebibytes * 2 ** 20}
    found = robot_process_failures([process('edge_1', 0.2, 90), process('edge_2', 0.7, 90),
                                    process('edge_3', 0.2, 300), process('sim', 0.9, 300)])
    assert len(found) == 2
    evidence = made.evidence('none', robots_per_process=1)
    evidence.usage = {'edge_1': SimpleNamespace(cpu_share=0.9, peak_bytes=1, starts=1)}
    assert not verdict(evidence)['passed']


def test_time_that_the_world_lost_shows_in_its_real_time_factor():
    evidence, sim = made.evidence('none'), made.healthy()
    assert verdict(evidence)['real_time_factor'] is None
    sim.count('sim_ran_s', 150.0)
    sim.count('sim_stalled_s', 50.0)
    evidence.observation.hear_metrics(0.0, 'sim', sim)
    assert verdict(evidence)['real_time_factor'] == 0.75


def test_late_ticks_on_a_busy_host_are_said_to_be_its_doing_and_still_fail():
    evidence = made.evidence('none')
    late = made.healthy()
    late.count('tick_overruns', 200)
    evidence.observation.hear_metrics(0.0, 'edge', late)
    evidence.stolen_ratio = 0.069
    report = verdict(evidence)
    assert not report['passed'] and report['stolen_ratio'] == 0.069
    assert 'the host of this virtual machine took 6.9 %' in report_text(report)


def late_fleet():
    """Return the evidence of a fleet that filled two cores and ticked late."""
    evidence = made.evidence('none')
    late = made.healthy()
    late.count('tick_overruns', 700)
    evidence.observation.hear_metrics(0.0, 'edge', late)
    evidence.usage = {'edge': SimpleNamespace(cpu_share=1.8, peak_bytes=1, starts=1)}
    evidence.idle_cores = 0.2
    return evidence


def test_a_machine_that_is_too_slow_is_told_from_a_fleet_that_is_unsafe():
    report = verdict(late_fleet())
    assert report['too_slow'] and not report['passed']
    text = report_text(report)
    assert 'TOO SLOW: nothing unsafe happened' in text and 'FAILED' not in text
    assert f'--robots {report["robots_in_time"]}' in text


def test_fewer_robots_are_advised_than_were_late_whatever_the_cores_had_to_spare():
    evidence = late_fleet()
    evidence.idle_cores = 14.0
    report = verdict(evidence)
    assert report['too_slow'] and report['robots_in_time'] < report['robots']


def test_what_is_unsafe_is_never_put_down_to_a_slow_machine():
    report = verdict(late_fleet(), made.truth(
        (9.0, 'overlap', {'robots': ['r001', 'r002'], 'gap_m': -0.1})))
    assert not report['too_slow'] and 'FAILED' in report_text(report)


def test_low_throughput_on_time_is_no_matter_of_the_machine():
    evidence = made.evidence('none')
    report = verdict(evidence, ghost=1e6)
    assert report['failures'] and not report['too_slow']


def test_the_stolen_share_counts_no_time_twice():
    Times = namedtuple('Times', 'user nice system idle iowait irq softirq steal guest guest_nice')
    before, after = Times(*[0.0] * 10), Times(40.0, 0.0, 10.0, 45.0, 0.0, 0.0, 0.0, 5.0, 40.0, 0.0)
    assert stolen_ratio(before, after) == 0.05
    assert stolen_ratio(after, after) is None
    assert stolen_ratio(object(), object()) is None


@pytest.mark.parametrize('name, passes', [('decision_s', True), ('decision_cpu_s', False)])
def test_on_simulation_time_the_cpu_time_of_decisions_is_judged(name, passes):
    evidence, slow = made.evidence('none'), made.healthy()
    evidence.options = replace(evidence.options, simulation_time=True)
    for _ in range(100):
        slow.observe(name, 0.02)
    evidence.observation.hear_metrics(0.0, 'edge', slow)
    assert passes == (not any('decision' in failure for failure in verdict(evidence)['failures']))
