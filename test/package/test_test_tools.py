# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""`./swarm test` installs the tools that the selected tests need, and names what it cannot."""

from importlib.machinery import SourceFileLoader
from importlib.util import module_from_spec, spec_from_loader
from pathlib import Path
import shutil
import sys

import pytest

ROOT = Path(__file__).resolve().parents[2]
INSTALLS = 'cd "${0%/*}/.."; mkdir -p .swarm/${0##*/}; echo ${0##*/} >> runs\n'


@pytest.fixture
def swarm(tmp_path, monkeypatch):
    """Return the script in a checkout with small installers, on a machine with no servers."""
    loader = SourceFileLoader('swarm_script', str(ROOT / 'swarm'))
    module = module_from_spec(spec_from_loader(loader.name, loader))
    monkeypatch.setattr(sys, 'dont_write_bytecode', True)
    monkeypatch.setattr(sys, 'path', list(sys.path))
    loader.exec_module(module)
    monkeypatch.setattr(module, 'ROOT', tmp_path)
    for folder in ('.ci', 'bin', 'test/integrations/vda5050/bought', 'test/deploy', 'test/edge'):
        (tmp_path / folder).mkdir(parents=True)
    for name in ('desk', 'clients', 'vda5050', 'docs', 'mermaid', 'deploy', 'gazebo'):
        (tmp_path / '.ci' / name).write_text(INSTALLS)
    for name, program in (('bash', 'bash'), ('mkdir', 'mkdir'), ('npm', 'true')):
        (tmp_path / 'bin' / name).symlink_to(shutil.which(program))
    monkeypatch.setenv('PATH', str(tmp_path / 'bin'))
    monkeypatch.delenv('SWARM_SKIP_TOOLS', raising=False)
    for name in ('bootstrap.tools', 'bootstrap.system_packages'):
        monkeypatch.setattr(f'{name}.find_program', shutil.which)
    (tmp_path / 'runs').touch()
    return module


def prepare(swarm, *arguments):
    """Return the notice of `./swarm test`, and every installer that has run so far."""
    notice = swarm.prepare_tests(swarm.Toolbox(swarm.ROOT, None),
                                 swarm.Selection(swarm.ROOT, arguments))
    return notice, (swarm.ROOT / 'runs').read_text().split()


def test_a_tool_is_installed_once_and_again_when_changed_or_deleted(swarm, tmp_path):
    tests = 'test/integrations/vda5050'
    assert prepare(swarm, tests)[1] == prepare(swarm, tests)[1] == ['vda5050']
    (tmp_path / 'test/integrations/vda5050/bought/package.json').write_text('{}')
    assert len(prepare(swarm, 'test/integrations/vda5050')[1]) == 2
    shutil.rmtree(tmp_path / '.swarm' / 'vda5050')
    assert len(prepare(swarm, 'test/integrations/vda5050')[1]) == 3


def test_the_whole_suite_gets_every_tool_and_the_rest_is_named_in_one_line(swarm):
    notice, runs = prepare(swarm, '--all', '-n', '0', '--ignore', 'test/edge')
    assert runs == ['desk', 'clients', 'vda5050', 'docs', 'mermaid']
    assert 'sudo apt install --no-install-recommends ' in notice and ' mosquitto ' in notice
    assert notice.endswith('; ./swarm setup deploy gazebo (needs micromamba)')
    assert '\n' not in notice


@pytest.mark.parametrize('arguments', [(), ('-n', '0', '-x'), ('--quick', 'test/deploy')])
def test_the_quick_tier_installs_nothing_and_names_the_flag_for_the_rest(swarm, arguments):
    notice, runs = prepare(swarm, *arguments)
    assert runs == [] and './swarm test --ci' in notice


def test_tests_that_need_no_tool_start_without_installation_or_notice(swarm):
    assert prepare(swarm, 'test/edge') == ('', [])


def test_a_selection_by_keyword_installs_nothing_but_names_the_command(swarm):
    notice, runs = prepare(swarm, '--ci', '-k', 'authority')
    assert runs == [] and './swarm setup desk clients vda5050 docs mermaid;' in notice


def test_tools_can_be_left_out(swarm, monkeypatch):
    monkeypatch.setenv('SWARM_SKIP_TOOLS', 'desk,clients')
    assert prepare(swarm, '--all')[1] == ['vda5050', 'docs', 'mermaid']
    monkeypatch.setenv('SWARM_SKIP_TOOLS', 'gazeebo')
    with pytest.raises(swarm.SetupError, match="no test tool 'gazeebo'.*gazebo"):
        prepare(swarm, '--all')


def test_a_failed_installation_stops_nothing_and_is_tried_again(swarm, tmp_path, capfd):
    (tmp_path / '.ci' / 'desk').write_text(f'{INSTALLS}echo network unreachable; exit 1\n')
    notice, runs = prepare(swarm, '--all')
    assert runs == ['desk', 'clients', 'vda5050', 'docs', 'mermaid']
    assert './swarm setup desk;' in notice
    assert 'network unreachable' in capfd.readouterr().err
    assert not (tmp_path / '.swarm' / 'desk').exists()
    assert prepare(swarm, '--all')[1] == [*runs, 'desk']


def test_the_manual_is_built_without_ros_and_its_status_is_returned(swarm, tmp_path, monkeypatch):
    monkeypatch.setattr(swarm, 'choose_python', lambda: None)
    monkeypatch.setattr(swarm, 'build_manual', lambda root, source, site: 7)
    assert swarm.main(['docs']) == 7
    assert (tmp_path / 'runs').read_text().split() == ['mermaid', 'docs']
    assert {path.name for path in (tmp_path / '.swarm').iterdir()} == {'docs', 'mermaid', 'tools'}
    with pytest.raises(SystemExit, match='2'):
        swarm.main(['docs', '--pdf'])


@pytest.mark.parametrize('argument, expected', [
    ('test', True), ('./test/sim/', True), (f'{ROOT}/test/sim', True),
    ('test/sim/test_gazebo_world.py::test_x[a/b]', True), ('test/sim/test_verify.py', False),
    ('test/domain/simtime', False)])
def test_paths_select_tools_however_they_are_written(swarm, argument, expected):
    assert swarm.Selection(ROOT, [argument]).includes(['test/sim/test_gazebo']) is expected


def test_the_tables_name_tests_and_inputs_that_exist(swarm):
    patterns = [f'{prefix}*' for row in (*swarm.TOOLS, *swarm.SYSTEM_PACKAGES)
                for prefix in row.tests] + [name for tool in swarm.TOOLS for name in tool.inputs]
    assert [pattern for pattern in patterns if not list(ROOT.glob(pattern))] == []
