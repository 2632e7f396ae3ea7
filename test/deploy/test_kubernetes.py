# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The manifests of `deploy/kubernetes`: their schemas, and that their parts agree."""

from pathlib import Path
import re

import pytest
from robot_swarm_orch.operations.telemetry.probes import LIVE, READY
import yaml

pytestmark = pytest.mark.tier('commit')

FOLDER = Path(__file__).resolve().parents[2] / 'deploy' / 'kubernetes'
WORKLOADS = ('coordinator', 'relay', 'gateway', 'action')
UNITS = {'Ki': 2 ** 10, 'Mi': 2 ** 20, 'Gi': 2 ** 30, 'm': 0.001}


@pytest.fixture
def manifests(judge):
    """Return all that `kubectl apply -k` would send, as text."""
    return judge('kubectl', 'kustomize', FOLDER)


@pytest.fixture
def found(manifests):
    """Return the manifests by kind and name; names that kustomize made end without its digest."""
    return {(one['kind'], one['metadata']['name']): one for one in yaml.safe_load_all(manifests)}


def amount(text):
    """Return a quantity of Kubernetes as a number."""
    unit = next((unit for unit in UNITS if text.endswith(unit)), '')
    return float(text.removesuffix(unit)) * UNITS.get(unit, 1)


def parameters(name):
    """Return the parameters of one of the files."""
    return yaml.safe_load((FOLDER / name).read_text())['/**']['ros__parameters']


@pytest.mark.parametrize('version', ['1.31', '1.37'])
def test_every_manifest_is_as_its_schema_says(manifests, judge, tmp_path, version):
    rendered = tmp_path / 'manifests.yaml'
    rendered.write_text(manifests)
    said = judge('kubernetes-validate', '--strict', '-k', version, rendered, FOLDER / 'disks.yaml')
    assert said.count(' passed ') == 27


def test_a_wrong_manifest_is_noticed(manifests, judge, tmp_path):
    rendered = tmp_path / 'manifests.yaml'
    rendered.write_text(manifests.replace('podManagementPolicy', 'podManagmentPolicy'))
    judge('kubernetes-validate', '--strict', rendered, good=1)


@pytest.mark.parametrize('name', ['coordinator', 'relay'])
def test_each_pod_is_one_of_the_voters(found, name):
    spec = found['StatefulSet', name]['spec']
    first = spec['ordinals']['start']
    assert parameters('coordinator.yaml')['voters'] == [
        f'c{number}' for number in range(first, first + spec['replicas'])]


def test_probes_ask_where_the_processes_answer(found):
    """A replica is asked itself, and by paths that there are."""
    ports = {'coordinator': {'metrics': parameters('coordinator.yaml')['metrics_port']},
             'relay': {'metrics': parameters('relay.yaml')['metrics_port'],
                       'robots': parameters('relay.yaml')['relay_port']},
             'action': {'metrics': parameters('action.yaml')['metrics_port']},
             'gateway': {'metrics': parameters('gateway.yaml')['metrics_port'],
                         'http': parameters('gateway.yaml')['port']}}
    numbers = [port for own in ports.values() for port in own.values()]
    assert len(set(numbers)) == len(numbers)  # the pods share the network of their machine
    for name in WORKLOADS:
        container, = found['StatefulSet', name]['spec']['template']['spec']['containers']
        assert {port['name']: port['containerPort'] for port in container['ports']} == ports[name]
        asked = {probe: container[f'{probe}Probe']['httpGet']
                 for probe in ('startup', 'liveness', 'readiness')}
        assert {probe: get['path'] for probe, get in asked.items()} == {
            'startup': LIVE, 'liveness': LIVE,
            # A gateway must stay in its Service without a leader, for /emergency-stop.
            'readiness': LIVE if name == 'gateway' else READY}
        assert {get['port'] for get in asked.values()} <= set(ports[name])


@pytest.mark.parametrize('name', ['coordinator', 'gateway'])
def test_a_pod_keeps_its_data_and_only_its_group_reads_its_keys(found, name):
    spec = found['StatefulSet', name]['spec']
    pod = spec['template']['spec']
    container, = pod['containers']
    mounted = {mount['mountPath']: mount['name'] for mount in container['volumeMounts']}
    claim, = spec['volumeClaimTemplates']
    assert mounted['/var/lib/fleet'] == claim['metadata']['name']
    keys, = (volume for volume in pod['volumes'] if volume['name'] == mounted['/etc/fleet-keys'])
    assert keys['secret']['defaultMode'] == 0o440
    assert pod['securityContext']['fsGroup'] == pod['securityContext']['runAsGroup']


def test_the_image_of_the_pods_is_the_one_that_the_manual_pushes(found):
    manual = (FOLDER.parents[1] / 'docs/how_to/containers.md').read_text()
    pushed = re.findall(r'docker push (\S+)', manual)
    assert {container['image'] for (kind, _), one in found.items() if kind == 'StatefulSet'
            for container in one['spec']['template']['spec']['containers']} == set(pushed)


def test_a_site_fits_into_its_bulkhead(found):
    """With one pod to spare, as while somebody looks around."""
    used = dict.fromkeys(('requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory'), 0.0)
    for name in WORKLOADS:
        spec = found['StatefulSet', name]['spec']
        container, = spec['template']['spec']['containers']
        for entry in used:
            which, what = entry.split('.')
            used[entry] += spec['replicas'] * amount(container['resources'][which][what])
    hard = found['ResourceQuota', 'site']['spec']['hard']
    spare, = found['LimitRange', 'site']['spec']['limits']
    for entry, value in used.items():
        which, what = entry.split('.')
        more = spare['defaultRequest' if which == 'requests' else 'default'][what]
        assert value + amount(more) <= amount(hard[entry]), entry
