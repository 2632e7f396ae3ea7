# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An ordinary day: people, manual forklifts and boxes in the lanes of a simulated site."""
