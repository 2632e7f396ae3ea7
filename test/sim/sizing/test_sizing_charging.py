# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sizing runs with real batteries, too few chargers and VDA 5050 vehicles."""

from dataclasses import replace
import json

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.sizing.capacity import CapacityCurve
from robot_swarm_orch.sim.sizing.fleet import SizedFleet
from robot_swarm_orch.sim.sizing.measurement import COARSE, measure, PACED, Run, SCARCE
from robot_swarm_orch.sim.sizing.settings import SizingSettings
from robot_swarm_orch.sim.sizing.study import make_study

RING = {
    'name': 'ring',
    'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [6, 3], 'e': [3, 3], 'f': [0, 3],
              'p': [0, -2], 'q': [6, -2], 'r': [6, 5], 's': [0, 5]},
    'edges': [*([*lane, 'oneway'] for lane in zip('abcdef', 'bcdefa')),
              *map(list, ('ap', 'cq', 'dr', 'fs'))],
    'places': {'rack': ['storage', 'b'], 'dock': ['station', 'e'], 'plug': ['charger', 'p'],
               **{f'park_{node}': ['parking', node] for node in 'qrs'}}}


def study(factsheet_file='', site=RING, **settings):
    return make_study(site, SizingSettings(rate=60.0, pick_s=0.0, drop_s=0.0, quick=True,
                                           **settings), factsheet_file=str(factsheet_file))


def test_a_fleet_starts_spread_over_the_cycle_with_the_chargers_that_it_lacks():
    sized = SizedFleet(study(charge_h=8.0), 4)
    fleet = sized.run.fleet
    assert len(sized.chargers) == 3 and [node for _, node in fleet.placement[:2]] == (
        sized.chargers[:2])
    assert fleet.world.battery[:2].tolist() == pytest.approx([0.375, 0.525])
    assert len(SizedFleet(study(charge_h=8.0), 4, adds_chargers=False).chargers) == 1


@pytest.mark.tier('rotation')
def test_one_slow_charger_limits_how_many_robots_work():
    # It supplies one driving robot: use * working + (2 - working) / 5 = 1. A robot at work stands
    # now and then, so its use is 0.9 to 1.
    scarce = measure(study(charge_h=8.0), Run(SCARCE, 3)).balance
    assert scarce.imbalance <= 0.03 and scarce.occupied > 0.95
    assert 0.6 / 0.8 <= scarce.working <= 0.6 / 0.7


@pytest.mark.tier('rotation')
def test_orders_wait_while_the_only_robot_charges():
    one = study(battery_h=0.1)
    one = replace(one, demand=replace(one.demand, listed=(('rack', 'dock'),) * 6,
                                      released_s=(0.0, 30.0, 60.0, 90.0, 120.0, 150.0)))
    measured = measure(one, Run(PACED, 1))
    assert measured.orders == 6 and measured.wait_s > 450.0, 'it starts 9 minutes short of enough'


def write_factsheet(tmp_path, content):
    path = tmp_path / 'agv.json'
    path.write_text(content if isinstance(content, str) else json.dumps(content))
    return path


@pytest.mark.tier('rotation')
def test_vehicles_are_sized_by_their_factsheet(tmp_path):
    path = write_factsheet(tmp_path, {'version': '2.1.0', 'physicalParameters': {
        'speedMax': 0.7, 'accelerationMax': 0.5, 'angularSpeedMax': 0.7}})
    measured = measure(study(path), Run(COARSE, 1))
    # 18 m at 0.7 m/s, six stops and four turns take at least 43 s.
    assert 60.0 < CapacityCurve([measured]).sustained(1) < 3600.0 / 43.0
    assert 0.85 < measured.balance.working < 0.92


def test_a_share_of_the_fleet_follows_the_factsheet(tmp_path):
    path = write_factsheet(tmp_path, {'version': '3.0.0',
                                      'physicalParameters': {'maximumSpeed': 0.7}})
    fleet = SizedFleet(study(path, vda5050_share=0.5), 4).run.fleet
    assert list(fleet.bought) == ['r001', 'r003']
    assert [fleet.config_of(name).speed_mps for name in fleet.robots] == [0.7, 1.5, 0.7, 1.5]


@pytest.mark.parametrize('content, words', [
    ('{', 'cannot read the factsheet'), ([], 'gives no top speed'), ({}, 'gives no top speed')])
def test_a_file_that_is_no_factsheet_is_rejected(tmp_path, content, words):
    with pytest.raises(ConfigError, match=words):
        study(write_factsheet(tmp_path, content))


def test_a_site_without_a_place_to_charge_is_rejected():
    with pytest.raises(ConfigError, match='add a charger'):
        study(site={**RING, 'places': {'rack': ['storage', 'b'], 'dock': ['station', 'e']}})


@pytest.mark.parametrize('adds_chargers, chargers', [(True, 3), (False, 1)])
def test_a_worker_on_another_machine_needs_no_map_files(tmp_path, adds_chargers, chargers):
    site = {**RING, 'building': {'map': str(tmp_path / 'missing.yaml')}}
    assert len(SizedFleet(study(site=site, charge_h=8.0), 4, adds_chargers).chargers) == chargers
