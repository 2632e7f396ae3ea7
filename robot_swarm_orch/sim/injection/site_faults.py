# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Changes of the site, and alarms, at any moment."""

from random import Random
from typing import Optional

from robot_swarm_orch.sim.injection.injector import Fault, Injector, SUPERVISOR_S
from robot_swarm_orch.sim.injection.kinds import drawn
from robot_swarm_orch.sim.injection.links import Links
from robot_swarm_orch.sim.injection.site_edits import SiteEdits
from robot_swarm_orch.site import written_out
from robot_swarm_orch.site.loading import content_of
from robot_swarm_orch.types import Alarm, AlarmEnd, SiteChange


class _Editor:
    """Each change builds on the one before. Places that orders use stay where they are."""

    def __init__(self, injector: Injector):
        self._injector = injector
        self._edits: Optional[SiteEdits] = None

    def change(self, rng: Random) -> str:
        console, site = self._injector.console, self._injector.fleet.site
        if console.leader() is None:
            return ''
        if self._edits is None:
            self._edits = SiteEdits(written_out(content_of(site)), rng,
                                    (*site.storage, *site.stations))
        edits = self._edits.change(rng.randint(1, 4), rng)
        console.send(SiteChange(self._edits.text))
        return '; '.join(filter(None, edits))


@drawn()
def change_site(injector: Injector, fault: Fault, rng: Random) -> str:
    """Switch the fleet to a site with up to four random edits."""
    return injector.part(_Editor).change(rng)


@drawn(lasts='spell_s', is_mixed=False)
def miss_site_change(injector: Injector, fault: Fault, rng: Random) -> str:
    """Change the site while a robot is killed, frozen or cut off, until it counts as lost."""
    fleet, robot = injector.fleet, injector.any_robot(rng)
    edits = injector.part(_Editor).change(rng)
    if not edits:
        return ''
    name, how = robot.name, rng.choice(('killed', 'frozen', 'cut off'))
    lasts_s = fleet.options.coordinator.robot_silent_s + fault.lasts_s
    if how == 'killed':
        fleet.kill_robot(name)
        injector.later(lasts_s, lambda: injector.restart_robot(name))
    elif how == 'frozen':
        robot.frozen_until_s = fleet.now_s + lasts_s
    else:
        pairs = [pair for host in sorted(fleet.hosts) for pair in ((host, name), (name, host))]
        injector.part(Links).cut((), pairs, lasts_s)
    return f'{name} is {how} for {lasts_s:.2f} s; {edits}'


class _AlarmEnd:
    """Ends the alarm, and repeats that until every coordinator knows."""

    def __init__(self, injector: Injector):
        self._injector = injector
        injector.at_healing.append(lambda: injector.later(SUPERVISOR_S, self))

    def __call__(self) -> None:
        replicas = self._injector.fleet.replicas.values()
        if not replicas or any(replica.state.alarms for replica in replicas):
            self._injector.console.send(AlarmEnd())
            self._injector.later(SUPERVISOR_S, self)


@drawn(lasts='spell_s', is_mixed=False)
def alarm(injector: Injector, fault: Fault, rng: Random) -> str:
    """Raise an alarm for the whole site."""
    if not injector.console.send(Alarm('the hall')):
        return ''
    injector.later(fault.lasts_s, injector.part(_AlarmEnd))
    return 'raised'
