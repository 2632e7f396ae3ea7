# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes of what needs a person: the list, its alerts, and what operators add to those."""

from typing import Annotated, Iterable, List, Sequence

from fastapi import Path, Query, Request
from robot_swarm_orch.domain.robot_reasons import StallCause
from robot_swarm_orch.gateway.alerts.book import Alert
from robot_swarm_orch.gateway.alerts.monitor import AlertMonitor
from robot_swarm_orch.gateway.alerts.presentation import tell_attention
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.alerts import (
    ALERT_ID, EXAMPLE_ID, GivenAlerts, GivenStopReason, ToldAlert, ToldAlerts)
from robot_swarm_orch.gateway.schemas.attention import ToldAttention
from robot_swarm_orch.gateway.schemas.told import moment
from robot_swarm_orch.operations.attention.row import STALL, STOP


def add_alert_routes(app: Api, monitor: AlertMonitor) -> None:
    """Add the routes to an application."""
    async def find(alert_ids: Sequence[str]) -> List[Alert]:
        await monitor.catch_up()
        alerts = monitor.book.find(alert_ids)
        if None in alerts:
            raise Problem('not-found', f'unknown alert {alert_ids[alerts.index(None)]}: get the '
                          'current list from /alerts')
        return [one for one in alerts if one is not None]

    @app.serve('GET /attention', 'viewer', 'sights')
    async def list_attention() -> ToldAttention:
        """
        List all that needs a person now, with remedies. Needs no leader.

        One cause is one row, however many orders it holds up. The topic `attention` of /ws sends
        the list whenever it changes.
        """
        monitor.note_reader()
        await monitor.catch_up()
        return tell_attention(monitor)

    @app.serve('GET /alerts', 'viewer', 'sights')
    async def list_alerts(ended: Annotated[bool, Query(
            description='whether to include the last 1000 alerts that ended')] = False
    ) -> ToldAlerts:
        """
        List the active alerts, or the history too. Needs no leader.

        Each row of /attention raises an alert, except for confirmations. A gateway records what it
        sees while it runs; those that share a `data_dir` have the same alerts. The topic `alerts`
        of /ws sends the active alerts whenever they change.
        """
        await monitor.catch_up()
        book = monitor.book
        return tell_alerts(monitor, book.alerts() if ended else book.active.values())

    @app.serve('POST /alerts/acknowledge', 'operator', 'acts', may_be_gone=True)
    async def acknowledge_alerts(request: Request, given: GivenAlerts) -> ToldAlerts:
        """
        Record that you have seen some alerts. This ends no alert and releases no stop.

        The first acknowledgement counts. It goes into the audit log, and from there to the other
        gateways.
        """
        alerts = await find(given.alerts)
        await monitor.acknowledge(alerts, request.state.caller)
        return tell_alerts(monitor, alerts)

    @app.serve('POST /alerts/{alert_id}/reason', 'operator', 'acts', conflicts=True)
    async def add_stop_reason(
            request: Request, given: GivenStopReason,
            alert_id: Annotated[str, Path(pattern=ALERT_ID, examples=[EXAMPLE_ID])]) -> ToldAlerts:
        """Add the reason for an emergency stop afterwards. The audit log keeps every version."""
        (alert,) = await find([alert_id])
        if alert.condition.kind != STOP:
            raise Problem('conflict', 'a reason can be added only to the alert of a stop')
        await monitor.give_reason(alert, given.reason, request.state.caller)
        return tell_alerts(monitor, [alert])


def tell_alerts(monitor: AlertMonitor, alerts: Iterable[Alert]) -> ToldAlerts:
    """Return some alerts as clients get them."""
    return ToldAlerts(is_stored=not monitor.storage.text, alerts=[
        _tell(one) for one in sorted(alerts, key=lambda one: -one.raised_s)])


def _tell(alert: Alert) -> ToldAlert:
    about = alert.condition
    why = StallCause.read(about.cause if about.kind == STALL else '')
    return ToldAlert(
        alert_id=alert.alert_id, kind=about.kind, severity=about.severity, title=about.title,
        cause=about.cause, action=about.action, robot=about.robot or None,
        source=about.source or None, raised=moment(alert.raised_s), ended=moment(alert.ended_s),
        acknowledged=moment(alert.acknowledged_s), acknowledged_by=alert.acknowledged_by or None,
        reason=alert.reason or None, reason_by=alert.reason_by or None,
        reason_code=about.reason_code or None, operator_cause=why.operator_text or about.cause,
        operator_action=why.remedy(True) or about.action)
