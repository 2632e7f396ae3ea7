# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The alerts that a gateway knows, active and ended. No clock: times are passed in [s since 1970].

Gateways that share a directory merge their books with the stored one. What was stored first gives
an alert its id and its acknowledgement, and an alert stays active while any gateway observes it.
"""

from dataclasses import dataclass, field, replace
from functools import cached_property
from math import inf
from typing import Collection, Dict, FrozenSet, Iterable, List, Mapping, Optional, Tuple

from robot_swarm_orch.operations.attention.row import row_id

ID_PATTERN = '[0-9a-f]{12}-[0-9]{1,16}'
ENDED_KEPT = 1000
"""The number of ended alerts in the history."""
# After a restart, the fleet gets this long to confirm the alerts that were active [s].
_RESTART_S = 10.0
# Two gateways raise the same alert within this time [s].
_SAME_S = 60.0


@dataclass(frozen=True)
class Condition:
    """
    Something that is wrong now.

    identity: tells it from others of its kind, and is the same at every gateway. delay_s: it
    raises an alert after lasting this long, and ends it after being gone this long. since_s: when
    it began, 0 if unknown. stop_id: the id of a stop, or of its oldest repeat. reason_code: which
    fault of a robot, or which cause of a stall; it is not stored.
    """

    kind: str
    identity: str
    severity: str
    title: str
    action: str
    cause: str = ''
    robot: str = ''
    source: str = ''
    since_s: float = 0.0
    delay_s: float = 0.0
    stop_id: str = ''
    reason_code: str = ''

    @cached_property
    def key(self) -> str:
        """Return a short name for kind and identity."""
        return row_id(self.kind, self.identity)

    @property
    def details(self) -> Tuple[str, str, str]:
        """Return the texts that may change while its alert is active."""
        return self.title, self.cause, self.action


@dataclass
class Alert:
    """One occurrence of a condition; a time of 0 means not yet."""

    condition: Condition
    raised_s: float
    ended_s: float = 0.0
    acknowledged_s: float = 0.0
    acknowledged_by: str = ''
    reason: str = ''
    reason_by: str = ''
    is_reason_new: bool = field(default=False, compare=False)  # given here, and not stored yet

    @property
    def alert_id(self) -> str:
        """Return its id: the condition's key, and when it was raised [ms]."""
        return f'{self.condition.key}-{int(1000.0 * self.raised_s)}'

    def overlaps(self, other: 'Alert') -> bool:
        """Return whether both were active at some moment."""
        return self.raised_s <= (other.ended_s or inf) and other.raised_s <= (self.ended_s or inf)

    def adopt(self, stored: 'Alert', is_here: bool, is_elsewhere: bool) -> None:
        """Merge in the stored record of this occurrence; the flags say where it is observed."""
        is_active = is_here or is_elsewhere and not stored.ended_s
        is_newer = is_here or self.ended_s and not stored.ended_s
        if not is_newer or self.condition.details == stored.condition.details:
            self.condition = stored.condition
        self.raised_s = stored.raised_s
        self.ended_s = 0.0 if is_active else stored.ended_s or self.ended_s
        if stored.acknowledged_s:
            self.acknowledged_s = stored.acknowledged_s
            self.acknowledged_by = stored.acknowledged_by
        if stored.reason == self.reason or stored.reason and not self.is_reason_new:
            self.reason, self.reason_by = stored.reason, stored.reason_by
            self.is_reason_new = False


class AlertBook:
    """For reading: `active` by key, `ended` oldest first, and `version`, which counts changes."""

    def __init__(self, alerts: Iterable[Alert] = (), now_s: float = 0.0):
        """Continue with stored alerts."""
        self._sort(list(alerts))
        self.version = 0
        self._updated_s = now_s
        self._elsewhere: Mapping[str, float] = {}
        self._first_s: Dict[str, float] = {}
        self._until_s = dict.fromkeys(self.active, now_s + _RESTART_S)

    def _sort(self, alerts: List[Alert]) -> None:
        """Hold some alerts, in an order that is the same at every gateway."""
        self.active: Dict[str, Alert] = {}
        for alert in sorted(alerts, key=lambda one: (one.raised_s, one.condition.key)):
            if not alert.ended_s:
                if older := self.active.pop(alert.condition.key, None):
                    older.ended_s = alert.raised_s
                self.active[alert.condition.key] = alert
        self.ended = sorted((one for one in alerts if one.ended_s), key=lambda one: (
            one.ended_s, one.raised_s, one.condition.key))[-ENDED_KEPT:]

    @property
    def observed(self) -> FrozenSet[str]:
        """Return the keys of the active alerts whose condition was there at the last update."""
        return frozenset(self.active).intersection(self._first_s)

    def copy(self) -> 'AlertBook':
        """Return a copy that another thread may merge into."""
        book = AlertBook(map(replace, self.alerts()))
        book._first_s = self._first_s
        return book

    def merge(self, stored: Iterable[Alert], elsewhere: Mapping[str, float]) -> None:
        """Merge in the stored alerts. elsewhere: until when others observe each key [s]."""
        own, observed, self._elsewhere = self.alerts(), self.observed, elsewhere
        before, unpaired = list(map(replace, own)), _by_key(stored)
        for is_same in (lambda one, other: one.raised_s == other.raised_s, Alert.overlaps):
            waiting, own = own, []
            for alert in waiting:
                key = alert.condition.key
                twin = next((one for one in unpaired.get(key, ()) if is_same(alert, one)), None)
                if twin is None:
                    own.append(alert)
                else:
                    unpaired[key].remove(twin)
                    alert.adopt(twin, key in observed and not alert.ended_s, key in elsewhere)
        self._sort([*self.alerts(), *(replace(one) for some in unpaired.values() for one in some)])
        self.version += self.alerts() != before

    def update(self, conditions: Iterable[Condition], checked: Collection[str],
               now_s: float) -> None:
        """Raise and end alerts. checked: the kinds that could be checked; others stay active."""
        self._follow_clock(now_s)
        present = {one.key: one for one in conditions}
        self._first_s = {key: self._first_s.get(key, now_s) for key in present}
        for key, condition in present.items():
            alert = self.active.get(key)
            self._until_s[key] = now_s + condition.delay_s
            if alert is None and now_s - self._first_s[key] >= condition.delay_s:
                self.active[key] = Alert(condition, condition.since_s or self._first_s[key])
                self.version += 1
            elif alert is not None and alert.condition.details != condition.details:
                alert.condition = condition
                self.version += 1
        for key, alert in list(self.active.items()):
            if (key not in present and alert.condition.kind in checked
                    and now_s >= max(self._until_s.get(key, -inf),
                                     self._elsewhere.get(key, -inf))):
                alert.ended_s = max(now_s, alert.raised_s)
                self.ended = [*self.ended, self.active.pop(key)][-ENDED_KEPT:]
                self.version += 1
        self._until_s = {key: at_s for key, at_s in self._until_s.items() if key in self.active}

    def _follow_clock(self, now_s: float) -> None:
        """Move the timers back with a clock that was set back, so that they still run out."""
        back_s, self._updated_s = self._updated_s - now_s, now_s
        if back_s > 0.0:
            self._first_s, self._until_s, self._elsewhere = (
                {key: at_s - back_s for key, at_s in timers.items()}
                for timers in (self._first_s, self._until_s, self._elsewhere))

    def alerts(self) -> List[Alert]:
        """Return all alerts, oldest ended first and the active ones last."""
        return [*self.ended, *self.active.values()]

    def find(self, alert_ids: Iterable[str]) -> List[Optional[Alert]]:
        """Return the alert of each id, which another gateway of the fleet may have given out."""
        by_key, found = _by_key(self.alerts()), []
        for alert_id in alert_ids:
            key, _, raised_ms = alert_id.partition('-')
            gaps = [(abs(one.raised_s - int(raised_ms) / 1000.0), one)
                    for one in by_key.get(key, ())]
            gap_s, nearest = min(gaps, key=lambda pair: pair[0], default=(inf, None))
            found.append(nearest if gap_s <= _SAME_S else None)
        return found

    def acknowledge(self, alert: Alert, who: str, now_s: float) -> bool:
        """Record the first acknowledgement of an alert; return whether this was it."""
        if alert.acknowledged_s:
            return False
        alert.acknowledged_s, alert.acknowledged_by = now_s, who
        self.version += 1
        return True

    def give_reason(self, alert: Alert, reason: str, who: str) -> None:
        """Record why somebody caused an alert; it replaces an earlier reason."""
        alert.reason, alert.reason_by = reason, who
        alert.is_reason_new = True
        self.version += 1


def _by_key(alerts: Iterable[Alert]) -> Dict[str, List[Alert]]:
    by_key: Dict[str, List[Alert]] = {}
    for alert in alerts:
        by_key.setdefault(alert.condition.key, []).append(alert)
    return by_key
