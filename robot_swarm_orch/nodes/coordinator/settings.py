# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""ROS parameters of the coordinator node."""

from dataclasses import dataclass

from robot_swarm_orch.config import check, check_ranges, param


@dataclass(frozen=True)
class CoordinatorParams:
    """Storage and startup of a coordinator node."""

    data_dir: str = param('', 'directory for the Raft log of this coordinator; required')
    enrol_count: int = param(
        0, 'for simulations: number of robots that the first leader enrolls at their start places',
        0, 100_000)
    seed: int = param(
        -1, 'random seed of the election timeouts; -1: seeded by the system', -1, 1 << 62)
    chronicle_age_s: float = param(
        86_400.0, 'retention time of the event log; counts only time with a leader [s]', 60.0, 1e8)
    chronicle_mib: int = param(
        4096, 'maximum size of the event log (docs/concepts/consensus.md) [MiB]', 16, 1 << 30)
    stop_record_days: int = param(35, 'retention time of the stop record [days]', 1, 3660)
    stop_record_mib: int = param(
        4096, 'maximum size of the stop record (docs/how_to/incidents.md) [MiB]', 16, 1 << 30)

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        check(bool(self.data_dir), 'data_dir is not set: a coordinator must keep its log on disk')
