# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fleet sizing: the search on known curves, demand from files, and real runs on a small loop."""

from concurrent.futures import Future
from importlib.util import find_spec
import json
import subprocess
import sys

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.sizing.batteries import Balance
from robot_swarm_orch.sim.sizing.capacity import CapacityCurve
from robot_swarm_orch.sim.sizing.measurement import (
    COARSE, measure, Measurement, PACED, Run, SCARCE, throughput_of)
from robot_swarm_orch.sim.sizing.settings import SizingSettings
from robot_swarm_orch.sim.sizing.study import make_study
from robot_swarm_orch.sim.sizing.sweep import sweep
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.warehouse import warehouse_drawing
from robot_swarm_orch.util.editor_files import EditorFiles, RESULTS_MAX

HALL = warehouse_drawing({'columns': 12, 'blocks': 1, 'block_cells': 6})
HALL['places'] = {name: place for name, place in HALL['places'].items() if place[0] != 'charger'}
LOOP = {
    'name': 'loop', 'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [2, 2], 'd': [0, 2], 'p': [-2, 0]},
    'edges': [['a', 'b', 'oneway'], ['b', 'c', 'oneway'], ['c', 'd', 'oneway'],
              ['d', 'a', 'oneway'], ['a', 'p']],
    'places': {'rack': ['storage', 'b'], 'dock': ['station', 'd'], 'park': ['parking', 'p']},
    'place_groups': {'docks': 'dock*'}}


def sized(ceiling=1e9, least_wait_s=0.0, site=HALL, error=0.01, **settings):
    """Sweep a fleet whose robots do 40 orders an hour each, up to a ceiling; return all lines."""
    def submit(study, run):
        away = study.settings.charge_h / (study.settings.charge_h + study.settings.battery_h)
        occupied = min(run.robots * away, study.chargers if run.kind == SCARCE else run.robots)
        working = 0.99 * occupied * (1.0 - away) / away
        at_work = 0.95 * working  # a run has more than its share of trips to chargers
        per_hour = min(ceiling, 40.0 * at_work)
        load = study.demand.rate / min(ceiling, 40.0 * working)
        wait_s = least_wait_s + 10.0 * load / (1.0001 - load) if run.kind == PACED else None
        future = Future()
        future.set_result(Measurement(
            run, at_work, Balance(working, occupied), 100, per_hour, error,
            1.0 - per_hour / (40.0 * at_work), wait_s, wait_s, wait_s, {'n': 0.5}, 'near dock',
            'n'))
        return future
    return list(sweep(make_study(site, SizingSettings(**settings)), submit))


def test_the_smallest_fleet_that_keeps_up_is_recommended():
    *progress, result = sized(rate=700.0, wait_s=1e4)
    # Robots work for 8 of 9 hours, less the trips to chargers: 35.2 orders an hour each.
    assert (result['robots'], result['chargers']) == (20, 3)
    assert result['per_hour'] == pytest.approx(704, abs=1) and result['peak_per_hour'] == 800
    shares = [line['share'] for line in progress]
    assert shares == sorted(shares) and 0.5 < shares[-1] < 1.0 and progress[-1]['rows']


def test_a_short_wait_and_a_slow_charger_each_take_more_robots():
    assert sized(rate=700.0, wait_s=60.0)[-1]['robots'] == 24
    slow = sized(rate=700.0, wait_s=1e4, charge_h=8.0)[-1]
    assert (slow['robots'], slow['chargers']) == (36, 24)
    assert 'The site has 0 chargers: add 24.' in slow['notes']


def test_a_quick_sweep_shows_why_one_robot_less_is_not_enough():
    result = sized(rate=700.0, wait_s=1e4, quick=True)[-1]
    per_hour = {row['robots']: row['per_hour'] for row in result['rows']}
    assert per_hour[result['robots'] - 1] < 700 <= per_hour[result['robots']]
    assert result['notes'][-1].startswith('Throughput was measured with 3, 6, ')


def test_an_uncertain_result_says_so():
    assert 'standard error' not in str(sized(rate=700.0, quick=True)[-1]['notes'])
    assert 'standard error of 7 %: run it again without the quick option' in str(
        sized(rate=700.0, quick=True, error=0.07)[-1]['notes'])


def test_a_site_with_too_few_chargers_is_run_as_it_is():
    site = {**HALL, 'places': dict(HALL['places'])}
    name = next(name for name, place in site['places'].items() if place[0] == 'parking')
    site['places'][name] = ['charger', site['places'][name][1]]
    result = sized(rate=700.0, wait_s=1e4, site=site)[-1]
    assert (result['robots'], result['scarce_per_hour']) == (20, pytest.approx(317, abs=1))
    assert ('The site has 1 charger: add 2. Otherwise the fleet does at most 317 orders per hour.'
            in result['notes'])


def test_a_target_close_to_the_ceiling_is_reached_in_spite_of_charging():
    assert sized(ceiling=400.0, rate=380.0, wait_s=1e4)[-1]['robots'] in (11, 12)


@pytest.mark.parametrize('settings, words', [
    ({'ceiling': 400.0}, 'No fleet reaches 700 orders per hour. The most is 400'),
    ({'robots_max': 10}, 'The most is 352, with 10 robots: allow a larger fleet'),
    ({'least_wait_s': 100.0}, 'with a mean wait of 60 s')])
def test_it_says_why_no_fleet_reaches_the_target(settings, words):
    result = sized(rate=700.0, **settings)[-1]
    assert result['robots'] is None and words in result['verdict']
    if 'ceiling' in settings:
        assert result['rows'][-1]['robots'] < 45, 'it gives up once the curve is flat'
        assert result['notes'][0].startswith('Bottleneck: ')


def test_throughput_is_timed_by_whole_cycles_and_a_stuck_robot_lowers_it():
    steady = [10.0 * number for number in range(11)]
    assert throughput_of([steady, steady], 15.0, 107.0) == (pytest.approx(720.0), 0.0)
    assert throughput_of([steady, steady[:6]], 0.0, 100.0, [0.0, 50.0])[0] == pytest.approx(540.0)
    assert throughput_of([steady, steady[:3], []], 0.0, 100.0)[0] == pytest.approx(360.0 + 72.0)


def study_of(tmp_path, rows, **settings):
    """Return the study of a file of orders on the loop."""
    path = tmp_path / 'orders.csv'
    path.write_text('\n'.join(['From,To,Not before', *rows]))
    return make_study(LOOP, SizingSettings(quick=True, pick_s=1.0, drop_s=1.0, **settings),
                      str(path))


@pytest.mark.tier('commit')
def test_the_busiest_hour_of_a_file_is_replayed_and_storage_never_fills(tmp_path):
    study = study_of(tmp_path, [f'docks,rack,2026-03-02 {time}' for time in (
        '06:00', '09:50', '09:50', '10:40', '14:00')])
    assert study.demand.rate == 3 and study.demand.released_s == (0.0, 0.0, 3000.0)
    measured = measure(study, Run(PACED, 1))
    assert measured.orders == 3 and not measured.is_stalled
    assert 2.0 < measured.wait_s < measured.wait_p95_s < 30.0, 'one waits for the other'


@pytest.mark.parametrize('row, words', [
    ('rack,dok,2026-03-02 06:00', "row 2: the site has no place 'dok'.*dock"),
    ('rack,dock,', 'row 2 has no release time'),
    ('rack,dock,2026-03-02 06:00', 'released within 10 minutes: give a rate'),
    ('rack,,2026-03-02 06:00', 'the cell is empty')])
def test_a_file_that_gives_no_demand_is_rejected(tmp_path, row, words):
    with pytest.raises(ConfigError, match=words):
        study_of(tmp_path, [row])


def test_the_moves_of_a_sequence_count_and_a_group_gives_no_parking_place(tmp_path):
    (path := tmp_path / 'orders.csv').write_text(
        'order,step,kind,from,to\n' + ''.join(f't,{step},move,rack,mixed\n' for step in range(9))
        + 't,9,go,,dock\nu,,go,,dock\n')
    parking = [name for name, place in LOOP['places'].items() if place[0] == 'parking']
    site = {**LOOP, 'place_groups': {'mixed': ['dock', *parking]}}
    demand = make_study(site, SizingSettings(rate=10.0), str(path)).demand
    assert parking and demand.listed == (('rack', 'dock'),) * 9
    assert demand.notes == ('Orders in orders.csv that move no load are not counted: 1.',)


def test_every_robot_is_of_the_chosen_type():
    site = {**LOOP, 'robots': {'tote': {'names': 'r*', 'footprint_radius_m': 0.3},
                               'cart': {'names': 'C-*', 'footprint_radius_m': 0.5}}}
    study = make_study(site, SizingSettings(rate=10.0, robot_type='cart'))
    assert load_site(study.drawing).footprint_of('r001') == 0.5
    with pytest.raises(ConfigError, match="no robot type 'kart'.*cart"):
        make_study(site, SizingSettings(rate=10.0, robot_type='kart'))
    with pytest.raises(ConfigError, match='there is no target'):
        make_study(site, SizingSettings())


@pytest.mark.tier('rotation')
def test_a_slow_drop_is_measured_as_the_bottleneck():
    settings = SizingSettings(rate=10.0, pick_s=0.0, drop_s=10.0, quick=True)
    measured = measure(make_study(LOOP, settings), Run(COARSE, 2))
    assert 150.0 < measured.per_hour < 360.0 and measured.blocked_share > 0.05
    assert measured.bottleneck_node == 'c' and measured.bottleneck.startswith('near ')
    assert 0.9 < CapacityCurve([measured]).working(2) / 2 < 0.95


def test_results_are_kept_up_to_a_limit_and_damaged_ones_are_left_out(tmp_path):
    files = EditorFiles(tmp_path)
    kept = [files.add_result({'number': number}) for number in range(RESULTS_MAX + 2)]
    assert len(files.results()) == RESULTS_MAX
    (tmp_path / 'results' / f'{kept[-1]["id"]}.json').write_text('{')
    files.delete_result(kept[-2]['id'])
    files.delete_result('*')
    assert len(files.results()) == RESULTS_MAX - 2


@pytest.mark.tier('rotation')
@pytest.mark.skipif(not find_spec('ray'), reason='Ray is not installed: ./swarm setup ray')
def test_the_command_gives_the_same_result_on_ray_and_keeps_both(tmp_path):
    path = tmp_path / 'loop.yaml'
    path.write_text(json.dumps(LOOP))

    def size(*arguments):
        return subprocess.run(
            [sys.executable, '-m', 'robot_swarm_orch.cli', 'size', path, *arguments],
            capture_output=True, text=True, check=True, timeout=600).stdout
    asked = '--rate 60 --robots-max 1 --quick --pick-s 1 --drop-s 1'.split()
    assert '1 robot and 1 charger can do' in size(*asked, '--plot', tmp_path / 'plot.png')
    size(*asked, '--ray', 'local', '--label', 'on Ray')
    on_ray, local = json.loads(size('--list', '--json'))
    assert on_ray['label'] == 'on Ray' and on_ray['rows'] == local['rows']
    assert 'on Ray' in size('--list') and (tmp_path / 'plot.png').stat().st_size > 10_000
