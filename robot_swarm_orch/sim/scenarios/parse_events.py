# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the timed events of a scenario."""

from dataclasses import dataclass
from typing import Any, Dict, List, Optional, Tuple

from robot_swarm_orch.domain.command_descriptor import (
    Argument, Descriptor, Interface, Kind, PLACE_KINDS, ROBOT_KINDS)
from robot_swarm_orch.domain.operator_commands import (
    Blockage, generated_for, make_command, Pause, SlotWord)
from robot_swarm_orch.sim.scenarios.model import Command, Event, LEADER
from robot_swarm_orch.sim.scenarios.parse_fleet import FLEET
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import part_named, part_names, ways_in
from robot_swarm_orch.site.node_names import read_ways
from robot_swarm_orch.util.sections import Section

_DESCRIBED = {one.name: one for one in generated_for(Interface.SCENARIO)}
UNDONE_BY: Dict[str, str] = {
    'block': 'unblock', 'close': 'open', 'pause': 'resume',
    **{one.undoes: name for name, one in _DESCRIBED.items() if one.undoes},
    'fail': 'repair', 'kill': 'restart', 'disconnect': 'reconnect'}
ACTIONS = tuple(dict.fromkeys((*(action for pair in UNDONE_BY.items() for action in pair),
                               *_DESCRIBED, 'confirm', 'press', 'occupy', 'vacate',
                               'message_loss')))


def _form_of(action: str) -> object:
    """Return where the value of an action has names; see util/yaml_files.py."""
    if action not in _DESCRIBED:
        return None if action == 'message_loss' else str
    arguments = _DESCRIBED[action].arguments
    texts = {one.name: str for one in arguments if one.kind not in (Kind.NUMBER, Kind.FLAG)}
    return texts if len(arguments) != 1 else texts.get(arguments[0].name)


EVENT_FORM = {action: form for action in ACTIONS if (form := _form_of(action))}


@dataclass(frozen=True)
class Names:
    """What events and expectations may refer to."""

    site: Site
    robots: Tuple[str, ...]
    coordinators: Tuple[str, ...]
    orders: Dict[str, float]  # id -> time of submission


def parse_events(top: Section, names: Names, duration_s: float) -> Tuple[Event, ...]:
    """Return the events, sorted by time."""
    events = [_event(section, names, duration_s)
              for section in top.items('events', ('at_s', 'for_s', *ACTIONS))]
    return tuple(sorted(events, key=lambda event: event.at_s))


def _event(section: Section, names: Names, duration_s: float) -> Event:
    action = section.one_of(ACTIONS)
    at_s, until_s = section.moment('at_s', duration_s), None
    if 'for_s' in section:
        if action not in (*UNDONE_BY, 'message_loss'):
            raise section.error(f'{action} cannot be undone: remove for_s')
        until_s = at_s + section.number('for_s', 0.0, 0.01)
    target, command = _target(section, action, names)
    if action == 'cancel' and at_s < names.orders[target]:
        raise section.error(f'{target} is not submitted until {names.orders[target]:g} s: cancel '
                            'it later')
    return Event(at_s, until_s, action, target, command)


def _target(section: Section, action: str, names: Names) -> Tuple[str, Optional[Command]]:
    """Return the checked value of an action's key, and the operator command if it is one."""
    site, begins = names.site, action in UNDONE_BY
    if action in ('block', 'unblock'):
        return ', '.join(section.texts(action)), _blockage(section, action, site)
    if action in ('close', 'open'):
        name = _area(section, section.text(action), site, [], 'area or aisle')
        area = part_named(name, site)
        lanes = ways_in(site, area.nodes) if area else ()
        if not lanes:
            raise section.error(f'{name} covers the whole site: pause the fleet instead')
        return name, Blockage((), lanes, begins)
    if action in ('pause', 'resume'):
        name = _area(section, section.text(action), site, [FLEET, *names.robots], 'robot or area')
        return name, (Pause(name, '', begins) if name in names.robots
                      else Pause('', '' if name == FLEET else name, begins))
    if action in _DESCRIBED:
        return _described(section, _DESCRIBED[action], names)
    if action == 'confirm':
        return section.name(action, names.orders, 'order'), None
    if action == 'press':
        return section.name(action, site.buttons, 'button'), None
    if action in ('occupy', 'vacate'):
        name = section.name(action, site.storage, 'storage place')
        return name, SlotWord(name, action == 'occupy')
    if action in ('fail', 'repair'):
        devices = [*(one.name for one in site.devices), *(one.name for one in site.handovers)]
        return section.name(action, [*devices, *site.chargers, *site.docks],
                            'device or charger'), None
    if action == 'message_loss':
        return repr(section.number(action, 0.0, 0.0, 1.0)), None
    return section.name(action, [LEADER, *names.coordinators, *names.robots],
                        'robot or coordinator'), None


def _described(section: Section, descriptor: Descriptor, names: Names) -> Tuple[str, Command]:
    """Return target and command of `NAME: VALUE` or, for several, `NAME: {ARGUMENT: VALUE}`."""
    name, arguments = descriptor.name, descriptor.arguments
    if len(arguments) == 1:
        values = {arguments[0].name: _argument(section, name, descriptor, arguments[0], names)}
    else:
        given = section.section(name, [one.name for one in arguments])
        values = {one.name: _argument(given, one.name, descriptor, one, names) for one in arguments
                  if one.name in given or not descriptor.is_optional(one)}
    return descriptor.target_in(values) or FLEET, make_command(name, **values)


def _argument(section: Section, key: str, descriptor: Descriptor, argument: Argument,
              names: Names) -> object:
    kind, site = argument.kind, names.site
    if kind in ROBOT_KINDS:
        return section.name(key, names.robots, 'robot')
    if kind in PLACE_KINDS:
        return section.name(key, site.places, 'place')
    if kind is Kind.ORDER:
        return section.name(key, names.orders, 'order')
    if kind is Kind.AREA:
        return _area(section, section.text(key), site, [], 'area or aisle')
    if kind is Kind.NUMBER:
        read: Any = section.integer if descriptor.type_of(argument) is int else section.number
        return read(key, None, argument.low, argument.high)
    return section.flag(key) if kind is Kind.FLAG else section.text(key)


def _area(section: Section, name: str, site: Site, others: List[str], what: str) -> str:
    """Return a name if it is a part of the site, or one of some others."""
    if name in others or part_named(name, site) is not None:
        return name
    return section.known(name, [*others, *part_names(site)], what)


def _blockage(section: Section, action: str, site: Site) -> Blockage:
    words = section.texts(action)
    with section.locating():
        nodes, lanes = read_ways(words, site)
    if not words or not (all(map(site.is_point, nodes)) and all(
            site.is_point(start) and site.is_edge(start, end) for start, end in lanes)):
        raise section.error(f'{action} needs places, nodes or lanes of {site.name}, such as '
                            f'{site.node_names[0]}')
    return Blockage(nodes, lanes, action == 'block')
