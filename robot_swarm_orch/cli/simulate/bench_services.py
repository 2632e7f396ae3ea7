# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench`: benchmarks of consensus, the gateway and other services."""

import argparse

from robot_swarm_orch.benchmarks.services.bridge import BridgeOptions
from robot_swarm_orch.benchmarks.services.consensus import BenchOptions
from robot_swarm_orch.benchmarks.services.overload import OverloadOptions
from robot_swarm_orch.cli.arguments import (
    a_count, a_domain, a_positive, a_whole, stay_on_this_machine)
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_domain, add_json
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.missing_packages import pip_install


def add_bench_consensus(parts: Subcommands) -> None:
    """Add `swarm bench consensus`."""
    chosen = BenchOptions()
    command = parts.add_parser(
        'consensus', help='commit latency and failover time, compared with etcd',
        description='Measure commit latency, throughput and failover time of three coordinators '
        'over DDS, alternating with a three-node etcd that uses the same timers. Without etcd '
        '(Debian: etcd-server), only the coordinators are measured. See '
        'docs/reference/performance.md.')
    add = command.add_argument
    add('--trials', type=a_whole, default=chosen.trials, metavar='N',
        help='number of times the leader is killed; 0 measures commits only (default: '
        '%(default)s)')
    add('--block', type=a_count, default=chosen.block, metavar='N',
        help='number of trials on one cluster before switching to the other (default: '
        '%(default)s)')
    add('--writes', type=a_count, default=chosen.writes, metavar='N',
        help='number of sequential writes per block (default: %(default)s)')
    add('--robots', type=a_whole, default=0, metavar='N',
        help='number of simulated robots that run alongside the clusters (default: none)')
    add('--signed', action='store_true',
        help='also measure a cluster with message authentication (see '
        'docs/how_to/authentication.md)')
    add('--seed', type=int, default=chosen.seed, metavar='N',
        help='random seed for the times at which leaders are killed (default: %(default)s)')
    add('--out', default='swarm-bench', metavar='DIR',
        help='folder for reports, logs and data, on the disk to measure (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_consensus)


def _bench_consensus(options: argparse.Namespace) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    from robot_swarm_orch.benchmarks.fleet.consensus import run_bench
    with reserved_domain(domain):
        return run_bench(
            BenchOptions(trials=options.trials, block=options.block, writes=options.writes,
                         seed=options.seed), options.out, options.robots, options.json,
            options.signed)


def add_bench_gateway(parts: Subcommands) -> None:
    """Add `swarm bench gateway`."""
    command = parts.add_parser(
        'gateway', help='latency of orders submitted over HTTP',
        description='Submit orders over HTTP at a constant rate to a gateway with three '
        'coordinators, and time each from its scheduled start to the response, which comes once a '
        'quorum has stored it. No robots run. The exit status is 1 if the rate is not sustained, '
        'an order is not accepted, or p99 exceeds its limit. --kill and --robots measure the '
        'event streams instead. See docs/reference/performance.md.')
    add = command.add_argument
    add('--rate', type=a_positive, default=None, metavar='PER_SECOND',
        help='orders per second (default: 300; 50 with --kill, 120 with --robots)')
    add('--duration', type=a_positive, default=60.0, metavar='SECONDS',
        help='duration in seconds; --kill takes 30 s per kill instead (default: %(default)g)')
    add('--connections', type=a_count, default=16, metavar='N',
        help='number of open client connections (default: %(default)s)')
    add('--p99', type=a_positive, default=0.1, metavar='SECONDS',
        help='limit on the 99th percentile latency, in seconds (default: %(default)g)')
    add('--kill', type=a_count, default=0, metavar='TIMES', help='kill a gateway this many times; '
        'measure WebSocket reconnection, and commits through a second gateway (default: none)')
    add('--sockets', type=a_count, default=200, metavar='N',
        help='number of WebSockets with --kill (default: %(default)s)')
    add('--robots', type=a_count, default=0, metavar='N', help='measure the event streams with '
        "this many moving robots, and their effect on the robots' ticks (default: none)")
    add('--webhooks', type=a_count, default=0, metavar='N',
        help='also send all events to this many webhook receivers, at most 16 (default: none)')
    add('--out', default='swarm-bench-gateway', metavar='DIR',
        help='folder for logs and data, on the disk to measure (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_gateway)


def _bench_gateway(options: argparse.Namespace) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    with reserved_domain(domain):
        return _run_gateway_bench(options)


def _run_gateway_bench(options: argparse.Namespace) -> int:
    """Run the benchmark of gateways that was asked for; return the exit status."""
    if options.kill:
        from robot_swarm_orch.benchmarks.services.gateway_kill import KillBenchOptions
        from robot_swarm_orch.benchmarks.fleet.gateway_kill import run_kill_bench
        return run_kill_bench(KillBenchOptions(
            options.sockets, options.kill, options.rate or 50.0), options.out, options.json)
    if options.robots:
        from robot_swarm_orch.benchmarks.services.gateway_moving import MovingBenchOptions
        from robot_swarm_orch.benchmarks.fleet.gateway_moving import run_moving_bench
        return run_moving_bench(MovingBenchOptions(
            options.robots, rate_per_s=options.rate or 120.0, duration_s=options.duration),
            options.out, options.json)
    from robot_swarm_orch.benchmarks.services.gateway import GatewayBenchOptions
    from robot_swarm_orch.benchmarks.fleet.gateway import run_bench
    return run_bench(GatewayBenchOptions(
        options.rate or 300.0, options.duration, options.connections, options.p99,
        options.webhooks), options.out, options.json)


def add_bench_bridge(parts: Subcommands) -> None:
    """Add `swarm bench bridge`."""
    chosen = BridgeOptions()
    command = parts.add_parser(
        'bridge', help='event delivery to a message broker while processes are killed',
        description='Submit and cancel orders while the gateway, a real broker and the leader are '
        'killed in turn, then time commits with the gateway active and idle. The exit status is 1 '
        'if an event is lost, duplicated under another ID or reordered, or if commits slow down. '
        'See docs/reference/performance.md.')
    add = command.add_argument
    add('broker', choices=('nats', 'mqtt', 'amqp'),
        help='broker to use, which must be installed: NATS JetStream, mosquitto or RabbitMQ')
    add('--orders', type=a_count, default=chosen.orders, metavar='N',
        help='number of orders; each produces two events (default: %(default)s)')
    add('--kills', type=a_whole, default=chosen.kills, metavar='N',
        help='number of kills each of gateway, broker and leader (default: %(default)s)')
    add('--rounds', type=a_whole, default=chosen.rounds, metavar='N',
        help='number of timing rounds of each kind (default: %(default)s)')
    add('--round', type=a_positive, default=chosen.round_s, metavar='SECONDS',
        help='duration of a round in seconds (default: %(default)g)')
    add('--out', default='swarm-bench-bridge', metavar='DIR',
        help='folder for the report, logs and data, on the disk to measure (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_bridge)


def _bench_bridge(options: argparse.Namespace) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    try:
        from robot_swarm_orch.benchmarks.fleet.bridge import run_bench
    except ImportError as error:
        raise ConfigError(f'swarm bench bridge needs the broker client libraries ({error}): '
                          + pip_install('aio-pika nats-py paho-mqtt')) from error
    with reserved_domain(domain):
        return run_bench(BridgeOptions(
            options.broker, options.orders, options.kills, options.rounds, options.round),
            options.out, options.json)


def add_bench_overload(parts: Subcommands) -> None:
    """Add `swarm bench overload`."""
    chosen = OverloadOptions()
    command = parts.add_parser(
        'overload', help='fleet behavior when the coordinators are overloaded',
        description='Run the demo fleet, alternating normal operation with overload: each '
        'coordinator gets a fraction of the CPU time that the leader used before, while orders '
        'overflow its queue. Compares telemetry, motion and emergency stop latency. The exit '
        'status is 1 if a limit is exceeded. See docs/reference/performance.md.')
    add = command.add_argument
    add('--robots', type=a_count, default=chosen.robots, metavar='N',
        help='number of robots (default: %(default)s)')
    add('--rounds', type=a_count, default=chosen.rounds, metavar='N',
        help='number of rounds of each kind (default: %(default)s)')
    add('--span', type=a_positive, default=chosen.span_s, metavar='SECONDS',
        help='duration of a round in seconds (default: %(default)g)')
    add('--share', type=a_positive, default=chosen.share, metavar='SHARE',
        help='CPU time under overload, as a fraction of what the leader used in the previous '
        'normal round (default: %(default)g)')
    add('--flood', type=a_positive, default=chosen.flood_per_s, metavar='PER_SECOND',
        help='orders per second under overload (default: %(default)g)')
    add('--lease', type=a_positive, default=chosen.lease_s, metavar='SECONDS',
        help='lease duration in seconds; the leader repeats messages at least four times per '
        'lease (default: %(default)g)')
    add('--out', default='swarm-bench-overload', metavar='DIR',
        help='folder for the report, logs and data (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_overload)


def _bench_overload(options: argparse.Namespace) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    from robot_swarm_orch.benchmarks.fleet.overload import run_bench
    with reserved_domain(domain):
        return run_bench(OverloadOptions(
            options.robots, rounds=options.rounds, span_s=options.span, share=options.share,
            flood_per_s=options.flood, lease_s=options.lease), options.out, options.json)


def add_bench_shards(parts: Subcommands) -> None:
    """Add `swarm bench shards`."""
    command = parts.add_parser(
        'shards', help='isolation between two sites when one is flooded with orders',
        description='Run two sites with three coordinators each on this machine. One gets orders '
        'at a constant rate and its commits are timed; the other alternates between that rate and '
        'ten times as much. The exit status is 1 if p99 rises by more than 20 %.')
    add = command.add_argument
    add('--windows', type=a_count, default=6, metavar='N',
        help='number of measurement windows of each kind (default: %(default)s)')
    add('--window', type=a_positive, default=10.0, metavar='SECONDS',
        help='duration of a window in seconds (default: %(default)g)')
    add('--rate', type=a_positive, default=20.0, metavar='PER_SECOND',
        help='normal rate per site, in orders per second (default: %(default)g)')
    add('--seed', type=int, default=1, metavar='N', help='random seed for orders (default: '
        '%(default)s)')
    add('--domains', type=a_domain, nargs=2, default=(83, 84), metavar='N',
        help='ROS domain IDs of the two sites; traffic stays on this machine (default: 83 84)')
    add('--out', default='swarm-bench-shards', metavar='DIR',
        help='folder for the report, logs and data (default: %(default)s)')
    add_json(command)
    command.set_defaults(verb=_bench_shards)


def _bench_shards(options: argparse.Namespace) -> int:
    stay_on_this_machine(options.domains[0])
    from robot_swarm_orch.benchmarks.fleet.shards import run_bench, ShardBenchOptions
    return run_bench(ShardBenchOptions(
        options.windows, options.window, options.rate, options.seed, tuple(options.domains)),
        options.out, options.json)


def add_bench_orders(parts: Subcommands) -> None:
    """Add `swarm bench orders`."""
    command = parts.add_parser(
        'orders', help='cost of order allocation, storage and snapshots',
        description='Measure what orders cost a coordinator, without a running fleet. For the '
        'acceptance rate, use `swarm bench gateway`. See docs/reference/performance.md.')
    add = command.add_argument
    which = command.add_mutually_exclusive_group(required=True)
    which.add_argument('--allocation', action='store_true',
                       help='allocate random orders to random robots with each strategy and with '
                       'reference solvers, then submit 1,000 at once in virtual time')
    which.add_argument('--memory', type=a_count, default=0, metavar='N',
                       help='measure memory, snapshots and event log size for N finished orders')
    which.add_argument('--snapshots', action='store_true', help='measure the snapshot pause with '
                       '1,000, 18,000 and 100,000 open orders')
    which.add_argument('--days', type=a_count, default=0, metavar='N', help='measure disk space, '
                       'time and memory of reports over N days at 2,500 orders per hour')
    add('--runs', type=a_count, default=20, metavar='N',
        help='number of allocation decisions per size and strategy (default: %(default)s)')
    add('--seed', type=int, default=1, metavar='N', help='random seed for robots and orders '
        '(default: 1)')
    add('--burst-robots', type=a_count, default=100, metavar='N',
        help='number of robots for the burst of 1,000 orders (default: %(default)s)')
    add_json(command)
    command.set_defaults(verb=_bench_orders)


def _bench_orders(options: argparse.Namespace) -> int:
    if options.memory:
        from robot_swarm_orch.benchmarks.services import orders_memory
        return orders_memory.run_bench(
            orders_memory.MemoryBenchOptions(options.memory), options.json)
    if options.snapshots:
        from robot_swarm_orch.benchmarks.services import snapshot_pause
        return snapshot_pause.run_bench(snapshot_pause.SnapshotBenchOptions(), options.json)
    if options.days:
        from robot_swarm_orch.benchmarks.services import report_storage
        return report_storage.run_bench(report_storage.YearBenchOptions(options.days),
                                        options.json)
    from robot_swarm_orch.benchmarks.driving.allocation import (
        AllocationBenchOptions, run_bench)
    return run_bench(AllocationBenchOptions(
        options.runs, options.seed, options.burst_robots), options.json)


def add_bench_desk(parts: Subcommands) -> None:
    """Add `swarm bench desk`."""
    command = parts.add_parser(
        'desk', help='web UI load time, frame rate, memory and viewers',
        description='Measure the web UI with headless Chromium, on a fleet that is recorded first '
        '(about a minute). The exit status is 1 if a limit is exceeded. See '
        'docs/how_to/web_ui.md.')
    command.add_argument('--repeats', type=a_count, default=5, metavar='N',
                         help='number of repetitions for each median (default: %(default)s)')
    command.add_argument('--pictures', default='', metavar='DIR',
                         help="write the manual's screenshots to this folder instead of measuring")
    command.add_argument('--url', default='', metavar='URL',
                         help='measure only the frame rate of the web UI at this URL, such as '
                         'that of a running demo')
    command.add_argument('--site-file', default='', metavar='FILE',
                         help='site file (default: the demo warehouse)')
    add_json(command)
    command.set_defaults(verb=_bench_desk)


def _bench_desk(options: argparse.Namespace) -> int:
    import json
    from pathlib import Path

    from robot_swarm_orch.benchmarks.services import web_ui
    from robot_swarm_orch.site import load_site
    if options.url:
        print(f'{web_ui.pictures_of(options.url, options.repeats):.3g} frames per second')
        return 0
    site = load_site(options.site_file or {'name': 'warehouse', 'warehouse': {}})
    if options.pictures:
        print('\n'.join(map(str, web_ui.take_pictures(site, Path(options.pictures)))))
        return 0
    figures = web_ui.run_bench(site, options.repeats)
    print(json.dumps(figures) if options.json else '\n'.join(web_ui.lines_of(figures)))
    return 1 if web_ui.broken(figures) else 0


def add_bench_vda5050(parts: Subcommands) -> None:
    """Add `swarm bench vda5050`."""
    command = parts.add_parser(
        'vda5050', help='cost of driving VDA 5050 vehicles',
        description='Run virtual vehicles for a coordinator through mosquitto. Measure the CPU '
        'time of the process that drives them and its latency in forwarding a grant. The exit '
        'status is 1 if a limit is exceeded. See docs/reference/performance.md.')
    add = command.add_argument
    add('--vehicles', type=a_count, default=100, metavar='N',
        help='number of vehicles (default: %(default)s)')
    add('--span', type=a_positive, default=60.0, metavar='SECONDS',
        help='duration of the measurement in seconds (default: %(default)g)')
    add('--seed', type=int, default=1, metavar='N', help='random seed for orders (default: '
        '%(default)s)')
    add('--out', default='swarm-bench-vda5050', metavar='DIR',
        help='folder for the report, logs and data (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_vda5050)


def _bench_vda5050(options: argparse.Namespace) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    from robot_swarm_orch.benchmarks.services.vda5050 import VdaOptions
    from robot_swarm_orch.benchmarks.fleet.vda5050 import run_bench
    with reserved_domain(domain):
        return run_bench(VdaOptions(options.vehicles, options.span, options.seed), options.out,
                         options.json)


def add_bench_seals(parts: Subcommands) -> None:
    """Add `swarm bench seals`."""
    text = 'cost of message authentication'
    command = parts.add_parser('seals', help=text, description=f'Measure the {text}. See '
                               'docs/how_to/authentication.md.')
    command.add_argument('--robots', type=a_count, default=100, metavar='N',
                         help='number of robots (default: %(default)s)')
    command.add_argument('--rounds', type=a_count, default=5000, metavar='N',
                         help='number of messages of each kind (default: %(default)s)')
    add_json(command)
    command.set_defaults(verb=_bench_seals)


def _bench_seals(options: argparse.Namespace) -> int:
    from robot_swarm_orch.benchmarks.services.authentication import run_bench
    return run_bench(options.robots, options.rounds, options.json)
