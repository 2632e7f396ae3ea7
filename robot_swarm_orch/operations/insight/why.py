# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Why a robot stands, in one sentence: the chain of causes, from what robots and leader publish.

`explain` follows the first cause to whoever brings it about, and on from there:

    r017 is waiting for r031 to clear n19_18; r031 is waiting for r005 to clear n19_17; r005 is
    picking at storage_01_1_01

Robots that wait for each other in a circle are named as a ring. A sentence whose last cause needs
a person ends with what to do. If the leader reports a stall of one of these robots, that comes
first.
"""

from dataclasses import dataclass
from typing import Mapping, Optional, Tuple

from robot_swarm_orch.operations.insight.cause import Cause
from robot_swarm_orch.operations.insight.cause_table import Why
from robot_swarm_orch.operations.insight.causes import cause_of, further_causes, has_twin
from robot_swarm_orch.operations.insight.picture import Picture, Wait
from robot_swarm_orch.operations.insight.robot_causes import leaderless
from robot_swarm_orch.operations.insight.stalls import first_stall, stall_cause, stalls_in

# Longest chain that is told; a longer one is cut, and says so.
_LINKS_MAX = 12

FLEET = 'fleet'
"""The subject of an answer about the whole fleet."""


@dataclass(frozen=True)
class Answer:
    """
    A sentence for people and its causes for programs; `unheard` names robots to listen to.

    leader_words: the leader's `waits` and `needs` as it published them, for a gateway's list.
    """

    subject: str
    text: str
    causes: Tuple[Cause, ...]
    unheard: Tuple[str, ...] = ()
    offline_coordinators: Tuple[str, ...] = ()
    internal_errors: Tuple[Tuple[str, str], ...] = ()
    leader_words: Optional[Mapping[str, str]] = None

    def to_plain(self) -> dict:
        """Return the answer as values for JSON."""
        offline, errors = list(self.offline_coordinators), dict(self.internal_errors)
        return {'subject': self.subject, 'text': self.text,
                **({'offline_coordinators': offline} if offline else {}),
                **({'internal_errors': errors} if errors else {}),
                **({'leader_words': dict(self.leader_words)} if self.leader_words else {}),
                'person_needed': any(cause.remedy for cause in self.causes),
                'causes': [cause.to_plain() for cause in self.causes]}


def explain(picture: Picture, robot: str) -> Answer:
    """Return why a robot stands, or what it does."""
    if picture.is_paused:
        return explain_pause(picture, robot)
    causes, text = account(picture, robot)
    others = [word for word in picture.lacks.get(robot, {}).values() if word not in text]
    further = further_causes(picture, robot, causes)
    if len(picture.logs) > 1 or has_twin(picture.leaders):
        further += (Why.TWO_FLEETS.of(picture, picture.site_id),)
    causes, others = (*causes, *further), others + [sentence((cause,)) for cause in further]
    return Answer(robot, '. In addition, '.join([text, *others]), causes, unheard(picture, causes))


def account(picture: Picture, robot: str, subject: str = '') -> Tuple[Tuple[Cause, ...], str]:
    """Return the causes of what a robot does and their text, after any stall that it is in."""
    causes, ring = chain(picture, robot)
    stall = first_stall(picture, [cause.who for cause in causes])
    if stall is None:
        return causes, sentence(causes, ring, subject)
    if stall.who != robot:
        return (*causes, stall), f'{sentence(causes, subject=subject)}. {sentence((stall,))}'
    stalled = sentence((stall,), subject=subject)
    if causes[0].kind == 'starting':  # a stalled robot turns now and then to try another route
        return (stall,), stalled
    return (stall, *causes), f'{stalled}. At the moment, {sentence(causes)}'


def explain_stalls(waits: Optional[Mapping[str, Wait]],
                   offline_coordinators: Tuple[str, ...] = (),
                   internal_errors: Tuple[Tuple[str, str], ...] = (),
                   leader_words: Optional[Mapping[str, str]] = None) -> Answer:
    """Return a line for each stall among the leader's waits; None: those were not received."""
    picture = Picture('', 0.0)  # no remedy of a stall has a command for this fleet
    if waits is None:
        return _about_fleet(Why.NO_DIAGNOSTICS.of(picture, FLEET))
    causes = tuple(stall_cause(picture, stall) for stall in stalls_in(waits))
    return Answer(FLEET, '\n'.join(sentence((cause,)) for cause in causes)
                  or 'no robot is stalled', causes, (), offline_coordinators, internal_errors,
                  leader_words)


def explain_fleet(picture: Picture, has_diagnostics: bool = True) -> Answer:
    """Return what holds up the whole fleet, or else its stalls."""
    if picture.is_paused:
        return explain_pause(picture, FLEET)
    view = picture.view
    if view is not None and view.emergency_stop:
        return _about_fleet(Why.FLEET_STOPPED.of(picture, FLEET,
                                                 command=picture.release_command()))
    if picture.lease is None:
        return _about_fleet(leaderless(picture, FLEET, Why.FLEET_LEADERLESS))
    if view is not None and '*' in view.paused:
        return _about_fleet(Why.FLEET_PAUSED.of(picture, FLEET))
    return explain_stalls(picture.waits if has_diagnostics else None)


def _about_fleet(cause: Cause) -> Answer:
    return Answer(FLEET, f'the {sentence((cause,))}', (cause,))


def explain_pause(picture: Picture, subject: str) -> Answer:
    """Return the answer about a robot or an order while the simulation is paused."""
    causes = (Why.SIMULATION_PAUSED.of(picture, subject),)
    return Answer(subject, sentence(causes), causes)


def chain(picture: Picture, robot: str) -> Tuple[Tuple[Cause, ...], Tuple[str, ...]]:
    """Return the causes from a robot on, and the robots of the ring that they end in, or ()."""
    causes, path = [], []
    while robot and len(causes) < _LINKS_MAX:
        if robot in path:
            return tuple(causes), tuple(path[path.index(robot):])
        path.append(robot)
        cause = cause_of(picture, robot)
        causes.append(cause)
        robot = cause.holder
    return tuple(causes), ()


def sentence(causes, ring=(), subject='') -> str:
    """Return the sentence that tells a chain of causes; `subject` replaces the first name."""
    first = causes[0]
    words = f'{subject or first.who} {first.text}'
    for cause in causes[1:]:
        words += f'; {cause.who} {cause.link}'
    if ring:
        return (f'{words}; this is a deadlock of {len(ring)} robots ({", ".join(ring)}); they '
                'reroute within seconds, but if it persists, switch one of them to manual mode '
                'and drive it out')
    if len(causes) == _LINKS_MAX and causes[-1].holder:
        words += ', and so on'
    remedy = causes[-1].remedy
    return f'{words}; {remedy}' if remedy else words


def unheard(picture, causes):
    """Return the robots of a chain whose limiter was not heard yet."""
    names = dict.fromkeys(name for cause in causes for name in (cause.who, cause.holder) if name)
    return tuple(name for name in names
                 if picture.is_known(name) and name not in picture.safeties)
