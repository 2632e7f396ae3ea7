# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The verdict on a demo: `report.json`, and what of it broke an invariant or a bound.

Each figure is described in docs/how_to/simulate.md. A figure that a run was too short for, or that
nothing measured, is None (null in JSON) and judged by nobody; it is never made up.
"""

from math import inf
from operator import ge, gt, lt
from typing import Dict, List, Optional

from robot_swarm_orch.evaluation.demo.capacity import robots_in_time
from robot_swarm_orch.evaluation.demo.evidence import Evidence
from robot_swarm_orch.evaluation.demo.fault_judges import fault_figures, FaultFigures, worst
from robot_swarm_orch.evaluation.demo.observation import late_share, NUISANCE
from robot_swarm_orch.evaluation.demo.timeline import FREEZE_EDGE, STEADY_LEAST_S
from robot_swarm_orch.evaluation.demo.truth import Truth
from robot_swarm_orch.site.node_names import with_node_names
from robot_swarm_orch.util.metrics import Metrics, with_prefix

RESUME_BOUND_S = 2.0
GHOST_RATIO_LEAST = 0.70
OVERRUN_RATIO_BOUND = 0.01
DECISION_BOUND_S = 0.010
ROUTE_BOUND_S = 0.050
PERCEPTION_BOUND_S = 0.005
OF_CAMERAS = ('perception_s', 'inference_s')
OF_SIMULATION_TIME = ('decision_cpu_s', 'route_cpu_s')
TIMINGS = ('decision_s', 'route_s', *OF_SIMULATION_TIME, 'commit_s', 'tick_s', *OF_CAMERAS)
"""Distributions that the processes keep; some only with cameras or on simulation time."""
ROBOT_MEMORY_BOUND = 256 * 1024 * 1024
ROBOT_CPU_BOUND = 0.5
# Bounds that a machine breaks which is too slow, and what follows from that.
LATENESS = {'tick_overrun_ratio', 'decision_s', 'route_s', 'perception_s', *OF_SIMULATION_TIME}
OF_LATENESS = {'robots_stopped_in_failover', 'resume_s_max', 'ghost_ratio'}
# Of broken invariants all are counted, and so many described.
VIOLATIONS_TOLD = 20


def build_report(evidence: Evidence, truth: Truth, ghost_per_hour: Optional[float],
                 site) -> dict:
    """Return the report as plain values, ready for JSON."""
    options, observation = evidence.options, evidence.observation
    metrics = observation.all_metrics()
    faults = fault_figures(evidence, truth, site)
    report = {
        'scenario': options.scenario or None,
        'robots': options.robots,
        'robots_per_process': options.robots_per_process,
        'seed': options.seed,
        **({'ordinary_day': options.ordinary_day} if options.ordinary_day else {}),
        'simulation_time': options.simulation_time,
        'duration_s': round(evidence.end_s - evidence.start_s, 3),
        'faults': [str(fault) for fault in evidence.timeline.faults],
        **_invariants(evidence, truth, site),
        **_orders(evidence, truth, ghost_per_hour),
        **_failover(evidence, faults),
        'fault_figures': [fault.as_dict() for fault in faults],
        **_health(evidence, metrics),
        'viewers': _viewers(evidence, metrics, faults),
        'network': network(metrics, observation, evidence, options.robots),
        'processes': [
            {'name': name, 'cpu_share': round(usage.cpu_share, 4),
             'peak_memory_bytes': usage.peak_bytes, 'starts': usage.starts}
            for name, usage in evidence.usage.items()],
        'trouble': list(evidence.trouble),
    }
    report['failures'] = failures(report, faults, evidence)
    report['passed'] = not report['failures']
    report['too_slow'] = is_too_slow(report)
    report['robots_in_time'] = _robots_in_time(evidence, report['too_slow'])
    return report


def is_too_slow(report: dict) -> bool:
    """
    Return whether all that broke is that the machine computed too late.

    Robots that are late stop sooner and oftener, so throughput and the way through a failover
    suffer along with it. No robot is less safe for it: what is unsafe is never put down to that.
    """
    broken = set(_broken_bounds(report))
    return (bool(broken & LATENESS) and broken <= LATENESS | OF_LATENESS
            and len(broken) == len(report['failures']))


def _robots_in_time(evidence: Evidence, is_late: bool) -> Optional[int]:
    """
    Return how many robots this machine would move in time, by what these took of it.

    is_late: whether these were too many, whatever the cores had to spare.
    """
    taken = sum(usage.cpu_share for usage in evidence.usage.values())
    if evidence.idle_cores is None or not taken or evidence.options.simulation_time:
        return None
    beside = sum(usage.cpu_share for name, usage in evidence.usage.items()
                 if name.startswith(('coordinator', 'gateway', 'action', 'demo')))
    robots = evidence.options.robots
    found = robots_in_time((taken - beside) / robots, taken + evidence.idle_cores, beside)
    return min(found, max(1, 3 * robots // 4)) if is_late else found


def _invariants(evidence: Evidence, truth: Truth, site) -> dict:
    """Return what must be zero, or one leader a term."""
    observation = evidence.observation
    return {
        'overlaps': len(truth.overlaps),
        'nodes_held_twice': len(observation.holds.violations),
        'robots_outside_their_nodes': len(observation.inside.violations),
        'leaders_per_term_max': observation.leaders.most_in_a_term,
        'violations': [*(f'{t:.2f} s: {one} and {two} overlap' for t, one, two in truth.overlaps),
                       *(with_node_names(site, text) for text in observation.holds.violations),
                       *observation.inside.violations,
                       *observation.leaders.violations][:VIOLATIONS_TOLD],
        'reports_heard': observation.reports_heard,
    }


def _orders(evidence: Evidence, truth: Truth, ghost_per_hour: Optional[float]) -> dict:
    """Return what became of the orders, and how many an hour."""
    desk, history = evidence.desk, evidence.history
    per_hour = orders_per_hour(evidence, truth)
    return {
        'orders_accepted': len(desk.accepted),
        'orders_done': len(desk.done_s),
        'orders_open': len(desk.open()),
        'orders_failed': len(desk.ended) - len(desk.done_s),
        'orders_refused': sum(desk.refused.values()),
        'orders_lost': len(lost_orders(evidence, truth)) + uncounted_orders(evidence),
        'orders_duplicated': len(truth.repeated()),
        'orders_taken_back': len(desk.taken_back),
        'places_chosen': desk.workflows and len(desk.workflows.places.chosen),
        'places_given_twice': desk.workflows and len(desk.workflows.places.violations),
        'confirmations': desk.workflows and len(desk.workflows.waits.steps),
        'action_results': desk.workflows and desk.workflows.action_results,
        'steps_unconfirmed': desk.workflows and len(desk.workflows.waits.violations),
        'orders_not_done_once': len(truth.not_once(desk.drop_of(desk.done_s))),
        'orders_not_once_in_history': None if history is None else len(
            history.not_once(desk.accepted, desk.ended)),
        'orders_begun_too_early': None if history is None else len(
            history.too_early(desk.after)),
        'appointments': len(desk.appointments(evidence.end_s)),
        'appointments_missed': len(desk.missed(evidence.end_s)),
        'orders_in_history': None if history is None else len(history.accepted),
        'entries_unkept': None if history is None else history.unkept,
        'picks': sum(truth.picks.values()),
        'drops': len(truth.drops),
        'orders_retried': desk.retries,
        'orders_retried_after_end': desk.retries_after_end,
        'orders_per_hour': per_hour,
        'orders_per_hour_ghost': _rounded(ghost_per_hour, 1),
        'ghost_ratio': (round(per_hour / ghost_per_hour, 4)
                        if per_hour is not None and ghost_per_hour else None),
    }


def lost_orders(evidence: Evidence, truth: Truth) -> List[str]:
    """
    Return the accepted orders that were lost.

    Those called done whose load was never set down, and those neither ended nor, when asked at
    the end, known to the leader.
    """
    desk = evidence.desk
    hollow = desk.done_s.keys() - truth.dropped()
    unknown = set() if evidence.vouched is None else desk.open() - evidence.vouched
    return sorted(hollow | unknown)


def uncounted_orders(evidence: Evidence) -> int:
    """Return by how many the leader's own count fell short of the orders it had accepted."""
    if evidence.counted is None:
        return 0
    return max(0, len(evidence.desk.accepted) - evidence.counted)


def orders_per_hour(evidence: Evidence, truth: Truth) -> Optional[float]:
    """Return the rate of loads set down in the steady state; None when it was too short."""
    steady = evidence.steady
    if steady is None:
        return None
    begin, end = (evidence.start_s + t for t in steady)
    end = min(end, evidence.end_s)
    if end - begin < STEADY_LEAST_S:
        return None
    return round(3600.0 * truth.drops_between(begin, end) / (end - begin), 1)


def _failover(evidence: Evidence, faults: List[FaultFigures]) -> dict:
    """Return the worst of what the faults did."""
    return {
        'failover_s': worst(faults, 'failover_s'),
        'robots_stopped_in_failover': worst(faults, 'robots_stopped', total=True),
        'safe_stop_s_max': worst(faults, 'safe_stop_s'),
        'safe_stop_bound_s': _rounded(evidence.bound_s),
        'resume_s_max': worst(faults, 'resume_s'),
        'robots_with_authority_to_resume': worst(faults, 'robots_with_authority', total=True),
    }


def _health(evidence: Evidence, metrics: Metrics) -> dict:
    """Return the figures that the processes keep of themselves."""
    ran_s, lost_s = (metrics.counters.get(name, 0.0) for name in ('sim_ran_s', 'sim_stalled_s'))
    simulated_s = evidence.end_s - evidence.start_s
    factor = ran_s / (ran_s + lost_s) if ran_s else None
    if evidence.options.simulation_time:
        factor = simulated_s / evidence.real_s if evidence.real_s else None
    return {
        'real_time_factor': _rounded(factor, 3),
        'cpu_s_per_simulated_s': (round(evidence.cpu_s / simulated_s, 3) if evidence.cpu_s
                                  else None),
        'nuisance_stops_per_robot_hour': nuisance_stops(evidence),
        'stops': with_prefix(metrics.counters, 'stops.'),
        'tick_overrun_ratio': _rounded(evidence.observation.late_ticks(), 6),
        'stolen_ratio': _rounded(evidence.stolen_ratio, 4),
        **{name: _summary(metrics, name)
           for name in TIMINGS},
    }


def _viewers(evidence: Evidence, metrics: Metrics, faults: List[FaultFigures]) -> Optional[dict]:
    """Return how the fleet did before viewers of the page came, and with them."""
    came_s = evidence.viewers_s
    if came_s is None:
        return None
    halves = {'without': evidence.before_viewers, 'with': metrics.since(evidence.before_viewers)}
    return {'count': evidence.options.viewers, **{name: {
        'tick_overrun_ratio': _rounded(late_share(half), 6),
        'decision_s': _summary(half, 'decision_s'),
        'failover_s': worst([fault for fault, record in zip(faults, evidence.faults)
                             if (record.begun_s >= came_s) == (name == 'with')], 'failover_s'),
    } for name, half in halves.items()}}


def nuisance_stops(evidence: Evidence) -> Optional[float]:
    """Return stops for no good reason, per robot and hour of the steady state."""
    begin, end = (evidence.steady_metrics.get(name) for name in ('begin', 'end'))
    steady = evidence.steady
    if begin is None or end is None or steady is None or steady[1] - steady[0] < STEADY_LEAST_S:
        return None
    stops = sum(end.counters.get(f'stops.{reason.name}', 0)
                - begin.counters.get(f'stops.{reason.name}', 0) for reason in NUISANCE)
    hours = evidence.options.robots * (steady[1] - steady[0]) / 3600.0
    return round(stops / hours, 4)


def network(metrics: Metrics, observation, evidence: Evidence, robots: int) -> dict:
    """Return the load on the message plane, as the processes counted it."""
    lived_s = evidence.end_s - evidence.start_s
    counters = metrics.counters
    endpoints = [m.counters['endpoints'] for m in observation.metrics.values()
                 if 'endpoints' in m.counters]

    def rate(name: str, scale: float, digits: int) -> Optional[float]:
        is_known = name in counters and lived_s > 0
        return round(scale * counters[name] / lived_s, digits) if is_known else None
    return {
        **{f'{what}_per_s_and_robot': rate(what, 1.0 / robots, 2)
           for what in ('messages_sent', 'messages_received', 'bytes_sent', 'bytes_received')},
        'endpoints_per_participant_max': max(endpoints, default=None),
        'endpoints_per_participant_mean': (round(sum(endpoints) / len(endpoints), 1)
                                           if endpoints else None),
        'endpoint_changes_per_min': rate('endpoint_changes', 60.0, 3),
    }


def failures(report: dict, faults: List[FaultFigures], evidence: Evidence) -> List[str]:
    """Return what broke, in words; empty when all is well."""
    found = list(report['trouble'])
    for name in ('overlaps', 'nodes_held_twice', 'robots_outside_their_nodes', 'orders_lost',
                 'orders_duplicated', 'orders_taken_back', 'orders_not_done_once',
                 'orders_not_once_in_history', 'orders_begun_too_early', 'places_given_twice',
                 'steps_unconfirmed'):
        if report.get(name):
            found.append(f'{name} is {report[name]}, must be 0')
    if report['leaders_per_term_max'] > 1:
        found.append(f'leaders_per_term_max is {report["leaders_per_term_max"]}, must be 1')
    found += [failure for fault in faults for failure in fault.failures]
    found += _broken_bounds(report).values()
    if evidence.observation.robots and evidence.options.robots_per_process == 1:
        found += robot_process_failures(report['processes'])
    found += [f'{name} had to be killed: it did not exit when asked' for name in evidence.forced]
    if evidence.segments_left:
        found.append(f'{len(evidence.segments_left)} shared-memory segments were left behind, '
                     f'such as {evidence.segments_left[0]}')
    return found


def _broken_bounds(report: dict) -> Dict[str, str]:
    """Return the measured figures that break their bounds, each with a sentence."""
    # Simulation time lets a fleet fill the cores, so waiting for one is not held against it.
    decision, route = (OF_SIMULATION_TIME if report.get('simulation_time')
                       else ('decision_s', 'route_s'))
    # A process that was frozen on purpose has left its ticks out.
    ticked = not any(fault.startswith(f'{FREEZE_EDGE}@') for fault in (
        *report['faults'], *(one['fault'] for one in report['fault_figures'])))
    is_day = report.get('ordinary_day')  # two limits hold for an empty floor only
    broken = {}
    for name, breaks, word, bound in (
            ('robots_stopped_in_failover', gt, 'at most', 0),
            ('safe_stop_s_max', gt, 'at most', report['safe_stop_bound_s']),
            ('resume_s_max', gt, 'at most', inf if is_day else RESUME_BOUND_S),
            ('ghost_ratio', lt, 'at least', 0.0 if is_day else GHOST_RATIO_LEAST),
            ('tick_overrun_ratio', ge, 'under', OVERRUN_RATIO_BOUND if ticked else inf),
            (decision, gt, 'under', DECISION_BOUND_S),
            (route, gt, 'under', ROUTE_BOUND_S),
            ('perception_s', gt, 'under', PERCEPTION_BOUND_S)):
        value = report[name]['p99'] if name in TIMINGS else report[name]
        if value is not None and breaks(value, bound):
            told = f'has a p99 of {value:g}' if name in TIMINGS else f'is {value}'
            broken[name] = f'{name} {told}, must be {word} {bound}'
    return broken


def robot_process_failures(processes: List[dict]) -> List[str]:
    """Return the robots' processes that use more than one robot may."""
    found = []
    for process in processes:
        if not process['name'].startswith('edge'):
            continue
        if process['peak_memory_bytes'] > ROBOT_MEMORY_BOUND:
            found.append(f'{process["name"]} used {process["peak_memory_bytes"] / 2**20:.0f} MiB, '
                         f'must be at most {ROBOT_MEMORY_BOUND / 2**20:.0f}')
        if process['cpu_share'] > ROBOT_CPU_BOUND:
            found.append(f'{process["name"]} used {process["cpu_share"]:.2f} of a core, must be '
                         f'at most {ROBOT_CPU_BOUND}')
    return found


def _summary(metrics: Metrics, name: str) -> Dict[str, Optional[float]]:
    """Return p50, p99, max and count of a histogram."""
    summary = metrics.histogram(name).summary()
    return {key: _rounded(summary[key], 6) for key in ('p50', 'p99', 'max', 'count')}


def _rounded(value, digits: int = 3):
    """Return a number rounded, None as None."""
    return None if value is None else round(value, digits)
