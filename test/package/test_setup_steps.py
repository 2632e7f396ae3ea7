# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""How ./swarm runs its set-up steps, shows their progress and continues after an interruption."""

from importlib import import_module
import io
import os
from pathlib import Path
import subprocess
import sys

import pytest

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture
def steps(monkeypatch):
    """Return the module that runs the steps."""
    monkeypatch.syspath_prepend(ROOT)
    return import_module('bootstrap.steps')


@pytest.fixture
def step(steps, tmp_path):
    """Return a function that makes a step from Python code."""
    return lambda title, code: steps.Step(
        title, [sys.executable, '-c', code], tmp_path / f'{title}.log', dict(os.environ))


def test_a_failing_step_shows_its_output_and_ends_its_sequence(steps, step, tmp_path, capfd):
    """The user sees the cause, and no stamp is written."""
    def sequence():
        yield step('bad', "print('the cause'); raise SystemExit(3)")
        pytest.fail('resumed after a failure')

    with pytest.raises(steps.SetupError, match=f'status 3.*{tmp_path}/bad.log'):
        steps.run_steps(sequence())
    assert 'the cause' in capfd.readouterr().err


def test_sequences_run_in_parallel_and_a_failure_stops_the_others(steps, step, tmp_path):
    """The two steps meet at a FIFO, which blocks until both have opened it."""
    fifo, pid = str(tmp_path / 'fifo'), tmp_path / 'pid'
    os.mkfifo(fifo)
    endless = step('endless', f'import os, signal; os.write(os.open({str(pid)!r}, '
                   f'os.O_CREAT | os.O_WRONLY), b"%d" % os.getpid()); open({fifo!r}, "w"); '
                   'signal.pause()')
    with pytest.raises(steps.SetupError, match='bad failed'):
        steps.run_steps([endless], [step('bad', f'open({fifo!r}); raise SystemExit(1)')])
    assert not Path('/proc', pid.read_text()).exists()


def test_the_estimate_follows_the_rate_of_the_current_phase(steps):
    """There is none until there is enough progress to base it on."""
    describe = steps.Estimate().describe
    assert describe(('downloading', 0, 100), 0.0) == 'downloading 0/100'
    assert describe(('downloading', 2, 100), 5.0) == 'downloading 2/100'
    assert describe(('downloading', 50, 100), 10.0) == 'downloading 50/100, about 10 s left'
    assert describe(('downloading', 50, 100), 60.0) == 'downloading 50/100, about 60 s left'
    assert describe(('installing', 0, 10), 70.0) == 'installing 0/10'
    assert describe(('installing', 5, 10), 73.0) == 'installing 5/10, about 3 s left'


@pytest.mark.parametrize('terminal, expected', [
    (True, '\r\x1b[Kswarm: 1\r\x1b[Kswarm: 11\r\x1b[Kswarm: 12\r\x1b[Kswarm: done\n'),
    (False, 'swarm: 11\nswarm: done\n')])
def test_progress_is_a_live_line_on_a_terminal_and_occasional_lines_elsewhere(
        steps, monkeypatch, terminal, expected):
    """Logs get no control characters."""
    monkeypatch.setenv('TERM', 'xterm')
    stream = io.StringIO()
    stream.isatty = lambda: terminal
    display = steps.Display(stream, 0.0)
    for now in (1, 11, 12):
        display.status(str(now), now)
    display.line('done')
    assert stream.getvalue() == expected


def test_progress_is_read_from_the_output_of_pip_ninja_and_make(steps):
    """Counts come from the tools, not from a table of expected times."""
    pip = 'Collecting six==1.17.0\n  Downloading six.whl\nProcessing /wheels/idna.whl\n'
    assert steps.pip_progress(pip, 5, 0) == ('downloading', 2, 5)
    pip += 'Installing collected packages: six, idna, h11\n'
    assert steps.pip_progress(pip, 5, 1) == ('installing', 1, 3)
    assert steps.build_progress('[0/2] Re-checking globbed directories') == ('configuring', 0, 0)
    assert steps.build_progress('[1/82] a\n[2/82] b\n') == ('compiling', 2, 82)
    assert steps.build_progress('[  5%] Building\n') == ('compiling', 5, 100)


def test_an_active_environment_stays_out_of_an_installation(steps, tmp_path, monkeypatch):
    """With Jazzy's libraries on the path, Kilted's rclpy does not import."""
    active = ('AMENT_PREFIX_PATH', 'LD_LIBRARY_PATH', 'PYTHONPATH', 'RMW_IMPLEMENTATION')
    for name in active:
        monkeypatch.setenv(name, '/jazzy')
    installer = import_module('bootstrap.installer').Installer(ROOT, 'kilted', tmp_path)
    assert not [step for step in installer.add('demo') if step.environment.keys() & set(active)]


def test_an_interrupted_installation_is_repeated(steps, tmp_path):
    """The set is not stamped, and pip does not find the metadata of a half-written package."""
    installer = import_module('bootstrap.installer').Installer(ROOT, 'jazzy', tmp_path)
    folder = tmp_path / 'lib' / 'python3.12' / 'site-packages'
    first = next(installer.add('demo'))
    for name in ('whole', 'half'):
        (folder / f'{name}-1.dist-info').mkdir(parents=True)
    (folder / 'whole-1.dist-info' / 'INSTALLER').touch()
    assert next(installer.add('demo')).command == first.command
    assert [path.name for path in folder.iterdir()] == ['whole-1.dist-info']


def test_an_idl_file_is_parsed_once_per_text_and_parser(steps, tmp_path):
    """A truncated cache entry is replaced."""
    cached, parsed = import_module('bootstrap.idl_cache').cached, []

    def parse(text):
        parsed.append(text)
        return [text]

    for version, text in ((b'1', 'a'), (b'1', 'a'), (b'1', 'b'), (b'2', 'a')):
        assert cached(parse, tmp_path, version)(text) == [text]
    assert parsed == ['a', 'b', 'a']
    for entry in tmp_path.iterdir():
        entry.write_bytes(entry.read_bytes()[:-3])
    assert cached(parse, tmp_path, b'1')('a') == cached(parse, tmp_path, b'1')('a') == ['a']
    assert parsed == ['a', 'b', 'a', 'a']


def test_cached_templates_expand_as_before():
    if not pytest.importorskip('em').__version__.startswith('3.3.'):
        pytest.skip('only EmPy 3 gets a cache')
    script = """if True:
        import em
        from bootstrap.idl_cache import cache_templates
        texts = ['@{k = 2}@[for i in range(n)]@[if i]@( i * k )@[else]-@[end if]@[end for]', 'a@n']
        expand = lambda: [em.expand(text, n=n) for n in (2, 3) for text in texts]
        before = expand()
        cache_templates(em)
        assert expand() == before == ['-2', 'a2', '-24', 'a3'], before
        """
    subprocess.run([sys.executable, '-c', script], cwd=ROOT, check=True)  # EmPy replaces stdout


@pytest.mark.parametrize('settings, uv_status, expected', [
    ('', 0, ['uv']), ('', 1, ['uv', 'pip']), ("global.index-url='file:///mirror'", 0, ['pip'])])
def test_pip_installs_if_uv_fails_or_would_ignore_the_users_index(
        steps, tmp_path, monkeypatch, capfd, settings, uv_status, expected):
    installer, uv = import_module('bootstrap.fast_install'), tmp_path / 'uv'
    uv.write_text(f'#!/bin/sh\necho uv\nexit {uv_status}\n')
    uv.chmod(0o755)
    monkeypatch.setattr(sys, 'executable', str(tmp_path / 'python'))
    monkeypatch.setattr(installer, 'PIP', ['sh', '-c', 'echo "$0"', settings])
    monkeypatch.setattr(installer, 'PIP_INSTALL', ['sh', '-c', 'echo pip'])
    assert installer.main(['six']) == 0
    assert capfd.readouterr().out.split() == expected
