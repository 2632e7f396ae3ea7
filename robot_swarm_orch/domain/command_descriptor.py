# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What describes an operator command; the commands themselves are in `operator_commands.py`.

From a descriptor, `Operate.srv` gets its constant and encoding, the leader its validation and log
event, the gateway its route and role, and the audit trail its text. So do `swarm`, scenario files
and `swarm verify`, unless the descriptor leaves them out (`generated`).
"""

from dataclasses import dataclass, field, MISSING
from enum import auto, Enum, Flag
from typing import Any, Callable, Dict, Mapping, Tuple, Union


class Kind(Enum):
    """What an argument is, which decides how each interface reads and validates it."""

    ROBOT = auto()
    ROBOTS = auto()  # one robot; a request may name several, for all of them or none
    AREA = auto()
    PLACE = auto()
    LOAD_PLACE = auto()  # a place where loads can be set down
    ORDER = auto()       # the argument must be called order_id
    TEXT = auto()
    FLAG = auto()
    NUMBER = auto()      # an int or a float, as the command declares it
    # Only `Operate.srv` reads the following; other interfaces need code of their own for them.
    NODE = auto()
    NODES = auto()
    LANES = auto()
    GROUP = auto()
    COORDINATOR = auto()
    PRIORITY = auto()
    DEADLINE = auto()
    SITE_FILE = auto()


ROBOT_KINDS, PLACE_KINDS = (Kind.ROBOT, Kind.ROBOTS), (Kind.PLACE, Kind.LOAD_PLACE)
_TARGET_KINDS = (*ROBOT_KINDS, *PLACE_KINDS, Kind.AREA, Kind.ORDER)
_GENERIC_KINDS = (*_TARGET_KINDS, Kind.TEXT, Kind.FLAG, Kind.NUMBER)
_REQUEST_FIELDS = {
    **dict.fromkeys(ROBOT_KINDS, 'robot_id'), **dict.fromkeys(PLACE_KINDS, 'place'),
    **dict.fromkeys((Kind.TEXT, Kind.NUMBER, Kind.SITE_FILE), 'what'),
    Kind.ORDER: 'order_id', Kind.GROUP: 'order_id', Kind.FLAG: 'happened', Kind.LANES: 'edges',
    Kind.COORDINATOR: 'coordinator_id'}


class Interface(Flag):
    """What can be generated from a descriptor, besides the ROS request."""

    NONE = 0
    CLI = 1
    HTTP = 2
    SCENARIO = 4
    VERIFY = 8
    ALL = 15


@dataclass(frozen=True)
class Argument:
    """
    A field of a command that its sender gives; it is optional if the field has a default.

    carrier: its field in `Operate.srv`, if not the usual one of its kind. The service cannot get
    new fields, so further texts and numbers go in `result` and `load_id`. low, high: of a NUMBER.
    """

    name: str
    kind: Kind
    help: str
    carrier: str = ''
    low: float = 0
    high: float = 999_999_999

    @property
    def request_field(self) -> str:
        """Return its field in `Operate.srv`."""
        return self.carrier or _REQUEST_FIELDS.get(self.kind, self.kind.name.lower())


@dataclass(frozen=True)
class Descriptor:
    """One operator command."""

    type: Any                        # the dataclass of its values, which ends with operator_id
    name: str                        # in `swarm`, routes and scenarios; upper case in Operate.srv
    verb: int                        # its constant in Operate.srv; never reuse one
    help: str                        # one line, in the imperative
    arguments: Tuple[Argument, ...] = ()
    details: str = ''                # further sentences of help
    fixed: Mapping[str, Any] = field(default_factory=dict)  # field values that the name implies
    requires: Tuple[str, ...] = ()   # arguments that are needed although they have a default
    when: Callable[[Mapping[str, Any]], Any] = lambda values: True  # which values it stands for
    role: str = 'operator'           # who may give it over HTTP: operator or admin
    check: Callable[[Any, Any], str] = lambda command, site: ''  # why the leader rejects it
    once: bool = False               # a repeat would be rejected or count twice: do not retry
    event: str = ''                  # class in state/events.py; gets the fields of the same name
    event_values: Callable[[Any], Dict[str, Any]] = lambda command: {}  # its other fields
    category: str = 'robots'         # in the audit trail: one of audit.COMMANDS or ROUTINE
    action: str = ''                 # in the audit trail, for programs; default: the name
    audit: Union[str, Callable[[Mapping[str, Any]], str]] = ''  # text, of the event's fields
    attempt: str = ''                # ends "Tried to ..."; {} is the target. Default: the name
    undoes: str = ''                 # the command that it takes back
    generated: Interface = Interface.ALL  # the others have code of their own, or do not offer it

    def __post_init__(self) -> None:
        """Reject what no interface could carry."""
        carriers = [one.request_field for one in self.arguments]
        if len(set(carriers)) < len(carriers):
            raise ValueError(f'{self.name}: two arguments share a field of Operate.srv: set '
                             '`carrier`')
        if self.generated and any(one.kind not in _GENERIC_KINDS for one in self.arguments):
            raise ValueError(f'{self.name}: interfaces cannot be generated for its arguments: '
                             'set `generated=Interface.NONE`')

    @property
    def summary(self) -> str:
        """Return the help as a title."""
        return self.help[0].upper() + self.help[1:]

    @property
    def description(self) -> str:
        """Return the help and the details as sentences."""
        return f'{self.summary}. {self.details}'.strip()

    @property
    def targets(self) -> Tuple[Argument, ...]:
        """Return the arguments that say what it applies to: the first, or one of the optional."""
        named = [one for one in self.arguments if one.kind in _TARGET_KINDS]
        return tuple(named if all(map(self.is_optional, named)) else named[:1])

    def target_in(self, values: Mapping[str, Any]) -> str:
        """Return what a command or event with these fields applies to; '' for the fleet."""
        return next(filter(None, (values.get(one.name) for one in self.targets)), '')

    def audit_text(self, values: Mapping[str, Any]) -> str:
        """Return in words what an event with these fields did."""
        text = self.audit(values) if callable(self.audit) else self.audit.format(**values)
        return text or self.summary

    def type_of(self, argument: Argument) -> Any:
        """Return the Python type of an argument."""
        return self.type.__dataclass_fields__[argument.name].type

    def default_of(self, argument: Argument) -> Any:
        """Return the default of an argument, or dataclasses.MISSING."""
        return self.type.__dataclass_fields__[argument.name].default

    def example_of(self, argument: Argument) -> Any:
        """Return a value that an argument may have, for documents and simulated operators."""
        if argument.kind is Kind.NUMBER:
            return self.type_of(argument)(min(max(1, argument.low), argument.high))
        return True if argument.kind is Kind.FLAG else f'some_{argument.name}'

    def is_optional(self, argument: Argument) -> bool:
        """Return whether an argument may be left out."""
        return self.default_of(argument) is not MISSING and argument.name not in self.requires

    def fits(self, values: Mapping[str, Any]) -> bool:
        """Return whether the fields of a command or event agree with what the name implies."""
        return bool(self.when(values)) and all(
            values.get(name, value) == value for name, value in self.fixed.items())
