# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench traffic` from its options to its report: seeds, peers, pictures."""

from dataclasses import replace
from typing import List

from robot_swarm_orch.evaluation.benchmarks.catalog import TrafficBenchOptions
from robot_swarm_orch.evaluation.benchmarks.driving.traffic import map_mapping, measure
from robot_swarm_orch.evaluation.benchmarks.driving.traffic_peers import check_peer, compare
from robot_swarm_orch.evaluation.benchmarks.driving.traffic_plots import (
    check_folder, keep_and_draw)
from robot_swarm_orch.evaluation.benchmarks.driving.traffic_report import over_seeds
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.sim.verification.verify import shared_out
from robot_swarm_orch.site import load_site


def build_report(options: TrafficBenchOptions) -> dict:
    """Drive all seeds, ask the peers and draw; raises ConfigError, SiteError."""
    check_peer(options)
    if options.plot:
        check_folder(options.plot)
    jobs = jobs_of(options)
    reports, tracks = zip(*shared_out(measure, jobs, options.workers))
    for job, one in zip(jobs, reports):  # peers are timed when no other process of this bench runs
        one['peers'] = compare(one, job)
    report = over_seeds(list(reports)) if len(jobs) > 1 else reports[0]
    if options.plot:
        site = load_site(map_mapping(options.map))
        for path in keep_and_draw(options.plot, report, tracks[0], site):
            tell(f'wrote {path}')
    return report


def jobs_of(options: TrafficBenchOptions) -> List[TrafficBenchOptions]:
    """Return the options of each seed; only the first keeps what is needed for its picture."""
    seeds = options.seeds or (options.seed,)
    return [replace(options, seed=seed, seeds=(), plot='' if number else options.plot)
            for number, seed in enumerate(seeds)]
