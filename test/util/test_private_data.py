# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stored data is closed to other users, and secrets come with advice that works for a service."""

from contextlib import closing
import os
from pathlib import Path

import pytest
from robot_swarm_orch.coordinator.event_log.chronicle_file import open_to_write
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.private_data import close_data_dir, is_shared


def test_the_event_log_of_an_earlier_release_is_closed_with_its_side_files(tmp_path):
    with closing(open_to_write(tmp_path / 'events.sqlite3')):
        files = sorted(tmp_path.iterdir())
        assert len(files) == 3 and not any(path.stat().st_mode & 0o007 for path in files)
        for path in files:
            path.chmod(0o644)
        with closing(open_to_write(tmp_path / 'events.sqlite3')):
            assert {path.stat().st_mode & 0o777 for path in files} == {0o640}


@pytest.mark.parametrize('name, before, after', [
    ('data', 0o755, 0o750), ('data', 0o2775, 0o2770), ('tmp', 0o1777, 0o1777),
    ('share', 0o777, 0o777), ('home', 0o755, 0o755)])
def test_a_data_dir_is_closed_unless_it_serves_other_purposes(
        tmp_path, monkeypatch, name, before, after):
    monkeypatch.setenv('HOME', str(tmp_path / 'home'))
    (tmp_path / name).mkdir()
    (tmp_path / name).chmod(before)
    close_data_dir(tmp_path / name)
    assert (tmp_path / name).stat().st_mode & 0o7777 == after


def test_a_folder_of_the_system_counts_as_shared():
    assert all(is_shared(Path(name)) for name in ('/', '/srv', '/var/lib', '/usr/local'))


@pytest.mark.parametrize('is_readable', [False, True])
def test_a_service_is_not_advised_a_mode_that_locks_it_out(tmp_path, monkeypatch, is_readable):
    pytest.importorskip('fastapi', reason='fastapi is not installed')
    from robot_swarm_orch.gateway.webhooks.receivers import load_receivers
    path = tmp_path / 'webhooks.yaml'
    path.write_text('{}')
    path.chmod(0o644 if is_readable else 0o600)
    monkeypatch.setattr(os, 'geteuid', lambda: path.stat().st_uid + 1)
    monkeypatch.setattr(os, 'access', lambda *_: is_readable)
    with pytest.raises(ConfigError, match=r'sudo chown root:.* && sudo chmod 640 '):
        load_receivers(str(path))
