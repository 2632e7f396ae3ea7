# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What dispatch writes into a robot's intent, and how it reads what traffic control writes."""

from math import nan

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.assignment.batteries.charging import ChargingPlan, plan_charging
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.resting_places import update_intents
from robot_swarm_orch.coordinator.intents import Stage
from robot_swarm_orch.coordinator.state.records import OpenCommand
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind
from view_rig import View

SITE = load_site({'name': 'hall', 'warehouse': {'columns': 4, 'blocks': 1, 'charger_every': 2}})
CHARGER, OTHER = SITE.chargers[:2]
THERE, AWAY, FAR = (SITE.places[name].node for name in (CHARGER, *SITE.storage[:2]))


def updated(view, plan=None):
    forecast = Forecast(view)
    forecast.update()
    update_intents(forecast, plan or ChargingPlan())
    return forecast


def is_pinned(view):
    updated(view)
    return view.intent('r0').pins(view.report('r0'))


def send(view, robot, place):
    record = view.state.robots[robot]
    record.parking = place
    record.open = OpenCommand('c', 1, CommandKind.PARK, SITE.places[place].node, place, '', 0)


@pytest.mark.parametrize('battery, stays', [(0.05, True), (0.12, False), (nan, False)])
def test_only_a_very_low_robot_refuses_to_leave_its_charger(battery, stays):
    assert is_pinned(View(SITE, [THERE], [battery])) == stays


@pytest.mark.parametrize('cost, least', [(0.02, 0.1), (0.12, 0.24), (0.18, 0.3), (0.25, 0.35)])
def test_a_low_robot_makes_way_only_if_it_keeps_half_its_charge(monkeypatch, cost, least):
    monkeypatch.setattr(Forecast, 'making_way', lambda *_: cost)
    assert updated(View(SITE, [THERE], [0.2])).least('r0') == pytest.approx(least)


@pytest.mark.parametrize('lasts_s, barred', [(60, ['far']), (600, []), (1, []), (nan, [])])
def test_a_robot_makes_way_only_as_far_as_it_still_reaches_a_charger(lasts_s, barred):
    site = load_site({
        'name': 'cross', 'nodes': {'a': [0, 0], 'near': [0, 3], 'far': [90, 0], 'c': [-9, 0]},
        'edges': [['a', 'near'], ['a', 'far'], ['a', 'c']], 'places': {'ch': ['charger', 'c']}})
    battery = lasts_s / (3600.0 * RobotConfig().battery_drive_h)
    forecast = updated(View(site, [site.node_named('a')], [battery]))
    assert forecast.out_of_range('r0') == set(map(site.node_named, barred))


@pytest.mark.parametrize('battery, stays', [(0.19, True), (0.21, True), (0.23, False)])
def test_a_robot_that_is_back_stays_until_it_has_gained_twice_its_loss(battery, stays):
    view = View(SITE, [THERE], [battery])
    updated(view)
    view.intent('r0').left_with, view.intent('r0').lost = 0.2, 0.02
    assert is_pinned(view) == stays


@pytest.mark.parametrize('absences, stays', [(1, False), (2, False), (3, True)])
def test_nobody_waits_for_small_losses_until_they_add_up(absences, stays):
    view = View(SITE, [THERE], [0.2 - 0.002 * absences])
    updated(view)
    intent = view.intent('r0')
    for absence in range(absences):
        intent.note_departure(0.2 - 0.002 * absence)
        intent.lost += 0.002
    assert is_pinned(view) == stays


@pytest.mark.parametrize('other, stays', [(0.04, True), (0.005, False)])
def test_it_makes_way_if_an_emptier_robot_cannot_afford_the_wait(other, stays):
    view = View(SITE, [THERE, AWAY], [0.05, other])
    send(view, 'r1', OTHER)
    assert is_pinned(view) == stays


@pytest.mark.parametrize('waiting, after_s, battery, stays', [
    (['r1'], 10.0, 0.4, True), ([], 10.0, 0.4, False), (['r1'], 10.0, 0.45, False),
    (['r1'], 61.0, 0.4, False)], ids=['queue', 'no queue', 'has gained', 'reading is flat'])
def test_a_turn_at_a_busy_charger_is_not_cut_short(waiting, after_s, battery, stays):
    view, plan = View(SITE, [THERE, AWAY], [0.4, 0.25]), ChargingPlan(waiting=waiting)
    updated(view, plan)
    view.now_s += after_s
    view.put(0, THERE, battery)
    updated(view, plan)
    assert view.intent('r0').pins(view.report('r0')) == stays


def test_it_makes_way_on_a_charger_that_has_failed():
    view = View(SITE, [THERE], [0.05])
    for now_s, battery in enumerate((0.09, 0.05)):
        view.batteries.chargers.receive(now_s, 'r0', CHARGER, battery)
    assert not is_pinned(view)


@pytest.mark.parametrize('parking', [CHARGER, ''])
@pytest.mark.parametrize('stage', Stage)
def test_a_robot_keeps_its_charger_and_is_sent_back_only_when_traffic_allows(stage, parking):
    view = View(SITE, [THERE, FAR], [0.2, 0.15])
    view.state.robots['r0'].parking = parking
    updated(view)
    view.put(0, AWAY, 0.2)
    view.intent('r0').stage = stage
    plan = plan_charging(updated(view), ['r0', 'r1'], {})
    assert plan.to_charge.get('r0') == (CHARGER if stage is Stage.MAY_RETURN else None)
    assert plan.to_charge['r1'] != CHARGER and 'r0' in plan.busy


def test_a_robot_does_not_keep_a_charger_that_it_has_failed_to_reach():
    view = View(SITE, [AWAY], [0.2])
    send(view, 'r0', CHARGER)
    updated(view)
    assert view.intent('r0').node == THERE
    view.state.robots['r0'].parking, view.state.robots['r0'].open = '', None
    updated(view)
    assert view.intent('r0') is None


@pytest.mark.parametrize('successor, is_urgent', [(0.05, True), (0.25, False)])
def test_freeing_a_charger_is_urgent_if_its_next_robot_is_very_low(successor, is_urgent):
    view = View(SITE, [THERE, AWAY], [0.9, successor])
    send(view, 'r0', SITE.parking[0])
    updated(view, ChargingPlan(leaving={'r0': 'r1'}))
    updated(view)
    assert view.intent('r0').is_urgent == is_urgent
    view.state.robots['r0'].open = None
    updated(view)
    assert not view.intent('r0').is_urgent
