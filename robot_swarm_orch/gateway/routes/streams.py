# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The streams: server-sent events of orders, and a WebSocket with robots too.

Events of orders are never left out silently. Who falls too far behind on a WebSocket is closed
and told where to go on; who comes back too late is told of the gap. Of robots and fleet only the
newest word counts, at most one in a while for each.
"""

import asyncio
import json
from typing import Annotated, Optional

from fastapi import Header, Request, WebSocket
from fastapi.responses import StreamingResponse
from robot_swarm_orch.gateway.alerts.monitor import AlertMonitor
from robot_swarm_orch.gateway.alerts.presentation import tell_attention
from robot_swarm_orch.gateway.events import Hub, Reader
from robot_swarm_orch.gateway.frame_producer import FrameProducer
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import BEARER_PROTOCOL, Gate, protocols
from robot_swarm_orch.gateway.middleware.shield import refuse
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import EVENTS_PATH, EVENTS_TYPE, Problem
from robot_swarm_orch.gateway.routes.alerts import tell_alerts
from robot_swarm_orch.gateway.routes.simulation import tell_simulation
from robot_swarm_orch.gateway.schemas.given import EVENT_ID
from robot_swarm_orch.gateway.schemas.told import tell_fleet, tell_robot
from robot_swarm_orch.network.client.simulation import is_paused
from starlette.websockets import WebSocketDisconnect

KEEP_ALIVE_S = 15.0
SEND_S = 10.0
PROTOCOL = 'swarm.v1'
TOO_SLOW, EXPIRED, CLOSING, ONLY_LISTENS = 4008, 4001, 1001, 1003


def add_stream_routes(app: Api, gate: Gate, hub: Hub, names: Names, film: FrameProducer,
                      alerts: AlertMonitor) -> None:
    """Add the routes to an application."""
    @app.serve(f'GET {EVENTS_PATH}', 'viewer', 'streams', response_class=StreamingResponse,
               responses={200: {'description': 'Server-sent events: order, leader, gap',
                                'content': {EVENTS_TYPE: {
                                    'schema': {'type': 'string'}}}}})
    async def stream_events(
            request: Request,
            last_event_id: Annotated[Optional[str], Header(
                pattern=EVENT_ID, examples=['3f2a9c01-4711'])] = None):
        """Stream order events, starting now or after the event in Last-Event-ID."""
        caller = request.state.caller
        if request.method == 'HEAD' and not hub.closing:
            return StreamingResponse(iter(()), media_type=EVENTS_TYPE)
        _take_stream(gate, hub, caller)
        until_s = caller.until_s - gate.wall_clock()
        return StreamingResponse(
            _server_sent(hub, last_event_id, until_s, lambda: gate.streams.give_back(
                caller.subject)),
            media_type=EVENTS_TYPE, headers={'X-Accel-Buffering': 'no'})

    @app.websocket('/ws')
    async def ws(websocket: WebSocket):
        try:
            caller = gate.admit(websocket, 'viewer')
            wanted = _wanted(websocket)
            _take_stream(gate, hub, caller)
        except Problem as problem:
            await refuse(websocket.scope, websocket.receive, websocket.send, problem)
            return
        try:
            await _Socket(websocket, gate, hub, names, film, alerts, wanted).run(
                caller.until_s - gate.wall_clock())
        finally:
            gate.streams.give_back(caller.subject)


def _take_stream(gate, hub, caller):
    """Count a new stream of a caller; raise Problem if there can be none."""
    if hub.closing:
        raise Problem('closing', 'this gateway is shutting down: use another', 1.0)
    if not gate.streams.take(caller.subject):
        raise Problem('too-many-requests', 'too many streams are open', 5.0)


async def _server_sent(hub, after, until_s, done):
    """Yield server-sent events until the token expires or the gateway closes."""
    loop = asyncio.get_running_loop()
    end_s = loop.time() + min(until_s, 1e6)
    try:
        with Reader(hub, after) as reader:
            # Whoever missed events keeps the id that says so until it is told.
            place = '' if reader.missed else f'id: {hub.ring.id_of(reader.at)}\n'
            yield f'retry: 1000\n{place}\n'
            while not hub.closing and loop.time() < end_s:
                reader.news.clear()
                gap, events = reader.take()
                if gap:
                    yield f'id: {gap["next"]}\nevent: gap\ndata: {json.dumps(gap)}\n\n'
                if events:
                    yield ''.join(f'id: {hub.ring.id_of(one.number)}\nevent: {one.kind}\n'
                                  f'data: {one.text}\n\n' for one in events)
                    continue
                if not await reader.wait(min(KEEP_ALIVE_S, max(0.0, end_s - loop.time()))):
                    yield ': still there\n\n'
    finally:
        done()


TOPICS = ('orders', 'robots', 'fleet', 'frames', 'simulation', 'alerts', 'site', 'attention')
USUAL_TOPICS = TOPICS[:3]


def _wanted(websocket) -> tuple:
    """Return (topics, event id to go on after) of a WebSocket's address; raise Problem."""
    query = websocket.query_params
    unknown = sorted(set(query) - {'topics', 'after'})
    topics = query.get('topics', ','.join(USUAL_TOPICS)).split(',')
    if unknown or not set(topics) <= set(TOPICS):
        raise Problem('invalid', f'accepted parameters: topics={",".join(TOPICS)} and '
                      'after=<event id>')
    return frozenset(topics), query.get('after')


class _Socket:
    """One WebSocket: says what happens, hears nothing but the end."""

    def __init__(self, websocket, gate, hub, names, film, alerts, wanted):
        self._socket, self._hub, self._names, self._gate = websocket, hub, names, gate
        self._film, self._frame = film, -1  # number of the frame that was sent last
        self._topics, self._after = wanted
        self._reader = Reader(hub, self._after, self._topics - {'orders'})
        self._told_s = {}  # robot -> when it was told last [s]
        self._simulation = None  # (paused, speed, real-time factor) that was sent last
        self._alerts, self._alerts_version = alerts, -1  # the version that was sent last
        self._list_version = -1
        self._site_revision = None  # that was sent last
        self._ended = False

    async def run(self, until_s) -> None:
        """Serve it until either side, or the token, ends it."""
        offered = protocols(self._socket)
        await self._socket.accept(PROTOCOL if PROTOCOL in offered else next(
            (one for one in offered if one and not one.startswith(BEARER_PROTOCOL)), None))
        robots = bool(self._topics & {'robots', 'frames'})
        if robots:
            self._gate.port.want_reports(True)
        if 'frames' in self._topics:
            self._film.watch()
        if self._hub.view is not None and is_paused(self._gate.port.simulation()):
            self._reader.hear_view(self._hub.view)  # the next one comes after the pause
        tasks = [asyncio.ensure_future(self._speak()), asyncio.ensure_future(self._hear())]
        try:
            with self._reader:
                done, _ = await asyncio.wait(tasks, timeout=min(until_s, 1e6),
                                             return_when=asyncio.FIRST_COMPLETED)
            code, reason = (done.pop().result() if done
                            else (EXPIRED, 'the token has expired'))
            if code:
                await asyncio.wait_for(self._socket.close(code, reason), 1.0)
        except (WebSocketDisconnect, RuntimeError, asyncio.TimeoutError):
            pass  # it went away meanwhile
        finally:
            # Pythons before 3.12 may forget a cancellation within wait_for.
            self._ended = True
            self._reader.news.set()
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)
            if robots:
                self._gate.port.want_reports(False)

    async def _hear(self):
        """Return how to close when the client leaves, or says something."""
        message = await self._socket.receive()
        if message['type'] == 'websocket.disconnect':
            return 0, ''
        return ONLY_LISTENS, 'this socket accepts no messages'

    async def _speak(self):
        """Send what is new; return how to close."""
        reader, hub = self._reader, self._hub
        most = self._gate.config.events_behind_max
        bound = reader.behind + most  # what it missed while it was away is no slowness
        while not hub.closing and not self._ended:
            reader.news.clear()
            if reader.behind > bound:
                return self._slow()
            bound = min(bound, reader.behind + most)
            try:
                sent = await asyncio.wait_for(self._send_new(), SEND_S)
            except asyncio.TimeoutError:
                return self._slow()
            if not sent:
                await self._rest()
        return CLOSING, 'this gateway is shutting down'

    def _slow(self):
        reader = self._reader  # an unknown id for who was not told yet that it missed events
        return TOO_SLOW, json.dumps({
            'resume': '0' if reader.missed else self._hub.ring.id_of(reader.at)})

    async def _rest(self):
        """Wait for news; robots whose turn is not yet are told later."""
        reader = self._reader
        period_s = self._gate.config.telemetry_period_s
        polls = not self._topics.isdisjoint(('simulation', 'alerts', 'attention'))
        await reader.wait(period_s if reader.telemetry or polls else KEEP_ALIVE_S)
        if reader.telemetry and not reader.behind:
            await asyncio.sleep(min(period_s, 0.05))  # reports come one by one; tell many at once

    async def _send_new(self) -> bool:
        """Send events, then what is due of telemetry; return whether there was anything."""
        await self._send_site()
        reader, ring, sent = self._reader, self._hub.ring, False
        before = reader.at
        gap, events = reader.take() if 'orders' in self._topics else (None, ())
        try:
            if gap:
                await self._socket.send_text(json.dumps({'type': 'gap', **gap}))
                gap, before = None, ring.number_of(gap['next'])
            for event in events:
                await self._socket.send_text(
                    f'{{"type":"{event.kind}","id":"{ring.id_of(event.number)}",'
                    f'"data":{event.text}}}')
                before, sent = event.number, True
        except BaseException:
            reader.at, reader.missed = before, bool(gap)  # who goes on from there misses nothing
            raise
        if 'orders' not in self._topics:
            reader.at = ring.last
        await self._send_simulation()
        await self._send_alerts()
        await self._send_attention()
        return await self._send_frame() or await self._send_telemetry() or sent

    async def _send_site(self) -> None:
        """Send the hash and revision of the site, as GET /site has them, if it has changed."""
        served = self._names.served
        if 'site' in self._topics and served.revision != self._site_revision:
            self._site_revision = served.revision
            await self._socket.send_text('{"type":"site","data":{"hash":"%016x","revision":"%s"}}'
                                         % (served.site.hash, served.revision))

    async def _send_simulation(self) -> None:
        """Send the simulator's state if it has changed; null once the simulator is gone."""
        port = self._gate.port
        state = port.simulation() if 'simulation' in self._topics else None
        shown = state and (state.paused, state.speed, round(state.real_time_factor, 3))
        if shown != self._simulation:
            self._simulation = shown
            data = tell_simulation(state, port.time_s()).model_dump_json() if state else 'null'
            await self._socket.send_text(f'{{"type":"simulation","data":{data}}}')

    async def _send_alerts(self) -> None:
        """Send the active alerts if they have changed."""
        book = self._alerts.book
        if 'alerts' in self._topics and book.version != self._alerts_version:
            self._alerts_version = book.version
            data = tell_alerts(self._alerts, book.active.values()).model_dump_json()
            await self._socket.send_text(f'{{"type":"alerts","data":{data}}}')

    async def _send_attention(self) -> None:
        """Send the list of what needs a person if it has changed."""
        monitor = self._alerts
        if 'attention' in self._topics:
            monitor.note_reader()
            if monitor.list_version != self._list_version:
                self._list_version = monitor.list_version
                data = tell_attention(monitor).model_dump_json()
                await self._socket.send_text(f'{{"type":"attention","data":{data}}}')

    async def _send_frame(self) -> bool:
        """Send what has changed since the last frame; all, if it is not the one after that."""
        newest = self._film.frames.newest if 'frames' in self._topics else None
        if newest is None or newest.number == self._frame:
            return False
        frame = newest if newest.number == self._frame + 1 else self._film.frames.full()
        self._frame = frame.number
        await self._socket.send_text(f'{{"type":"frame","data":{frame.text}}}')
        return True

    async def _send_telemetry(self) -> bool:
        reader, sent = self._reader, False
        now_s = asyncio.get_running_loop().time()
        due_s = now_s - self._gate.config.telemetry_period_s
        for key in [key for key in reader.telemetry if self._told_s.get(key, -1e9) <= due_s]:
            value = reader.telemetry.pop(key)
            self._told_s[key] = now_s
            kind, name = key
            if kind == 'fleet' and 'fleet' in self._topics:
                content = tell_fleet(value, self._names.site)
            elif kind == 'robot' and 'robots' in self._topics and self._hub.view is not None:
                content = tell_robot(name, self._hub.view, value)
            else:
                continue
            await self._socket.send_text(
                f'{{"type":"{kind}","data":{content.model_dump_json()}}}')
            sent = True
        return sent
