# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The standard's conditions for what a vehicle reports: the states of its actions, and its errors.

    Subject             2.0 and 2.1      3.0
    action states       6.8.2, 6.11      6.2.3.2, 6.6.9
    cancelOrder         6.6.3            6.1.3, 6.6.7
    errors              6.6.4, 7.1       6.1.4, 6.6.5

An action is WAITING until it starts, and none that moves or charges starts while the robot is
held. It is then RUNNING until `is_finished` holds. An action on a node also needs the payload
device to report that it is done.
"""

from enum import auto, Flag
from math import inf
from typing import Callable, Mapping, NamedTuple, Optional, Tuple


class Facts(NamedTuple):
    """What decides whether an action has finished."""

    is_at_rest: bool             # the base has stopped, and no earlier command can still move it
    is_still: bool               # it is at rest, and an action that moves is PAUSED
    is_resuming: bool            # an action is still PAUSED, although nothing holds it
    is_order_cleared: bool       # no part of a canceled order is left
    is_charging: bool
    is_charge_starting: bool
    is_carrying: Optional[bool]  # None: the payload device cannot tell
    is_at_given_pose: bool = False  # it is localized where the action has put it


class Progress(NamedTuple):
    """The status of an action. is_fault: it has FAILED, and not because it was canceled."""

    status: str
    result: str = ''
    is_fault: bool = False


class ActionRule(NamedTuple):
    """One predefined action."""

    is_finished: Callable[[Facts], bool] = lambda facts: True
    error: str = ''              # the row of `ERRORS` that goes with FAILED
    timeout_s: float = inf       # it has FAILED if `is_finished` does not hold by then
    counter_action: str = ''     # it has FAILED if that arrives first
    moves: bool = False          # it can be PAUSED, and a pause is complete only when it is
    halts_order: bool = False    # after FAILED, the robot stays until its order is canceled
    waits_while_held: bool = False
    is_repeatable: bool = False  # an id that is known runs again, because that does no harm


_HANDLING = ActionRule(error='ORDER_ACTION_FAILED', moves=True, halts_order=True,
                       waits_while_held=True)
_AT_ONCE = ActionRule(is_repeatable=True)
_LOAD_SENSOR_S = 2.0  # a load sensor may lag behind the end of its action
_SET_POSITION = ActionRule(lambda facts: facts.is_at_given_pose, 'POSITION_NOT_SET', 10.0)

CUSTOM_ACTION = _HANDLING
"""The rule of any other action on a node: it may move, and the rest of the order may need it."""

ACTION_RULES: Mapping[str, ActionRule] = {
    'startPause': _AT_ONCE._replace(is_finished=lambda facts: facts.is_still,
                                    counter_action='stopPause'),
    'stopPause': _AT_ONCE._replace(is_finished=lambda facts: not facts.is_resuming,
                                   counter_action='startPause'),
    'cancelOrder': ActionRule(lambda facts: facts.is_at_rest and facts.is_order_cleared,
                              'NO_ORDER_TO_CANCEL'),
    'startCharging': ActionRule(lambda facts: facts.is_charging, 'CHARGING_FAILED', 0.0,
                                counter_action='stopCharging', waits_while_held=True),
    'stopCharging': ActionRule(lambda facts: not (facts.is_charging or facts.is_charge_starting),
                               'CHARGING_FAILED', 30.0, 'startCharging', is_repeatable=True),
    'initPosition': _SET_POSITION._replace(counter_action='initPosition'),
    'initializePosition': _SET_POSITION._replace(counter_action='initializePosition'),
    'stateRequest': _AT_ONCE,
    'factsheetRequest': _AT_ONCE,
    'clearInstantActions': _AT_ONCE,
    'pick': _HANDLING._replace(is_finished=lambda facts: facts.is_carrying is not False,
                               timeout_s=_LOAD_SENSOR_S),
    'drop': _HANDLING._replace(is_finished=lambda facts: not facts.is_carrying,
                               timeout_s=_LOAD_SENSOR_S),
    'finePositioning': _HANDLING,
    'waitForTrigger': _HANDLING._replace(moves=False),
    'detectObject': ActionRule(waits_while_held=True),  # to find nothing is a result, no error
}


class Until(Flag):
    """The events that end an error."""

    CAUSE_ENDS = auto()
    NEW_ORDER = auto()           # one with another `orderId` is accepted
    ORDER_UPDATE = auto()        # an update is accepted
    INSTANT_ACTION = auto()      # a supported one arrives
    MODE_TAKES_ORDERS = auto()
    CHARGING_SWITCHED = auto()   # a `startCharging` or `stopCharging` has finished
    POSITION_SET = auto()


class ErrorRule(NamedTuple):
    """
    One error, whose key in `ERRORS` is its type in 3.0.

    type_2: its type in 2.x. There its level is WARNING, because FATAL would say that the robot
    takes no order until a person has come.
    """

    type_2: str
    level_3: str = 'WARNING'
    until: Until = Until.NEW_ORDER | Until.ORDER_UPDATE
    references: Tuple[str, ...] = ('orderId', 'orderUpdateId', 'parameter', 'actionId')


_ACTION = ('actionId', 'topic')

ERRORS: Mapping[str, ErrorRule] = {
    # Predefined by 3.0
    'VALIDATION_FAILURE': ErrorRule('validationError'),
    'UNSUPPORTED_PARAMETER': ErrorRule('orderError', 'CRITICAL'),
    'INVALID_ORDER_ACTION': ErrorRule('orderError'),
    'UNKNOWN_MAP_ID': ErrorRule('orderError'),
    'INSUFFICIENT_MEMORY': ErrorRule('orderError', 'URGENT'),
    'NO_ROUTE_TO_TARGET': ErrorRule('noRouteError'),
    'START_NODE_OUT_OF_RANGE': ErrorRule('noRouteError'),
    'OTHER_ORDER_ACTIVE': ErrorRule('orderUpdateError'),
    'SAME_ORDER_UPDATE_ID': ErrorRule('orderUpdateError'),
    'OUTDATED_ORDER_UPDATE': ErrorRule('orderUpdateError'),
    'ORDER_UPDATE_FOLLOWING_CANCEL': ErrorRule('orderUpdateError'),
    'MOBILE_ROBOT_NOT_AVAILABLE': ErrorRule(
        'orderError', until=Until.MODE_TAKES_ORDERS | Until.NEW_ORDER | Until.ORDER_UPDATE),
    'NO_ORDER_TO_CANCEL': ErrorRule('noOrderToCancel', references=('actionId',)),
    'INVALID_INSTANT_ACTION': ErrorRule('instantActionError', until=Until.INSTANT_ACTION,
                                        references=('actionId',)),
    'LOCALIZATION_ERROR': ErrorRule('localizationError', 'FATAL', Until.CAUSE_ENDS, ()),
    # The standard asks for an error, and leaves its type to the vehicle
    'ORDER_ACTION_FAILED': ErrorRule('orderActionError', 'CRITICAL', Until.NEW_ORDER, _ACTION),
    'ORDER_UPDATE_FOLLOWING_FAILURE': ErrorRule('orderUpdateError'),
    'CHARGING_FAILED': ErrorRule('chargingError', 'WARNING',
                                 Until.CHARGING_SWITCHED | Until.NEW_ORDER, _ACTION),
    'POSITION_NOT_SET': ErrorRule('initPositionError', 'WARNING',
                                  Until.POSITION_SET | Until.NEW_ORDER, _ACTION),
    'ROBOT_STOPPED': ErrorRule('robotStands', 'CRITICAL', Until.CAUSE_ENDS, ()),
    'BATTERY_UNKNOWN': ErrorRule('batteryUnknown', 'WARNING', Until.CAUSE_ENDS, ()),
}

CLEARED_BY_SUCCESS = {'CHARGING_FAILED': Until.CHARGING_SWITCHED,
                      'POSITION_NOT_SET': Until.POSITION_SET}
"""The event that a finished action is, by the error of its rule."""
