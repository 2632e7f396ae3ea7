# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The cluster of coordinators: membership, snapshots, disks, backup and restore."""
