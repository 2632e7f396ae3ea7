# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench`: consensus, and what others get of a fleet."""

from typing import Any

from robot_swarm_orch.cli.arguments import (
    a_count, a_domain, a_positive, a_whole, stay_on_this_machine)
from robot_swarm_orch.cli.common import add_domain, add_json
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.bench.services.bridge import BridgeOptions
from robot_swarm_orch.evaluation.bench.services.consensus import BenchOptions
from robot_swarm_orch.evaluation.bench.services.overload import OverloadOptions
from robot_swarm_orch.util.missing_packages import pip_install


def add_bench_consensus(parts: Any) -> None:
    """Add `swarm bench consensus`."""
    chosen = BenchOptions()
    command = parts.add_parser(
        'consensus', help='commits and failovers, beside etcd',
        description='Measure commit latency, throughput, and the time without a leader after it '
        'was killed, of three coordinators over DDS and of a three-node etcd with the same timers '
        'in turns. Without etcd (Debian: etcd-server) ours alone. docs/reference/performance.md.')
    add = command.add_argument
    add('--trials', type=a_whole, default=chosen.trials, metavar='N',
        help='how often the leader is killed (default: %(default)s); 0: commits only')
    add('--block', type=a_count, default=chosen.block, metavar='N',
        help='trials of one group before the turn of the other (default: %(default)s)')
    add('--writes', type=a_count, default=chosen.writes, metavar='N',
        help='writes of a block, one after another (default: %(default)s)')
    add('--robots', type=a_whole, default=0, metavar='N',
        help='a simulated fleet runs beside both groups (default: none)')
    add('--signed', action='store_true',
        help='a third group takes its turn, whose words are signed '
        '(docs/how_to/authentication.md)')
    add('--seed', type=int, default=chosen.seed, metavar='N',
        help='of the moments at which leaders are killed (default: %(default)s)')
    add('--out', default='swarm-bench', metavar='DIR',
        help='where reports, logs and data go, on the disk to be measured (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_consensus)


def _bench_consensus(options: Any) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    from robot_swarm_orch.evaluation.trials.consensus_bench import run_bench
    with reserved_domain(domain):
        return run_bench(
            BenchOptions(trials=options.trials, block=options.block, writes=options.writes,
                         seed=options.seed), options.out, options.robots, options.json,
            options.signed)


def add_bench_gateway(parts: Any) -> None:
    """Add `swarm bench gateway`."""
    command = parts.add_parser(
        'gateway', help='orders over HTTP, each accepted once it is on disk on a majority',
        description='Hand orders in over HTTP at a steady rate, to a gateway before three '
        'coordinators over DDS, and time each from when it was due until it is answered. No robot '
        'runs, so orders only wait. The exit status is 1 if the rate was not held, an order was '
        'not accepted, or the bound on the 99th percentile broke. With --kill and with --robots '
        'the streams of events are measured instead. docs/reference/performance.md.')
    add = command.add_argument
    add('--rate', type=a_positive, default=None, metavar='PER_SECOND',
        help='orders a second (default: 300, 50 with --kill, 120 with --robots)')
    add('--duration', type=a_positive, default=60.0, metavar='SECONDS',
        help='for how long; --kill takes 30 s for each (default: %(default)g)')
    add('--connections', type=a_count, default=16, metavar='N',
        help='kept open by the clients (default: %(default)s)')
    add('--p99', type=a_positive, default=0.1, metavar='SECONDS',
        help='bound on the 99th percentile (default: %(default)g)')
    add('--kill', type=a_count, default=0, metavar='TIMES', help='kill a gateway so often and '
        'time how its WebSockets come back, and commits through another one meanwhile')
    add('--sockets', type=a_count, default=200, metavar='N',
        help='WebSockets with --kill (default: %(default)s)')
    add('--robots', type=a_count, default=0, metavar='N', help='measure the streams beside '
        'so many robots of the demo, which are under way, and their ticks with and without')
    add('--webhooks', type=a_count, default=0, metavar='N',
        help='send all events to so many receivers meanwhile, 16 at most')
    add('--out', default='swarm-bench-gateway', metavar='DIR',
        help='where logs and data go, on the disk to be measured (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_gateway)


def _bench_gateway(options: Any) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    with reserved_domain(domain):
        return _run_gateway_bench(options)


def _run_gateway_bench(options: Any) -> int:
    """Run the benchmark of gateways that was asked for; return the exit status."""
    if options.kill:
        from robot_swarm_orch.evaluation.bench.services.gateway_kill import KillBenchOptions
        from robot_swarm_orch.evaluation.trials.gateway_kill_bench import run_kill_bench
        return run_kill_bench(KillBenchOptions(
            options.sockets, options.kill, options.rate or 50.0), options.out, options.json)
    if options.robots:
        from robot_swarm_orch.evaluation.bench.services.gateway_moving import MovingBenchOptions
        from robot_swarm_orch.evaluation.trials.gateway_moving_bench import run_moving_bench
        return run_moving_bench(MovingBenchOptions(
            options.robots, rate_per_s=options.rate or 120.0, duration_s=options.duration),
            options.out, options.json)
    from robot_swarm_orch.evaluation.bench.services.gateway import GatewayBenchOptions
    from robot_swarm_orch.evaluation.trials.gateway_bench import run_bench
    return run_bench(GatewayBenchOptions(
        options.rate or 300.0, options.duration, options.connections, options.p99,
        options.webhooks), options.out, options.json)


def add_bench_bridge(parts: Any) -> None:
    """Add `swarm bench bridge`."""
    chosen = BridgeOptions()
    command = parts.add_parser(
        'bridge', help='events into a message broker, while everybody is killed',
        description='Have orders accepted and cancelled while the gateway that tells a real '
        'broker of them, the broker and the leader are killed in turns; and time commits with '
        'that gateway at work and at rest. The exit status is 1 if an event was lost, came twice '
        'under two ids or out of turn, or if commits took longer. docs/reference/performance.md.')
    add = command.add_argument
    add('broker', choices=('nats', 'mqtt', 'amqp'),
        help='NATS JetStream, mosquitto or RabbitMQ, which must be installed')
    add('--orders', type=a_count, default=chosen.orders, metavar='N',
        help='how many; each makes two events (default: %(default)s)')
    add('--kills', type=a_whole, default=chosen.kills, metavar='N',
        help='of each of the three (default: %(default)s)')
    add('--rounds', type=a_whole, default=chosen.rounds, metavar='N',
        help='spans in which commits are timed, of each kind (default: %(default)s)')
    add('--round', type=a_positive, default=chosen.round_s, metavar='SECONDS',
        help='how long each lasts (default: %(default)g)')
    add('--out', default='swarm-bench-bridge', metavar='DIR',
        help='where report, logs and data go, on the disk to be measured (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_bridge)


def _bench_bridge(options: Any) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    try:
        from robot_swarm_orch.evaluation.trials.bridge_bench import run_bench
    except ImportError as error:
        raise ConfigError(f'swarm bench bridge needs the clients of the brokers ({error}): '
                          + pip_install('aio-pika nats-py paho-mqtt')) from error
    with reserved_domain(domain):
        return run_bench(BridgeOptions(
            options.broker, options.orders, options.kills, options.rounds, options.round),
            options.out, options.json)


def add_bench_overload(parts: Any) -> None:
    """Add `swarm bench overload`."""
    chosen = OverloadOptions()
    command = parts.add_parser(
        'overload', help='what a fleet gives up when its coordinators get less than they need',
        description='Let the fleet of the demo drive. In turns, nothing is amiss, or each '
        'coordinator gets a part only of the processor time that the leader took before, while '
        'more orders come than its queue takes. Compares telemetry, motion, and how soon an '
        'emergency stop is obeyed; the exit status is 1 if a bound broke. '
        'docs/reference/performance.md.')
    add = command.add_argument
    add('--robots', type=a_count, default=chosen.robots, metavar='N',
        help='how many robots (default: %(default)s)')
    add('--rounds', type=a_count, default=chosen.rounds, metavar='N',
        help='spans of each kind (default: %(default)s)')
    add('--span', type=a_positive, default=chosen.span_s, metavar='SECONDS',
        help='how long each lasts (default: %(default)g)')
    add('--share', type=a_positive, default=chosen.share, metavar='SHARE',
        help='of the time that the leader took in the calm span before (default: %(default)g)')
    add('--flood', type=a_positive, default=chosen.flood_per_s, metavar='PER_SECOND',
        help='orders that come meanwhile (default: %(default)g)')
    add('--lease', type=a_positive, default=chosen.lease_s, metavar='SECONDS',
        help='how long robots move on one word of the leader: repetitions come at least four '
        'times in it (default: %(default)g)')
    add('--out', default='swarm-bench-overload', metavar='DIR',
        help='where report, logs and data go (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_overload)


def _bench_overload(options: Any) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    from robot_swarm_orch.evaluation.trials.overload_bench import run_bench
    with reserved_domain(domain):
        return run_bench(OverloadOptions(
            options.robots, rounds=options.rounds, span_s=options.span, share=options.share,
            flood_per_s=options.flood, lease_s=options.lease), options.out, options.json)


def add_bench_shards(parts: Any) -> None:
    """Add `swarm bench shards`."""
    command = parts.add_parser(
        'shards', help='what a site that is flooded with orders takes from another',
        description='Two sites of three coordinators each on this machine. One gets orders at a '
        'steady rate and its commits are timed; the other gets as many, and ten times as many, '
        'in turns. The exit status is 1 if p99 rises by more than 20 %.')
    add = command.add_argument
    add('--windows', type=a_count, default=6, metavar='N',
        help='of each kind, in turns (default: %(default)s)')
    add('--window', type=a_positive, default=10.0, metavar='SECONDS',
        help='how long each lasts (default: %(default)g)')
    add('--rate', type=a_positive, default=20.0, metavar='PER_SECOND',
        help='orders of each site, usually (default: %(default)g)')
    add('--seed', type=int, default=1, metavar='N', help='of orders (default: %(default)s)')
    add('--domains', type=a_domain, nargs=2, default=(83, 84), metavar='N',
        help='their ROS domains (default: 83 84); words never leave this machine')
    add('--out', default='swarm-bench-shards', metavar='DIR',
        help='where report, logs and data go (default: %(default)s)')
    add_json(command)
    command.set_defaults(verb=_bench_shards)


def _bench_shards(options: Any) -> int:
    stay_on_this_machine(options.domains[0])
    from robot_swarm_orch.evaluation.trials.shard_bench import run_bench, ShardBenchOptions
    return run_bench(ShardBenchOptions(
        options.windows, options.window, options.rate, options.seed, tuple(options.domains)),
        options.out, options.json)


def add_bench_orders(parts: Any) -> None:
    """Add `swarm bench orders`."""
    command = parts.add_parser(
        'orders', help='what orders cost: to share them out, to remember them, in a snapshot',
        description='What orders cost a coordinator, without a running fleet; how fast a fleet '
        'accepts them is `swarm bench gateway`. docs/reference/performance.md.')
    add = command.add_argument
    which = command.add_mutually_exclusive_group(required=True)
    which.add_argument('--allocation', action='store_true',
                       help='share random orders out among random robots with each strategy, and '
                       'with peers on the same matrix; then hand 1,000 in at once in virtual time')
    which.add_argument('--memory', type=a_count, default=0, metavar='N',
                       help='what so many finished orders cost: memory, snapshots, event log')
    which.add_argument('--snapshots', action='store_true', help='for how long a snapshot holds a '
                       'coordinator up, with 1,000, 18,000 and 100,000 orders that live')
    which.add_argument('--days', type=a_count, default=0, metavar='N', help='what reports of so '
                       'many days with 2,500 orders an hour cost: room, time, memory')
    add('--runs', type=a_count, default=20, metavar='N',
        help='decisions of each size and strategy (default: %(default)s)')
    add('--seed', type=int, default=1, metavar='N', help='of robots and orders (default: 1)')
    add('--burst-robots', type=a_count, default=100, metavar='N',
        help='robots that share the burst (default: %(default)s)')
    add_json(command)
    command.set_defaults(verb=_bench_orders)


def _bench_orders(options: Any) -> int:
    if options.memory:
        from robot_swarm_orch.evaluation.bench.services import orders_memory
        return orders_memory.run_bench(
            orders_memory.MemoryBenchOptions(options.memory), options.json)
    if options.snapshots:
        from robot_swarm_orch.evaluation.bench.services import snapshot_pause
        return snapshot_pause.run_bench(snapshot_pause.SnapshotBenchOptions(), options.json)
    if options.days:
        from robot_swarm_orch.evaluation.bench.services import report_storage
        return report_storage.run_bench(report_storage.YearBenchOptions(options.days),
                                        options.json)
    from robot_swarm_orch.evaluation.bench.driving.allocation import (
        AllocationBenchOptions, run_bench)
    return run_bench(AllocationBenchOptions(
        options.runs, options.seed, options.burst_robots), options.json)


def add_bench_desk(parts: Any) -> None:
    """Add `swarm bench desk`."""
    command = parts.add_parser(
        'desk', help='the page of the gateway: time to load, pictures a second, memory, viewers',
        description='Measure the page that shows the fleet with a headless Chromium, over a fleet '
        'that is recorded first (a minute). The exit status is 1 if a bound broke. '
        'docs/how_to/web_ui.md.')
    command.add_argument('--repeats', type=a_count, default=5, metavar='N',
                         help='medians of so many (default: %(default)s)')
    command.add_argument('--pictures', default='', metavar='DIR',
                         help='write the pictures of the manual there instead')
    command.add_argument('--url', default='', metavar='URL',
                         help='count the pictures a second of this page instead, such as that of '
                         'a running demo')
    command.add_argument('--site-file', default='', metavar='FILE',
                         help='the hall (default: the demo warehouse)')
    add_json(command)
    command.set_defaults(verb=_bench_desk)


def _bench_desk(options: Any) -> int:
    import json
    from pathlib import Path

    from robot_swarm_orch.evaluation.bench.services import web_ui
    from robot_swarm_orch.site import load_site
    if options.url:
        print(f'{web_ui.pictures_of(options.url, options.repeats):.3g} pictures a second')
        return 0
    site = load_site(options.site_file or {'name': 'warehouse', 'warehouse': {}})
    if options.pictures:
        print('\n'.join(map(str, web_ui.take_pictures(site, Path(options.pictures)))))
        return 0
    figures = web_ui.run_bench(site, options.repeats)
    print(json.dumps(figures) if options.json else '\n'.join(web_ui.lines_of(figures)))
    return 1 if web_ui.broken(figures) else 0


def add_bench_vda5050(parts: Any) -> None:
    """Add `swarm bench vda5050`."""
    command = parts.add_parser(
        'vda5050', help='what it takes to drive vehicles by VDA 5050',
        description='Let virtual vehicles work for a coordinator through mosquitto, and '
        'measure the processor time of the process that drives them, and how soon it passes '
        'a grant on. The exit status is 1 if a bound broke. docs/reference/performance.md.')
    add = command.add_argument
    add('--vehicles', type=a_count, default=100, metavar='N',
        help='how many (default: %(default)s)')
    add('--span', type=a_positive, default=60.0, metavar='SECONDS',
        help='how long to measure (default: %(default)g)')
    add('--seed', type=int, default=1, metavar='N', help='of the orders (default: %(default)s)')
    add('--out', default='swarm-bench-vda5050', metavar='DIR',
        help='where report, logs and data go (default: %(default)s)')
    add_domain(command)
    add_json(command)
    command.set_defaults(verb=_bench_vda5050)


def _bench_vda5050(options: Any) -> int:
    from robot_swarm_orch.evaluation.demo.main import reserved_domain
    domain = stay_on_this_machine(options.domain)
    from robot_swarm_orch.evaluation.bench.services.vda5050 import VdaOptions
    from robot_swarm_orch.evaluation.trials.vda5050_bench import run_bench
    with reserved_domain(domain):
        return run_bench(VdaOptions(options.vehicles, options.span, options.seed), options.out,
                         options.json)


def add_bench_seals(parts: Any) -> None:
    """Add `swarm bench seals`."""
    text = 'what it costs a fleet to sign its words'
    command = parts.add_parser('seals', help=text, description=f'Measure {text}. '
                               'docs/how_to/authentication.md.')
    command.add_argument('--robots', type=a_count, default=100, metavar='N',
                         help='how many robots (default: %(default)s)')
    command.add_argument('--rounds', type=a_count, default=5000, metavar='N',
                         help='words of each kind (default: %(default)s)')
    add_json(command)
    command.set_defaults(verb=_bench_seals)


def _bench_seals(options: Any) -> int:
    from robot_swarm_orch.evaluation.bench.services.authentication import run_bench
    return run_bench(options.robots, options.rounds, options.json)
