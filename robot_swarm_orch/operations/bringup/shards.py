# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Several sites from one file: each is a shard with its own coordinators, topics, log and ROS domain.

Nothing is shared between shards but the machine, so one that is flooded or broken cannot slow the
consensus of another beyond the cores that it takes; `nice` says who gives way there.
"""

from dataclasses import replace
from pathlib import Path
from typing import Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.operations.bringup import FleetPlan, processes, ProcessSpec, simulated_fleet
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.sections import Section
from robot_swarm_orch.util.spelling import name_before
from robot_swarm_orch.util.yaml_files import read_yaml

DOMAIN_MAX = 101
"""Above it, the ports of a ROS domain may meet those that the system gives to programs."""

_NUMBERS = ('domain', 'robots', 'seed', 'robots_per_process', 'metrics_port')
_NAMES = ('site', 'robot_ids', 'coordinators', 'cluster_id', 'params_file')
_MOST = 2 ** 63 - 1  # of a ROS parameter

# Where names stand in a shards file; see util/yaml_files.py.
_FORM = {'shards': {...: dict.fromkeys(_NAMES, str)}}


def read_shards(path, data_dir: str) -> Tuple[FleetPlan, ...]:
    """
    Return the plans of the shards that a file names; their data goes below `data_dir`.

    Raises ConfigError or SiteError, which say which shard is wrong, and how.
    """
    path = Path(path).resolve()
    content = read_yaml(path, 'shards file', _FORM)
    shards = content.get('shards') if isinstance(content, dict) else None
    check(isinstance(shards, dict) and bool(shards),
          f'{path}: it must contain `shards:` with a mapping for each site id')
    plans = tuple(_plan(path, site_id, given, data_dir) for site_id, given in shards.items())
    _check_apart(path, plans)
    return plans


def _plan(path, site_id, given, data_dir):
    """Return the plan of one shard."""
    shard = Section(given, f'{path}: shard {site_id}', (*_NAMES, *_NUMBERS))
    site_file = _file(shard, 'site', path.parent)
    files = (_file(shard, 'params_file', path.parent),) if shard.text('params_file', '') else ()
    count, robots = shard.integer('robots', 0, 0, _MOST), shard.texts('robot_ids')
    simulation = {'seed': shard.integer('seed', 1, -_MOST, _MOST),
                  'robots_per_process': shard.integer('robots_per_process', 50, 0, _MOST)}
    options = {
        'site_id': str(site_id), 'domain': shard.integer('domain', None, 0, DOMAIN_MAX),
        'cluster_id': shard.text('cluster_id', 'main'),
        'data_dir': str(Path(data_dir) / str(site_id)),
        'metrics_port': shard.integer('metrics_port', 0, 0, 65535),
        'robot_files': files, 'coordinator_files': files, 'sim_files': files, 'action': True}
    if 'coordinators' in shard:
        options['coordinators'] = shard.texts('coordinators')
    with shard.locating():
        _check_names(Path(data_dir), site_id, given.get('coordinators', ()))
        check(not (count and robots),
              'give robots (number of simulated robots) or robot_ids (real robots), not both')
        if count:
            return simulated_fleet(site_file, count, **simulation, **options)
        load_site(site_file, str(site_id))
        return FleetPlan(site_file, robots=robots, robots_per_process=1, **options)


def _file(shard, key, folder):
    """Return the path of a file that a shard names, relative to a folder."""
    path = (folder / shard.text(key)).resolve()
    check(path.is_file(), f'{shard.where}: {key} {path}: there is no such file')
    return str(path)


def _check_names(folder, site_id, coordinators):
    """Raise ConfigError for an id that stood for another one once, under which data lie."""
    kept = {site_id: folder / name_before(site_id)}
    kept.update((name, folder / str(site_id) / f'coordinator_{name_before(name)}')
                for name in coordinators)
    for name, old in kept.items():
        before = name_before(name)
        check(not before or not old.is_dir(),
              f'{name} was read as {before} by earlier releases, and its data is in '
              f"{old}: write '{before}' to keep using the data, or move it away")


def _check_apart(path, plans):
    """Raise ConfigError where two shards would share a domain or ports."""
    domains, ports = {}, {}
    for plan in plans:
        other = domains.setdefault(plan.domain, plan.site_id)
        check(other == plan.site_id, f'{path}: shards {other} and {plan.site_id} are both on '
              f"domain {plan.domain}: they would receive each other's messages")
        for spec in processes(plan):
            port = spec.parameters.get('metrics_port')
            if port:
                other = ports.setdefault(port, plan.site_id)
                check(other == plan.site_id, f'{path}: shards {other} and {plan.site_id} both use '
                      f'metrics port {port}: leave one port for each process')


def shard_processes(plan: FleetPlan) -> Tuple[ProcessSpec, ...]:
    """Return a shard's processes under names that are unique among all shards."""
    return tuple(replace(spec, name=f'{plan.site_id}_{spec.name}', node=spec.node_name)
                 for spec in processes(plan))
