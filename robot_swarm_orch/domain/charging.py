# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Terms that the leader uses to report on charging, and that diagnostics recognize."""

NO_CURRENT = 'gives no current'
"""The state of a charger on which a robot's battery did not charge."""

DETAINED = 'detained'
"""The kind of wait of a loaded robot that is not to deliver now; its holder is the reason."""

CHARGING, CHARGER_QUEUE = 'charging', 'charger_queue'
"""Kinds of waits: a robot charges at the charger named as holder, or waits for a free one."""
