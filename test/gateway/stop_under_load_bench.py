# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measures how long /emergency-stop takes, and the gateway's memory, under the costliest inputs.

    eval "$(./swarm env)"; python test/gateway/stop_under_load_bench.py

It starts a coordinator, two simulated robots and a gateway with default limits, as processes on
this machine. Another process sends the inputs, phase by phase. This one stops and releases one
robot and the whole fleet in turn, and sums the resident memory of the gateway and its workers.

Three times are taken from the start of a request: until a DDS subscriber has the stop, which is
the gateway's share, and until the HTTP answer for one robot and for the fleet, which waits for the
robots to confirm. The exit status is 1 if a limit is exceeded. It takes about 90 s; run it on an
otherwise idle machine.
"""

import argparse
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
import http.client
from importlib import import_module
from itertools import cycle
from math import inf
import multiprocessing
import os
from pathlib import Path
import signal
from statistics import median
import sys
from tempfile import TemporaryDirectory
import threading
import time
import uuid

import costly_inputs as costly
import psutil
import rclpy
from rclpy.signals import SignalHandlerOptions
from robot_swarm_orch.benchmarks.fleet.rig import HOST, Rig
from robot_swarm_orch.bringup import default_site_file, FleetPlan, one_host_environment
from robot_swarm_orch.site import load_site

ANSWER_MAX_S, MEMORY_MAX_MB = 0.2, 500.0
PHASES = {'idle': 4.0, 'sites': 12.0, 'trials': 12.0, 'batches': 12.0, 'json': 8.0, 'flood': 8.0,
          'everything': 12.0}
STOPS = {'one robot': {'robot': 'r001'}, 'fleet': {}}


def inputs(place, flood):
    """Return {phase: clients}; a client is the (path, body) pairs that it sends in a circle."""
    def as_files(*sites):
        return [('/site/plan', costly.body({'site': site if isinstance(site, str) else
                                            costly.body(site).decode()})) for site in sites]
    body, go = costly.body, {'kind': 'go', 'drop': place}
    large, too_large = costly.warehouse(84, 9, 5), costly.warehouse(400, 20, 40)
    phases = {'idle': [], 'sites': [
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
             ('/orders', body(costly.batch(1000, **{f'k{key}': 0 for key in range(120)}))),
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


def post(port, token, path, body, within_s=60.0):
    """Return the status of a request, 0 if the connection was closed; a stream is left early."""
    connection, until_s = http.client.HTTPConnection(HOST, port, timeout=60.0), (
        time.monotonic() + within_s)
    try:
        connection.request('POST', path, body, {
            'Authorization': f'Bearer {token}', 'Content-Type': 'application/json'})
        answer = connection.getresponse()
        if answer.status == 503 and path == '/emergency-stop':
            print(answer.read(400).decode(errors='replace'), file=sys.stderr)
        while answer.read1() and time.monotonic() < until_s:
            pass
        return answer.status
    except (OSError, http.client.HTTPException):
        return 0
    finally:
        connection.close()


def send_load(pipe, port, tokens, place, flood):
    """Be the process that sends inputs: run each phase that is named, and report statuses."""
    os.nice(10)  # in a plant, clients have processors of their own
    phases, pool = inputs(place, flood), ThreadPoolExecutor(100 + 2 * flood)

    def client(token, requests, until_s, statuses):
        for path, body in cycle(requests):
            if time.monotonic() > until_s:
                return
            statuses.append(post(port, token, path, body, 6.0))
            time.sleep(1.0 if statuses[-1] == 429 else 0.05)
    pipe.send('ready')
    while True:
        phase, statuses = pipe.recv(), []
        for requests, token in zip(phases[phase], cycle(tokens)):
            pool.submit(client, token, requests, time.monotonic() + PHASES[phase], statuses)
        time.sleep(PHASES[phase])
        pipe.send(dict(sorted(Counter(statuses).items())))


def watch_memory(pid, samples, ended):
    """Append the resident memory of a process and its children [MB], fifty times a second."""
    gateway, family = psutil.Process(pid), []
    for turn in cycle(range(10)):
        if ended.wait(0.02):
            return
        with suppress(psutil.Error):
            family = family if turn else [gateway, *gateway.children(recursive=True)]
        total = 0
        for process in family:
            with suppress(psutil.Error):
                total += process.memory_info().rss
        samples.append(total / 1e6)


def listen_for_stops():
    """Subscribe to the topics of stops; return a list that gets (time [s], raw message)."""
    rclpy.init(signal_handler_options=SignalHandlerOptions.NO)
    node, received = rclpy.create_node('stop_bench'), []
    until_s, topics = time.monotonic() + 60.0, []
    while len(topics) < 2 and time.monotonic() < until_s:
        time.sleep(0.2)
        topics = [(name, types[0]) for name, types in node.get_topic_names_and_types()
                  if name.endswith('/emergency_stop') and 'r002' not in name]
    for name, kind in topics:
        package, _, message = kind.split('/')
        kind = getattr(import_module(f'{package}.msg'), message)
        node.create_subscription(kind, name, lambda data: received.append(
            (time.monotonic(), data)), 100, raw=True)

    def spin():
        with suppress(Exception):  # rclpy is shut down
            rclpy.spin(node)
    threading.Thread(target=spin, daemon=True).start()
    return received


def stop(rig, token, name, received):
    """Send a stop; return the times until DDS has it and until it is answered [s], or inf."""
    reason, begin_s = uuid.uuid4().hex, time.monotonic()
    status = post(rig.ports[0], token, '/emergency-stop',
                  costly.body({**STOPS[name], 'reason': reason}))
    answered_s = time.monotonic() if status == 200 else inf
    if status != 200:
        print(f'a stop ({name}) was answered with status {status}', file=sys.stderr)
    published_s, until_s = inf, time.monotonic() + 2.0
    while published_s == inf and time.monotonic() < until_s:
        time.sleep(0.005)
        published_s = next((at_s for at_s, data in list(received) if reason.encode() in data), inf)
    received.clear()
    return published_s - begin_s, answered_s - begin_s


def measure(rig, pipe, phase, memory_mb, received):
    """Run a phase and print its line; return the longest of each time [s], and the memory."""
    token, took_s = rig.token('supervisor'), {name: [] for name in ('published', *STOPS)}
    rig.supervisor.check()
    memory_mb.clear()
    pipe.send(phase)
    for name in cycle(['fleet', *['one robot'] * 8]):
        if pipe.poll(0.02) and all(took_s.values()):
            break
        for key, time_s in zip(('published', name), stop(rig, token, name, received)):
            took_s[key].append(time_s)
        post(rig.ports[0], rig.token('supervisor', 'admin'), '/emergency-stop/release',
             costly.body(STOPS[name]))
    print(f'{phase:11}{len(took_s["published"]):5}' + ''.join(
        f'{median(times):9.3f} /{max(times):6.3f}' for times in took_s.values()
    ) + f'{max(memory_mb):6.0f}   {pipe.recv()}', flush=True)
    return *map(max, took_s.values()), max(memory_mb)


def main():
    """Measure; return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__.strip().splitlines()[0])
    parser.add_argument('phases', nargs='*', help=f'some of {", ".join(PHASES)} (default: all)')
    parser.add_argument('--flood', type=int, default=24, metavar='CLIENTS',
                        help='clients that upload 1 MB at the same moment (default: %(default)s)')
    parser.add_argument('--robots-per-process', type=int, default=2, choices=(1, 2),
                        help='1 runs edge nodes as on robots (default: %(default)s)')
    options = parser.parse_args()
    phases, site = options.phases or PHASES, load_site(default_site_file())
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the fleet is stopped
    os.environ.update(one_host_environment(os.environ))
    with TemporaryDirectory() as folder, Rig(FleetPlan(
            site_file=default_site_file(), site_id=site.name, data_dir=f'{folder}/run/data',
            cluster_id='bench', coordinators=('c1',), robots=('r001', 'r002'), simulate=True,
            robots_per_process=options.robots_per_process), Path(folder), [{}]) as rig:
        spawn = multiprocessing.get_context('spawn')
        pipe, theirs = spawn.Pipe()
        load = spawn.Process(target=send_load, daemon=True, args=(
            theirs, rig.ports[0], [rig.token(f'client{number}', 'admin') for number in range(4)],
            site.stations[0], options.flood))
        load.start()
        theirs.close()  # or the end of that process would go unnoticed
        rig.wait_until_ready()
        pipe.recv()
        received, until_s = listen_for_stops(), time.monotonic() + 60.0
        while any(inf in stop(rig, rig.token('start'), name, received) for name in STOPS):
            if time.monotonic() > until_s:
                sys.exit('the robots do not confirm a stop, even without load')
            time.sleep(0.2)
        memory_mb, ended = [], threading.Event()
        threading.Thread(target=watch_memory, daemon=True,
                         args=(rig.supervisor.pid('gateway'), memory_mb, ended)).start()
        print('median / max [s] until a stop is published, and answered')
        print(f'phase      stops{"published":>17}{"one robot":>17}{"fleet":>17}    MB   statuses')
        results = [measure(rig, pipe, phase, memory_mb, received) for phase in phases]
        ended.set()
        load.kill()
        rclpy.shutdown()
    limits = {'stop published [s]': ANSWER_MAX_S, 'answer for one robot [s]': ANSWER_MAX_S,
              'answer for the fleet [s]': ANSWER_MAX_S, 'gateway and workers [MB]': MEMORY_MAX_MB}
    worst = dict(zip(limits, map(max, zip(*results))))
    for name, limit in limits.items():
        print(f'{name}: {worst[name]:.3f} at most, limit {limit:g}: '
              + ('kept' if worst[name] <= limit else 'NOT KEPT'))
    print(f'load average {os.getloadavg()[0]:.1f} on {os.cpu_count()} cores')
    return int(any(worst[name] > limit for name, limit in limits.items()))


if __name__ == '__main__':
    sys.exit(main())
