# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The route that shows the delivery status of the configured webhook receivers."""

from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.schemas.told import ToldWebhook, ToldWebhooks
from robot_swarm_orch.gateway.webhooks.delivery import Deliveries


def add_webhook_routes(app: Api, couriers: Deliveries) -> None:
    """Add the route to an application."""
    @app.serve('GET /webhooks', 'viewer', 'sights')
    async def list_webhooks() -> ToldWebhooks:
        """List the webhook receivers with their delivery position and last error."""
        return ToldWebhooks(webhooks=[ToldWebhook(
            name=one.receiver.name, events=sorted(one.receiver.events), taken_upto=one.taken_upto,
            trouble=one.trouble, tries=one.tries, again_in_s=round(one.again_in_s, 1))
            for one in couriers.standings()])
