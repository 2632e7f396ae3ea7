# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measures how long /emergency-stop takes, and the gateway's memory, under the costliest inputs.

It starts a coordinator, two simulated robots and a gateway with default limits, as processes on
this machine. Another process sends the inputs, phase by phase. This one stops and releases one
robot and the whole fleet in turn, and sums the resident memory of the gateway and its workers.

Three times are taken from the start of a request: until a DDS subscriber has the stop, which is
the gateway's share, and until the HTTP answer for one robot and for the fleet, which waits for the
robots to confirm.
"""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
import http.client
from itertools import cycle
from math import inf
from multiprocessing.connection import Connection
import os
from pathlib import Path
import threading
import time
from typing import Container, Dict, List, Tuple
import uuid

import psutil
from rclpy.executors import SingleThreadedExecutor
from rclpy.node import Node
from robot_swarm_orch.evaluation.benchmarks.catalog import GatewayStopOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above, summary
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import Rig, START_S
from robot_swarm_orch.evaluation.benchmarks.harness import Child, HOST, tell
from robot_swarm_orch.evaluation.benchmarks.services import costly_inputs as costly
from robot_swarm_orch.msg import EmergencyStop
from robot_swarm_orch.nodes.client.connection import client_node
from robot_swarm_orch.util.documents import Document, Json

ANSWER_MAX_S, MEMORY_MAX_MB = 0.2, 500.0
PHASES = {'idle': 4.0, 'sites': 12.0, 'trials': 12.0, 'batches': 12.0, 'json': 8.0, 'flood': 8.0,
          'everything': 12.0}
STOPS: Dict[str, Document] = {'one robot': {'robot': 'r001'}, 'fleet': {}}
_Requests = List[Tuple[str, bytes]]


def inputs(place: str, flood: int) -> Dict[str, List[_Requests]]:
    """Return {phase: clients}; a client is the (path, body) pairs that it sends in a circle."""
    def as_files(*sites: Json) -> _Requests:
        return [('/site/plan', costly.body({'site': site if isinstance(site, str) else
                                            costly.body(site).decode()})) for site in sites]
    body = costly.body
    go: Document = {'kind': 'go', 'drop': place}
    large, too_large = costly.warehouse(84, 9, 5), costly.warehouse(400, 20, 40)
    phases: Dict[str, List[_Requests]] = {'idle': [], 'sites': [
        as_files(costly.aliases(), 'a: ' + '[' * 900_000, costly.warehouse(400, 20, 400),
                 costly.heap(50_000), costly.crossings(3000), too_large, large),
        [('/drafts/read', body({'text': body(costly.warehouse(200, 10, 20)).decode()})),
         ('/drafts/check', body({'site': {'racks': [[]] * 340_000}}))],
        [('/site/apply', as_files(costly.aliases())[0][1])]],
        'trials': [[('/drafts/try', body({'site': site, 'robots': 200}))
                    for site in (too_large, large)], as_files(too_large, large)],
        'batches': [
            [('/orders', body(costly.batch(1000, 'a', kind='sequence', legs=[go] * 26)))],
            [('/orders', body(costly.batch(1000, 'b', **go))),
             ('/orders', body({**costly.batch(500, 'n', kind='sequence', legs=[go] * 32),
                               'all_or_none': True})),
             ('/orders', body(costly.batch(250, 'p', kind='inspect', places=['x'] * 1000)))],
            [('/orders', body(costly.circles(1000, **go))),
             ('/orders', body(costly.batch(1000, legs=[{}] * 32, after=[0] * 16))),
             ('/orders', body(costly.batch(1000, 'o', **{f'k{n}': 0 for n in range(120)}))),
             ('/orders', body(costly.batch(20_000, **go))),
             ('/places/slots', body({'slots': [{'place': 'x' * 128, 'is_occupied': True}] * 999}))
             ]],
        'json': [[(path, data) for data in (
            costly.repeated_key(90_000), costly.open_string(500_000), body([0] * 500_000),
            body([[]] * 340_000), b'[' * 1_000_000, costly.workbook(), b' ' * 20_000_000)]
            for path in ('/orders', '/drafts/check', '/emergency-stop')],
        'flood': [[('/drafts/check', body({'site': {'racks': [[]] * 340_000}})),
                   ('/drafts/check', body({'site': {'racks': [[0, 0, 10]] * 115_000}}))]] * flood}
    # Last, because it keeps the worker busy until its time limit.
    slow = as_files(costly.curves(10_000))
    phases['everything'] = [slow, phases['trials'][0], *phases['batches'], *phases['json'],
                            *phases['flood']]
    return phases


def post(port: int, token: str, path: str, body: bytes, within_s: float = 60.0,
         tells: Container[int] = ()) -> int:
    """
    Return the status of a request, 0 if the connection was closed; a stream is left early.

    tells: the statuses whose answers are printed.
    """
    connection, until_s = http.client.HTTPConnection(HOST, port, timeout=60.0), (
        time.monotonic() + within_s)
    try:
        connection.request('POST', path, body, {
            'Authorization': f'Bearer {token}', 'Content-Type': 'application/json'})
        answer = connection.getresponse()
        if answer.status in tells or answer.status == 503 and path == '/emergency-stop':
            tell(answer.read(400).decode(errors='replace'))
        while answer.read1() and time.monotonic() < until_s:
            pass
        return answer.status
    except (OSError, http.client.HTTPException):
        return 0
    finally:
        connection.close()


def send_load(pipe: Connection, port: int, tokens: List[str], place: str, flood: int) -> None:
    """Be the process that sends inputs: run each phase that is named, and report statuses."""
    phases, pool = inputs(place, flood), ThreadPoolExecutor(100 + 2 * flood)

    def client(token: str, requests: _Requests, until_s: float, statuses: List[int]) -> None:
        for path, body in cycle(requests):
            if time.monotonic() > until_s:
                return
            statuses.append(post(port, token, path, body, 6.0))
            time.sleep(1.0 if statuses[-1] == 429 else 0.05)
    os.nice(10)  # in a plant, clients have processors of their own
    pipe.send('ready')
    while True:
        statuses: List[int] = []
        phase = pipe.recv()
        for requests, token in zip(phases[phase], cycle(tokens)):
            pool.submit(client, token, requests, time.monotonic() + PHASES[phase], statuses)
        time.sleep(PHASES[phase])
        pipe.send(', '.join(f'{status}: {count}' for status, count in Counter(statuses).items()))


class Probe:
    """Two threads that receive stops from DDS and sample the gateway's memory, until closed."""

    def __init__(self, rig: Rig, node: Node):
        """Subscribe to the stops of the fleet and of the first robot."""
        self._rig, self._ended = rig, threading.Event()
        self._received: List[Tuple[float, bytes]] = []
        self._memory_mb: List[float] = []

        def stop_topics() -> List[str]:
            return [name for name, _ in node.get_topic_names_and_types()
                    if name.endswith('/emergency_stop') and 'r002' not in name]
        rig.until(lambda: len(stop_topics()) >= 2, 'the stop topics did not appear')
        for name in stop_topics():
            node.create_subscription(EmergencyStop, name, lambda data: self._received.append(
                (time.monotonic(), data)), 100, raw=True)
        executor = SingleThreadedExecutor(context=node.context)
        executor.add_node(node)
        self._threads = [threading.Thread(target=self._spin, args=(executor,)),
                         threading.Thread(target=self._watch_memory)]
        for thread in self._threads:
            thread.start()

    def close(self) -> None:
        """End the threads."""
        self._ended.set()
        for thread in self._threads:
            thread.join()

    def _spin(self, executor: SingleThreadedExecutor) -> None:
        while not self._ended.is_set():
            executor.spin_once(0.1)

    def _watch_memory(self) -> None:
        """Sum the resident memory of the gateway and its workers fifty times a second."""
        gateway = psutil.Process(self._rig.pid('gateway'))
        while not self._ended.wait(0.02):
            with suppress(psutil.Error):  # a worker has ended, so the family is listed again
                family = [gateway, *gateway.children(recursive=True)]
                for _ in range(10):
                    self._memory_mb.append(1e-6 * sum(one.memory_info().rss for one in family))
                    self._ended.wait(0.02)

    def stop(self, name: str) -> Tuple[float, float]:
        """Send a stop; return the times until DDS has it and until it is answered [s], or inf."""
        token, reason, began_s = self._rig.token(), uuid.uuid4().hex, time.monotonic()
        status = post(self._rig.ports[0], token, '/emergency-stop',
                      costly.body({**STOPS[name], 'reason': reason}))
        answered_s = time.monotonic() if status == 200 else inf
        published_s, until_s = inf, time.monotonic() + 2.0
        while published_s == inf and time.monotonic() < until_s:
            time.sleep(0.005)
            published_s = next((at_s for at_s, data in list(self._received)
                                if reason.encode() in data), inf)
        self._received.clear()
        return published_s - began_s, answered_s - began_s

    def phase(self, load: Child, phase: str) -> Document:
        """Stop and release while a phase runs; return its figures."""
        took_s: Dict[str, List[float]] = {name: [] for name in ('published', *STOPS)}
        tell(phase)
        self._rig.check()
        self._memory_mb.clear()
        load.pipe.send(phase)
        for name in cycle(['fleet', *['one robot'] * 8]):
            if load.pipe.poll(0.02) and all(took_s.values()):
                break
            for key, time_s in zip(('published', name), self.stop(name)):
                took_s[key].append(time_s)
            post(self._rig.ports[0], self._rig.token('supervisor', 'admin'),
                 '/emergency-stop/release', costly.body(STOPS[name]))
        return {'memory_mb': max(self._memory_mb), 'statuses': load.receive(),
                'time_s': {name: summary(times) for name, times in took_s.items()}}


def build_report(options: GatewayStopOptions, folder: Path) -> Document:
    """Return the figures of each phase, and the worst of all."""
    with Rig(folder, 2, [{}], coordinators=('c1',),
             robots_per_process=options.robots_per_process) as rig, \
            Child('load generator', send_load, rig.ports[0], [
                rig.token(f'client{number}', 'admin') for number in range(4)],
                rig.site.stations[0], options.flood) as load, \
            client_node('swarm_bench') as node, closing(Probe(rig, node)) as probe:
        load.receive(START_S)
        rig.until(lambda: all(inf not in probe.stop(name) for name in STOPS),
                  'even without load, the robots did not confirm a stop', 60.0)
        phases = {phase: probe.phase(load, phase) for phase in options.phases or PHASES}
    worst_s = {name: max(one['time_s'][name]['max'] for one in phases.values())
               for name in ('published', *STOPS)}
    memory_mb = max(one['memory_mb'] for one in phases.values())
    return {'phases': phases, 'worst_s': worst_s, 'memory_mb': memory_mb, 'broken': [
        *above('memory of the gateway and its workers', memory_mb, MEMORY_MAX_MB, ' MB'),
        *(line for name, time_s in worst_s.items()
          for line in above(f'the slowest stop, {name}', time_s, ANSWER_MAX_S, ' s'))]}
