# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measures how long /emergency-stop takes while the site changes again and again.

Three coordinators, two simulated robots and a gateway run as processes on this machine. Each
change adds a node and a lane. Meanwhile one thread stops a robot 50 ms after each answer, and
another stops and releases the fleet. A time runs from connecting to the answer, which waits for
the robots to confirm.
"""

from concurrent.futures import ThreadPoolExecutor
import json
from pathlib import Path
import threading
import time
from typing import Iterator, List, Tuple

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.evaluation.benchmarks.catalog import GatewaySiteOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above, summary
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import get, Rig, START_S
from robot_swarm_orch.evaluation.benchmarks.fleet.stop_under_load import ANSWER_MAX_S, post, STOPS
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.site.loading import read_site, written_out
from robot_swarm_orch.util.documents import Document

_PAUSE_S = 0.05


def keep_stopping(rig: Rig, name: str, ended: threading.Event) -> List[Tuple[int, float]]:
    """Send stops until the end; return the status of each, 0 for none, and its time [s]."""
    port, token, body = rig.ports[0], rig.token(), json.dumps(STOPS[name]).encode()
    answers: List[Tuple[int, float]] = []
    while not (answers and ended.wait(_PAUSE_S)):
        began_s = time.monotonic()
        answers.append((post(port, token, '/emergency-stop', body), time.monotonic() - began_s))
        if name == 'fleet':
            post(port, rig.token('supervisor', 'admin'), '/emergency-stop/release', body)
    return answers


def versions_of(rig: Rig) -> Iterator[str]:
    """Yield site files, in each of which a dead end east of the site is one lane longer."""
    drawing = written_out(read_site(rig.plan.site_file))
    end, (x_m, y_m, *_) = max(drawing['nodes'].items(), key=lambda node: node[1][0])
    while True:
        x_m, node = x_m + 2.0 * rig.site.clearance_m, f'bench_{len(drawing["nodes"])}'
        drawing['nodes'][node] = [x_m, y_m]
        drawing['edges'].append([end, node])
        end = node
        yield json.dumps(drawing)


def change_site(rig: Rig, version: int, text: str) -> None:
    """Apply a version of the site, and wait until the gateway serves it."""
    port, token = rig.ports[0], rig.token('planner', 'admin')
    body = json.dumps({'site': text}).encode()

    def stage() -> Tuple[int, bool]:
        versions = get(port, '/site/versions', token)[1]
        return (versions['version'], versions['is_changing']) if versions else (-1, False)
    # After a 503 the change may be under way all the same.
    rig.until(lambda: stage() > (version - 1, False)
              or post(port, token, '/site/apply', body, tells=range(400, 600)) == 200,
              f'version {version} of the site was not accepted', step=lambda: time.sleep(1.0))
    rig.until(lambda: stage() == (version, False), f'version {version} of the site was not served')
    tell(f'version {version}')


def build_report(options: GatewaySiteOptions, folder: Path) -> Document:
    """Return the times of the answers, and how many stops were not answered or confirmed."""
    ended = threading.Event()
    # The worker that checks site files has low priority, and with less memory restarts each time.
    gateway = {'worker_s': START_S, 'worker_memory_mb': 400}
    with Rig(folder, 2, [gateway], site_file=options.site_file or default_site_file()) as rig, \
            ThreadPoolExecutor(len(STOPS)) as pool:
        rig.until(lambda: all(
            post(rig.ports[0], rig.token(), '/emergency-stop', json.dumps(stop).encode()) == 200
            for stop in STOPS.values()), 'the robots did not confirm a stop', 60.0)
        senders = {name: pool.submit(keep_stopping, rig, name, ended) for name in STOPS}
        began_s = time.monotonic()
        try:
            for version, text in zip(range(1, options.changes + 1), versions_of(rig)):
                change_site(rig, version, text)
        finally:
            ended.set()
        took_s = time.monotonic() - began_s
        answers = {name: sender.result() for name, sender in senders.items()}
    statuses = [status for some in answers.values() for status, _ in some]
    time_s = {name: summary([one for _, one in some]) for name, some in answers.items()}
    slowest_s, unanswered = max(one['max'] for one in time_s.values()), statuses.count(0)
    unconfirmed = len(statuses) - unanswered - statuses.count(200)
    return {'changes': options.changes, 'took_s': took_s, 'stops': len(statuses),
            'unanswered': unanswered, 'unconfirmed': unconfirmed, 'slowest_s': slowest_s,
            'time_s': time_s, 'broken': [
                *above('the slowest answer', slowest_s, ANSWER_MAX_S, ' s'),
                *above('unanswered stops', unanswered), *above('unconfirmed stops', unconfirmed)]}
