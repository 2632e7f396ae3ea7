# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The table of reasons for orders, and for rejected orders and operator commands.

The log and the fleet state store the name of a row and its arguments, so never rename either. No
decision depends on a sentence. Clients get the sentence in messages, and read it by this table.

`OrderReason.read` takes the first row that matches, so a sentence that can contain another one
comes first. In a remedy, `{swarm:why r1}` is a command line for the fleet in question.
"""

from functools import lru_cache
from typing import Any, Dict

from robot_swarm_orch.domain.reasons import (
    AS_CAUSE, Code, ERROR, INFO, Need, NOBODY, PERSON, Reason, ReasonTable, Severity, WARNING, Who)
from robot_swarm_orch.domain.released_sentences import ReleasedClause, ReleasedReason

_NONE = ReasonTable.NONE

UNKNOWN_PLACE = 'an unknown place'
"""Where the log strands a load that is damaged or missing, so that every release can apply it."""


def _bar(who: Who, severity: Severity, one: str, many: str, operator: str = '') -> Code:
    """Return the row of a bar. `who` is a robot, or a number of them; `operator` follows `is`."""
    return Need(who, severity, '{who:s} ' + many, operator and '{who:s} are ' + operator,
                one='{who:s} ' + one, operator_one=operator and '{who:s} is ' + operator)


class Bar(ReasonTable):
    """What keeps a robot from an order. Each rule of allocation answers with a row, or None."""

    NO_ROBOTS = Need(PERSON, ERROR, 'none is enrolled', 'the fleet has no robots')
    NOT_ENROLLED = _bar(PERSON, ERROR, 'is not enrolled', 'are not enrolled',
                        'not part of the fleet')
    NEVER_CONNECTED = _bar(PERSON, WARNING, 'has never connected', 'have never connected')
    LOST = _bar(PERSON, ERROR, 'is lost', 'are lost')
    BUSY = _bar(NOBODY, INFO, 'is busy with an order', 'are busy with orders')
    AT_DEVICE = _bar(NOBODY, WARNING, 'is waiting for its payload device',
                     'are waiting for their payload devices')
    STRAY_LOAD = _bar(PERSON, ERROR, 'carries a load without an order',
                      'carry loads without an order')
    DRAINED = _bar(PERSON, WARNING, 'is drained', 'are drained', 'out of service')
    PAUSED = _bar(PERSON, WARNING, 'is paused', 'are paused')
    OFFLINE = _bar(PERSON, ERROR, 'is offline', 'are offline')
    STOPPED = _bar(PERSON, ERROR, 'is latched by an emergency stop',
                   'are latched by an emergency stop', 'under an emergency stop')
    MANUAL = _bar(PERSON, WARNING, 'is in manual mode', 'are in manual mode')
    ALARM = _bar(PERSON, ERROR, 'is stopped by the alarm', 'are stopped by the alarm')
    JOINING = _bar(NOBODY, WARNING, 'is joining', 'are joining')
    NOT_READY = _bar(PERSON, WARNING, 'is not ready', 'are not ready')
    ROBOT_SET_ASIDE = _bar(PERSON, ERROR, 'has caused an internal error',
                           'have caused internal errors', 'set aside after a software error')
    JUST_ENDED = _bar(NOBODY, INFO, 'has just ended a command', 'have just ended a command')
    CHARGING = _bar(NOBODY, INFO, 'charges', 'charge')
    APPOINTMENT = _bar(NOBODY, INFO, 'stays for an appointment', 'stay for appointments')
    LOW_BATTERY = _bar(NOBODY, WARNING, 'has too little battery', 'have too little battery')
    BEYOND_RANGE = _bar(PERSON, ERROR, 'needs more than a full battery',
                        'need more than a full battery')
    NO_ROUTE = _bar(PERSON, WARNING, 'has no open route there', 'have no open route there')
    NOT_ALLOWED = _bar(PERSON, ERROR, 'is not allowed there', 'are not allowed there')
    OUT_OF_REACH = _bar(PERSON, ERROR, 'cannot reach that height', 'cannot reach that height')
    NO_DEVICE = _bar(PERSON, ERROR, 'has no responding payload device',
                     'have no responding payload device')
    TOO_HEAVY = _bar(PERSON, ERROR, 'cannot carry {mass_kg:g} kg', 'cannot carry {mass_kg:g} kg')
    LACKS_TOOLS = _bar(PERSON, ERROR, 'lacks the tools ({tools})', 'lack the tools ({tools})')


class Clause(ReasonTable):
    """Optional parts of other reasons."""

    AGAIN = Code(INFO, '{why}; ', why=())
    BEHIND = Code(INFO, '; behind {count:d} more urgent orders{due}',
                  one='; behind 1 more urgent order{due}')
    PROMPT = Code(INFO, ': {text}')
    FOLLOWERS = Code(INFO, ', and so are {count:d} that came after it',
                     one=', and so is 1 that came after it')
    LOAD_AT = Code(INFO, '; its load is at {place}')


class FieldError(ReasonTable):
    """One error in a rejection. A form shows it at its field, so without the leg's number."""

    IN_LEG = Code(ERROR, 'leg {leg:d}: {words}', '{words}')


_AROUND: Dict[str, Any] = {'again': (_NONE, Clause.AGAIN), 'behind': (_NONE, Clause.BEHIND)}
_OPEN_IT = 'open it with {command} when it is clear', 'reopen the route when it is clear'
_END_IT = 'when all is safe, end it with {command}', 'when all is safe, end the alarm'
_RECOVER_IT = ('see {swarm:why {robot}}; if it has failed, run {swarm:recover {robot}}',
               'get {robot} moving, or recover it')
_CORRECT_IT = ('cancel the order if it still waits and order the load from where it is, or '
               'correct the stock with {swarm:occupy PLACE --load NAME}',
               'cancel the order if it still waits, or correct the stock')
_CHECK_IT = ('check the place; {swarm:recover} lists the open stock differences',
             'check the place, and correct the stock')
_IN_THE_WAY = '{load} at {place} is in the way'
_EMPTY_IT = ('empty the place, or mark it as empty with {swarm:vacate PLACE}',
             'empty the place, or mark it as empty')


def _rejection(code: str, remedy: str) -> Code:
    """Return the row of an error code (`error_codes.py`), whose field is optional."""
    return Need(NOBODY, ERROR, f'{{why}} [{code} {{field:s}}]', '{why}', remedy, why=(),
                earlier=[f'{{why}} [{code}]'])


class OrderReason(Bar):
    """Why an order is as it is, and why an order or operator command is rejected."""

    # First, because it ends with a client's text, which may end like any other sentence
    WAITS_FOR_CONFIRMATION = Need(
        PERSON, WARNING, 'waits for confirmation {wait:d} at {place}{prompt}',
        'waiting at {place}{prompt}', 'confirm it with {swarm:confirm {order} --wait {wait}}',
        'confirm it', prompt=(_NONE, Clause.PROMPT))

    # Rejections with an error code
    MALFORMED = _rejection('malformed', 'fix it and submit it again')
    INVALID = _rejection('invalid', 'fix it and submit it again')
    ID_REUSED = _rejection('id-reused', 'give a new order a new id')
    TOO_OLD = _rejection('too-old', 'check whether it was done; if not, give it a new id')
    QUEUE_FULL = _rejection('queue-full', 'try again later')
    UNDECIDED = _rejection('undecided', 'check the result, then try again')
    SEVERAL = Need(NOBODY, ERROR, '{first}; also {rest}', first=(INVALID,), rest=())

    # Answers to a change of destination
    DESTINATION_KEPT = Need(NOBODY, WARNING, 'order {order:s} still goes to {place}: {why}',
                            why=())
    GOES_TO_FULL = Need(NOBODY, WARNING, 'order {order:s} now goes to {place}, but cannot deliver '
                        'until there is room: {why}', why=())
    GOES_TO = Need(NOBODY, INFO, 'order {order:s} now goes to {place}')
    DROP_BEGUN = Need(NOBODY, INFO, 'order {order:s} is already setting its load down at {place}')
    DROP_UNSETTLED = Need(PERSON, WARNING, 'order {order:s} may have set its load down at '
                          '{place}: recover its robot first')
    DELIVERED = Need(NOBODY, INFO, 'order {order:s} has already delivered its load to {place}')
    ORDER_ENDING = Need(NOBODY, WARNING, 'order {order:s} was cancelled or given up, so its load '
                        'is put back: submit a new order for it')
    NO_TRANSPORT = Need(NOBODY, ERROR,
                        'order {order:s} moves no load: cancel it, and submit a new one')

    # A person took the load off the robot
    LOAD_RESCUED = Need(NOBODY, WARNING,
                        'its load was left at {place}; order {rescue:s} goes on from there', '',
                        'follow it with {swarm:why {rescue}}', 'follow {rescue}')
    LOAD_ARRIVED = Need(NOBODY, INFO, 'its load was left at {place}, its destination', '',
                        'nothing is left to do')
    LOAD_MISSING = Need(PERSON, ERROR, f'its load was left at {UNKNOWN_PLACE}',
                        'its load was reported as damaged or missing',
                        'submit a new order for a replacement')
    LOAD_LEFT = Need(PERSON, ERROR, 'its load was left at {place}', '', 'if the load must still '
                     'be moved, submit a new order that picks it up at {place}')

    # The coordinator has contained an exception
    SET_ASIDE = Need(PERSON, ERROR, 'is set aside after an internal error in {part}: {cause}',
                     'set aside after a software error', 'it is tried again within 5 minutes, or '
                     'cancel it with {swarm:cancel ORDER}; please report the error, with the '
                     "leader's crash report", 'cancel it or wait, and call IT')
    UNEXPLAINED = Need(PERSON, ERROR, 'waits, and an internal error hides why: {cause}',
                       'waiting; a software error hides why',
                       "please report the error, with the leader's crash report", 'call IT')

    # It waits
    CAN_TAKE = Need(NOBODY, INFO, '{again}{count:d} robots can take it now{behind}',
                    one='{again}1 robot can take it now{behind}', **_AROUND)
    NO_ROBOT = Need(AS_CAUSE, WARNING, '{again}no robot can take it: {bars:, }{behind}', '',
                    'run {swarm:why ROBOT} for the robots that are not working',
                    'check the robots that are not working', bars=Bar.codes(), **_AROUND)
    NO_PLACE = Need(AS_CAUSE, WARNING, 'waits for a place: {why}', why=())
    HELD_BACK = Need(AS_CAUSE, INFO, 'is held back: {why}', why=())
    NOT_YET = Need(NOBODY, INFO, 'does not begin before {time}')
    SCHEDULE_PAUSED = Need(PERSON, WARNING, 'is skipped unless its schedule is resumed')
    AFTER_RUNNING = Need(NOBODY, INFO, 'comes after order {order:s}, which {robot:s} is executing')
    AFTER_WAITING = Need(NOBODY, INFO, 'comes after order {order:s}, which is also waiting')
    AFTER_UNDONE = Need(PERSON, WARNING,
                        'comes after order {order:s}, which has ended without being done')
    COMES_AFTER = Need(NOBODY, INFO, 'comes after order {order:s}')

    # It has ended, or is about to
    LOAD_PUT_BACK = Need(AS_CAUSE, WARNING, '{why}; its load stands at {place}', why=())
    LOAD_SET_DOWN = Need(AS_CAUSE, WARNING, '{why}; its load was set down', why=())
    ALREADY_ACTED = Need(NOBODY, INFO, '{why}, but its last step had been done', why=())
    ALREADY_DROPPED = Need(NOBODY, INFO,
                           '{why}, but its load had been set down where it was ordered to', why=())
    PARTS_CANCELLED = Need(NOBODY, INFO, '{why}; {done:d} of its {parts:d} parts were done',
                           why=())
    PARTS_FAILED = Need(PERSON, ERROR,
                        '{done:d} of its {parts:d} parts were done, the others failed')
    CANCELLED_BY = Need(NOBODY, INFO, 'cancelled by {operator}')
    CANCELLED = Need(NOBODY, INFO, 'cancelled')
    SKIPPED = Need(NOBODY, INFO, 'skipped, because its schedule is paused')
    CLOCK_SET_BACK = Need(NOBODY, INFO, 'replaced by an earlier repetition, because the clock was '
                          'set back')
    AFTER_CANCELLED = Need(NOBODY, INFO,
                           'order {order:s}, after which it was to come, was cancelled')
    AFTER_FAILED = Need(PERSON, ERROR, 'order {order:s}, after which it was to come, has failed')
    RESTORED = Need(PERSON, ERROR, 'the fleet was restored from an older backup: hand it in again '
                    'under a new id, if it was not done since')
    WORKED_ON_BEFORE = Need(PERSON, ERROR, '{robot:s} worked on it before the fleet was restored '
                            'from a backup: check what is left to do, and submit that under a new '
                            'id')
    CONFIRMED_BY = Need(NOBODY, INFO, 'confirmed by {operator}')
    CONFIRMED = Need(NOBODY, INFO, 'confirmed')
    CONTINUED = Need(NOBODY, WARNING, '{why}, so it continued', why=())
    NOT_CONFIRMED = Need(PERSON, ERROR, 'nobody confirmed at {place} within {timeout_s:g} s')

    # Why it has this robot
    BY_PLUGIN = Need(NOBODY, INFO, 'chosen by {plugin:s}: {why}', why=())
    PLANNED = Need(NOBODY, INFO, 'planned while it did order {order:s}; {why}', why=())
    ONLY_IDLE = Need(NOBODY, INFO, 'the only idle robot, {away_s:.0f} s away')
    NEAREST = Need(NOBODY, INFO, 'nearest of {idle:d} idle robots, {away_s:.0f} s away; runner-up '
                   '{other:s} {other_s:.0f} s')
    RANKED = Need(NOBODY, INFO,
                  'ranked {rank:d} of {idle:d} idle robots by distance, {away_s:.0f} s away')
    NEAREST_TAKEN = Need(NOBODY, INFO,
                         '{why}; {other:s}, {other_s:.0f} s away, got order {order:s}',
                         why=(RANKED,))
    NAMED_ROBOT = Need(NOBODY, INFO, 'the order names this robot')
    BOUND_ROBOT = Need(NOBODY, INFO, 'this robot has begun the sequence')
    HAS_STRAY_LOAD = Need(NOBODY, INFO, 'it carries a load without an order')
    AHEAD_OF = Need(NOBODY, INFO, 'ahead of the less urgent order {order:s}')
    TAKEN_FROM = Need(NOBODY, INFO, 'taken from the less urgent order {order:s}')

    # Why it is held back
    IDLE_IS_FARTHER = Need(NOBODY, INFO,
                           '{why}; the nearest idle robot, {other:s}, was {other_s:.0f} s away',
                           why=())
    PLANNED_FOR = Need(NOBODY, INFO, 'it is planned for {robot:s}, which finishes order {order:s} '
                       'in {free_in_s:.0f} s and is then {away_s:.0f} s away')
    PLUGIN_DECLINED = Need(NOBODY, INFO, 'the allocator plugin {plugin:s} gave it no robot')
    SITE_CROWDED = Need(NOBODY, INFO, 'the site has room for only one robot to drive at a time; '
                        'order {order:s} goes first')
    CHARGING_FIRST = Need(NOBODY, INFO, 'orders wait until {robot:s} has reached a charger: '
                          'its battery is at {percent:.0f} %')
    DEAD_END_BUSY = Need(NOBODY, INFO, '{place} is in a dead end that serves one robot at a time; '
                         'order {order:s} goes first')
    BUSY_IS_SOONER = Need(NOBODY, INFO, '{robot:s} will get there sooner than an idle robot, '
                          'after order {order:s}')
    EARLY = Need(NOBODY, INFO, '{robot:s} is early for the appointment, and waits')
    HEAD_ON = Need(NOBODY, INFO, '{robot:s} would meet {other:s} head-on in a single lane; order '
                   '{order:s} goes first')
    LONG_WAIT = Need(NOBODY, INFO, '{robot:s} would wait long for {other:s} on its route; order '
                     '{order:s} goes first')

    # Why it lost its robot, or is interrupted
    ROBOT_CLEARED = Need(NOBODY, WARNING, '{robot:s} was cleared away')
    ROBOT_SILENT = Need(NOBODY, WARNING, '{robot:s} fell silent')
    ROBOT_GONE = Need(NOBODY, WARNING, '{robot:s} is gone')
    PREEMPTED = Need(NOBODY, INFO, '{robot:s} was taken away for the more urgent order {order:s}')
    ROBOT_CUT_OFF = Need(NOBODY, WARNING, '{robot:s} has no open route to {place}')
    IDLE_IS_SOONER = Need(NOBODY, INFO, '{robot:s} is idle and {away_s:.0f} s away; {other:s} '
                          'would have needed {other_s:.0f} s')
    IN_ALARM = Need(PERSON, ERROR, 'there is an alarm')
    MUST_CHARGE = Need(NOBODY, INFO, '{robot:s} has to charge: its battery is at {percent:.0f} %')
    CHARGES_AT = Need(NOBODY, INFO,
                      '{robot:s} charges at {place}: its battery is at {percent:.0f} %')
    WAITS_TO_CHARGE = Need(NOBODY, INFO,
                           '{robot:s} waits at {place}: its battery is at {percent:.0f} %')
    CHARGER_YIELDED = Need(NOBODY, INFO, '{robot:s} needs the charger more urgently')
    HANDED_OVER = Need(NOBODY, WARNING, 'the battery of {robot:s}, at {percent:.0f} %, is too low '
                       'to reach {place} and a charger')
    COULD_NOT_DELIVER = Need(PERSON, WARNING, '{robot:s} could not bring the load to {place}')

    # Why it cannot use a place group
    LANE_OBSTRUCTED = Need(NOBODY, INFO, 'a drop in front of {place} would seal it: {why}', why=())
    BESIDES = Need(AS_CAUSE, WARNING, '{why}; besides, {other}', why=(), other=())
    CIRCULAR_WAIT = Need(PERSON, WARNING, '{why}; orders {orders} wait for each other', '',
                         'order one of their loads to a free place, or cancel one of the orders',
                         why=())
    ORDER_IS_STUCK = Need(PERSON, ERROR, '{why}, and its robot {robot:s} cannot move', '',
                          *_RECOVER_IT, why=())
    ORDER_IN_REFUGE = Need(PERSON, WARNING, '{why}, and an alarm holds its robot {robot:s}',
                           why=())
    OTHER_PLACE = Need(NOBODY, INFO, '{step:s} at {place} instead: {why}', why=())
    GROUP_UNUSABLE = Need(AS_CAUSE, WARNING, 'no place of {group} is usable: {why}', why=())
    GROUP_RESERVED = Need(NOBODY, INFO,
                          'the usable places of {group} are reserved for other orders')
    GROUP_FULL = Need(PERSON, WARNING, 'no place of {group} is free')
    GROUP_EMPTY = Need(PERSON, WARNING, 'no place of {group} is known to hold a load')
    GROUP_LACKS_LOAD = Need(PERSON, WARNING,
                            'no place of {group} is known to hold the load {load}')
    GROUP_REMOVED = Need(PERSON, ERROR, 'the site no longer has the place group {group}')

    # Why it cannot use a place
    DROP_FAILED_FOR = Need(PERSON, ERROR,
                           '{robot:s} failed {misses:d} times to drop at {place}: {why}', why=())
    DROP_FAILED = Need(PERSON, ERROR, '{robot:s} failed {misses:d} times to drop at {place}')
    DRIVE_FAILED = Need(PERSON, ERROR, '{robot:s} failed {misses:d} times to reach {place}')
    CONVEYOR_DOWN = Need(PERSON, ERROR, 'conveyor {device}: {trouble}')
    DISPENSER_DOWN = Need(PERSON, ERROR, 'dispenser {device}: {trouble}')
    PLACE_BLOCKED = Need(PERSON, WARNING, '{place} was blocked by an operator', '', *_OPEN_IT)
    PLACE_CUT_OFF = Need(PERSON, WARNING, '{place} is unreachable because the route is blocked',
                         '', *_OPEN_IT)
    PLACE_OBSTRUCTED = Need(PERSON, ERROR, '{place} is blocked by {robot:s}', '', *_RECOVER_IT)
    ROBOT_IN_THE_WAY = Need(PERSON, ERROR, '{place} is cut off by {robot:s}, which cannot move',
                            '', *_RECOVER_IT)
    PLACE_IN_ALARM = Need(PERSON, WARNING, '{place} is closed by the alarm in {area}', '',
                          *_END_IT)
    ALARM_IN_THE_WAY = Need(PERSON, WARNING, '{place} is cut off by the alarm in {area}', '',
                            *_END_IT)
    PLACE_BUSY = Need(NOBODY, INFO, 'another robot waits for a person at {place}')
    PLACE_HOLDS_LOAD = Need(PERSON, WARNING, '{place} holds the load {load}', '', *_EMPTY_IT)
    PLACE_OCCUPIED = Need(PERSON, WARNING, '{place} holds a load', '', *_EMPTY_IT)
    FULL_UNTIL = Need(NOBODY, INFO, '{place} is full until order {order:s} has taken its load')
    PLACE_EMPTY = Need(PERSON, WARNING, '{place} holds no load')
    PLACE_AWAITS_LOAD = Need(NOBODY, INFO,
                             '{place} is where order {order:s} sets its load down first')
    PLACE_AIMED_AT = Need(NOBODY, INFO, '{place} is where order {order:s} sets its load down')
    PLACE_KEPT = Need(NOBODY, INFO,
                      '{place} is kept for the load of order {order:s} until that is delivered')
    PLACE_RESERVED = Need(NOBODY, INFO, '{place} is reserved for order {order:s}')
    PLACE_CLAIMED = Need(NOBODY, INFO, '{place} is reserved for an earlier order')
    PLACE_NAMED = Need(NOBODY, INFO, 'another order names {place}')
    PLACE_TWICE = Need(PERSON, WARNING, 'the order would pick and drop at {place}')
    PLACE_FORBIDDEN = Need(PERSON, ERROR, '{robot:s} is not allowed at {place}')
    PLACE_OUT_OF_REACH = Need(PERSON, ERROR,
                              '{place} at {height_m:g} m is beyond the reach of {robot:s}')
    PLACE_UNUSABLE = Need(PERSON, WARNING, '{robot} cannot use {place}')
    LOAD_CLAIMED = Need(NOBODY, INFO, 'order {order:s} picks up the load at {place}')
    LOAD_TAKEN = Need(PERSON, ERROR, 'order {order:s} has already taken the load from {place}', '',
                      'cancel this order if it still waits, and submit a new one only if another '
                      'load is there')
    LOAD_AWAITED = Need(NOBODY, INFO, 'order {order:s} moves the load first')
    BURIED_UNTIL = Need(NOBODY, INFO, '{place} is behind {loads}; order {order:s} goes first')
    BURIED = Need(PERSON, WARNING, '{place} is behind {loads}, which no order can remove now', '',
                  'order the loads in front to another place')
    DIG_PLANNED = Need(NOBODY, INFO, _IN_THE_WAY + '; the fleet will move it to a free place')
    DIG_AWAITED = Need(NOBODY, INFO, _IN_THE_WAY + '; order {order:s} goes first')
    DIG_NO_PLACE = Need(PERSON, WARNING, _IN_THE_WAY + ', and there is no free place to move it '
                        'to', '', 'free or reopen a storage place outside its lane that is in '
                        'front of no ordered load, or order that load to a station')
    DIG_NO_ROBOT = Need(PERSON, WARNING, _IN_THE_WAY + ', and no robot can move it', '',
                        'put a robot into service that can carry and reach it, or move it by hand')
    DIG_UNCHECKED = Need(PERSON, WARNING, _IN_THE_WAY + ', and has an open stock difference', '',
                         *_CHECK_IT)
    DIG_STOPPED = Need(PERSON, WARNING, _IN_THE_WAY + '; digging has stopped with order {dig:s}',
                       '', 'order that load to another place, or submit this order again')
    DUG_AWAY = Need(NOBODY, INFO, 'digging has moved its load to {place}')
    LANE_AWAITED = Need(NOBODY, INFO, 'order {order:s} needs a deeper place of {lane} first')
    STORAGE_FULL = Need(PERSON, WARNING, 'no storage place is free to put the load {load} back',
                        '', 'empty a storage place, or record where one is free')
    LANE_YIELDED = Need(NOBODY, INFO, 'another load has to leave {place} first')
    SAME_LANE = Need(PERSON, WARNING, 'the load would go back into its own lane {lane}')
    LOAD_ELSEWHERE = Need(PERSON, ERROR, 'the load {load} is recorded at {other}, not at {place}',
                          '', *_CORRECT_IT)
    LOAD_NOT_FOUND = Need(PERSON, ERROR,
                          'the load {load} is not at {place}, and its location is unknown', '',
                          *_CHECK_IT)
    LOAD_UNLOCATED = Need(PERSON, ERROR, 'the location of the load {load} is unknown', '',
                          'record it with {swarm:occupy PLACE --load NAME}, or order it with its '
                          'pick place', 'correct the stock, or order it with its pickup place')
    LOAD_IS_THERE = Need(PERSON, WARNING, 'the load {load} is already at {place}')
    LOAD_AMBIGUOUS = Need(PERSON, ERROR, 'two loads have the id {load}', '', *_CHECK_IT)
    OTHER_LOAD_THERE = Need(PERSON, ERROR, 'the load at {place} is {other}, not {load}', '',
                            *_CORRECT_IT)
    FOUND_EMPTY = Need(PERSON, ERROR, '{robot:s} found no load at {place}', '', *_CHECK_IT)
    FOUND_OCCUPIED = Need(PERSON, ERROR, '{robot:s} found {place} occupied', '', *_CHECK_IT)
    FOUND_OTHER_LOAD = Need(PERSON, ERROR, '{robot:s} found another load at {place}: {load}', '',
                            *_CHECK_IT)
    LOAD_NOT_ACCEPTED = Need(PERSON, ERROR, '{place} does not accept this kind of load')
    LOAD_NEEDS_MORE = Need(PERSON, ERROR,
                           '{place} holds a {kind}: give the order its load_mass_kg and tools')
    LOAD_UNSUITABLE = Need(PERSON, ERROR, '{place} holds a {kind}, which {drop} does not accept')
    NEAREST_FREE = Need(NOBODY, INFO, 'the best free place')
    NO_CHARGER = Need(NOBODY, INFO, 'no charger is free')
    CHARGERS_REMOVED = Need(PERSON, ERROR, 'the last charger was removed from the site')
    CHARGER_IN_USE = Need(NOBODY, INFO, '{place} is in use')
    CHARGER_NEEDED = Need(NOBODY, INFO, '{place} is needed by robots with low batteries')
    CHARGER_DEAD = Need(PERSON, ERROR, '{place} gives no current')

    # Answers to operator commands
    NOW_CANCELLED = Need(NOBODY, INFO, 'order {order:s} is CANCELLED{followers}{load}',
                         followers=(_NONE, Clause.FOLLOWERS), load=(_NONE, Clause.LOAD_AT))
    ORDER_ENDED = Need(NOBODY, WARNING, 'order {order:s} has ended: it is {state:s}')
    ORDER_UNKNOWN = Need(NOBODY, ERROR,
                         'unknown order {order}: it was never accepted, or ended long ago')
    ORDER_IS_GROUP = Need(NOBODY, ERROR, '{order} is a group, not an order: use `--group {order}`',
                          '{order} is a group, not an order')
    ROBOT_ON_FLOOR = Need(NOBODY, ERROR, '{robot} is still in the fleet or blocks a lane: switch '
                          'it off, move it away, and recover it as removed first')
    ROBOT_STILL_NEEDED = Need(NOBODY, ERROR, 'order {order} still depends on {robot}: recover its '
                              'load or cancel it first')
    ROBOT_UNKNOWN = Need(NOBODY, ERROR, '{robot:s} is unknown')
    ALREADY_ENROLLED = Need(NOBODY, ERROR, '{robot:s} is already enrolled and has reserved '
                            '{nodes}: clear it first',
                            '{robot} is already part of the fleet: remove it first')
    RECOVERY_OUTDATED = Need(NOBODY, WARNING, '{robot:s} was recovered already, or its situation '
                             'has changed since the preview, so this request did nothing: look '
                             'again')
    REJECTED = Need(NOBODY, ERROR, 'rejected by the leader', 'rejected by the fleet')
    NO_FLEET_STATUS = Need(PERSON, ERROR, 'no leader: no recent fleet status was received',
                           'fleet control is not reachable')
    NO_LEADER = Need(PERSON, ERROR, 'There is no leader: the coordinators are electing one or are '
                     'unreachable{more}', 'Fleet control is not reachable')
    SIMULATION_PAUSED = Need(NOBODY, WARNING, 'The simulation is paused: resume it with `swarm '
                             'sim resume`, or with Resume in the web UI',
                             'The simulation is paused: resume it')
    NO_ANSWER = Need(PERSON, ERROR, '{what}. {why}', why=(NO_LEADER, SIMULATION_PAUSED))


STRANDED = OrderReason.LOAD_RESCUED, OrderReason.LOAD_ARRIVED, OrderReason.LOAD_LEFT
"""The codes of an order whose load a person took off its robot."""

NEEDS_RECOVERY = (OrderReason.ROBOT_IN_THE_WAY, OrderReason.PLACE_OBSTRUCTED,
                  OrderReason.ORDER_IS_STUCK)
"""The codes of an order that waits until a person has recovered a robot."""

BY_ALARM = OrderReason.PLACE_IN_ALARM, OrderReason.ALARM_IN_THE_WAY
"""The codes of an order that waits until the alarm in an area has ended."""

BY_DEEP_LANE = OrderReason.BURIED_UNTIL, OrderReason.LANE_AWAITED
"""The codes of an order that waits for its turn in a deep lane."""

LOAD_IN_THE_WAY = OrderReason.BURIED, OrderReason.PLACE_HOLDS_LOAD, OrderReason.PLACE_OCCUPIED
"""The codes of an order that is held up by a load which no order removes."""

WILL_PASS = (OrderReason.GROUP_RESERVED, OrderReason.LOAD_CLAIMED, OrderReason.ORDER_IN_REFUGE,
             OrderReason.LOAD_AWAITED, OrderReason.FULL_UNTIL, OrderReason.LANE_OBSTRUCTED,
             OrderReason.DIG_PLANNED, OrderReason.DIG_AWAITED, OrderReason.DUG_AWAY,
             *NEEDS_RECOVERY, *BY_ALARM, *BY_DEEP_LANE)
"""The codes of a held order that waits without a time limit."""


STORED_CODES = {code.name: code for code in (
    *OrderReason.codes(), *Clause.codes(), ReasonTable.NONE, ReasonTable.OTHER)}
"""The rows that the log may name."""

_RELEASED = {row.name: row for row in (*ReleasedReason.codes(), *ReleasedClause.codes())}
for _row in _RELEASED.values():  # coordinators of earlier releases send these
    STORED_CODES[_row.name].also_read(_row.templates)
_LATER = {code for code in (*OrderReason.codes(), *Clause.codes()) if code.name not in _RELEASED}


class ReleasedSentence(Reason):
    """A reason whose text is what an earlier release has stored, or would have."""

    __slots__ = ()


@lru_cache(maxsize=4096)
def read_released(text: str) -> Reason:
    """Return the reason behind a sentence that was stored by or for releases up to 0.3.0."""
    current = OrderReason.read(text)  # `released_sentence` has no other words for a later code
    has_later_code = any(part.code in _LATER for part in current.parts())
    return _with_current_codes(current if has_later_code else ReleasedReason.read(text))


def _with_current_codes(reason: Reason) -> Reason:
    return ReleasedSentence(reason, STORED_CODES[reason.code.name],
                            reason.with_parts(_with_current_codes))


def released_sentence(reason: str) -> str:
    """Return a reason in the words of release 0.3.0; a code that it lacked has today's words."""
    if not isinstance(reason, Reason) or isinstance(reason, ReleasedSentence):
        return str(reason)
    if STORED_CODES.get(reason.code.name) is not reason.code:
        return str(reason)
    row = _RELEASED.get(reason.code.name, reason.code)
    return row.sentence(reason.with_parts(released_sentence))


def for_operator(text: str) -> str:
    """Return a rejection in an operator's words; a prefix such as `queue full:` stays."""
    reason = OrderReason.read(text)
    return text if 'field' in reason.args else reason.operator_text
