# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The route for the quality of the robots' network links."""

import asyncio
from typing import Callable, List, Optional

from pydantic import BaseModel, Field
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.network.client.port import FleetPort
from robot_swarm_orch.util.documents import Document

LinkSource = Callable[[], Optional[Document]]
"""Returns the fields of `ToldLinks`, or None for the few seconds that it takes to collect them."""

_POLL_S = 0.1


class ToldLinkGap(BaseModel):
    """Half a second or more in which a robot received from no relay."""

    x_m: float = Field(description='where it began, in the map frame')
    y_m: float
    duration_s: float
    age_s: float = Field(description='time since its end')


class ToldLink(BaseModel):
    """A robot's link. A value is null if the end that measures it was not heard."""

    robot: str
    state: str = Field(description='`connected`; `silent`: a network fault, or the robot is off; '
                       '`port_closed`: its edge node has ended; or why the relay rejects it: '
                       '`wrong_key`, `wrong_site`, `unencrypted` or `full`')
    is_poor: bool = Field(description='connected, with 5 % loss or 150 ms round-trip time')
    relay: str
    address: Optional[str]
    loss_up: Optional[float] = Field(description='of recent datagrams from the robot, 0 to 1')
    loss_down: Optional[float] = Field(description='of recent datagrams to the robot, 0 to 1')
    round_trip_s: float
    silent_s: float = Field(description='time since a relay last heard it')
    gap_count: Optional[int] = Field(description='since its edge node started')
    gaps: List[ToldLinkGap] = Field(description='its last 16 gaps')
    is_encrypted: Optional[bool] = Field(description='null if no relay reports this link')


class ToldLinks(BaseModel):
    """The links of the robots that use relays."""

    relays: List[str] = Field(description='the running relays')
    robots: List[ToldLink] = Field(description='the worst first')


def no_links() -> Document:
    """Return the links of a fleet without relays."""
    return {'relays': [], 'robots': []}


def add_link_routes(app: Api, port: FleetPort, source: LinkSource) -> None:
    """Add the route to an application."""
    @app.serve('GET /links', 'viewer', 'sights')
    async def get_links() -> ToldLinks:
        """
        Get loss, round-trip time and gaps of each enrolled robot that uses a relay.

        This works without a leader. The gateway collects only while this route is polled, so the
        first request takes 2 s. The robots remember their gaps in the meantime.
        """
        while (links := source()) is None:
            await asyncio.sleep(_POLL_S)
        enrolled = port.enrolled()
        return ToldLinks(relays=links['relays'], robots=[
            one for one in links['robots'] if enrolled is None or one['robot'] in enrolled])
