# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page with the reasons of orders and rejections, from their table."""

import re
from typing import Iterator, Type

from docs.generate.markdown import table
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import Need, ReasonTable


def shown(template: str) -> str:
    """Return a template with its arguments by name only."""
    return '`' + re.sub(r'(\{\w+):[^{}]*\}', r'\1}', template).replace('`', "'") + '`'


def codes_of(reasons: Type[ReasonTable]) -> str:
    """Return the rows of a table of reasons."""
    if not any(isinstance(code, Need) for code in reasons.codes()):
        return table(('Code', 'Severity', 'Sentence'), (
            (f'`{code.name}`', code.severity.value, shown(code.text)) for code in reasons.codes()))
    return table(('Code', 'Severity', 'Needs a person', 'Sentence'), (
        (f'`{code.name}`', code.severity.value, code.who.value, shown(code.text))
        for code in reasons.codes()))


def blocks() -> Iterator[str]:
    """Yield the page."""
    yield '# Reasons of orders'
    yield ('Branch on the code of a reason, not on its sentence. More codes may be added.\n'
           'An empty reason has the code `none`, and free text, such as from a device, `other`.')
    yield table(('Interface', 'Fields'), (
        ('HTTP orders', '`reason_code`, `reason_arguments` and `operator_reason`'),
        ('HTTP errors', '`reason_code` and `operator_detail`, where they apply'),
        ('ROS', '`OrderNews.reason_codes`; a rejection ends with its [error code](errors.md)')))
    yield ('An argument that is a reason itself, such as `why`, is an object with `code` and\n'
           '`arguments`, or null if it is absent.')
    yield 'An open order whose reason needs a person is [on the list](attention.md) for operators.'
    yield codes_of(OrderReason)
