# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes that a map lives on: the site, robots now and as they were, and where they wait."""

import json
import math
from typing import Annotated, Optional

from fastapi import FastAPI, Query, Request
from fastapi.responses import Response
from robot_swarm_orch.client.port import FleetPort
from robot_swarm_orch.gateway.fleet_history import recall
from robot_swarm_orch.gateway.frame_producer import FrameProducer
from robot_swarm_orch.gateway.middleware.gate import needs
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.told import (
    answer, moment, ToldCaller, ToldHeat, ToldMoment, ToldWait)
from robot_swarm_orch.gateway.site_map import tell_site
from robot_swarm_orch.gateway.static_content import StaticContent
from robot_swarm_orch.gateway.wait_heatmap import Heatmap
from robot_swarm_orch.site import Site

# So much of the past is told at once [s]: a few hundred frames.
PIECE_MAX_S = 60.0


def add_map_routes(app: FastAPI, site: Site, film: FrameProducer, heat: Heatmap, port: FleetPort,
                   is_demo: bool = False) -> None:
    """Add the routes to an application."""
    plan = StaticContent.of(json.dumps(tell_site(site), separators=(',', ':')).encode(),
                            'application/json')

    @app.get('/me', tags=['sights'], response_model=ToldCaller, openapi_extra=needs('viewer'))
    async def get_me(request: Request) -> Response:
        """Tell who calls, and in which role."""
        caller = request.state.caller
        return answer(ToldCaller(name=caller.subject, role=caller.role, demo=is_demo))

    @app.get('/site', tags=['sights'], openapi_extra=needs('viewer'))
    async def get_site(request: Request) -> Response:
        """
        Tell the site as a map draws it: nodes, streets, places, racks, areas and free zones.

        Nodes are named by their number everywhere else on a map. The answer stays the same while
        the gateway runs: ask with If-None-Match.
        """
        return plan.answer(request)

    @app.get('/frames', tags=['sights'], openapi_extra=needs('viewer'))
    async def get_frames(
            since: Annotated[Optional[float], Query(
                ge=0.0, description="fleet's time [s]; left out: now")] = None,
            until: Annotated[Optional[float], Query(
                ge=0.0, description='at most a minute later')] = None) -> Response:
        """
        Tell where all robots are, or how they moved, as the topic `frames` of /ws does.

        The first frame is a full one, the others say what has changed. `oldest` is the time of the
        oldest frame that is kept, null if none is.
        """
        await film.catch_up()
        frames = [film.frames.full()] if since is None else film.frames.since(
            since, min(since + PIECE_MAX_S, math.inf if until is None else until))
        oldest = film.frames.oldest_s
        return Response(f'{{"oldest":{json.dumps(oldest)},"frames":['
                        f'{",".join(frame.text for frame in frames)}]}}',
                        media_type='application/json')

    @app.get('/moment', tags=['sights'], response_model=ToldMoment,
             openapi_extra=needs('viewer', **{'x-may-be-gone': True}))
    async def get_moment(time: Annotated[float, Query(
            ge=0.0, description="fleet's time [s]", examples=[1777900811.0])]) -> Response:
        """
        Tell where robots were at any moment that the event log keeps, a day by default.

        The log knows what robots were told and what they answered, not how they drove: each stands
        where it was when it answered last, and `goal` is where it was told to go. For the last
        minutes /frames knows more.
        """
        then = await recall(port, site, time)
        if not then.entry:
            raise Problem('not-found', 'the event log keeps nothing of that moment; its oldest '
                          f'line is of {moment(then.time_s) or "no known time"}')
        return answer(ToldMoment(index=then.entry, time=moment(then.time_s), frame=then.frame))

    @app.get('/heat', tags=['sights'], response_model=ToldHeat, openapi_extra=needs('viewer'))
    async def get_heat(
            minutes: Annotated[float, Query(ge=5.0, le=1440.0)] = 60.0) -> Response:
        """
        Tell at which nodes robots had to wait on their way, and for how long in all.

        This gateway counts it while it records: `covers_s` says how much of the time that is.
        """
        film.watch()
        return answer(ToldHeat(covers_s=round(heat.covers_s(60.0 * minutes)), nodes=[
            ToldWait(node=node, waited_s=round(waited_s, 1))
            for node, waited_s in heat.since(60.0 * minutes).most_common()
            if site.is_point(node)]))
