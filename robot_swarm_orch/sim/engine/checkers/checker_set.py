# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of one run: passes each thing that happens to those that subscribe to it."""

from typing import (
    Any, Callable, Dict, Iterable, List, Optional, Protocol, Sequence, Tuple, Type, TypeVar)

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.edge.ports import Inputs, Outputs as RobotOutputs
from robot_swarm_orch.raft import Entry, NORMAL, Snapshot
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker, Restore, Rule
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.world import Happening, World
from robot_swarm_orch.site.node_names import with_node_names
from robot_swarm_orch.util.codec import unpack

Found = TypeVar('Found')

_HOOKS = ('applying', 'committed', 'published', 'wiped', 'restored', 'handled_commands', 'ticked',
          'duplicate_ticked', 'moved', 'stepped', 'finished')


class CheckerClass(Protocol):
    """A subclass of `FleetChecker` whose constructor takes the fleet."""

    def __call__(self, fleet: Any) -> FleetChecker:
        """Return the checker of a fleet."""

    def applies(self, fleet: Any) -> bool:
        """Return whether a fleet needs the checker."""


class _Fleet(Protocol):
    now_s: float
    world: World
    seconds: Dict[str, Any]


class CheckerSet:
    """
    The simulator calls the hooks of `FleetChecker` here, and they reach the checkers in order.

    `checkers[Class]` is the checker of that class, or else the newest rule of that class.
    `failures` has the crashes. `followers` get each committed entry once, after the checkers,
    and `restore_followers` the first snapshot of each restored cluster.
    """

    def __init__(self, fleet: _Fleet):
        """Start without checkers."""
        self._fleet = fleet
        self.members: List[FleetChecker] = []
        self.failures: List[str] = []
        self.followers: List[Callable[[Entry], object]] = []
        self.restore_followers: List[Callable[[Snapshot], object]] = []
        self._subscribers: Dict[str, List[Callable[..., None]]] = {hook: [] for hook in _HOOKS}
        self._last_index = 0
        self._committed_s: Dict[int, float] = {}  # by index; a restore never reuses an index

    def start(self, classes: Iterable[CheckerClass]) -> None:
        """Add the checkers that apply to the fleet."""
        for checker_class in classes:
            if checker_class.applies(self._fleet):
                self.add(checker_class(self._fleet))

    def add(self, checker: FleetChecker) -> None:
        """Subscribe a checker to the hooks that it overrides."""
        self.members.append(checker)
        for hook, subscribers in self._subscribers.items():
            if getattr(type(checker), hook) is not getattr(FleetChecker, hook):
                subscribers.append(getattr(checker, hook))

    def add_rule(self, name: str, rule: Rule) -> None:
        """Report the violations of a rule that another part of the simulator feeds."""
        checker = FleetChecker()
        checker.name = name
        checker.use(rule)
        self.add(checker)

    def get(self, wanted: Type[Found]) -> Optional[Found]:
        """Return the checker or rule of a class; None if this run has none."""
        rules = (rule for checker in self.members for rule in reversed(checker.rules))
        return next((one for one in (*self.members, *rules) if isinstance(one, wanted)), None)

    def __getitem__(self, wanted: Type[Found]) -> Found:
        """Return the checker or rule of a class; raise KeyError if this run has none."""
        found = self.get(wanted)
        if found is None:
            raise KeyError(wanted.__name__)
        return found

    def names(self) -> Tuple[str, ...]:
        """Return the names of the checkers that have had something to check."""
        return tuple(one.name for one in self.members if one.name and one.has_checked)

    def violations(self) -> List[str]:
        """Return the crashes, and all that the checkers have found."""
        site = self._fleet.world.site
        return self.failures + [with_node_names(site, text)
                                for checker in self.members if checker.has_checked
                                for rule in checker.rules for text in rule.violations]

    def failed(self, name: str, error: BaseException) -> None:
        """Record an error that no injected fault explains."""
        self.failures.append(f'{self._fleet.now_s:.2f} s: {name} crashed with '
                             f'{type(error).__name__}: {error}')

    def committed(self, coordinator: str, entry: Entry) -> None:
        """Pass on an entry that a coordinator is about to apply."""
        for subscriber in self._subscribers['applying']:
            subscriber(coordinator, entry)
        if entry.index <= self._last_index:
            return
        self._last_index = entry.index
        if subscribers := self._subscribers['committed']:
            self._committed_s[entry.index] = self._fleet.now_s
            batch = unpack(entry.data) if entry.kind == NORMAL else None
            events = [(type(event).__name__, event) for event in batch.events] if batch else []
            commit = Commit(entry, batch, events)
            for subscriber in subscribers:
                subscriber(commit)
        for follower in self.followers:
            follower(entry)

    def published(self, coordinator: str, outputs: Outputs) -> None:
        """Pass on what a coordinator sends."""
        for subscriber in self._subscribers['published']:
            subscriber(coordinator, outputs)

    def wiped(self, coordinator: str) -> None:
        """Pass on that a coordinator has lost its disk."""
        for subscriber in self._subscribers['wiped']:
            subscriber(coordinator)

    def restored(self, snapshot: Snapshot, backup_index: int) -> None:
        """Pass on that a new cluster starts from a backup that ends with an index."""
        # A backup can end with entries that were never committed.
        known = max((index for index in self._committed_s if index <= backup_index), default=0)
        backup_s = self._committed_s[snapshot.index] = self._committed_s.get(known, 0.0)
        self._last_index = snapshot.index
        restore = Restore(snapshot, FleetState.restore(snapshot.data), backup_s)
        for subscriber in self._subscribers['restored']:
            subscriber(restore)
        for follower in self.restore_followers:
            follower(snapshot)

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Optional[RobotOutputs]) -> None:
        """Pass on a robot's tick; `outputs` is None if its process died in it."""
        if self._fleet.seconds.get(robot.name) is robot:
            for subscriber in self._subscribers['duplicate_ticked'] if outputs else ():
                subscriber(robot, inputs)
            return
        if inputs.commands or robot.journal.accepted:
            accepted, robot.journal.accepted = robot.journal.accepted, []
            for subscriber in self._subscribers['handled_commands']:
                subscriber(robot, inputs, outputs, accepted)
        if outputs is not None:
            for subscriber in self._subscribers['ticked']:
                subscriber(robot, inputs, outputs)

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Pass on that the world has moved."""
        for subscriber in self._subscribers['moved']:
            subscriber(happenings)

    def stepped(self) -> None:
        """Pass on the end of a step."""
        for subscriber in self._subscribers['stepped']:
            subscriber()

    def finished(self) -> None:
        """Pass on the end of a scenario."""
        for subscriber in self._subscribers['finished']:
            subscriber()
