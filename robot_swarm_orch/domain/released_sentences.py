# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The sentences that releases up to 0.3.0 stored in place of reason codes. Never change this file.

Their logs and snapshots contain these texts, and their state digests cover them. So the texts are
read from such data, and written while a member of such a release may be in the cluster. A row has
the name of its code in `order_reasons.py`; the first row that matches a text counts.
"""

from typing import Any

from robot_swarm_orch.domain.reasons import Code, INFO, ReasonTable

_NONE = ReasonTable.NONE


def _row(text: str, **more: Any) -> Code:
    return Code(INFO, text, **more)


def _bar(one: str, many: str, *earlier: str) -> Code:
    return _row('{who:s} ' + many, one='{who:s} ' + one,
                earlier=['{who:s} ' + words for words in earlier])


class ReleasedBar(ReasonTable):
    """The rows of `Bar`."""

    NO_ROBOTS = _row('none is enrolled')
    NOT_ENROLLED = _bar('is not enrolled', 'are not enrolled')
    NEVER_CONNECTED = _bar('has never connected', 'have never connected')
    LOST = _bar('is lost', 'are lost')
    BUSY = _bar(
        'is busy with an order', 'are busy with orders', 'carries out an order',
        'carry out orders')
    AT_DEVICE = _bar('is waiting for its payload device', 'are waiting for their payload devices')
    STRAY_LOAD = _bar('carries a load without an order', 'carry loads without an order')
    DRAINED = _bar('is drained', 'are drained')
    PAUSED = _bar('is paused', 'are paused')
    OFFLINE = _bar('is offline', 'are offline')
    STOPPED = _bar('is latched by an emergency stop', 'are latched by an emergency stop')
    MANUAL = _bar('is in manual mode', 'are in manual mode')
    ALARM = _bar('is stopped by the alarm', 'are stopped by the alarm')
    JOINING = _bar('is joining', 'are joining')
    NOT_READY = _bar('is not ready', 'are not ready')
    ROBOT_SET_ASIDE = _bar('has caused an internal error', 'have caused internal errors')
    JUST_ENDED = _bar('has just ended a command', 'have just ended a command')
    CHARGING = _bar('charges', 'charge')
    APPOINTMENT = _bar('stays for an appointment', 'stay for appointments')
    LOW_BATTERY = _bar('has too little battery', 'have too little battery')
    NO_ROUTE = _bar('has no open route there', 'have no open route there')
    NOT_ALLOWED = _bar('is not allowed there', 'are not allowed there')
    OUT_OF_REACH = _bar('cannot reach that height', 'cannot reach that height')
    NO_DEVICE = _bar('has no responding payload device', 'have no responding payload device')
    TOO_HEAVY = _bar('cannot carry {mass_kg:g} kg', 'cannot carry {mass_kg:g} kg')
    LACKS_TOOLS = _bar('lacks the tools ({tools})', 'lack the tools ({tools})')


class ReleasedClause(ReasonTable):
    """The rows of `Clause`."""

    AGAIN = _row('{why}; ', why=())
    BEHIND = _row(
        '; behind {count:d} more urgent orders{due}', one='; behind 1 more urgent order{due}')
    PROMPT = _row(': {text}')
    FOLLOWERS = _row(
        ', and so are {count:d} that came after it', one=', and so is 1 that came after it')
    LOAD_AT = _row('; its load is at {place}')


class ReleasedReason(ReleasedBar):
    """The rows of `OrderReason`."""

    WAITS_FOR_CONFIRMATION = _row(
        'waits for confirmation {wait:d} at {place}{prompt}',
        prompt=(_NONE, ReleasedClause.PROMPT))
    MALFORMED = _row(
        '{why} [malformed {field:s}]', earlier=['{why} [malformed]', 'malformed: {why}'], why=())
    INVALID = _row('{why} [invalid {field:s}]', earlier=['{why} [invalid]'], why=())
    ID_REUSED = _row(
        '{why} [id-reused {field:s}]', earlier=['{why} [id-reused]', 'id reused: {why}'], why=())
    TOO_OLD = _row('{why} [too-old {field:s}]', earlier=['{why} [too-old]'], why=())
    QUEUE_FULL = _row(
        '{why} [queue-full {field:s}]', earlier=['{why} [queue-full]', 'queue full: {why}'],
        why=())
    UNDECIDED = _row(
        '{why} [undecided {field:s}]',
        earlier=['{why} [undecided]', 'not decided here: {why}',
                 'the leader changed meanwhile: {why}'], why=())
    SEVERAL = _row('{first}; also {rest}', first=(INVALID,), rest=())
    DESTINATION_KEPT = _row('order {order:s} still goes to {place}: {why}', why=())
    GOES_TO = _row('order {order:s} now goes to {place}')
    DROP_BEGUN = _row('order {order:s} is already setting its load down at {place}')
    DROP_UNSETTLED = _row(
        'order {order:s} may have set its load down at {place}: recover its robot first')
    DELIVERED = _row('order {order:s} has already delivered its load to {place}')
    ORDER_ENDING = _row(
        'order {order:s} was cancelled or given up, so its load is put back: submit a new order '
        'for it')
    NO_TRANSPORT = _row('order {order:s} moves no load: cancel it, and submit a new one')
    LOAD_RESCUED = _row('its load was left at {place}; order {rescue:s} goes on from there')
    LOAD_ARRIVED = _row('its load was left at {place}, its destination')
    LOAD_MISSING = _row('its load was left at an unknown place')
    LOAD_LEFT = _row('its load was left at {place}')
    SET_ASIDE = _row('is set aside after an internal error in {part}: {cause}')
    UNEXPLAINED = _row('waits, and an internal error hides why: {cause}')
    CAN_TAKE = _row(
        '{again}{count:d} robots can take it now{behind}',
        one='{again}1 robot can take it now{behind}', again=(_NONE, ReleasedClause.AGAIN),
        behind=(_NONE, ReleasedClause.BEHIND))
    NO_ROBOT = _row(
        '{again}no robot can take it: {bars:, }{behind}', bars=ReleasedBar.codes(),
        again=(_NONE, ReleasedClause.AGAIN), behind=(_NONE, ReleasedClause.BEHIND))
    NO_PLACE = _row('waits for a place: {why}', why=())
    HELD_BACK = _row('is held back: {why}', why=())
    NOT_YET = _row('does not begin before {time}')
    SCHEDULE_PAUSED = _row('is skipped unless its schedule is resumed')
    AFTER_RUNNING = _row('comes after order {order:s}, which {robot:s} is executing')
    AFTER_WAITING = _row('comes after order {order:s}, which is also waiting')
    AFTER_UNDONE = _row('comes after order {order:s}, which has ended without being done')
    COMES_AFTER = _row('comes after order {order:s}')
    LOAD_PUT_BACK = _row('{why}; its load stands at {place}', why=())
    LOAD_SET_DOWN = _row('{why}; its load was set down', why=())
    ALREADY_ACTED = _row('{why}, but its last step had been done', why=())
    ALREADY_DROPPED = _row('{why}, but its load had been set down where it was ordered to', why=())
    PARTS_CANCELLED = _row('{why}; {done:d} of its {parts:d} parts were done', why=())
    PARTS_FAILED = _row('{done:d} of its {parts:d} parts were done, the others failed')
    CANCELLED_BY = _row('cancelled by {operator}')
    CANCELLED = _row('cancelled')
    SKIPPED = _row('skipped, because its schedule is paused')
    AFTER_CANCELLED = _row('order {order:s}, after which it was to come, was cancelled')
    AFTER_FAILED = _row('order {order:s}, after which it was to come, has failed')
    RESTORED = _row(
        'the fleet was restored from an older backup: hand it in again under a new id, if it was '
        'not done since')
    WORKED_ON_BEFORE = _row(
        '{robot:s} worked on it before the fleet was restored from a backup: check what is left '
        'to do, and submit that under a new id')
    CONFIRMED_BY = _row('confirmed by {operator}')
    CONFIRMED = _row('confirmed')
    CONTINUED = _row('{why}, so it continued', why=())
    NOT_CONFIRMED = _row('nobody confirmed at {place} within {timeout_s:g} s')
    BY_PLUGIN = _row('chosen by {plugin:s}: {why}', why=())
    PLANNED = _row('planned while it did order {order:s}; {why}', why=())
    ONLY_IDLE = _row('the only idle robot, {away_s:.0f} s away')
    NEAREST = _row(
        'nearest of {idle:d} idle robots, {away_s:.0f} s away; runner-up {other:s} {other_s:.0f} '
        's')
    RANKED = _row('ranked {rank:d} of {idle:d} idle robots by distance, {away_s:.0f} s away')
    NEAREST_TAKEN = _row(
        '{why}; {other:s}, {other_s:.0f} s away, got order {order:s}', why=(RANKED,))
    NAMED_ROBOT = _row('the order names this robot')
    AHEAD_OF = _row('ahead of the less urgent order {order:s}')
    TAKEN_FROM = _row('taken from the less urgent order {order:s}')
    IDLE_IS_FARTHER = _row(
        '{why}; the nearest idle robot, {other:s}, was {other_s:.0f} s away', why=())
    PLANNED_FOR = _row(
        'it is planned for {robot:s}, which finishes order {order:s} in {free_in_s:.0f} s and is '
        'then {away_s:.0f} s away')
    PLUGIN_DECLINED = _row('the allocator plugin {plugin:s} gave it no robot')
    SITE_CROWDED = _row(
        'the site has room for only one robot to drive at a time; order {order:s} goes first')
    CHARGING_FIRST = _row(
        'the site is so crowded that orders wait until {robot:s} has reached a charger: its '
        'battery is at {percent:.0f} %')
    DEAD_END_BUSY = _row(
        '{place} is in a dead end that serves one robot at a time; order {order:s} goes first')
    BUSY_IS_SOONER = _row(
        '{robot:s} will get there sooner than an idle robot, after order {order:s}')
    EARLY = _row('{robot:s} is early for the appointment, and waits')
    HEAD_ON = _row(
        '{robot:s} would meet {other:s} head-on in a single lane; order {order:s} goes first')
    LONG_WAIT = _row(
        '{robot:s} would wait long for {other:s} on its route; order {order:s} goes first')
    ROBOT_CLEARED = _row('{robot:s} was cleared away')
    ROBOT_SILENT = _row('{robot:s} fell silent')
    ROBOT_GONE = _row('{robot:s} is gone')
    PREEMPTED = _row('{robot:s} was taken away for the more urgent order {order:s}')
    ROBOT_CUT_OFF = _row('{robot:s} has no open route to {place}')
    IDLE_IS_SOONER = _row(
        '{robot:s} is idle and {away_s:.0f} s away; {other:s} would have needed {other_s:.0f} s')
    IN_ALARM = _row('there is an alarm')
    MUST_CHARGE = _row('{robot:s} has to charge: its battery is at {percent:.0f} %')
    CHARGES_AT = _row('{robot:s} charges at {place}: its battery is at {percent:.0f} %')
    WAITS_TO_CHARGE = _row('{robot:s} waits at {place}: its battery is at {percent:.0f} %')
    CHARGER_YIELDED = _row('{robot:s} needs the charger more urgently')
    HANDED_OVER = _row(
        'the battery of {robot:s}, at {percent:.0f} %, is too low to reach {place} and a charger')
    COULD_NOT_DELIVER = _row('{robot:s} could not bring the load to {place}')
    BESIDES = _row('{why}; besides, {other}', why=(), other=())
    ORDER_IS_STUCK = _row('{why}, and its robot {robot:s} cannot move', why=())
    ORDER_IN_REFUGE = _row('{why}, and an alarm holds its robot {robot:s}', why=())
    OTHER_PLACE = _row('{step:s} at {place} instead: {why}', why=())
    GROUP_UNUSABLE = _row('no place of {group} is usable: {why}', why=())
    GROUP_RESERVED = _row('the usable places of {group} are reserved for other orders')
    GROUP_FULL = _row('no place of {group} is free')
    GROUP_EMPTY = _row('no place of {group} is known to hold a load')
    GROUP_LACKS_LOAD = _row('no place of {group} is known to hold the load {load}')
    GROUP_REMOVED = _row('the site no longer has the place group {group}')
    DROP_FAILED_FOR = _row('{robot:s} failed {misses:d} times to drop at {place}: {why}', why=())
    DROP_FAILED = _row('{robot:s} failed {misses:d} times to drop at {place}')
    DRIVE_FAILED = _row('{robot:s} failed {misses:d} times to reach {place}')
    CONVEYOR_DOWN = _row('conveyor {device}: {trouble}')
    DISPENSER_DOWN = _row('dispenser {device}: {trouble}')
    PLACE_BLOCKED = _row(
        '{place} was blocked by an operator', earlier=['{place} is blocked by people'])
    PLACE_CUT_OFF = _row(
        '{place} is unreachable because the route is blocked',
        earlier=['{place} is out of reach behind what is blocked'])
    PLACE_OBSTRUCTED = _row('{place} is blocked by {robot:s}')
    ROBOT_IN_THE_WAY = _row('{place} is cut off by {robot:s}, which cannot move')
    PLACE_IN_ALARM = _row('{place} is closed by the alarm in {area}')
    ALARM_IN_THE_WAY = _row('{place} is cut off by the alarm in {area}')
    PLACE_BUSY = _row('another robot waits for a person at {place}')
    PLACE_HOLDS_LOAD = _row('{place} holds the load {load}')
    PLACE_OCCUPIED = _row('{place} holds a load')
    PLACE_EMPTY = _row('{place} holds no load')
    PLACE_AWAITS_LOAD = _row('{place} is where order {order:s} sets its load down first')
    PLACE_AIMED_AT = _row('{place} is where order {order:s} sets its load down')
    PLACE_KEPT = _row('{place} is kept for the load of order {order:s} until that is delivered')
    PLACE_RESERVED = _row('{place} is reserved for order {order:s}')
    PLACE_CLAIMED = _row('{place} is reserved for an earlier order')
    PLACE_NAMED = _row('another order names {place}')
    PLACE_TWICE = _row('the order would pick and drop at {place}')
    PLACE_FORBIDDEN = _row('{robot:s} is not allowed at {place}')
    PLACE_OUT_OF_REACH = _row('{place} at {height_m:g} m is beyond the reach of {robot:s}')
    PLACE_UNUSABLE = _row('{robot} cannot use {place}')
    LOAD_CLAIMED = _row('order {order:s} picks up the load at {place}')
    LOAD_TAKEN = _row('order {order:s} has already taken the load from {place}')
    LOAD_AWAITED = _row('order {order:s} moves the load first')
    BURIED_UNTIL = _row('{place} is behind {loads}; order {order:s} goes first')
    BURIED = _row('{place} is behind {loads}, which no order can remove now')
    LANE_AWAITED = _row('order {order:s} needs a deeper place of {lane} first')
    LANE_YIELDED = _row('another load has to leave {place} first')
    SAME_LANE = _row('the load would go back into its own lane {lane}')
    LOAD_ELSEWHERE = _row('the load {load} is recorded at {other}, not at {place}')
    LOAD_NOT_FOUND = _row('the load {load} is not at {place}, and its location is unknown')
    LOAD_UNLOCATED = _row('the location of the load {load} is unknown')
    LOAD_IS_THERE = _row('the load {load} is already at {place}')
    LOAD_AMBIGUOUS = _row('two loads have the id {load}')
    OTHER_LOAD_THERE = _row('the load at {place} is {other}, not {load}')
    FOUND_EMPTY = _row('{robot:s} found no load at {place}')
    FOUND_OCCUPIED = _row('{robot:s} found {place} occupied')
    FOUND_OTHER_LOAD = _row('{robot:s} found another load at {place}: {load}')
    LOAD_NOT_ACCEPTED = _row('{place} does not accept this kind of load')
    LOAD_NEEDS_MORE = _row('{place} holds a {kind}: give the order its load_mass_kg and tools')
    LOAD_UNSUITABLE = _row('{place} holds a {kind}, which {drop} does not accept')
    NEAREST_FREE = _row('the nearest free place')
    NO_CHARGER = _row('no charger is free')
    CHARGERS_REMOVED = _row('the last charger was removed from the site')
    CHARGER_IN_USE = _row('{place} is in use')
    CHARGER_NEEDED = _row('{place} is needed by robots with low batteries')
    CHARGER_DEAD = _row('{place} gives no current')
    NOW_CANCELLED = _row(
        'order {order:s} is CANCELLED{followers}{load}',
        followers=(_NONE, ReleasedClause.FOLLOWERS), load=(_NONE, ReleasedClause.LOAD_AT))
    ORDER_ENDED = _row('order {order:s} has ended: it is {state:s}')
    ORDER_UNKNOWN = _row('unknown order {order}: it was never accepted, or ended long ago')
    ORDER_IS_GROUP = _row('{order} is a group, not an order: use `--group {order}`')
    ROBOT_ON_FLOOR = _row(
        '{robot} is still in the fleet or blocks a lane: switch it off, move it away, and '
        'recover it as removed first')
    ROBOT_STILL_NEEDED = _row(
        'order {order} still depends on {robot}: recover its load or cancel it first')
    ROBOT_UNKNOWN = _row('{robot:s} is unknown')
    ALREADY_ENROLLED = _row(
        '{robot:s} is already enrolled and has reserved {nodes}: clear it first')
    RECOVERY_OUTDATED = _row(
        '{robot:s} was recovered already, or its situation has changed since the preview, so '
        'this request did nothing: look again')
    REJECTED = _row('rejected by the leader')
    NO_FLEET_STATUS = _row('no leader: no recent fleet status was received')
    NO_LEADER = _row(
        'There is no leader: the coordinators are electing one or are unreachable{more}')
    SIMULATION_PAUSED = _row(
        'The simulation is paused: resume it with `swarm sim resume`, or with Resume in the web '
        'UI')
    NO_ANSWER = _row('{what}. {why}', why=(NO_LEADER, SIMULATION_PAUSED))
