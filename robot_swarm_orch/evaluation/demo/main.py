# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs a demo and writes its report: what `swarm demo` does."""

import contextlib
import fcntl
import json
from pathlib import Path
import sys
import tempfile
from typing import Callable

from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.evaluation.demo.evidence import Evidence
from robot_swarm_orch.evaluation.demo.gazebo_window import gazebo_window
from robot_swarm_orch.evaluation.demo.history import read_history
from robot_swarm_orch.evaluation.demo.options import DemoOptions
from robot_swarm_orch.evaluation.demo.page import url
from robot_swarm_orch.evaluation.demo.plot import draw
from robot_swarm_orch.evaluation.demo.report import build_report, orders_per_hour
from robot_swarm_orch.evaluation.demo.run import Demo, Stopped
from robot_swarm_orch.evaluation.demo.text import report_text, summary_text
from robot_swarm_orch.evaluation.demo.truth import read_truth, Truth
from robot_swarm_orch.sim.ghost import orders_per_hour_ghost
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.util.error_messages import file_errors

PASSED, FAILED, TOO_SLOW, STOPPED = 0, 1, 3, 130


class Taken(SwarmError):
    """Another demo of this machine uses the ROS domain or the folder; the message names it."""


def run_demo(options: DemoOptions, make_client: Callable, network=None) -> int:
    """
    Run a demo, write its report into `options.out`, and return the exit status.

    make_client, network: see Demo. Raises Taken.
    """
    with reserved_folder(Path(options.out)):
        with reserved_domain(options.domain):
            demo = Demo(options, make_client, network=network)
            if options.gateway_port:
                print(f'{url(options.gateway_port)}  web UI, available after startup',
                      flush=True)
            print(f'{options.robots} robots on {demo.site.name} for {options.duration_s:g} s, ROS '
                  f'domain {options.domain}; logs in {demo.folder / "run" / "logs"}', flush=True)
            try:
                with (gazebo_window(demo.folder / 'gazebo_window.log') if options.gazebo_window
                      else contextlib.nullcontext()):
                    evidence = demo.run()
            except Stopped:
                print('stopped; all processes have exited', flush=True)
                return STOPPED
        return judge(demo, evidence)


def judge(demo: Demo, evidence: Evidence) -> int:
    """Write the report on a demo that has ended, and return the exit status."""
    truth = load_truth(demo.truth_path, evidence)
    load_history(demo.data_dir, evidence, demo.run_number)
    ghost, options = None, demo.options
    wants_bound = not options.quick or orders_per_hour(evidence, truth) is not None
    if wants_bound and evidence.timeline.steady and not evidence.trouble and not options.no_orders:
        print('computing the congestion-free upper bound on throughput', flush=True)
        ghost = orders_per_hour_ghost(
            demo.site, options.robots, options.seed, world=_world(options),
            backlog=options.backlog, trip_m=options.trip_m)
    report = build_report(evidence, truth, ghost, demo.site)
    write_report(report, evidence, truth, demo)
    return PASSED if report['passed'] else TOO_SLOW if report['too_slow'] else FAILED


def _world(options: DemoOptions) -> WorldOptions:
    """Return how long handling takes, for the ghosts as for the fleet."""
    if not options.handling_s:
        return WorldOptions()
    return WorldOptions(pick_s=options.handling_s, drop_s=options.handling_s)


def load_truth(path: Path, evidence: Evidence) -> Truth:
    """Return the ground truth; what is wrong with it becomes trouble in the evidence."""
    try:
        with open(path, encoding='utf-8') as lines:
            truth = read_truth(lines)
    except (OSError, SwarmError) as error:
        evidence.trouble.append(f'no ground truth: {error}')
        return Truth()
    if not truth.ended:
        evidence.trouble.append('the ground truth is incomplete: the simulation did not exit '
                                'cleanly')
    return truth


def load_history(data_dir: Path, evidence: Evidence, run: int = 0) -> None:
    """Read the coordinators' event logs; what is wrong with them becomes trouble."""
    try:
        evidence.history = read_history(data_dir, run)
    except SwarmError as error:
        evidence.trouble.append(f'no order history: {error}')


def write_report(report: dict, evidence: Evidence, truth: Truth, demo: Demo) -> None:
    """Write report.json, report.txt and the drawings, and print the text."""
    folder = demo.folder
    text = report_text(report)
    (folder / 'report.json').write_text(json.dumps(report, indent=2) + '\n', encoding='utf-8')
    (folder / 'report.txt').write_text(text + '\n', encoding='utf-8')
    print(f'\n{summary_text(report) if demo.options.quick else text}\n', flush=True)
    written = [str(folder / 'report.json'), str(folder / 'report.txt')]
    try:
        written += draw(evidence, truth, demo.site, folder)
    except ImportError as error:
        print(f'no plots: {error}', file=sys.stderr)
    print(f'The full report is in {folder / "report.txt"}' if demo.options.quick
          else 'written: ' + ', '.join(written), flush=True)


def reserved_domain(domain: int):
    """Keep a second demo off the same ROS domain: their fleets would hear each other."""
    return _reserved(Path(tempfile.gettempdir()) / f'robot_swarm_orch-domain-{domain}.lock',
                     f'another demo is running on ROS domain {domain}: stop it, or choose another '
                     'with --domain')


def reserved_folder(folder: Path):
    """Keep a second demo out of the same folder: it would delete what the first one writes."""
    with file_errors(f'--out {folder} cannot be written'):
        folder.mkdir(parents=True, exist_ok=True)
        return _reserved(folder / '.lock', f'another demo is writing to {folder}: stop it, or '
                         'choose another folder with --out')


def _reserved(path: Path, taken: str):
    """Return a context that holds a lock file; raise Taken at once if another process does."""
    file = open(path, 'w')
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError as error:
        file.close()
        raise Taken(taken) from error
    return contextlib.closing(file)
