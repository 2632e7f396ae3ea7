# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Upkeep: certificates, keys, rosters, backups, disks and clocks that need a person, early.

Every node measures its machine (`probe`) and publishes the `facts` on /diagnostics. Whoever shows
upkeep collects them in a `survey`, and passes that to the one check, `findings.check`. So the
gateway's alerts, `swarm doctor` and Prometheus cannot disagree. Only `probe` reads anything.
"""
