# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What has become of an order, which robot has it, why that one, and why it does not get on."""

from dataclasses import replace

from robot_swarm_orch.domain.dig_orders import dig_id, has_dig_id
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.order_reasons import Bar, OrderReason, STRANDED
from robot_swarm_orch.operations.insight.blockages import (
    cutting_off, unblock_command, ways_in_words)
from robot_swarm_orch.operations.insight.cause import remedy_for
from robot_swarm_orch.operations.insight.cause_table import Part, Why
from robot_swarm_orch.operations.insight.causes import confirmation, obstacles_in
from robot_swarm_orch.operations.insight.picture import Picture, some
from robot_swarm_orch.operations.insight.remedies import (
    alarm_at, closed_part, ending_alarm, unblocking)
from robot_swarm_orch.operations.insight.robot_causes import leaderless
from robot_swarm_orch.operations.insight.stalls import stall_cause, stalls_in
from robot_swarm_orch.operations.insight.why import (
    account, Answer, chain, explain_pause, sentence, unheard)
from robot_swarm_orch.types import OrderState
from robot_swarm_orch.util.spelling import did_you_mean

_AFTER = (OrderReason.COMES_AFTER, OrderReason.AFTER_RUNNING, OrderReason.AFTER_WAITING,
          OrderReason.AFTER_UNDONE)
_WITH_ADVICE = (*STRANDED, OrderReason.LOAD_MISSING)
_LOAD_ABSENT = (OrderReason.LOAD_TAKEN, OrderReason.LOAD_ELSEWHERE, OrderReason.LOAD_NOT_FOUND,
                OrderReason.LOAD_AMBIGUOUS, OrderReason.OTHER_LOAD_THERE, OrderReason.FOUND_EMPTY,
                OrderReason.FOUND_OTHER_LOAD)
_INTERNAL_ERRORS = (OrderReason.SET_ASIDE, OrderReason.UNEXPLAINED)
_UNDER_WAY = {
    OrderState.ASSIGNED: 'is assigned to', OrderState.PICKING: 'is being picked up by',
    OrderState.CARRYING: 'is carried by', OrderState.DROPPING: 'is being set down by',
    OrderState.WORKING: 'is being worked on by',
    OrderState.SETTING_DOWN: 'is being put back, or set down for another robot, by'}


def explain_order(picture: Picture, order_id: str) -> Answer:
    """Return what has become of an order, and why."""
    answer, dig = _explain(picture, order_id), has_dig_id(order_id)
    if dig and order_id in picture.statuses and (picture.site is None or picture.site.digging):
        cause = next((one for one in picture.statuses
                      if order_id.startswith(dig_id(one, 0)[:-1])), dig[1])
        return replace(answer, text=f'{answer.text}. It digs for order {cause}')
    return answer


def _explain(picture: Picture, order_id: str) -> Answer:
    status = picture.statuses.get(order_id)
    is_open = status is None or status.state in (*_UNDER_WAY, OrderState.ACCEPTED)
    if is_open and picture.is_paused:
        return explain_pause(picture, order_id)
    if status is None:
        return _answer(order_id, _unanswered(picture, order_id))
    if (reason := OrderReason.read(status.reason)).code in _INTERNAL_ERRORS:
        return _answer(order_id, Why.INTERNAL_ERROR.of(picture, _name(order_id), advice=reason,
                                                       why=reason))
    if status.state in _UNDER_WAY and status.robot:
        waiting = confirmation(picture, _name(order_id), order_id, status.reason)
        if waiting is not None:
            return _answer(order_id, waiting)
        return _under_way(picture, status)
    if status.state == OrderState.ACCEPTED:
        return _behind_stalls(picture, _answer(order_id, _waiting(picture, status)))
    return _answer(order_id, _at_its_end(picture, status))


def unknown_subject(picture: Picture, subject: str) -> Answer:
    """Return that an id is neither a robot's nor an order's."""
    return _answer(subject, Why.UNKNOWN_ID.of(
        picture, subject, site=picture.site_id, robots=some(picture.robots()),
        hint=did_you_mean(subject, picture.robots())))


def _answer(order_id, cause):
    return Answer(order_id, sentence((cause,)), (cause,))


def _behind_stalls(picture: Picture, answer: Answer) -> Answer:
    """Add the oldest stall to the answer about an order that waits for a robot."""
    stalls = stalls_in(picture.waits)
    if not stalls or answer.causes[0].kind not in ('no_robot', 'waits'):
        return answer
    cause = stall_cause(picture, stalls[0])
    return Answer(answer.subject, f'{answer.text}. In addition, {sentence((cause,))}',
                  (*answer.causes, cause))


def _name(order_id):
    return f'order {order_id}'


def _unanswered(picture, order_id):
    """Return why nobody told anything about an order."""
    if picture.lease is None and picture.view is None:
        return leaderless(picture, _name(order_id), Why.CANNOT_QUERY)
    return Why.NO_ANSWER.of(picture, _name(order_id), listened_s=picture.listened_s)


def _reason(part, text):
    """Return the reason of an order as a part of a sentence, '' if it has none."""
    return text and part(why=OrderReason.read(text))


def _at_its_end(picture, status):
    """Return what is to be said of an order that nobody works on."""
    name, state, robot = _name(status.order_id), status.state, status.robot
    chosen = _reason(Part.BRACKETS, status.reason)
    if state == OrderState.DONE:
        return Why.DONE.of(picture, name, robot=robot, why=chosen)
    if state == OrderState.FAILED:
        return _failed(picture, name, OrderReason.read(status.reason))
    if state in (OrderState.CANCELLED, OrderState.REFUSED):
        row = Why.CANCELLED if state == OrderState.CANCELLED else Why.REFUSED
        return row.of(picture, name, why=_reason(Part.COLON, words_of(status.reason)))
    if state == OrderState.SPLIT:
        return Why.SPLIT.of(picture, name, parts=status.legs, ended=status.leg,
                            command=picture.command('why', f'{status.order_id}.p1'))
    if state == OrderState.IN_DOUBT:
        return Why.ORDER_IN_DOUBT.of(picture, name, robot=robot or 'ROBOT', why=chosen,
                                     of_robot=robot and f' of {robot}')
    return Why.UNKNOWN_ORDER.of(picture, name)


def _failed(picture, name, reason):
    """Return why an order has failed, with one piece of advice."""
    rescue = picture.statuses.get(reason.args.get('rescue'))
    if rescue is not None and rescue.state == OrderState.DONE:
        return Why.RESCUED.of(picture, name, why=reason)
    if reason.code in (OrderReason.LOAD_RESCUED, OrderReason.LOAD_ARRIVED):
        return Why.RESOLVING.of(picture, name, why=reason, hint=remedy_for(picture, reason),
                                operator_hint=reason.remedy(True))
    advice = reason if reason.code in _WITH_ADVICE else reason.part(*_LOAD_ABSENT)
    return Why.FAILED.of(picture, name, why=_reason(Part.COLON, reason), advice=advice)


def _under_way(picture, status):
    """Return who carries an order out, why that robot, and why it stands if it does."""
    first = replace(Why.UNDER_WAY.of(
        picture, _name(status.order_id), holder=status.robot, step=_UNDER_WAY[status.state],
        why=_reason(Part.BRACKETS, status.reason)), kind=status.state.name.lower())
    joint, subject = (';', 'the robot') if chain(picture, status.robot)[1] else (',', 'which')
    causes, text = account(picture, status.robot, subject)
    return Answer(status.order_id, f'{first.who} {first.text}{joint} {text}', (first, *causes),
                  unheard(picture, causes))


def _waiting(picture, status):
    """Return why no robot has an order yet."""
    name, view, reason = _name(status.order_id), picture.view, OrderReason.read(status.reason)
    if reason.code in _AFTER:
        return Why.COMES_AFTER.of(picture, name, why=reason,
                                  command=picture.command('why', reason.args['order']))
    if reason.code is OrderReason.NOT_YET:
        return Why.NOT_YET.of(picture, name, why=reason)
    if reason.code is OrderReason.SCHEDULE_PAUSED:
        return Why.SCHEDULE_PAUSED.of(picture, name, why=reason, command=picture.command(
            'resume_schedule', status.order_id))
    if reason.code is OrderReason.HELD_BACK:
        return Why.HELD_BACK.of(picture, name, why=reason)
    if reason.code is OrderReason.NO_PLACE:
        return _no_place(picture, name, reason)
    is_about_robots = reason.code in (OrderReason.CAN_TAKE, OrderReason.NO_ROBOT)
    again = _reason(Part.AGAIN, reason.args['again'].args.get('why', '') if is_about_robots
                    else reason)
    if picture.lease is None:
        return leaderless(picture, name, Why.ORDER_LEADERLESS, again=again)
    if view is not None and view.emergency_stop:
        return Why.ORDER_STOPPED.of(picture, name, again=again, command=picture.release_command())
    if alarm := alarm_at(picture):
        return Why.ORDER_IN_ALARM.of(picture, name, again=again, **alarm)
    queue = '' if view is None or view.orders_waiting < 2 else (
        f'; {view.orders_waiting} orders are waiting in total')
    if not is_about_robots:
        return Why.WAITS.of(picture, name, again=again, queue=queue)
    args = {'again': again, 'queue': queue, 'behind': reason.args['behind'],
            'why': reason.code(**{**reason.args, 'again': '', 'behind': ''})}
    if reason.code is OrderReason.CAN_TAKE:
        return Why.SOON.of(picture, name, **args)
    if all(bar.code is Bar.BUSY for bar in reason.args['bars']):
        return Why.NO_ROBOT.of(picture, name, **args)
    # One will come by itself, unless a lost robot is in its way.
    if reason.part(Bar.BUSY, Bar.CHARGING) and not reason.part(Bar.LOST):
        return Why.NO_ROBOT_YET.of(picture, name, hint=remedy_for(picture, reason), **args)
    return Why.NO_ROBOT.of(picture, name, advice=reason, **args)


def _no_place(picture, name, reason):
    """Return the cause of an order whose place cannot be used, with what a person can do."""
    place = next((part.args['place'] for part in reason.parts() if 'place' in part.args), '')
    known = None if picture.site is None else picture.site.places.get(place)
    node = -1 if known is None else known.node
    if command := ending_alarm(picture, reason):
        return Why.NO_PLACE.of(picture, name, node, advice=reason, why=reason, command=command)
    is_cut_off = reason.part(OrderReason.PLACE_CUT_OFF)
    if (is_cut_off or reason.part(OrderReason.PLACE_BLOCKED)) and closed_part(picture, node):
        return Why.NO_PLACE.of(picture, name, node, advice=reason, why=reason,
                               command=unblocking(picture, node))
    if not is_cut_off:
        return Why.NO_PLACE.of(picture, name, node, advice=reason, why=reason,
                               command=picture.command('unblock', place))
    if obstacles := obstacles_in(picture):
        return Why.PLACE_BEHIND_OBSTACLE.of(picture, name, node, why=reason, obstacles=obstacles,
                                            operator_obstacle=obstacles.operator_text)
    if any(ways := cutting_off(picture, node)):
        return Why.PLACE_BEHIND_BLOCK.of(picture, name, node, why=reason,
                                         ways=ways_in_words(picture.site, *ways),
                                         command=unblock_command(picture, *ways))
    return Why.PLACE_OUT_OF_REACH.of(picture, name, node, why=reason)
