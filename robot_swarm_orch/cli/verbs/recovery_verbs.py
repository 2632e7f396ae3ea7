# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm recover`: asks what is true on the floor, shows the plan, and carries it out."""

import argparse
from dataclasses import asdict
import sys
from typing import Tuple

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.cli.tables import is_agreed
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.recovery import Choices, DONE, MOVED, NEEDS_PLACE, PlanRecovery
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client.port import NoConsensus
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer, operator
from robot_swarm_orch.util.spelling import composed


def recover(client: FleetClient, options: argparse.Namespace) -> int:
    """List the incidents, or recover one robot; 1 if that is not possible or was declined."""
    if not options.robot:
        return _list(client, options)
    if options.json and not (options.yes or options.dry_run):
        raise ConfigError('--json cannot prompt for confirmation: add --yes or --dry-run')
    question = PlanRecovery(options.robot)
    plan = client.ask(question)
    for incident in plan.incidents:
        if not options.json:
            print(incident.text)
        question = PlanRecovery(options.robot, *_answer('robot', incident.robot_choices, options),
                                *_answer('load', incident.load_choices, options))
        plan = client.ask(question)
    show(options, asdict(plan), [plan.problem] if plan.problem else [
        *(f'- {effect}' for effect in plan.effects), *(f'warning: {one}' for one in plan.warnings),
        f'steps: {", ".join(plan.steps) or "none"}'])
    if plan.problem or options.dry_run or not plan.steps:
        return 1 if plan.problem else 0
    if not is_agreed(f'Recover {options.robot}?', options, 'nothing was done'):
        return 1
    try:
        done, reason = client.call(client.port.operate(
            question.confirmed(plan.confirmation, operator())))
    except (NoAnswer, NoConsensus) as error:
        raise NoAnswer('the leader did not confirm the recovery. Either all steps were done or '
                       f'none: run `swarm recover {options.robot}` again to see which') from error
    print(words_of(reason) or 'done', file=sys.stderr if options.json else sys.stdout)
    return 0 if done else 1


def _list(client: FleetClient, options: argparse.Namespace) -> int:
    if options.robot_is or options.robot_at or options.load_is or options.load_at:
        raise ConfigError('name the robot to recover; `swarm recover` alone lists them')
    incidents = client.ask(PlanRecovery()).incidents
    return show(options, [asdict(one) for one in incidents],
                [one.text for one in incidents] or ['no robot needs recovery'])


def _answer(subject: str, choices: Choices, options: argparse.Namespace) -> Tuple[str, str]:
    """Return the answer about the robot or load and its place, from the options or the user."""
    place = getattr(options, f'{subject}_at')
    answer = getattr(options, f'{subject}_is') or place and MOVED
    may_ask = sys.stdin.isatty() and not options.json
    is_check = bool(choices) and choices[0][0] == DONE  # its answers name no place
    if choices and not answer and not may_ask:
        wanted = 'what you found' if is_check else f'where the {subject} is'
        raise ConfigError(f'say {wanted}:' + ''.join(
            f'\n  --{subject}-is {name}{f" --{subject}-at PLACE" * (name in NEEDS_PLACE)}: {label}'
            for name, label in choices))
    numbered = {str(number): choice for number, choice in enumerate(choices, 1)}
    try:
        while choices and not answer:
            print('What did you find?' if is_check else f'Where is the {subject}?',
                  *(f'  {number}. {label}' for number, (_, label) in numbered.items()), sep='\n')
            answer, _ = numbered.get(input('Number: ').strip(), ('', ''))
        while may_ask and answer in NEEDS_PLACE and not place:
            place = input('Name of the place: ').strip()
    except EOFError as error:
        raise ConfigError('no answer was given, so nothing was done') from error
    return answer, composed(place)
