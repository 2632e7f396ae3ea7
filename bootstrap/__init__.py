# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Set-up code of ./swarm and of the message build. It uses only the standard library."""
