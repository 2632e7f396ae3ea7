# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads, such as pallets: their locations, history and queries."""

from dataclasses import dataclass
from enum import IntEnum
from typing import Container

from robot_swarm_orch.util.spelling import composed


class LoadState(IntEnum):
    """How a load is at its place; the same numbers as LoadPlace.*."""

    STANDS = 1
    CARRIED = 2
    IN_DOUBT = 3
    STRANDED = 4
    GONE = 5


@dataclass(frozen=True)
class LoadPlace:
    """
    Where a load is, or was from a moment on [s, ROS time; 0: unknown].

    place: where it stands, stood until somebody took it, or goes to if it is CARRIED. robot,
    order_id: who has it or fetches it now, and with which order; of the past, who brought that
    about. who: the person or client that said so, '' for the fleet itself.
    """

    load_id: str
    state: LoadState
    place: str = ''
    robot: str = ''
    order_id: str = ''
    who: str = ''
    since_s: float = 0.0


@dataclass(frozen=True)
class LoadSearch:
    """
    A question: where one load is, with its history; or a page of all loads, by name; or the slots.

    index: the answer is to know the log up to there. by_leader: the leader alone is to answer.
    """

    load_id: str = ''
    slots: bool = False
    index: int = 0
    by_leader: bool = False
    after: str = ''
    limit: int = 100


def load_key(name: str) -> str:
    """Return what two writings of a load's name have in common that differ in case or blanks."""
    return composed(name).casefold()


def in_words(one: LoadPlace, offline: Container[str] = ()) -> str:
    """Return where a load is now, in a sentence; offline: the robots that are."""
    by_order = f' with order {one.order_id}' if one.order_id else ''
    if one.state == LoadState.CARRIED and one.robot in offline:
        return (f'{one.load_id} was last on {one.robot}{by_order}; the robot is offline and needs '
                'recovery')
    if one.state == LoadState.CARRIED:
        return (f'{one.load_id} is on {one.robot}, on its way to '
                f'{one.place or "a place not chosen yet"}{by_order}')
    if one.state == LoadState.IN_DOUBT:
        return (f'{one.load_id} is in doubt{by_order}, either on {one.robot} or at {one.place}: '
                'check, and settle it')
    said = f', according to {one.who}' if one.who else ''
    if one.state == LoadState.GONE:
        return f'{one.load_id} is no longer at {one.place}{said}: its location is unknown'
    how = 'was left' if one.state == LoadState.STRANDED else 'is'
    next_ = f'; {one.robot} is fetching it{by_order}' if one.robot else (
        f'; order {one.order_id} is waiting to move it' if one.order_id else '')
    return f'{one.load_id} {how} at {one.place}{said}{next_}'
