# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The processes of a simulated fleet: programs that can be killed, frozen and given wrong clocks.

What is lost when a program dies is in the program (`Replica`, `RobotAgent`); what survives is
here: disk, journal, the words that wait for a frozen process, the clock of its machine.
"""

from math import copysign, inf
from typing import Any, Iterable, Iterator, List, Optional

from robot_swarm_orch.edge.agent import phases_of
from robot_swarm_orch.edge.journal import Accepted, MemoryJournal
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.program import RobotProgram
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.operations.recorder.flight_recorder import FlightRecorder, Recording
from robot_swarm_orch.raft import FileStore, MemoryStore
from robot_swarm_orch.sim.disk import SimDisk
from robot_swarm_orch.sim.process_delays import Delays, TickPoint
from robot_swarm_orch.sim.range_input import SimulatedRangeInput
from robot_swarm_orch.sim.steady_ticks import is_steady
from robot_swarm_orch.types import Motion, Scan, STANDSTILL


class Crash(Exception):
    """The program dies here, in the midst of a write: thrown by a journal that was told to."""


class Clock:
    """A steady clock: it never jumps, but it runs a little fast or slow, and starts anywhere."""

    __slots__ = ('drift', '_true_s', '_reads_s')

    def __init__(self, true_s: float = 0.0, reads_s: float = 0.0, drift: float = 0.0):
        """Read `reads_s` at the true time `true_s`; `drift` is the share by which it is fast."""
        self._true_s, self._reads_s, self.drift = true_s, reads_s, drift

    def at(self, true_s: float) -> float:
        """Return what the clock reads at a true time."""
        return self._reads_s + (true_s - self._true_s) * (1.0 + self.drift)

    def set_drift(self, true_s: float, drift: float) -> None:
        """Go on from here at another rate."""
        self._reads_s, self._true_s, self.drift = self.at(true_s), true_s, drift


class MortalJournal(MemoryJournal):
    """A robot's journal that can kill its program at a write, and shows what was accepted."""

    def __init__(self):
        """Start empty."""
        super().__init__()
        self.armed = ''
        self.accepted = []  # (record, the state before it), since somebody last looked

    def write(self, record):
        """Write, or die before or after it."""
        armed, self.armed = self.armed, ''
        if armed == 'before':
            raise Crash('before a write')
        if isinstance(record, Accepted):
            self.accepted.append((record, self.load()))
        super().write(record)
        if armed:
            raise Crash('after a write')


class SimFrontDesk:
    """
    The calls that wait at one coordinator for an answer.

    `nodes/coordinator/front_desk.py` keeps them where the processes are real.
    Only the leader takes calls. A call is answered by the first status of its order that the
    coordinator gives afterwards.
    """

    def __init__(self):
        """Start with nobody waiting."""
        self._waiting = {}  # order id -> numbers of calls

    def call(self, replica, now_s, number, order) -> None:
        """Take a call in, if this replica leads."""
        if replica.leads:
            self._waiting.setdefault(order.order_id, []).append(number)
            replica.submit(now_s, order)

    def answers(self, replica, statuses) -> list:
        """Return (number, status) for the calls that are decided; forget all when not leading."""
        if not self._waiting:
            return []
        decided = [(number, status) for status in statuses
                   for number in self._waiting.pop(status.order_id, ())]
        if not replica.leads:
            self._waiting.clear()
        return decided


class CoordinatorHost:
    """The machine of one coordinator."""

    def __init__(self, name: str, disk: Optional[SimDisk], clock: Clock):
        """Start with an idle machine and an empty disk; None: a memory that forgets nothing."""
        self.name, self.disk, self.clock = name, disk, clock
        self.desk = SimFrontDesk()
        self.inbox = []           # what arrived while the program was stopped
        self.frozen_until_s = -inf
        self.busy_until_s = -inf  # the program waits for its disk
        self.unsent = []          # outputs that wait for the disk, or for a frozen program
        self.joins = False        # the program starts as one that waits to be added
        self.ros_offset_s = 0.0   # the machine's ROS time less true time
        self.store = None
        self.has_news = True      # whether a message has arrived since its last tick
        self._last_index = 0      # of its log, before that tick

    def open_store(self):
        """Return the store for a program that starts; StorageError if the disk refuses."""
        if self.disk is not None:
            self.store = FileStore('/log', identity=self.name, disk=self.disk)
        elif self.store is None:
            self.store = MemoryStore()
        return self.store

    def stored(self) -> tuple:
        """Return what its store holds; after a disk error, that includes the save that failed."""
        return self.store._image.load()

    def is_stopped(self, now_s: float) -> bool:
        """Return whether the program can do nothing now."""
        return now_s < self.frozen_until_s or now_s < self.busy_until_s

    def skips_tick(self, last_index: int) -> bool:
        """Return whether nothing has arrived or been logged since a tick; never twice in a row."""
        skips = not self.has_news and last_index == self._last_index
        self.has_news, self._last_index = skips, last_index
        return skips

    def wait_for_disk(self, now_s: float) -> bool:
        """Return whether what the program just did on its disk takes time, and let it wait."""
        cost_s = 0.0 if self.disk is None else self.disk.take_cost_s()
        if cost_s:
            self.busy_until_s = now_s + cost_s
        return cost_s > 0.0

    def lose_program(self, rng=None) -> None:
        """Forget what dies with the program; with a generator, the power went off too."""
        self.desk = SimFrontDesk()
        self.inbox, self.unsent = [], []
        self.frozen_until_s = self.busy_until_s = -inf
        if self.disk is not None:
            if rng is None:
                self.disk.kill()
            else:
                self.disk.crash(rng)


class SimRobot:
    """One robot: its program, what has arrived for it, its journal, its clocks, its sensors."""

    def __init__(self, name: str, index: int, agent, journal, clock: Clock):
        """Start a program; `index` is the robot's place in the world's arrays."""
        self.name, self.index = name, index
        self.program = RobotProgram(agent)
        self.hardware: Any = None    # what its program moves and reads
        self.agent, self.journal, self.clock = agent, journal, clock
        self.boots = 1
        self.grants, self.leases, self.commands, self.stops = [], [], [], []
        self.words = []              # of robots in free zones
        self.view = self.call = None
        self.site: Any = None
        self.report: Any = None
        self.reports = 0
        self.outputs: Any = None
        self.asked = None            # what the motion driver asked for in the last tick
        self.still_since_s = 0.0
        self.frozen_until_s = -inf
        self.delays: Optional[Delays] = None  # None: the process is never late within a tick
        self.suspended: Optional[Iterator[Optional[TickPoint]]] = None  # the rest of a tick
        self.missed_tick = False     # its timer fired while it was suspended
        self.ros_offset_s = 0.0      # the machine's ROS time less true time ...
        self.stamp_offset_s = 0.0    # ... as the stamps of the sensors have it
        self.odometry_until_s = -inf  # until then the newest odometry is the kept one
        self.scan_until_s = -inf
        self.refuses_until_s = -inf  # until then most of its odometry makes no sense
        self.other_base_m = 0.0      # so far ahead another base speaks on its odometry; 0: none
        self.scan: Optional[Scan] = None
        self.range_input: Optional[SimulatedRangeInput] = None  # None: an ideal lidar, or none
        self._steady_with = None     # its load reading, if its last tick was steady
        self._skips_left = 0
        self.has_told = False        # whether the base was told anything in the last tick
        self.recorder: Optional[FlightRecorder] = None
        self.recordings: List[Recording] = []

    def record(self) -> FlightRecorder:
        """Give its current program a flight recorder, which fills `recordings`."""
        self.recorder = FlightRecorder(self.agent, self.journal)
        return self.recorder

    def phases(self, inputs: Inputs) -> Iterable[Optional[Outputs]]:
        """Return the parts of the next tick of its agent."""
        if self.recorder is None:
            return phases_of(self.agent, inputs)
        if recording := self.recorder.between_ticks(inputs.now_s):
            self.recordings.append(recording)
        return self.recorder.phases(inputs)

    def arrive(self, kind: str, item) -> None:
        """Keep a word until the next tick; of those that tell all of something the newest one."""
        if kind in ('view', 'call', 'site'):
            setattr(self, kind, item)
        else:
            getattr(self, kind).append(item)

    def note_steady(self, inputs: Inputs, outputs: Outputs, skips: int) -> None:
        """Allow so many skipped ticks if they would only repeat this one (`steady_ticks.py`)."""
        self._steady_with = inputs.load if is_steady(self.agent, inputs, outputs) else None
        self._skips_left = skips

    def skips_tick(self) -> bool:
        """Return whether one more tick may be left out, since nothing is new."""
        self._skips_left -= 1
        return (self._skips_left >= 0 and self._steady_with is not None
                and self._steady_with == self.hardware.load()
                and not (self.grants or self.commands or self.stops or self.call or self.site))

    def note_free_zone(self, motion: Motion) -> None:
        """No driver asks in a pass, a narrow lane, or a free zone, where any speed may be used."""
        if self.agent.where.is_passing or self.agent.situation.steers_freely:
            wanted, gear = self.agent.situation.wanted, self.agent.gear
            self.asked = wanted if gear is None else gear.out(wanted)
        elif self.asked is None and self.agent.where.zone() is not None:
            safety = self.agent.safety
            self.asked = STANDSTILL if safety.stopped else Motion(
                safety.speed_limit_mps,
                copysign(self.agent.config.yaw_rate_radps, motion.yaw_rate_radps))

    def note_plugin(self, motion: Motion) -> None:
        """Take the limiter's speed as the request: a plugin is asked only after the limiter."""
        safety = self.agent.safety
        self.asked = STANDSTILL if safety.stopped else Motion(
            copysign(safety.speed_limit_mps, motion.speed_mps),
            copysign(self.agent.config.yaw_rate_radps, motion.yaw_rate_radps))

    def hear(self) -> list:
        """Return the words of robots in free zones that have arrived, and forget them."""
        words, self.words = self.words, []
        return words

    def take(self) -> dict:
        """Return what has arrived, as keywords of `Inputs`, and forget it."""
        taken = {'grants': tuple(self.grants), 'leases': tuple(self.leases),
                 'commands': tuple(self.commands), 'stops': tuple(self.stops), 'view': self.view,
                 'call': self.call}
        self.grants, self.leases, self.commands, self.stops = [], [], [], []
        self.view = self.call = None
        return taken


class Wired:
    """Base, battery and payload device of a robot whose computer is on it."""

    def __init__(self, world, index: int):
        """Belong to a robot of a world."""
        self._world, self._index = world, index

    def load(self):
        """Return what the payload device says."""
        return self._world.load(self._index)

    def battery(self) -> float:
        """Return how full the battery is, 0 to 1."""
        return self._world.battery.item(self._index)

    def command(self, motion) -> None:
        """Tell the base to move."""
        self._world.command(self._index, motion)

    def request(self, request) -> None:
        """Ask the payload device for something."""
        self._world.request_load(self._index, request)


class OverheardDriver:
    """Passes on to a motion driver and remembers what it asked for (`edge/plugins.py`)."""

    def __init__(self, robot: SimRobot):
        """Listen in on the driver of a robot's agent."""
        self._robot = robot
        self._inner = self.__wrapped__ = robot.agent.driver
        self.keeps_orientation = getattr(self._inner, 'keeps_orientation', False)
        robot.agent.driver = self

    def progress(self, body, base):
        """Pass on."""
        return self._inner.progress(body, base)

    def drive(self, body, base, speed_limit_mps):
        """Pass on, and remember the answer."""
        asked, gear = self._inner.drive(body, base, speed_limit_mps), self._robot.agent.gear
        self._robot.asked = asked if gear is None else gear.out(asked)
        return asked


__getattr__ = old_names(__name__)
