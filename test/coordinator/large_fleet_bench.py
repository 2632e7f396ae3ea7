# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the words of a large fleet cost its leader, over DDS.

    python test/coordinator/large_fleet_bench.py 1000

A fleet is driven in virtual time first, which takes minutes. What its robots said is then said
again, at its own pace, to a coordinator in a process of its own, whose answers have a listener for
each robot. Printed is the processor time of that coordinator once all robots are at work.
"""

from dataclasses import replace
from math import sqrt
import os
from pathlib import Path
import subprocess
import sys
import tempfile
import time

import psutil
import rclpy
from robot_swarm_orch.bringup import default_site_file, one_host_environment
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.quiet_node import quiet_node
from robot_swarm_orch.sim.cluster import Cluster, ClusterOptions
from robot_swarm_orch.site import load_site
import yaml

SITE, SPAN_S, COUNTED_S, MET_S = 'large', 40.0, 20.0, 30.0
SAID = {'hear_report': topics.ROBOT_REPORT, 'hear_ack': topics.COMMAND_ACK,
        'submit': topics.ORDER}


def hall(robots, folder):
    """Write the file of a warehouse like the demo's that has room for so many; return its path."""
    drawing = yaml.safe_load(Path(default_site_file()).read_text(encoding='utf-8'))
    larger = sqrt(robots / 100.0)
    measures = drawing['warehouse']
    measures['columns'] = 2 * round(measures['columns'] * larger / 2)
    measures['blocks'] = round(measures['blocks'] * larger)
    path = Path(folder) / 'site.yaml'
    path.write_text(yaml.safe_dump(drawing), encoding='utf-8')
    return path


def overheard(site_file, robots, span_s=SPAN_S):
    """Return (when, kind, value) of all that a coordinator hears from a fleet that works."""
    cluster = Cluster(load_site(site_file), robots, 1, ClusterOptions(
        coordinator=replace(CoordinatorConfig(), voters=('c1',))))
    leader, words = cluster.replicas['c1'], []

    def noting(kind, hear):
        def note(_, value):
            words.append((cluster.now_s, kind, value))
            hear(cluster.now_s, value)
        return note
    for kind in SAID:
        setattr(leader, kind, noting(kind, getattr(leader, kind)))
    while cluster.now_s < span_s:
        cluster.run(5.0)
        print(f'{cluster.now_s:.0f} of {span_s:.0f} s in virtual time', file=sys.stderr)
    return words


def say_again(words, site_file, robots, folder):
    """Return the share of a core and the MiB of a coordinator that hears all that over DDS."""
    os.environ.update(one_host_environment(os.environ))
    command = [sys.executable, '-m', 'robot_swarm_orch.nodes.coordinator_node', '--ros-args']
    for name, value in {'site_file': site_file, 'site_id': SITE, 'voters': '[c1]',
                        'enrol_count': robots, 'data_dir': Path(folder) / 'c1'}.items():
        command += ['-p', f'{name}:={value}']
    process = subprocess.Popen(command)
    try:
        rclpy.init()
        node = quiet_node(rclpy.create_node('fleet'), '_fleet', '/')
        ends, wire = Endpoints(node, SITE, Traffic()), Wire(SITE)
        listeners = [ends.inbox(node, topic, robot=robot)
                     for robot, _ in load_site(site_file).place_robots(robots)
                     for topic in (topics.AUTHORITY, topics.COMMAND)]
        outlets = {kind: ends.outlet(node, topic) for kind, topic in SAID.items()}
        write = {'hear_report': wire.write_report, 'hear_ack': wire.write_ack,
                 'submit': wire.write_order}
        time.sleep(MET_S)
        begun_s, told_s = time.monotonic(), None
        for due_s, kind, value in words:
            time.sleep(max(0.0, begun_s + due_s - time.monotonic()))
            wire.set_time(time.time_ns())
            outlets[kind].send(write[kind](value))
            if told_s is None and due_s >= SPAN_S - COUNTED_S:
                told_s, cpu_s = time.monotonic(), sum(psutil.Process(process.pid).cpu_times()[:2])
        leader = psutil.Process(process.pid)
        took_s, mib = sum(leader.cpu_times()[:2]) - cpu_s, leader.memory_info().rss / 2 ** 20
        answered = sum(inbox.newest() is not None for inbox in listeners)
        late_s = time.monotonic() - begun_s - words[-1][0]
        print(f'{answered} of {len(listeners)} listeners had an answer; the last word came '
              f'{late_s:.2f} s late', file=sys.stderr)
        return took_s / (time.monotonic() - told_s), mib
    finally:
        process.terminate()
        process.wait()
        rclpy.try_shutdown()


def main():
    """Drive the fleet, say its words again, and print what that costs."""
    robots = int(sys.argv[1]) if len(sys.argv) > 1 else 1000
    with tempfile.TemporaryDirectory() as folder:
        site_file = hall(robots, folder)
        words = overheard(site_file, robots)
        core, mib = say_again(words, site_file, robots, folder)
    print(f'{robots} robots, {len(words) / SPAN_S:.0f} words a second: the leader takes '
          f'{core:.2f} core and {mib:.0f} MiB')


if __name__ == '__main__':
    main()
