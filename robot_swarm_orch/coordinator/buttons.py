# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The leader's side of call and confirmation buttons; `domain/buttons.py` has the protocol."""

from dataclasses import dataclass, replace
from math import inf
from typing import Callable, Dict, List, Optional, Tuple

from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.device_polling import DevicePolling
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.buttons import Button, read_signal, signal_of, ticket_of
from robot_swarm_orch.domain.error_codes import coded, Refusal, words_of
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.types import ButtonPress, Confirmation, DeviceRequest, DeviceState, Order
from robot_swarm_orch.util.spelling import did_you_mean

_ASK_S = 0.25
_AGAIN_S = 1.0    # a press that has not taken effect yet is tried again after this long
_SILENT_S = 10.0


@dataclass
class _Link:
    """What is known of one button's device."""

    seq: int = 0
    heard_s: float = inf
    fault: str = ''
    taken: str = ''     # the newest press that is dealt with
    tried: str = ''     # the press that was last handed on, and when
    tried_s: float = -inf
    rejection: str = ''


class Buttons:
    """All buttons of a site, for one leadership."""

    def __init__(self, parts: Context, state: FleetState, term: int,
                 submit: Callable[[float, Order], str],
                 operate: Callable[[float, Confirmation, None], None]):
        """Know of no press; `submit` and `operate` are those of the Leader."""
        self._parts, self._state, self._submit, self._operate = parts, state, submit, operate
        self._polling = DevicePolling(term, _ASK_S)
        self._links: Dict[str, _Link] = {}

    def requests(self, now_s: float) -> Tuple[DeviceRequest, ...]:
        """Return the requests that are due."""
        buttons = self._parts.site.buttons
        seq = self._polling.due(now_s) if buttons else None
        if seq is None:
            return ()
        tickets = {place: ticket_of(*wait) for place, wait in self._waits().items()}
        return tuple(DeviceRequest(
            name, signal_of(tickets.get(button.confirms, ''), self._link(name).taken), seq,
            self._parts.config.node_id) for name, button in buttons.items())

    def receive(self, now_s: float, state: DeviceState) -> None:
        """Take in the state of a device; a reply to another leader, or an old one, is ignored."""
        button = self._parts.site.buttons.get(state.device)
        if button is None:
            return
        link = self._link(button.name)
        if self._polling.sent_s(state.seq, link.seq) is None:
            return
        link.seq, link.heard_s, link.fault = state.seq, now_s, state.fault
        ticket, press = read_signal(state.opening)
        if not press or press == link.taken:
            return
        is_due = press != link.tried or now_s - link.tried_s >= _AGAIN_S
        if is_due:
            link.tried, link.tried_s = press, now_s
        if (self._confirm(now_s, button, ticket, is_due) if button.order is None
                else self._call(now_s, button, f'{button.name}-{press}', is_due)):
            link.taken = press
            self._polling.hurry()

    def _confirm(self, now_s: float, button: Button, ticket: str, is_due: bool) -> bool:
        """Confirm the wait with this ticket; return whether it is over."""
        wait = self._waits().get(button.confirms)
        if wait is None or ticket != ticket_of(*wait):
            return True
        if is_due:
            self._operate(now_s, Confirmation(*wait, f'button {button.name}'), None)
        return False

    def _call(self, now_s: float, button: Button, order_id: str, is_due: bool) -> bool:
        """Submit the order of a press; return whether it is committed, or rejected for good."""
        if self._state.order(order_id) is not None:
            return True
        if not is_due:
            return False
        why_not = self._submit(now_s, _order_of(button, order_id))
        self._link(button.name).rejection = words_of(why_not)
        return bool(why_not) and as_reason(why_not).code is not OrderReason.QUEUE_FULL

    def press(self, now_s: float, act: ButtonPress) -> str:
        """Submit the order of a call button that is pressed by name; return why not, or ''."""
        buttons = self._parts.site.buttons
        button: Optional[Button] = buttons.get(act.button)
        if button is None:
            return coded(Refusal.INVALID,
                         f'unknown button {act.button!r}' + did_you_mean(act.button, buttons))
        if button.order is None:
            return coded(Refusal.INVALID, f'{button.name} is not a call button: confirm the order '
                         f'that waits at {button.confirms} instead')
        return self._submit(now_s, _order_of(button, act.order_id))

    def troubles(self, now_s: float) -> List[str]:
        """Return what is wrong with buttons. One that never answered may have no device at all."""
        found = []
        for name in self._parts.site.buttons:
            link = self._link(name)
            why = ('its device node does not answer' if now_s - link.heard_s > _SILENT_S
                   else link.fault or link.rejection and f'order rejected: {link.rejection}')
            found += [f'button {name}: {why}'] * bool(why)
        return found

    def _link(self, name: str) -> _Link:
        return self._links.get(name) or self._links.setdefault(name, _Link())

    def _waits(self) -> Dict[str, Tuple[str, int]]:
        """Return (order id, number) of the wait at each place; of two, the one that began last."""
        state = self._state
        orders = (order for order in map(state.live.__getitem__, state.engaged) if order.wait_ms)
        return {order.place(order.wait_step): (order.order_id, order.waits)
                for order in sorted(orders, key=lambda order: (order.wait_ms, order.order_id))}


def _order_of(button: Button, order_id: str) -> Order:
    assert button.order is not None
    return replace(button.order, order_id=order_id, trace_id=order_id,
                   client=f'button {button.name}')
