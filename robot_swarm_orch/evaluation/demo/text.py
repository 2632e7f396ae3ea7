# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The report of a demo for people."""

from typing import List, Optional

from robot_swarm_orch.evaluation.demo.descriptions import FAULTS, HEALTH, INVARIANTS, ORDERS
from robot_swarm_orch.evaluation.demo.report import OF_CAMERAS, OF_SIMULATION_TIME, TIMINGS
from robot_swarm_orch.util.wording import counted

_MIB = 1024 * 1024
# What viewers of the page might change, and where it stands in a half of the run.
_VIEWED = {'tick_overrun_ratio': lambda half: half['tick_overrun_ratio'],
           'decision_s p99': lambda half: half['decision_s']['p99'],
           'failover_s': lambda half: half['failover_s']}
# From here on it is worth telling that the host took the cores away.
STOLEN_RATIO_TOLD = 0.01
# The lines of the summary: a title, the figure without which the line is left out, and the text.
_SUMMARY = (
    ('Orders', 'orders_done', '{orders_done} done, {orders_open} under way or queued, '
     '{orders_failed} failed, {orders_lost} lost, {orders_duplicated} executed twice'),
    ('Collisions', 'overlaps', '{overlaps}'),
    ('Failover', 'failover_s', 'a new leader after {failover_s:.2f} s; '
     '{robots_stopped_in_failover} of the robots had to stop'),
    ('Quorum lost', 'safe_stop_s_max', 'all robots stopped within {safe_stop_s_max:.2f} s '
     '(limit {safe_stop_bound_s:.2f} s)'),
    ('Quorum back', 'resume_s_max', 'robots with a reserved route moved within '
     '{resume_s_max:.2f} s of the first lease'),
    ('Speed', 'real_time_factor', '{real_time_factor:.2f} times real time on this machine'))


def report_text(report: dict) -> str:
    """Return the report as lines of text, the verdict last."""
    return '\n'.join([
        f'{report["robots"]} robots, seed {report["seed"]}, {report["duration_s"]:.0f} s, faults: '
        + (', '.join(report['faults']) or 'none'),
        '',
        *_table('invariants', report, INVARIANTS),
        *(f'  {violation}' for violation in report['violations']),
        *_table('orders', report, ORDERS),
        *_table('faults', report, FAULTS),
        *_fault_lines(report['fault_figures']),
        *_table('health', report, HEALTH),
        *_timings(report),
        *_viewers(report['viewers']),
        *_table('network', report['network'], dict.fromkeys(report['network'], '')),
        *_processes(report['processes']),
        *_verdict(report)])


def summary_text(report: dict) -> str:
    """Return the main results in about ten lines, the verdict last."""
    lines = [
        f'{counted(report["robots"], "robot")} ran for {report["duration_s"]:.0f} s.',
        *(f'  {title:14}{text.format(**report)}' for title, needed, text in _SUMMARY
          if report[needed] is not None)]
    return '\n'.join([*lines, *_verdict(report)])


def _table(title: str, values: dict, descriptions) -> List[str]:
    """Return a titled block of figures; what was not measured says so."""
    return [title, *(f'  {name:34}{_shown(values.get(name)):12}  {description}'.rstrip()
                     for name, description in descriptions.items()), '']


def _fault_lines(faults: List[dict]) -> List[str]:
    """Return what each fault did, a line each and its figures below."""
    lines = []
    for fault in faults:
        lines.append(f'  {fault["fault"]:34}' + ', '.join(fault['victims']))
        lines += [f'    {name:32}{_shown(value)}' for name, value in fault.items()
                  if name not in ('fault', 'victims')]
    return ['results per fault', *lines, ''] if lines else []


def _shown(value) -> str:
    """Return a figure as people read it."""
    if isinstance(value, dict):
        return ', '.join(f'{key} {_shown(item)}' for key, item in value.items()) or 'none'
    if isinstance(value, list):
        return ' to '.join(map(_shown, value))
    return 'not measured' if value is None else f'{value:g}' if isinstance(value, float) \
        else str(value)


def _timings(report: dict) -> List[str]:
    """Return the distributions in milliseconds."""
    lines = [f'  {"timings [ms]":34}{"p50":>9}{"p99":>9}{"max":>9}{"count":>10}']
    for name in TIMINGS:
        summary = report[name]
        if not summary['count'] and name in OF_CAMERAS + OF_SIMULATION_TIME:
            continue
        cells = ''.join(f'{1000 * summary[key]:9.2f}' if summary[key] is not None
                        else f'{"-":>9}' for key in ('p50', 'p99', 'max'))
        lines.append(f'  {name:34}{cells}{summary["count"]:10}')
    return lines + ['']


def _viewers(viewers: Optional[dict]) -> List[str]:
    """Return what the fleet did without viewers of its page and with them, side by side."""
    if viewers is None:
        return []
    halves = viewers['without'], viewers['with']
    with_them = f'{viewers["count"]} viewers'
    return [f'  {"":34}{"without":>12}{with_them:>12}', *(
        f'  {name:34}' + ''.join(f'{_shown(read(half)):>12}' for half in halves)
        for name, read in _VIEWED.items()), '']


def _processes(processes: List[dict]) -> List[str]:
    """Return what each process used; of many robots' processes only the hungriest."""
    edges = [process for process in processes if process['name'].startswith('edge')]
    shown = [process for process in processes if process not in edges]
    if len(edges) > 4:
        worst = max(edges, key=lambda process: process['cpu_share'])
        largest = max(edges, key=lambda process: process['peak_memory_bytes'])
        shown.append({'name': f'worst of {len(edges)} edge processes', 'starts': 1,
                      'cpu_share': worst['cpu_share'],
                      'peak_memory_bytes': largest['peak_memory_bytes']})
    else:
        shown += edges
    total = sum(process['cpu_share'] for process in processes)
    return ['processes', *(
        f'  {process["name"]:34}{process["cpu_share"]:6.3f} core'
        f'{process["peak_memory_bytes"] / _MIB:8.0f} MiB'
        + (f'  started {process["starts"]} times' if process['starts'] > 1 else '')
        for process in shown), f'  {"total":34}{total:6.3f} core', '']


def _stolen(report: dict) -> str:
    """Return a hint for those whose machine is a virtual one on a busy host."""
    share = report.get('stolen_ratio') or 0.0
    return (f'; the host of this virtual machine took {100.0 * share:.1f} % of its CPU time'
            if share >= STOLEN_RATIO_TOLD else '')


def _verdict(report: dict) -> List[str]:
    """Return the last lines: passed, or what broke."""
    has_delivered = report['orders_done'] or report.get('drops')  # others may submit orders, too
    lines = ['PASSED: all invariants and limits held' if has_delivered else
             'INCONCLUSIVE: all invariants and limits held, but the fleet has not shown that it '
             'works']
    if report['too_slow']:
        fitting = report['robots_in_time']
        lines = ['TOO SLOW: nothing unsafe happened, but this machine is too slow for '
                 f'{report["robots"]} robots{_stolen(report)}',
                 *(f'  {failure}' for failure in report['failures'])]
        if fitting is not None:
            lines.append(f'It can run about {counted(fitting, "robot")} in real time (--robots '
                         f'{fitting}), or more if you close other programs. Without --real-time '
                         'it can run any number, more slowly.')
    elif not report['passed']:
        lines = ['FAILED:', *(f'  {failure}' for failure in report['failures'])]
        if any('tick_overrun_ratio' in failure for failure in report['failures']):
            lines.append('  (late ticks: the CPU was saturated; close other programs or run fewer '
                         f'robots{_stolen(report)})')
    if not has_delivered:
        lines.append('No order was completed. The first one takes half a minute or more: raise '
                     '--duration, or watch in the web UI why the robots wait.')
    return lines
