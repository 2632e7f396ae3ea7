# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The description of the interface: OpenAPI for programs, a page without scripts for people."""

from copy import copy
from html import escape
import json

from fastapi import Request
from fastapi.openapi.utils import get_openapi
from fastapi.responses import HTMLResponse, JSONResponse, RedirectResponse
from robot_swarm_orch.about import WHERE_PAGES_ARE
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import ANYBODY
from robot_swarm_orch.gateway.middleware.shield import STOP_PATH, VERSION
from robot_swarm_orch.gateway.problems import KINDS, MEDIA_TYPE
from robot_swarm_orch.gateway.schemas.told import Problem

TITLE = 'robot_swarm_orch gateway'
_ABOUT = f"""\
The HTTP API for the orders, robots and operator commands of one site's fleet. Errors are problem
documents (RFC 9457). You may retry a request after a timeout, 503 or 429. An order runs once,
however often it is submitted with the same Idempotency-Key, as long as the fleet remembers the
key: by default four weeks after the order has ended (order_memory_s). Send created_at with orders
that may be older, for example when you replay an outbox: such an order is rejected (too-old) if it
may already have been executed. Retrying does not resolve a 409 key-reused.

All paths are also served under /v1. Within v1, responses may gain fields and enumerations may gain
values, so ignore those that you do not know; nothing is removed.

{WHERE_PAGES_ARE}"""
_SERVERS = [{'url': VERSION, 'description': 'Version 1'},
            {'url': '/', 'description': 'Unversioned alias'}]
_ALWAYS = (400, 403, 414, 422, 429, 431, 503)
_STYLE = """\
body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem}
code,pre{background:#eee;color:#111}pre{padding:.5rem;overflow:auto}h2{margin-top:2rem}
td,th{text-align:left;padding:.1rem 1rem .1rem 0;vertical-align:top}"""


def describe(app: Api) -> dict:
    """Return the OpenAPI document: what routes say, and what the gate and the shield add."""
    if app.openapi_schema is None:
        root = app.state.gate.config.public_url
        servers = [{**server, 'url': root + server['url']} for server in _SERVERS]
        document = get_openapi(title=TITLE, version='1', description=_ABOUT, servers=servers,
                               routes=[_without_head(route) for route in app.routes])
        components = document['components']
        components['schemas']['Problem'] = Problem.model_json_schema()
        components['securitySchemes'] = {
            'bearer': {'type': 'http', 'scheme': 'bearer', 'bearerFormat': 'JWT'}}
        for path, methods in document['paths'].items():
            for method, operation in methods.items():
                _complete(path, method, operation)
                _exemplify(operation, components['schemas'])
        app.openapi_schema = document
    return app.openapi_schema


def _without_head(route):
    """Return a route as it is described: HEAD goes without saying where there is a GET."""
    described = copy(route)
    described.methods = set(getattr(route, 'methods', None) or ()) - {'HEAD'}
    return described


def _complete(path, method, operation):
    """Add to an operation what it can be refused with, and who may call it."""
    statuses = set(_ALWAYS)
    if operation['x-role'] != ANYBODY:
        operation['security'] = [{'bearer': []}]
        statuses.add(401)
    if '{' in path or path.startswith(STOP_PATH):  # the body of a stop may name a robot
        statuses.add(404)
    if operation.pop('x-unlimited', False):
        statuses.discard(422)  # an emergency stop: whatever it is made of, it is said
        operation['responses'].pop('422', None)
    elif method != 'get':
        statuses |= {408, 412, 413, 415}
    if operation.pop('x-conflicts', False):
        statuses |= {404, 409}
    if operation.pop('x-may-be-gone', False):
        statuses.add(404)
    for status in statuses:
        response = operation['responses'].setdefault(str(status), {'description': '; '.join(
            title for number, title in KINDS.values() if number == status)})
        told = response.pop('content', {}).get('application/json')
        own = told is not None and status in (409, 503)
        response['content'] = {MEDIA_TYPE: told if own else {
            'schema': {'$ref': '#/components/schemas/Problem'}}}
        if own:
            told['schema'] = {'anyOf': [{'$ref': '#/components/schemas/Problem'}, told['schema']]}


def _exemplify(operation, schemas):
    """Say examples where tools look that make requests of a document: beside each schema, too."""
    for parameter in operation.get('parameters', ()):
        for example in parameter['schema'].get('examples', ())[:1]:
            parameter['example'] = example
    body = operation.get('requestBody', {}).get('content', {}).get('application/json')
    examples = _examples(body, schemas)
    if examples:
        body['examples'] = {example.get('kind', f'example {number}'): {'value': example}
                            for number, example in enumerate(examples, 1)}


def add_pages(app: Api, page_path: str = '') -> None:
    """Serve the description; `page_path`: where people are led instead, if there is a page."""
    @app.serve('GET /openapi.json', ANYBODY)
    async def document():
        return JSONResponse(app.openapi())

    @app.serve('GET /', ANYBODY)
    async def front(request: Request):
        is_person = 'text/html' in request.headers.get('accept', '')
        return RedirectResponse(page_path if page_path and is_person else '/docs', 307)

    @app.serve('GET /docs', ANYBODY)
    async def page():
        return HTMLResponse(docs_page(app))


def docs_page(app: Api) -> str:
    """Return the page for people; the first call builds the document, which takes some 0.2 s."""
    if not hasattr(app.state, 'page'):
        app.state.page = render(app.openapi())
    return str(app.state.page)


def render(document: dict) -> str:
    """Return the page for people."""
    schemas = document['components']['schemas']
    lines = ['<!doctype html><html lang="en"><meta charset="utf-8">',
             f'<title>{TITLE}</title><style>{_STYLE}</style><h1>{TITLE}</h1>',
             f'<p>{escape(document["info"]["description"])}</p>',
             '<p>OpenAPI document: <a href="openapi.json">openapi.json</a></p>']
    for path, methods in document['paths'].items():
        for method, operation in methods.items():
            lines += _operation(path, method, operation, schemas)
    lines.append('<h2>WebSocket /ws</h2><p>Streams orders, robots, fleet status and, on request, '
                 'frames of all robots, alerts and what needs attention as JSON messages: '
                 '<code>?topics=orders,robots,fleet&amp;after=&lt;event id&gt;</code>. A browser '
                 'sends its token as the subprotocol <code>bearer.&lt;token&gt;</code>, together '
                 'with <code>swarm.v1</code>. Close codes: 4008, the client is too slow (the '
                 'reason gives the position to resume from); 4001, the token has expired.</p>')
    lines.append('<h2>Problems</h2><table><tr><th>type<th>status<th>title')
    lines += [f'<tr id="{kind}"><td><code>/docs#{kind}</code><td>{status}<td>{escape(title)}'
              for kind, (status, title) in KINDS.items()]
    return '\n'.join([*lines, '</table></html>'])


def _operation(path, method, operation, schemas):
    role = operation['x-role']
    yield f'<h2><code>{method.upper()} {escape(path)}</code></h2>'
    yield f'<p>{escape(operation.get("description", operation["summary"]))} Role: {role}.</p>'
    parameters = operation.get('parameters', ())
    if parameters:
        yield '<ul>' + ''.join(
            f'<li><code>{escape(one["name"])}</code> ({one["in"]}) '
            f'{escape(one.get("description", ""))}' for one in parameters) + '</ul>'
    body = operation.get('requestBody', {}).get('content', {}).get('application/json')
    for example in _examples(body, schemas):
        yield f'<pre>{escape(json.dumps(example))}</pre>'
    yield f'<p>Responses: {", ".join(sorted(operation["responses"]))}</p>'


def _examples(body, schemas):
    """Return the examples of a body's schema."""
    if not body:
        return []
    text = json.dumps(body['schema'])
    return [example for name, schema in schemas.items() if f'/{name}"' in text
            for example in schema.get('examples', ())]
