# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the timed events of a scenario."""

from dataclasses import dataclass, field, replace
import json
from typing import Dict, List, Optional, Tuple

from robot_swarm_orch.domain.command_descriptor import (
    Argument, Descriptor, Interface, Kind, PLACE_KINDS, ROBOT_KINDS)
from robot_swarm_orch.domain.operator_commands import (
    Blockage, DESCRIPTORS, generated_for, make_command, Pause, Settlement, SiteChange, SlotWord,
    Stranding)
from robot_swarm_orch.sim.hardware.lidars import LidarSetup
from robot_swarm_orch.sim.injection.catalog import DRAWN, TARGETED, UNDOES
from robot_swarm_orch.sim.injection.injector import Fault
from robot_swarm_orch.sim.injection.kinds import Targets
from robot_swarm_orch.sim.injection.ranges import FaultRanges
from robot_swarm_orch.sim.pallet_work import WORDS_ONLY
from robot_swarm_orch.sim.scenarios.model import Command, Event
from robot_swarm_orch.sim.scenarios.parse_fleet import FLEET, node_named, place_or_node
from robot_swarm_orch.sim.scenarios.parse_pallets import MOVE_FORM, parse_move
from robot_swarm_orch.sim.scenarios.parse_requests import parse_request, plain_argument, REQUESTS
from robot_swarm_orch.sim.scenarios.parse_sites import Sites
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.loading import SITE_FORM
from robot_swarm_orch.site.named_areas import part_named, part_names, ways_in
from robot_swarm_orch.site.node_names import read_ways
from robot_swarm_orch.util.sections import Section

_DESCRIBED = {one.name: one for one in (*generated_for(Interface.SCENARIO), *(
    DESCRIPTORS[name] for name in (
        'manual', 'automatic', 'alarm', 'end_alarm', 'clear', 'enrol', 'strand', 'settle',
        'unload', 'amend', 'cancel_group', 'amend_group', 'transfer')))}
UNDONE_BY: Dict[str, str] = {
    'block': 'unblock', 'close': 'open', 'pause': 'resume', 'alarm': 'end_alarm',
    **{one.undoes: name for name, one in _DESCRIBED.items() if one.undoes},
    'stop': 'release',
    **{name: kind.undone_by for name, kind in TARGETED.items() if kind.undone_by}}
ACTIONS = tuple(dict.fromkeys((*(action for pair in UNDONE_BY.items() for action in pair),
                               *_DESCRIBED, 'confirm', 'press', 'occupy', 'vacate', 'move', 'load',
                               'change_site', 'move_pallet', 'inject', *TARGETED, *REQUESTS)))
EVENT_KEYS = ('at_s', 'for_s', 'words_only', 'report', 'size', 'draw', *ACTIONS)
_INJECTED_S = 3.0
_NO_TEXT = (Kind.NUMBER, Kind.FLAG, Kind.PRIORITY, Kind.DEADLINE)


def _form_of(action: str) -> object:
    """Return where the value of an action has names; see util/yaml_files.py."""
    if action in REQUESTS:
        return None
    if action not in _DESCRIBED:
        return {'message_loss': None, 'change_site': SITE_FORM,
                'move_pallet': MOVE_FORM}.get(action, str)
    arguments = _DESCRIBED[action].arguments
    texts = {one.name: str for one in arguments if one.kind not in _NO_TEXT}
    return str if len(texts) == len(arguments) else texts


EVENT_FORM = {action: form for action in ACTIONS if (form := _form_of(action))}


@dataclass(frozen=True)
class Names:
    """What events and expectations may refer to."""

    sites: Sites
    robots: Tuple[str, ...]
    coordinators: Tuple[str, ...]
    orders: Dict[str, float]  # id -> time of submission
    groups: Dict[str, List[str]]  # name -> its orders
    relays: Tuple[str, ...] = ()
    lidars: Dict[str, Tuple[LidarSetup, ...]] = field(default_factory=dict)

    def targets(self, site: Site) -> Targets:
        """Return what faults can hit on a version of the site."""
        return Targets(site, self.robots, self.coordinators, self.relays, self.lidars)


def event_sections(top: Section) -> List[Section]:
    """Return the events with their keys checked."""
    for section in top.items('events', None):
        for key in section.values:
            if key in DRAWN and key not in EVENT_KEYS:
                raise section.error(f'{key} chooses its own target: write `inject: {key}`')
    return top.items('events', EVENT_KEYS)


def parse_events(top: Section, names: Names, duration_s: float) -> Tuple[Event, ...]:
    """Return the events, sorted by time."""
    parsed = sorted(((parse_event(section, names, duration_s), section)
                     for section in event_sections(top)),
                    key=lambda pair: pair[0].at_s)
    events = tuple(event for event, _ in parsed)
    for number, (event, section) in enumerate(parsed):
        for key in ('move_pallet', 'words_only'):
            if key in section and 'pallets' not in top:
                raise section.error(f'{key} needs simulated pallets: add `pallets: {{}}`')
        if event.action != 'move' or _is_under('kill', event, events[:number]):
            continue
        robot = event.target
        if not _is_under('manual', event, events[:number]):
            raise section.error(f'{robot} drives by itself at {event.at_s:g} s: put `manual: '
                                f'{robot}` or `kill: {robot}` before move')
    return events


def _is_under(action: str, event: Event, earlier: Tuple[Event, ...]) -> bool:
    """Return whether an earlier action on the target of an event has not been undone yet."""
    last = next((one for one in reversed(earlier) if one.target == event.target
                 and one.action in (action, UNDONE_BY[action])), None)
    return last is not None and last.action == action and (
        last.until_s is None or last.until_s > event.at_s)


def parse_event(section: Section, names: Names, duration_s: float) -> Event:
    """Return one event."""
    if 'report' in section:
        raise section.error('report belongs inside move_pallet: write `move_pallet: {from: ..., '
                            'to: ..., report: true}`')
    action = section.one_of(ACTIONS)
    at_s, until_s = section.moment('at_s', duration_s), None
    if action == 'inject':
        return _injection(section, at_s)
    if 'size' in section or 'draw' in section:
        raise section.error('size and draw are for `inject`: remove them')
    if 'for_s' in section:
        if action not in (*UNDONE_BY, *TARGETED):
            raise section.error(f'{action} cannot be undone: remove for_s')
        until_s = at_s + section.number('for_s', 0.0, 0.01)
    site = names.sites.at(at_s)
    if action == 'move':
        given = section.section(action, ('robot', 'to'))
        nodes = [node_named(given, name, site) for name in given.texts('to') or [given.text('to')]]
        return Event(at_s, None, action, given.name('robot', names.robots, 'robot'),
                     points=tuple((x_m, y_m) for x_m, y_m in site.xy[nodes].tolist()))
    if action == 'move_pallet':
        move = parse_move(section, site, names.robots)
        return Event(at_s, None, action, str(move), pallet=move)
    target, command = _target(section, action, names, site)
    if section.flag('words_only'):
        if not isinstance(command, (SlotWord, Stranding, Settlement)):
            raise section.error('words_only is for occupy, vacate, strand and settle: remove it')
        command = replace(command, operator_id=WORDS_ONLY)
    if action in ('cancel', 'amend') and at_s < names.orders[target]:
        raise section.error(f'{target} is not submitted until {names.orders[target]:g} s: '
                            f'{action} it later')
    return Event(at_s, until_s, action, target, command)


def _injection(section: Section, at_s: float) -> Event:
    if (name := section.text('inject')) in TARGETED:
        raise section.error(f'{name} needs a target: write `{name}: TARGET` instead of `inject`')
    kind = DRAWN[section.name('inject', DRAWN, 'fault')]
    if 'size' in section and not kind.size:
        raise section.error(f'{kind.name} has no size: remove it')
    least, most = getattr(FaultRanges(), kind.size) if kind.size else (0.0, 0.0)
    size = section.number('size', 0.5 * (least + most), high=1.0 if 'ratio' in kind.size else 1e9)
    draw = section.values.get('draw', at_s)
    if not isinstance(draw, (int, float, str)):
        raise section.error('draw must be a number or a text')
    fault = Fault(at_s, kind.name, section.number('for_s', _INJECTED_S), draw, size)
    return Event(at_s, at_s + fault.lasts_s, 'inject', kind.name, fault=fault)


def _target(section: Section, action: str, names: Names,
            site: Site) -> Tuple[str, Optional[Command]]:
    """Return the checked value of an action's key, and the operator command if it is one."""
    begins = action in UNDONE_BY
    if action in REQUESTS:
        return parse_request(section, action, names.sites.first)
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
        return _described(section, _DESCRIBED[action], names, site)
    if action == 'change_site':
        return site.name, SiteChange(json.dumps(section.values[action]))
    if action in ('stop', 'release'):
        return section.name(action, [FLEET, *names.robots], 'robot'), None
    if action == 'load':
        return section.name(action, names.robots, 'robot'), None
    if action == 'confirm':
        return section.name(action, names.orders, 'order'), None
    if action == 'press':
        return section.name(action, site.buttons, 'button'), None
    if action == 'occupy' and isinstance(section.values[action], dict):
        given = section.section(action, ('place', 'load_id'))
        name = given.name('place', site.storage, 'storage place')
        return name, SlotWord(name, True, given.text('load_id', ''))
    if action in ('occupy', 'vacate'):
        name = section.name(action, site.storage, 'storage place')
        return name, SlotWord(name, action == 'occupy')
    kind, targets = TARGETED.get(action) or UNDOES[action], names.targets(site)
    if kind.read is None:
        return section.name(action, kind.choices(targets), kind.target.lower()), None
    return kind.read(section, action, targets), None


def _described(section: Section, descriptor: Descriptor, names: Names,
               site: Site) -> Tuple[str, Command]:
    """Return target and command of `NAME: {ARGUMENT: VALUE}`, or `NAME: VALUE` if one will do."""
    name, arguments = descriptor.name, descriptor.arguments
    if not arguments or isinstance(section.values[name], dict):
        given = section.section(name, [one.name for one in arguments])
        values = {one.name: _argument(given, one.name, descriptor, one, names, site)
                  for one in arguments if one.name in given or not descriptor.is_optional(one)}
    elif all(map(descriptor.is_optional, arguments[1:])):
        first = arguments[0]
        values = {first.name: _argument(section, name, descriptor, first, names, site)}
    else:
        keys = ', '.join(f'{one.name}: ...' for one in arguments)
        raise section.error(f'{name} needs several values: write `{name}: {{{keys}}}`')
    target = descriptor.target_in(values) or next(filter(None, map(
        values.get, ('group', 'coordinator', 'area'))), '')
    return str(target or FLEET), make_command(name, **values)


def _argument(section: Section, key: str, descriptor: Descriptor, argument: Argument,
              names: Names, site: Site) -> object:
    kind = argument.kind
    if key not in section:
        raise section.error(f'{key} is missing: {argument.help}')
    if kind is Kind.NODE:
        return place_or_node(section, key, site)
    if kind is Kind.NODES:
        return tuple(sorted({node_named(section, name, site) for name in section.texts(key)}))
    if kind is Kind.GROUP:
        return section.name(key, names.groups, 'order group')
    if kind is Kind.COORDINATOR:
        return section.name(key, names.coordinators, 'coordinator')
    if kind in ROBOT_KINDS:
        return section.name(key, names.robots, 'robot')
    if kind in PLACE_KINDS:
        return section.name(key, site.places, 'place')
    if kind is Kind.ORDER:
        return section.name(key, names.orders, 'order')
    if kind is Kind.AREA or argument.name == 'area':
        return _area(section, section.text(key), site, [], 'area or aisle')
    return plain_argument(section, key, descriptor, argument)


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
