# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Resend an idempotent request until it is answered, because messages can be lost.

Time comes in as a number [s, steady clock], randomness as a generator.
"""

from math import inf
from random import Random
from typing import Dict, Generic, Hashable, List, Optional, Tuple, TypeVar

Word = TypeVar('Word')


def pause_s(attempt: int, first_s: float, most_s: float, rng: Optional[Random] = None) -> float:
    """
    Return how long to wait after saying something, from attempt 0: twice as long each time.

    rng: draws the pause below that (full jitter), so that many clients do not speak at once. Half
    of `first_s` is the least, so that an answer on its way is waited for.
    """
    ceiling_s = min(most_s, first_s * 2.0 ** min(attempt, 32))
    return ceiling_s if rng is None else max(0.5 * first_s, rng.uniform(0.0, ceiling_s))


class Unanswered(Generic[Word]):
    """Words by the key of their answer, each said again and again until that comes."""

    def __init__(self, first_s: float, most_s: float = 0.0):
        """Start with nothing to say. first_s: the first pause; most_s: the longest, if longer."""
        self._pauses = first_s, max(first_s, most_s)
        self._words: Dict[Hashable, Tuple[Word, float, int]] = {}  # with when next, and attempt

    def add(self, key: Hashable, word: Word, now_s: float = -inf) -> None:
        """Let a word be said from now on."""
        self._words[key] = word, now_s, 0

    def due(self, now_s: float) -> List[Word]:
        """Return the words to say now, oldest first; whoever asks says them."""
        words = []
        for key, (word, due_s, attempt) in self._words.items():
            if due_s <= now_s:
                self._words[key] = word, now_s + pause_s(attempt, *self._pauses), attempt + 1
                words.append(word)
        return words

    def answered(self, key: Hashable) -> None:
        """Say a word no more, if it is one of these."""
        self._words.pop(key, None)

    def __len__(self) -> int:
        """Return how many wait for their answer."""
        return len(self._words)
