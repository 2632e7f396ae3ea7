# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of the HTTP API, from the gateway's OpenAPI document."""

import json
from typing import Any, Dict, Iterator, List, Tuple
from unittest.mock import MagicMock

from docs.generate.markdown import code, fenced, inline, prose, table, wrapped
from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.gateway.app import Gateway
from robot_swarm_orch.gateway.middleware.gate import ANYBODY
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.site import load_site

Json = Dict[str, Any]

INTRODUCTION = """
The REST routes of the gateway. A running gateway serves the same description as OpenAPI at
`/openapi.json`. See [Integrate](../how_to/integrate.md) for the WebSocket at `/ws` and for
webhooks, [Authentication](../how_to/authentication.md) for tokens and roles, and
[Errors](errors.md) for error responses.
"""
LIMITS = {'minimum': 'at least {}', 'exclusiveMinimum': 'above {}', 'maximum': 'at most {}',
          'exclusiveMaximum': 'below {}', 'maxItems': 'at most {} items',
          'maxLength': 'at most {} characters'}
TAG_TITLES = {'sights': 'status and monitoring', 'acts': 'operator commands',
              'admin': 'administration'}


def document() -> Json:
    """Return the OpenAPI document of a gateway that is connected to no fleet."""
    return Gateway(MagicMock(), load_site(default_site_file()), GatewayConfig()).app.openapi()


def type_of(schema: Json) -> str:
    """Return a schema's type and limits, with links to named schemas."""
    if '$ref' in schema:
        name = schema['$ref'].rpartition('/')[2]
        return f'[{name}](#{name.lower()})'
    if 'anyOf' in schema or 'oneOf' in schema:
        return ' or '.join(dict.fromkeys(map(type_of, schema.get('anyOf') or schema['oneOf'])))
    if 'enum' in schema or 'const' in schema:
        values = schema.get('enum') or [schema['const']]
        return ', '.join(code(value) or 'empty' for value in values)
    text = schema.get('format') or schema.get('type', 'any')
    inner = schema.get('items') or schema.get('additionalProperties')
    if isinstance(inner, dict):
        text += f' of {type_of(inner)}'
    limits = [form.format(f'{schema[key]:,.15g}') for key, form in LIMITS.items() if key in schema]
    return f'{text} ({", ".join(limits)})' if limits else text


def row(name: str, schema: Json, is_required: bool) -> List[str]:
    """Return the cells of a parameter or a field."""
    default = schema.get('default')
    return [code(name), type_of(schema),
            'required' if is_required else '' if default is None else code(json.dumps(default)),
            inline(schema.get('description', ''))]


def body_of(part: Json) -> str:
    """Return the type of a request's or a response's body."""
    return ' or '.join(type_of(body['schema']) if body.get('schema') else code(media)
                       for media, body in part.get('content', {}).items())


def route(title: str, operation: Json) -> Iterator[str]:
    """Yield the description of one route."""
    responses = sorted(operation['responses'].items())
    yield f'### {title}'
    yield prose(operation.get('description', operation['summary']))
    yield f'Role: {"none required" if operation["x-role"] == ANYBODY else operation["x-role"]}.'
    yield table(('Parameter', 'Type', 'Default', 'Description', 'In'), (
        [*row(one['name'], one['schema'], one.get('required', False)), one['in']]
        for one in operation.get('parameters', ())))
    if 'requestBody' in operation:
        yield wrapped(f'Request body: {body_of(operation["requestBody"])}.')
    yield table(('Status', 'Body', 'Description'), (
        [status, body_of(response), inline(response['description'])]
        for status, response in responses if status < '400'))
    yield f'Errors: {", ".join(status for status, _ in responses if status >= "400")}.'


def blocks() -> Iterator[str]:
    """Yield the page."""
    api = document()
    yield '# HTTP API'
    yield wrapped(INTRODUCTION)
    yield prose(api['info']['description'])
    tags: Dict[str, List[Tuple[str, Json]]] = {}
    for path, methods in api['paths'].items():
        for method, operation in methods.items():
            tags.setdefault(operation.get('tags', ['other'])[0], []).append(
                (f'{method.upper()} {path}', operation))
    for tag, routes in tags.items():
        yield f'## Routes: {TAG_TITLES.get(tag, tag)}'
        for title, operation in routes:
            yield from route(title, operation)
    yield '## Schemas'
    for name, schema in sorted(api['components']['schemas'].items()):
        yield f'### {name}'
        yield prose(schema.get('description', ''))
        yield table(('Field', 'Type', 'Default', 'Description'), (
            row(field, about, field in schema.get('required', ()))
            for field, about in schema.get('properties', {}).items())) or wrapped(type_of(schema))
        if schema.get('examples'):
            yield fenced('\n'.join(map(json.dumps, schema['examples'])), 'json')
