# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes for drawing a map: the site, current and past robot positions, and the heat map."""

import json
import math
from typing import Annotated, Optional

from fastapi import Query, Request
from fastapi.responses import Response
from robot_swarm_orch.gateway.fleet_history import recall
from robot_swarm_orch.gateway.frame_producer import FrameProducer
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.told import (
    moment, tell_fleet, ToldCaller, ToldHeat, ToldMoment, ToldWait)
from robot_swarm_orch.gateway.wait_heatmap import Heatmap
from robot_swarm_orch.network.client.port import FleetPort

# So much of the past is told at once [s]: a few hundred frames.
PIECE_MAX_S = 60.0


def add_map_routes(app: Api, names: Names, film: FrameProducer, heat: Heatmap, port: FleetPort,
                   is_demo: bool = False) -> None:
    """Add the routes to an application."""
    @app.serve('GET /me', 'viewer', 'sights')
    async def get_me(request: Request) -> ToldCaller:
        """Get the caller's identity and role."""
        caller = request.state.caller
        return ToldCaller(name=caller.subject, role=caller.role, demo=is_demo)

    @app.serve('GET /site', 'viewer', 'sights')
    async def get_site(request: Request) -> Response:
        """
        Get the site for drawing a map: nodes, lanes, places, racks, areas and free zones.

        Other map data refers to nodes by their index. The response changes only with the site: use
        If-None-Match. The topic `site` of /ws sends its `revision` at first, and after each
        change.
        """
        return names.served.map.answer(request)

    @app.serve('GET /frames', 'viewer', 'sights')
    async def get_frames(
            since: Annotated[Optional[float], Query(
                ge=0.0, description='fleet time [s]; default: now')] = None,
            until: Annotated[Optional[float], Query(
                ge=0.0, description='at most a minute later')] = None) -> Response:
        """
        Get current or recent robot positions, in the format of the `frames` topic of /ws.

        The first frame is complete; the others contain changes. `oldest` is the time of the oldest
        stored frame, or null if there is none.

        In a frame, `names` lists new robots; a robot's index counts all names so far. `places` has
        five integers per moved robot: index, x and y (cm), heading (0.01 rad) and speed (cm/s).
        `facts` has other changes, such as `mode`, `battery` or `held`. Nodes are indices into the
        site's `nodes`; higher numbers are crossings without a position. If `is_full` is true,
        replace all previous state.

        With `since`, `fleet` lists the changes of the fleet status, as in /fleet but without
        `robots`, each with its `time`.
        """
        await film.catch_up()
        frames, fleet = [film.frames.full()] if since is None else [], ''
        if since is not None:
            until = min(since + PIECE_MAX_S, math.inf if until is None else until)
            frames = film.frames.since(since, until)
            fleet = '"fleet":%s,' % json.dumps([
                {'time': round(time_s, 2), **tell_fleet(view, names.site).model_dump()}
                for time_s, view in film.views.between(since, until)])
        oldest = film.frames.oldest_s
        return Response(f'{{"oldest":{json.dumps(oldest)},{fleet}"frames":['
                        f'{",".join(frame.text for frame in frames)}]}}',
                        media_type='application/json')

    @app.serve('GET /moment', 'viewer', 'sights', may_be_gone=True)
    async def get_moment(time: Annotated[float, Query(
            ge=0.0, description='fleet time [s]', examples=[1777900811.0])]) -> ToldMoment:
        """
        Get the robots at any time covered by the stop record, 35 days by default.

        The frame lists the robots that were stopped at a known position. Its `unplaced` has the
        facts of the others by name; there, `carrying` is null if unknown. In all facts,
        `recorded.state` is `stopped`, `driving` or `unknown`; `recorded.stop`, or else `previous`
        and `next`, are as in /standstills. While the event log covers the time, `goal` is the
        commanded destination and `last_node` the one reached before. For the last few minutes,
        /frames has all positions.
        """
        then = await recall(port, names.site, time)
        if not then.frame:
            raise Problem('not-found', 'the stop record and the event log do not cover that time; '
                          f'they begin at {moment(then.time_s) or "an unknown time"}')
        return ToldMoment(index=then.entry, time=moment(then.time_s), frame=then.frame)

    @app.serve('GET /heat', 'viewer', 'sights')
    async def get_heat(
            minutes: Annotated[float, Query(ge=5.0, le=1440.0)] = 60.0) -> ToldHeat:
        """
        Get the congestion heat map: the total time that robots waited at each node.

        The gateway counts only while it records: `covers_s` is the time covered.
        """
        film.watch()
        return ToldHeat(covers_s=round(heat.covers_s(60.0 * minutes)), nodes=[
            ToldWait(node=node, waited_s=round(waited_s, 1))
            for node, waited_s in heat.since(60.0 * minutes).most_common()
            if names.site.is_point(node)])
