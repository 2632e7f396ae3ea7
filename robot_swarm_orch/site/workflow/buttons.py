# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the buttons of a site file.

    buttons:
      bench_done: {confirms: bench}
      more_parts: {order: {kind: move, pick: racks, drop: bench, confirm: {at: drop}}}

An order has the fields of the HTTP API that do not depend on the time or on other orders. Names
and types are checked here; the leader checks the rest at each press, as for any order.
"""

from dataclasses import replace
from typing import Any, Collection, Dict, Mapping, Tuple

from robot_swarm_orch.domain.action_parameters import faults_of, parameters_of, Work
from robot_swarm_orch.domain.buttons import Button, is_button_name
from robot_swarm_orch.domain.confirmations import confirm_of
from robot_swarm_orch.domain.orders import CHOICES_MAX, Leg, LEGS_MAX, Order, OrderKind, PLACES_MAX
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import names_of
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import as_name, did_you_mean

_PARAMETERS = ('parameters', 'pick_parameters', 'drop_parameters')
_LEG: Dict[str, Any] = {
    'kind': str, 'pick': str, 'drop': str, 'alternates': list, 'places': list, 'load_id': str,
    'action': str, 'repeatable': bool, 'confirm': dict, **dict.fromkeys(_PARAMETERS, dict)}
_ORDER: Dict[str, Any] = {
    **_LEG, 'legs': list, 'priority': int, 'robot': str, 'load_mass_kg': (int, float),
    'tools': list, 'group': str}
_LIMITS = {'alternates': CHOICES_MAX, 'tools': CHOICES_MAX, 'places': PLACES_MAX, 'legs': LEGS_MAX}
_NEEDS = {'move': ('pick', 'drop'), 'go': ('drop',), 'park': ('drop',), 'charge': (),
          'act': ('drop', 'action'), 'inspect': ('places',), 'sequence': ('legs',)}
_TEXT_MAX = 256

_LEG_FORM = dict.fromkeys(('pick', 'drop', 'alternates', 'places', 'load_id'), str)
BUTTONS_FORM = {...: {'confirms': str, 'order': {**_LEG_FORM, 'group': str, 'legs': [_LEG_FORM]}}}
"""Where names stand; see util/yaml_files.py."""


def buttons_of(buttons: Mapping[Any, Any], site: Site,
               devices: Collection[str]) -> Dict[str, Button]:
    """Return the buttons by name; devices: the names of the site's other devices."""
    found = {}
    for name, given in zip(map(str, names_of('button', buttons)), buttons.values()):
        with explained(f'button {name[:80]}', ValueError, kind=SiteError):
            if not is_button_name(name) or name in devices:
                raise ValueError('its name must be 1 to 32 of A-Z a-z 0-9 _ -, and not that of a '
                                 'device')
            found[name] = _button(name, given, site)
    return found


def _button(name: str, given: Any, site: Site) -> Button:
    if not isinstance(given, dict) or set(given) not in ({'confirms'}, {'order'}):
        raise ValueError('it must be {confirms: PLACE} or {order: {kind: go, drop: PLACE, ...}}')
    if 'confirms' in given:
        return Button(name, _known(given['confirms'], site.places))
    fields = given['order']
    own = _leg(fields, _ORDER, site)
    if not 0 <= fields.get('priority', 0) <= 255 or not 0 <= fields.get('load_mass_kg', 0) <= 1e5:
        raise ValueError('priority must be from 0 to 255, and load_mass_kg from 0 to 100000')
    order = Order('', '', own.kind, own.pick, own.drop, own.load_id, fields.get('priority', 100))
    return Button(name, order=replace(
        order, alternates=own.alternates, places=own.places, work=own.work,
        legs=tuple(_leg(leg, _LEG, site) for leg in fields.get('legs', ())),
        robot=str(fields.get('robot', '')), load_mass_kg=float(fields.get('load_mass_kg', 0.0)),
        tools=tuple(map(str, fields.get('tools', ()))), group=str(fields.get('group', ''))))


def _leg(fields: Any, types: Mapping[str, Any], site: Site) -> Leg:
    """Return a leg, or those fields of an order that a leg has too; ValueError."""
    _check_types(fields, types)
    kinds = [kind for kind in _NEEDS if kind != 'sequence' or 'legs' in types]
    kind = fields.get('kind')
    if kind not in kinds:
        raise ValueError(f'kind is {kind!r}: use one of {", ".join(kinds)}')
    for key in _NEEDS[kind]:
        if not fields.get(key) and not (key == 'pick' and fields.get('load_id')):
            raise ValueError(f'an order of kind {kind} needs {key}')
    own, of_pick, of_drop = (parameters_of({
        str(name): value for name, value in fields.get(key, {}).items()}) for key in _PARAMETERS)
    work = Work(str(fields.get('action', '')), fields.get('repeatable', False), own, of_pick,
                of_drop, confirm_of(fields['confirm']) if 'confirm' in fields else None)
    for words, _ in faults_of(work):
        raise ValueError(words)
    ends = [*site.places, *(site.place_groups if kind not in ('charge', 'inspect') else ())]
    pick, drop = (_known(fields[key], ends) if key in fields else '' for key in ('pick', 'drop'))
    return Leg(OrderKind[kind.upper()], pick, drop, _places(fields, 'alternates', site),
               _places(fields, 'places', site), str(fields.get('load_id', '')), work)


def _check_types(fields: Any, types: Mapping[str, Any]) -> None:
    if not isinstance(fields, dict):
        raise ValueError(f'{str(fields)[:60]!r} must be a mapping such as {{kind: go, drop: a}}')
    for key, value in fields.items():
        if key not in types:
            raise ValueError(f'its order has the unknown field {str(key)[:40]!r}'
                             + (did_you_mean(str(key), types) or f'; use {", ".join(types)}'))
        if not isinstance(value, types[key]):
            raise ValueError(f'{key} is {str(value)[:60]!r}, which has the wrong type')
        if isinstance(value, (str, list)) and len(value) > _LIMITS.get(key, _TEXT_MAX):
            raise ValueError(f'{key} is too long: the limit is {_LIMITS.get(key, _TEXT_MAX)}')


def _places(fields: Mapping[str, Any], key: str, site: Site) -> Tuple[str, ...]:
    return tuple(_known(name, site.places) for name in fields.get(key, ()))


def _known(given: Any, names: Collection[str]) -> str:
    name = str(as_name(given))
    if name not in names:
        raise ValueError(f'unknown place {name[:80]!r}' + did_you_mean(name, names))
    return name
