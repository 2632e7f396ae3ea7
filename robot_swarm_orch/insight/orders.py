# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What has become of an order, which robot has it, why that one, and why it does not get on."""

from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.order_reasons import Bar, OrderReason, STRANDED
from robot_swarm_orch.insight.blockages import cutting_off, unblock_command, ways_in_words
from robot_swarm_orch.insight.cause import Cause, CLEAR_AWAY
from robot_swarm_orch.insight.causes import alarm_of
from robot_swarm_orch.insight.confirmation_causes import order_wait
from robot_swarm_orch.insight.picture import Picture, some
from robot_swarm_orch.insight.reason_remedies import remedy_for
from robot_swarm_orch.insight.remedies import closed_part, unblocking
from robot_swarm_orch.insight.robot_causes import no_lease
from robot_swarm_orch.insight.stalls import stall_cause, stalls_in
from robot_swarm_orch.insight.why import account, Answer, chain, explain_pause, sentence, unheard
from robot_swarm_orch.types import OrderState
from robot_swarm_orch.util.spelling import did_you_mean

_AFTER = (OrderReason.COMES_AFTER, OrderReason.AFTER_RUNNING, OrderReason.AFTER_WAITING,
          OrderReason.AFTER_UNDONE)
_UNDER_WAY = {
    OrderState.ASSIGNED: 'is assigned to', OrderState.PICKING: 'is being picked up by',
    OrderState.CARRYING: 'is carried by', OrderState.DROPPING: 'is being set down by',
    OrderState.WORKING: 'is being worked on by',
    OrderState.SETTING_DOWN: 'is being put back, or set down for another robot, by'}


def explain_order(picture: Picture, order_id: str) -> Answer:
    """Return what has become of an order, and why."""
    status = picture.statuses.get(order_id)
    is_open = status is None or status.state in (*_UNDER_WAY, OrderState.ACCEPTED)
    if is_open and picture.is_paused:
        return explain_pause(picture, order_id)
    if status is None:
        return _answer(order_id, _unanswered(picture, order_id))
    if status.state in _UNDER_WAY and status.robot:
        waiting = order_wait(picture, _name(order_id), order_id, status.reason)
        if waiting is not None:
            return _answer(order_id, waiting)
        return _under_way(picture, status)
    if status.state == OrderState.ACCEPTED:
        return _behind_stalls(picture, _answer(order_id, _waiting(picture, status)))
    return _answer(order_id, _at_its_end(picture, status))


def unknown_subject(picture: Picture, subject: str) -> Answer:
    """Return that an id is neither a robot's nor an order's."""
    return _answer(subject, Cause(
        'unknown', subject, f'is unknown on site {picture.site_id}: no robot or order has this '
        'id' + did_you_mean(subject, picture.robots()), '',
        f'check the id (robots: {some(picture.robots())}), the site id and the ROS domain; a new '
        f'robot must be enrolled first ({picture.command("enrol", "ROBOT", "NODE")})'))


def _answer(order_id, cause):
    return Answer(order_id, sentence((cause,)), (cause,))


def _behind_stalls(picture: Picture, answer: Answer) -> Answer:
    """Add the oldest stall to the answer about an order that waits for a robot."""
    stalls = stalls_in(picture.waits)
    if not stalls or answer.causes[0].kind not in ('no_robot', 'waits'):
        return answer
    cause = stall_cause(stalls[0])
    return Answer(answer.subject, f'{answer.text}. In addition, {sentence((cause,))}',
                  (*answer.causes, cause))


def _name(order_id):
    return f'order {order_id}'


def _unanswered(picture, order_id):
    """Return why nobody told anything about an order."""
    if picture.lease is None and picture.view is None:
        why, remedy = no_lease(picture)
        return Cause('no_leader', _name(order_id), f'cannot be queried: {why}', '', remedy)
    return Cause('no_answer', _name(order_id), 'was queried, but the leader did not answer '
                 f'within {picture.listened_s:.0f} s', '', 'try again')


def _at_its_end(picture, status):
    """Return what is to be said of an order that nobody works on."""
    name, why = _name(status.order_id), f': {words_of(status.reason)}' if status.reason else ''
    chosen = f' ({status.reason})' if status.reason else ''
    if status.state == OrderState.DONE:
        return Cause('done', name, f'is done, carried out by {status.robot}{chosen}')
    if status.state == OrderState.FAILED:
        return _failed(picture, name, OrderReason.read(status.reason))
    if status.state == OrderState.CANCELLED:
        return Cause('cancelled', name, f'was cancelled{why}')
    if status.state == OrderState.SPLIT:
        return Cause('split', name, f'is split into {status.legs} parts, of which {status.leg} '
                     'have ended; query them with '
                     f'{picture.command("why", status.order_id + ".p1")} to `.p{status.legs}`')
    if status.state == OrderState.IN_DOUBT:
        by = f' of {status.robot}' if status.robot else ''
        return Cause('in_doubt', name, 'is in doubt: it is unknown whether the pick or drop'
                     f'{by} took place{chosen}', '', 'check where the load is and settle it '
                     f'({picture.command("settle", status.robot or "ROBOT", "happened")}, or '
                     '`not` instead of `happened`)')
    if status.state == OrderState.REFUSED:
        return Cause('refused', name, f'was rejected{why}', '', 'fix it and submit it again')
    return Cause('unknown', name, 'is unknown: it was never accepted here, or ended long ago', '',
                 'check the id; submitting it again is safe')


def _failed(picture, name, reason):
    """Return why an order has failed, with one piece of advice."""
    text = f'has failed: {reason}' if reason else 'has failed'
    if reason.code not in STRANDED:
        return Cause('failed', name, text, '', 'fix the cause and submit it again with a new id')
    rescue = picture.statuses.get(reason.args.get('rescue'))
    if rescue is not None and rescue.state == OrderState.DONE:
        return Cause('failed', name, f'{text}; that order is done, so nothing is left to do')
    remedy = remedy_for(picture, reason)
    if reason.code is OrderReason.LOAD_LEFT:
        return Cause('failed', name, text, '', remedy)
    return Cause('failed', name, f'{text}; {remedy}')


def _under_way(picture, status):
    """Return who carries an order out, why that robot, and why it stands if it does."""
    chosen = f' ({status.reason})' if status.reason else ''
    first = Cause(status.state.name.lower(), _name(status.order_id),
                  f'{_UNDER_WAY[status.state]} {status.robot}{chosen}', '', '', -1, status.robot)
    causes, text = account(picture, status.robot)
    told = text[len(status.robot) + 1:]
    joint = '; the robot ' if chain(picture, status.robot)[1] else ', which '
    causes = (first, *causes)
    return Answer(status.order_id, f'{first.who} {first.text}{joint}{told}', causes,
                  unheard(picture, causes[1:]))


def _waiting(picture, status):
    """Return why no robot has an order yet."""
    name, view, reason = _name(status.order_id), picture.view, OrderReason.read(status.reason)
    if reason.code in _AFTER:
        return Cause('comes_after', name, f'is waiting: it {reason}; see '
                     + picture.command('why', reason.args['order']))
    if reason.code is OrderReason.NOT_YET:
        return Cause('not_yet', name, f'is waiting: it {reason}')
    if reason.code is OrderReason.HELD_BACK:
        return Cause('waits', name, reason)
    if reason.code is OrderReason.NO_PLACE:
        return _no_place(picture, name, reason)
    is_about_robots = reason.code in (OrderReason.CAN_TAKE, OrderReason.NO_ROBOT)
    again = reason.args['again'].args.get('why') if is_about_robots else reason
    start = f'is waiting again ({again})' if again else 'is waiting'
    if picture.lease is None:
        why, remedy = no_lease(picture)
        return Cause('no_leader', name, f'{start}: {why}', '', remedy)
    if view is not None and view.emergency_stop:
        return Cause('emergency', name, f'{start}: the whole fleet is under an emergency stop',
                     '', 'when all is safe, release it with '
                     + picture.command('estop', '--release'))
    if view is not None and view.alarm:
        return alarm_of(picture, name, start)
    queue = '' if view is None or view.orders_waiting < 2 else (
        f'; {view.orders_waiting} orders are waiting in total')
    if not is_about_robots:
        return Cause('waits', name, f'{start} for a robot{queue}')
    who = reason.code(**{**reason.args, 'again': '', 'behind': ''})
    text = f'{start}: {who}{queue}{reason.args["behind"]}'
    if reason.code is OrderReason.CAN_TAKE:
        return Cause('soon', name, f'{text}; orders are assigned by urgency and distance within a '
                     'second')
    if all(bar.code is Bar.BUSY for bar in reason.args['bars']):
        return Cause('no_robot', name, text)
    ask = remedy_for(picture, reason)
    if reason.part(Bar.BUSY, Bar.CHARGING):  # one will come by itself
        return Cause('no_robot', name, f'{text}; {ask}')
    return Cause('no_robot', name, text, '', ask)


def _no_place(picture, name, reason):
    """Return the cause of an order whose place cannot be used, with what a person can do."""
    place = next((part.args['place'] for part in reason.parts() if 'place' in part.args), '')
    known = None if picture.site is None else picture.site.places.get(place)
    node = -1 if known is None else known.node
    is_cut_off = reason.part(OrderReason.PLACE_CUT_OFF)
    if (is_cut_off or reason.part(OrderReason.PLACE_BLOCKED)) and closed_part(picture, node):
        remedy = remedy_for(picture, reason, command=unblocking(picture, node))
    elif not is_cut_off:
        remedy = remedy_for(picture, reason, command=picture.command('unblock', place))
    elif picture.obstacles:
        remedy = f'{some(picture.obstacles)}: {CLEAR_AWAY}'
    elif any(ways := cutting_off(picture, node)):
        remedy = (f'the block is at {ways_in_words(picture.site, *ways)}: '
                  + remedy_for(picture, reason, command=unblock_command(picture, *ways)))
    else:
        remedy = f'run {picture.command("doctor")} to find what blocks it'
    return Cause('no_place', name, reason, '', remedy, node)
