# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How a coordinator node is wired."""

from dataclasses import dataclass

from robot_swarm_orch.config import check, check_ranges, param


@dataclass(frozen=True)
class CoordinatorParams:
    """How a coordinator node is wired."""

    data_dir: str = param('', "directory of this coordinator's log; needed")
    enrol_count: int = param(
        0, 'robots that the first leader enrols at their starting places (simulation)', 0, 100_000)
    seed: int = param(-1, 'seed of the random timeouts; -1: from the system', -1, 1 << 62)
    chronicle_age_s: float = param(
        86_400.0, 'how long the event log beside the log keeps what happened, in time that the '
        'fleet was led [s]', 60.0, 1e8)
    chronicle_mib: int = param(
        4096, 'how large the event log may grow [MiB]; docs/concepts/consensus.md', 16, 1 << 30)

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        check(bool(self.data_dir), 'data_dir is not set: a coordinator must keep its log on disk')
