# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm model push`, `rollback` and `status`."""

import argparse
from hashlib import sha256
import json
from math import ceil
from pathlib import Path
from typing import Callable, Dict, Iterable, List, Optional
from urllib.request import urlopen

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.errors import ConfigError, WireError
from robot_swarm_orch.network.security.file_signatures import private_key, signature_of
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer
from robot_swarm_orch.nodes.messages.model_wire import (
    ModelWord, read_model_word, write_model_word)
from robot_swarm_orch.perception.model_loading import read_to_sign
from robot_swarm_orch.perception.model_rollout import (
    in_words, Model, next_plan, Plan, read_plan, Rollout, to_text, way_back)
from robot_swarm_orch.perception.onnx_runtime import model_file
from robot_swarm_orch.util.error_messages import explained
from std_msgs.msg import String

# After the first one all others are heard within this time [s]; a plan is said again this often.
_HEARING_S, _AGAIN_S = 2.0, 1.0


class _Listener:
    """Hears how things stand; believes what robots believe, since they check signatures."""

    def __init__(self, client: FleetClient, timeout_s: float):
        """Hear who is there; raises NoAnswer if no robot takes part."""
        self.rollout: Optional[Rollout] = None
        self.does: Dict[str, str] = {}   # robot -> what its camera goes by
        self.plans: Dict[str, int] = {}  # robot -> the plan that it knows
        self._client = client
        self._in = client.endpoints.inbox(client.node, topics.MODELS)
        self.out = client.endpoints.outlet(client.node, topics.MODELS)
        if not self.wait(timeout_s, lambda: bool(self.does)):
            raise NoAnswer(
                'found no robot that accepts models: robots need `camera`, `camera_signers` and '
                f'`data_dir`. {client.what_to_check()}')
        self.wait(_HEARING_S)

    def wait(self, for_s: float, until: Callable[[], bool] = lambda: False) -> bool:
        """Hear what is said until something holds; False when the time is over before."""
        def holds() -> bool:
            for msg in self._in.all():
                self._hear(msg)
            return until()
        return self._client.wait(for_s, holds)

    def _hear(self, msg: String) -> None:
        try:
            word = read_model_word(msg)
            plan = read_plan(word.plan) if word.plan else None
        except (ConfigError, WireError):
            return
        if not word.does:
            return  # it is another person's, which robots may refuse
        self.does.update(word.does)
        if plan is not None:
            self.plans.update(dict.fromkeys(word.does, plan.number))
            told = Rollout(plan).joined(Rollout(plan, word.said))
            self.rollout = told if self.rollout is None else self.rollout.joined(told)


def status(client: FleetClient, options: argparse.Namespace) -> int:
    """Print how far the roll-out is, and what each robot's camera goes by."""
    heard = _Listener(client, options.timeout)
    known = heard.rollout
    return show(options, {'stage': known and known.stage.value, 'robots': heard.does,
                          'plan': known and json.loads(to_text(known.plan)),
                          'said': dict(known.said) if known else {}},
                ['no model has been rolled out yet' if known is None else in_words(known),
                 *(f'{robot:12}{does}' for robot, does in sorted(heard.does.items()))])


def push(client: FleetClient, options: argparse.Namespace) -> int:
    """Let a few robots try a new model, and all have it if it is good."""
    model = _model(str(model_file(options.model)), options.place)
    heard = _Listener(client, options.timeout)
    return _say(options, heard, next_plan(
        heard.rollout, client.machine_ns() // 1_000_000, client.site_id, model,
        first=_first(heard.does, options.first, options.share), images=options.images,
        may_differ=options.may_differ, may_be_late=options.may_be_late))


def rollback(client: FleetClient, options: argparse.Namespace) -> int:
    """Let all robots go back to the last good model."""
    heard = _Listener(client, options.timeout)
    return _say(options, heard, way_back(heard.rollout, client.machine_ns() // 1_000_000))


def _model(path: str, place: str) -> Model:
    """Return the model in a file, which robots find at a place; ConfigError if it is not there."""
    place = place or str(Path(path).resolve())
    with explained(f'cannot read {path} and {place}', OSError, ValueError):
        content = read_to_sign(Path(path))
        if '://' in place:
            with urlopen(place, timeout=10.0) as answer:
                there = answer.read(len(content) + 1)
        else:
            there = content
    if there != content:
        raise ConfigError(f'{place} differs from {path}')
    return Model(Path(path).stem[:60], sha256(content).hexdigest(), len(content), place)


def _first(robots: Iterable[str], named: List[str], share: float) -> List[str]:
    """Return who tries a model first."""
    strange = sorted(set(named) - set(robots))
    if strange:
        raise ConfigError(f'{", ".join(strange)}: not among the robots that accept models '
                          f'({", ".join(sorted(robots))})')
    return named or sorted(robots)[:ceil(share * len(set(robots)))]


def _say(options: argparse.Namespace, heard: _Listener, plan: Plan) -> int:
    """Sign a plan, and say it until all robots that were heard know it."""
    text = to_text(plan)
    word = write_model_word(ModelWord(text, signature_of(
        text.encode(), private_key(Path(options.key).expanduser()))))
    waits = options.timeout
    while not _know(heard, plan) and waits > 0.0:
        heard.out.send(word)
        heard.wait(_AGAIN_S, lambda: _know(heard, plan))
        waits -= _AGAIN_S
    deaf = [robot for robot in sorted(heard.does) if heard.plans.get(robot, 0) < plan.number]
    if len(deaf) == len(heard.does):
        raise NoAnswer(f'no robot accepted the rollout. Is the public key of {options.key} in '
                       'their `camera_signers` file?')
    print(in_words(Rollout(plan)) + (f'; not yet received by {", ".join(deaf)}; the other robots '
                                     'will forward it' if deaf else ''))
    return 0


def _know(heard: _Listener, plan: Plan) -> bool:
    return all(heard.plans.get(robot, 0) >= plan.number for robot in heard.does)
