# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The alerts of one gateway, active and ended. No clock: times are passed in [s since 1970]."""

from dataclasses import dataclass
import hashlib
from math import inf
from typing import Collection, Dict, Iterable, List, Optional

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

    @property
    def key(self) -> str:
        """Return a short name for kind and identity."""
        text = f'{self.kind} {self.identity}'
        return hashlib.sha256(text.encode('utf-8', 'replace')).hexdigest()[:12]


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

    @property
    def alert_id(self) -> str:
        """Return its id: the condition's key, and when it was raised [ms]."""
        return f'{self.condition.key}-{int(1000.0 * self.raised_s)}'


class AlertBook:
    """For reading: `active` by key, `ended` oldest first, and `version`, which counts changes."""

    def __init__(self, alerts: Iterable[Alert] = (), now_s: float = 0.0):
        """Continue with stored alerts."""
        stored = list(alerts)
        self.active = {one.condition.key: one for one in stored if not one.ended_s}
        self.ended = [one for one in stored if one.ended_s]
        self.version = 0
        self._first_s: Dict[str, float] = {}
        self._until_s = dict.fromkeys(self.active, now_s + _RESTART_S)

    def update(self, conditions: Iterable[Condition], checked: Collection[str],
               now_s: float) -> None:
        """Raise and end alerts. checked: the kinds that could be checked; others stay active."""
        present = {one.key: one for one in conditions}
        self._first_s = {key: self._first_s.get(key, now_s) for key in present}
        for key, condition in present.items():
            alert = self.active.get(key)
            self._until_s[key] = now_s + condition.delay_s
            if alert is None and now_s - self._first_s[key] >= condition.delay_s:
                self.active[key] = Alert(condition, condition.since_s or self._first_s[key])
                self.version += 1
            elif alert is not None and (alert.condition.cause, alert.condition.action) != (
                    condition.cause, condition.action):
                alert.condition = condition
                self.version += 1
        for key, alert in list(self.active.items()):
            if (key not in present and alert.condition.kind in checked
                    and now_s >= self._until_s.get(key, -inf)):
                alert.ended_s = max(now_s, alert.raised_s)
                self.ended = [*self.ended, self.active.pop(key)][-ENDED_KEPT:]
                self.version += 1
        self._until_s = {key: at_s for key, at_s in self._until_s.items() if key in self.active}

    def alerts(self) -> List[Alert]:
        """Return all alerts, oldest ended first and the active ones last."""
        return [*self.ended, *self.active.values()]

    def find(self, alert_ids: Iterable[str]) -> List[Optional[Alert]]:
        """Return the alert of each id, which another gateway of the fleet may have given out."""
        by_key: Dict[str, List[Alert]] = {}
        for alert in self.alerts():
            by_key.setdefault(alert.condition.key, []).append(alert)
        found = []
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
        self.version += 1
