# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The systemd units of robots and coordinators, and the workflows that make releases."""

from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
UNITS = sorted((ROOT / 'deploy' / 'systemd').glob('*.service'))
OWN = [unit for unit in UNITS if 'robot_swarm_orch.nodes' in unit.read_text()]


def settings(unit):
    """Return {key: last value} of a unit."""
    lines = (line for line in unit.read_text().splitlines() if not line.startswith('#'))
    return dict(line.split('=', 1) for line in lines if '=' in line)


@pytest.mark.parametrize('unit', UNITS, ids=lambda unit: unit.stem)
def test_systemd_understands_the_unit(judge, unit, tmp_path):
    judge('systemd-analyze', 'verify', unit)
    wrong = tmp_path / unit.name
    wrong.write_text(unit.read_text().replace('ExecStart=/bin/bash', 'ExecStart=/bin/none'))
    judge('systemd-analyze', 'verify', wrong, good=1)


@pytest.mark.parametrize('unit', OWN, ids=lambda unit: unit.stem)
def test_a_process_starts_again_unless_its_configuration_is_wrong(unit):
    running = pytest.importorskip('robot_swarm_orch.nodes.process.running',
                                  reason='ROS is not installed')
    found = settings(unit)
    assert found['Restart'] == 'on-failure'
    assert found['RestartPreventExitStatus'] == str(running.EXIT_CONFIG)
    assert f'{running.GIVES_WAY}=75 ' in unit.read_text()


@pytest.mark.parametrize('unit', UNITS, ids=lambda unit: unit.stem)
def test_a_unit_can_read_workspaces_and_models_below_home(unit):
    assert settings(unit)['ProtectHome'] == 'read-only'


def test_workflows_are_well_formed(judge):
    judge('actionlint', *sorted((ROOT / '.github' / 'workflows').glob('*.yml')))


def test_a_wrong_workflow_is_noticed(judge, tmp_path):
    text = (ROOT / '.github' / 'workflows' / 'release.yml').read_text()
    wrong = tmp_path / 'release.yml'
    wrong.write_text(text.replace('needs: packages', 'needs: package'))
    judge('actionlint', wrong, good=1)
