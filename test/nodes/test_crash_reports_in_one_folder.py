# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Two gateways that share a data_dir both have crash reports."""

import faulthandler
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
from robot_swarm_orch.nodes.process.crash_reports import CrashReports  # noqa: E402,I100


def test_the_second_process_of_a_name_gets_a_black_box_of_its_own(tmp_path, monkeypatch):
    for name in ('enable', 'disable'):  # pytest's own handler stays
        monkeypatch.setattr(faulthandler, name, lambda *file: None)
    host = SimpleNamespace(shared=SimpleNamespace(crash_dsn='', crash_dir=str(tmp_path)),
                           get_fully_qualified_name=lambda: '/gateway',
                           event_log=SimpleNamespace())
    both = CrashReports(host), CrashReports(host)
    assert [one.trouble for one in both] == ['', ''] and len(list(tmp_path.iterdir())) == 2
    for one in both:
        one.close()
    assert not list(tmp_path.iterdir())
