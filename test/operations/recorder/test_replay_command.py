# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm incident replay`: other parameters, the picture, and files from elsewhere."""

from importlib import import_module
import inspect
import json
import pkgutil
import re
import subprocess
import sys
import zlib

import numpy as np
import pytest
from recorded_fleets import BLOCKED_LANE, obstacle_file, run_recorded
import robot_swarm_orch
from robot_swarm_orch.cli import main
from robot_swarm_orch.operations.recorder import allowed, channels
from robot_swarm_orch.operations.recorder.mcap_format import attachments_in, McapBuilder
from robot_swarm_orch.operations.recorder.recording_file import decode, HEADER, software, TABLES
from robot_swarm_orch.operations.recorder.replay import Decision, recorded
from robot_swarm_orch.operations.recorder.what_if import what_if
from robot_swarm_orch.types import Motion

pytestmark = pytest.mark.tier('commit')


@pytest.fixture
def replay(tmp_path, capsys, monkeypatch):
    """Return what runs the command on a file, and returns its exit status and output."""
    monkeypatch.chdir(tmp_path)

    def run(file, *words):
        (tmp_path / 'stop.mcap').write_bytes(file)
        return main(['incident', 'replay', 'stop.mcap', *words]), ''.join(capsys.readouterr())
    return run


def edited(name, edit):
    """Return the obstacle's file with one attachment changed."""
    attachments, file = attachments_in(obstacle_file()), McapBuilder()
    file.add(channels.DECISION, 0.0, b'{}')
    return file.finish({**attachments, name: edit(attachments[name])})


def with_tables(edit):
    return edited(TABLES, lambda data: zlib.compress(edit(zlib.decompress(data))))


def with_header(**changes):
    return edited(HEADER, lambda data: json.dumps({**json.loads(data), **changes}).encode())


def test_one_command_replays_compares_and_draws(replay, tmp_path):
    from matplotlib.image import imread
    code, output = replay(obstacle_file(), '--set', 'scan_margin_m=0.6', '--picture', 'seen.png')
    assert code == 0 and 'identical decisions in all' in output and 'stopped by SCAN' in output
    assert re.search(r'ticks differ, first at -.*slowed by SCAN .* instead of driving', output)
    red, green = imread(tmp_path / 'seen.png')[:500, :750, :2].T
    assert ((red > 0.8) & (green < 0.2)).sum() > 50  # the lidar's points


@pytest.mark.parametrize('values', [{'scan_margin_m': 0.6}, {'jerk_mps3': 1.0}])
def test_the_first_other_decision_is_that_of_a_robot_with_the_other_value(values):
    recording = decode(obstacle_file()).recording
    at, decision = next((at, one) for at, one in enumerate(what_if(recording, values))
                        if one.motion != recorded(recording.ticks[at]).motion)
    other = run_recorded({**BLOCKED_LANE, 'robot': values})[0]
    assert decision.motion == recorded(other.ticks[at]).motion


def test_a_parameter_that_played_no_part_changes_nothing(replay):
    code, output = replay(obstacle_file(), '--set', 'people_mps=0.1', '--json')
    assert code == 0 and all(one['changed'] == one['recorded']
                             for one in json.loads(output)['ticks'])


@pytest.mark.parametrize('setting, advice', [
    ('scan_margin=1', 'scan_margin_m'), ('speed_mps=fast', 'such as speed_mps=1.5'),
    ('tea=1', 'parameters.md'), ('speed_mps:=fast', 'such as speed_mps=1.5'),
    ('speed_mps=99', 'speed_mps'), ('camera=true', 'Try it in a scenario')])
def test_a_wrong_setting_is_explained(replay, setting, advice):
    code, output = replay(obstacle_file(), '--set', setting)
    assert code == 2 and advice in output


def test_an_export_has_to_be_unpacked_first(capsys):
    assert main(['incident', 'replay', 'incident.zip']) == 2
    assert 'unzip it' in capsys.readouterr().err


def test_a_replay_that_decides_otherwise_fails(replay):
    code, output = replay(with_tables(lambda text: text.replace(b',0.15,', b',0.6,')))
    assert code == 1 and 'The replay differs from the robot' in output


def test_a_file_of_another_version_says_so(replay):
    code, output = replay(with_header(software={'version': '9.9'}))
    assert code == 0 and 'recorded with version 9.9 (here: ' in output
    code, output = replay(with_header(software={'version': '9.9'}, format=2))
    assert code == 2 and 'format 2' in output and 'version 9.9' in output


def test_a_file_of_another_scipy_says_so(replay):
    """Its version decides between equally short paths around an obstacle."""
    code, output = replay(with_header(software={**software(), 'SciPy': '1.0'}))
    assert code == 0 and 'recorded with SciPy 1.0 (here: ' in output


def test_damaged_files_are_rejected_with_a_reason(replay):
    for file, why in ((b'', 'not an MCAP file'), (obstacle_file()[:-3000], 'truncated'),
                      (edited(TABLES, lambda data: data[:99] + data[100:]), 'cannot be read'),
                      (with_tables(lambda text: text + b'\n[["same",[0]]]'), 'cannot be read'),
                      (with_tables(lambda text: text + b'\n[["tuple"]]'), 'cannot replay')):
        code, output = replay(file)
        assert code == 2 and why in output


@pytest.mark.parametrize('table', [
    [['function', 'os:mkdir']], [['function', 'util.atomic_files:write_whole']],
    [['function', 'edge.free_zones.orca:compiled']], [['object', 'edge.journal:Path', '']],
    [['object', 'edge.journal:FileJournal', '']], [['record', 'domain.node_kinds:NodeKind']],
    [['object', 'cli.__main__:main', '']], [['object', 'types:Pose', '__class__', 1]],
    [['method', [1], '__init__'], ['object', 'types:Pose', '']], [['array', '|O', '']],
    [['method', [1], 'tofile'], ['array', '<f4', {'bytes': [0, 4]}, 1]]], ids=str)
def test_a_file_cannot_name_code_outside_the_agent(replay, table):
    code, output = replay(with_tables(lambda text: json.dumps(table).encode()))
    assert code == 2 and 'is not allowed in a recording' in output


def test_no_class_that_a_file_may_name_reaches_files_processes_or_the_interpreter():
    reaches = re.compile(r'(?<![\w.])(open|eval|exec|Path|import_module|load_site)\(|'
                         r'\b(os|subprocess|socket|shutil|pickle)\.\w|np\.(load|save)|\.tofile')
    found = set()
    for name in allowed.CLASS_MODULES:
        top = import_module(f'{robot_swarm_orch.__name__}.{name}')
        for module in (top, *(import_module(one.name) for one in pkgutil.walk_packages(
                getattr(top, '__path__', []), f'{top.__name__}.'))):
            found |= {f'{module.__name__.partition(".")[2]}:{kind}' for kind, body in re.findall(
                r'(?m)^class (\w+)(.*\n(?: .*\n|\n)*)', inspect.getsource(module))
                if reaches.search(body)}
    assert found == {'edge.journal:FileJournal'} <= set(allowed.DENIED)


def test_the_command_gives_the_arrays_of_a_file_to_no_compiled_code(tmp_path, monkeypatch):
    (tmp_path / 'stop.mcap').write_bytes(obstacle_file())
    monkeypatch.delenv('NUMBA_DISABLE_JIT', raising=False)
    script = ('import sys; from robot_swarm_orch.cli import main; '
              'sys.exit(main(sys.argv[1:]) or "numba" in sys.modules)')
    subprocess.run([sys.executable, '-c', script, 'incident', 'replay', tmp_path / 'stop.mcap'],
                   check=True)


def test_decisions_are_compared_by_their_values_also_beside_a_nan():
    plain, scalar, other = (Decision(Motion(speed, float('nan')), None)
                            for speed in (0.1, np.float64(0.1), np.nextafter(0.1, 1.0)))
    assert plain.equals(scalar) and not plain.equals(other)
