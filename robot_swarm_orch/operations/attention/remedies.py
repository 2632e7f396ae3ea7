# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The remedies of rows, as requests to the gateway's routes."""

from typing import Iterator, List, Sequence, Tuple
from urllib.parse import quote

from robot_swarm_orch.operations.attention.row import Input, Remedy
from robot_swarm_orch.operations.insight.blockages import cutting_off
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.remedies import closed_part
from robot_swarm_orch.site.node_names import describe_node, node_name
from robot_swarm_orch.util.bounded_dict import BoundedDict
from robot_swarm_orch.util.wording import counted

_BUTTONS_MAX = 3  # of one kind
_WAYS_MAX = 256
_IS_CLEAR = 'Check on site that it is clear.'
_REOPENINGS: BoundedDict[tuple, Tuple[Remedy, ...]] = BoundedDict(256)


def _in_path(name: str) -> str:
    return quote(name, safe='')


def _orders(orders: Sequence[str]) -> str:
    return f'order {orders[0]}' if len(orders) == 1 else counted(len(orders), 'order')


def recover(name: str, label: str) -> Remedy:
    """Return the guided recovery of a robot or a stock difference."""
    return Remedy('recover', label, f'/robots/{_in_path(name)}/recover', dialog='recover',
                  subject_id=name)


def release(robot: str) -> Remedy:
    """Return the release of the stops of a robot, or of the fleet ('')."""
    return Remedy('release', 'Release the stop', '/emergency-stop/release',
                  {'robot': robot} if robot else {}, confirm='Check on site that it is safe.',
                  dialog='release', subject_id=robot, role='admin')


def end_alarm(area: str) -> Remedy:
    """Return the end of the alarm of an area, or of all ('')."""
    return Remedy('end_alarm', 'End the alarm', '/alarm/end', {'area': area},
                  confirm='Check on site that it is safe.', dialog='end_alarm', subject_id=area,
                  role='admin')


def confirm(order: str, wait: int) -> Remedy:
    """Return the confirmation that an order waits for."""
    return Remedy('confirm', 'Confirm', f'/orders/{_in_path(order)}/confirm', {'wait': wait})


def cancel(orders: Sequence[str]) -> Remedy:
    """Return the cancellation of some orders."""
    return Remedy('cancel', f'Cancel {_orders(orders)}', '/order-commands',
                  {'order_ids': list(orders), 'cancel': True},
                  confirm='A load that was already picked up is put back.')


def redirect(order: str) -> Remedy:
    """Return the change of an order's destination."""
    return Remedy('redirect', f'Change the destination of {order}', f'/orders/{_in_path(order)}',
                  {}, (Input('drop', 'New destination'),), method='PATCH')


def retry(orders: Sequence[str]) -> Remedy:
    """Return the submission of copies of failed orders."""
    return Remedy('retry', f'Try {_orders(orders)} again', '/order-commands',
                  {'order_ids': list(orders), 'retry': True})


def dismiss(newest: str) -> Remedy:
    """Return the dismissal of a failed order and of the earlier ones with its cause."""
    return Remedy('dismiss', 'Dismiss', f'/orders/{_in_path(newest)}/dismiss')


def move_load(place: str, load: str = '') -> Remedy:
    """Return an order that takes the load at a place elsewhere."""
    return Remedy('move_load', f'Move {load or "the load"} away from {place}', '/orders',
                  {'kind': 'move', 'pick': place, **({'load_id': load} if load else {})},
                  (Input('drop', 'Destination'),))


def vacate(place: str) -> Remedy:
    """Return the correction of the stock at a place that is empty."""
    return Remedy('vacate', f'Mark {place} as empty', '/places/slots',
                  {'slots': [{'place': place, 'is_occupied': False}]},
                  confirm=f'Check that {place} is really empty.')


def occupy(place: str, load: str = '') -> Remedy:
    """Return the correction of the stock at a place that holds a load."""
    return Remedy('occupy', f'Record {load or "a load"} at {place}', '/places/slots',
                  {'slots': [{'place': place, 'is_occupied': True, 'load_id': load}]},
                  confirm=f'Check that {load or "a load"} is really at {place}.')


def _act(verb: str, label: str, check: str = '', **target: object) -> Remedy:
    return Remedy(verb, label, '/acts', {'verb': verb, **target}, confirm=check)


def resuming(picture: Picture, robots: Sequence[str] = ()) -> List[Remedy]:
    """Return what ends the pauses that may hold some robots, or any."""
    view, check = picture.view, 'Check that the robots may move again.'
    if view is None:
        return []
    enrolled = set(view.robots)
    own = [name for name in view.paused if name in (robots or enrolled)]
    areas = [name for name in view.paused if name != '*' and name not in enrolled]
    return [*[_act('resume', 'Resume the fleet', check, all=True)] * ('*' in view.paused),
            *(_act('resume', f'Resume {name}', check, robots=[name])
              for name in own[:_BUTTONS_MAX]),
            *(_act('resume', f'Resume {name}', check, area=name) for name in areas[:_BUTTONS_MAX])]


def starting(robot: str) -> Remedy:
    """Return what lets a robot drive that waits for its first order."""
    return _act('resume', f'Let {robot} drive', f'Check that {robot} may move.', robots=[robot])


def enrol(robot: str) -> Remedy:
    """Return the registration of a robot at the place where it stands."""
    return Remedy('enrol', f'Add {robot} to the fleet', f'/robots/{_in_path(robot)}/enrol', {},
                  (Input('place', 'Where it stands'),), f'Check that {robot} really stands there.',
                  role='admin')


def undraining(robots: Sequence[str]) -> List[Remedy]:
    """Return what gives orders to drained robots again."""
    return [_act('undrain', f'Return {name} to service', robots=[name])
            for name in robots[:_BUTTONS_MAX]]


def ending_manual_mode(robots: Sequence[str]) -> List[Remedy]:
    """Return what switches robots back to automatic mode."""
    return [_act('automatic', f'Switch {name} to automatic mode',
                 f'Check that {name} is on its lane, and that nobody works on it.', robots=[name])
            for name in robots[:_BUTTONS_MAX]]


def reopening(picture: Picture, nodes: Sequence[int]) -> List[Remedy]:
    """Return what opens the first of the closures that keep robots from some nodes."""
    site, view, nodes = picture.site, picture.view, nodes[:_BUTTONS_MAX]
    if site is None or view is None:
        return []
    key = (id(site), site.hash, *nodes, view.blocked, view.blocked_edges, view.alarms,
           tuple(last.node for last in view.silent))
    if key not in _REOPENINGS:  # finding them searches the whole roadmap
        found = {one.label: one for node in nodes for one in _reopening(picture, node)}
        _REOPENINGS[key] = tuple(found.values())
    return list(_REOPENINGS[key])


def _reopening(picture: Picture, node: int) -> Iterator[Remedy]:
    site, view = picture.site, picture.view
    if site is None or view is None or not (view.blocked or view.blocked_edges):
        return
    if area := closed_part(picture, node):
        yield _act('open', f'Reopen {area}', _IS_CLEAR, area=area)
        return
    nodes, edges = ({node}, set()) if node in view.blocked else cutting_off(picture, node)
    ends = sorted([*nodes, *(end for _, end in edges)])
    if ends and all(map(site.is_point, ends)) and len(ends) <= _WAYS_MAX:
        more = f' and {len(ends) - 1} more' * (len(nodes) + len(edges) // 2 > 1)
        yield Remedy('unblock', f'Reopen {describe_node(site, ends[0])}{more}', '/ways/unblock', {
            'nodes': [node_name(site, one) for one in sorted(nodes)],
            'streets': [[node_name(site, one) for one in edge] for edge in sorted(edges)]},
            confirm=_IS_CLEAR)
