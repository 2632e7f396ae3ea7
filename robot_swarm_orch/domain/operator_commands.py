# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The operator commands for orders, robots, lanes and the coordinator cluster.

Each is a frozen value with a descriptor (`command_descriptor.py`) for each name under which it is
given. docs/project/contributing.md shows how to add one.
"""

from dataclasses import dataclass, replace
from enum import IntEnum
from typing import Any, Callable, Dict, List, Mapping, Optional, Tuple, TypeVar

from robot_swarm_orch.domain.command_descriptor import Argument, Descriptor, Interface, Kind

Nodes = Tuple[int, ...]
_Class = TypeVar('_Class', bound=type)

DESCRIPTORS: Dict[str, Descriptor] = {}
"""All operator commands, by name."""

ROBOT = Argument('robot', Kind.ROBOT, 'robot ID')
ROBOTS = Argument('robot', Kind.ROBOTS, 'robot ID')
ORDER = Argument('order_id', Kind.ORDER, 'order ID')
WHY = Argument('why', Kind.TEXT, 'reason to record', 'result')
_GROUP = Argument('group', Kind.GROUP, 'name of the order group')
# Not a Kind.AREA, whose unknown names are rejected: such an alarm covers the whole site instead.
_ALARM_AREA = Argument('area', Kind.TEXT, 'area, aisle or floor; default: the whole site', 'area')
_COORDINATOR = Argument('coordinator', Kind.COORDINATOR, 'coordinator ID')
_CHANGES = (Argument('priority', Kind.PRIORITY, 'new priority'),
            Argument('deadline_s', Kind.DEADLINE, 'new deadline'))
_DROP = Argument('drop', Kind.TEXT, 'new destination, a place or place group', 'place')


def command(name: str, verb: int, text: str, *arguments: Argument,
            **more: Any) -> Callable[[_Class], _Class]:
    """
    Return a class decorator that registers a descriptor; `more` are its other fields.

    With `undoes`, it stands above the decorator of that command, from which it takes all but the
    texts, with the `fixed` flags negated.
    """
    def register(cls: _Class) -> _Class:
        if name in DESCRIPTORS or any(one.verb == verb for one in DESCRIPTORS.values()):
            raise ValueError(f'{name}: the name or the verb {verb} is taken')
        if not name.isidentifier():  # it becomes a constant of Operate.srv
            raise ValueError(f'{name}: use only letters, digits and underscores in the name')
        if 'undoes' in more:
            other = DESCRIPTORS[more['undoes']]
            own = {'details': '', 'action': '', 'attempt': '', 'audit': '',
                   'fixed': {flag: not value for flag, value in other.fixed.items()}, **more}
            DESCRIPTORS[name] = replace(other, name=name, verb=verb, help=text, **own)
        else:
            DESCRIPTORS[name] = Descriptor(cls, name, verb, text, arguments, **more)
        return cls
    return register


def generated_for(interface: Interface) -> List[Descriptor]:
    """Return the commands that an interface derives from their descriptors."""
    return [one for one in DESCRIPTORS.values() if interface in one.generated]


def descriptor_of(value: object) -> Optional[Descriptor]:
    """Return the descriptor of a command; None for a `Together`, and for what is no command."""
    return next((one for one in DESCRIPTORS.values()
                 if isinstance(value, one.type) and one.fits(vars(value))), None)


def descriptor_of_event(kind: str, values: Mapping[str, Any]) -> Optional[Descriptor]:
    """Return the command that is logged as an event with this class name and these fields."""
    return next((one for one in DESCRIPTORS.values() if one.event == kind and one.fits(values)),
                None)


def undone(value: Any) -> Any:
    """Return the command that takes one back; it must have one."""
    if isinstance(value, Together):
        return Together(tuple(map(undone, value.acts)))
    if isinstance(value, Alarm):
        return AlarmEnd(area=value.area)
    return replace(value, **next(
        one.fixed for one in DESCRIPTORS.values()
        if one.undoes and DESCRIPTORS[one.undoes] is descriptor_of(value)))


def make_command(name: str, operator_id: str = '', /, **values: Any) -> Any:
    """Return a command from its arguments; for a list of several robots, a `Together`."""
    descriptor = DESCRIPTORS[name]
    for one in descriptor.arguments:
        if one.kind is Kind.ROBOTS and isinstance(values.get(one.name), list):
            acts = tuple(make_command(name, operator_id, **{**values, one.name: robot})
                         for robot in dict.fromkeys(values[one.name] or ['']))
            return acts[0] if len(acts) == 1 else Together(acts)
    return descriptor.type(**values, **descriptor.fixed, operator_id=operator_id)


def given_by(value: Any, operator_id: str) -> Any:
    """Return a command with the name of its operator."""
    if isinstance(value, Together):
        return Together(tuple(given_by(one, operator_id) for one in value.acts))
    return replace(value, operator_id=operator_id)


def _why_not_there(enrolment: 'Enrolment', site: Any) -> str:
    robot, node = enrolment.robot, enrolment.node
    if node not in site.barred_to(robot):
        return ''
    return (f'{robot} is not allowed at {site.node_names[node]}, which is only for '
            f'{" and ".join(sorted(site.only[node]))}: put it elsewhere')


def _settled(event: Mapping[str, Any]) -> str:
    return (f'Reported that the last pick or drop of {event["robot"]} '
            + ('happened' if event['happened'] else 'did not happen'))


def _amended(event: Mapping[str, Any]) -> str:
    changes = [f'priority {event["priority"]}'] * (event['priority'] >= 0)
    if event['deadline_s'] >= 0.0:
        changes.append('new deadline' if event['deadline_s'] else 'no deadline')
    if event.get('drop'):
        changes.append(f'destination {event["drop"]}')
    return f'Changed order {event["order_id"]}: {", ".join(changes)}'


def _paused(event: Mapping[str, Any]) -> str:
    whom = event['robot'] or (f'the robots in {event["area"]}' if event['area'] else 'all robots')
    return f'{"Paused" if event["is_paused"] else "Resumed"} {whom}'


def _raised(event: Mapping[str, Any]) -> str:
    where = f' in {event["area"]}' if event.get('area') else ''
    return f'Raised an alarm{where}: {event["text"]}'


def _occupied(event: Mapping[str, Any]) -> str:
    load = event['load_id']
    return f'Marked {event["place"]} as {f"holding {load}" if load else "occupied"}'


@command('enrol', 1, 'register a robot at a node, for example after a restore',
         ROBOT, Argument('node', Kind.NODE, 'node where the robot is'),
         details='Make sure that the robot really is there. The command is rejected while another '
         'robot has reserved the node. The robot starts with its first order, or when it is '
         'resumed.', role='admin', check=_why_not_there, generated=Interface.NONE,
         event='Enrolled', event_values=lambda _: {'stays': True}, action='add_robot',
         audit='Added {robot} to the fleet at {node}', attempt='add {} to the fleet')
@dataclass(frozen=True)
class Enrolment:
    """Operator command: enroll `robot` at `node`; rejected if another robot has reserved it."""

    robot: str
    node: int
    operator_id: str = ''


@command('clear', 2, 'release the nodes of a robot that is switched off or removed',
         ROBOT, Argument('occupied', Kind.NODES, 'nodes that it still occupies', 'occupied'),
         role='admin', once=True, generated=Interface.NONE, event='Cleared', action='remove_robot',
         audit='Removed {robot} from the fleet', attempt='remove {} from the fleet')
@dataclass(frozen=True)
class Clearance:
    """
    Operator command: declare that `robot` is switched off or removed.

    Its nodes are released, except for `occupied`, which become blocked. Its boot id is fenced.
    """

    robot: str
    occupied: Nodes = ()
    operator_id: str = ''


@command('retire', 34, 'delete a robot that has left the site for good', ROBOT,
         details='Take it out of the fleet first, with recover or clear. Its history is kept, and '
         'its ID can be enrolled again.', role='admin', generated=Interface.ALL & ~Interface.HTTP,
         event='Retired', audit='Retired {robot}')
@dataclass(frozen=True)
class Retirement:
    """Operator command: delete `robot`, which is already cleared."""

    robot: str
    operator_id: str = ''


@command('settle', 3, "record whether a robot's in-doubt pick or drop took place",
         ROBOT, Argument('happened', Kind.FLAG, 'whether the pick or drop took place'),
         details='Check on site first.', once=True, generated=Interface.CLI | Interface.HTTP,
         event='Settled', audit=_settled, attempt='report where the load of {} is')
@dataclass(frozen=True)
class Settlement:
    """Operator command: record whether the in-doubt pick or drop of `robot` took place."""

    robot: str
    happened: bool
    operator_id: str = ''


@command('unblock', 8, 'reopen blocked nodes or lanes', undoes='block', event='WayUnblocked',
         action='open', audit='Opened {ways}')
@command('block', 7, 'block nodes or lanes for robots, for example after a spill',
         Argument('nodes', Kind.NODES, 'nodes'), Argument('edges', Kind.LANES, 'lanes'),
         details='Robots replan around them immediately; a robot already on a lane drives to its '
         'end. Blocks survive restarts.', fixed={'is_blocked': True}, generated=Interface.NONE,
         event='WayBlocked', category='closures', action='close', audit='Closed {ways}')
@dataclass(frozen=True)
class Blockage:
    """
    Operator command: block or unblock entry to `nodes` and to `edges`, given as (a, b).

    A robot that has already entered drives on.
    """

    nodes: Nodes
    edges: Tuple[Tuple[int, int], ...]
    is_blocked: bool
    operator_id: str = ''


class GroupVerb(IntEnum):
    """An operation on the coordinator cluster; the values match Operate.srv."""

    ADD = 4
    REMOVE = 5
    TRANSFER = 6


@command('transfer', 6, 'transfer leadership, by default to the most up-to-date coordinator',
         _COORDINATOR, fixed={'verb': GroupVerb.TRANSFER}, generated=Interface.NONE)
@command('remove', 5, 'remove a coordinator, unless the rest would have no quorum', _COORDINATOR,
         fixed={'verb': GroupVerb.REMOVE}, requires=('coordinator',), generated=Interface.NONE)
@command('add', 4, 'add a coordinator, which copies the log and then votes', _COORDINATOR,
         fixed={'verb': GroupVerb.ADD}, requires=('coordinator',), generated=Interface.NONE)
@dataclass(frozen=True)
class GroupAct:
    """
    Operator command: add `coordinator` to the cluster, remove it, or make it the leader.

    TRANSFER without a coordinator selects the most up-to-date one.
    """

    verb: GroupVerb
    coordinator: str = ''
    operator_id: str = ''


@command('cancel', 9, 'cancel an order; a load already picked up is set down', ORDER,
         generated=Interface.SCENARIO, event='OrderCancelled', category='orders',
         action='cancel_order', audit='Cancelled order {order_id}')
@dataclass(frozen=True)
class Cancellation:
    """Operator or client command: cancel an order; a load already picked up is set down."""

    order_id: str
    operator_id: str = ''


# A verb of its own, because earlier releases ignore the place of AMEND and report success.
@command('amend_destination', 35, 'change the destination of a transport until its drop begins',
         ORDER, *_CHANGES, _DROP, details='Unlike AMEND, a leader of an earlier release rejects '
         'it.', requires=('drop',), when=lambda values: values.get('drop'),
         generated=Interface.NONE, event='DestinationChanged', category='orders',
         action='change_order', audit=_amended)
@command('amend', 10, 'change the priority, deadline or destination of an open order', ORDER,
         *_CHANGES, _DROP, when=lambda values: not values.get('drop'),
         generated=Interface.NONE, event='OrderAmended', category='orders', action='change_order',
         audit=_amended)
@dataclass(frozen=True)
class Amendment:
    """
    Operator command: change the priority, deadline or destination of an order that has not ended.

    priority: 0 to 255; -1: unchanged. deadline_s: ROS time [s]; 0: none; negative: unchanged.
    drop: a place or place group for its last transport. All changes are made, or none.
    """

    order_id: str
    priority: int = -1
    deadline_s: float = -1.0
    operator_id: str = ''
    drop: Optional[str] = None


@command('resume_schedule', 32, 'resume a paused schedule with its next repetition',
         undoes='pause_schedule', audit='Resumed the schedule of {order_id}',
         attempt='resume the schedule of {}')
@command('pause_schedule', 31, 'pause a schedule of repeating orders',
         replace(ORDER, help='name of the schedule, or the ID of one of its orders'),
         details='Repetitions that fall due meanwhile are canceled, and are not made up. Orders '
         'that are already due continue.', fixed={'is_paused': True}, generated=~Interface.VERIFY,
         event='SchedulePaused', category='orders', audit='Paused the schedule of {order_id}',
         attempt='pause the schedule of {}')
@dataclass(frozen=True)
class SchedulePause:
    """Operator command: pause or resume the series of repeating orders that has `order_id`."""

    order_id: str
    is_paused: bool = True
    operator_id: str = ''


@command('confirm', 27, 'let an order continue that waits for a person', ORDER,
         Argument('wait', Kind.NUMBER, 'number of the wait, from `waits for confirmation N`'),
         details='A retry never ends a later wait.', generated=Interface.NONE,
         event='WaitConfirmed', category='orders', action='confirm_order',
         audit='Confirmed order {order_id}', attempt='confirm order {}')
@dataclass(frozen=True)
class Confirmation:
    """
    Operator command: end the wait of an order for a person.

    wait: its number, from the order's status. Repeating the command is harmless.
    """

    order_id: str
    wait: int
    operator_id: str = ''


@command('press', 28, 'submit the order of a call button',
         Argument('button', Kind.TEXT, 'name of the button in the site file'),
         replace(ORDER, help='ID for the order, which makes a retry safe'),
         generated=Interface.NONE, event='ButtonPressed', category='submissions',
         action='press_button', audit='Pressed the call button {button}')
@dataclass(frozen=True)
class ButtonPress:
    """Operator command: submit the order of a call button; `order_id` is the idempotency key."""

    button: str
    order_id: str
    operator_id: str = ''


@command('cancel_group', 22, 'cancel all orders of a group; loads already picked up are set down',
         _GROUP, generated=Interface.NONE)
@dataclass(frozen=True)
class GroupCancellation:
    """Operator command: apply a Cancellation to every order of an order group."""

    group: str
    operator_id: str = ''


@command('amend_group', 23, 'change the priority or deadline of all open orders of a group',
         _GROUP, *_CHANGES, generated=Interface.NONE)
@dataclass(frozen=True)
class GroupAmendment:
    """Operator command: apply an Amendment to every order of a group that has not ended."""

    group: str
    priority: int = -1
    deadline_s: float = -1.0
    operator_id: str = ''


@command('resume', 12, 'end a pause, or let a newly enrolled robot drive', undoes='pause',
         audit=_paused)
@command('pause', 11, 'pause the fleet, selected robots, an area or an aisle',
         ROBOTS, Argument('area', Kind.AREA, 'name of an area in the site file'),
         details='Paused robots keep their orders and stop at the end of their reserved route. A '
         'pause survives restarts. It is not an emergency stop.', fixed={'is_paused': True},
         generated=Interface.HTTP, event='PauseSet', category='closures',
         audit=_paused)
@dataclass(frozen=True)
class Pause:
    """
    Operator command: pause or resume a robot, the robots in an area, or (with neither) all robots.

    area: any named part of the site (`site.parts`). Paused robots are granted no further nodes,
    keep their reservations, and continue when resumed.
    """

    robot: str = ''
    area: str = ''
    is_paused: bool = True
    operator_id: str = ''


@command('undrain', 14, 'assign orders to drained robots again', undoes='drain',
         action='in_service', audit='Returned {robot} to service', attempt='return {} to service')
@command('drain', 13, 'let robots finish their orders and assign them no new ones', ROBOTS,
         fixed={'is_drained': True}, generated=~Interface.CLI, event='DrainSet',
         action='out_of_service', audit='Took {robot} out of service',
         attempt='take {} out of service')
@dataclass(frozen=True)
class Drain:
    """Operator command: let `robot` finish its current work and assign it no new orders."""

    robot: str
    is_drained: bool = True
    operator_id: str = ''


@command('automatic', 21, 'switch robots back to automatic mode', undoes='manual',
         details='A robot continues from its current node.',
         audit='Switched {robot} to automatic mode', attempt='switch {} to automatic mode')
@command('manual', 20, 'switch robots to manual mode', ROBOTS,
         details='A person drives the robot and is responsible for its safety. It keeps its order '
         'and its reserved nodes.', fixed={'is_manual': True}, generated=Interface.HTTP,
         event='ManualSet', audit='Switched {robot} to manual mode',
         attempt='switch {} to manual mode')
@dataclass(frozen=True)
class Takeover:
    """
    Operator command: switch `robot` to manual mode (a person drives), or back to automatic.

    The robot keeps its order and reservations, and continues from the node where it is switched
    back.
    """

    robot: str
    is_manual: bool = True
    operator_id: str = ''


@command('alarm', 25, 'make all robots leave the escape routes, drive to a refuge and stop',
         Argument('text', Kind.TEXT, 'location or cause'), WHY, _ALARM_AREA,
         details='Orders and loads are kept. The fleet status lists the robots still in an escape '
         'route. With an area, robots elsewhere work on and keep out of it; an unknown area '
         'means the whole site.', generated=Interface.NONE, event='AlarmRaised',
         event_values=lambda alarm: {'source': alarm.source or alarm.operator_id},
         category='stops', audit=_raised)
@dataclass(frozen=True)
class Alarm:
    """
    An alarm from an operator or program: all robots leave escape routes and go to refuges.

    text: human-readable location or cause. source: the program or fire panel that raised it; ''
    for an operator. area: the area, aisle or floor that it covers; '' for the whole site.
    """

    text: str
    why: str = ''
    source: str = ''
    operator_id: str = ''
    area: str = ''


# A verb of its own, because earlier releases ignore the area of END_ALARM and end all alarms.
@command('end_area_alarm', 30, 'end the alarms of one area and resume work there',
         replace(_ALARM_AREA, help='the area, as the alarm names it'), WHY, requires=('area',),
         when=lambda values: values.get('area'), role='admin', generated=Interface.NONE,
         event='AlarmEnded', category='stops', action='end_alarm',
         audit='Ended the alarm in {area}')
@command('end_alarm', 26, 'end all alarms, or those of one area, and resume work', WHY,
         replace(_ALARM_AREA, help='the area, as the alarm names it; default: all alarms'),
         when=lambda values: not values.get('area'),
         details='Check on site first. Rejected while a fire panel signals an alarm.',
         role='admin', generated=Interface.NONE, event='AlarmEnded', category='stops',
         audit='Ended the alarm')
@dataclass(frozen=True)
class AlarmEnd:
    """Operator command: end all alarms, or those of one `area`, and resume work."""

    why: str = ''
    operator_id: str = ''
    area: str = ''


@dataclass(frozen=True)
class Together:
    """One command for several robots, applied to all or none in a single log entry."""

    acts: Tuple[Any, ...]  # commands of one name, each for one robot

    @property
    def operator_id(self) -> str:
        """Return the operator who issued the command."""
        return self.acts[0].operator_id


@command('strand', 15, "record where a robot's load now is, for another robot to fetch",
         replace(ROBOT, help='robot that carried the load'),
         Argument('place', Kind.LOAD_PLACE, 'place where the load is now'),
         once=True, generated=Interface.CLI, event='LoadStranded', action='load_removed',
         audit='Reported that the load of {robot} is now at {place}',
         attempt='report that the load was taken off {}')
@dataclass(frozen=True)
class Stranding:
    """Operator command: record that the load was taken off `robot` and is now at `place`."""

    robot: str
    place: str
    operator_id: str = ''


@command('unload', 19, 'have a robot deliver a load that belongs to no order',
         replace(ROBOT, help='robot that carries the load'),
         Argument('place', Kind.LOAD_PLACE, 'place to deliver the load to'),
         details='Use it when a robot returns with a load that was recorded elsewhere, or was '
         'loaded by hand.', once=True, generated=Interface.CLI | Interface.HTTP)
@dataclass(frozen=True)
class Unloading:
    """Operator command: have `robot` deliver a load that belongs to no order to `place`."""

    robot: str
    place: str
    operator_id: str = ''


@command('recover', 29, 'recover a failed robot and its load', ROBOT,
         Argument('robot_is', Kind.TEXT, 'where the robot is'),
         Argument('robot_at', Kind.TEXT, 'its place or node', 'area'),
         Argument('load_is', Kind.TEXT, 'where the load is', 'result'),
         Argument('load_at', Kind.TEXT, 'its place', 'place'),
         Argument('confirmation', Kind.TEXT, 'from the service plan_recovery', 'load_id'),
         details='All steps take effect together, and at most once.', once=True,
         generated=Interface.NONE)
@dataclass(frozen=True)
class Recovery:
    """Operator command: carry out the plan that was previewed for these answers."""

    robot: str
    robot_is: str = ''
    robot_at: str = ''
    load_is: str = ''
    load_at: str = ''
    confirmation: str = ''
    operator_id: str = ''


@command('vacate', 17, 'mark storage places as empty', undoes='occupy', action='set_stock',
         audit='Marked {place} as empty')
@command('occupy', 16, 'mark storage places as occupied',
         Argument('place', Kind.LOAD_PLACE, 'storage place'),
         Argument('load_id', Kind.TEXT, 'name of the load', 'load_id'),
         fixed={'is_occupied': True}, generated=Interface.NONE, event='SlotSet', category='stock',
         action='set_stock', audit=_occupied)
@dataclass(frozen=True)
class SlotWord:
    """Operator command: mark a storage place as occupied or empty."""

    place: str
    is_occupied: bool
    load_id: str = ''
    operator_id: str = ''


@command('change_site', 24, 'switch the fleet to a new version of its site',
         Argument('text', Kind.SITE_FILE, 'text of the site file'), replace(WHY, name='note'),
         role='admin', generated=Interface.NONE, event='SiteProposed', category='site',
         audit='Changed the site layout')
@dataclass(frozen=True)
class SiteChange:
    """
    Operator command: switch the running fleet to another version of its site.

    text: the site file. note: human-readable reason.
    """

    text: str
    note: str = ''
    operator_id: str = ''


@command('audit', 18, 'write an audit record', Argument('what', Kind.TEXT, 'what was attempted'),
         Argument('result', Kind.TEXT, 'the outcome', 'result'),
         once=True, generated=Interface.NONE, event='Noted', category='other')
@dataclass(frozen=True)
class AuditNote:
    """An audit record of an attempted change and its result, if no other log entry covers it."""

    what: str
    result: str
    operator_id: str = ''
