# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The workflows of `deploy/kubernetes/chaos`: as Chaos Mesh takes them, and aimed at our pods alone.

The definitions that Chaos Mesh publishes are in no registry that these tests can reach. So what
its admission asks for is asked here, of the fields that we use.
"""

from pathlib import Path
import re

import pytest
from robot_swarm_orch.operations.telemetry.probes import READY
import yaml

pytestmark = pytest.mark.tier('commit')

FOLDER = Path(__file__).resolve().parents[2] / 'deploy' / 'kubernetes'
FILES = sorted((FOLDER / 'chaos').glob('*.yaml'))
MODES = {'all', 'one', 'fixed'}
FIELDS = {  # kind of a template -> (its member, the fields that it must have, those it may have)
    'PodChaos': ('podChaos', {'action', 'mode', 'selector'}, {'gracePeriod', 'value'}),
    'StressChaos': ('stressChaos', {'mode', 'selector', 'stressors'}, set()),
    'NetworkChaos': ('networkChaos', {'action', 'mode', 'selector', 'direction', 'target'},
                     {'delay'}),
    'StatusCheck': ('statusCheck', {'mode', 'type', 'http', 'intervalSeconds',
                                    'successThreshold', 'failureThreshold'}, set())}
ACTIONS = {'pod-kill', 'delay', 'partition'}


def read(path):
    """Return the only manifest of a file."""
    return yaml.safe_load(path.read_text())


def selectors(value):
    """Yield every selector within a manifest."""
    if isinstance(value, dict):
        for name, inner in value.items():
            if name == 'selector':
                yield inner
            yield from selectors(inner)
    elif isinstance(value, list):
        for inner in value:
            yield from selectors(inner)


def steps_of(manifest):
    """Return (type, its description, deadline) of each step that does or asks something."""
    spec = manifest['spec']
    if manifest['kind'] == 'Schedule':
        return [(spec['type'], spec['podChaos'], 'none')]
    return [(one['templateType'], one[FIELDS[one['templateType']][0]], one.get('deadline'))
            for one in spec['templates'] if one['templateType'] != 'Serial']


@pytest.mark.parametrize('path', FILES, ids=lambda path: path.stem)
def test_each_step_has_what_chaos_mesh_asks_for(path):
    manifest = read(path)
    assert manifest['apiVersion'] == 'chaos-mesh.org/v1alpha1'
    assert manifest['metadata']['name'] == path.stem
    for kind, step, deadline in steps_of(manifest):
        _, needed, allowed = FIELDS[kind]
        assert needed <= set(step) <= needed | allowed, kind
        assert deadline  # without one a step of a workflow never ends
        assert step.get('action', 'pod-kill') in ACTIONS
        assert kind == 'StatusCheck' or step['mode'] in MODES
        assert ('value' in step) == (step['mode'] == 'fixed')


@pytest.mark.parametrize('path', [path for path in FILES if read(path)['kind'] == 'Workflow'],
                         ids=lambda path: path.stem)
def test_a_workflow_ends_by_asking_whether_the_fleet_is_led(path):
    spec = read(path)['spec']
    templates = {one['name']: one for one in spec['templates']}
    assert len(templates) == len(spec['templates'])
    children = templates[spec['entry']]['children']
    assert set(children) == set(templates) - {spec['entry']} and children[-1] == 'led'
    asked = templates['led']['statusCheck']['http']['url']
    host, port, route = re.fullmatch(r'http://([\w.-]+):(\d+)(/.*)', asked).groups()
    service = next(one for one in yaml.safe_load_all((FOLDER / 'gateways.yaml').read_text())
                   if one['kind'] == 'Service')
    namespace = read(FOLDER / 'kustomization.yaml')['namespace']
    assert host == f'{service["metadata"]["name"]}.{namespace}' and route == READY
    assert int(port) in [one['port'] for one in service['spec']['ports']]


@pytest.mark.parametrize('path', FILES, ids=lambda path: path.stem)
def test_nothing_but_coordinators_of_this_site_is_harmed(path):
    manifest, namespace = read(path), read(FOLDER / 'kustomization.yaml')['namespace']
    found = list(selectors(manifest))
    assert found and manifest['metadata']['namespace'] == namespace
    pods = {f'coordinator-{number}' for number in (1, 2, 3)}
    for selector in found:
        if 'pods' in selector:
            assert set(selector) == {'pods'} and set(selector['pods']) == {namespace}
            assert set(selector['pods'][namespace]) <= pods
        else:
            assert selector == {'namespaces': [namespace], 'labelSelectors': {
                'app.kubernetes.io/name': 'coordinator'}}


def test_the_page_names_each_of_them():
    told = (FOLDER / 'chaos' / 'README.md').read_text()
    assert set(re.findall(r'`([\w-]+\.yaml)`', told)) == {path.name for path in FILES}
