# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Stores what carries an `OrderSpec` in the flat layout of the released log and snapshots.

A layout never changes. A field that it does not list, of the specification or of its carrier, is
stored behind it by name, and only where it differs from its default. So a new field needs no
change here, and orders that do not use it keep their bytes.
"""

from dataclasses import fields, MISSING, replace
from operator import attrgetter
from typing import Any, Callable, ClassVar, Dict, Tuple, Type, TypeVar

from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.orders import Leg, OrderKind, OrderSpec
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.util.codec import register, register_form, without_defaults

register(40, grown=(1,))(Leg)
register(66, grown=(1,))(Work)
register(90)(Confirm)

# `robot` is the assigned robot in records and events. `created_s` is checked on intake only.
_IN_SPEC = {'only_robot' if field.name == 'robot' else field.name: field
            for field in fields(OrderSpec)}


class FlatOrder:
    """Read-only attributes for the released fields of `spec`; read newer ones from `spec`."""

    __slots__ = ()

    flat: ClassVar[Callable[[Any], Dict[str, Any]]]
    """Return the stored fields by name."""

    order_id: str
    trace_id: str
    kind: OrderKind
    pick: str
    drop: str
    load_id: str
    priority: int
    deadline_s: float
    alternates: Tuple[str, ...]
    places: Tuple[str, ...]
    legs: Tuple[Leg, ...]
    load_mass_kg: float
    tools: Tuple[str, ...]
    client: str
    group: str
    after: Tuple[str, ...]
    not_before_s: float
    appointment_s: float
    repeat: str
    work: Work
    spec: OrderSpec

    @property
    def only_robot(self) -> str:
        """Return the robot that the order names, '' if none."""
        return self.spec.robot


for _name in _IN_SPEC.keys() & FlatOrder.__annotations__.keys():
    setattr(FlatOrder, _name, property(attrgetter(f'spec.{_IN_SPEC[_name].name}')))

_Carrier = TypeVar('_Carrier', bound=FlatOrder)


class _Draft(OrderSpec):
    """A specification that is being decoded; setting frozen fields takes ten times as long."""

    __slots__ = ()
    __setattr__, __delattr__ = object.__setattr__, object.__delattr__


# Compiled once for each layout, as dataclasses do: snapshots convert 100,000 orders.
_CONVERSIONS = """
def listed(carrier):
    spec = carrier.spec
    return {paths}

def make({parameters}, unlisted=()):
    spec, carrier = new(Draft), new(cls)
    {assignments}
    spec.__class__ = OrderSpec
    init(carrier, spec, {own})
    return with_unlisted(carrier, unlisted) if unlisted else carrier
"""


class _Layout:
    """Converts between a dataclass whose first field is `spec` and its stored values."""

    def __init__(self, cls: Any, names: Tuple[str, ...], grown: Tuple[int, ...]):
        own = {field.name: field for field in fields(cls)[1:]}
        defaults = {name: field.default for name, field in {**_IN_SPEC, **own}.items()}
        in_spec = {name: f'spec.{field.name}' for name, field in _IN_SPEC.items()}
        self._init, self._names = cls.__init__, names
        self._unlisted = {name: (attrgetter(in_spec.get(name, name)), defaults[name])
                          for name in sorted(defaults.keys() - {*names, 'created_s'})}
        scope: Dict[str, Any] = {
            'defaults': defaults, 'new': object.__new__, 'Draft': _Draft, 'cls': cls,
            'OrderSpec': OrderSpec, 'init': self._init, 'with_unlisted': self._restore}
        value = {name: name if name in names else f'defaults[{name!r}]' for name in defaults}
        exec(_CONVERSIONS.format(
            paths=', '.join(in_spec.get(name, f'carrier.{name}') for name in names),
            parameters=', '.join(f'{name}=defaults[{name!r}]' if defaults[name] is not MISSING
                                 else name for name in names),
            assignments='; '.join(f'{path} = {value[name]}' for name, path in in_spec.items()),
            own=', '.join(value[name] for name in own)), scope)
        self._listed, self.make = scope['listed'], scope['make']
        self._shortest = without_defaults(tuple(map(defaults.get, names)), grown, self._listed)
        self.values = self._with_unlisted if self._unlisted else self._shortest

    def _restore(self, carrier: Any, unlisted: Tuple[Tuple[str, Any], ...]) -> Any:
        for name, _ in unlisted:
            if name not in self._unlisted:
                raise WireError(f'unknown field {name} of an order: it is from a newer release')
        return replace(carrier, **dict(unlisted))

    def _unlisted_of(self, carrier: FlatOrder) -> Tuple[Tuple[str, Any], ...]:
        return tuple((name, get(carrier)) for name, (get, default) in self._unlisted.items()
                     if get(carrier) != default)

    def _with_unlisted(self, carrier: FlatOrder) -> tuple:
        unlisted = self._unlisted_of(carrier)
        return (*self._listed(carrier), unlisted) if unlisted else self._shortest(carrier)

    def flat(self, carrier: FlatOrder) -> Dict[str, Any]:
        """Return the stored fields by name."""
        return dict((*zip(self._names, self._listed(carrier)), *self._unlisted_of(carrier)))

    def init(self, carrier: FlatOrder, values: tuple, named: Dict[str, Any]) -> None:
        """Initialize a carrier from flat fields as in the layout."""
        named.update(zip(self._names, values))
        given = {field.name: named.pop(name) for name, field in _IN_SPEC.items() if name in named}
        spec = named.pop('spec', None) or OrderSpec(**given)
        self._init(carrier, replace(spec, **given) if given else spec, **named)


def stored_flat(tag: int, layout: str, grown: Tuple[int, ...]
                ) -> Callable[[Type[_Carrier]], Type[_Carrier]]:
    """
    Register a carrier of a specification with the codec, as a class decorator.

    layout: the names of its stored values. grown: as for `codec.register`. Its constructor also
    takes these values in place of the specification, as in earlier releases.
    """
    def decorate(cls: Any) -> Any:
        form, from_spec = _Layout(cls, tuple(layout.split()), grown), cls.__init__

        def init(self: FlatOrder, *values: Any, **named: Any) -> None:
            if values and isinstance(values[0], OrderSpec):
                from_spec(self, *values, **named)
            else:
                form.init(self, values, named)
        cls.__init__ = init
        cls.flat = lambda self: form.flat(self)
        register_form(tag, cls, form.values, form.make)
        return cls
    return decorate
