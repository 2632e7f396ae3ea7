# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The image and the demonstration of `deploy/compose.yaml`, as far as no engine is needed."""

import json
from pathlib import Path
import re
import shutil
import subprocess
from urllib.request import urlopen
from zipfile import ZipFile

from control_plane import free_ports, until
import pytest
from robot_swarm_orch.util.dependencies import extras
import yaml

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parents[2]
DEPLOY = ROOT / 'deploy'


def instructions():
    """Return (instruction, rest) of the Dockerfile, continued lines joined."""
    text = re.sub(r'(?m)^#.*\n', '', (DEPLOY / 'Dockerfile').read_text())
    return [tuple(line.split(maxsplit=1))
            for line in text.replace('\\\n', ' ').splitlines() if line.strip()]


def test_the_image_has_a_base_with_a_version_and_ends_as_a_user_without_rights():
    found = instructions()
    assert found[0][0] == 'ARG' and re.fullmatch(r'PYTHON=python:3\.\d+-slim-\w+', found[0][1])
    assert {rest.split()[0] for word, rest in found if word == 'FROM'} == {'${PYTHON}'}
    users = [rest for word, rest in found if word == 'USER']
    assert users == ['10001:10001']
    assert [word for word, _ in found].index('USER') > max(
        number for number, (word, _) in enumerate(found) if word == 'RUN')


def test_the_context_of_the_image_makes_a_whole_package(wheel):
    """Programs, messages and what is shared: a file that is ignored by mistake is missed here."""
    names = ZipFile(wheel).namelist()
    for name in ('robot_swarm_orch/nodes/edge_node.py', 'robot_swarm_orch/gateway/desk/index.html',
                 'robot_swarm_orch/perception/models/lane.onnx',
                 'robot_swarm_orch/msg/__init__.py',
                 'robot_swarm_orch/action/_execute_order.py'):
        assert name in names
    for end in ('share/robot_swarm_orch/config/site.yaml', 'lib/librobot_swarm_orch__rosidl_'
                'generator_c.so', 'share/robot_swarm_orch/package.xml',
                'share/robot_swarm_orch/action/ExecuteOrder.action'):
        assert any(name.endswith(end) for name in names), end


def test_image_and_bill_of_materials_hold_what_each_kind_of_process_needs():
    """Every extra of the package but the large ones, which the image gets through MORE."""
    needed = {'ros', *extras()} - {'camera', 'training', 'ray'}
    for path in (DEPLOY / 'Dockerfile', ROOT / '.github/workflows/release.yml'):
        installed, = re.findall(r'\[(ros,[\w,]+)]"', path.read_text())
        assert set(installed.split(',')) == needed, path.name


@pytest.fixture
def services(judge):
    """Return the services of the demonstration, as Compose understands them."""
    return json.loads(judge('docker-compose', '--file', DEPLOY / 'compose.yaml', 'config',
                            '--format', 'json'))['services']


def test_all_that_the_demonstration_mounts_is_there(services):
    sources = [Path(volume['source']) for service in services.values()
               for volume in service['volumes'] if volume['type'] == 'bind']
    assert len(sources) == 5 and all(source.is_file() for source in sources)
    assert {service['network_mode'] for service in services.values()} == {'host'}


def test_prometheus_of_the_demonstration_finds_rules_and_processes(services, judge, tmp_path):
    """In a folder that looks as its container does."""
    for volume in services['prometheus']['volumes']:
        target = tmp_path / volume['target'].removeprefix('/etc/prometheus/')
        if volume['type'] == 'bind':
            shutil.copy(volume['source'], target)
        else:
            run = target / 'swarm-report' / 'run'
            run.mkdir(parents=True)
            shutil.copy(DEPLOY / 'targets' / 'example.json', run / 'prometheus_targets.json')
    said = judge('promtool', 'check', 'config', tmp_path / 'prometheus.yml')
    assert re.search(r'SUCCESS: \d+ rules found', said)
    # It warns of the other list, that for machines of your own.
    assert re.findall(r'file "(.*)" for file_sd', said) == [str(tmp_path / 'targets/*.json')]


def test_prometheus_finds_the_demonstration_that_starts_after_it(tmp_path):
    """The folder of the list does not exist yet, so Prometheus cannot watch it."""
    if shutil.which('prometheus') is None:
        pytest.skip('prometheus is not installed: apt install prometheus')
    for name in ('prometheus.yml', 'alerts.yml'):
        shutil.copy(DEPLOY / name, tmp_path)
    address = f'127.0.0.1:{free_ports(1)[0]}'

    def answer(path):
        try:
            with urlopen(f'http://{address}{path}', timeout=10.0) as response:
                return response.read().decode()
        except OSError:
            return ''
    with subprocess.Popen(['prometheus', f'--config.file={tmp_path}/prometheus.yml',
                           f'--storage.tsdb.path={tmp_path}/data',
                           f'--web.listen-address={address}']) as server:
        try:
            until(lambda: re.search(r'(?m)^prometheus_sd_file_scan_duration_seconds_count [1-9]',
                                    answer('/metrics')), 'the first scan')
            run = tmp_path / 'demo' / 'swarm-report' / 'run'
            run.mkdir(parents=True)
            (run / 'prometheus_targets.json').write_text(json.dumps(
                [{'targets': [address], 'labels': {'process': 'late'}}]))
            until(lambda: re.search(r'(?m)^prometheus_sd_discovered_targets\{.*"scrape"} 1$',
                                    answer('/metrics')), 'the target')
        finally:
            server.kill()


def test_grafana_of_the_demonstration_finds_dashboard_and_figures(services):
    grafana = services['grafana']
    mounted = {volume['target']: Path(volume['source']) for volume in grafana['volumes']}
    home = grafana['environment']['GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH']
    assert json.loads(mounted[home].read_text())['title'] == 'robot_swarm_orch fleet'
    provider, = yaml.safe_load((DEPLOY / 'grafana/dashboards.yml').read_text())['providers']
    assert provider['options']['path'] == str(Path(home).parent)
    source, = yaml.safe_load((DEPLOY / 'grafana/datasources.yml').read_text())['datasources']
    address = source['url'].removeprefix('http://')
    assert f'--web.listen-address={address}' in services['prometheus']['command']
