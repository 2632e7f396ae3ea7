# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Site files and other YAML files are rejected before they take unbounded time or memory."""

import zlib

import numpy as np
import pytest
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.site import load_site, loading, lock_sets
from robot_swarm_orch.util import text_files, yaml_files
from robot_swarm_orch.util.yaml_files import told_yaml


def chain(first, following, count):
    """Return YAML in which each anchor refers to the one before, as `following` has it."""
    return f'v0: &v0 {first}\n' + ''.join(
        f'v{number}: &v{number} {following.replace("*", f"*v{number - 1}")}\n'
        for number in range(1, count))


@pytest.mark.parametrize('text, words', [
    (chain('[1]', '[*, *, *]', 30), 'aliases such as'),
    (chain('{a: 1}', '{<<: [*, *]}', 30), 'aliases such as'),
    (f'a: &a {"x" * 10_000}\nb: [{"*a, " * 200}]', 'aliases such as'),
    ('a: &a [*a]', 'inside the value'), ('a: ' + '[' * 100, 'levels deep'),
    (chain('[]', '[*]', 100), 'levels deep'), ('a: !!bool maybe', 'not a valid'),
    ('a: !!timestamp x', 'not a valid'), ('&k a: 1\n*k : 2', 'duplicate')],
    ids=['lists', 'merges', 'text', 'cycle', 'brackets', 'alias depth', 'bool', 'date', 'key'])
def test_yaml_beyond_the_limits_is_rejected_with_its_position(text, words):
    with pytest.raises(ConfigError, match=rf'x.yaml:\d+:\d+: .*{words}'):
        told_yaml(text, 'x.yaml', 'file')


def test_aliases_within_the_limits_still_work():
    assert told_yaml('a: &a {x: [1]}\nb: {<<: *a, y: *a}', 'x.yaml', 'file')['b'] == {
        'x': [1], 'y': {'x': [1]}}


def test_the_number_of_values_and_the_size_of_a_file_are_limited(monkeypatch, tmp_path):
    monkeypatch.setattr(yaml_files, 'VALUES_MAX', 10)
    with pytest.raises(ConfigError, match='more than 10 values'):
        told_yaml(str([1] * 10), 'x.yaml', 'file')
    with open(tmp_path / 'huge.yaml', 'wb') as file:
        file.truncate(text_files.TEXT_BYTES_MAX + 1)
    with pytest.raises(SiteError, match='larger than 64 MB'):
        load_site(tmp_path / 'huge.yaml')


def test_a_compressed_site_is_not_unpacked_beyond_the_limit(monkeypatch):
    monkeypatch.setattr(loading, 'TEXT_BYTES_MAX', 1000)
    with pytest.raises(SiteError, match='too large'):
        loading.unpacked(zlib.compress(b' ' * 10_000))


@pytest.mark.parametrize('site, words', [
    ({'warehouse': {'columns': 400, 'blocks': 20, 'block_cells': 400}}, 'limit is 500,000'),
    ({'nodes': {f'n{node}': [0, 0] for node in range(5000)}, 'edges': [['n0', 'n1']]},
     'are close together'),
    ({'nodes': {'a': [10 ** 400, 0], 'b': [0, 0]}}, 'node a is at')],
    ids=['warehouse', 'heap', 'number'])
def test_a_site_beyond_the_limits_is_rejected(site, words):
    with pytest.raises(SiteError, match=words):
        load_site(site)


def test_one_long_lane_does_not_make_all_lanes_neighbours(monkeypatch):
    monkeypatch.setattr(lock_sets._check_pairs, '__defaults__', (20_000,))
    nodes = {f'n{node}': [2 * node, 0] for node in range(1000)}
    edges = [[f'n{node}', f'n{node + 1}'] for node in range(999)]
    site = load_site({'nodes': {**nodes, 'far': [0, 3000]}, 'edges': [*edges, ['n0', 'far']]})
    assert site.real_count == 1001


def test_grouping_by_length_misses_no_pair_of_lanes():
    rng = np.random.default_rng(1)
    starts = rng.uniform(0.0, 100.0, (300, 2))
    ends = starts + rng.normal(size=(300, 2)) * rng.choice([0.5, 3.0, 40.0], (300, 1))
    one, two = np.triu_indices(300, 1)
    near = lock_sets.segment_segment_m(starts[one], ends[one], starts[two], ends[two]) < 1.7
    found = lock_sets._meeting(np.arange(600).reshape(300, 2), starts, ends, np.full(300, 0.85))
    assert found == list(zip(one[near].tolist(), two[near].tolist())) and found
