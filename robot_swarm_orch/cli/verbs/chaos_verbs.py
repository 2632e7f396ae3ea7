# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ROS side of `--staging` of `swarm chaos`: inject faults into a running fleet and report.

It sends signals to coordinators of this machine, which it knows by what they tell on /diagnostics
and by their command lines; so it can hit no other program.
"""

import argparse
from contextlib import suppress
import os
from pathlib import Path
import signal
import sys
import time
from typing import Any, Dict, List, Set

from robot_swarm_orch.about import resolve_files
from robot_swarm_orch.errors import ConfigError, SwarmError
from robot_swarm_orch.evaluation.demo.chaos import BETWEEN_S
from robot_swarm_orch.evaluation.demo.staging import is_agreed, staged_faults, Standing, victims
from robot_swarm_orch.evaluation.demo.timeline import Fault, FREEZE, MAJORITY
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer
from robot_swarm_orch.nodes.client.lookout import site_statuses
from robot_swarm_orch.operations.insight.group import read_word
from robot_swarm_orch.types import Reason

_HEAR_S, _LED_S, _BACK_S = 2.5, 30.0, 120.0
NOT_AGREED = 2


def harm(client: FleetClient, options: argparse.Namespace) -> int:
    """Ask, carry a scenario out, and print what became of the fleet; 0 if it bore it."""
    watch = _Watch(client)
    if not client.wait(options.timeout, lambda: bool(watch.leader and watch.pids)):
        raise NoAnswer(f'site {client.site_id} has no leader, so no faults were injected. '
                       + client.what_to_check())
    client.wait(_HEAR_S)
    faults = staged_faults(options.scenario, sorted(watch.pids), options.seed)
    away = [name for name in sorted(watch.pids) if not watch.is_here(name)]
    if away:
        raise ConfigError(f'cannot send signals to {", ".join(away)} of site {client.site_id}: '
                          'they run on other machines or as another user. On Kubernetes, apply '
                          + resolve_files('deploy/kubernetes/chaos'))
    fleet = Standing(client.site_id, client.node.context.get_domain_id(), len(watch.speeds),
                     sum(speed > 0.02 for speed in watch.speeds.values()), watch.leader)
    if not is_agreed(fleet, faults, _ask):
        print('swarm: nothing was done', file=sys.stderr)
        return NOT_AGREED
    is_whole = True
    for fault in faults:
        is_whole &= _carry_out(client, watch, fault)
        client.wait(BETWEEN_S)
    return 0 if is_whole else 1


def _ask(question: str) -> str:
    """Return what a person answers, '' if there is nobody."""
    print(question, end='', file=sys.stderr, flush=True)
    return sys.stdin.readline()


class _Watch:
    """Who leads, which process each coordinator is, and how robots do."""

    def __init__(self, client: FleetClient):
        """Listen from now on."""
        self.leader, self.term = '', 0
        self.pids: Dict[str, int] = {}
        self.nodes: Dict[str, str] = {}
        self.speeds: Dict[str, float] = {}
        self.stopped: Set[str] = set()  # robots whose lease ran out
        self._client, self._wire = client, client.wire
        client.subscribe(topics.LEASE, self._on_lease)
        client.subscribe(topics.DIAGNOSTICS, self._on_health)
        client.subscribe(topics.ROBOT_REPORT, self._on_report)

    def _on_lease(self, msg: Any) -> None:
        lease = self._wire.hear(self._wire.read_lease, msg)
        if lease is not None and lease.term >= self.term:
            self.leader, self.term = lease.leader_id, lease.term

    def _on_health(self, msg: Any) -> None:
        for status, values in site_statuses(msg, self._client.site_id):
            if (word := read_word(values.get('group', ''))) is not None:
                self.pids[word['node_id']] = int(values['pid'])
                self.nodes[word['node_id']] = status.name.rpartition('/')[2]

    def _on_report(self, msg: Any) -> None:
        report = self._wire.hear(self._wire.read_report, msg)
        if report is not None:
            self.speeds[report.robot] = abs(report.speed_mps)
            if report.safety == Reason.LEASE:
                self.stopped.add(report.robot)

    def is_here(self, name: str) -> bool:
        """Return whether a coordinator is a process of this machine that may be harmed."""
        try:
            words = Path(f'/proc/{self.pids[name]}/cmdline').read_text().split('\0')
            os.kill(self.pids[name], 0)
        except OSError:
            return False
        return (any('coordinator_node' in word for word in words)
                and any(self.nodes[name] in word for word in words))


def _carry_out(client: FleetClient, watch: _Watch, fault: Fault) -> bool:
    """Harm the fleet once, wait until it is whole again, and report; False if it failed."""
    hit = victims(fault, watch.leader, sorted(watch.pids))
    if not all(map(watch.is_here, hit)):
        raise SwarmError(f'{", ".join(hit)}: no longer running on this machine, so the test was '
                         'stopped')
    before, was_led_by, term = {name: watch.pids[name] for name in hit}, watch.leader, watch.term
    watch.stopped.clear()
    began_s = time.monotonic()
    broken: List[str] = []
    led_s = None
    try:
        for pid in before.values():
            os.kill(pid, signal.SIGSTOP if fault.kind == FREEZE else signal.SIGKILL)
        if was_led_by in hit:
            if client.wait(_LED_S if fault.kind != MAJORITY else _BACK_S,
                           lambda: watch.term > term):
                led_s = time.monotonic() - began_s
            else:
                broken.append('no new leader was elected')
        client.wait(began_s + fault.down_s - time.monotonic())
    finally:
        if fault.kind == FREEZE:
            for pid in before.values():
                with suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGCONT)
    if fault.kind != FREEZE and not client.wait(_BACK_S, lambda: all(
            watch.pids[name] != pid for name, pid in before.items())):
        gone = [name for name, pid in before.items() if watch.pids[name] == pid]
        broken.append(f'{", ".join(gone)} did not restart within {_BACK_S:g} s')
    if fault.kind != MAJORITY and watch.stopped:
        broken.append(f'{len(watch.stopped)} robots stopped because their lease expired')
    led = '' if led_s is None else f'; {watch.leader} was leader after {led_s:.2f} s'
    print(f'{fault.kind} {", ".join(hit)}{led}; {len(watch.stopped)} robots stopped',
          *(f'  BROKEN: {text}' for text in broken), sep='\n', flush=True)
    return not broken
