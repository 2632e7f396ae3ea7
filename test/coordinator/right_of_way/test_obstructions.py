# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Traffic around robots that cannot drive and are never cleared; allocation takes no part."""

import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.domain.operator_commands import Pause, Takeover
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.errands import Errands
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import EmergencyStop

pytestmark = pytest.mark.tier('commit')

# A short route along row a and a long one along row c; a node's name is its row and column.
SHORT, LONG = 'a0 a1 a2 a3 a4 a5', 'a1 b1 c1 c2 c3 c4 c5 b5 a5'
BACK = 'c3 d3 d2 d1 d0 c0 b0 a0'


@pytest.fixture(autouse=True, params=[0, 20], ids=['rules', 'schedule'])
def with_and_without_a_schedule(request, monkeypatch):
    monkeypatch.setattr(Floor, 'scheduled', request.param)


class Floor(SimFleet):
    """Robots that start at some nodes; those named x... fail before the others set out."""

    scheduled = 0

    def __init__(self, starts, two_way=(), one_way=(), fault='kill', moved=None, **site_keys):
        edges = [[a, b, *way] for paths, way in ((two_way, ()), (one_way, ('oneway',)))
                 for path in map(str.split, paths) for a, b in zip(path, path[1:])]
        nodes = {name: [2.0 * int(name[1]), 2.0 * 'zabcd'.index(name[0])]
                 for edge in edges for name in edge[:2]}
        site = load_site({'nodes': {**nodes, **(moved or {})}, 'edges': edges, **site_keys})
        self.errands, self.entered = Errands({name: iter(()) for name in starts}), set()
        super().__init__(site, len(starts), 1, FleetOptions(
            robot=RobotConfig(scan_required=False), orders=False, scans=False, step_s=0.05,
            coordinator=CoordinatorConfig(voters=('c1',), schedule_robots_max=self.scheduled)),
            leader=self.errands.lead,
            placement=[(name, site.node_named(node)) for name, node in starts.items()])
        self.run(2.0)
        for name in (name for name in starts if name.startswith('x')):
            if fault == 'kill':
                self.kill_robot(name)
            elif fault == 'stop':
                self.stops.publish(self.now_s, EmergencyStop('panel', 1, True, 'test'), name)
            else:
                self.operate({'pause': Pause, 'manual': Takeover}[fault](name))
        self.run(7.0)

    def operate(self, command):
        self.replicas['c1'].operate(self.now_s, command, None)

    def send(self, **goals):
        for name, goal in goals.items():
            self.errands.goals[name] = iter([self.site.node_named(goal)])

    def arrives(self, robot, within_s):
        def has_arrived():
            self.entered.update(self.site.node_names[node]
                                for node in self.replicas['c1'].state.keeper.owner
                                if self.site.is_point(node))
            return any(name == robot for _, name, _ in self.errands.reached)
        self.run(within_s, has_arrived)
        assert not self.judges.violations()
        return has_arrived()


@pytest.mark.parametrize('fault', ['kill', 'stop', 'pause', 'manual'])
def test_a_robot_takes_the_detour_and_stays_out_of_the_trap(fault):
    floor = Floor({'r': 'a0', 'x': 'a4'}, [LONG], [SHORT, BACK], fault)
    floor.send(r='a5')
    assert floor.arrives('r', 25.0) and 'a2' not in floor.entered


def test_a_lane_that_only_passes_close_to_a_dead_robot_is_avoided():
    floor = Floor({'r': 'a0', 'x': 'z3'}, [LONG, 'a4 z4 z3'], ['a0 a1 a2 a4 a5', BACK],
                  moved={'z3': [6.0, 0.8]})
    floor.send(r='a5')
    assert floor.arrives('r', 25.0) and 'a2' not in floor.entered


def test_an_area_that_a_dead_robot_fills_is_avoided():
    floor = Floor({'r': 'a0', 'x': 'z4'}, [LONG, 'a4 z4'], [SHORT, BACK],
                  areas={'cell': {'nodes': ['a4', 'z4'], 'robots_max': 1}})
    floor.send(r='a5')
    assert floor.arrives('r', 25.0) and 'a2' not in floor.entered


def test_an_idle_robot_is_not_pushed_into_the_trap():
    floor = Floor({'r': 'a0', 'idle': 'a1', 'x': 'a4'}, [LONG], [SHORT, BACK])
    floor.send(r='a5')
    assert floor.arrives('r', 60.0) and 'a2' not in floor.entered


def test_a_robot_that_is_cut_off_makes_way_names_the_cause_and_goes_on_later():
    floor = Floor({'r': 'a0', 'cut': 'b1', 'x': 'a3'}, [LONG], [SHORT, BACK], 'pause')
    floor.send(cut='a4', r='a5')
    assert floor.arrives('r', 45.0) and 'a2' not in floor.entered
    assert ('cut', floor.site.node_named('a3'), 'held', 'x') in [
        row[:4] for row in floor.replicas['c1'].words()[0]]
    floor.operate(Pause('x', is_paused=False))
    assert floor.arrives('cut', 90.0)


def test_robots_pass_each_other_on_what_two_dead_ones_leave_of_the_loops():
    floor = Floor({'r': 'a2', 's': 'a4', 'idle': 'c4', 'x1': 'a3', 'x2': 'd1'},
                  [SHORT, LONG, BACK])
    floor.send(r='a4', s='a2')
    assert floor.arrives('r', 75.0) and floor.arrives('s', 40.0)


def test_nobody_waits_for_a_dead_robot_that_had_the_same_goal():
    floor = Floor({'r': 'z1', 'first': 'a2'}, ['a1 a2 a3 a4 a5', LONG, 'a1 z1', 'c5 d5'])
    floor.send(first='d5')
    floor.run(1.0)
    floor.kill_robot('first')
    floor.send(r='d5')
    assert floor.arrives('r', 30.0)


def test_a_fleet_that_is_paused_as_a_whole_obstructs_nothing():
    floor = Floor({'r': 'a0', 's': 'a4'}, [SHORT, LONG])
    views = []
    floor.listeners.append(lambda _, outputs: views.append(outputs.view))
    floor.operate(Pause())
    floor.run(6.0)
    assert {view.obstructed for view in views if view} == {()}


def test_each_robot_type_is_cut_off_by_its_own_lanes():
    floor = Floor({'small': 'a0', 'large': 'b0', 'x': 'a4'}, [LONG, 'a5 z5'],
                  [SHORT, 'b0 a0', 'z5 z0 a0', 'a0 b0'],
                  robots={'slim': {'names': ['small']}},
                  areas={'narrow': {'nodes': ['c3'], 'only': ['slim']}})
    floor.send(small='z5', large='a5')
    assert floor.arrives('small', 30.0) and 'a2' not in floor.entered


def test_a_robot_that_died_while_waiting_is_granted_nothing_more():
    floor = Floor({'r': 'a1', 'ahead': 'a2'}, one_way=[SHORT, 'a5 b5 b0 a0'])
    floor.operate(Pause('ahead'))
    floor.send(r='a4')
    floor.run(1.5)
    floor.kill_robot('r')
    floor.run(4.0)
    floor.send(ahead='a5')
    floor.operate(Pause('ahead', is_paused=False))
    assert floor.arrives('ahead', 20.0)
    keeper = floor.replicas['c1'].state.keeper
    assert keeper.nodes_of(keeper.numbers['r']) == (floor.site.node_named('a1'),)
