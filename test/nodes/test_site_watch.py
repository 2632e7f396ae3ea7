# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A process builds each new version of the site in the background, and is never held up by it."""

import sys
from threading import current_thread, Event
import time
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE, PATIENCE_S  # noqa: E402,I100
from robot_swarm_orch.nodes.process.site_watch import SiteWatch, workshop  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.site.versions import first_drawing, SiteWord  # noqa: E402


def test_looking_never_waits_for_a_site_and_ends_at_the_newest():
    sites = [load_site({**LANE, 'nodes': {**LANE['nodes'], 'b': [x_m, 0]}})
             for x_m in (4, 5, 6, 7)]
    inbox, threads, may_finish = [], [], Event()

    def prepare(site):
        threads.append(current_thread())
        assert may_finish.wait(PATIENCE_S)
        return site.hash
    watch = SiteWatch(
        SimpleNamespace(inbox=lambda node, topic: inbox), None, SimpleNamespace(
            read_site=None, hear_newest=lambda read, words: words.pop() if words else None),
        sites[0], prepare)
    for number, site in enumerate(sites):
        inbox.append(SiteWord(number, site.hash, first_drawing(site)))
        assert watch.look(float(number)) is None
    may_finish.set()
    taken, until_s = [], time.monotonic() + PATIENCE_S
    while len(taken) < 2 and time.monotonic() < until_s:
        taken += filter(None, [watch.look(10.0)])
        time.sleep(0.01)
    assert taken == [sites[1].hash, sites[3].hash] and watch.look(20.0) is None
    assert current_thread() not in threads

    ruled = load_site({**LANE, 'nodes': {**LANE['nodes'], 'b': [7, 0]},
                       'areas': {'end': {'nodes': ['b']}}})
    inbox.append(SiteWord(4, sites[3].hash, first_drawing(ruled)))
    while not (taken := watch.look(30.0)) and time.monotonic() < until_s:
        time.sleep(0.01)
    assert taken == sites[3].hash, 'other rules are news under the same hash'


def test_a_process_that_builds_sites_does_not_wait_long_for_the_interpreter_lock():
    """A follower makes dozens of system calls per heartbeat, and waits after each of them."""
    before_s = sys.getswitchinterval()
    sys.setswitchinterval(0.005)
    try:
        workshop()
        assert sys.getswitchinterval() <= 0.0002
    finally:
        sys.setswitchinterval(before_s)
