# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses what verification adds to a scenario: `actors`, `faults` and `checks`."""

from dataclasses import replace
from math import inf
from typing import Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.actors import workers
from robot_swarm_orch.sim.actors.cast import ActorSetup, ClientSetup
from robot_swarm_orch.sim.engine.options import STEP_S
from robot_swarm_orch.sim.injection.catalog import DRAWN
from robot_swarm_orch.sim.injection.ranges import FaultRanges
from robot_swarm_orch.sim.injection.restore_faults import RESTORING
from robot_swarm_orch.sim.scenarios.model import Script
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.sections import parameter_names, Section, shown

CHECKS = ('liveness', 'features', 'breakdowns', 'overshoot', 'restores')
RANGE_KEYS = ('loss_ratio', 'duplicate_ratio', 'delay_s', 'hold_s', 'jump_s')
"""The ranges from which faults draw while they are injected."""


def with_verification(top: Section, site: Site, script: Script) -> Script:
    """Return a script with the three keys."""
    faults = top.section('faults', ('end_s', *RANGE_KEYS))
    with faults.locating():
        ranges = replace(FaultRanges(), **{key: _range(faults, key)  # type: ignore[arg-type]
                                           for key in RANGE_KEYS if key in faults})
    checks = frozenset(top.known(name, CHECKS, 'set of checks') for name in top.texts('checks'))
    script = replace(
        script, checks=checks, actors=_actors(top), fault_ranges=ranges,
        faults_end_s=faults.number('end_s', 0.0) if 'end_s' in faults else inf)
    _check_needs(top, site, script)
    return script


def _range(faults: Section, key: str) -> Tuple[float, float]:
    value = faults.values[key]
    if not (isinstance(value, list) and len(value) == 2
            and all(type(end) in (int, float) for end in value)):
        raise ConfigError(f'{key} is {shown(value)}: it must be [least, most]')
    return float(value[0]), float(value[1])


def _actors(top: Section) -> ActorSetup:
    given = top.section('actors', parameter_names(ActorSetup()))
    clients = given.section('clients', parameter_names(ClientSetup())).applied_to(ClientSetup())
    stops_from_s, clean_up_from_s = (given.number(key, 0.0) if key in given else None
                                     for key in ('stops_from_s', 'clean_up_from_s'))
    return ActorSetup(clients if 'clients' in given else None, stops_from_s,
                      given.flag('workers'), given.flag('plugins'), clean_up_from_s,
                      given.flag('checks_attention'), given.flag('restarts_on_request'))


def _check_needs(top: Section, site: Site, script: Script) -> None:
    """Reject actors and faults that lack what they work with."""
    actors, pallets = script.actors, script.options.pallets
    for event in script.events:
        if event.fault and event.at_s > script.faults_end_s + STEP_S:
            raise top.error(f'inject: {event.target} comes at {event.at_s:g} s, after all faults '
                            f'have ended: raise end_s, which is {script.faults_end_s:g}')
        if event.fault and DRAWN[event.fault.kind].needs_clients and actors.clients is None:
            raise top.error(f'inject: {event.target} needs random clients: add `actors: '
                            f'{{clients: {{}}}}`, or use the event `{event.target}`')
    injected = {event.fault.kind for event in script.events if event.fault}
    if 'back_up' in injected and not injected.isdisjoint(RESTORING) and (
            actors.clients or script.options.relays):
        raise top.error('a restore cannot be simulated with relays or random clients: remove '
                        '`relays` and `clients`')
    needs = []
    if actors.clients or actors.stops_from_s is not None:
        needs += [(script.faults_end_s < inf, 'add `faults: {end_s: 30}`')]
    if actors.clients:
        needs += [
            (pallets is not None and pallets.restocks, 'add `pallets: {restocks: true}`'),
            (len(site.storage) > 1 and bool(site.stations),
             'give the site a station and two storage places'),
            (not script.orders, 'remove `orders`, because the clients order by themselves'),
            ('breakdowns' not in script.checks,
             'remove `checks: breakdowns`, because the clients need all faults to end')]
    if actors.workers:
        needs += [(actors.clients is not None, 'add `clients: {}` beside the workers'),
                  (workers.suits(site), f'add this to the site: {workers.SITE}')]
    if actors.clean_up_from_s is not None:
        needs += [(script.check_log, 'add `check_log: true`')]
    elif actors.checks_attention:
        needs += [(False, 'add `clean_up_from_s`, from which on the list is checked')]
    if unmet := [advice for is_met, advice in needs if not is_met]:
        raise top.error(f'these actors cannot run: {"; ".join(unmet)}')
    if 'breakdowns' in script.checks and any(one.order.legs for one in script.orders):
        raise top.error('`checks: breakdowns` is for single transports and drives: remove `legs`')
