# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What each operating mode allows: table 1 of VDA 5050 2.1, and tables 9 and 10 of 3.0."""

from typing import Dict, NamedTuple, Optional, Tuple


class ModeRules(NamedTuple):
    """One operating mode. instant_actions: those that it takes; None: all."""

    drives: bool = False
    takes_orders: bool = False
    clears_order: bool = True
    forgets_node: bool = False
    instant_actions: Optional[Tuple[str, ...]] = ()


_UNKNOWN = ModeRules()
_CONTROLLED = ModeRules(drives=True, takes_orders=True, clears_order=False, instant_actions=None)
_VERSION_2 = {'AUTOMATIC': _CONTROLLED, 'SEMIAUTOMATIC': _CONTROLLED, 'MANUAL': ModeRules(),
              'SERVICE': ModeRules(), 'TEACHIN': ModeRules()}
_VERSION_3 = {
    'AUTOMATIC': _CONTROLLED, 'SEMIAUTOMATIC': _CONTROLLED, 'MANUAL': ModeRules(),
    'INTERVENED': ModeRules(takes_orders=True, clears_order=False,
                            instant_actions=('cancelOrder',)),
    **dict.fromkeys(('STARTUP', 'SERVICE', 'TEACH_IN'), ModeRules(forgets_node=True))}

MODES: Dict[str, Dict[str, ModeRules]] = {'2.0': _VERSION_2, '2.1': _VERSION_2, '3.0': _VERSION_3}
"""The modes of each version."""


def mode_rules(version: str, mode: str) -> ModeRules:
    """Return the rules of a mode; one that the version lacks allows nothing."""
    return MODES[version].get(mode, _UNKNOWN)
