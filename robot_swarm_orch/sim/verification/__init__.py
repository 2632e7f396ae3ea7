# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify`: seeded fault injection into whole fleets in virtual time."""
