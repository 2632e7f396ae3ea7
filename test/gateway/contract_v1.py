# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What programs of integrators rest on, as lines of text: routes, what they take, what they answer.

`./swarm docs --generate` writes them to contract_v1.txt beside this file, after
something was added. What would take a line away, or ask for more than before, belongs into no v1.
"""

from pathlib import Path
import sys
import tempfile

KEPT = Path(__file__).with_suffix('.txt')
ASKS, MAY = ' must have ', ' may have '
_NAMES = '#/components/schemas/'


def contract_of(document) -> set:
    """Return the lines of an OpenAPI document; values that answers may have are left out."""
    lines = set()
    for path, methods in document['paths'].items():
        for method, operation in methods.items():
            route = f'{method.upper()} {path}'
            lines.add(f'{route} is {operation["operationId"]}')
            for given in operation.get('parameters', ()):
                lines |= _member(route, f'{given["in"]} {given["name"]}', given['schema'],
                                 given.get('required', False))
            body = operation.get('requestBody', {}).get('content', {})
            lines |= {f'{route} takes {kind}' for one in body.values()
                      for kind in _kind(one['schema']).split('|')}
            for status, answer in operation['responses'].items():
                told = [_kind(one['schema']) for one in answer.get('content', {}).values()]
                if told != ['Problem']:  # any request may be refused
                    lines.add(' '.join([f'{route} answers {status}', *told]))
    for name, schema in document['components']['schemas'].items():
        required = schema.get('required', ())
        for field, value in schema.get('properties', {}).items():
            if name.startswith('Given'):
                lines |= _member(name, field, value, field in required)
            else:
                lines.add(f'{name} tells {field}: {_kind(value)}')
    return lines


def _member(whole, name, schema, is_required):
    """Return the lines of something that a request has: each type and value that it may have."""
    values = schema.get('enum', ()) or schema.get('items', {}).get('enum', ())
    return {*(f'{whole}{ASKS if is_required else MAY}{name}: {kind}'
              for kind in _kind(schema).split('|')),
            *(f'{whole}{MAY}{name}={value}' for value in values)}


def _kind(schema) -> str:
    """Return of which type a value is."""
    if '$ref' in schema:
        return schema['$ref'].removeprefix(_NAMES)
    choices = schema.get('anyOf') or schema.get('oneOf')
    if choices:
        return '|'.join(sorted(set(map(_kind, choices))))
    if schema.get('type') == 'array':
        return f'{_kind(schema.get("items", {}))}[]'
    if isinstance(schema.get('additionalProperties'), dict):
        return f'{{{_kind(schema["additionalProperties"])}}}'
    return schema.get('type', 'any')


def breaks(before: set, now: set) -> list:
    """Return what a program that was written before would stumble over."""
    asked = {line.split(': ')[0] for line in before if ASKS in line}
    known = {line.split(ASKS)[0].split(MAY)[0].split(' is ')[0] for line in before}
    return sorted([f'gone: {line}' for line in before - now] + [
        f'asked for now: {line}' for line in now - before
        if ASKS in line and line.split(ASKS)[0] in known and line.split(': ')[0] not in asked])


def main() -> None:
    """Write the contract, unless a part of the one before is broken."""
    sys.path[:0] = [str(KEPT.parents[1] / folder) for folder in ('gateway', 'operations/insight')]
    from gateway_rig import GatewayRig
    with tempfile.TemporaryDirectory() as folder:
        rig = GatewayRig(Path(folder))
        lines = contract_of(rig.call('GET', '/openapi.json').json())
        rig.close()
    kept = set(KEPT.read_text('utf-8').splitlines())
    if broken := breaks(kept, lines):
        sys.exit('\n'.join([f'{KEPT.name} is unchanged, because this would break programs. Undo '
                            'it, or delete the lines there that were never released:', *broken]))
    if lines != kept:
        KEPT.write_text('\n'.join([*sorted(lines), '']), encoding='utf-8')
        print(f'wrote test/gateway/{KEPT.name}')


if __name__ == '__main__':
    main()
