# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The site versions known to a robot, and when it switches to the next one.

`site/versions.py` says why robots that keep to different versions do not touch. What it asks of a
robot: it goes over only while its body, and all of its way up to where it can stop, is on streets
that both versions have, and while it holds what the next one locks there.
"""

from typing import Callable, NamedTuple, Optional

from robot_swarm_orch.domain.robot_reasons import JoinCondition
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.versions import Drawing, forget_drawings, site_of, SiteWord, Ways
from robot_swarm_orch.types import Grant, Mode
from robot_swarm_orch.util.background_jobs import BackgroundJobs, Job


class SiteVersion(NamedTuple):
    """A version of the site, with the planner for it."""

    site: Site
    planner: Planner


class VersionCache(NamedTuple):
    """The version in force, and the one to go over to, if there is one."""

    now: SiteVersion
    coming: Optional[SiteVersion] = None
    number: int = 0  # of `now`

    def is_too_old_for(self, grant: Grant) -> bool:
        """Return whether a robot must load a later version before it joins with this grant."""
        condition = JoinCondition.read(grant.reason)
        return (condition.code is JoinCondition.SITE_VERSION
                and self.number < condition.args['number'])

    def next_for(self, site: Site, mode: Mode,
                 may_go_over: Callable[[Site], bool]) -> Optional[SiteVersion]:
        """
        Return what a robot that goes by a site is to go by from now on, None if by the same.

        Who joins takes the version in force, whatever it knew, as another boot: the coordinators
        may still hear by which version the former one was to drive. may_go_over(site): whether all
        that the robot needs is in both versions.
        """
        now, coming = self.now, self.coming
        if mode == Mode.JOINING:
            return now if site is not now.site else None
        if mode != Mode.AUTOMATIC or site.hash != now.site.hash:
            return None
        if coming is not None and site is coming.site:
            return None
        if site is not now.site:
            return now  # the same version, of which all may be driven by now
        return coming if coming is not None and may_go_over(coming.site) else None


class SiteVersions:
    """What one process of robots knows of the site; its robots share it."""

    def __init__(self, chart: SiteVersion, make_planner: Callable[[Site], Planner],
                 workshop: Optional[BackgroundJobs] = None):
        """Begin with the site that the process was given."""
        self.charts = VersionCache(chart)
        self._make_planner, self._workshop = make_planner, workshop or BackgroundJobs()
        self._known = {(chart.site.hash, b'', Ways.NEW): chart}
        self._heard = (0, chart.site.hash, 0)
        self._job: Optional[Job] = None

    def hear(self, word: SiteWord) -> None:
        """Take in the fleet's word; what it says is worked out beside the robots' ticks."""
        if (word.number, word.hash, word.coming_hash) != self._heard:
            self._heard = word.number, word.hash, word.coming_hash
            self._job = self._workshop.start(lambda: self.charts_of(word))

    def look(self) -> VersionCache:
        """Return the charts to go by now."""
        if self._job is not None and self._job.is_ready():
            self.charts = self._job.result()
            self._known = {key: chart for key, chart in self._known.items()
                           if chart in self.charts}
            self._job = None
            if self.charts.coming is None:
                forget_drawings()
        return self.charts

    def charts_of(self, word: SiteWord) -> VersionCache:
        """Return the charts of a word, each made once."""
        return VersionCache(self._chart(word.hash, word.now, word.before, Ways.NEW),
                            None if word.coming is None else
                            self._chart(word.coming_hash, word.coming, word.now, Ways.SHARED),
                            word.number)

    def _chart(self, site_hash: int, drawing: Drawing, before: Optional[Drawing],
               ways: Ways) -> SiteVersion:
        # Versions that differ only in rules, such as speed limits, can have the same hash.
        key = site_hash, b'' if before is None else drawing.text, ways
        if key not in self._known:
            site = site_of(drawing, before, ways)
            self._known[key] = SiteVersion(site, self._make_planner(site))
        return self._known[key]
