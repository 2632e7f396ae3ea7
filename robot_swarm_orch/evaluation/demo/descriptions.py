# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The blocks of `report.txt`: their fields of `report.json`, each with a short description."""

from types import MappingProxyType

INVARIANTS = MappingProxyType({
    'overlaps': 'collisions between robots',
    'nodes_held_twice': 'nodes reserved by two robots at once',
    'robots_outside_their_nodes': 'robots outside their reserved nodes',
    'leaders_per_term_max': 'most leaders in one Raft term'})

ORDERS = MappingProxyType({
    'orders_accepted': 'accepted by the leader',
    'orders_done': 'completed',
    'orders_open': 'still open when the run ended',
    'orders_failed': 'ended without completing',
    'orders_refused': 'rejected on submission',
    'orders_lost': 'accepted, then lost',
    'orders_duplicated': 'picked or dropped more than once',
    'orders_taken_back': 'reported status was later reversed',
    'orders_not_done_once': 'done, but not delivered exactly once',
    'places_chosen': 'places chosen from place groups (storm)',
    'places_given_twice': 'of these, given to two orders at once',
    'confirmations': 'waits for a person that were confirmed (storm)',
    'steps_unconfirmed': 'steps that began without a confirmation of their own',
    'action_results': 'orders that were submitted as action goals and got a result (storm)',
    'orders_not_once_in_history': 'missing or repeated in the event log',
    'orders_begun_too_early': 'started before a dependency was done',
    'appointments': 'appointments that came due (--waves)',
    'appointments_missed': 'of those, missed',
    'orders_in_history': 'found in the event log',
    'entries_unkept': 'log entries missing from event logs',
    'picks': 'loads picked up',
    'drops': 'loads set down',
    'orders_retried': 'resubmitted on purpose (--retries)',
    'orders_retried_after_end': 'of those, after they had ended',
    'orders_per_hour': 'throughput; needs 180 s without faults',
    'orders_per_hour_ghost': 'congestion-free upper bound',
    'ghost_ratio': 'throughput over that bound'})

FAULTS = MappingProxyType({
    'failover_s': 'leader failure to the next lease',
    'robots_stopped_in_failover': 'leases that expired during failover',
    'safe_stop_s_max': 'quorum loss to the last robot stopped',
    'safe_stop_bound_s': 'limit for that time',
    'resume_s_max': 'new lease to the last robot moving',
    'robots_with_authority_to_resume': 'robots with a reserved route to resume'})

HEALTH = MappingProxyType({
    'nuisance_stops_per_robot_hour': 'unnecessary safety stops',
    'tick_overrun_ratio': 'fraction of control ticks that were late',
    'real_time_factor': 'simulated time over wall time',
    'cpu_s_per_simulated_s': 'CPU time per simulated second',
    'stolen_ratio': 'fraction of CPU time taken by a VM host'})
