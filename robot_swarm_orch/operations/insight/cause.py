# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One cause in an explanation of `swarm why`, and the row of a table from which it is made."""

from dataclasses import dataclass
from string import Formatter
from typing import Any, NamedTuple, Optional

from robot_swarm_orch.domain.reasons import Code, Need, Reason, ReasonTable, Severity, Who
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.util.documents import Document


@dataclass(frozen=True)
class Cause:
    """
    One link of the chain.

    `who` is the robot (or order) that it is about. `text` follows its name; `link` does if another
    waits for it. `holder` is the next robot of the chain. `remedy` is what a person must do, ''
    for nothing.
    """

    kind: str
    who: str
    text: Reason
    link: str = ''
    remedy: str = ''
    node: int = -1
    holder: str = ''
    operator_remedy: str = ''

    def to_plain(self) -> Document:
        """Return the cause as values for JSON."""
        text = self.text
        return {'kind': self.kind, 'who': self.who, 'text': str(text), 'remedy': self.remedy,
                'node': self.node, 'holder': self.holder, 'code': text.code.name,
                'arguments': text.arguments, 'operator_text': text.operator_text,
                'operator_remedy': self.operator_remedy}


class CauseCode(Code):
    """
    A row of `cause_table.Why`. link: its sentence further down a chain, if that differs.

    In a remedy, `{swarm:clear {who}}` is a command line for the fleet in question.
    """

    def __init__(self, severity: Severity, text: str, operator: str = '', remedy: str = '',
                 operator_remedy: str = '', *, link: str = '') -> None:
        super().__init__(severity, text, operator, remedy, operator_remedy)
        self.link, self._base = link, self
        self._given = operator, remedy, operator_remedy
        self.needs = {part[1] for part in Formatter().parse(text + operator + link) if part[1]}

    @property
    def kind(self) -> str:
        """Return the code that this row has in common with its variants."""
        return self._base.name

    def variant(self, text: str, operator: str = '', remedy: Optional[str] = None,
                operator_remedy: str = '', *, link: str = '',
                who: Optional[Who] = None) -> 'CauseCode':
        """Return another row of this kind, which inherits the sentences that are left out."""
        given = self._given
        row = CauseNeed(who or self.who, self.severity, text, operator or given[0],
                        given[1] if remedy is None else remedy, operator_remedy or given[2],
                        link=link)
        row._base = self._base
        return row

    def of(self, picture: Picture, who: str, node: int = -1, holder: str = '',
           advice: Optional[str] = None, **args: Any) -> Cause:
        """
        Return this cause for a robot or an order.

        advice: a reason whose remedy replaces the row's; '' if nobody has to act.
        """
        reason = self(**args, **({'holder': holder} if holder else {}))
        if advice is None:
            advice = reason if self.remedy else ''
        source = ReasonTable.read(advice)
        remedy = source.remedy(swarm=_Commands(picture), who=who, **args)
        link = (self.link or self.text).format_map({**reason.args, 'waiting': 'is waiting'})
        return Cause(self.kind, who, reason, link, remedy, node, holder,
                     remedy and source.remedy(True, who=who, **args))


class CauseNeed(Need, CauseCode):
    """A row that says first whether it needs a person, as each row of `Why` must."""


class _Commands(NamedTuple):
    """What turns `{swarm:why r1}` in a remedy into a command line."""

    picture: Picture

    def __format__(self, words: str) -> str:
        return self.picture.command(*words.split())


def remedy_for(picture: Picture, reason: Reason, **context: str) -> str:
    """Return the engineer's remedy of a reason, with command lines for this fleet."""
    return reason.remedy(swarm=_Commands(picture), **context)


__getattr__ = old_names(__name__)
