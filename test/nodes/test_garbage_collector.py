# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When a coordinator collects garbage."""

import gc
import weakref

import pytest
from robot_swarm_orch.nodes.coordinator.garbage_collector import GarbageCollector, young_objects


class Cycle:

    def __init__(self):
        self.me = self


@pytest.fixture(autouse=True)
def no_automatic_collections():
    thresholds = gc.get_threshold()
    gc.set_threshold(0)
    gc.collect(1)
    yield
    gc.set_threshold(*thresholds)


def test_a_heap_that_is_replaced_without_growing_does_not_stay_young():
    heap, collector, sizes = [[] for _ in range(200_000)], GarbageCollector(), []
    for second in range(20):
        for index in range(second % 10, len(heap), 10):
            heap[index] = []
        collector.step(second)
        sizes.append(young_objects())
    assert max(sizes) < 50_000


def test_a_small_heap_is_left_alone():
    garbage = weakref.ref(Cycle())
    GarbageCollector().step(0.0)
    assert garbage() is not None


def test_old_garbage_is_collected_once_the_heap_has_grown():
    collector, cycle = GarbageCollector(growth_blocks=200_000), Cycle()
    garbage, heap = weakref.ref(cycle), [[] for _ in range(60_000)]
    collector.step(0.0)
    del cycle
    collector.step(1.0)
    assert garbage() is not None
    heap += [[] for _ in range(200_000)]
    collector.step(2.0)
    assert garbage() is None
