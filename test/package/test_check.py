# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Which files `./swarm check` takes as changed, and which tests it chooses for them."""

from pathlib import Path
import subprocess

from bootstrap.affected_tests import Checkout, within_budget
from bootstrap.check import ALWAYS, BUDGET_S, plan_check
from bootstrap.costs import read_costs
from bootstrap.steps import SetupError
import pytest

ROOT = Path(__file__).resolve().parents[2]
FILES = {
    'robot_swarm_orch/edge/brake.py': 'def stopping_distance(): pass\n',
    'robot_swarm_orch/edge/agent.py': 'from robot_swarm_orch.edge import (\n    brake)\n',
    'robot_swarm_orch/maps/lif.py': '',
    'config/site.yaml': '',
    'test/edge/test_brake.py': 'import robot_swarm_orch.edge.brake\n',
    'test/sim/fleet_rig.py': 'from robot_swarm_orch.edge.agent import Agent\n',
    'test/sim/test_fleet.py': 'import fleet_rig\n',
    'test/sim/test_stops.py': 'import fleet_rig\nstopping_distance = 1\n',
    'test/maps/test_import.py': 'from robot_swarm_orch.maps import lif\nopen("site.yaml")\n',
    'test/suite/costs.tsv': '',
}


def git(root, *arguments):
    subprocess.run(['git', '-c', 'user.name=Test', '-c', 'user.email=test@example.org',
                    '-c', 'commit.gpgsign=false', *arguments], cwd=root, check=True)


@pytest.fixture
def root(tmp_path, monkeypatch):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    git(tmp_path, 'init', '-q')
    git(tmp_path, 'add', '.')
    git(tmp_path, 'commit', '-qm', 'first')
    monkeypatch.chdir(tmp_path)
    return tmp_path


def chosen(root, *arguments):
    tests = plan_check(root, arguments).tests
    assert tests[:len(ALWAYS)] == list(ALWAYS)
    return [Path(test).stem for test in tests[len(ALWAYS):]]


def test_tests_that_reach_a_change_are_chosen_the_closest_first(root):
    assert chosen(root) == []
    (root / 'robot_swarm_orch/edge/brake.py').write_text('def stopping_distance(): return 0\n')
    assert chosen(root) == ['test_brake', 'test_stops', 'test_fleet']
    git(root, 'commit', '-qam', 'second')
    assert chosen(root) == []
    assert chosen(root, '--since', 'HEAD~1') == ['test_brake', 'test_stops', 'test_fleet']


def test_a_deleted_module_a_new_test_a_rig_and_a_data_file_count(root):
    assert chosen(root, 'config') == ['test_import']
    assert sorted(chosen(root, 'test/sim/fleet_rig.py')) == ['test_fleet', 'test_stops']
    (root / 'robot_swarm_orch/maps/lif.py').unlink()
    (root / 'test/edge/test_new.py').write_text('')
    assert chosen(root) == ['test_new', 'test_import']


def test_what_does_not_fit_the_budget_is_reported_unless_all_is_asked_for(root):
    (root / 'test/suite/costs.tsv').write_text(f'{BUDGET_S + 1}\ttest/sim/test_stops.py\n')
    plan = plan_check(root, ['robot_swarm_orch/edge/brake.py'])
    assert plan.left_out == ['test/sim/test_stops.py'] and '1 more can be' in plan.summary()
    assert 'test_stops' in chosen(root, '--all', 'robot_swarm_orch/edge/brake.py')
    assert chosen(root, 'test/sim/test_stops.py') == ['test_stops']


@pytest.mark.parametrize('arguments, named', [
    (['absent.py'], 'absent.py is no file'), (['..'], 'of the checkout'),
    (['--since', 'absent'], 'give an existing commit')])
def test_a_wrong_argument_is_an_error_and_not_an_empty_check(root, arguments, named):
    with pytest.raises(SetupError, match=named):
        plan_check(root, arguments)


@pytest.mark.tier('commit')
def test_this_checkout_has_the_fixed_tests_and_finds_the_tests_of_its_modules():
    assert [test for test in ALWAYS if not (ROOT / test).exists()] == []
    checkout = Checkout(ROOT)
    for source, test in {'coordinator/assignment/allocation.py': 'coordinator/test_allocation.py',
                         'edge/agent.py': 'edge/test_agent.py',
                         'gateway/routes/loads.py': 'gateway/test_loads_over_http.py'}.items():
        path = f'robot_swarm_orch/{source}'
        relevance = checkout.relevance({path: (ROOT / path).read_text('utf-8')})
        assert f'test/{test}' in within_budget(relevance, read_costs(ROOT), BUDGET_S)
