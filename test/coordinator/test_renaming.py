# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A log that calls places as YAML read them is led on, with the names of the site file."""

from coordinator_rig import Group, move, ring_site
import pytest
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, OrderState, Pause, SlotWord
from robot_swarm_orch.util.spelling import as_name

# What is written, and what earlier releases made of it.
NAMES = {'007': '7', '010': '8', '011': '9', '012': '10'}


def site_with(name_of):
    """Return the ring with four storage places and an area that are named by a function."""
    drawing = {'name': 'ring', 'nodes': {}, 'edges': [], 'places': {}}
    ring = ring_site()
    for node, name in enumerate(ring.node_names):
        drawing['nodes'][name] = ring.xy[node].tolist()
        drawing['edges'] += [[name, ring.node_names[other], 'oneway']
                             for other in ring.successors[node]]
    for index, name in enumerate(NAMES):
        node = ring.places[f'shelf_{index}'].node
        drawing['places'][name_of(name)] = ['storage', ring.node_names[node]]
    for name in ring.parking:
        drawing['places'][name] = ['parking', ring.node_names[ring.places[name].node]]
    drawing['areas'] = {name_of('010'): {'robots_max': 9, 'nodes': ['p5']}}
    return load_site(drawing)


def reach(group, order_id, state):
    """Run until an order is told to have a state."""
    group.run(until=lambda: any((status.order_id, status.state) == (order_id, state)
                                for status in group.statuses))


@pytest.mark.tier('commit')
def test_a_fleet_goes_on_where_it_was_under_the_names_of_its_site_file():
    group = Group(site_with(NAMES.get))
    group.run(until=lambda: all(robot.book.mode == Mode.AUTOMATIC
                                for robot in group.robots.values()))
    group.operate(SlotWord('9', True, 'crate'), 1)
    group.operate(Pause(area='8'), 2)
    group.submit(move('o1', '7', '8'))
    group.submit(move('o2', '9', '10'))
    reach(group, 'o1', OrderState.CARRYING)
    for voter in group.voters:
        group.kill(voter)

    group.site = site_with(lambda name: as_name(name, NAMES[name]))
    for voter in group.voters:
        group.start(voter)
    reach(group, 'o1', OrderState.DONE)
    reach(group, 'o2', OrderState.DONE)
    state = group.replicas[group.leader].state
    assert state.slots.places == set(NAMES)
    assert set(state.slots.loads) == {'010', '012'}
    assert state.pauses.areas == {'010'}
    group.submit(move('o3', '010', '011'))
    reach(group, 'o3', OrderState.DONE)
    assert len({replica.state.digest() for replica in group.replicas.values()
                if replica.state.index == state.index}) == 1


def test_a_log_without_other_names_is_led_at_once():
    group = Group(site_with(as_name))
    group.run(until=lambda: group.leader is not None)
    assert group.replicas[group.leader].led_since == 1
