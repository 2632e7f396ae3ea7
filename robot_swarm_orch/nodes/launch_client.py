# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The client that launch files start: reports when the fleet is ready, and can generate orders.

Without --orders it then exits. With it, it tops up the leader's own count of waiting orders and
stores nothing, so a leader change, a reset or its own restart cannot make the backlog grow.
"""

import argparse
from contextlib import suppress
import shlex
import signal
import socket
import sys
import time
from typing import Callable, List, Optional, Sequence, Set, Tuple
from urllib.parse import urlsplit
import uuid

from rclpy.utilities import remove_ros_args
from robot_swarm_orch.about import resolve_pages
from robot_swarm_orch.config import DEFAULT_SITE
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.errors import ConfigError, SwarmError
from robot_swarm_orch.network.client.port import NoConsensus
from robot_swarm_orch.nodes.client.fleet_client import FleetClient
from robot_swarm_orch.nodes.client.fleet_site import site_with
from robot_swarm_orch.nodes.client.probing import key_problem
from robot_swarm_orch.nodes.process.running import EXIT_CONFIG
from robot_swarm_orch.sim.workload import Workload
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import FleetView, Mode, Order, OrderState

LATE_S, GIVE_UP_S = 30.0, 300.0
"""Real time after which it reports what is missing, and stops waiting if it has no orders."""
REFILL_S = 2.0  # fleet time between two refills
_NAP_S = 0.2
_signals: List[int] = []


class _Client(FleetClient):
    """
    A client whose waits end with KeyboardInterrupt after a signal.

    The handler itself raises nothing: Python drops an exception that arrives in a finalizer.
    """

    def wait(self, for_s: float, until: Callable[[], bool] = lambda: False) -> bool:
        """Receive until something holds, the time is over, or a signal has arrived."""
        holds = super().wait(for_s, lambda: bool(_signals) or until())
        if _signals:
            raise KeyboardInterrupt
        return holds


def offline(view: FleetView, robots: Sequence[str]) -> List[str]:
    """Return those of the robots that have not joined, or have timed out."""
    modes = dict(zip(view.robots, view.modes))
    return [robot for robot in robots if modes.get(robot) not in (Mode.AUTOMATIC, Mode.MANUAL)]


def missing(view: Optional[FleetView], robots: Sequence[str]) -> str:
    """Return what keeps the fleet from being ready; '' if nothing does."""
    if view is None:
        return 'no leader is elected; a majority of the coordinators must be running'
    late = offline(view, robots)
    if not late:
        return ''
    return (f'{len(robots) - len(late)} of {len(robots)} robots online, waiting for '
            f'{", ".join(late[:5])}{", ..." if late[5:] else ""}; `swarm doctor` shows why')


def ready_line(view: FleetView, options: argparse.Namespace) -> str:
    """Return the line that reports a ready fleet and what to try next."""
    count = len(options.robots)
    parts = [f'Fleet {options.site_id} is ready: leader {view.leader_id}'
             + (f', {count} of {count} robots online.' if count else '.')]
    if options.url:
        parts.append(f'Web UI: {options.url}')
    command, order = ['doctor'], None
    if options.simulated:  # never suggest a random order for real robots
        order = Workload(load_site(options.site), options.robots, 0, 'example').next()
        parts.append('Orders are being generated.' if options.orders
                     else 'Robots are idle until they get orders; orders:=true generates some.')
    if order is not None:
        command = ['order', order.drop]
        if order.pick:
            command += ['--pick', order.pick]
        if options.orders:  # ahead of the generated ones
            command += ['--priority', 'high']
    if options.site_id != DEFAULT_SITE:
        command += ['--site', options.site_id]
    domain = '' if options.domain is None else f'ROS_DOMAIN_ID={options.domain} '
    parts.append(f'Try: {domain}ros2 run robot_swarm_orch swarm {shlex.join(command)}')
    return ' '.join(parts)


def _is_serving(url: str) -> bool:
    address = urlsplit(url)
    with suppress(OSError), socket.create_connection((address.hostname, address.port or 0), 1.0):
        return True
    return False


def _view(client: FleetClient) -> Optional[FleetView]:
    """Return the leader's status after a pause; waiting in the client all the time costs CPU."""
    port = client.port
    time.sleep(_NAP_S)
    client.wait(0.01)
    return port.view()


def _say(text: str) -> None:
    print(text, flush=True)


def await_ready(client: FleetClient, options: argparse.Namespace) -> None:
    """Report when the fleet is ready, and before that what is missing whenever that changes."""
    began_s = said_s = time.monotonic()
    said = ''
    while True:
        view, now_s = _view(client), time.monotonic()
        lack = missing(view, options.robots)
        if not lack and options.url and not _is_serving(options.url):
            lack = f'the gateway does not answer at {options.url}'
        if view is not None and not lack:
            _say(ready_line(view, options))
            return
        if lack != said and now_s - said_s > options.late:
            said, said_s = lack, now_s
            _say(f'Fleet {options.site_id} is not ready after {now_s - began_s:.0f} s: '
                 + (view is None and key_problem(client) or lack))
        if now_s - began_s > GIVE_UP_S and (view is not None or not options.orders):
            _say('No longer waiting for the fleet; `swarm doctor` shows its state')
            return


def generate(client: FleetClient, options: argparse.Namespace) -> None:
    """Keep a few orders waiting, until interrupted."""
    workload, site_hash, due_s = None, None, 0.0
    unanswered: Tuple[Order, ...] = ()
    said: Set[str] = set()
    submitted_at = None
    while True:
        view = _view(client)
        if view is None or client.is_paused or client.clock.now_s() < due_s:
            continue
        if view.site_hash != site_hash:
            site = site_with(client, options.site, view.site_hash)
            if site is None:
                due_s = client.clock.now_s() + LATE_S
                continue
            site_hash = view.site_hash
            workload = Workload(site, options.robots, options.seed, f'gen-{uuid.uuid4().hex[:8]}')
        if workload is None or view is submitted_at:  # its count lacks the last orders
            continue
        unanswered = unanswered or workload.refill(view.orders_waiting)
        problems = set()
        if unanswered:
            try:
                statuses = client.run(client.port.submit_all(unanswered))
                problems = {f'A generated order was rejected: {words_of(status.reason)}'
                            for status in statuses if status.state == OrderState.REFUSED}
                unanswered = ()
            except NoConsensus:
                problems = {f'Generated orders get no answer; retrying. {client.what_to_check()}'}
            submitted_at = client.port.view()
        for problem in sorted(problems - said)[:max(0, 10 - len(said))]:
            said.add(problem)
            _say(problem)
        due_s = client.clock.now_s() + REFILL_S


def _options(args: List[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add('--site', required=True, help='site file')
    add('--site-id', required=True, help='site id')
    add('--robots', nargs='*', default=[], help='ids of the robots to wait for')
    add('--url', default='', help='URL of the web UI to wait for')
    add('--domain', type=int, help='ROS domain to name in the suggested command')
    add('--simulated', action='store_true', help='suggest an order')
    add('--orders', action='store_true', help='generate orders')
    add('--seed', type=int, default=1, help='random seed of the orders')
    add('--late', type=float, default=LATE_S, help='report what is missing after this time [s]')
    return parser.parse_args(args)


def main() -> int:
    """Run the client, and return its exit status."""
    options = _options(remove_ros_args(sys.argv)[1:])
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda received, _: _signals.append(received))
    try:
        with _Client(options.site_id) as client:
            await_ready(client, options)
            if options.orders:
                generate(client, options)
    except KeyboardInterrupt:
        pass
    except SwarmError as error:
        print(resolve_pages(str(error)), file=sys.stderr)
        return EXIT_CONFIG if isinstance(error, ConfigError) else 1
    return 0


if __name__ == '__main__':
    sys.exit(main())
