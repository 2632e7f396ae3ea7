# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The data recorded during a demo run. Times are on the machine's steady clock [s]."""

from collections import Counter
from dataclasses import dataclass, field
from typing import Dict, List, Optional, Set, Tuple

from robot_swarm_orch.evaluation.demo.history import History
from robot_swarm_orch.evaluation.demo.observation import Observation
from robot_swarm_orch.evaluation.demo.options import DemoOptions
from robot_swarm_orch.evaluation.demo.orders import OrderDesk
from robot_swarm_orch.evaluation.demo.timeline import Fault, Timeline
from robot_swarm_orch.operations.bringup.supervisor import Usage
from robot_swarm_orch.util.metrics import Metrics


@dataclass
class SaidAgain:
    """
    Words of coordinators that were said a second time, late, and what became of them.

    sent: how many, by kind (raft, lease, authority, command). overtaken: those that the robots
    had certainly heard something newer than. answers: what robots answered to the commands.
    carried_out: commands that a robot accepted only now, each in words.
    """

    sent: Counter = field(default_factory=Counter)
    overtaken: Counter = field(default_factory=Counter)
    late_s: Tuple[float, float] = (0.0, 0.0)  # the least and the most
    terms: Set[int] = field(default_factory=set)
    answers: Counter = field(default_factory=Counter)
    carried_out: List[str] = field(default_factory=list)
    done_s: Optional[float] = None  # when the last one was said


@dataclass
class FaultRecord:
    """What was done to the fleet, when, and what was seen of the victims afterwards."""

    fault: Fault
    victims: tuple  # processes, the leader first
    begun_s: float
    ended_s: Optional[float] = None
    led: bool = True  # whether the leader was among the victims
    by_hand: bool = False  # somebody wished for it or did it, not the schedule
    struck: bool = False  # somebody did it without the demo
    term: int = 0  # the newest one when it began
    successor: str = ''  # the process that took the place of a victim that died for good
    group_changed_s: Optional[float] = None  # the operator's commands were carried out
    exit_status: Optional[int] = None  # of a process that was asked to end
    behind: Optional[int] = None  # commit index that a restarted coordinator has to reach
    caught_up_s: Optional[float] = None
    stepped_down_s: Optional[float] = None  # a frozen leader said that it leads no more
    said: Optional[SaidAgain] = None
    refused_before: Dict[str, int] = field(default_factory=dict)
    refused: Optional[Dict[str, int]] = None  # by reason, since the words were said


@dataclass
class Evidence:
    """Everything that the report is made of."""

    options: DemoOptions
    timeline: Timeline
    observation: Observation
    desk: OrderDesk
    bound_s: float
    start_s: float = 0.0
    end_s: float = 0.0
    real_s: float = 0.0  # real time from start to end, without pauses
    cpu_s: float = 0.0  # of all processes in that time
    faults: List[FaultRecord] = field(default_factory=list)
    steady_metrics: Dict[str, Metrics] = field(default_factory=dict)  # 'begin' and 'end'
    viewers_s: Optional[float] = None  # when viewers of the page came
    before_viewers: Metrics = field(default_factory=Metrics)
    usage: Dict[str, Usage] = field(default_factory=dict)
    stolen_ratio: Optional[float] = None  # of the cores' time, what a virtual machine's host took
    idle_cores: Optional[float] = None  # that nobody used meanwhile
    vouched: Optional[Set[str]] = None  # open orders that the leader named when asked at the end
    counted: Optional[int] = None  # orders that the leader knew of before it was asked
    history: Optional[History] = None  # of the orders, in the coordinators' event logs
    forced: List[str] = field(default_factory=list)  # processes that only SIGKILL stopped
    segments_left: List[str] = field(default_factory=list)
    trouble: List[str] = field(default_factory=list)  # what went wrong on the way

    @property
    def steady(self) -> Optional[Tuple[float, float]]:
        """Return the steady state [s from the start], None if somebody broke in on it."""
        steady = self.timeline.steady
        if steady is not None and any(record.by_hand and record.fault.at_s < steady[1]
                                      for record in self.faults):
            return None
        return steady
