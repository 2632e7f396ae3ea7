# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`--staging` of `swarm chaos`: two questions, and then a running fleet is harmed, not started."""

import subprocess
import sys
from threading import Event, Thread

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.demo.staging import (
    is_agreed, STAGED, staged_faults, Standing, victims)

FLEET = Standing('hall_2', 7, 12, 5, 'c2')
VOTERS = ('c1', 'c2', 'c3')


def asked(*answers):
    """Return (whether it goes on, the questions) for some answers."""
    left, questions = list(answers), []

    def ask(question):
        questions.append(question)
        return left.pop(0) if left else ''
    return is_agreed(FLEET, staged_faults('majority-loss', VOTERS, 1), ask), questions


def test_only_who_names_the_site_and_then_says_yes_goes_on():
    agreed, questions = asked('hall_2\n', 'yes\n')
    assert agreed and len(questions) == 2
    assert '12 robots, 5 of them moving; the leader is c2' in questions[0]
    assert 'a majority' in questions[0]
    for answers in ((), ('yes\n',), ('hall_1\n', 'yes\n'), ('hall_2\n',), ('hall_2\n', 'y\n')):
        assert not asked(*answers)[0]


def test_faults_go_to_the_leader_or_to_who_is_named():
    freeze, = staged_faults('frozen-leader', VOTERS, 1)
    majority, = staged_faults('majority-loss', VOTERS, 1)
    assert victims(freeze, 'c2', VOTERS) == ['c2']
    assert victims(majority, 'c2', VOTERS) == ['c2', 'c1']
    assert [victims(one, 'c2', VOTERS) for one in staged_faults('rolling', VOTERS, 1)] == [
        ['c1'], ['c2'], ['c3']]


def test_a_scenario_that_empties_disks_is_for_fleets_of_its_own():
    with pytest.raises(ConfigError, match=f'use one of {", ".join(STAGED)}'):
        staged_faults('replace', VOTERS, 1)


@pytest.mark.tier('commit')
@pytest.mark.dds
def test_a_running_fleet_is_harmed_after_two_answers_and_not_before(new_fleet):
    fleet = new_fleet(0, forked=False)  # coordinators are found by their command lines
    done = Event()

    def keep():
        """Start coordinators again, as systemd does."""
        while not done.wait(0.2):
            for name, process in list(fleet.processes.items()):
                if process.poll() is not None:
                    fleet.start(name)
    keeper = Thread(target=keep)

    def chaos(scenario, answers):
        return subprocess.run(
            [sys.executable, '-m', 'robot_swarm_orch.cli', 'chaos', '--staging', 'ring',
             '--scenario', scenario], input=answers, capture_output=True, text=True, timeout=300.0,
            env=fleet.environment, check=False)
    try:
        fleet.start('coordinator_c1')
        fleet.until_led_by('c1')
        keeper.start()
        first = fleet.processes['coordinator_c1'].pid
        refused = chaos('majority-loss', 'ring\nno\n')
        assert refused.returncode == 2 and 'nothing was done' in refused.stderr, refused.stderr
        assert fleet.processes['coordinator_c1'].pid == first
        killed = chaos('majority-loss', 'ring\nyes\n')
        assert killed.returncode == 0, killed
        assert 'majority c1; c1 was leader after' in killed.stdout
        assert fleet.processes['coordinator_c1'].pid != first
    finally:
        done.set()
        if keeper.ident:
            keeper.join()
