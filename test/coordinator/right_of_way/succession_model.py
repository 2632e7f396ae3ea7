# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Heirs and vows in small, for a search through everything that can happen (`authority_model.py`).

The real `Keeper`, `AuthorityBook` and `ClearanceGuarantees` run against a network that keeps every
word for ever. r0 begins with the node that both want. That has two halves, and a body is in all
that its robot may be in. Whenever the node is free in the log a third robot could have it: no body
may be there.
"""

from functools import lru_cache
from itertools import product
from math import inf
from typing import NamedTuple

from authority_model import Pool
from authority_rules import duplicate, HOMES, NAMES, Robot, SITE
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.edge.reservation.clearance_guarantees import ClearanceGuarantees
from robot_swarm_orch.types import Grant, Mode
from robot_swarm_orch.util.codec import pack, unpack

NODE = 0
OUT, NEAR, FAR = frozenset(), frozenset({'near'}), frozenset({'far'})


class Parts(NamedTuple):
    """The code that is searched; a mutant has another part."""

    keeper: type = Keeper
    book: type = AuthorityBook
    vows: type = ClearanceGuarantees


class State(NamedTuple):
    """Keeper and robots by their numbers in pools; index: of the last entry that changed heirs."""

    index: int
    keeper: int
    robots: tuple
    reports: frozenset = frozenset()
    grants: frozenset = frozenset()
    vows: frozenset = frozenset()


def grants_of(keeper, index):
    return {Grant(name, keeper.boots[number], SITE, 1, keeper.last_seq[number], 0,
                  keeper.nodes_of(number), commit_index=index,
                  successions=keeper.successions_of(number)) for number, name in enumerate(NAMES)}


class Model:
    """The steps that can follow a state."""

    def __init__(self, parts, budgets):
        self.parts, self.keepers, self.robots, self.words = parts, Pool(), Pool(), Pool()
        for name in ('alone', 'hears', 'act'):
            setattr(self, name, lru_cache(None)(getattr(self, name)))
        keeper, books = parts.keeper(), [self.boot(name, 1) for name in NAMES]
        keeper.lay_site(SITE, 4)
        for name, node in zip(NAMES, (NODE, HOMES[1])):
            keeper.enrol(name, node)
            keeper.register_boot(name, 1)
        for book, grant in product(books, grants_of(keeper, 0)):
            book.hear(grant, True)
        self.start = State(0, self.keepers.number(keeper, keeper.to_plain()), tuple(
            self.number(Robot(book, OUT, True, False, False, budget))
            for book, budget in zip(books, budgets)))

    def boot(self, name, boot_id):
        book = self.parts.book(name, SITE, boot_id)
        book.vows, book.is_willing = self.parts.vows(), True
        return book

    def number(self, robot):
        """Return the number of a robot, which takes all of a node that it may use."""
        if robot.on and NODE in robot.book.held and NODE not in robot.book.vows.bound:
            robot = robot._replace(body=NEAR | FAR)
        return self.robots.number(robot, robot.key())

    def following(self, state):
        for who, robot in enumerate(state.robots):
            def with_(after, before=state):
                return before._replace(robots=(after, state.robots[1]) if who == 0
                                       else (state.robots[0], after))
            for what, after, reports, vows in self.alone(robot):
                yield f'r{who} {what}', with_(after)._replace(
                    reports=state.reports | reports, vows=state.vows | vows)
            for word in state.grants | state.vows:
                what, after = self.hears(robot, word)
                if after != robot:
                    yield what, with_(after)
            for act, after in self.by_people(self.robots.values[robot]):
                logged = self.logged(state, act)
                if logged.keeper != state.keeper:
                    yield str(act), with_(self.number(after), logged)
        for report in state.reports:
            for act in self.acts_of(*self.words.values[report]):
                yield str(act), self.logged(state, act)

    def alone(self, number):
        """Return (what, robot, reports, vows) of all that a robot may do by itself."""
        robot = self.robots.values[number]
        return [(what, self.number(after), frozenset(map(self.words.number, reports)),
                 frozenset(map(self.words.number, after.book.vows.told())))
                for what, after, *reports in (self._alone(robot) if robot.on else ())]

    def _alone(self, robot):
        def said(book):
            return (book.robot, book.boot_id, *book.report(), book.follows)
        if robot.left.boots:
            book = self.boot(robot.book.robot, robot.book.boot_id + 1)
            yield 'starts anew', robot.spend(boots=1)._replace(book=book), said(book)
        if robot.book.mode != Mode.AUTOMATIC:
            return
        for wish, is_willing in (((), True), ((NODE,), True), ((NODE,), False)):
            if robot.left.reports:
                book = robot.book.copy()
                book.is_willing = is_willing
                book.want(wish)
                report, book.is_willing = said(book), True
                yield f'reports {report}', robot.spend(reports=1)._replace(book=book), report
        book = robot.book.copy()
        book.drop(left=(NODE,))
        yield 'leaves, and lets go', robot._replace(book=book, body=OUT)
        book = robot.book.copy()
        if NODE in book.vows.followed and NODE not in book.held:
            book.vows.vow(NODE, NODE, inf)
            yield 'vows that it has left', robot._replace(book=book)
        elif NODE in book.vows.followed and book.vows.may_leave(NODE, 1):
            book.vows.vow(NODE, 1, 1.0)
            yield 'drives on, and vows', robot._replace(book=book, body=FAR)

    def hears(self, number, word):
        robot, word = self.robots.values[number], self.words.values[word]
        book, body = robot.book.copy(), robot.body
        if robot.on and isinstance(word, Grant):
            book.hear(word, not body or NODE in (*word.nodes, *dict(word.successions)))
        elif robot.on and book.is_meant(word):
            body |= NEAR | FAR if word.along_m == inf else NEAR
        return f'{book.robot} hears {word}', self.number(robot._replace(book=book, body=body))

    @staticmethod
    def by_people(robot):
        """Yield (act of the log, the robot after it)."""
        name = robot.book.robot
        if robot.left.clears:
            for body in {OUT, robot.body}:
                yield (('clear', name, (NODE,) if body else ()),
                       robot.spend(clears=1)._replace(on=False, body=body))
        if not robot.on:
            yield ('enrol', name, NODE), robot._replace(body=NEAR | FAR)
            yield ('enrol', name, HOMES[NAMES.index(name)]), robot._replace(body=OUT)

    @staticmethod
    def acts_of(name, boot_id, seq, mode, held, wanted, follows):
        """Return what a leader may make of a report, by whatever policy."""
        if mode == Mode.JOINING:
            return [('register_boot', name, boot_id)]
        number = NAMES.index(name)
        return [('rows', ((number, seq, held + wanted, wanted),), heirs,
                 () if follows else (number,)) for heirs in ((), ((number, NODE),))]

    def logged(self, state, act):
        index, keeper, grants = self.act(state.index, state.keeper, *act)
        return state._replace(index=index, keeper=keeper, grants=state.grants | grants)

    def act(self, index, number, verb, *words):
        """Return (index, keeper, grants) after an act; the keeper goes through a snapshot."""
        before = self.keepers.values[number]
        keeper = duplicate(before)
        if verb == 'rows':
            keeper.name_heirs(index + 1, keeper.apply_rows(words[0]), *words[1:])
        elif verb != 'register_boot' or keeper.incarnations[keeper.numbers[words[0]]] < 2:
            getattr(keeper, verb)(*words)
        index += keeper.heirs != before.heirs
        grants = frozenset(map(self.words.number, grants_of(keeper, index)))
        keeper = keeper.from_plain(unpack(pack(keeper.to_plain())))
        return index, self.keepers.number(keeper, keeper.to_plain()), grants

    def collide(self, keeper, robots):
        one, two = (self.robots.values[robot].body for robot in robots)
        return bool(one & two or (one | two) and self.keepers.values[keeper].is_free(NODE))
