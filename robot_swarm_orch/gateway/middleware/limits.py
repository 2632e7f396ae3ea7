# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How often and how much at once: token buckets and counts; times are [s, steady clock]."""

from math import inf

from robot_swarm_orch.util.bounded_dict import BoundedDict


class Buckets:
    """
    A token bucket for each client, of the clients that were seen last.

    A client that was forgotten starts with a full bucket, as one that rested does; so only as many
    are remembered as could be empty at once.
    """

    def __init__(self, rate_per_s: float, burst: int, clients_max: int = 10_000):
        """Let each client do `burst` things at once and `rate_per_s` over time."""
        self._rate, self._burst = rate_per_s, float(burst)
        self._levels = BoundedDict(clients_max)  # client -> (tokens, as of [s])

    def wait_s(self, now_s: float, client: str, cost: float = 1.0) -> float:
        """Take a token: return 0 if there was one, else when there will be one [s]."""
        level, as_of_s = self._levels.pop(client, (self._burst, now_s))
        level = min(self._burst, level + self._rate * max(0.0, now_s - as_of_s))
        is_free = level >= cost
        self._levels[client] = (level - cost if is_free else level), now_s
        return 0.0 if is_free else (cost - level) / self._rate

    def refund(self, client: str) -> None:
        """Give back the token that a client has just taken."""
        if client in self._levels:
            level, as_of_s = self._levels[client]
            self._levels[client] = min(self._burst, level + 1.0), as_of_s


class Slots:
    """How many things each client, and all together, have under way."""

    def __init__(self, each_max: int, all_max: float = inf):
        """Allow so many of one client, and so many of all."""
        self._each_max, self._all_max = each_max, all_max
        self._taken, self.total = {}, 0

    def take(self, client: str, count: int = 1) -> bool:
        """Take slots, to be given back; False if there are not so many."""
        taken = self._taken.get(client, 0)
        if taken + count > self._each_max or self.total + count > self._all_max:
            return False
        self._taken[client] = taken + count
        self.total += count
        return True

    def give_back(self, client: str, count: int = 1) -> None:
        """Give slots back."""
        left = self._taken[client] - count
        self.total -= count
        if left:
            self._taken[client] = left
        else:
            del self._taken[client]
