# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Our session with one door of RMF's door supervisor.

The supervisor keeps a door open while any requester has a session. It answers each request with a
heartbeat that lists all sessions, and is silent otherwise. Sessions never expire.

* An open door counts only in our session, because another fleet may let it close at any moment.
* Requests repeat until they have taken effect, and no longer: an adapter made from RMF's door
  template starts a thread for each one.
* A session that was left by our previous process ends once the leader does not need the door.
"""

from math import inf
from typing import Optional

from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.devices.request_repeats import REPEAT_S
from robot_swarm_orch.integrations.open_rmf.latest_state import LatestState
from robot_swarm_orch.integrations.open_rmf.messages import DoorMode, DoorRequest, DoorState
from robot_swarm_orch.types import OPEN, SHUT

NO_SUPERVISOR = ('the door supervisor does not answer on door_supervisor_heartbeat: start '
                 "Open-RMF's door_supervisor")


class Door:
    """One door. Times in seconds are of a steady clock, and stamps are ROS time."""

    def __init__(self, name: str, requester: str, max_age_s: float):
        """Leave the door as it is until `ask`. name: RMF's. requester: the same after restarts."""
        self.name, self.requester, self._max_age_s = name, requester, max_age_s
        self.latest: LatestState[DoorState] = LatestState(name, 'door_states', max_age_s)
        self._opening: Optional[str] = None  # what the leader asked for last
        self._may_have_session = False
        self._stamp_ns = 0  # the highest that the supervisor may have stored for us
        self._first_stamp_ns: Optional[int] = None  # of the first request for `_opening`
        self._confirmed_s = inf  # since when the supervisor lists a session for that request
        self._unanswered_s = inf  # since when a request has had no heartbeat
        self._due_s = -inf

    def ask(self, opening: str) -> None:
        """Note what the leader asks for: OPEN or SHUT."""
        if opening != self._opening:
            self._opening, self._first_stamp_ns = opening, None
            self._confirmed_s, self._due_s = inf, -inf

    def receive_heartbeat(self, now_s: float, session_ns: Optional[int]) -> None:
        """Take in a heartbeat. session_ns: the stamp of our session in it, None without one."""
        self._unanswered_s = inf
        # A heartbeat without our session may be older than our request for one.
        self._may_have_session = session_ns is not None or self._first_stamp_ns is not None
        self._stamp_ns = max(self._stamp_ns, session_ns or 0)
        # A lower stamp is that of an earlier session, whose end is still on its way.
        is_current = (session_ns is not None and self._first_stamp_ns is not None
                      and session_ns >= self._first_stamp_ns)
        self._confirmed_s = min(self._confirmed_s, now_s) if is_current else inf

    def due_request(self, now_s: float, ros_ns: int) -> Optional[DoorRequest]:
        """Return the request to publish now, if any."""
        wants_open = self._opening == OPEN
        if wants_open:
            is_needed = not self._is_open_for_us(now_s)
        else:
            is_needed = self._opening is not None and self._may_have_session
        if not is_needed or now_s < self._due_s:
            return None
        self._due_s, self._unanswered_s = now_s + REPEAT_S, min(self._unanswered_s, now_s)
        # The supervisor ignores an end that is older than the session, and clocks can step back.
        self._stamp_ns = max(ros_ns, self._stamp_ns + 1)
        if wants_open:
            self._may_have_session = True
            self._first_stamp_ns = self._first_stamp_ns or self._stamp_ns
        return DoorRequest(self.name, self.requester, self._stamp_ns,
                           DoorMode.OPEN if wants_open else DoorMode.CLOSED)

    def signal(self, now_s: float) -> DeviceSignal:
        """Return the door's state for the leader. One that is open for others counts as moving."""
        state, fault = self.latest.state, self._fault(now_s)
        if state is None or fault:
            return DeviceSignal(fault=fault)
        if self._is_open_for_us(now_s):
            return DeviceSignal(OPEN)
        return DeviceSignal(SHUT, moving=state.mode != DoorMode.CLOSED)

    def _is_open_for_us(self, now_s: float) -> bool:
        """Return whether it was seen open after our session began: before, it may have closed."""
        latest = self.latest
        return (latest.state is not None and latest.state.mode == DoorMode.OPEN
                and latest.renewed_s >= self._confirmed_s and not latest.fault(now_s))

    def _fault(self, now_s: float) -> str:
        state, fault = self.latest.state, self.latest.fault(now_s)
        if state is None or fault:
            return fault
        if self._opening not in (None, OPEN, SHUT):
            return f'it is a lift on the site: write {{lift: {self.name}}} in the device table'
        if state.mode > DoorMode.OPEN:
            what = 'offline' if state.mode == DoorMode.OFFLINE else 'in an unknown state'
            return f'its adapter reports that it is {what}'
        return NO_SUPERVISOR if now_s - self._unanswered_s > self._max_age_s else ''
