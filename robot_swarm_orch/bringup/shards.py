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

from robot_swarm_orch.bringup import FleetPlan, processes, ProcessSpec, simulated_fleet
from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.spelling import did_you_mean, name_before
from robot_swarm_orch.util.yaml_files import read_yaml

DOMAIN_MAX = 101
"""Above it, the ports of a ROS domain may meet those that the system gives to programs."""

# key -> (type, default); None: it must be given
_KEYS = {
    'site': (str, None), 'domain': (int, None), 'robots': (int, 0), 'robot_ids': (list, ()),
    'coordinators': (list, ('c1', 'c2', 'c3')), 'cluster_id': (str, 'main'), 'seed': (int, 1),
    'robots_per_process': (int, 50), 'params_file': (str, ''), 'metrics_port': (int, 0),
}

# Where names stand in a shards file; see util/yaml_files.py.
_FORM = {'shards': {...: {'robot_ids': [str], 'coordinators': [str], ...: None, **{
    key: str for key, (kind, _) in _KEYS.items() if kind is str}}}}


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
    where = f'{path}: shard {site_id}'
    values = _values(where, given)
    _check_names(where, Path(data_dir), site_id, values['coordinators'])
    site_file = str((path.parent / values['site']).resolve())
    check(Path(site_file).is_file(), f'{where}: site {site_file}: there is no such file')
    check(0 <= values['domain'] <= DOMAIN_MAX,
          f'{where}: domain {values["domain"]} must be between 0 and {DOMAIN_MAX}')
    check(not (values['robots'] and values['robot_ids']),
          f'{where}: give robots (number of simulated robots) or robot_ids (real robots), not '
          'both')
    files = ()
    if values['params_file']:
        files = (str((path.parent / values['params_file']).resolve()),)
        check(Path(files[0]).is_file(), f'{where}: params_file {files[0]}: there is no such file')
    options = {
        'site_id': str(site_id), 'domain': values['domain'], 'cluster_id': values['cluster_id'],
        'coordinators': tuple(map(str, values['coordinators'])),
        'data_dir': str(Path(data_dir) / str(site_id)), 'metrics_port': values['metrics_port'],
        'robot_files': files, 'coordinator_files': files, 'sim_files': files, 'action': True}
    try:
        if values['robots']:
            return simulated_fleet(site_file, values['robots'], seed=values['seed'],
                                   robots_per_process=values['robots_per_process'], **options)
        load_site(site_file, str(site_id))
        return FleetPlan(site_file, robots=tuple(map(str, values['robot_ids'])),
                         robots_per_process=1, **options)
    except ConfigError as error:
        raise type(error)(f'{where}: {error}') from error


def _check_names(where, folder, site_id, coordinators):
    """Raise ConfigError for an id that stood for another one once, under which data lie."""
    kept = {site_id: folder / name_before(site_id)}
    kept.update((name, folder / str(site_id) / f'coordinator_{name_before(name)}')
                for name in coordinators)
    for name, old in kept.items():
        before = name_before(name)
        check(not before or not old.is_dir(),
              f'{where}: {name} was read as {before} by earlier releases, and its data is in '
              f"{old}: write '{before}' to keep using the data, or move it away")


def _values(where, given):
    """Return a shard's values, checked and with defaults."""
    check(isinstance(given, dict), f'{where}: it must be a mapping with at least site and domain')
    for key in given:
        check(key in _KEYS, f'{where}: unknown key {key!r}{did_you_mean(str(key), _KEYS)} Valid '
              f'keys: {", ".join(_KEYS)}')
    values = {}
    for key, (kind, default) in _KEYS.items():
        check(key in given or default is not None, f'{where}: {key} is missing')
        value = given.get(key, default)
        check(isinstance(value, (list, tuple) if kind is list else kind)
              and not isinstance(value, bool),
              f'{where}: {key} is {value!r}: it must be a '
              + {str: 'text', int: 'whole number', list: 'list'}[kind])
        values[key] = str(value) if kind is str else value
    return values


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
