# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A change of the site in small: a search through everything that can happen to two robots.

The real acts of the log (`coordinator/state/site_versions.py`) and the rule by which robots go
over (`VersionCache`) run against a network that keeps every word for ever and may deliver any, at
any time, or never. While a robot drives by the old version, none may drive on the new streets.
The exception is a fenced robot whose nodes the change does not affect: it gets no other nodes.
"""

from collections import deque
from functools import lru_cache
from types import SimpleNamespace
from typing import NamedTuple

import pytest
from robot_swarm_orch.coordinator.site_changes import fence_unaffected
from robot_swarm_orch.coordinator.state import events, robot_events, site_versions
from robot_swarm_orch.coordinator.state.keeper import ABSENT, Keeper
from robot_swarm_orch.coordinator.state.records import Effects, RobotRecord
from robot_swarm_orch.coordinator.state.site_versions import Versions
from robot_swarm_orch.edge.site_versions import SiteVersion, VersionCache
from robot_swarm_orch.site.versions import Drawing
from robot_swarm_orch.types import Mode

pytestmark = pytest.mark.tier('commit')

OLD, SHARED, NEW = (SimpleNamespace(name=name, hash=number)
                    for name, number in (('old', 1), ('shared', 2), ('new', 2)))
NAMES = ('r0', 'r1')
SITES = {'old': OLD, 'shared': SHARED, 'new': NEW}
BOOTS_IN_ALL = 4
FENCED_INCARNATIONS = 3  # enough to fence a robot, let it in, and fence it again
FIRST, SECOND = Drawing(b'1', count=2), Drawing(b'2', count=2)


class Robot(NamedTuple):
    """A program: its boot, whether it has joined, and the site that it goes by."""

    boot_id: int
    mode: Mode
    site: str
    heard: str  # the newest word on the site: '', 'old', 'told' or 'new'


class State(NamedTuple):
    """All there is; words and reports are kept for ever."""

    log: tuple      # keeper and versions, as plain values
    robots: tuple
    reports: frozenset  # (robot, boot, mode, hash)
    words: frozenset    # what a leader has said of the site


class Rules:
    """The product as it is."""

    boots = (3, 2)  # r0 may begin anew; what holds of it holds of r1
    offline = {}    # robots that the leader may take for offline -> why the change affects each
    joins_anew = True
    shape_that_comes = SHARED

    fence = staticmethod(fence_unaffected)
    open_up = staticmethod(site_versions.open_up)
    register_boot = staticmethod(robot_events.register_boot)

    @staticmethod
    def taken(robot, boot_id, boots):
        """Return what the log notes of a robot that has gone over."""
        return ((robot, boot_id),)


class WithOfflineRobot(Rules):
    """The leader may take r0 for offline at any moment, rightly or not."""

    boots = (2, 1)
    offline = {'r0': None}


def log_of(plain):
    """Return the log's state behind plain values, as the acts want it."""
    return SimpleNamespace(
        keeper=Keeper.from_plain(plain[0]), versions=Versions.from_plain(plain[1]), live={},
        robots={name: RobotRecord() for name in NAMES}, slots=SimpleNamespace(loads={}),
        index_robots=lambda names: None)


def plain_of(state):
    return state.keeper.to_plain(), state.versions.to_plain()


@lru_cache(maxsize=None)
def applied(log, act, event):
    """Return the log's state after an act, None if that was refused."""
    state = log_of(log)
    return None if act(state, event, Effects()) else plain_of(state)


def start():
    """Return two robots that drive by the old version, and a change that was proposed."""
    state = log_of(((0, 0, (), (), (), (), (), (), ()), ()))
    state.keeper.lay_site(OLD.hash, 2)
    for number, name in enumerate(NAMES):
        state.keeper.enrol(name, number)
        state.keeper.register_boot(name, 1)
    assert not site_versions.propose(
        state, events.SiteProposed(FIRST, SECOND, NEW.hash), Effects())
    robot = Robot(1, Mode.AUTOMATIC, 'old', '')
    return State(plain_of(state), (robot, robot), frozenset(), frozenset())


def stage_of(log):
    """Return what a leader says of the site in a state of the log."""
    number, *_, is_told, _, _ = log[1][0]
    return 'new' if number else 'told' if is_told else 'old'


def boots_of(state):
    """Return the registered boots. A fence counts as 0, so that the fenced boot may ask again."""
    return [0 if boot_id == ABSENT else boot_id for boot_id in state.log[0][5]]


def tidy(state):
    """Leave out reports that can never again matter: the log's boots only grow."""
    boots = boots_of(state)
    return state._replace(reports=frozenset(
        report for report in state.reports if report[1] >= boots[report[0]] and (
            report[2] == Mode.JOINING or report[3] == NEW.hash)))


def after_log(rules, state):
    """Yield what the log may do next, with the state after it; a leader says so at once."""
    def done(what, act, event):
        log = applied(state.log, act, event)
        if log is not None and log != state.log:
            yield what, state._replace(log=log, words=state.words | {stage_of(log)})
    yield from done('the fleet is told', site_versions.tell, events.SiteTold())
    yield from done('the new version is open', rules.open_up, events.SiteOpened())
    if stage_of(state.log) == 'told' and state.log[0][6][0] <= FENCED_INCARNATIONS:
        log = state.log
        for event in rules.fence(rules.offline):
            log = applied(log, site_versions.take if isinstance(event, events.SiteTaken)
                          else rules.register_boot, event)
        yield 'the change goes on without offline robots', state._replace(log=log)
    boots = boots_of(state)
    for robot, boot_id, mode, site_hash in state.reports:
        name = NAMES[robot]
        if mode == Mode.JOINING and boots[robot] < boot_id:
            yield from done(f'{name} is let in with boot {boot_id}', rules.register_boot,
                            events.BootRegistered(name, boot_id, site_hash))
        if site_hash == NEW.hash and boots[robot] == boot_id:
            yield from done(f'{name} is noted to have gone over', site_versions.take,
                            events.SiteTaken(rules.taken(name, boot_id, boots)))


def after_robot(rules, state, number):
    """Yield what a robot may do next, with the state after it; it reports that at once."""
    robot = state.robots[number]

    def now(other):
        said = (number, other.boot_id, other.mode, SITES[other.site].hash)
        return state._replace(
            robots=(*state.robots[:number], other, *state.robots[number + 1:]),
            reports=state.reports | {said})
    for word in state.words - {robot.heard}:
        yield f'{NAMES[number]} hears: {word}', now(robot._replace(heard=word))
    if robot.heard:
        charts = VersionCache(SiteVersion(NEW if robot.heard == 'new' else OLD, None),
                              SiteVersion(rules.shape_that_comes, None)
                              if robot.heard == 'told' else None)
        chart = charts.next_for(SITES[robot.site], robot.mode, lambda site: True)
        is_anew = robot.mode == Mode.JOINING and rules.joins_anew
        if chart is not None and robot.boot_id + is_anew <= BOOTS_IN_ALL:
            yield (f'{NAMES[number]} goes by {chart.site.name}', now(robot._replace(
                site=chart.site.name, boot_id=robot.boot_id + is_anew)))
    if robot.boot_id < rules.boots[number]:
        fresh = robot._replace(boot_id=robot.boot_id + 1, mode=Mode.JOINING)
        yield f'{NAMES[number]} is fenced', now(fresh)
        yield f'{NAMES[number]} starts anew', now(fresh._replace(site='old', heard=''))
    if robot.mode == Mode.JOINING and state.log[0][5][number] == robot.boot_id:
        yield f'{NAMES[number]} joins', now(robot._replace(mode=Mode.AUTOMATIC))


def harm(rules, state):
    """Return whether one robot may drive on new streets while another knows nothing of them."""
    unaffected = {name for name, why in rules.offline.items() if why is None}
    driving = {robot.site for name, robot, boot_id in zip(NAMES, state.robots, boots_of(state))
               if robot.mode == Mode.AUTOMATIC
               and (robot.boot_id == boot_id or name not in unaffected)}
    return {'old', 'new'} <= driving


def search(rules):
    """Return (states seen, the shortest way to harm or None, whether the change can end)."""
    first = start()
    came, queue, ended = {first: None}, deque([first]), False
    while queue:
        state = queue.popleft()
        if harm(rules, state):
            way = []
            while came[state] is not None:
                what, state = came[state]
                way.append(what)
            return len(came), way[::-1], ended
        ended = ended or all(robot.site == 'new' for robot in state.robots)
        for what, after in (*after_log(rules, state), *after_robot(rules, state, 0),
                            *after_robot(rules, state, 1)):
            after = tidy(after)
            if after not in came:
                came[after] = what, state
                queue.append(after)
    return len(came), None, ended


def test_nobody_drives_new_streets_while_somebody_goes_by_the_old_site():
    states, way, ended = search(Rules)
    assert way is None, '\n'.join(way)
    assert ended and states > 10_000


def open_at_once(state, event, effects):
    """Open the new version without asking who knows it."""
    state.versions.taken = {name: state.keeper.boots[number]
                            for number, name in enumerate(NAMES)}
    return site_versions.open_up(state, event, effects)


def register_any(state, event, effects):
    """Let a boot in by whatever site it drives."""
    return robot_events.register_boot(
        state, events.BootRegistered(event.robot, event.boot_id), effects)


@pytest.mark.parametrize('broken', [
    {'open_up': staticmethod(open_at_once)},
    {'register_boot': staticmethod(register_any)},
    {'joins_anew': False},
    {'shape_that_comes': NEW},
    {'taken': staticmethod(lambda robot, boot_id, boots: tuple(zip(NAMES, boots)))},
], ids=['it opens at once', 'boots of the old site are let in',
        'who joins by another site keeps its boot',
        'new streets are driven before they are open', 'one word counts for all'])
def test_each_rule_is_needed(broken):
    _, way, _ = search(type('Broken', (Rules,), broken))
    assert way is not None


@pytest.mark.parametrize('why', [None, 'moves its node'])
def test_a_robot_that_was_taken_for_offline_never_drives_by_the_old_site_after_the_change(why):
    _, way, ended = search(type('Offline', (WithOfflineRobot,), {'offline': {'r0': why}}))
    assert way is None, '\n'.join(way)
    assert ended


@pytest.mark.parametrize('broken', [
    {'fence': staticmethod(lambda offline: [events.SiteTaken((('r0', 1),))])},
    {'offline': {'r0': 'moves its node'},
     'fence': staticmethod(lambda offline: fence_unaffected(dict.fromkeys(offline)))},
], ids=['it is not fenced', 'an affected robot is left behind'])
def test_each_rule_for_offline_robots_is_needed(broken):
    _, way, _ = search(type('Broken', (WithOfflineRobot,), broken))
    assert 'the change goes on without offline robots' in way
