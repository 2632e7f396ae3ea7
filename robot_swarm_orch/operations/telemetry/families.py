# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which Prometheus metric each figure of `Metrics` becomes: one table for code, page and dashboard.

A family draws on one or more names of `Metrics`. A name that ends in a full stop is a prefix, and
what follows it are label values, separated by full stops. Every sample has the label `site`; the
number of label values is bounded by the code that writes them, or by the number of robots.

Each metric is told twice: under `Family.full_name`, which no other program's metric has, and under
its short name, for dashboards and rules that ask for that.
"""

from dataclasses import dataclass, field
from pathlib import Path
import sys
from typing import Dict, Mapping, Tuple

PREFIX = 'robot_swarm_'
COUNTER, GAUGE, HISTOGRAM = 'counter', 'gauge', 'histogram'
TICKS_S = (0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0)
WAITS_S = (0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 60.0, 120.0)
TASKS_S = (5.0, 10.0, 20.0, 30.0, 60.0, 90.0, 120.0, 180.0, 240.0, 300.0, 600.0, 1200.0, 3600.0)
FAILOVERS_S = (0.1, 0.2, 0.3, 0.4, 0.5, 0.75, 1.0, 2.0, 5.0, 10.0, 30.0)


@dataclass(frozen=True)
class Family:
    """One Prometheus metric. `sources` maps a name of `Metrics` to the first label values."""

    name: str
    kind: str
    doc: str
    told_by: str  # which process has it
    sources: Mapping[str, Tuple[str, ...]] = field(default_factory=dict)
    labels: Tuple[str, ...] = ()  # besides `site`
    bounds: Tuple[float, ...] = ()  # upper bounds of a histogram's buckets

    @property
    def full_name(self) -> str:
        """Return the name that tells it from metrics of other programs."""
        return PREFIX + self.name


LOOPS = (('', 'control'), ('consensus_', 'consensus'), ('sim_', 'simulation'))


def _loops(what: str) -> Dict[str, Tuple[str, ...]]:
    """Return the sources of a figure that each periodic loop keeps."""
    return {prefix + what: (loop,) for prefix, loop in LOOPS}


FAMILIES: Tuple[Family, ...] = (
    Family('orders_total', COUNTER,
           'Orders by status (accepted, refused, done, failed, cancelled, in_doubt) and type.',
           'leader', {'orders.': ()}, ('status', 'task_type')),
    Family('queue_depth', GAUGE, 'Accepted orders that are waiting for a robot.', 'leader',
           {'queue_depth': ()}),
    Family('queue_bound', GAUGE,
           'Capacity of the order queue; further orders are rejected.', 'leader',
           {'queue_bound': ()}),
    Family('orders_open', GAUGE, 'Orders that robots are executing.', 'leader',
           {'orders_open': ()}),
    Family('task_latency_seconds', HISTOGRAM,
           'Order latency from acceptance to DONE; counts only time with a leader.', 'leader',
           {'task_latency_s.': ()}, ('task_type',), TASKS_S),
    Family('task_deadline_miss_total', COUNTER,
           'Orders that missed their deadline.', 'leader',
           {'deadline_misses.': ()}, ('task_type',)),
    Family('assignments_total', COUNTER,
           'Task allocation results: given to a robot (assigned), outdated when applied '
           '(refused), or given back by a robot before the pick (returned).', 'leader',
           {'assignments.': ()}, ('result',)),
    Family('robots', GAUGE, 'Enrolled robots by mode, as reported to the leader.', 'leader',
           {'robot_modes.': ()}, ('mode',)),
    Family('stalled_robots', GAUGE, 'Robots that make no progress toward their goals.', 'leader',
           {'stalled_robots': ()}),
    Family('schedule_in_force', GAUGE, '1 while robots follow the traffic schedule, 0 while they '
           'plan their own routes.', 'leader', {'schedule_in_force': ()}),
    Family('stall_seconds', GAUGE,
           'Time without progress of each current stall, with its robots and first place.',
           'leader', {}, ('robots', 'place', 'cause')),
    Family('consensus_term', GAUGE, 'Current Raft term of this coordinator.', 'coordinators',
           {'consensus_term': ()}),
    Family('consensus_is_leader', GAUGE, '1 while this coordinator is the active leader, else 0.',
           'coordinators', {'consensus_is_leader': ()}),
    Family('consensus_commit_index', GAUGE,
           'Highest committed Raft log index known to this coordinator.',
           'coordinators', {'consensus_commit_index': ()}),
    Family('consensus_elections_total', COUNTER,
           'Raft elections in which this coordinator was a candidate.',
           'coordinators', {'consensus_elections': ()}),
    Family('commit_latency_seconds', HISTOGRAM,
           'Raft commit latency, from proposal to commit.', 'leader',
           {'commit_s': ()}, (), TICKS_S),
    Family('report_period_asked_seconds', GAUGE,
           'Report interval that an overloaded leader requests from robots whose state is '
           'unchanged; 0: robots use their own.', 'leader', {'report_period_asked_s': ()}),
    Family('log_refused', GAUGE,
           '1 while Raft log writes fail and this coordinator is out of the cluster, else 0.',
           'coordinators', {'log_refused': ()}),
    Family('log_sync_seconds', HISTOGRAM,
           'Latency of one Raft log write, including the flush to disk.',
           'coordinators', {'sync_s': ()}, (), TICKS_S),
    Family('failover_seconds', HISTOGRAM,
           "Failover time, from the previous leader's last message to this leader's first commit.",
           'new leader', {'failover_s': ()}, (), FAILOVERS_S),
    Family('decision_seconds', HISTOGRAM,
           "Decision latency by kind: a robot's control step, excluding other hosted robots "
           '(robot), route planning (route), traffic control (traffic), task allocation '
           "(allocation), and the leader's whole cycle (leader).", 'edge nodes, leader',
           {'decision_s': ('robot',), 'route_s': ('route',), 'traffic_s': ('traffic',),
            'allocation_s': ('allocation',), 'decide_s': ('leader',)}, ('kind',), TICKS_S),
    Family('authority_wait_seconds', HISTOGRAM,
           'Time that a robot was stopped at its last reserved node until the next one was '
           'granted.',
           'edge nodes', {'authority_wait_s': ()}, (), WAITS_S),
    Family('authority_waiting_seconds', GAUGE,
           'Longest current wait of a robot for its next node; 0: no robot is waiting.',
           'edge nodes', {'authority_waiting_s': ()}),
    Family('safe_stop_total', COUNTER,
           'Stops by the safety limiter, by reason.', 'edge nodes', {},
           ('reason', 'robot_id')),
    Family('robot_battery_ratio', GAUGE, 'Battery state of charge, 0 to 1.', 'edge nodes', {},
           ('robot_id',)),
    Family('vda5050_order_update_seconds', HISTOGRAM,
           "Latency from the leader's grant to the VDA 5050 order that forwards it.",
           'VDA 5050 nodes', {'order_update_s': ()}, (), TICKS_S),
    Family('vda5050_connects_total', COUNTER, 'Connections made to the MQTT broker.',
           'VDA 5050 nodes', {'vda5050_connects': ()}),
    Family('perception_seconds', HISTOGRAM,
           'Camera latency per image: total (verdict), model only (inference), or depth.',
           'edge nodes', {'perception_s': ('verdict',), 'inference_s': ('inference',),
                          'depth_s': ('depth',)},
           ('kind',), TICKS_S),
    Family('camera_age_seconds', HISTOGRAM, 'Age of a camera image when its result is used.',
           'edge nodes', {'camera_age_s': ()}, (), TICKS_S),
    Family('lane_blocked_total', COUNTER, 'Times that a camera detected a newly blocked lane.',
           'edge nodes', {'lanes_blocked': ()}),
    Family('camera_frozen_total', COUNTER, 'Times that a camera was detected as frozen.',
           'edge nodes', {'cameras_frozen': ()}),
    Family('cameras_blind_total', COUNTER,
           'Times that a camera became blind, for example with a covered lens.', 'edge nodes',
           {'cameras_blind': ()}),
    Family('camera_steps_total', COUNTER,
           'Model fallback steps: to a lighter model or lower frame rate (down), and back (up).',
           'edge nodes',
           {'camera_steps.': ()}, ('way',)),
    Family('camera_images_left_out_total', COUNTER,
           'Camera images skipped for lack of CPU time.', 'edge nodes',
           {'images_left_out': ()}),
    Family('model_changes_total', COUNTER,
           'Times that a robot switched to another camera model.', 'edge nodes',
           {'model_changes': ()}),
    Family('model_undone', GAUGE,
           '1 while the latest camera model is rolled back because it performed worse, else 0.',
           'edge nodes', {'model_undone': ()}),
    Family('offload_total', COUNTER,
           'Offloaded inference requests: sent (asked), answered in time (answered) or not '
           '(missed), and replies that were too late (late) or invalid (refused).',
           'edge nodes', {'offloads.': ()}, ('result',)),
    Family('offload_seconds', HISTOGRAM,
           'Round-trip latency of offloaded inference.', 'edge nodes',
           {'offload_s': ()}, (), TICKS_S),
    Family('offload_open', GAUGE,
           'Robots that have suspended offloaded inference after timeouts (circuit breaker open).',
           'edge nodes', {'offload_open': ()}),
    Family('looks_total', COUNTER,
           'Inference requests at a perception node: received (asked), answered, skipped for lack '
           'of time (dropped), finished too late to send (late), or with an undecodable image '
           '(unreadable).', 'perception nodes', {'looks.': ()},
           ('result',)),
    Family('look_seconds', HISTOGRAM, 'Time that a worker took for one batch of images.',
           'perception nodes', {'look_s': ()}, (), TICKS_S),
    Family('camera_frame_seconds', HISTOGRAM,
           'Time to render and publish one simulated camera image.',
           'simulation', {'camera_frame_s': ()}, (), TICKS_S),
    Family('hosted_robots', GAUGE, 'Robots that this process hosts or simulates.',
           'edge nodes, simulation', {'robots': ()}),
    Family('ticks_total', COUNTER, 'Ticks of a periodic loop, including skipped ticks.',
           'all', _loops('ticks'), ('loop',)),
    Family('tick_overruns_total', COUNTER,
           'Ticks that started more than a period late, took longer than a period, or were '
           'skipped.', 'all',
           _loops('tick_overruns'), ('loop',)),
    Family('tick_seconds', HISTOGRAM,
           'Duration of a tick of a periodic loop.', 'all', _loops('tick_s'),
           ('loop',), TICKS_S),
    Family('tick_late_seconds', HISTOGRAM,
           'Start delay (jitter) of a tick of a periodic loop.', 'all',
           _loops('tick_late_s'), ('loop',), TICKS_S),
    Family('cpu_utilization', GAUGE, 'CPU cores used by this process over the last 10 s.',
           'all', {'cpu_utilization': ()}),
    Family('memory_peak_bytes', GAUGE, 'Peak memory usage of this process.', 'all',
           {'memory_peak_bytes': ()}),
    Family('messages_sent_total', COUNTER, 'ROS messages published.', 'all',
           {'messages_sent': ()}),
    Family('messages_received_total', COUNTER, 'ROS messages received.', 'all',
           {'messages_received': ()}),
    Family('sent_bytes_total', COUNTER, 'Serialized size of published messages.', 'all',
           {'bytes_sent': ()}),
    Family('received_bytes_total', COUNTER, 'Serialized size of received messages.', 'all',
           {'bytes_received': ()}),
    Family('endpoints', GAUGE, 'Publishers, subscriptions and services of this process.', 'all',
           {'endpoints': ()}),
    Family('endpoint_changes_total', COUNTER,
           'Publishers, subscriptions and services created or destroyed after startup.',
           'all', {'endpoint_changes': ()}),
    Family('refused_total', COUNTER,
           'Rejected messages and log events, by reason.', 'all',
           {'refused.': ()}, ('reason',)),
    Family('signs_words', GAUGE, '1 if message authentication is enabled in this process, else 0.',
           'all', {'signs_words': ()}),
    Family('simulation_seconds_total', COUNTER,
           'Elapsed simulation time.', 'simulation', {'sim_ran_s': ()}),
    Family('simulation_stalled_seconds_total', COUNTER,
           'Time that the simulation lost to CPU overload.', 'simulation',
           {'sim_stalled_s': ()}),
    Family('simulation_decision_cpu_seconds', HISTOGRAM,
           "CPU time of a robot's control steps (`decision`) and route planning (`route`), in "
           'fleets on simulation time. A preempted control step can read about 1 ms too high.',
           'robots',
           {'decision_cpu_s': ('decision',), 'route_cpu_s': ('route',)}, ('kind',), TICKS_S),
    Family('simulation_real_time_factor_ratio', GAUGE,
           'Recent real-time factor (simulated seconds per real second) on simulation time; 0 '
           'while paused.',
           'simulation', {'sim_real_time_factor': ()}),
    Family('gateway_refused_total', COUNTER,
           'HTTP requests rejected by authentication, authorization, rate limit or concurrency '
           'limit.', 'gateways',
           {'gateway_refused.': ()}, ('reason',)),
    Family('gateway_notes_dropped_total', COUNTER,
           'Audit records of rejected requests that were dropped: too many, or no leader accepted '
           'them.',
           'gateways', {'gateway_notes_dropped': ()}),
    Family('gateway_broker_orders_total', COUNTER,
           'Order messages consumed from message brokers.', 'gateways',
           {'gateway_broker_orders': ()}),
    Family('gateway_broker_failures_total', COUNTER,
           'Failed attempts to consume orders from a message broker.', 'gateways',
           {'gateway_broker_failures': ()}),
    Family('gateway_task_restarts_total', COUNTER,
           'Background tasks and threads of a gateway that failed and were restarted.', 'gateways',
           {'gateway_task_restarts': ()}),
    Family('gateway_traces_dropped_total', COUNTER,
           'Traces that a collector rejected permanently, or whose history is lost.', 'gateways',
           {'gateway_traces_dropped': ()}),
    Family('gateway_webhook_write_failures_total', COUNTER,
           "Failed attempts to save a webhook receiver's position.", 'gateways',
           {'gateway_webhook_write_failures': ()}),
    Family('gateway_telemetry_letters_total', COUNTER,
           'Telemetry messages delivered to webhook endpoints.', 'gateways',
           {'gateway_telemetry_letters': ()}),
    Family('gateway_telemetry_dropped_total', COUNTER,
           'Telemetry messages dropped because a webhook endpoint was slow or offline.',
           'gateways', {'gateway_telemetry_dropped': ()}),
    Family('gateway_webhook_letters_total', COUNTER,
           'Events delivered to webhook endpoints.', 'gateways',
           {'gateway_webhook_letters': ()}),
    Family('gateway_webhook_failures_total', COUNTER,
           'Failed attempts to deliver an event to a webhook endpoint.', 'gateways',
           {'gateway_webhook_failures': ()}),
    Family('gateway_orders_pending', GAUGE, 'Orders waiting at a gateway to be committed.',
           'gateways', {'gateway_orders_pending': ()}),
    Family('link_loss_ratio', GAUGE, 'Share of recent datagrams from the relay that were lost.',
           'robots', {'link_loss': ()}),
    Family('link_round_trip_seconds', GAUGE, 'Smoothed round-trip time to the relay.', 'robots',
           {'link_round_trip_s': ()}),
    Family('link_gaps_total', COUNTER, 'Times that no relay was heard for 0.5 s or longer.',
           'robots', {'link_gaps': ()}),
    Family('link_dropped_total', COUNTER, 'Datagrams dropped as not authentic or replayed; on a '
           'robot also malformed ones.', 'robots, relays', {'link_dropped': ()}),
    Family('link_robots', GAUGE, 'Robots that use this relay.', 'relays', {'link_robots': ()}),
    Family('viewers', GAUGE, 'Subscribers to the fleet markers.', 'viz', {'viewers': ()}),
    Family('drawn_robots', GAUGE,
           'Robots in the visualization; 0 while there is no subscriber.', 'viz',
           {'drawn_robots': ()}),
    Family('scenes_total', COUNTER, 'Marker updates of the fleet that were published.', 'viz',
           {'scenes': ()}),
    Family('scene_seconds', HISTOGRAM, 'Time to build one marker update from the fleet state.',
           'viz', {'scene_s': ()}, (), TICKS_S),
    Family('upkeep_finding', GAUGE,
           'A certificate, key, roster, backup, disk or clock that needs attention: 1 for a '
           'warning, 2 if it is critical. A gateway exports those of the whole site.', 'all', {},
           ('kind', 'machine', 'title', 'remedy')),
    Family('log_lines_dropped_total', COUNTER, 'Log lines dropped by the rate limit.', 'all',
           {'log_lines_dropped': ()}),
    Family('series_dropped', GAUGE,
           'Label sets dropped from this scrape because a metric had too many.', 'all'),
)
BY_NAME: Dict[str, Family] = {family.name: family for family in FAMILIES}

NOT_EXPORTED = {
    'stops.': 'exported per robot as safe_stop_total',
    'cpu_s': 'process_cpu_seconds_total of the client library',
    'wall_s': 'process_start_time_seconds of the client library',
}
"""Names of `Metrics` that are no metric of their own, and why."""

_EXACT = {source: (family, values) for family in FAMILIES
          for source, values in family.sources.items() if not source.endswith('.')}
_PREFIXES = {source: (family, values) for family in FAMILIES
             for source, values in family.sources.items() if source.endswith('.')}


def family_of(name: str, kind: str = COUNTER):
    """
    Return (Family, label values) of a name in `Metrics`; None for what is not exported.

    A name that the table does not know becomes a metric of its own, by rule: a figure must not
    vanish because somebody forgot a row. `kind` says what it is then.
    """
    if name in _EXACT:
        return _EXACT[name]
    prefix, dot, rest = name.partition('.')
    if name in NOT_EXPORTED or prefix + dot in NOT_EXPORTED:
        return None
    if prefix + dot in _PREFIXES:
        family, values = _PREFIXES[prefix + dot]
        wanted = len(family.labels) - len(values)
        # Reasons may go on with a colon and details, which have no end.
        found = rest.partition(':')[0].split('.', wanted - 1)
        return family, values + tuple(found + [''] * (wanted - len(found)))
    return _unknown(prefix, rest, kind), ((rest,) if dot else ())


def _unknown(prefix: str, rest: str, kind: str) -> Family:
    """Return a family for a name that has no row."""
    base = ''.join(c if c.isalnum() else '_' for c in prefix)
    if base.endswith('_s'):
        base = f'{base[:-2]}_seconds'
    if kind == COUNTER:
        base = f'{base}_total'
    return Family(base, kind, f'Internal metric {prefix} of this process.', '', {},
                  ('kind',) if rest else (), TICKS_S)


def is_known(name: str) -> bool:
    """Return whether a name of `Metrics` has a row, or a reason to have none."""
    prefix = f'{name.partition(".")[0]}.'
    return (name in _EXACT or name in NOT_EXPORTED
            or '.' in name and (prefix in _PREFIXES or prefix in NOT_EXPORTED))


BEGIN, END = '<!-- metrics: begin -->', '<!-- metrics: end -->'


def markdown_table() -> str:
    """Return the table of `docs/how_to/monitor.md`."""
    lines = ['| Metric | Kind | Labels | Exported by | Meaning |', '|---|---|---|---|---|']
    for family in sorted(FAMILIES, key=lambda family: family.name):
        labels = ', '.join(f'`{label}`' for label in family.labels)
        lines.append(f'| `{family.full_name}` | {family.kind} | {labels} | {family.told_by} | '
                     f'{family.doc} |')
    return '\n'.join(lines)


def with_table(page: str) -> str:
    """Return a page with the table between its two marks renewed."""
    before, _, rest = page.partition(BEGIN)
    _, _, after = rest.partition(END)
    return f'{before}{BEGIN}\n{markdown_table()}\n{END}{after}'


def main() -> None:
    """Renew the table in the page named on the command line."""
    path = Path(sys.argv[1])
    path.write_text(with_table(path.read_text(encoding='utf-8')), encoding='utf-8')


if __name__ == '__main__':
    main()
