# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds relays to a generated scenario, with their faults and emergency stops during those."""

from random import Random
from typing import List, Sequence

from robot_swarm_orch.sim.relays import relay_names
from robot_swarm_orch.util.documents import Document

_RELAYS = 2
_PEER_RADIUS_M = 4.0  # so that on these small sites a relay leaves some robots out


def with_relays(scenario: Document) -> Document:
    """Return a scenario whose robots use relays."""
    rng, relays = Random(f'relays {scenario["seed"]}'), relay_names(_RELAYS)
    robots = [name for name, robot in scenario['robots'].items() if not robot['vda5050']]
    events: List[Document] = []
    at_s = rng.uniform(6.0, 10.0)
    for episode in rng.sample((_stop_while_away, _stop_during_stall, _lost_paths,
                               _stop_after_release), 3):
        events += episode(rng, at_s, rng.choice(robots), rng.sample(relays, _RELAYS))
        at_s = max(event['at_s'] + event['for_s'] for event in events) + rng.uniform(0.1, 2.0)
    # A coordinator that is down during a release brings the stop back, as documented.
    led_s = max((event['at_s'] + event['for_s'] for event in scenario['events']
                 if event.get('kill') == 'leader'), default=0.0)
    events.append(_event(led_s + rng.uniform(3.0, 8.0), rng.uniform(1.0, 3.0), stop='fleet'))
    if 'free_zones' in scenario['site'] and rng.random() < 0.5:
        scenario = _meeting_in_zone(scenario, *robots[:2])
    return {**scenario, 'relays': _RELAYS, 'events': scenario['events'] + events,
            'robot': {**scenario['robot'], 'peer_radius_m': _PEER_RADIUS_M},
            'duration_s': scenario['duration_s'] + round(at_s)}


def _meeting_in_zone(scenario: Document, waiting: str, coming: str) -> Document:
    """Let one robot wait at the far end of the free zone until another has driven in."""
    robots = scenario['robots']
    return {**scenario, 'robots': {**robots, waiting: {**robots[waiting], 'at': 'bay'}},
            'orders': [{'order_id': 'meet', 'kind': 'go', 'robot': coming, 'drop': 'pad_1'},
                       *({**order, 'after': ['meet', *order.get('after', ())]}
                         for order in scenario['orders'])]}


def _event(at_s: float, for_s: float, **action: object) -> Document:
    return {'at_s': round(at_s, 1), 'for_s': round(for_s, 1), **action}


def _cut(at_s: float, for_s: float, sender: str, receiver: str) -> Document:
    return _event(at_s, for_s, cut={'from': sender, 'to': receiver})


def _stop_while_away(rng: Random, at_s: float, robot: str,
                     relays: Sequence[str]) -> List[Document]:
    """Stop a robot that is off or out of reach; it returns through a relay that restarted."""
    away_s = rng.uniform(3.0, 5.0)
    return [_event(at_s, away_s, **{rng.choice(('kill', 'kill', 'disconnect')): robot}),
            _event(at_s + 0.5, away_s + rng.uniform(4.0, 8.0), stop=robot),
            _event(at_s + 1.0, rng.uniform(0.2, 2.0), kill=relays[0]),
            # The relay that knows of the stop stays on standby meanwhile.
            _event(at_s + away_s, 4.0, message_loss=0.0),
            _cut(at_s + away_s - 0.5, 4.5, 'c1', relays[1]),
            _cut(at_s + away_s, 0.5, robot, relays[1])]


def _stop_during_stall(rng: Random, at_s: float, robot: str,
                       relays: Sequence[str]) -> List[Document]:
    """Stop and release a robot while a relay is suspended."""
    return [_event(at_s, rng.uniform(4.0, 9.0), stall=relays[0]),
            _event(at_s + 0.3, rng.uniform(1.0, 3.0), stop=robot)]


def _stop_after_release(rng: Random, at_s: float, robot: str,
                        relays: Sequence[str]) -> List[Document]:
    """Stop a robot again just after a release, when it can send but no longer receive."""
    again_s = round(at_s, 1) + 1.0 + rng.choice((0.1, 0.2))
    return [_event(at_s, 1.0, stop=robot), _event(again_s, rng.uniform(5.0, 7.0), stop=robot),
            *(_cut(again_s, 1.5, relay, robot) for relay in relays),
            _event(again_s + 1.0, 1.0, kill=robot)]


def _lost_paths(rng: Random, at_s: float, robot: str, relays: Sequence[str]) -> List[Document]:
    """Cut one direction between a relay and a robot, then between one and a coordinator."""
    return [_cut(at_s, rng.uniform(2.0, 7.0), *rng.sample((robot, relays[0]), 2)),
            _event(at_s + 0.3, rng.uniform(1.0, 2.0), stop=robot),
            _cut(at_s + 3.0, rng.uniform(2.0, 6.0), *rng.sample(('c1', rng.choice(relays)), 2))]
