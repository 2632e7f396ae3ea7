# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm shards`: several sites from one file, each on its own."""

import os
from pathlib import Path
import signal
import sys
import threading

from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.operations.bringup import one_host_environment, processes
from robot_swarm_orch.operations.bringup.log_watch import LogWatch
from robot_swarm_orch.operations.bringup.shards import read_shards, shard_processes
from robot_swarm_orch.operations.bringup.supervisor import ProcessDied, Supervisor

_CHECK_S = 0.5
_PLUGIN_ROLES = ('allocator', 'charger_chooser', 'parking_chooser')


def add_shards(verbs) -> None:
    """Add `swarm shards`."""
    command = add_command(verbs, 'shards',
                          description='Run several sites from one file (see config/shards.yaml). '
                          'Each site is a shard with its own coordinators, topics, log and ROS '
                          'domain. See docs/how_to/launch.md.')
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    check = add_command(acts, 'check', _check, summary='validate a file, its parameters and '
                        'plugins, and show what it starts; exit status 2 if it is invalid')
    run = add_command(acts, 'run', _run, summary='run all sites on this machine until Ctrl-C, '
                      'like `ros2 launch robot_swarm_orch shards.launch.py`')
    for act in (check, run):
        act.add_argument('file', metavar='FILE', help='YAML file that lists the sites')
        act.add_argument('--data-dir', default='swarm-shards', metavar='DIR',
                         help='folder for logs and journals, with a subfolder per site (default: '
                         '%(default)s)')


def _checked_plans(file: str, data_dir: str) -> tuple:
    """Return the plans of a file; raise ConfigError for a parameter or plugin that is wrong."""
    from robot_swarm_orch.nodes.launch_checks import judge
    from robot_swarm_orch.plugins.host import PluginHost
    plans, loaded = read_shards(file, data_dir), set()

    def load_plugins(kind, values):
        if kind == 'coordinator':
            config = CoordinatorConfig(**{role: values[role] for role in _PLUGIN_ROLES})
            if config not in loaded:
                loaded.add(config)
                PluginHost(config, print).close()
    judge((spec for plan in plans for spec in shard_processes(plan)), load_plugins)
    return plans


def _check(options) -> int:
    for plan in _checked_plans(options.file, options.data_dir):
        kind = 'simulated robots' if plan.simulate else 'robots'
        print(f'{plan.site_id}: ROS domain {plan.domain}, coordinators '
              f'{", ".join(plan.coordinators)}, {len(plan.robots)} {kind}, '
              f'{len(processes(plan))} processes, data in {plan.data_dir}')
    return 0


def _run(options) -> int:
    """Run until a signal; status 1 when a process died."""
    data_dir = Path(options.data_dir).resolve()
    plans = _checked_plans(options.file, str(data_dir))
    specs = [spec for plan in plans for spec in shard_processes(plan)]
    supervisor = Supervisor(specs, data_dir, one_host_environment(os.environ))
    watches = {spec.name: LogWatch(data_dir / 'logs' / f'{spec.name}.log', 'plugin_failed')
               for spec in specs if spec.kind == 'coordinator'}
    asked = threading.Event()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: asked.set())
    try:
        supervisor.start()
        for plan in plans:
            print(f'{plan.site_id} runs on ROS domain {plan.domain}: SWARM_DOMAIN_ID={plan.domain}'
                  f' swarm top --site {plan.site_id}', flush=True)
        print(f'logs are in {data_dir / "logs"}; Ctrl-C stops all sites', flush=True)
        while not asked.wait(_CHECK_S):
            for name, watch in watches.items():
                for reason in watch.new_reasons():
                    print(f'swarm: {name}: {reason}', file=sys.stderr, flush=True)
            supervisor.check()
    except ProcessDied as error:
        print(f'swarm: {error}', file=sys.stderr)
        return 1
    finally:
        supervisor.stop()
    return 0
