# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An installation has the manual and the examples, and its messages lead to them."""

import io
from pathlib import Path
import re
import runpy
import shutil
import sys

import pytest
from robot_swarm_orch import about
from robot_swarm_orch.cli import main
from robot_swarm_orch.cli.common import show
from robot_swarm_orch.operations.telemetry.event_log import EventLog, WARNING

ROOT = Path(__file__).resolve().parents[2]
SHARE = 'share/robot_swarm_orch'
NAMED = re.compile(r'(?<![\w./-])(?:config|deploy|docs|examples)(?:/[\w-]+)+\.\w+')
ONLY_IN_A_CHECKOUT = {'docs/generate/performance.yaml'}  # of `swarm bench page`, which says so


@pytest.fixture(scope='module')
def declared():
    """Return the arguments of `setup()`."""
    arguments = {}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr('setuptools.setup', arguments.update)
        patch.setattr(sys, 'path', list(sys.path))
        runpy.run_path(str(ROOT / 'setup.py'))
    return arguments


@pytest.fixture(scope='module')
def shipped(declared):
    """Return the files that are installed in the share folder under their names in the source."""
    return {name for folder, names in declared['data_files'] for name in names
            if Path(folder) == Path(SHARE, name).parent}


@pytest.fixture(scope='module')
def prefix(shipped, tmp_path_factory):
    """Return an installation prefix with those files."""
    prefix = tmp_path_factory.mktemp('prefix')
    for name in shipped:
        (prefix / SHARE / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, prefix / SHARE / name)
    return prefix


@pytest.fixture
def share(prefix, tmp_path, monkeypatch):
    """Run as if installed in `prefix`, in an empty folder; return the share folder."""
    monkeypatch.setattr(about, 'PACKAGES', prefix / 'lib/python3/site-packages')
    monkeypatch.chdir(tmp_path)
    return prefix / SHARE


def test_every_page_and_example_is_shipped(shipped):
    paths = [*ROOT.glob('docs/**/*.md'), *ROOT.glob('examples/**/*.*')]
    assert {str(path.relative_to(ROOT)) for path in paths if path.suffix != '.pyc'} <= shipped


@pytest.mark.tier('commit')
def test_every_file_that_the_product_names_is_shipped(shipped):
    """test_pages.py checks the anchors and headings."""
    sources = [*(ROOT / name for name in shipped if not name.endswith(('.md', '.rst'))),
               *ROOT.glob('robot_swarm_orch/**/*.py'),
               *ROOT.glob('robot_swarm_orch/gateway/desk/**/*.*')]
    texts = (path.read_text('utf-8') for path in sources if path.suffix not in ('.png', '.jpg'))
    named = {name for text in texts for name in NAMED.findall(text)}
    assert len(named) > 50 and named - shipped == ONLY_IN_A_CHECKOUT


def test_the_links_of_the_installed_manual_work(share):
    pages = [share / 'README.md', *share.glob('docs/**/*.md')]
    links = [page.parent / target for page in pages
             for target in re.findall(r'\]\(([\w./-]+)[#)]', page.read_text('utf-8'))]
    assert len(links) > 300 and not [link for link in links if not link.exists()]


def test_the_image_is_built_from_all_that_is_shipped(shipped):
    allowed = re.findall(r'(?m)^!(.*)', (ROOT / 'deploy/Dockerfile.dockerignore').read_text())
    assert {Path(name).parts[0] for name in shipped} <= set(allowed)


def test_the_metadata_has_the_readme(declared):
    assert declared['long_description'] == (ROOT / 'README.md').read_text('utf-8')


@pytest.mark.parametrize('words, name', [
    ('', ''), ('init', '/docs/how_to/deploy.md'), ('shards', '/config/shards.yaml'),
    ('bench camera', '/examples/scenarios/person_in_aisle.yaml')])
def test_help_has_full_paths_on_one_line(words, name, share, monkeypatch, capsys):
    monkeypatch.setenv('COLUMNS', '80')
    with pytest.raises(SystemExit):
        main([*words.split(), '--help'])
    assert f'{share}{name}' in capsys.readouterr().out


def test_results_have_full_paths_but_json_keeps_the_names(share, capsys):
    class Options:
        json = False
    text = 'see docs/installation.md#arm'
    show(Options, text, [text])
    Options.json = True
    show(Options, text, [text])
    assert capsys.readouterr().out == f'see {share}/docs/installation.md#arm\n"{text}"\n'


def test_the_text_log_has_full_paths(share):
    stream = io.StringIO()
    log = EventLog('c1', stream=stream)
    log.event('rejected', WARNING, why='no key (docs/how_to/authentication.md)')
    log.close()
    assert f'({share}/docs/how_to/authentication.md)' in stream.getvalue()


def test_the_error_of_a_node_has_full_paths(share, capsys):
    pytest.importorskip('rclpy', reason='ROS is not installed')
    from robot_swarm_orch.nodes.process.running import _complain
    _complain(None, 'see docs/index.md', 2)
    assert capsys.readouterr().err.endswith(f'see {share}/docs/index.md\n')


def test_other_paths_in_a_message_stay_as_they_are(share):
    text = 'config/site.yaml: no such file; my/docs/index.md, /docs/index.md'
    assert about.resolve_pages(text) == text


def test_a_broken_installation_still_prints_its_messages(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(about, 'PACKAGES', tmp_path / 'lib/python3/site-packages')
    monkeypatch.delenv('AMENT_PREFIX_PATH', raising=False)
    assert about.resolve_pages('see docs/index.md') == 'see docs/index.md'
    with pytest.raises(SystemExit):
        main(['--help'])
    assert 'source the installation' in capsys.readouterr().out


def test_the_camera_benchmark_finds_its_example_in_any_folder(share, monkeypatch):
    pytest.importorskip('rclpy', reason='ROS is not installed')

    def stop_before_rendering(scenario, seed):
        raise SystemExit(f'{len(scenario.to_dict()["people"])} person')
    monkeypatch.setattr('robot_swarm_orch.evaluation.benchmarks.fleet.camera_scene.Run',
                        stop_before_rendering)
    with pytest.raises(SystemExit, match='1 person'):
        main(['bench', 'camera'])
