# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Streets laid over free cells: apart from each other, on free cells only, one in each aisle."""

from hypothesis import given, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.maps.lane_extraction import parts, roadmap

GAP = 5


def floor(columns, rows, blocks):
    """Return free cells with blocks, given as (column, row, width, height)."""
    free = np.ones((rows, columns), dtype=bool)
    for x, y, wide, high in blocks:
        free[y:y + high, x:x + wide] = False
    return free


def lines(cells, streets):
    """Return the cells at both ends of each street."""
    at = np.asarray(cells).reshape(-1, 2)
    return [(at[a], at[b]) for a, b in streets]


block = st.tuples(st.integers(0, 60), st.integers(0, 40), st.integers(1, 30), st.integers(1, 30))


@pytest.mark.tier('commit')
@given(st.lists(block, max_size=8))
def test_nodes_keep_their_distance_and_streets_lie_on_free_cells(blocks):
    free = floor(60, 40, blocks)
    cells, streets = roadmap(free, GAP)
    at = np.asarray(cells).reshape(-1, 2)
    apart = np.abs(at[:, None] - at[None]).max(axis=2) + 1000 * np.eye(len(at), dtype=int)
    assert (apart >= GAP).all()
    for a, b in lines(cells, streets):
        for column, row in np.linspace(a, b, 50):
            assert free[round(row), round(column)]


@pytest.mark.tier('commit')
@given(st.integers(GAP, 3 * GAP), st.integers(1, 3), st.integers(0, GAP))
def test_every_aisle_gets_a_street_however_racks_are_spaced(rack, aisle, first):
    columns = [first + number * (rack + aisle) for number in range(6)]
    free = floor(columns[-1] + rack, 60, [(x, 10, rack, 40) for x in columns])
    cells, streets = roadmap(free, GAP)
    assert len(set(parts(len(cells), streets))) == 1
    for left, right in zip(columns, columns[1:]):
        inside = [cell for cell in cells if left + rack <= cell[0] < right and 10 < cell[1] < 50]
        assert len(inside) >= 5, 'nodes all along the aisle'


def test_open_floor_is_a_lattice_as_dense_as_may_be():
    cells, streets = roadmap(floor(4 * GAP + 1, 3 * GAP + 1, []), GAP)
    assert len(cells) == 5 * 4 and len(streets) == 4 * 4 + 5 * 3


def test_a_slanting_corridor_is_one_street_of_several_lanes():
    column, row = np.meshgrid(np.arange(400), np.arange(60))
    cells, streets = roadmap(np.abs(row - 0.1 * column - 10.0) < 5.0, 20)
    assert len({row for _, row in cells}) > 2
    assert len(set(parts(len(cells), streets))) == 1
    assert min(cells)[0] < 20 and max(cells)[0] > 380


def test_without_free_cells_there_is_nothing():
    assert roadmap(floor(20, 20, [(0, 0, 20, 20)]), GAP) == ([], [])
