# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Records of the audit trail in operators' words."""

from functools import cache, partial
import re
from typing import Any, Callable, Mapping, NamedTuple, Sequence, Tuple

from robot_swarm_orch.domain.audit import AuditRecord, FLEET, NoteResult, NoteTopic
from robot_swarm_orch.domain.command_descriptor import Kind
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.operator_commands import descriptor_of_event, DESCRIPTORS
from robot_swarm_orch.domain.order_reasons import for_operator
from robot_swarm_orch.domain.stops.overview import NO_REASON
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import named_parts, ways_in
from robot_swarm_orch.site.node_names import describe_node, node_name
from robot_swarm_orch.types import OrderKind, Outcome
from robot_swarm_orch.util.wording import first_few

_NAMES_MAX = 4

_REQUESTS: Tuple[Tuple[str, str], ...] = (
    *((f'POST /(?:robots|areas|places|orders)/([^/]+)/{name}', one.attempt or f'{name} {{}}')
      for name, one in DESCRIPTORS.items()),
    *((f'POST /fleet/{name}', (one.attempt or f'{name} {{}}').format(FLEET))
      for name, one in DESCRIPTORS.items()),
    ('POST /emergency-stop/release', 'release an emergency stop'),
    ('POST /emergency-stop', 'stop robots'), ('POST /alarm/end', 'end the alarm'),
    ('POST /alarm', 'raise an alarm'), ('POST /ways/block', 'close lanes'),
    ('POST /ways/unblock', 'open lanes'), ('POST /acts', 'change an area or several robots'),
    ('DELETE /(?:orders|groups)/(.+)', 'cancel {}'),
    ('PATCH /(?:orders|groups)/(.+)', 'change {}'),
    ('POST /orders(?:/batch)?', 'submit orders'),
    ('GET /admin/.*', 'read administration data'), (r'\w+ /admin/users.*', 'change users'),
    ('POST /order.*', 'change orders'),
    (r'\w+ /(?:places|slots|loads).*', 'correct the stock'), (r'\w+ /site.*', 'change the site'),
    (r'[A-Z]+ /([\w-]+).*', 'change {}'))


class Words(NamedTuple):
    """
    What was done.

    action: for programs, such as `close`. target: the robot, area, place or order; '' for the
    fleet. text: for people, without who did it. operator_text: the same in an operator's words,
    if it quotes the fleet.
    """

    action: str
    target: str
    text: str
    operator_text: str = ''


def reason_of(record: AuditRecord) -> str:
    """Return all reasons of a record; one that somebody else has added says so."""
    own = record.details.get('why') or record.details.get('note') or ''
    added = [text if who == record.who else f'{text} (added by {who})'
             for who, text in record.reasons]
    return '; '.join([own] * (own not in ('', *NO_REASON)) + added)


class Wording:
    """Puts records into words, with the names of a site."""

    def __init__(self, site: Site):
        """Use a site."""
        self._site = site
        self._parts, self._ways_in = named_parts(site), cache(partial(ways_in, site))
        self._describe = cache(partial(describe_node, site))

    def of(self, record: AuditRecord) -> Words:
        """Return a record in words; a kind from a later release is given by its name."""
        if record.kind in _WORDS:
            return _WORDS[record.kind](record.robot, record.details)
        values = {**record.details, 'robot': record.robot}
        command = descriptor_of_event(record.kind, values)
        if command is None:
            return Words('other', '', record.kind)
        target = command.target_in(values)
        plain = dict(values)
        for one in command.arguments:
            if one.kind is Kind.NODE:
                values[one.name] = node_name(self._site, plain[one.name])
                plain[one.name] = self._describe(plain[one.name])
            elif one.kind is Kind.LANES:
                target, values['ways'], plain['ways'] = self._ways(
                    values['nodes'], values[one.name])
        text, operator_text = command.audit_text(values), command.audit_text(plain)
        return Words(command.action or command.name, target, text,
                     '' if operator_text == text else operator_text)

    def _ways(self, nodes: Sequence[int], edges: Sequence[Sequence[int]]) -> Tuple[str, str, str]:
        """Return the name of what is closed, if it has one, and its nodes and its places."""
        site, lanes = self._site, tuple((a, b) for a, b in edges)
        if lanes and not nodes:
            for part in self._parts:
                if lanes[0][1] in part.nodes and self._ways_in(part.nodes) == lanes:
                    return part.name, part.name, part.name
        names = [node_name(site, node) for node in nodes]
        names += [f'the lane {node_name(site, a)} to {node_name(site, b)}' for a, b in lanes
                  if a < b or (b, a) not in lanes]
        places = [self._describe(node) for node in nodes]
        places += [f'the way into {self._describe(b)}' for a, b in lanes
                   if a < b or (b, a) not in lanes]
        return (names[0] if len(names) == 1 and nodes else '', first_few(names, _NAMES_MAX),
                first_few(list(dict.fromkeys(places)), _NAMES_MAX))


_Details = Mapping[str, Any]


def _stop(robot: str, details: _Details) -> Words:
    return Words('stop', robot,
                 f'Stopped {robot or FLEET} (emergency stop){_unconfirmed(details)}')


def _release(robot: str, details: _Details) -> Words:
    return Words('release', robot,
                 f'Released the emergency stop of {robot or FLEET}{_unconfirmed(details)}')


def _unconfirmed(details: _Details) -> str:
    result = NoteResult.read(details['result'])
    if result.code is NoteResult.UNCONFIRMED:
        return f'. Not confirmed by {result.args["robots"]}'
    return '. No robot confirmed it' if result.args.get('obeyed') == 0 else ''


def _submission(robot: str, details: _Details) -> Words:
    try:
        kind = OrderKind(details['kind']).name.lower()
    except ValueError:
        kind = 'order'
    parts = ((details['load_id'], ''), (details['pick'], 'from '), (details['drop'], 'to '),
             (robot, 'for '))
    text = ' '.join([kind, *(before + name for name, before in parts if name)])
    return Words('submit_order', details['order_id'],
                 f'Submitted order {details["order_id"]}: {text}')


def _note(_: str, details: _Details) -> Words:
    what, result = details['what'], NoteResult.read(details['result'])
    if result.code is not NoteResult.REFUSED:
        topic = NoteTopic.read(what)
        if topic.code.operator != topic.code.text:
            return Words(topic.code.name, '',
                         topic.code.operator.format(result=result, **topic.args))
        return Words('note', '', what[:1].upper() + what[1:] + (f': {result}' if result else ''))
    for pattern, words in _REQUESTS:
        found = re.fullmatch(pattern, what.replace(' /v1/', ' /', 1))
        if found:
            what = words.format(*found.groups())
            break
    return _with_reason('rejected', '',
                        f'Tried to {what}, which was rejected{result.args["whom"]}',
                        result.args['because'].args.get('reason', ''))


def _failure(robot: str, details: _Details) -> Words:
    text = (f'{robot} cannot tell whether its pick or drop succeeded'
            if details['outcome'] == Outcome.IN_DOUBT else f'{robot} could not finish a step')
    return _with_reason('failure', robot, text, details['reason'])


def _with_reason(action: str, target: str, text: str, reason: str) -> Words:
    start, why = f'{text}: ' if reason else text, words_of(reason)
    return Words(action, target, start + why, start + for_operator(why))


# Records that are no operator commands; those have their text in their descriptors.
_WORDS: Mapping[str, Callable[[str, _Details], Words]] = {
    'Stop': _stop, 'Release': _release, 'OrderPlaced': _submission, 'Noted': _note,
    'CommandAcked': _failure,
    'SiteOpened': lambda _, d: Words('site_active', '', 'The new site layout became active'),
    'RobotLost': lambda r, d: Words('offline', r, f'{r} went offline'),
    'RobotFound': lambda r, d: Words('online', r, f'{r} came back online'),
    'BootRegistered': lambda r, d: Words('started', r, f'{r} started'),
    'FleetRestored': lambda _, d: Words('restored', '', 'The fleet was restored from a backup'),
    'LostWorkChecked': lambda r, d: Words(
        'checked', r, f'Checked the work that {r} did before the restore'),
    'Reason': lambda _, d: Words('reason', '', 'Gave a reason for an earlier action'),
    'Gap': lambda _, d: Words(
        'gap', '', 'Records may be missing before this time: the computer that now manages the '
        'fleet was offline'),
}
