# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The manifests and `rollout.py` against a real Kubernetes control plane; no container runs."""

from pathlib import Path
import shutil
import subprocess
import sys

from control_plane import ControlPlane, PATIENCE_S, until
import pytest
from shared_fixtures import discard_after

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parents[2]
TOOLS = ROOT / '.swarm' / 'deploy' / 'bin'
MACHINES = ['machine-1', 'machine-2', 'machine-3']
COORDINATORS = ['coordinator-1', 'coordinator-2', 'coordinator-3']
GATEWAYS = ['gateway-1', 'gateway-2']
PODS = ['action-1', 'action-2', *COORDINATORS, *GATEWAYS, 'relay-1', 'relay-2', 'relay-3']
APIS = {'statefulsets': 'apis/apps', 'poddisruptionbudgets': 'apis/policy'}


def path_of(kind):
    """Return where the API has the site's objects of a kind."""
    return f'/{APIS.get(kind, "api")}/v1/namespaces/fleet-warehouse/{kind}'


class Site:
    """A copy of `deploy/kubernetes` in a cluster, with the kubelets' part played here."""

    def __init__(self, plane, folder):
        """Register three machines, and apply the manifests as docs/how_to/containers.md does."""
        self.plane, self.folder = plane, folder
        shutil.copytree(ROOT / 'deploy' / 'kubernetes', folder)
        room = {'cpu': '4', 'memory': '8Gi', 'pods': '20'}
        nodes = [{'apiVersion': 'v1', 'kind': 'Node', 'status': {'capacity': room},
                  'metadata': {'name': name, 'labels': {'kubernetes.io/hostname': name}}}
                 for name in MACHINES]
        plane.kubectl('create', '--filename=-',
                      body={'apiVersion': 'v1', 'kind': 'List', 'items': nodes})
        plane.kubectl('label', 'node', *MACHINES, 'robot-swarm-orch/site=warehouse')
        plane.kubectl('apply', '--filename', folder / 'disks.yaml')
        self.change('coordinators.yaml', 'minReadySeconds: 20', 'minReadySeconds: 0')

    def change(self, file, old, new):
        """Edit a file, and apply the folder."""
        text = (self.folder / file).read_text()
        assert old in text
        (self.folder / file).write_text(text.replace(old, new))
        self.plane.kubectl('apply', '--kustomize', self.folder)
        until(lambda: all(
            one['status'].get('observedGeneration') == one['metadata']['generation']
            for one in self.get('statefulsets').values()), 'the StatefulSet controller')

    def get(self, kind):
        """Return the objects of a kind by name."""
        found = self.plane.request('GET', path_of(kind)).json()
        return {one['metadata']['name']: one for one in found['items']}

    def running(self):
        """Return {name: uid} of the pods that have a machine and are not being stopped."""
        return {name: pod['metadata']['uid'] for name, pod in self.get('pods').items()
                if 'nodeName' in pod['spec'] and 'deletionTimestamp' not in pod['metadata']}

    def report(self, name, is_ready):
        """Report the result of a pod's readiness probe."""
        self.plane.request('PATCH', f'{path_of("pods")}/{name}/status',
                           headers={'Content-Type': 'application/strategic-merge-patch+json'},
                           json={'status': {'phase': 'Running', 'conditions': [
                               {'type': 'Ready', 'status': str(is_ready)}]}})

    def replace(self, name):
        """Wait until a pod is the only one being stopped; end it, and make its successor ready."""
        everyone = set(PODS)
        assert until(lambda: everyone - set(self.running()), f'{name} is stopped') == {name}
        self.plane.request('DELETE', f'{path_of("pods")}/{name}?gracePeriodSeconds=0')
        assert set(until(lambda: name in (now := self.running()) and now, name)) == everyone
        self.report(name, True)

    def rollout(self, *arguments):
        """Start `rollout.py`."""
        return subprocess.Popen([sys.executable, self.folder / 'rollout.py', *arguments],
                                env=self.plane.environment, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True)

    def roll(self, *expected):
        """Run a rollout, which must replace exactly these pods in this order."""
        before = self.running()
        with self.rollout() as rollout:
            try:
                for name in expected:
                    self.replace(name)
                output, _ = rollout.communicate(timeout=PATIENCE_S)
            finally:
                rollout.kill()
        assert rollout.returncode == 0, output
        assert {name for name, uid in self.running().items() if uid != before[name]} == {*expected}


@pytest.fixture(scope='module')
def site(tmp_path_factory):
    """Return a site whose pods were all scheduled before any was ready."""
    if not (TOOLS / 'kube-apiserver').exists():
        pytest.skip('kube-apiserver is not installed: .ci/deploy')
    folder = tmp_path_factory.mktemp('cluster')
    with ControlPlane(TOOLS, folder) as plane:
        plane.start()
        site = Site(plane, folder / 'site')
        site.change('gateways.yaml', 'minReadySeconds: 5', 'minReadySeconds: 1')
        site.change('actions.yaml', 'minReadySeconds: 5', 'minReadySeconds: 0')
        until(lambda: sorted(site.running()) == PODS, 'ten scheduled pods')
        for name in PODS:
            site.report(name, True)
        yield site


def test_each_pod_gets_a_machine_and_a_disk_of_its_kind(site):
    pods, claims = site.get('pods'), site.get('persistentvolumeclaims')
    assert sorted(pods[name]['spec']['nodeName'] for name in COORDINATORS) == MACHINES
    assert sorted(claims[f'data-{name}']['spec']['volumeName']
                  for name in COORDINATORS + GATEWAYS) == [
        'fleet-disk-1', 'fleet-disk-2', 'fleet-disk-3', 'fleet-gateway-disk-1',
        'fleet-gateway-disk-2']
    assert [pods[name]['metadata']['labels']['apps.kubernetes.io/pod-index']
            for name in COORDINATORS] == ['1', '2', '3']


def test_no_second_coordinator_is_stopped_while_one_is_down(site):
    """Not by the controller, the script or a drain. The one that is down is replaced first."""
    before = site.running()
    site.report('coordinator-1', False)
    site.change('coordinator.yaml', 'log_format: json', 'log_format: text')
    until(lambda: site.get('poddisruptionbudgets')['coordinator']['status']['currentHealthy'] < 3,
          'the disruption controller')
    assert site.running() == before
    drain = site.plane.run(
        'create', '--filename=-',
        '--raw=/api/v1/namespaces/fleet-warehouse/pods/coordinator-3/eviction',
        body={'apiVersion': 'policy/v1', 'kind': 'Eviction',
              'metadata': {'name': 'coordinator-3'}})
    assert 'disruption budget' in drain.stderr
    site.roll('coordinator-1', 'coordinator-3', 'coordinator-2')


def test_a_change_for_gateways_restarts_no_coordinator(site):
    site.change('gateway.yaml', 'log_format: json', 'log_format: text')
    site.roll('gateway-2', 'gateway-1')


@pytest.mark.tier('rotation')
def test_action_servers_are_replaced_one_at_a_time(site):
    site.change('action.yaml', 'log_format: json', 'log_format: text')
    site.roll('action-2', 'action-1')


def test_a_rollout_ends_at_a_pod_that_does_not_become_ready(site, request):
    """As with a bad configuration: the other two keep their quorum."""
    discard_after(request, 'site')
    before = site.running()
    site.change('coordinator.yaml', 'cluster_id: main', 'cluster_id: "not valid"')
    with site.rollout('--timeout', '2') as rollout:
        output, _ = rollout.communicate(timeout=PATIENCE_S)
    assert rollout.returncode == 1 and 'not ready: coordinator-3' in output, output
    del before['coordinator-3']
    assert site.running() == before
