# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Explains why a robot or an order is waiting, without blocking the caller.

`swarm why` listens, then speaks. Here a lookout listens for as long as somebody asks now and then,
and questions are answered a step at a time, as soon as enough was heard.
"""

from typing import Any, Callable, Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.nodes.client.lookout import Lookout
from robot_swarm_orch.nodes.client.stall_listener import StallListener
from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.why import Answer, explain, explain_stalls

# So long the fleet is heard before the first answer, and so long a limiter may take to speak [s].
LISTEN_S, PATIENCE_S = 2.0, 1.5
ASK_AGAIN_S = 0.5
LINGER_S = 30.0


class Question(NamedTuple):
    """What is asked about: a robot, or else an order."""

    robot: str
    order_id: str
    asked_s: float


class OnDemand:
    """Answers questions in the thread that turns it, with a listener that lingers after them."""

    def __init__(self, make: Callable[[], Any]):
        """Listen to nobody yet; `make` returns a new listener."""
        self._make = make
        self._listener: Any = None
        self._questions: Dict[int, Question] = {}
        self._opened_s = self._wanted_s = self._said_s = 0.0

    def ask(self, number: int, robot: str, order_id: str, now_s: float) -> None:
        """Take a question in; `turn` gives its number back with the answer."""
        self._questions[number] = Question(robot, order_id, now_s)

    @property
    def is_idle(self) -> bool:
        """Return whether it is subscribed to nothing and has no question to answer."""
        return self._listener is None and not self._questions

    def turn(self, now_s: float) -> List[Tuple[int, Answer]]:
        """Listen; return the number and the answer of each question that can be answered."""
        if self._questions:
            self._wanted_s = now_s
            if self._listener is None:
                self._listener, self._opened_s = self._make(), now_s
        elif now_s > self._wanted_s + LINGER_S:
            self.close()
        if self._listener is not None:
            self._listener.look()
        answers = self._answers(self._listener, now_s) if self._questions else []
        for number, _ in answers:
            del self._questions[number]
        return answers

    def close(self) -> None:
        """Listen no more."""
        if self._listener is not None:
            self._listener.close()
            self._listener = None

    def _answers(self, listener: Any, now_s: float) -> List[Tuple[int, Answer]]:
        raise NotImplementedError


class StallExplainer(OnDemand):
    """Answers questions about the whole fleet."""

    def _answers(self, listener: StallListener, now_s: float) -> List[Tuple[int, Answer]]:
        waits = listener.waits()
        if waits is None and now_s <= self._opened_s + LISTEN_S:
            return []
        answer = explain_stalls(waits, listener.offline_coordinators(), listener.internal_errors(),
                                listener.words())
        return [(number, answer) for number in self._questions]


class Explainer(OnDemand):
    """Answers questions about a robot or an order."""

    def _answers(self, listener: Lookout, now_s: float) -> List[Tuple[int, Answer]]:
        if not (listener.is_complete() or listener.listens_s() > LISTEN_S):
            return []
        self._ask_leader(listener, now_s)
        picture = listener.picture()
        return [(number, answer) for number, question in self._questions.items()
                if (answer := self._answer(listener, picture, question, now_s)) is not None]

    def _ask_leader(self, lookout: Lookout, now_s: float) -> None:
        """Ask the leader about orders, now and then."""
        orders = {question.order_id for question in self._questions.values() if question.order_id}
        if orders and now_s >= self._said_s + ASK_AGAIN_S:
            self._said_s = now_s
            for order_id in orders:
                lookout.question(order_id)

    def _answer(self, lookout: Lookout, picture: Picture, question: Question,
                now_s: float) -> Optional[Answer]:
        """Return the answer, None while more may be heard of it."""
        waits = now_s < question.asked_s + PATIENCE_S
        if question.order_id:
            if question.order_id not in picture.statuses and waits:
                return None
            answer = explain_order(picture, question.order_id)
        else:
            answer = explain(picture, question.robot)
        lookout.follow(answer.unheard)
        return None if answer.unheard and waits else answer
