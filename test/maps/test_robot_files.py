# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`--robot-file` sizes a site by what `swarm robot check` wrote."""

from map_files import hall, saved
import pytest
from robot_swarm_orch import cli
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.operations.commissioning.report import Report
import yaml


def checked(path, **parameters):
    """Write a file as the check does; return the arguments that name it."""
    path.write_text(Report(earlier=parameters).parameter_file({}, ()))
    return ['--robot-file', str(path)]


def test_an_import_takes_the_largest_radius_and_the_largest_error(tmp_path):
    small = checked(tmp_path / 'r1.yaml', footprint_radius_m=0.25, position_error_m=0.4)
    large = checked(tmp_path / 'r2.yaml', footprint_radius_m=0.3, position_error_m=0.2)
    out = tmp_path / 'site.yaml'
    assert cli.main(['map', 'import', str(saved(tmp_path, hall())), *small, *large,
                     '--out', str(out)]) == 0
    site = yaml.safe_load(out.read_text())
    assert (site['footprint_radius_m'], site['pose_error_m']) == (0.3, 0.4)


@pytest.mark.parametrize('parameters, message', [
    ({}, 'r1.yaml has no position_error_m: measure it with `swarm robot check ROBOT --drive'),
    ({'position_error_m': 'far'}, 'r1.yaml: position_error_m must be a number'),
    ({'position_error_m': -0.4}, 'r1.yaml: position_error_m')])
def test_a_figure_that_was_not_measured_gets_no_default(tmp_path, capsys, parameters, message):
    robot = checked(tmp_path / 'r1.yaml', footprint_radius_m=0.25, **parameters)
    assert cli.main(['map', 'import', str(saved(tmp_path, hall())), *robot]) != 0
    assert message in capsys.readouterr().err


def test_a_file_that_would_be_ignored_is_rejected(tmp_path, capsys):
    robot = checked(tmp_path / 'r1.yaml', footprint_radius_m=0.25, position_error_m=0.4)
    floor = str(saved(tmp_path, hall()))
    for arguments, message in (([floor, *robot, '--pose-error', '0.2'], 'leave those out'),
                               ([str(default_site_file()), *robot], 'swarm map edit'),
                               ([floor, '--robot-file', floor], 'has no parameters for /**')):
        assert cli.main(['map', 'import', *arguments]) != 0
        assert message in capsys.readouterr().err
