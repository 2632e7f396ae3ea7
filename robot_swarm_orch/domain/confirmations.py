# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Steps of an order at which the robot waits until a person confirms.

The waits of an order are numbered from 1. A confirmation names the order and that number, so a
late or repeated one cannot end a later wait.
"""

from dataclasses import dataclass, fields
import re
from typing import Any, Iterator, Mapping, Optional, Tuple

from robot_swarm_orch.domain.order_reasons import OrderReason

STEPS = ('pick', 'drop', 'both')
AFTER_TIMEOUT = ('fail', 'continue')
TIMEOUT_S, TIMEOUT_MAX_S = 600.0, 7 * 86_400.0
PROMPT_MAX = 90
"""Characters of a prompt; with the name of a place it fits the reason of a status."""

TRIGGER = 'waitForTrigger'
"""The VDA 5050 action with which a vehicle waits for a trigger of its own, such as a button."""

WAIT_KIND = 'confirmation'
"""The kind of such a wait in the leader's diagnostics, and of its cause in `swarm why`."""

_control = re.compile(r'[\x00-\x1f\x7f]').search


@dataclass(frozen=True)
class Confirm:
    """
    Where the robot of an order or leg waits for a person.

    at: `pick` or `drop`, before it handles the load or acts there, or `both`. timeout_s: limit of
    each wait [s]. on_timeout: `fail` or `continue`. prompt: what the person is asked to do.
    """

    at: str = 'drop'
    timeout_s: float = TIMEOUT_S
    on_timeout: str = 'fail'
    prompt: str = ''

    def __post_init__(self) -> None:
        """Store the time-out as a float, so that equal values have equal bytes."""
        object.__setattr__(self, 'timeout_s', float(self.timeout_s))

    def applies_to(self, step: str) -> bool:
        """Return whether the robot waits at the 'pick' or 'drop' place."""
        return self.at in (step, 'both')


FIELDS = tuple(field.name for field in fields(Confirm))


def confirm_of(given: Mapping[str, Any]) -> Confirm:
    """Return the Confirm with the fields of a mapping; ValueError for wrong names or types."""
    for name, value in given.items():
        if name not in FIELDS:
            raise ValueError(f'confirm has no field {str(name)[:40]!r}: use {", ".join(FIELDS)}')
        if name != 'timeout_s' and not isinstance(value, str):
            raise ValueError(f'confirm: {name} must be a string')
        if name == 'timeout_s' and not (type(value) in (int, float) and abs(value) < 1e18):
            raise ValueError('confirm: timeout_s must be a number of seconds')
    return Confirm(**given)


def faults_of(confirm: Confirm) -> Iterator[Tuple[str, str]]:
    """Yield what is wrong with a Confirm, and the field concerned."""
    for name, allowed in (('at', STEPS), ('on_timeout', AFTER_TIMEOUT)):
        value = getattr(confirm, name)
        if value not in allowed:
            yield (f'confirm: {name} is {value[:40]!r}: use {" or ".join(allowed)}',
                   f'confirm/{name}')
    if not 1.0 <= confirm.timeout_s <= TIMEOUT_MAX_S:
        yield (f'confirm: timeout_s is {confirm.timeout_s:g}: it must be from 1 to '
               f'{TIMEOUT_MAX_S:.0f} (a week)', 'confirm/timeout_s')
    if len(confirm.prompt) > PROMPT_MAX or _control(confirm.prompt):
        yield (f'confirm: prompt must be one line of at most {PROMPT_MAX} characters',
               'confirm/prompt')


def wait_in(reason: str) -> Optional[int]:
    """Return the number of the wait that the reason of an order's status names, or None."""
    found = OrderReason.read(reason)
    return found.args['wait'] if found.code is OrderReason.WAITS_FOR_CONFIRMATION else None
