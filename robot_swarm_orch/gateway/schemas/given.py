# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What clients send, as pydantic models: nothing unknown, nothing converted, all bounded."""

from datetime import datetime, timezone
import re
from typing import Annotated, Any, List, Literal, Optional

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, model_validator
from robot_swarm_orch.domain.orders import CHOICES_MAX, PLACES_MAX
from robot_swarm_orch.domain.stops.stop_set import ID_PATTERN, STOPS_MAX
from robot_swarm_orch.gateway.error_budget import COUNTED
from robot_swarm_orch.network.client.bulk_commands import Asked, VERBS
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.precedence import PRECEDENCE
from robot_swarm_orch.util.spelling import did_you_mean

ORDER_ID = r'^[A-Za-z0-9][A-Za-z0-9_.-]{0,55}$'
ANY_ORDER_ID = r'^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$'
ROBOT_ID = r'^[A-Za-z](_?[A-Za-z0-9]){0,63}$'
NAME = r'^[^\x00-\x1f\x7f]{1,128}$'
ACTION = r'^[A-Za-z_][A-Za-z0-9_.-]{0,63}$'
GROUP = r'^[^\x00-\x1f\x7f/\\%]{1,64}$'
TEXT = r'^[^\x00-\x1f\x7f]{0,128}$'
EVENT_ID = r'^[0-9A-Za-z-]{1,40}$'
STOP_ID = f'^{ID_PATTERN}$'
IN_WORDS = {
    STOP_ID: 'must be a stop id from GET /emergency-stop',
    ORDER_ID: 'must be at most 56 characters from A-Z a-z 0-9 _ . -, starting with a letter or '
    'digit',
    ANY_ORDER_ID: 'must be at most 64 characters from A-Z a-z 0-9 _ . -, starting with a letter '
    'or digit',
    ROBOT_ID: 'must be a robot id: at most 64 characters from A-Z a-z 0-9 and single _, starting '
    'with a letter',
    ACTION: 'must be 1 to 64 characters from A-Z a-z 0-9 _ . -, starting with a letter or _',
    GROUP: 'must be a name of 1 to 64 characters, without /, \\, % and control characters',
    NAME: 'must be a string of 1 to 128 characters, without control characters',
    TEXT: 'must be a string of at most 128 characters, without control characters'}
"""What the patterns ask for, to people."""
MANY_MAX = 1000
"""Orders in one request."""
SLOTS_MAX = 1000
SITE_FILE_MAX = 4_000_000
_DATE_TIME = re.compile(
    r'[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt][0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?'
    r'([Zz]|[+-][0-9]{2}:[0-9]{2})').fullmatch


def _moment(value):
    """Return a moment [s since the epoch] for an RFC 3339 text; ValueError for what is none."""
    if value is None:
        return None
    found = _DATE_TIME(value) if isinstance(value, str) else None
    if found is None:
        raise ValueError('must be an RFC 3339 timestamp, such as 2026-01-31T18:00:00Z')
    fraction, zone = found[1] or '', found[2].upper()
    whole = value[:19].upper() + ('+00:00' if zone == 'Z' else zone)
    with explained('is not a valid timestamp', ValueError, OverflowError, kind=ValueError):
        moment = datetime.fromisoformat(whole)
        seconds = (moment - datetime(1970, 1, 1, tzinfo=timezone.utc)).total_seconds()
    if not 0 <= seconds < 2 ** 31:
        raise ValueError('must be between 1970 and 2038, the range of ROS time')
    # ROS carries nanoseconds and the digest of an order is made of what it carries.
    return seconds + round(float(f'0{fraction}'), 3)


Name = Annotated[str, Field(pattern=NAME)]
Group = Annotated[str, Field(pattern=GROUP)]
AnyOrderId = Annotated[str, Field(pattern=ANY_ORDER_ID)]
Text = Annotated[str, Field(pattern=TEXT)]
RobotId = Annotated[str, Field(pattern=ROBOT_ID)]
Priority = Annotated[int, Field(ge=0, le=255)]
Moment = Annotated[Optional[float], BeforeValidator(
    _moment, json_schema_input_type=Optional[Annotated[str, Field(
        json_schema_extra={'format': 'date-time'})]])]
Choices = Annotated[List[Name], Field(max_length=CHOICES_MAX)]
Places = Annotated[List[Name], Field(max_length=PLACES_MAX)]


def examples(*bodies: dict, **schema: Any) -> ConfigDict:
    """Return the `model_config` of a body with these examples; schema: more of its JSON Schema."""
    return ConfigDict(json_schema_extra={'examples': list(bodies), **schema})


class Given(BaseModel):
    """What all bodies share: unknown names are refused, and values keep their types."""

    model_config = ConfigDict(extra='forbid', strict=True)

    @model_validator(mode='before')
    @classmethod
    def _leave_nulls_out(cls, value):
        """Take null for what is not given, as many libraries write it, where it means nothing."""
        PRECEDENCE.give_way()  # the one call into Python for each model of a large body
        if not isinstance(value, dict):
            return value
        known = cls.model_fields
        return {name: one for name, one in value.items()
                if one is not None or name not in known or known[name].default is None}

    @classmethod
    def __get_pydantic_json_schema__(cls, core_schema, handler):
        """
        Return the schema without defaults.

        Generated clients send them, and so would change what they do not name, or ask for them.
        """
        schema = handler(core_schema)
        for member in handler.resolve_ref_schema(schema).get('properties', {}).values():
            member.pop('default', None)
        return schema


class GivenChange(Given):
    """A change to an order. Omitted fields are kept; a null deadline removes the deadline."""

    # Not null, which examples of OpenAPI documents lose here.
    model_config = examples(
        {'priority': 250}, {'deadline': '2036-01-31T18:00:00Z'}, minProperties=1)

    priority: Priority = 100
    deadline: Moment = None
    drop: Annotated[Optional[Name], Field(
        description='new destination of the load, a place or place group; possible until the '
        'drop begins, and not for an order group')] = None


class GivenPlace(Given):
    """The location of a robot or load."""

    model_config = examples({'place': 'storage_01_1_01'})

    place: Name


class GivenOutcome(Given):
    """Whether a pick or drop in doubt took place."""

    model_config = examples({'happened': True})

    happened: bool


class GivenClearance(Given):
    """A robot that is off or removed. `occupied`: nodes or places that it still blocks."""

    model_config = examples({'occupied': []}, {'occupied': [], 'confirmation': '3a5f...'})

    occupied: Annotated[List[Name], Field(max_length=64)] = []
    confirmation: Annotated[Optional[str], Field(
        max_length=100, description='the confirmation returned by the first call')] = None


class GivenReason(Given):
    """Why a command is given."""

    model_config = examples({'reason': 'oil spill in aisle 4'})

    reason: Text = Field('', description='optional; shown in the audit trail')


class GivenWays(GivenReason):
    """Nodes (or places), and lanes given as pairs of adjacent nodes."""

    model_config = examples({'nodes': ['storage_01_1_01'], 'streets': []}, minProperties=1)

    nodes: Annotated[List[Name], Field(max_length=256)] = []
    streets: Annotated[List[Annotated[List[Name], Field(min_length=2, max_length=2)]],
                       Field(max_length=256)] = []


class GivenAct(GivenReason):
    """
    A command for part of the site or several robots; exactly one field selects the target.

    `close` and `open` apply to `area` and `between`; `manual` and `automatic` apply to `robots`.
    """

    model_config = examples(
        {'verb': 'close', 'area': 'aisle_07'},
        {'verb': 'open', 'between': ['storage_01_1_01', 'storage_01_1_03']},
        {'verb': 'drain', 'robots': ['r001', 'r002']}, {'verb': 'pause', 'all': True})

    verb: Literal[VERBS]
    area: Annotated[Name, Field(description='an area or aisle from GET /areas')] = ''
    between: Annotated[List[Name], Field(
        max_length=2, description='two places: selects both and everything between them')] = []
    robots: Annotated[List[RobotId], Field(max_length=MANY_MAX)] = []
    all: Annotated[bool, Field(description='the whole fleet')] = False

    def value(self) -> Asked:
        """Return what is asked for; raises Misnamed."""
        return Asked(self.verb, self.area, tuple(self.between), tuple(self.robots), self.all)


class GivenStop(Given):
    """An emergency stop or its release, for one robot or, without `robot`, for all."""

    model_config = examples({'reason': 'oil spill in aisle 4'}, {'robot': 'r001'})

    robot: Optional[RobotId] = None
    reason: Text = ''
    stops: Optional[List[Annotated[str, Field(pattern=STOP_ID)]]] = Field(
        None, max_length=2 * STOPS_MAX, description='release only: ids of the stops to release, '
        'from `GET /emergency-stop`; default: all active stops of this scope')


class GivenAlarmEnd(Given):
    """The end of all alarms, or of those in one area."""

    model_config = examples({'why': 'a drill'})

    why: Text = ''
    area: Annotated[Text, Field(description='as the alarm names it; default: all alarms')] = ''


class GivenAlarm(GivenAlarmEnd):
    """An alarm: its location or cause, and the reason for raising it."""

    model_config = examples({'text': 'hall B', 'why': 'smoke'})

    text: Text
    area: Annotated[Text, Field(description='area, aisle or floor that it covers; without one, or '
                                'with an unknown one, it covers the whole site')] = ''


class GivenFault(Given):
    """A fault to inject into the demo fleet."""

    model_config = examples({'fault': 'leader'})

    fault: Annotated[str, Field(max_length=64, description='a fault from GET /demo/faults')]


class GivenSlot(Given):
    """Whether a storage place holds a load."""

    model_config = examples({'is_occupied': True, 'load_id': 'pallet 4711'})

    is_occupied: bool
    load_id: Text = ''


class GivenStock(GivenSlot):
    """What one storage place holds."""

    model_config = examples()

    place: Name


class GivenSlots(Given):
    """What many storage places hold."""

    model_config = examples(
        {'slots': [{'place': 'storage_01_1_01', 'is_occupied': True, 'load_id': 'pallet 4711'},
                   {'place': 'storage_01_1_02', 'is_occupied': False}]})

    slots: Annotated[List[Annotated[GivenStock, COUNTED]], Field(
        min_length=1, max_length=SLOTS_MAX)]


def words_of(error: dict) -> str:
    """Return in words what is wrong at one place of a request, for an error of pydantic's."""
    if error['type'] == 'extra_forbidden':
        name = str(error['loc'][-1])[:80]
        known = _members(error['loc'])
        return f'unknown field {name!r}' + (
            ' at this position' if name in known else did_you_mean(name, known))
    pattern = error.get('ctx', {}).get('pattern', '')
    key = pattern.startswith(ORDER_ID[:-1])  # the header takes it in quotation marks, too
    return IN_WORDS[ORDER_ID] if key else IN_WORDS.get(
        pattern, error['msg'].removeprefix('Value error, '))


def _members(where):
    """Return the members that may stand where an unknown one does."""
    leg = 'legs' in where[:-1]
    return {name for model in _below(Given) if (model.__name__ == 'GivenLeg') == leg
            for name in model.model_fields}


def _below(model):
    """Yield all models that are made of one."""
    for one in model.__subclasses__():
        yield one
        yield from _below(one)


class GivenSite(Given):
    """A changed site file for a running fleet."""

    model_config = examples(
        {'site': 'nodes: {a: [0, 0], b: [3, 0]}\nedges: [[a, b]]\n', 'note': 'a second dock'})

    site: Annotated[str, Field(min_length=1, max_length=SITE_FILE_MAX)] = Field(
        description='the whole site file, as YAML or JSON')
    note: Text = Field('', description='reason, recorded in the history')
