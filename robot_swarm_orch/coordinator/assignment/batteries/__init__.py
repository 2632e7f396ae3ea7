# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Battery management: consumption estimates, charger health, and who charges when and where."""
