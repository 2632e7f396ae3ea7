# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The table of reasons for orders, and for rejected orders and operator commands.

Replicas write some of these sentences into the fleet state and compare its digest. Those are part
of the stored format and never change. If you reword any other, keep the old one in `earlier`.

`OrderReason.read` takes the first row that matches, so a sentence that can contain another one
comes first. In a remedy, `{swarm:why r1}` is a command line for the fleet in question.
"""

from typing import Any, Dict

from robot_swarm_orch.domain.reasons import Code, ERROR, INFO, ReasonTable, Severity, WARNING

_NONE = ReasonTable.NONE

UNKNOWN_PLACE = 'an unknown place'
"""Where the log strands a load that is damaged or missing, so that every release can apply it."""


def _bar(severity: Severity, one: str, many: str, operator: str = '', *earlier: str) -> Code:
    """Return the row of a bar. `who` is a robot, or a number of them; `operator` follows `is`."""
    return Code(severity, '{who:s} ' + many, operator and '{who:s} are ' + operator,
                one='{who:s} ' + one, operator_one=operator and '{who:s} is ' + operator,
                earlier=['{who:s} ' + words for words in earlier])


class Bar(ReasonTable):
    """What keeps a robot from an order. Each rule of allocation answers with a row, or None."""

    NO_ROBOTS = Code(ERROR, 'none is enrolled', 'the fleet has no robots')
    NOT_ENROLLED = _bar(ERROR, 'is not enrolled', 'are not enrolled', 'not part of the fleet')
    NEVER_CONNECTED = _bar(WARNING, 'has never connected', 'have never connected')
    LOST = _bar(ERROR, 'is lost', 'are lost')
    BUSY = _bar(INFO, 'is busy with an order', 'are busy with orders', '',
                'carries out an order', 'carry out orders')
    AT_DEVICE = _bar(WARNING, 'is waiting for its payload device',
                     'are waiting for their payload devices')
    STRAY_LOAD = _bar(ERROR, 'carries a load without an order', 'carry loads without an order')
    DRAINED = _bar(WARNING, 'is drained', 'are drained', 'out of service')
    PAUSED = _bar(WARNING, 'is paused', 'are paused')
    OFFLINE = _bar(ERROR, 'is offline', 'are offline')
    STOPPED = _bar(ERROR, 'is latched by an emergency stop', 'are latched by an emergency stop',
                   'under an emergency stop')
    MANUAL = _bar(WARNING, 'is in manual mode', 'are in manual mode')
    ALARM = _bar(ERROR, 'is stopped by the alarm', 'are stopped by the alarm')
    JOINING = _bar(WARNING, 'is joining', 'are joining')
    NOT_READY = _bar(WARNING, 'is not ready', 'are not ready')
    ROBOT_SET_ASIDE = _bar(ERROR, 'has caused an internal error', 'have caused internal errors',
                           'set aside after a software error')
    JUST_ENDED = _bar(INFO, 'has just ended a command', 'have just ended a command')
    CHARGING = _bar(INFO, 'charges', 'charge')
    APPOINTMENT = _bar(INFO, 'stays for an appointment', 'stay for appointments')
    LOW_BATTERY = _bar(WARNING, 'has too little battery', 'have too little battery')
    NO_ROUTE = _bar(WARNING, 'has no open route there', 'have no open route there')
    NOT_ALLOWED = _bar(ERROR, 'is not allowed there', 'are not allowed there')
    OUT_OF_REACH = _bar(ERROR, 'cannot reach that height', 'cannot reach that height')
    NO_DEVICE = _bar(ERROR, 'has no responding payload device',
                     'have no responding payload device')
    TOO_HEAVY = _bar(ERROR, 'cannot carry {mass_kg:g} kg', 'cannot carry {mass_kg:g} kg')
    LACKS_TOOLS = _bar(ERROR, 'lacks the tools ({tools})', 'lack the tools ({tools})')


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
_EMPTY_IT = ('empty the place, or mark it as empty with {swarm:vacate PLACE}',
             'empty the place, or mark it as empty')


def _rejection(code: str, remedy: str, *earlier: str) -> Code:
    """Return the row of an error code (`error_codes.py`). Release 0.1 had a prefix instead."""
    return Code(ERROR, f'{{why}} [{code} {{field:s}}]', '{why}', remedy, why=(),
                earlier=[f'{{why}} [{code}]', *(f'{start}: {{why}}' for start in earlier)])


class OrderReason(Bar):
    """Why an order is as it is, and why an order or operator command is rejected."""

    # First, because it ends with a client's text, which may end like any other sentence
    WAITS_FOR_CONFIRMATION = Code(
        WARNING, 'waits for confirmation {wait:d} at {place}{prompt}',
        'waiting at {place}{prompt}', 'confirm it with {swarm:confirm {order} --wait {wait}}',
        'confirm it', prompt=(_NONE, Clause.PROMPT))

    # Rejections with an error code
    MALFORMED = _rejection('malformed', 'fix it and submit it again', 'malformed')
    INVALID = _rejection('invalid', 'fix it and submit it again')
    ID_REUSED = _rejection('id-reused', 'give a new order a new id', 'id reused')
    TOO_OLD = _rejection('too-old', 'check whether it was done; if not, give it a new id')
    QUEUE_FULL = _rejection('queue-full', 'try again later', 'queue full')
    UNDECIDED = _rejection('undecided', 'check the result, then try again', 'not decided here',
                           'the leader changed meanwhile')
    SEVERAL = Code(ERROR, '{first}; also {rest}', first=(INVALID,), rest=())

    # Answers to a change of destination
    DESTINATION_KEPT = Code(WARNING, 'order {order:s} still goes to {place}: {why}', why=())
    GOES_TO = Code(INFO, 'order {order:s} now goes to {place}')
    DROP_BEGUN = Code(INFO, 'order {order:s} is already setting its load down at {place}')
    DROP_UNSETTLED = Code(WARNING, 'order {order:s} may have set its load down at {place}: '
                          'recover its robot first')
    DELIVERED = Code(INFO, 'order {order:s} has already delivered its load to {place}')
    ORDER_ENDING = Code(WARNING, 'order {order:s} was cancelled or given up, so its load is put '
                        'back: submit a new order for it')
    NO_TRANSPORT = Code(ERROR, 'order {order:s} moves no load: cancel it, and submit a new one')

    # A person took the load off the robot
    LOAD_RESCUED = Code(WARNING, 'its load was left at {place}; order {rescue:s} goes on from '
                        'there', '', 'follow it with {swarm:why {rescue}}', 'follow {rescue}')
    LOAD_ARRIVED = Code(INFO, 'its load was left at {place}, its destination', '',
                        'nothing is left to do')
    LOAD_MISSING = Code(ERROR, f'its load was left at {UNKNOWN_PLACE}', 'its load was reported as '
                        'damaged or missing', 'submit a new order for a replacement')
    LOAD_LEFT = Code(ERROR, 'its load was left at {place}', '', 'if the load must still be moved, '
                     'submit a new order that picks it up at {place}')

    # The coordinator has contained an exception
    SET_ASIDE = Code(ERROR, 'is set aside after an internal error in {part}: {cause}',
                     'set aside after a software error', 'it is tried again within 5 minutes, or '
                     'cancel it with {swarm:cancel ORDER}; please report the error, with the '
                     "leader's crash report", 'cancel it or wait, and call IT')
    UNEXPLAINED = Code(ERROR, 'waits, and an internal error hides why: {cause}',
                       'waiting; a software error hides why',
                       "please report the error, with the leader's crash report", 'call IT')

    # It waits
    CAN_TAKE = Code(INFO, '{again}{count:d} robots can take it now{behind}',
                    one='{again}1 robot can take it now{behind}', **_AROUND)
    NO_ROBOT = Code(WARNING, '{again}no robot can take it: {bars:, }{behind}', '',
                    'run {swarm:why ROBOT} for the robots that are not working',
                    'check the robots that are not working', bars=Bar.codes(), **_AROUND)
    NO_PLACE = Code(WARNING, 'waits for a place: {why}', why=())
    HELD_BACK = Code(INFO, 'is held back: {why}', why=())
    NOT_YET = Code(INFO, 'does not begin before {time}')
    SCHEDULE_PAUSED = Code(WARNING, 'is skipped unless its schedule is resumed')
    AFTER_RUNNING = Code(INFO, 'comes after order {order:s}, which {robot:s} is executing')
    AFTER_WAITING = Code(INFO, 'comes after order {order:s}, which is also waiting')
    AFTER_UNDONE = Code(WARNING, 'comes after order {order:s}, which has ended without being done')
    COMES_AFTER = Code(INFO, 'comes after order {order:s}')

    # It has ended, or is about to
    LOAD_PUT_BACK = Code(WARNING, '{why}; its load stands at {place}', why=())
    LOAD_SET_DOWN = Code(WARNING, '{why}; its load was set down', why=())
    ALREADY_ACTED = Code(INFO, '{why}, but its last step had been done', why=())
    ALREADY_DROPPED = Code(INFO, '{why}, but its load had been set down where it was ordered to',
                           why=())
    PARTS_CANCELLED = Code(INFO, '{why}; {done:d} of its {parts:d} parts were done', why=())
    PARTS_FAILED = Code(ERROR, '{done:d} of its {parts:d} parts were done, the others failed')
    CANCELLED_BY = Code(INFO, 'cancelled by {operator}')
    CANCELLED = Code(INFO, 'cancelled')
    SKIPPED = Code(INFO, 'skipped, because its schedule is paused')
    AFTER_CANCELLED = Code(INFO, 'order {order:s}, after which it was to come, was cancelled')
    AFTER_FAILED = Code(ERROR, 'order {order:s}, after which it was to come, has failed')
    RESTORED = Code(ERROR, 'the fleet was restored from an older backup: hand it in again under a '
                    'new id, if it was not done since')
    WORKED_ON_BEFORE = Code(ERROR, '{robot:s} worked on it before the fleet was restored from a '
                            'backup: check what is left to do, and submit that under a new id')
    CONFIRMED_BY = Code(INFO, 'confirmed by {operator}')
    CONFIRMED = Code(INFO, 'confirmed')
    CONTINUED = Code(WARNING, '{why}, so it continued', why=())
    NOT_CONFIRMED = Code(ERROR, 'nobody confirmed at {place} within {timeout_s:g} s')

    # Why it has this robot
    BY_PLUGIN = Code(INFO, 'chosen by {plugin:s}: {why}', why=())
    PLANNED = Code(INFO, 'planned while it did order {order:s}; {why}', why=())
    ONLY_IDLE = Code(INFO, 'the only idle robot, {away_s:.0f} s away')
    NEAREST = Code(INFO, 'nearest of {idle:d} idle robots, {away_s:.0f} s away; runner-up '
                   '{other:s} {other_s:.0f} s')
    RANKED = Code(INFO, 'ranked {rank:d} of {idle:d} idle robots by distance, {away_s:.0f} s away')
    NEAREST_TAKEN = Code(INFO, '{why}; {other:s}, {other_s:.0f} s away, got order {order:s}',
                         why=(RANKED,))
    NAMED_ROBOT = Code(INFO, 'the order names this robot')
    AHEAD_OF = Code(INFO, 'ahead of the less urgent order {order:s}')
    TAKEN_FROM = Code(INFO, 'taken from the less urgent order {order:s}')

    # Why it is held back
    IDLE_IS_FARTHER = Code(INFO, '{why}; the nearest idle robot, {other:s}, was {other_s:.0f} s '
                           'away', why=())
    PLANNED_FOR = Code(INFO, 'it is planned for {robot:s}, which finishes order {order:s} in '
                       '{free_in_s:.0f} s and is then {away_s:.0f} s away')
    PLUGIN_DECLINED = Code(INFO, 'the allocator plugin {plugin:s} gave it no robot')
    SITE_CROWDED = Code(INFO, 'the site has room for only one robot to drive at a time; order '
                        '{order:s} goes first')
    CHARGING_FIRST = Code(INFO, 'the site is so crowded that orders wait until {robot:s} has '
                          'reached a charger: its battery is at {percent:.0f} %')
    DEAD_END_BUSY = Code(INFO, '{place} is in a dead end that serves one robot at a time; order '
                         '{order:s} goes first')
    BUSY_IS_SOONER = Code(INFO, '{robot:s} will get there sooner than an idle robot, after order '
                          '{order:s}')
    EARLY = Code(INFO, '{robot:s} is early for the appointment, and waits')
    HEAD_ON = Code(INFO, '{robot:s} would meet {other:s} head-on in a single lane; order '
                   '{order:s} goes first')
    LONG_WAIT = Code(INFO, '{robot:s} would wait long for {other:s} on its route; order '
                     '{order:s} goes first')

    # Why it lost its robot, or is interrupted
    ROBOT_CLEARED = Code(WARNING, '{robot:s} was cleared away')
    ROBOT_SILENT = Code(WARNING, '{robot:s} fell silent')
    ROBOT_GONE = Code(WARNING, '{robot:s} is gone')
    PREEMPTED = Code(INFO, '{robot:s} was taken away for the more urgent order {order:s}')
    ROBOT_CUT_OFF = Code(WARNING, '{robot:s} has no open route to {place}')
    IDLE_IS_SOONER = Code(INFO, '{robot:s} is idle and {away_s:.0f} s away; {other:s} would have '
                          'needed {other_s:.0f} s')
    IN_ALARM = Code(ERROR, 'there is an alarm')
    MUST_CHARGE = Code(INFO, '{robot:s} has to charge: its battery is at {percent:.0f} %')
    CHARGES_AT = Code(INFO, '{robot:s} charges at {place}: its battery is at {percent:.0f} %')
    WAITS_TO_CHARGE = Code(INFO, '{robot:s} waits at {place}: its battery is at {percent:.0f} %')
    CHARGER_YIELDED = Code(INFO, '{robot:s} needs the charger more urgently')
    HANDED_OVER = Code(WARNING, 'the battery of {robot:s}, at {percent:.0f} %, is too low to '
                       'reach {place} and a charger')
    COULD_NOT_DELIVER = Code(WARNING, '{robot:s} could not bring the load to {place}')

    # Why it cannot use a place group
    BESIDES = Code(WARNING, '{why}; besides, {other}', why=(), other=())
    ORDER_IS_STUCK = Code(ERROR, '{why}, and its robot {robot:s} cannot move', '', *_RECOVER_IT,
                          why=())
    ORDER_IN_REFUGE = Code(WARNING, '{why}, and an alarm holds its robot {robot:s}', why=())
    OTHER_PLACE = Code(INFO, '{step:s} at {place} instead: {why}', why=())
    GROUP_UNUSABLE = Code(WARNING, 'no place of {group} is usable: {why}', why=())
    GROUP_RESERVED = Code(INFO, 'the usable places of {group} are reserved for other orders')
    GROUP_FULL = Code(WARNING, 'no place of {group} is free')
    GROUP_EMPTY = Code(WARNING, 'no place of {group} is known to hold a load')
    GROUP_LACKS_LOAD = Code(WARNING, 'no place of {group} is known to hold the load {load}')
    GROUP_REMOVED = Code(ERROR, 'the site no longer has the place group {group}')

    # Why it cannot use a place
    DROP_FAILED_FOR = Code(ERROR, '{robot:s} failed {misses:d} times to drop at {place}: {why}',
                           why=())
    DROP_FAILED = Code(ERROR, '{robot:s} failed {misses:d} times to drop at {place}')
    DRIVE_FAILED = Code(ERROR, '{robot:s} failed {misses:d} times to reach {place}')
    CONVEYOR_DOWN = Code(ERROR, 'conveyor {device}: {trouble}')
    DISPENSER_DOWN = Code(ERROR, 'dispenser {device}: {trouble}')
    PLACE_BLOCKED = Code(WARNING, '{place} was blocked by an operator', '', *_OPEN_IT,
                         earlier=['{place} is blocked by people'])
    PLACE_CUT_OFF = Code(WARNING, '{place} is unreachable because the route is blocked', '',
                         *_OPEN_IT, earlier=['{place} is out of reach behind what is blocked'])
    PLACE_OBSTRUCTED = Code(ERROR, '{place} is blocked by {robot:s}', '', *_RECOVER_IT)
    ROBOT_IN_THE_WAY = Code(ERROR, '{place} is cut off by {robot:s}, which cannot move', '',
                            *_RECOVER_IT)
    PLACE_IN_ALARM = Code(WARNING, '{place} is closed by the alarm in {area}', '', *_END_IT)
    ALARM_IN_THE_WAY = Code(WARNING, '{place} is cut off by the alarm in {area}', '', *_END_IT)
    PLACE_BUSY = Code(INFO, 'another robot waits for a person at {place}')
    PLACE_HOLDS_LOAD = Code(WARNING, '{place} holds the load {load}', '', *_EMPTY_IT)
    PLACE_OCCUPIED = Code(WARNING, '{place} holds a load', '', *_EMPTY_IT)
    PLACE_EMPTY = Code(WARNING, '{place} holds no load')
    PLACE_AWAITS_LOAD = Code(INFO, '{place} is where order {order:s} sets its load down first')
    PLACE_AIMED_AT = Code(INFO, '{place} is where order {order:s} sets its load down')
    PLACE_KEPT = Code(INFO, '{place} is kept for the load of order {order:s} until that is '
                      'delivered')
    PLACE_RESERVED = Code(INFO, '{place} is reserved for order {order:s}')
    PLACE_CLAIMED = Code(INFO, '{place} is reserved for an earlier order')
    PLACE_NAMED = Code(INFO, 'another order names {place}')
    PLACE_TWICE = Code(WARNING, 'the order would pick and drop at {place}')
    PLACE_FORBIDDEN = Code(ERROR, '{robot:s} is not allowed at {place}')
    PLACE_OUT_OF_REACH = Code(ERROR, '{place} at {height_m:g} m is beyond the reach of {robot:s}')
    PLACE_UNUSABLE = Code(WARNING, '{robot} cannot use {place}')
    LOAD_CLAIMED = Code(INFO, 'order {order:s} picks up the load at {place}')
    LOAD_TAKEN = Code(ERROR, 'order {order:s} has already taken the load from {place}', '',
                      'cancel this order if it still waits, and submit a new one only if another '
                      'load is there')
    LOAD_AWAITED = Code(INFO, 'order {order:s} moves the load first')
    BURIED_UNTIL = Code(INFO, '{place} is behind {loads}; order {order:s} goes first')
    BURIED = Code(WARNING, '{place} is behind {loads}, which no order can remove now', '',
                  'order the loads in front to another place')
    LANE_AWAITED = Code(INFO, 'order {order:s} needs a deeper place of {lane} first')
    LANE_YIELDED = Code(INFO, 'another load has to leave {place} first')
    SAME_LANE = Code(WARNING, 'the load would go back into its own lane {lane}')
    LOAD_ELSEWHERE = Code(ERROR, 'the load {load} is recorded at {other}, not at {place}', '',
                          *_CORRECT_IT)
    LOAD_NOT_FOUND = Code(ERROR, 'the load {load} is not at {place}, and its location is unknown',
                          '', *_CHECK_IT)
    LOAD_UNLOCATED = Code(ERROR, 'the location of the load {load} is unknown', '',
                          'record it with {swarm:occupy PLACE --load NAME}, or order it with its '
                          'pick place', 'correct the stock, or order it with its pickup place')
    LOAD_IS_THERE = Code(WARNING, 'the load {load} is already at {place}')
    LOAD_AMBIGUOUS = Code(ERROR, 'two loads have the id {load}', '', *_CHECK_IT)
    OTHER_LOAD_THERE = Code(ERROR, 'the load at {place} is {other}, not {load}', '', *_CORRECT_IT)
    FOUND_EMPTY = Code(ERROR, '{robot:s} found no load at {place}', '', *_CHECK_IT)
    FOUND_OCCUPIED = Code(ERROR, '{robot:s} found {place} occupied', '', *_CHECK_IT)
    FOUND_OTHER_LOAD = Code(ERROR, '{robot:s} found another load at {place}: {load}', '',
                            *_CHECK_IT)
    LOAD_NOT_ACCEPTED = Code(ERROR, '{place} does not accept this kind of load')
    LOAD_NEEDS_MORE = Code(ERROR, '{place} holds a {kind}: give the order its load_mass_kg and '
                           'tools')
    LOAD_UNSUITABLE = Code(ERROR, '{place} holds a {kind}, which {drop} does not accept')
    NEAREST_FREE = Code(INFO, 'the nearest free place')
    NO_CHARGER = Code(INFO, 'no charger is free')
    CHARGERS_REMOVED = Code(ERROR, 'the last charger was removed from the site')
    CHARGER_IN_USE = Code(INFO, '{place} is in use')
    CHARGER_NEEDED = Code(INFO, '{place} is needed by robots with low batteries')
    CHARGER_DEAD = Code(ERROR, '{place} gives no current')

    # Answers to operator commands
    NOW_CANCELLED = Code(INFO, 'order {order:s} is CANCELLED{followers}{load}',
                         followers=(_NONE, Clause.FOLLOWERS), load=(_NONE, Clause.LOAD_AT))
    ORDER_ENDED = Code(WARNING, 'order {order:s} has ended: it is {state:s}')
    ORDER_UNKNOWN = Code(ERROR, 'unknown order {order}: it was never accepted, or ended long ago')
    ORDER_IS_GROUP = Code(ERROR, '{order} is a group, not an order: use `--group {order}`',
                          '{order} is a group, not an order')
    ROBOT_ON_FLOOR = Code(ERROR, '{robot} is still in the fleet or blocks a lane: switch it off, '
                          'move it away, and recover it as removed first')
    ROBOT_STILL_NEEDED = Code(ERROR, 'order {order} still depends on {robot}: recover its load or '
                              'cancel it first')
    ROBOT_UNKNOWN = Code(ERROR, '{robot:s} is unknown')
    ALREADY_ENROLLED = Code(ERROR, '{robot:s} is already enrolled and has reserved {nodes}: clear '
                            'it first', '{robot} is already part of the fleet: remove it first')
    RECOVERY_OUTDATED = Code(WARNING, '{robot:s} was recovered already, or its situation has '
                             'changed since the preview, so this request did nothing: look again')
    REJECTED = Code(ERROR, 'rejected by the leader', 'rejected by the fleet')
    NO_FLEET_STATUS = Code(ERROR, 'no leader: no recent fleet status was received',
                           'fleet control is not reachable')
    NO_LEADER = Code(ERROR, 'There is no leader: the coordinators are electing one or are '
                     'unreachable{more}', 'Fleet control is not reachable')
    SIMULATION_PAUSED = Code(WARNING, 'The simulation is paused: resume it with `swarm sim '
                             'resume`, or with Resume in the web UI',
                             'The simulation is paused: resume it')
    NO_ANSWER = Code(ERROR, '{what}. {why}', why=(NO_LEADER, SIMULATION_PAUSED))


STRANDED = OrderReason.LOAD_RESCUED, OrderReason.LOAD_ARRIVED, OrderReason.LOAD_LEFT
"""The codes of an order whose load a person took off its robot."""

NEEDS_RECOVERY = (OrderReason.ROBOT_IN_THE_WAY, OrderReason.PLACE_OBSTRUCTED,
                  OrderReason.ORDER_IS_STUCK)
"""The codes of an order that waits until a person has recovered a robot."""

BY_ALARM = OrderReason.PLACE_IN_ALARM, OrderReason.ALARM_IN_THE_WAY
"""The codes of an order that waits until the alarm in an area has ended."""

BY_DEEP_LANE = OrderReason.BURIED_UNTIL, OrderReason.LANE_AWAITED
"""The codes of an order that waits for its turn in a deep lane."""

WILL_PASS = (OrderReason.GROUP_RESERVED, OrderReason.LOAD_CLAIMED, OrderReason.ORDER_IN_REFUGE,
             OrderReason.LOAD_AWAITED, *NEEDS_RECOVERY, *BY_ALARM, *BY_DEEP_LANE)
"""The codes of a held order that waits without a time limit."""


def for_operator(text: str) -> str:
    """Return a rejection in an operator's words; a prefix such as `queue full:` stays."""
    reason = OrderReason.read(text)
    return text if 'field' in reason.args else reason.operator_text
