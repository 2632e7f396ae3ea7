# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The route that shows the delivery status of the configured webhook receivers."""

from fastapi import FastAPI
from fastapi.responses import Response
from robot_swarm_orch.gateway.middleware.gate import needs
from robot_swarm_orch.gateway.schemas.told import answer, ToldWebhook, ToldWebhooks
from robot_swarm_orch.gateway.webhooks.delivery import Deliveries


def add_webhook_routes(app: FastAPI, couriers: Deliveries) -> None:
    """Add the route to an application."""
    @app.get('/webhooks', tags=['sights'], response_model=ToldWebhooks,
             openapi_extra=needs('viewer'))
    async def list_webhooks() -> Response:
        """List the webhook receivers with their delivery position and last error."""
        return answer(ToldWebhooks(webhooks=[ToldWebhook(
            name=one.receiver.name, events=sorted(one.receiver.events), taken_upto=one.taken_upto,
            trouble=one.trouble, tries=one.tries, again_in_s=round(one.again_in_s, 1))
            for one in couriers.standings()]))
