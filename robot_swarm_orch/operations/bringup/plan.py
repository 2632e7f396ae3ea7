# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which processes make a fleet: one description for the launch files and for the command line.

A `FleetPlan` says what is wanted, `processes` turns it into one `ProcessSpec` per process. The
launch files make ROS launch actions of them; `supervisor.py` starts the same processes where
there is no `ros2 launch`. Nothing here imports ROS.
"""

from copy import deepcopy
from dataclasses import dataclass, field, replace
import json
from pathlib import Path
from types import MappingProxyType
from typing import Dict, FrozenSet, Mapping, Optional, Tuple

from robot_swarm_orch.about import share_dir
from robot_swarm_orch.config import check, RobotConfig, why_too_large
from robot_swarm_orch.domain.node_kinds import kind_of, KINDS, parameter_names
from robot_swarm_orch.domain.simtime.state import speed_text
from robot_swarm_orch.operations.bringup.compiled_simulator import simulator_environment
from robot_swarm_orch.operations.bringup.middleware import (  # noqa: F401 (released)
    one_host_environment)
from robot_swarm_orch.operations.bringup.rviz_robots import show_camera, show_robots, show_site
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.spelling import is_id, is_ros_name
import yaml

PARTICIPANTS_MAX = 119  # of one domain on one host, see config/fastdds_one_host.xml
EDGE_NICE, VIZ_NICE, GATEWAY_NICE = (KINDS[kind].nice for kind in ('edge', 'viz', 'gateway'))
FEW_PROCESSES = 4
"""So few edge processes starve no coordinator; a low priority would only delay their ticks."""
BATCH_ROBOTS = 10
"""So many robots tick at a time `in_batches`, as in a process that simulates more."""
RVIZ_PIXELS, RVIZ_BANNER_M = (1280, 930), 6.0  # released names; viz/overview.py sizes the view


@dataclass(frozen=True)
class ProcessSpec:
    """One process: what to run, under which name, with which parameters."""

    name: str  # unique in the fleet; names log and parameter files
    executable: str  # an executable of this package, and its module in `nodes/`
    namespace: str  # of the node, '/' or '/<robot>'
    parameters: Mapping[str, object]
    parameter_files: Tuple[str, ...] = ()  # read before `parameters`, which win
    node: str = ''  # the node's name; empty: `name`
    yielding: FrozenSet[str] = frozenset()  # of `parameters`, those that give way to the files
    remappings: Tuple[Tuple[str, str], ...] = ()  # (name in our code, name on this robot)
    environment: Tuple[Tuple[str, str], ...] = ()  # variables that it gets unless they are set
    domain: Optional[int] = None  # ROS domain; None: as the environment says

    @property
    def kind(self) -> str:
        """Return its kind, a key of `KINDS`."""
        return kind_of(self.executable)

    @property
    def firm(self) -> Dict[str, object]:
        """Return the parameters that no file changes, whichever of their two names it uses."""
        firm = {name: value for name, value in self.parameters.items()
                if name not in self.yielding}
        # Copies: of a list that stands there twice, YAML makes an alias, which ROS does not read.
        own = {f'{self.kind}.{name}': deepcopy(value) for name, value in firm.items()
               if self.parameter_files and name in parameter_names(self.kind)}
        return {**firm, **own}

    @property
    def node_name(self) -> str:
        """Return the node's name."""
        return self.node or self.name

    def arguments(self, parameter_file: str) -> list:
        """Return the ROS arguments that name the node and point to its parameters."""
        arguments = ['--ros-args', '-r', f'__node:={self.node_name}',
                     '-r', f'__ns:={self.namespace}']
        for ours, theirs in self.remappings:
            arguments += ['-r', f'{ours}:={theirs}']
        for name, value in self.parameters.items():
            if self.parameter_files and name in self.yielding:  # first, since the last word counts
                arguments += ['-p', f'{name}:={json.dumps(value)}']
        for path in (*self.parameter_files, parameter_file):
            arguments += ['--params-file', path]
        return arguments


@dataclass(frozen=True)
class FleetPlan:
    """What a fleet on this machine is to be."""

    site_file: str
    data_dir: str  # logs of the coordinators and journals of the robots live below it
    robots: Tuple[str, ...] = ()
    robots_per_process: int = 50
    coordinators: Tuple[str, ...] = ('c1', 'c2', 'c3')  # ids of all that vote
    start_coordinators: Optional[Tuple[str, ...]] = None  # those of this machine; None: all
    site_id: str = ''  # empty: the site's name
    cluster_id: str = 'demo'
    simulate: bool = False
    seed: int = 1
    truth_path: str = ''  # where the simulation writes what really happened; empty: nowhere
    use_sim_time: bool = False
    viz: bool = False  # whether a process draws the fleet for RViz and Foxglove
    gateway: bool = False  # whether a process serves the fleet over HTTP
    device: bool = False  # whether a process speaks for real doors
    perception: bool = False  # whether a process looks at what robots are unsure of
    robot_parameters: Mapping[str, object] = field(default_factory=dict)  # of `RobotConfig`
    edge_parameters: Mapping[str, object] = field(default_factory=dict)
    coordinator_parameters: Mapping[str, object] = field(default_factory=dict)
    sim_parameters: Mapping[str, object] = field(default_factory=dict)
    viz_parameters: Mapping[str, object] = field(default_factory=dict)
    gateway_parameters: Mapping[str, object] = field(default_factory=dict)
    device_parameters: Mapping[str, object] = field(default_factory=dict)
    perception_parameters: Mapping[str, object] = field(default_factory=dict)
    robot_sizes: Mapping[str, float] = field(default_factory=dict)  # of the smaller ones [m]
    robot_files: Tuple[str, ...] = ()  # parameter files for edge nodes
    coordinator_files: Tuple[str, ...] = ()  # parameter files for coordinators
    sim_files: Tuple[str, ...] = ()  # parameter files for the simulation
    viz_files: Tuple[str, ...] = ()  # parameter files for the drawing
    gateway_files: Tuple[str, ...] = ()  # parameter files for the gateway
    device_files: Tuple[str, ...] = ()  # parameter files for the node of real doors
    perception_files: Tuple[str, ...] = ()  # parameter files for the perception node
    # Names of parameters that nobody asked for by name, so that what a file says goes before them.
    yielding: FrozenSet[str] = frozenset()
    remappings: Tuple[Tuple[str, str], ...] = ()  # of a real robot's topics
    metrics_port: int = 0  # of the first process, counted up from there; 0: no endpoints
    log_format: str = ''  # text or json; empty: as the parameter's default
    domain: Optional[int] = None  # ROS domain of all its processes; None: as the environment says
    obeys: str = ''  # the broker of a master control that real robots obey by VDA 5050
    vda5050: bool = False  # whether a process drives robots by VDA 5050
    vda5050_parameters: Mapping[str, object] = field(default_factory=dict)
    vda5050_files: Tuple[str, ...] = ()  # parameter files for the master control of VDA 5050
    fleet_keys: str = ''  # folder with the keys of all of them; empty: words are not signed
    simulation_time: bool = False  # whether a simulated fleet follows the simulator's clock
    speed: float = 1.0  # the real-time factor that it aims at then; inf: as fast as possible
    frames: bool = True  # whether simulated robots that share a process exchange frames
    action: bool = False  # whether a process beside the coordinators serves the ROS action
    action_parameters: Mapping[str, object] = field(default_factory=dict)
    relay: bool = False  # whether a relay for robots on Wi-Fi runs beside the coordinators
    relay_parameters: Mapping[str, object] = field(default_factory=dict)

    def __post_init__(self):
        """Check what would only fail later, in some process."""
        check(self.robots_per_process >= 1,
              f'robots_per_process is {self.robots_per_process}: it must be at least 1')
        check(bool(self.robots or self.coordinators or self.viz or self.gateway or self.vda5050
                   or self.device or self.perception),
              'a fleet needs robots or coordinators')
        check(self.simulate or not self.simulation_time,
              'only a simulated fleet can follow simulation time')
        check(self.simulation_time or self.speed == 1.0,
              'a real-time fleet always runs at speed 1: omit either real time or the speed')
        check(len(set(self.robots)) == len(self.robots), 'a robot id appears twice')
        wrong = [robot for robot in self.robots if not is_ros_name(robot)]
        check(not wrong, f'{", ".join(map(repr, wrong))}: not a valid robot id; use a letter, '
              'then letters, digits and single underscores')
        wrong = [name for name in (*self.coordinators, self.cluster_id) if not is_id(name)]
        check(not wrong, f'{", ".join(map(repr, wrong))}: not a valid coordinator or cluster id; '
              'use 1 to 64 of A-Z a-z 0-9 _ . -')

    @property
    def coordinators_here(self) -> Tuple[str, ...]:
        """Return the ids of the coordinators that are started on this machine."""
        return self.coordinators if self.start_coordinators is None else self.start_coordinators


def simulated_fleet(site_file: str, robots: int, **options) -> FleetPlan:
    """
    Return the plan of a simulated fleet of `robots` robots on a site.

    Raises SiteError when the site file is wrong or has too few places to start from.
    """
    site = load_site(site_file, options.get('site_id', ''))
    ids = tuple(robot for robot, _ in site.place_robots(robots))
    options['robot_sizes'] = {robot: site.footprint_of(robot) for robot in ids
                              if site.footprint_of(robot) < site.footprint_radius_m}
    options.setdefault('site_id', site.name)
    size, given = _size_for(site), options.pop('robot_parameters', {})
    # A parameter file has the last word on these.
    unasked = {*size, 'in_batches', 'record_always'} - given.keys()
    options['yielding'] = frozenset(options.get('yielding', ())) | unasked
    return FleetPlan(site_file=site_file, robots=ids, simulate=True,
                     robot_parameters={**size, **given}, **options)


def _size_for(site) -> Dict[str, float]:
    """Return parameters of simulated robots that fit a site drawn for smaller ones than usual."""
    usual = RobotConfig()
    if not why_too_large(usual, site):
        return {}
    return {'footprint_radius_m': site.footprint_radius_m, 'position_error_m': site.pose_error_m,
            'arrive_m': min(usual.arrive_m, site.pose_error_m)}


def groups(robots: Tuple[str, ...], per_process: int) -> Tuple[Tuple[str, ...], ...]:
    """Return the robots in as few groups of at most `per_process` as possible, of even size."""
    if not robots:
        return ()
    count = -(-len(robots) // per_process)
    return tuple(robots[i * len(robots) // count:(i + 1) * len(robots) // count]
                 for i in range(count))


def hosted_groups(plan: FleetPlan) -> Tuple[Tuple[str, ...], ...]:
    """Return the robots of each edge process."""
    alike: Dict[Optional[float], Tuple[str, ...]] = {}  # one process has one size of robots
    for robot in plan.robots:
        size_m = plan.robot_sizes.get(robot)
        alike[size_m] = (*alike.get(size_m, ()), robot)
    return tuple(group for some in alike.values()
                 for group in groups(some, plan.robots_per_process if plan.simulate else 1))


def frame_groups(plan: FleetPlan) -> list:
    """Return the parameter `frame_groups`: the robots of each process that has several."""
    hosted = hosted_groups(plan) if plan.frames else ()
    return [' '.join(group) for group in hosted if len(group) > 1]


def processes(plan: FleetPlan) -> Tuple[ProcessSpec, ...]:
    """Return every process of the fleet: coordinators first, the simulation before its robots."""
    specs = tuple(coordinator_process(plan, node_id) for node_id in plan.coordinators_here)
    if plan.simulate:
        specs += (sim_process(plan),)
    hosted = hosted_groups(plan)
    specs += tuple(edge_process(plan, group, number, len(hosted))
                   for number, group in enumerate(hosted, 1))
    if plan.viz:
        specs += (viz_process(plan),)
    if plan.gateway:
        specs += (gateway_process(plan),)
    if plan.vda5050:
        specs += (vda5050_process(plan),)
    if plan.device:
        own = {'data_dir': str(Path(plan.data_dir) / 'devices')} if plan.data_dir else {}
        specs += (_process(plan, 'device', own),)
    if plan.perception:
        specs += (_process(plan, 'perception', {'nice': KINDS['perception'].nice}),)
    if plan.action and plan.coordinators_here:
        specs += (action_process(plan),)
    if plan.relay and plan.coordinators_here:
        specs += (relay_process(plan, plan.coordinators_here[0]),)
    check(len(specs) < PARTICIPANTS_MAX,
          f'{len(specs)} processes exceed the DDS ports of one host ({PARTICIPANTS_MAX}): host '
          'more robots per process')
    if plan.domain is not None:
        specs = tuple(replace(spec, domain=plan.domain) for spec in specs)
    return with_metrics(specs, plan.metrics_port)


def with_metrics(specs: Tuple[ProcessSpec, ...], first_port: int) -> Tuple[ProcessSpec, ...]:
    """Return the processes with a Prometheus endpoint each, from a port on; as they are for 0."""
    if not first_port:
        return specs
    scraped = [spec.name for spec in specs if spec.kind != 'action']  # see `action_process`
    check(1024 <= first_port <= 65536 - len(scraped),
          f'metrics_port {first_port} leaves no room for {len(scraped)} processes: choose one of '
          f'1024 to {65536 - len(scraped)}')
    ports = {name: port for port, name in enumerate(scraped, first_port)}
    return tuple(replace(spec, parameters={**spec.parameters, 'metrics_port': ports[spec.name]})
                 if spec.name in ports else spec for spec in specs)


def scrape_targets(specs: Tuple[ProcessSpec, ...], address: str = '127.0.0.1') -> list:
    """Return the endpoints of a fleet as Prometheus's file_sd_configs reads them (JSON)."""
    return [{'targets': [f'{address}:{spec.parameters["metrics_port"]}'],
             'labels': {'process': spec.name}}
            for spec in specs if spec.parameters.get('metrics_port')]


def coordinator_process(plan: FleetPlan, node_id: str) -> ProcessSpec:
    """Return the process of one coordinator."""
    return _process(plan, 'coordinator', {
        'node_id': node_id, 'voters': list(plan.coordinators), 'cluster_id': plan.cluster_id,
        'data_dir': str(log_dir(plan, node_id)),
        'enrol_count': len(plan.robots) if plan.simulate else 0,
        # A coordinator's own fields share names with a robot's, which therefore go by a prefix.
        **{f'robot.{name}': value for name, value in plan.robot_parameters.items()}},
        name=f'coordinator_{node_id}')


def log_dir(plan: FleetPlan, node_id: str) -> Path:
    """
    Return the folder of a coordinator's log: one of its own below the plan's `data_dir`.

    If that folder holds a log itself, as one does that was restored, it is meant.
    """
    folder = Path(plan.data_dir)
    below = folder / f'coordinator_{node_id}'
    if not holds_log(folder):
        return below
    check(plan.coordinators_here == (node_id,), f'{folder} holds the log of one coordinator, but '
          f'{len(plan.coordinators_here)} are being started: use its parent directory')
    check(not holds_log(below),
          f'both {folder} and {below} hold a log: move away the one that should not be used')
    return folder


def holds_log(folder: Path) -> bool:
    """Return whether a folder is the `data_dir` of a coordinator that has run."""
    return any(folder.glob('segment-*.log'))


def edge_process(plan: FleetPlan, robots: Tuple[str, ...], number: int = 1,
                 of: int = 1) -> ProcessSpec:
    """
    Return the process that hosts some robots.

    A real robot's process stands in the robot's namespace; a process of several simulated robots
    stands in the root namespace and makes a namespace for each.
    """
    own = {'data_dir': str(Path(plan.data_dir) / 'robots'), **plan.robot_parameters}
    if robots[0] in plan.robot_sizes:
        own['footprint_radius_m'] = plan.robot_sizes[robots[0]]
    if not plan.simulate:
        check(len(robots) == 1, 'a process on a real robot can host only that robot')
        kind = 'vda5050_robot' if plan.obeys else 'edge'
        return _process(plan, kind, own, {'broker': plan.obeys} if plan.obeys else {},
                        name=f'{kind}_{robots[0]}', namespace=f'/{robots[0]}', node=kind,
                        remappings=plan.remappings)
    on_pose = bool(plan.sim_parameters.get('wheel_odometry'))
    if len(robots) == 1:
        plan = replace(plan, frames=False)
    in_batches = len(robots) > BATCH_ROBOTS
    # Simulation time waits for everybody. A process with many robots needs its full share of a
    # core even while a coordinator starts, and there are too few of them to starve one.
    nice = 0 if plan.simulation_time or in_batches or of <= FEW_PROCESSES else EDGE_NICE
    return _process(plan, 'edge', {'in_batches': in_batches, **own}, {
        'robots': list(robots), 'pose_source': 'pose' if on_pose else 'odom',
        'odom_is_map_pose': not on_pose, 'tick_phase': (number - 1) / of, 'nice': nice},
        name='edge' if of == 1 else f'edge_{number}')


def sim_process(plan: FleetPlan) -> ProcessSpec:
    """Return the process that simulates the robots' bases, lasers, payloads and batteries."""
    own = {'robot_count': len(plan.robots), 'seed': plan.seed, 'truth_path': plan.truth_path,
           'in_batches': len(plan.robots) > BATCH_ROBOTS, **plan.robot_parameters}
    if plan.speed != 1.0:
        own['speed'] = speed_text(plan.speed)
    # The simulation is the source of time: it must not wait for itself.
    return _process(plan, 'sim', own,
                    {'use_sim_time': False, 'publish_clock': plan.use_sim_time},
                    yielding=plan.yielding - {'use_sim_time'},
                    environment=simulator_environment(len(plan.robots)))


def viz_process(plan: FleetPlan) -> ProcessSpec:
    """Return the process that draws the fleet for RViz and Foxglove."""
    own: Dict[str, object] = {'nice': VIZ_NICE}
    robot = shown_robot(plan)
    if robot:
        own['goal_robot' if plan.simulate else 'shown_robot'] = robot
    return _process(plan, 'viz', own)


def shown_robot(plan: FleetPlan) -> str:
    """Return the robot that RViz shows in detail, '' if the plan has none; or ConfigError."""
    given = plan.viz_parameters
    robot = str(given.get('shown_robot') or given.get('goal_robot') or '')
    if robot and plan.simulate:
        check(robot in plan.robots, f'RViz cannot show robot {robot!r:.80}: choose one of the '
              f'simulated robots, {plan.robots[0]} to {plan.robots[-1]}')
    check(not robot or is_ros_name(robot),
          f'RViz cannot show robot {robot!r:.80}: give a robot id, such as r001')
    return robot or next(iter(plan.robots), '')


def gateway_process(plan: FleetPlan) -> ProcessSpec:
    """Return the process that serves the fleet over HTTP."""
    return _process(plan, 'gateway', {
        'nice': GATEWAY_NICE, **({'record_always': False} if plan.simulate else {}),
        **({'data_dir': str(Path(plan.data_dir) / 'gateway')} if plan.data_dir else {})})


def action_process(plan: FleetPlan) -> ProcessSpec:
    """
    Return the action server of this machine; it reads the parameter files of the coordinators.

    It has no metrics port: the one in such a file is the coordinator's, and the next may be taken.
    """
    is_alone = plan.coordinators_here == plan.coordinators
    return _process(plan, 'action', {'nice': KINDS['action'].nice}, {'metrics_port': 0},
                    name='action' if is_alone else f'action_{plan.coordinators_here[0]}')


def relay_process(plan: FleetPlan, node_id: str) -> ProcessSpec:
    """Return the relay beside a coordinator; it shares its key and files, not its metrics port."""
    return _process(plan, 'relay', {'node_id': node_id, 'metrics_port': 0},
                    name=f'relay_{node_id}')


def vda5050_process(plan: FleetPlan) -> ProcessSpec:
    """Return the process that drives bought robots by VDA 5050."""
    return _process(plan, 'vda5050', {'data_dir': str(Path(plan.data_dir) / 'robots')})


def _process(plan: FleetPlan, kind: str, own: Mapping[str, object],
             fixed: Mapping[str, object] = MappingProxyType({}), **more) -> ProcessSpec:
    """
    Return a process of a kind, with what every node of the fleet has and what the plan says of it.

    own: parameters that the plan may change. fixed: others. more: fields of the ProcessSpec.
    """
    common = {'site_file': str(plan.site_file), 'site_id': plan.site_id,
              'use_sim_time': plan.use_sim_time}
    if plan.log_format:
        common['log_format'] = plan.log_format
    if plan.fleet_keys:
        common['fleet_keys'] = plan.fleet_keys
    if plan.simulation_time and kind in ('coordinator', 'edge', 'sim'):
        common['simulation_time'] = True
    if frame_groups(plan) and kind in ('coordinator', 'edge', 'sim', 'gateway', 'viz'):
        common['frame_groups'] = frame_groups(plan)
    part = 'edge' if kind == 'vda5050_robot' else kind  # both are on robots
    reads = {'edge': 'robot', 'action': 'coordinator', 'relay': 'coordinator'}.get(part, part)
    files = getattr(plan, f'{reads}_files')
    return ProcessSpec(**{
        'name': kind, 'executable': f'{kind}_node', 'namespace': '/', 'parameter_files': files,
        'parameters': {**common, **own, **getattr(plan, f'{part}_parameters'), **fixed},
        'yielding': plan.yielding, 'environment': KINDS[kind].environment, **more})


class _Quoting(yaml.SafeDumper):
    """Writes texts in quotes: rcl takes the id 08 or 1e3 for a number where PyYAML does not."""


_Quoting.add_representer(str, lambda dumper, text: dumper.represent_scalar(
    'tag:yaml.org,2002:str', text, style='"'))


def write_parameters(spec: ProcessSpec, folder: Path) -> str:
    """Write the ROS parameter file that a process reads last, and return its path."""
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f'{spec.name}.yaml'
    content = {'/**': {'ros__parameters': spec.firm if spec.parameter_files
                       else dict(spec.parameters)}}
    path.write_text(yaml.dump(content, Dumper=_Quoting, sort_keys=True), encoding='utf-8')
    return str(path)


def rviz_config(site_id: str, folder: Path, site_file: str = '',
                robots: Tuple[str, ...] = (), chosen: str = '', camera: bool = False) -> str:
    """
    Return the path of an RViz configuration for a site, written into a folder.

    It is config/fleet.rviz, which shows the demo warehouse, with the topics of that site id, and
    looking down on the whole site of `site_file`, if one is named. Simulated `robots` get
    models, and the `chosen` one (default: the first) its frames and sensors too. `camera` adds
    a panel with that robot's camera image.
    """
    text = (share_dir() / 'config' / 'fleet.rviz').read_text(encoding='utf-8')
    text = text.replace('/fleet/warehouse/', f'/fleet/{site_id}/')
    config = yaml.safe_load(text)
    if site_file:
        show_site(config, load_site(site_file, site_id))
    if camera:
        show_camera(config)
    if robots or chosen:
        show_robots(config, robots, chosen or robots[0])
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f'{site_id}.rviz'
    path.write_text(yaml.safe_dump(config), encoding='utf-8')
    return str(path)
