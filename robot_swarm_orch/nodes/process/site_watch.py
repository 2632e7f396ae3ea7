# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Follows the fleet's active site, for processes that display or simulate it."""

from concurrent.futures import ThreadPoolExecutor
from functools import lru_cache
from typing import Any, Callable, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.network.client.site_news import is_news
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.operations.bringup.site_worker_protocol import why_not_change
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.versions import site_of, SiteWord
from robot_swarm_orch.util.background_jobs import BackgroundJobs, Job
from robot_swarm_orch.util.precedence import switch_threads_quickly

_PERIOD_S = 0.5


def workshop() -> BackgroundJobs:
    """Return a workshop with threads of its own, which end with the process."""
    switch_threads_quickly()
    return BackgroundJobs(ThreadPoolExecutor(1, 'workshop').submit,
                          BackgroundJobs(ThreadPoolExecutor(1, 'screening').submit),
                          lru_cache(maxsize=1)(why_not_change))  # clients repeat a slow request


class SiteWatch:
    """Says when the fleet has gone over to another version of its site, once that is made."""

    def __init__(self, endpoints: Endpoints, node: Node, wire: Wire, site: Site,
                 prepare: Callable[[Site], Any] = lambda site: site):
        """Start with the site that the process has; `prepare` runs in the background too."""
        self._prepare = prepare
        self._inbox = endpoints.inbox(node, topics.SITE)
        self._wire, self._workshop, self._due_s = wire, workshop(), 0.0
        self._hash, self._text = site.hash, site.source
        self._coming: Optional[Tuple[SiteWord, Job]] = None  # whose site is being built
        self.word: Optional[SiteWord] = None  # the newest; other threads may look at it

    def go_back(self, site: Site) -> None:
        """Note that the process has that site again, as after a reset of a simulation."""
        self._hash, self._text, self._coming, self.word = site.hash, site.source, None, None

    def look(self, now_s: float) -> Any:
        """Return what `prepare` made of the fleet's site if that has changed, else None."""
        if now_s >= self._due_s:
            self._due_s = now_s + _PERIOD_S
            self.word = self._wire.hear_newest(self._wire.read_site, self._inbox) or self.word
        word = self.word
        if word is not None and self._coming is None and is_news(word, self._hash, self._text):
            # One at a time: versions that pass meanwhile are skipped.
            self._coming = word, self._workshop.start(
                lambda: self._prepare(site_of(word.now, word.before)))
        if self._coming is None or not self._coming[1].is_ready():
            return None
        coming, job = self._coming
        self._hash, self._text, self._coming = coming.hash, coming.now.text, None
        return job.result()
