# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Explains why a robot or an order is waiting, without blocking the caller.

`swarm why` listens, then speaks. Here a lookout listens for as long as somebody asks now and then,
and questions are answered a step at a time, as soon as enough was heard.
"""

from typing import Callable, Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.insight.orders import explain_order
from robot_swarm_orch.insight.picture import Picture
from robot_swarm_orch.insight.why import Answer, explain, explain_stalls
from robot_swarm_orch.nodes.client.lookout import Lookout
from robot_swarm_orch.nodes.client.stall_listener import StallListener

# So long the fleet is heard before the first answer, and so long a limiter may take to speak [s].
LISTEN_S, PATIENCE_S = 2.0, 1.5
ASK_AGAIN_S = 0.5
LINGER_S = 30.0


class Question(NamedTuple):
    """What is asked about: a robot, or else an order."""

    robot: str
    order_id: str
    asked_s: float


class StallExplainer:
    """Answers questions about the whole fleet; `make` returns a new listener."""

    def __init__(self, make: Callable[[], StallListener]):
        """Listen to nobody yet."""
        self._make = make
        self._listener: Optional[StallListener] = None
        self._numbers: List[int] = []
        self._opened_s = self._wanted_s = 0.0

    def ask(self, number: int, now_s: float) -> None:
        """Take a question in; `turn` gives its number back with the answer."""
        self._numbers.append(number)
        self._wanted_s = now_s
        if self._listener is None:
            self._listener, self._opened_s = self._make(), now_s

    @property
    def is_idle(self) -> bool:
        """Return whether it is subscribed to nothing."""
        return self._listener is None

    def turn(self, now_s: float) -> List[Tuple[int, Answer]]:
        """Listen; return the number and the answer of each question that can be answered."""
        if not self._numbers and now_s > self._wanted_s + LINGER_S:
            self.close()
        if self._listener is None:
            return []
        self._listener.look()
        waits = self._listener.waits() if self._numbers else None
        if not self._numbers or waits is None and now_s <= self._opened_s + LISTEN_S:
            return []
        answer = explain_stalls(waits, self._listener.offline_coordinators())
        numbers, self._numbers = self._numbers, []
        return [(number, answer) for number in numbers]

    def close(self) -> None:
        """Listen no more."""
        if self._listener is not None:
            self._listener.close()
            self._listener = None


class Explainer:
    """Answers questions in the thread that turns it; `make` returns a new lookout."""

    def __init__(self, make: Callable[[], Lookout]):
        """Listen to nobody yet."""
        self._make = make
        self._lookout: Optional[Lookout] = None
        self._questions: Dict[int, Question] = {}
        self._wanted_s = self._said_s = 0.0

    def ask(self, number: int, robot: str, order_id: str, now_s: float) -> None:
        """Take a question in; `turn` gives its number back with the answer."""
        self._questions[number] = Question(robot, order_id, now_s)

    @property
    def is_idle(self) -> bool:
        """Return whether it is subscribed to nothing and has no question to answer."""
        return self._lookout is None and not self._questions

    def turn(self, now_s: float) -> List[Tuple[int, Answer]]:
        """Listen; return the number and the answer of each question that can be answered."""
        if self._questions:
            self._wanted_s = now_s
            if self._lookout is None:
                self._lookout = self._make()
        elif self._lookout is not None and now_s > self._wanted_s + LINGER_S:
            self.close()
        if self._lookout is None:
            return []
        self._lookout.look()
        if not self._questions or not (
                self._lookout.is_complete() or self._lookout.listens_s() > LISTEN_S):
            return []
        self._ask_leader(self._lookout, now_s)
        picture = self._lookout.picture()
        answers = [(number, self._answer(self._lookout, picture, question, now_s))
                   for number, question in self._questions.items()]
        told = [(number, answer) for number, answer in answers if answer is not None]
        for number, _ in told:
            del self._questions[number]
        return told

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

    def close(self) -> None:
        """Listen no more."""
        if self._lookout is not None:
            self._lookout.close()
            self._lookout = None
