# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page with the reasons of robots and alerts, from their tables."""

from typing import Iterator

from docs.generate.markdown import table
from docs.generate.order_reasons import codes_of, shown
from robot_swarm_orch.domain.robot_reasons import SafetyDetail, StallCause
from robot_swarm_orch.operations.insight.cause import CauseCode
from robot_swarm_orch.operations.insight.cause_table import LinkFault, Why


def blocks() -> Iterator[str]:
    """Yield the page."""
    yield '# Reasons of robots and alerts'
    yield 'Branch on the code of a reason, not on its sentence. More codes may be added.'
    yield '## Causes'
    yield ('Each cause in `swarm why --json` and in the HTTP routes that end in `/why` has a\n'
           '`kind`, which [troubleshooting](../how_to/troubleshoot.md) explains, and a finer\n'
           '`code` with `arguments`. The web UI shows `operator_text` and `operator_remedy`.\n'
           'For `own_state` the kind is the reason of the safety limiter, and for `under_way`\n'
           'the state of the order.')
    yield table(('Code', 'Kind', 'Severity', 'Needs a person', 'Sentence'), (
        (f'`{row.name}`', f'`{row.kind}`', row.severity.value, row.who.value, shown(row.text))
        for row in Why.codes() if isinstance(row, CauseCode)))
    yield '## Link faults'
    yield 'These are the argument `why` of `link_down`.'
    yield codes_of(LinkFault)
    yield '## Safety limiter'
    yield ('`SafetyState.code` is the code of `detail`. If the detail has none, it is the name\n'
           'of `reason` in lower case, such as `stale_scan`. That name is also the `reason_code`\n'
           'of the alert `robot_fault`.')
    yield codes_of(SafetyDetail)
    yield '## Stalls'
    yield 'These are the argument `why` of `stalled`, and the `reason_code` of the alert `stall`.'
    yield codes_of(StallCause)
