# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Loads a coordinator's plugins, checks their answers, and replaces those that fail.

A failed call is reported, and the default makes that one decision. A plugin that fails three times
in a row, hangs or crashes is disabled until the coordinator restarts.
"""

from collections import Counter
from time import monotonic
from typing import Any, Callable, Dict, Mapping, Optional, Sequence

from robot_swarm_orch.config import CoordinatorConfig, plugin_targets
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.plugins import Order, Place, Robot
from robot_swarm_orch.plugins.process import PluginGone, PluginProcess, Runner
from robot_swarm_orch.util.documents import Document

FAILURES_MAX = 3
HUNG_S = 5.0
_LOAD_S = 60.0


class PluginHost:
    """
    The plugins of one coordinator, by the parameter that names them.

    failures: the last failure of each plugin that is disabled or has not worked since, for people.
    """

    def __init__(self, config: CoordinatorConfig, report: Callable[[str], None],
                 in_virtual_time: bool = False, start: Callable[[str], Runner] = PluginProcess):
        """
        Load all plugins, or raise ConfigError; report(text) is called for every failure.

        in_virtual_time: limit the time that a plugin itself takes, not the time that the
        coordinator waits, so that a busy machine does not change the result. start: runs the
        plugin `module:name`.
        """
        self._config, self._report, self._in_virtual_time = config, report, in_virtual_time
        self._start, self._left_s = start, config.allocation_box_s
        self._processes: Dict[str, Runner] = {}
        self._disabled: Dict[str, Runner] = {}
        self._late_since_s: Dict[str, float] = {}
        self._in_a_row: Counter[str] = Counter()
        self.failures: Dict[str, str] = {}
        try:
            for role, target in plugin_targets(config).items():
                self._load(role, target)
        except BaseException:
            self.close()
            raise

    def _load(self, role: str, target: str) -> None:
        self._processes[role] = self._start(target)
        try:
            reply = self._processes[role].receive(_LOAD_S)
            error = f'it took more than {_LOAD_S:g} s' if reply is None else reply.get('error')
        except PluginGone as gone:
            error = str(gone)
        if error:
            hint = ('install its package, or add its folder to PYTHONPATH'
                    if error.startswith('ModuleNotFoundError') else 'correct the plugin')
            raise ConfigError(f'{self._name(role)} cannot be loaded ({error}): {hint}')

    def close(self) -> None:
        """End all plugin processes."""
        for process in (*self._processes.values(), *self._disabled.values()):
            process.close()
        self._processes, self._disabled = {}, {}

    def begin_round(self) -> None:
        """Renew the time that the calls of one allocation round share."""
        self._left_s = self._config.allocation_box_s

    def has(self, role: str) -> bool:
        """Return whether a plugin is configured and not disabled."""
        return role in self._processes

    @property
    def has_time(self) -> bool:
        """Return whether this round has time for another call; each gets half of it or more."""
        return self._left_s >= 0.5 * self._config.allocation_box_s

    def allocate(self, robots: Sequence[Robot],
                 orders: Sequence[Order]) -> Optional[Mapping[str, str]]:
        """Return the allocator's valid answer, or None if the default must decide."""
        answer: Optional[Mapping[str, str]] = self._call(
            'allocator', (robots, orders), lambda answer: _why_no_allocation(answer, robots))
        return answer

    def choose(self, role: str, robot: Robot, places: Sequence[Place]) -> str:
        """Return the place that a plugin chooses, or the first one if it fails."""
        names = [place.name for place in places]
        return self._call(role, (robot, places), lambda answer: (
            '' if answer in names else f'{answer!r:.80} is not the name of an offered place')
        ) or names[0]

    def _call(self, role: str, arguments: tuple, why_invalid: Callable[[Any], str]) -> Any:
        try:
            if not self._is_ready(role):
                return None
            reply = self._exchange(role, arguments)
        except PluginGone as gone:
            self._fail(role, str(gone), for_good=True)
            return None
        if reply is None:
            failure = (f'it took more than {1e3 * self._config.allocation_box_s:g} ms '
                       '(allocation_box_s)')
        elif 'error' in reply:
            failure = f'it raised {reply["error"]}'
        elif 'invalid' in reply:
            failure = f'it returned {reply["invalid"]}, not ' + (
                'a dict of order ids by robot name' if role == 'allocator' else 'a place name')
        elif not (failure := why_invalid(reply['answer'])):
            self._in_a_row[role] = 0
            self.failures.pop(role, None)
            return reply['answer']
        self._fail(role, failure)
        return None

    def _is_ready(self, role: str) -> bool:
        """Return whether a plugin has finished its last call; a late answer is discarded."""
        if role in self._late_since_s:
            if self._processes[role].receive(0.0) is None:
                if monotonic() - self._late_since_s[role] > HUNG_S:
                    raise PluginGone(f'it has not answered for {HUNG_S:g} s')
                return False
            del self._late_since_s[role]
        return True

    def _exchange(self, role: str, arguments: tuple) -> Optional[Document]:
        """Return the reply to a call, None if it overran."""
        process, started_s = self._processes[role], monotonic()
        process.send(arguments)
        if self._in_virtual_time:
            reply = process.receive(HUNG_S)
            if reply is None:
                raise PluginGone(f'it has not answered for {HUNG_S:g} s')
            return None if reply.get('took_s', 0.0) > self._config.allocation_box_s else reply
        reply = process.receive(self._left_s)
        self._left_s -= monotonic() - started_s
        if reply is None:
            self._late_since_s[role] = started_s
        return reply

    def _fail(self, role: str, failure: str, for_good: bool = False) -> None:
        self._in_a_row[role] += 1
        then = 'The default decides instead'
        if for_good or self._in_a_row[role] >= FAILURES_MAX:
            self._disabled[role] = self._processes.pop(role)
            self._disabled[role].kill()
            then = 'The default replaces it until you correct it and restart the coordinator'
        self.failures[role] = f'{self._name(role)} failed: {failure}. {then}.'
        self._report(self.failures[role])

    def _name(self, role: str) -> str:
        return f'{role} plugin {getattr(self._config, role)}'


def _why_no_allocation(answer: object, robots: Sequence[Robot]) -> str:
    """Return what is wrong with an allocator's answer, '' if nothing is."""
    if not isinstance(answer, dict):
        return f'it returned {answer!r:.80}, not a dict of order ids by robot name'
    can_do = {robot.name: robot.travel_s for robot in robots}
    robot_of: Dict[str, str] = {}
    for name, order_id in answer.items():
        if name not in can_do:
            return f'{name!r:.80} is not the name of an offered robot'
        if order_id not in can_do[name]:
            return f'it gave {order_id!r:.80} to {name}, whose travel_s lacks that order'
        if robot_of.setdefault(order_id, name) != name:
            return f'it gave {order_id} to both {robot_of[order_id]} and {name}'
    return ''
