# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The subcommands of `swarm bench` and their options; importing this starts and loads nothing.

A docstring's first line is the subcommand's line in the list, and the rest its description. Fields
without `option` are not on the command line.
"""

from dataclasses import dataclass, field, MISSING
from typing import (
    Annotated, Any, Callable, dataclass_transform, Dict, Optional, Sequence, Tuple, TypeVar)

from robot_swarm_orch.domain.ordinary_day import ORDINARY_DAY_HELP

Count = Annotated[int, 'count']
Whole = Annotated[int, 'whole']
Seconds = Annotated[float, 'seconds']
Delay = Annotated[float, 'delay']
Rate = Annotated[float, 'rate']
Positive = Annotated[float, 'positive']
Share = Annotated[float, 'share']
Seeds = Annotated[Tuple[int, ...], 'seeds']
Domains = Annotated[Sequence[int], 'domain']

CAMERA_SCENARIO = 'examples/scenarios/person_in_aisle.yaml'
_MAP = 'site file, or any map that `swarm map import` reads'
_HALL = 'a built-in site: hall, loop, big or huge'
_ENGINES = ('kinematic', 'mujoco', 'gazebo')
DAY_RUNS = ('passing', 'passing_reference', 'narrow', 'narrow_reference', 'empty')
_Class = TypeVar('_Class', bound=type)


@dataclass(frozen=True)
class Benchmark:
    """A subcommand of `swarm bench`. out: its default folder, '' if it starts no processes."""

    name: str
    module: str
    out: str
    is_isolated: bool = False  # in network namespaces, so it needs no ROS domain of its own


BENCHMARKS: Dict[type, Benchmark] = {}
"""By the class of their options, whose docstring is the help text."""


@dataclass_transform(frozen_default=True)
def benchmark(name: str, module: str, out: str = '', is_isolated: bool = False
              ) -> Callable[[_Class], _Class]:
    """Make a frozen dataclass of a subcommand's options, which `module.build_report` measures."""
    def register(options: _Class) -> _Class:
        BENCHMARKS[options] = Benchmark(name, f'{__package__}.{module}', out, is_isolated)
        dataclass(frozen=True)(options)
        return options
    return register


def option(flag: str, default: Any, text: str, metavar: str = '', **more: Any) -> Any:
    """Return a field that is an option; MISSING makes it required. more: for `add_argument`."""
    return field(default=default, metadata={
        'flag': flag, 'help': text, **({'metavar': metavar} if metavar else {}), **more})


def _robots(default: int = 100) -> Any:
    return option('--robots', default, 'number of robots')


def _seeds(*default: int) -> Any:
    return option('--seeds', default, 'random seeds, one for each run')


def _against(what: str) -> Any:
    return option('--against', (), f'set-up checkouts whose {what} alternate with those of this '
                  'version', 'CHECKOUT', nargs='+')


def _seed(of: str) -> Any:
    return option('--seed', 1, f'random seed for {of}')


@benchmark('page', 'page')
class PageOptions:
    """
    Measure the performance page again, and rewrite its figures.

    Run the commands in docs/generate/performance.yaml and rewrite each section of
    docs/reference/performance.md as soon as it is measured. Run it in the root of a checkout, on
    an idle machine. It takes about ten minutes on two cores.
    """

    sections: Sequence[str] = option('sections', (), 'sections to measure (default: all but the '
                                     'long ones)', 'SECTION', nargs='*')
    folder: str = option('--out', 'swarm-bench-page', 'folder for reports and logs', 'DIR')
    reuse: bool = option('--reuse', False, 'use the reports that are already in that folder')


@benchmark('perception', 'fleet.perception')
class PerceptionOptions:
    """Latency from a camera image to the lane check result."""

    frames: Count = option('--frames', 500, 'number of images of each kind')
    rate_per_s: Whole = option('--rate', 50, 'images per second; 0 is full speed')
    model: str = option('--model', '', 'model file (default: from the parameters, else the '
                        'bundled model)', 'ONNX')
    params_file: str = option('--params-file', '', 'robot parameters that describe the model, in '
                              'the format of config/robot.yaml (default: built-in values)', 'YAML')


@benchmark('approach', 'fleet.approaches', 'swarm-bench-approach')
class ApproachOptions:
    """
    Whether robots stop for photographs of people, or for forks in depth images.

    Robots drive over DDS with photographs as their camera images. First nothing is in their way,
    then people are. Without --people, forks 8 cm high appear in the images of a noisy depth
    camera, whose pitch is 2 degrees off.
    """

    model: str = option('--model', 'floor', 'installed model, or ONNX file', 'MODEL')
    people: str = option('--people', '', 'PNG files of standing people, cut out (default: none)',
                         'DIR')
    backgrounds: str = option('--backgrounds', '', 'photographs without people (default: a '
                              'pattern)', 'DIR')
    approaches: Count = option('--approaches', 100, 'number of approaches')
    free_s: Seconds = option('--free', 600.0, 'time with nothing in the way, of all robots '
                             'together')
    robots: Count = _robots(8)
    seed: int = _seed('people, forks and noise')


@benchmark('offload', 'fleet.offload', 'swarm-bench-offload')
class OffloadOptions:
    """
    Offloaded inference when the perception node fails, lags or is faulty.

    Offload every image from a robot to a perception node. Measure the response time, and how the
    robot reacts when the node is killed, answers 200 ms late or returns invalid results.
    """

    span_s: Seconds = option('--span', 20.0, 'duration of each measurement')
    ray: str = option('--ray', '', 'run inference on this Ray cluster; local starts one here',
                      'ADDRESS')
    workers: Count = option('--workers', 1, 'number of inference workers')


@benchmark('consensus', 'fleet.consensus', 'swarm-bench')
class BenchOptions:
    """
    Commit latency and failover time, compared with etcd.

    Measure commit latency, throughput and failover time of three coordinators over DDS,
    alternating with a three-node etcd that uses the same timers. Without etcd (Debian:
    etcd-server), only the coordinators are measured.
    """

    trials: Whole = option('--trials', 100, 'number of leader kills; 0 measures commits only')
    block: Count = option('--block', 10, 'number of trials before switching to the other cluster')
    writes: Count = option('--writes', 100, 'number of sequential writes per block')
    burst: int = 1000  # writes for throughput
    seed: int = _seed('the times at which leaders are killed')
    robots: Whole = option('--robots', 0, 'number of simulated robots that run alongside')
    signed: bool = option('--signed', False, 'also measure a cluster with message authentication')


@benchmark('avoidance', 'driving.avoidance')
class AvoidanceBenchOptions:
    """
    Collision avoidance in a free zone.

    Robots cross a circle in virtual time, over a network that loses and delays messages. Check for
    contacts every 10 ms, then time decisions with 99 neighbors.
    """

    robots: Count = _robots(20)
    loss: Share = option('--loss', 0.0, 'fraction of messages lost')
    delay_s: Delay = option('--delay', 0.1, 'mean random message delay')
    seed: int = _seed('the network, clocks and pose errors')
    decisions: Count = option('--decisions', 5000, 'number of decisions to time')
    peer: str = option('--peer', '', 'Python interpreter with pyrvo, to compare with RVO2 on '
                       'perfect data and without kinematics', 'PYTHON')
    repeats: int = 5  # of all decisions


@benchmark('traffic', 'driving.traffic_run')
class TrafficBenchOptions:
    """
    Throughput, waiting and contacts of a fleet on a map, in virtual time.

    Robots drive from goal to goal on a map in virtual time, with real agents, a real coordinator,
    invariant checkers and a network that loses and delays messages. Throughput is compared with
    the congestion-free upper bound.
    """

    map: str = option('--map', MISSING, _MAP, 'FILE')
    scenario: str = option('--scen', '', 'MovingAI scenario with starts and goals; {seed} in its '
                           'name is replaced by the seed (default: random ones)', 'FILE')
    robots: Count = _robots()
    loss: Share = option('--loss', 0.0, 'fraction of messages lost')
    delay_s: Delay = option('--delay', 0.0, 'minimum message delay')
    seed: int = option('--seed', 1, 'random seed for goals and the network', one_of=False)
    duration_s: Seconds = option('--duration', 600.0, 'duration in virtual time')
    settle_s: Seconds = option('--settle', 120.0, 'warm-up before goals are counted')
    coordinators: int = option('--coordinators', 1, 'number of coordinators', choices=(1, 3, 5))
    seeds: Seeds = option('--seeds', (), 'run several seeds and report each one and the medians',
                          one_of=False)
    workers: Count = option('--workers', 2, 'number of worker processes for --seeds')
    peer: str = option('--peer', '', 'Python interpreter with pypibt, to compare with PIBT on '
                       'perfect data and without turns or acceleration', 'PYTHON')
    plot: str = option('--plot', '', 'save the report in this folder and plot throughput.png (all '
                       'reports there) and space_time.png (this run)', 'DIR')
    physics: str = option(
        '--physics', 'kinematic', 'physics engine: kinematic follows commands exactly; mujoco and '
        'gazebo simulate wheel slip, mass and contacts and must be installed',
        choices=_ENGINES)


@benchmark('contacts', 'driving.contacts')
class ContactsOptions:
    """
    Collisions under network faults and crashes.

    Run traffic in virtual time for many seeds, with lossy networks, killed leaders and robots,
    total network outages, late control ticks and harsh bases. Check for contacts and invariant
    violations, and sum the results in a ledger.
    """

    map: str = option('--map', MISSING, _MAP, 'FILE')
    robots: Count = _robots()
    robot_seconds: Positive = option('--robot-seconds', 1e6, 'total robot-seconds to simulate')
    seconds: Seconds = option('--seconds', 100.0, 'virtual time per seed')
    first_seed: Count = option('--first-seed', 0, "first seed (default: after the ledger's last "
                               'seed for this commit, map and number of robots, else 1)')
    workers: Count = option('--workers', 2, 'number of worker processes')
    ledger: str = option('--ledger', '', 'append one line per seed to this file, and print its '
                         'totals at the start and end', 'JSONL')
    ray: str = option('--ray', '', 'run the workers on this Ray cluster, which needs the map at '
                      'the same path', 'ADDRESS')


@benchmark('lidars', 'fleet.lidars')
class LidarBenchOptions:
    """
    CPU time of a robot's tick with two lidars, and with a point cloud.

    A simulated robot carries orders, and reads new sensor messages on each tick.
    """

    map: str = option('--map', MISSING, 'site file', 'FILE')
    beams: Count = option('--beams', 1500, 'beams of each lidar')
    points: Count = option('--points', 30_000, 'points of the cloud')
    seconds: Seconds = option('--seconds', 120.0, 'simulated time of each run')


@benchmark('route', 'driving.route')
class RouteBenchOptions:
    """
    Route planning latency after a new order.

    Give robots one order after another and time route planning: to new and known goals, around
    blocked nodes, and for all robots at once. Compares with SciPy's searches on the same graph.
    """

    map: str = option('--map', MISSING, f'{_MAP}, or COLUMNSxROWS for a generated grid, such as '
                      '500x140', 'FILE')
    robots: Count = _robots()
    seed: int = _seed('starts and goals')
    orders: Count = option('--orders', 2000, 'number of orders of each kind')
    racks: bool = option('--no-racks', True, 'generate the grid without racks')


@benchmark('shards', 'fleet.shards', 'swarm-bench-shards')
class ShardBenchOptions:
    """
    Isolation between two sites when one is flooded with orders.

    Run two sites with three coordinators each on this machine. One gets orders at a constant rate
    and its commits are timed; the other alternates between that rate and ten times as much. The
    p99 may rise by a fifth.
    """

    windows: Count = option('--windows', 6, 'number of measurement windows of each kind')
    window_s: Seconds = option('--window', 10.0, 'duration of a window')
    rate_per_s: Rate = option('--rate', 20.0, 'normal order rate of each site')
    seed: int = _seed('orders')
    domains: Domains = option('--domains', (83, 84), 'ROS domain IDs of the two sites; traffic '
                              'stays on this machine', nargs=2)


@benchmark('gateway', 'fleet.gateway', 'swarm-bench-gateway')
class GatewayOptions:
    """
    Latency of orders submitted over HTTP.

    Submit orders over HTTP at a constant rate to a gateway with three coordinators, and time each
    from its scheduled start to the response, which comes once a quorum has stored it. No robots
    run. The rate must be sustained and every order accepted. --kill and --robots measure the event
    streams instead.
    """

    rate_per_s: Rate = option('--rate', 0.0, 'order rate (default: 300; 50 with --kill, 120 with '
                              '--robots)')
    duration_s: Seconds = option('--duration', 60.0, 'duration; --kill takes 30 s per kill')
    connections: Count = option('--connections', 16, 'number of open client connections')
    p99_max_s: Seconds = option('--p99', 0.1, 'limit on the 99th percentile latency')
    kills: Count = option('--kill', 0, 'kill a gateway this many times; measure WebSocket '
                          'reconnection, and commits through a second gateway', 'TIMES')
    sockets: Count = option('--sockets', 200, 'number of WebSockets with --kill')
    robots: Count = option('--robots', 0, 'measure the event streams with this many moving '
                           "robots, and their effect on the robots' ticks")
    webhooks: Count = option('--webhooks', 0, 'also send all events to this many webhook '
                             'receivers, at most 16')


@benchmark('bridge', 'fleet.bridge', 'swarm-bench-bridge')
class BridgeOptions:
    """
    Event delivery to a message broker while processes are killed.

    Time commits with the gateway active and idle, then submit and cancel orders while the gateway,
    a real broker and the leader are killed in turn. No event may be lost, duplicated under another
    ID or reordered, and commits must not slow down.
    """

    broker: str = option('broker', MISSING, 'broker to use, which must be installed: NATS '
                         'JetStream, mosquitto or RabbitMQ', choices=('nats', 'mqtt', 'amqp'))
    orders: Count = option('--orders', 5000, 'number of orders; each produces two events')
    kills: Whole = option('--kills', 3, 'number of kills each of gateway, broker and leader')
    rounds: Whole = option('--rounds', 12, 'number of timing rounds of each kind')
    round_s: Seconds = option('--round', 5.0, 'duration of a round')
    rate_per_s: float = 100.0


@benchmark('overload', 'fleet.overload', 'swarm-bench-overload')
class OverloadOptions:
    """
    Fleet behavior when the coordinators are overloaded.

    Run the demo fleet, alternating normal operation with overload: each coordinator gets a
    fraction of the CPU time that the leader used before, while orders overflow its queue. Compares
    telemetry, motion and emergency stop latency.
    """

    robots: Count = _robots()
    rounds: Count = option('--rounds', 3, 'number of rounds of each kind')
    span_s: Seconds = option('--span', 30.0, 'duration of a round')
    share: Positive = option('--share', 0.9, 'CPU time under overload, as a fraction of what the '
                             'leader used in the previous normal round', 'SHARE')
    flood_per_s: Rate = option('--flood', 100.0, 'order rate under overload')
    lease_s: Seconds = option('--lease', 2.0, 'lease duration; the leader repeats messages at '
                              'least four times per lease')


@benchmark('orders', 'orders')
class OrdersOptions:
    """
    Cost of order allocation, storage and snapshots.

    Measure what orders cost a coordinator, without a running fleet. For the acceptance rate, use
    `swarm bench gateway`.
    """

    allocation: bool = option(
        '--allocation', False, 'allocate random orders to random robots with each strategy and '
        'with reference solvers, then submit 1,000 at once in virtual time', one_of=True)
    memory: Count = option('--memory', 0, 'measure memory, snapshots and event log size for N '
                           'finished orders', one_of=True)
    snapshots: bool = option('--snapshots', False, 'measure the snapshot pause with 1,000, 18,000 '
                             'and 100,000 open orders', one_of=True)
    days: Count = option('--days', 0, 'measure disk space, time and memory of reports over N days '
                         'at 2,500 orders per hour', one_of=True)
    rows: Count = option('--spreadsheet', 0, 'time the reading of N orders from an XLSX and a CSV '
                         'file', one_of=True)
    runs: Count = option('--runs', 20, 'number of allocations per size and strategy, or readings')
    seed: int = _seed('robots and orders')
    burst_robots: Count = option('--burst-robots', 100, 'number of robots for the 1,000 orders, '
                                 'or for --places')
    growth: Count = option('--growth', 0, "check that a leader's state and tables level off over "
                           'N orders; its caches need about 100,000 to do so', one_of=True)
    places: Count = option('--places', 0, 'time the allocation of a working fleet in a warehouse '
                           'with N rack places, such as 50000', one_of=True)
    lanes: Count = option('--lanes', 0, 'measure how full N deep lanes are when they first refuse '
                          'a drop, such as 10', one_of=True)


@benchmark('desk', 'services.web_ui')
class DeskOptions:
    """
    Web UI load time, frame rate, memory and viewers.

    Measure the web UI with headless Chromium, on a fleet that is recorded first (about a minute).
    """

    repeats: Count = option('--repeats', 5, 'number of repetitions for each median')
    span_s: Seconds = option('--span', 10.0, 'duration of each repetition')
    pictures: str = option('--pictures', '', "write the manual's screenshots to this folder "
                           'instead of measuring', 'DIR')
    url: str = option('--url', '', 'measure only the frame rate of the web UI at this URL, such '
                      'as that of a running demo', 'URL')
    site_file: str = option('--site-file', '', 'site file (default: the demo warehouse)', 'FILE')


@benchmark('site', 'driving.site_change')
class SiteBenchOptions:
    """
    Cost of changing the site of a working fleet.

    Run a fleet in virtual time while an aisle is removed, a lane is reversed, three nodes move and
    a place is added. Compare it with a fleet that started on the new site.
    """

    site: str = option('--map', '', 'site file (default: the demo warehouse)', 'FILE')
    robots: Count = _robots()
    seed: int = _seed('orders, the network and edits')
    settle_s: float = 150.0
    count_s: Seconds = option('--duration', 600.0, 'virtual time during which orders are counted')


@benchmark('vda5050', 'fleet.vda5050', 'swarm-bench-vda5050')
class VdaOptions:
    """
    Cost of driving VDA 5050 vehicles.

    Run virtual vehicles for a coordinator through mosquitto. Measure the CPU time of the process
    that drives them and its latency in forwarding a grant.
    """

    vehicles: Count = option('--vehicles', 100, 'number of vehicles')
    span_s: Seconds = option('--span', 60.0, 'duration of the measurement')
    seed: int = _seed('orders')


@benchmark('seals', 'services.authentication')
class AuthenticationOptions:
    """Cost of message authentication."""

    robots: Count = _robots()
    rounds: Count = option('--rounds', 5000, 'number of messages of each kind')


@benchmark('leader', 'fleet.large_fleet', 'swarm-bench-leader')
class LeaderOptions:
    """The leader's CPU load and failover time with a large fleet."""

    robots: Count = _robots(1000)
    kills: Whole = option('--kills', 0, 'kill this many leaders instead of measuring the load')
    duration_s: Seconds = option('--duration', 0.0, 'how long the fleet works '
                                 '(default: 40; 10 with --kills)')


@benchmark('stop', 'fleet.emergency_stop', 'swarm-bench-stop')
class StopOptions:
    """Emergency stop latency after a single message, with one process per robot."""

    robots: Count = option('--robots', 20, 'number of robots', choices=range(2, 41), metavar='N')
    trials: Count = option('--trials', 20, 'number of stops with and without coordinators, each')
    busy: Whole = option('--busy', 2, 'number of busy loops that run alongside')
    nice: Whole = option('--nice', 0, 'niceness of edge nodes')


@benchmark('gateway-stop', 'fleet.stop_under_load', 'swarm-bench-gateway-stop')
class GatewayStopOptions:
    """Emergency stop latency over HTTP while the gateway processes its costliest inputs."""

    phases: Sequence[str] = option(
        '--phases', (), 'kinds of input (default: all)', nargs='+',
        choices=('idle', 'sites', 'trials', 'batches', 'json', 'flood', 'everything'))
    flood: Count = option('--flood', 24, 'number of clients that upload 1 MB at the same moment')
    robots_per_process: int = option('--robots-per-process', 2, '1 runs edge nodes as on robots',
                                     choices=(1, 2))


@benchmark('gateway-site', 'fleet.stop_during_site_changes', 'swarm-bench-gateway-site')
class GatewaySiteOptions:
    """Emergency stop latency over HTTP while the site of the running fleet changes."""

    changes: Count = option('--changes', 20, 'number of site changes')
    site_file: str = option('--site-file', '', 'the site to change (default: the demo site)',
                            'FILE')


@benchmark('start', 'services.edge_start', 'swarm-bench-start')
class StartOptions:
    """Start time and memory of an edge node without a camera."""

    runs: Count = option('--runs', 9, 'number of starts for each median')
    against: Sequence[str] = _against('starts')


@benchmark('recorder', 'services.flight_recorder')
class RecorderOptions:
    """CPU time of a robot's flight recorder, compared with that of its agent's tick."""

    duration_s: Seconds = option('--duration', 300.0, 'virtual time, in seconds')


@benchmark('demo-cpu', 'services.demo_cpu')
class DemoCpuOptions:
    """CPU time per simulated second of `swarm demo`."""

    rounds: Count = option('--rounds', 3, 'number of demos for each median')
    duration_s: Seconds = option('--duration', 40.0, 'duration of a demo')
    against: Sequence[str] = _against('demos')
    arguments: str = option('--with', '', 'options of the demo, as in --with="--robots 60"; give '
                            'files by their absolute paths', 'OPTIONS')


@benchmark('monitoring', 'fleet.observability', 'swarm-bench-monitoring')
class MonitoringOptions:
    """CPU cost of diagnostics, JSON logs and Prometheus scrapes."""

    robots: Count = _robots(20)
    windows: Count = option('--windows', 8, 'number of 10 s windows with and without, each')


@benchmark('order-table', 'fleet.order_table', 'swarm-bench-order-table')
class OrderTableOptions:
    """Filtering and sorting of the web UI's order table, in headless Chromium."""

    orders: Count = option('--orders', 10_000, 'number of open orders')
    url: str = option('--url', '', 'web UI of a running simulated fleet, where the orders will '
                      'stay (default: start a fleet)', 'URL')


@benchmark('dispatch', 'driving.dispatch')
class DispatchOptions:
    """
    Order time, empty travel and throughput, compared with a baseline, in virtual time.

    With --plans, the same robots also follow a plan by simple insertion and an offline plan by
    PyVRP, in waves and streams of orders. --sites, --loads and --inbound then have no effect. See
    docs/how_to/throughput.md.
    """

    against: str = option('--against', '', 'checkout of the baseline (default: this version '
                          'without look-ahead)', 'CHECKOUT')
    sites: Sequence[str] = option('--sites', ('demo', 'hall', 'small'), 'sites to run', nargs='+',
                                  choices=('demo', 'hall', 'small', 'demo100'))
    seeds: Seeds = _seeds(1, 2, 3, 4, 5)
    loads: Annotated[Sequence[float], 'share'] = option(
        '--loads', (0.9, 0.6), "order rates, as fractions of the baseline's maximum", nargs='*')
    inbound: Share = option('--inbound', 0.5, 'fraction of orders from a station to storage',
                            choices=(0.0, 0.5))
    workers: Count = option('--workers', 2, 'number of worker processes')
    plans: Optional[Sequence[str]] = option(
        '--plans', None, f'compare with plans on these sites: one_way, two_way, or a {_MAP} '
        '(without a value: the first two)', 'SITE', nargs='*')
    robots: Annotated[Sequence[int], 'count'] = option(
        '--robots', (6, 24, 100), 'with --plans: fleet sizes', nargs='+')
    kinds: Sequence[str] = option('--kinds', ('wave', 'stream'), 'with --plans: how orders arrive',
                                  nargs='+', choices=('wave', 'stream'))


@benchmark('throughput', 'driving.throughput')
class ThroughputOptions:
    """
    Orders per hour against fleet size, and where the robots' time goes.

    Run fleets that always have orders, in virtual time. Compare them with the congestion-free
    bound and with the bound that the site's bottlenecks set. See docs/how_to/throughput.md.
    """

    sites: Sequence[str] = option('sites', (), f'{_MAP}, or {_HALL} (default: a generated site '
                                  'of each family)', 'SITE', nargs='*')
    generated: Seeds = option('--generated', (), 'also run the sites that `swarm verify` '
                              'generates from these seeds')
    robots: Annotated[Sequence[int], 'count'] = option(
        '--robots', (), 'fleet sizes (default: from 1 to as many as can park, at most 12)',
        nargs='+')
    seeds: Seeds = _seeds(1)
    duration_s: Seconds = option('--duration', 1800.0, 'virtual time of a run')
    settle_s: Delay = option('--settle', 120.0, 'warm-up before orders are counted')
    against: str = option('--against', '', 'also run this checkout, as a baseline', 'CHECKOUT')
    jobs: Count = option('--jobs', 2, 'number of fleets that run at the same time')
    plot: str = option('--plot', 'throughput.png', "image to write; '' for none", 'IMAGE')
    ordinary_day: Positive = option('--ordinary-day', 0.0, f'{ORDINARY_DAY_HELP}; also run a '
                                    'reference fleet that knows them all', nargs='?', const=1.0)


@benchmark('day', 'driving.day')
class DayOptions:
    """
    Safety and throughput among people, forklifts and boxes.

    Run mixed fleets through ordinary days in virtual time, with message loss and late ticks, under
    all invariant checkers. The runs are `passing`, `narrow` (passing is forbidden), the
    `_reference` of each, which has perfect knowledge of the obstacles, and the `empty` floor. See
    docs/how_to/ordinary_day.md.
    """

    sites: Sequence[str] = option('sites', ('hall', 'loop', 'big'), f'site file, or {_HALL}',
                                  'SITE', nargs='*')
    runs: Sequence[str] = option('--runs', DAY_RUNS, 'what to run for each site and seed', 'RUN',
                                 nargs='+', choices=DAY_RUNS)
    seeds: Seeds = _seeds(1, 2, 3, 4, 5)
    minutes: Count = option('--minutes', 15, 'virtual time of a run')
    robots: Whole = option('--robots', 0, 'number of robots (default: 8, 6 and 16 on the built-in '
                           'sites; else as many as can park, at most 8)')
    ordinary_day: Positive = option('--ordinary-day', 1.0, 'people and forklifts that stop in a '
                                    'lane per minute')
    loss: Share = option('--loss', 0.05, 'share of messages that are lost')
    late: Share = option('--late', 0.0002, 'chance of a burst of delays, each up to 2 s, at each '
                         'of five points in a tick')
    is_mixed: bool = option('--uniform', True, 'use no polygons, driver plugins or VDA 5050')
    results: str = option('--results', '', 'append one JSON line per run, and skip the runs that '
                          'are there with at least so many minutes', 'JSONL')
    summary: bool = option('--summary', False, 'run nothing, and sum up what --results has')
    jobs: Count = option('--jobs', 2, 'number of fleets that run at the same time')


@benchmark('batch', 'driving.batch_gap')
class BatchOptions:
    """Allocation of 200 orders, compared with PyVRP's offline plan."""

    seed: int = _seed('orders')


@benchmark('charging', 'driving.charging_day')
class ChargingOptions:
    """Orders in the peaks of a day, with and without opportunity charging."""

    seed: int = _seed('orders')
    compression: Positive = option('--compression', 4.0, 'divide the day and battery times by N')


@benchmark('parking', 'driving.parking')
class ParkingOptions:
    """Time to the pick when idle robots park near the expected demand."""

    seeds: Seeds = _seeds(1)


@benchmark('sizes', 'driving.robot_sizes')
class SizesOptions:
    """Throughput of 80 small robots, alone and beside 20 large ones."""

    seeds: Seeds = _seeds(1)


@benchmark('obstacle', 'driving.blocked_aisle')
class ObstacleOptions:
    """Throughput with a box in the busiest aisle, with and without obstacle reports."""

    seeds: Seeds = _seeds(1)
    street: bool = option('--street', False, 'put the box on the busiest lane of all instead')


@benchmark('physics', 'driving.physics')
class PhysicsOptions:
    """CPU time of the physics engines."""

    robots: Annotated[Sequence[int], 'count'] = option(
        '--robots', (10, 50, 100), 'numbers of robots', nargs='+')
    engines: Sequence[str] = option('--physics', _ENGINES, 'engines, which must be installed',
                                    nargs='+', choices=_ENGINES)
    against: str = option('--against', '', "instead, compare Gazebo's real-time factor for 100 "
                          "robots with that checkout's", 'CHECKOUT')
    rounds: Count = option('--rounds', 5, 'number of such comparisons')
    watched: bool = option('--watched', False, 'in them, move as many loads as a window can show')


@benchmark('camera', 'fleet.camera_scene')
class CameraOptions:
    """Distance to a person who steps into an aisle, and detection latency."""

    scenario: str = option('--scenario', '', 'scenario with one person and three robots '
                           f'(default: {CAMERA_SCENARIO})', 'FILE')
    seeds: Seeds = _seeds(*range(1, 21))
    duration_s: Seconds = option('--duration', 120.0, 'virtual time per seed')


@benchmark('sizing', 'fleet.sizing_check', 'swarm-bench-sizing')
class SizingOptions:
    """The newest prediction of `swarm size`, compared with a more detailed run."""

    check: str = option('check', MISSING, 'run ROS processes, or robots with small batteries',
                        choices=('dds', 'charging'))
    file: str = option('file', MISSING, 'site file that was sized', 'SITE')
    duration_s: Seconds = option('--duration', 2400.0, 'simulated time')
    battery_h: Positive = option('--battery-h', 1.0, 'battery life for `charging`', 'HOURS')


@benchmark('network', 'network.report', 'swarm-bench-network', is_isolated=True)
class NetworkOptions:
    """
    Traffic on each link, and network faults, with every robot on a host of its own.

    Run fleets in private network namespaces, with the robots on an emulated Wi-Fi network. The
    scenarios are traffic, leader, outage, unreachable, late, address, interface, loss and upgrade.
    See docs/how_to/network_lab.md.
    """

    scenarios: Sequence[str] = option(
        'scenarios', ('traffic',), 'what to run, in this order', 'SCENARIO[:SECONDS]', nargs='*')
    robots: Annotated[Sequence[int], 'count'] = option(
        '--robots', (25, 100), 'fleet sizes', nargs='+')
    real: Whole = option('--real', 3, 'robots with a real edge node; the others are stand-ins')
    direct: bool = option('--direct', False, 'use DDS on the Wi-Fi network instead of relays; all '
                          'robots have a real edge node')
    signed: bool = option('--signed', False, 'authenticate messages')
    against: str = option('--against', '', 'also run this release or commit, '
                          'with direct DDS and no limits',
                          'COMMIT')
    against_robots: Annotated[Sequence[int], 'count'] = option(
        '--against-robots', (2, 4, 8), 'fleet sizes of that commit', nargs='+')
    upgrade_from: str = option('--from', '0.2.0', 'the release or commit that `upgrade` starts '
                               'with', 'COMMIT')
    loss: Share = option('--loss', 0.0, 'share of frames lost in each direction')
    delay_s: Delay = option('--delay', 0.0, 'delay of each frame')
    jitter_s: Delay = option('--jitter', 0.0, 'largest further, random delay of each frame')
    packets_per_s: Whole = option('--packet-rate', 0, 'limit on the frames per second of all '
                                  'robots together')
    roam_gap_s: Delay = option('--roam-gap', 0.0, 'time that a roaming robot is cut off')
    roam_every_s: Seconds = option('--roam-every', 30.0, 'time from one such gap to the next')
    warm_up_s: Delay = option('--warm-up', 20.0, 'time with orders before the first scenario')
    jobs: Count = option('--jobs', 1, 'number of fleets that run at the same time')
    seed: int = _seed('orders and the Wi-Fi network')
