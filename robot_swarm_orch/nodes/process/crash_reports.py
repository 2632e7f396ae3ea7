# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Writes a crash report to the node's own directory when its process fails.

Nothing here may be the reason that a node does not start, or does not stop: a folder that cannot
be written is said in the log, a service that does not answer is asked again at the next start.
"""

from contextlib import suppress
from math import inf
import os
from pathlib import Path
from secrets import token_hex
from threading import Thread
import time
from typing import Any, Callable, Mapping, Optional

from rclpy.logging import get_logging_directory
from robot_swarm_orch.about import release
from robot_swarm_orch.operations.telemetry import crashes
from robot_swarm_orch.operations.telemetry.black_box import BlackBox, SUFFIX
from robot_swarm_orch.operations.telemetry.sentry import send_new, Service, service_of

RETRY_S = 5.0
"""A black box that could not be created is tried again after this time [s]."""


class CrashReports:
    """Keeps what this process says last, and reports its crash and those before."""

    def __init__(self, host: Any):
        """Begin, in the folder that the host's parameters name; ConfigError for a wrong DSN."""
        self._service = service_of(host.shared.crash_dsn) if host.shared.crash_dsn else None
        self._folder = _folder_of(host)
        self._box: Optional[BlackBox] = None
        self.trouble = ''  # what keeps it from its work, in words
        self._host, self._retry_s = host, inf
        self._open()

    def _open(self) -> None:
        """Report earlier crashes and create the black box, or note why that failed."""
        host, self._retry_s = self._host, inf
        if self._folder is None:
            return
        node = host.get_fully_qualified_name().strip('/').replace('/', '.')
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            crashes.gather(self._folder)
            who = {'node': node, 'build': release(), 'pid': os.getpid(), 'ros_log': ros_log()}
            try:
                self._box = BlackBox(self._folder / f'{node}{SUFFIX}', who)
            except BlockingIOError:  # gateways that share a data_dir have the same name
                self._box = BlackBox(self._folder / f'{node}.{token_hex(4)}{SUFFIX}', who)
        except OSError as error:
            # Said by a node that runs on: what ends it at once has a line of its own.
            self.trouble = f'crash reports are disabled: {error}'
            self._retry_s = time.monotonic() + RETRY_S
            return
        self.trouble = ''
        host.event_log.keep = self._box.note
        if self._service is not None:
            Thread(target=_send, args=(self._folder, self._service), daemon=True).start()

    def retry(self) -> None:
        """Create the black box if that failed before and another attempt is due."""
        if time.monotonic() >= self._retry_s:
            self._open()

    def latest(self) -> list:
        """Return the newest reports in the folder; this reads files."""
        return [] if self._folder is None else crashes.latest(self._folder)

    def tell(self, state: Mapping[str, object]) -> None:
        """Keep how the process does."""
        if self._box is not None:
            self._box.tell(state)

    def crashed(self, error: BaseException) -> str:
        """Write the report of this process; return where it is, '' if nowhere."""
        box = self._box
        if box is None or self._folder is None:
            return ''
        try:
            report = crashes.report_of(box.left(), time.time(), error)
            try:
                path = crashes.write(self._folder, report)
            except OSError:  # the next start makes the report from the black box
                box.keep_fault(f"{report['what']}\n{report['trace']}")
                return ''
        except Exception:  # the end of a process goes on, whatever its report runs into
            return ''
        if self._service is not None:
            _send(self._folder, self._service)
        return str(path)

    def faulted(self, error: BaseException,
                on_written: Callable[[str], None] = lambda path: None) -> None:
        """Write a report while the process goes on, beside it: a tick has no time for that."""
        Thread(target=lambda: on_written(self.crashed(error)), daemon=True).start()

    def close(self) -> None:
        """End as planned, or after the report."""
        if self._box is not None:
            self._box.close()
            self._box = None


def _folder_of(host: Any) -> Optional[Path]:
    """Return where reports go: as the parameter says, else into the node's data."""
    if host.shared.crash_dir:
        return Path(host.shared.crash_dir)
    data = data_dir_of(host)
    return Path(data) / crashes.FOLDER if data else None


def data_dir_of(host: Any) -> str:
    """Return where a node stores its data, '' if it does not."""
    data = host.get_parameter('data_dir').value if host.has_parameter('data_dir') else ''
    return str(getattr(host, 'data_dir', data))  # a node may have chosen a default


def ros_log() -> str:
    """Return the file into which ROS logs for this process; '' if there is none."""
    with suppress(OSError, RuntimeError):
        logs = Path(get_logging_directory()).glob(f'*_{os.getpid()}_*.log')
        return str(max(logs, key=os.path.getmtime, default=''))
    return ''


def _send(folder: Path, service: Service) -> None:
    with suppress(OSError):
        send_new(folder, service)
