# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Several sites from one file: what it may say, and that they share nothing."""

from pathlib import Path
import signal
import subprocess
import sys
import time

from free_domains import free_domain
import pytest
from robot_swarm_orch.api import Client, new_order
from robot_swarm_orch.cli import main
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.operations.bringup.log_watch import LogWatch
from robot_swarm_orch.operations.bringup.shards import read_shards, shard_processes
from robot_swarm_orch.operations.telemetry.event_log import EventLog, WARNING
import yaml

EXAMPLE = Path(__file__).resolve().parents[3] / 'config' / 'shards.yaml'


@pytest.fixture()
def written(tmp_path):
    """Return a function that writes a shards file: shard after shard, as mappings."""
    def write(**shards):
        path = tmp_path / 'shards.yaml'
        path.write_text(yaml.safe_dump({'shards': {
            name: {'site': default_site_file(), **given} for name, given in shards.items()}}))
        return path
    return write


@pytest.mark.tier('commit')
def test_the_example_starts_two_sites_that_share_nothing(tmp_path):
    north, south = read_shards(EXAMPLE, tmp_path)
    assert (north.site_id, north.domain, south.site_id, south.domain) == ('north', 21, 'south', 22)
    one, other = shard_processes(north), shard_processes(south)
    assert not {spec.name for spec in one} & {spec.name for spec in other}
    assert {spec.domain for spec in one} == {21}
    folders = [{spec.parameters['data_dir'] for spec in specs if 'data_dir' in spec.parameters}
               for specs in (one, other)]
    assert not folders[0] & folders[1]
    assert {spec.parameters['site_id'] for spec in other} == {'south'}


@pytest.mark.tier('commit')
def test_nodes_keep_the_names_that_they_have_alone(tmp_path):
    names = {spec.node_name for spec in shard_processes(read_shards(EXAMPLE, tmp_path)[0])}
    assert names == {'coordinator_c1', 'coordinator_c2', 'coordinator_c3', 'sim', 'edge',
                     'action'}


def test_real_robots_are_named_instead_of_counted(written, tmp_path):
    plan, = read_shards(written(dock={'domain': 3, 'robot_ids': ['r1', 'r2']}), tmp_path)
    assert not plan.simulate and plan.robots == ('r1', 'r2')


@pytest.mark.parametrize('shards, words', [
    ({'a': {'domain': 1}, 'b': {'domain': 1}}, 'shards a and b are both on domain 1'),
    ({'a': {'domain': 1, 'metrics_port': 9100}, 'b': {'domain': 2, 'metrics_port': 9102}},
     'shards a and b both use metrics port 9102'),
    ({'a': {}}, 'shard a: domain is missing'),
    ({'a': {'domain': 102}}, 'shard a: domain is 102: it must be a whole number from 0 to 101'),
    ({'a': {'domain': '7'}}, "shard a: domain is '7': it must be a whole number"),
    ({'a': {'domain': 1, 'robot': 3}}, "unknown key 'robot': did you mean 'robots'"),
    ({'a': {'domain': 1, 'robots': 3, 'robot_ids': ['r1']}}, 'not both'),
    ({'a': {'domain': 1, 'robots': 100000}}, 'shard a: '),
    ({'a': {'domain': 1, 'site': 'nowhere.yaml'}}, 'there is no such file'),
    ({'a': {'domain': 1, 'params_file': 'none.yaml'}}, 'there is no such file'),
])
def test_a_wrong_file_is_refused_with_the_shard_named(written, tmp_path, shards, words):
    with pytest.raises(ConfigError, match=words):
        read_shards(written(**shards), tmp_path)


def test_ids_are_text_as_written(tmp_path):
    path = tmp_path / 'shards.yaml'
    path.write_text(f'shards:\n  no:\n    site: {default_site_file()}\n    domain: 010\n'
                    '    coordinators: [01, 02, 1e3]\n    robot_ids: [on]\n    cluster_id: 007\n')
    plan, = read_shards(path, tmp_path)
    assert (plan.site_id, plan.domain, plan.robots, plan.cluster_id) == ('no', 10, ('on',), '007')
    assert plan.coordinators == ('01', '02', '1e3')
    (tmp_path / 'no' / 'coordinator_1').mkdir(parents=True)
    with pytest.raises(ConfigError, match="01 was read as 1 by .* write '1'"):
        read_shards(path, tmp_path)


@pytest.mark.parametrize('given, words', [
    ({'robot_ids': ['r-1']}, "shard dock: 'r-1'"),
    ({'coordinators': ['c 1']}, "shard dock: 'c 1'"),
    ({'cluster_id': 'a/b'}, "'a/b'")])
def test_an_id_that_no_process_takes_is_refused_before_any_starts(written, tmp_path, given, words):
    with pytest.raises(ConfigError, match=words):
        read_shards(written(dock={'domain': 3, **given}), tmp_path)


@pytest.mark.parametrize('text', ['', 'shards:\n', 'shards: [a]\n', '- a\n', 'shards: {a: 1}\n'])
def test_what_is_no_shards_file_is_refused(tmp_path, text):
    path = tmp_path / 'shards.yaml'
    path.write_text(text)
    with pytest.raises(ConfigError, match=r'shards\.yaml'):
        read_shards(path, tmp_path)


@pytest.mark.tier('commit')
def test_check_says_what_would_be_started(capsys, tmp_path):
    assert main(['shards', 'check', str(EXAMPLE), '--data-dir', str(tmp_path)]) == 0
    assert 'north: ROS domain 21, coordinators c1, c2, c3, 10 simulated robots, 6 processes' in (
        capsys.readouterr().out)


def with_parameters(written, tmp_path, parameters, **shard):
    (tmp_path / 'params.yaml').write_text(yaml.safe_dump({'/**': {'ros__parameters': parameters}}))
    return [str(written(a={'domain': 1, 'params_file': 'params.yaml', **shard})),
            '--data-dir', str(tmp_path / 'data')]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('verb, parameters, words', [
    ('check', {'alocator': 'greedy'}, "did you mean 'allocator'"),
    ('check', {'allocator': 'gredy'}, "did you mean 'greedy'"),
    ('check', {'parking_chooser': 'mien:choose'}, 'plugin mien:choose cannot be loaded'),
    ('run', {'look_ahead_s': 'long'}, 'look_ahead_s must be a number')])
def test_a_wrong_parameter_or_plugin_is_refused(
        written, tmp_path, capsys, verb, parameters, words):
    assert main(['shards', verb, *with_parameters(written, tmp_path, parameters)]) == 2
    error = capsys.readouterr().err
    assert 'a_coordinator_c1: ' in error and words in error


@pytest.mark.parametrize('log_format', ['text', 'json'])
def test_new_events_are_found_in_a_log_once(tmp_path, log_format):
    watch = LogWatch(tmp_path / 'log', 'plugin_failed')
    assert watch.new_reasons() == []
    with open(tmp_path / 'log', 'w') as stream:
        log = EventLog('c1', log_format, stream)
        log.event('other', WARNING, reason='plugin_failed')
        for reason in 'aab':
            log.event('plugin_failed', WARNING, reason=reason)
        log.close()
        stream.write('[WARNING] [1.0] [c1]: plugin_failed reason=ha')
        stream.flush()
        assert watch.new_reasons() == ['a', 'b']
        stream.write('lf\n')
    assert watch.new_reasons() == ['half']


@pytest.mark.tier('rotation')
@pytest.mark.dds
def test_run_shows_a_plugin_failure_on_the_terminal(written, tmp_path):
    (tmp_path / 'mine.py').write_text('def allocate(robots, orders): return 1 / 0\n')
    (tmp_path / 'site.yaml').write_text(yaml.safe_dump({
        'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
        'places': {'p': ['parking', 'a'], 'desk': ['station', 'b']}}))
    domain = free_domain()
    arguments = with_parameters(
        written, tmp_path, {'allocator': 'mine:allocate'}, site='site.yaml', robots=1,
        coordinators=['c1'], domain=domain)
    terminal = tmp_path / 'terminal'
    with open(terminal, 'w') as out, subprocess.Popen(
            [sys.executable, '-m', 'robot_swarm_orch.cli', 'shards', 'run', *arguments],
            cwd=tmp_path, stdout=out, stderr=out) as run:
        try:
            with Client('ros://a', domain_id=domain, retry_s=120.0) as client:
                client.submit(new_order(drop='desk'))
            end_s = time.monotonic() + 120.0
            while 'a_coordinator_c1: allocator plugin mine:allocate failed' not in (
                    text := terminal.read_text()):
                assert run.poll() is None and time.monotonic() < end_s, text
                time.sleep(0.1)
        finally:
            run.send_signal(signal.SIGINT)
    assert run.returncode == 0 and 'ZeroDivisionError' in text
