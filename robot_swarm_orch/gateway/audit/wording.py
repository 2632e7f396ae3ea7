# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Records of the audit trail in operators' words."""

import re
from typing import Any, Callable, Dict, Mapping, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.domain.audit import AuditRecord, FLEET
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import named_parts, ways_in
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.types import OrderKind, Outcome

_NAMES_MAX = 4
# What clients write when nobody gave a reason.
_NO_REASON = ('from the web UI', 'via the gateway')
_CONFIRMED = re.compile(r'(\d+) of (\d+) robots confirmed[^;]*(?:; not confirmed: (.*))?').match
_ERROR_CODE = re.compile(r' \[[a-z_-]+\]$')
_ON_ROBOT = {
    'pause': 'pause {}', 'resume': 'resume {}', 'drain': 'take {} out of service',
    'undrain': 'return {} to service', 'manual': 'switch {} to manual mode',
    'automatic': 'switch {} to automatic mode', 'clear': 'remove {} from the fleet',
    'enrol': 'add {} to the fleet', 'settle': 'report where the load of {} is',
    'strand': 'report that the load was taken off {}', 'unload': 'unload {}'}
# Notes of other parts of the gateway: `what` and `result` on two lines, action, words.
_NOTES = (
    ('sign in\n(.*)', 'sign_in', 'Signed in {}'), ('sign out\n.*', 'sign_out', 'Signed out'),
    ('acknowledged: (.*)\n.*', 'acknowledge', 'Acknowledged: {}'),
    ('saved the order template (.*)\ndone', 'save_template', 'Saved the order template {}'),
    ('deleted the order template (.*)\ndone', 'delete_template', 'Deleted the order template {}'))
_REQUESTS: Tuple[Tuple[str, str], ...] = (
    *((f'POST /(?:robots|areas)/([^/]+)/{verb}', words) for verb, words in _ON_ROBOT.items()),
    ('POST /fleet/(pause|resume)', '{} all robots'),
    ('POST /emergency-stop/release', 'release an emergency stop'),
    ('POST /emergency-stop', 'stop robots'), ('POST /alarm/end', 'end the alarm'),
    ('POST /alarm', 'raise an alarm'), ('POST /ways/block', 'close lanes'),
    ('POST /ways/unblock', 'open lanes'), ('POST /acts', 'change an area or several robots'),
    ('DELETE /(?:orders|groups)/(.+)', 'cancel {}'),
    ('PATCH /(?:orders|groups)/(.+)', 'change {}'),
    ('POST /orders/(.+)/confirm', 'confirm order {}'),
    ('POST /orders(?:/batch)?', 'submit orders'),
    ('POST /order.*', 'change orders'),
    (r'\w+ /(?:places|slots|loads).*', 'correct the stock'), (r'\w+ /site.*', 'change the site'),
    (r'[A-Z]+ /([\w-]+).*', 'change {}'))


class Words(NamedTuple):
    """
    What was done.

    action: for programs, such as `close`. target: the robot, area, place or order; '' for the
    fleet. text: for people, without who did it.
    """

    action: str
    target: str
    text: str


def reason_of(record: AuditRecord) -> str:
    """Return all reasons of a record; one that somebody else has added says so."""
    own = record.details.get('why') or record.details.get('note') or ''
    added = [text if who == record.who else f'{text} (added by {who})'
             for who, text in record.reasons]
    return '; '.join([own] * (own not in ('', *_NO_REASON)) + added)


class Wording:
    """Puts records into words, with the names of a site."""

    def __init__(self, site: Site):
        """Use a site."""
        self._site = site
        self._parts: Optional[Dict[Tuple[Tuple[int, int], ...], str]] = None

    def of(self, record: AuditRecord) -> Words:
        """Return a record in words; a kind from a later release is given by its name."""
        details = record.details
        if record.kind in ('WayBlocked', 'WayUnblocked'):
            verb = 'close' if record.kind == 'WayBlocked' else 'open'
            target, words = self._ways(details['nodes'], details['edges'])
            return Words(verb, target, f'{"Closed" if verb == "close" else "Opened"} {words}')
        if record.kind == 'Enrolled':
            return Words('add_robot', record.robot, f'Added {record.robot} to the fleet at '
                         + node_name(self._site, details['node']))
        make = _WORDS.get(record.kind)
        return make(record.robot, details) if make else Words('other', '', record.kind)

    def _ways(self, nodes: Sequence[int], edges: Sequence[Sequence[int]]) -> Tuple[str, str]:
        """Return the name of what is closed, if it has one, and words for it."""
        site, lanes = self._site, tuple((a, b) for a, b in edges)
        if lanes and not nodes:
            if self._parts is None:
                self._parts = {ways_in(site, part.nodes): part.name
                               for part in reversed(named_parts(site))}
            if lanes in self._parts:
                return self._parts[lanes], self._parts[lanes]
        names = [node_name(site, node) for node in nodes]
        names += [f'the lane {node_name(site, a)} to {node_name(site, b)}' for a, b in lanes
                  if a < b or (b, a) not in lanes]
        more = len(names) - _NAMES_MAX
        return (names[0] if len(names) == 1 and nodes else '',
                ', '.join(names[:_NAMES_MAX]) + (f' and {more} more' if more > 0 else ''))


_Details = Mapping[str, Any]


def _stop(robot: str, details: _Details) -> Words:
    return Words('stop', robot,
                 f'Stopped {robot or FLEET} (emergency stop){_unconfirmed(details)}')


def _release(robot: str, details: _Details) -> Words:
    return Words('release', robot,
                 f'Released the emergency stop of {robot or FLEET}{_unconfirmed(details)}')


def _unconfirmed(details: _Details) -> str:
    found = _CONFIRMED(details['result'])
    if found and found[3]:
        return f'. Not confirmed by {found[3]}'
    return '. No robot confirmed it' if found and found[1] == '0' else ''


def _pause(robot: str, details: _Details) -> Words:
    area = details['area']
    whom = robot or (f'the robots in {area}' if area else FLEET)
    return (Words('pause', robot or area, f'Paused {whom}') if details['is_paused']
            else Words('resume', robot or area, f'Resumed {whom}'))


def _amendment(_: str, details: _Details) -> Words:
    changes = [f'priority {details["priority"]}'] * (details['priority'] >= 0)
    if details['deadline_s'] >= 0.0:
        changes.append('new deadline' if details['deadline_s'] else 'no deadline')
    return _on_order('change_order', 'Changed order {}', details, ': ' + ', '.join(changes))


def _submission(robot: str, details: _Details) -> Words:
    try:
        kind = OrderKind(details['kind']).name.lower()
    except ValueError:
        kind = 'order'
    parts = ((details['load_id'], ''), (details['pick'], 'from '), (details['drop'], 'to '),
             (robot, 'for '))
    return _on_order('submit_order', 'Submitted order {}', details, ' '.join(
        [f': {kind}', *(before + name for name, before in parts if name)]))


def _on_order(action: str, text: str, details: _Details, more: str = '') -> Words:
    return Words(action, details['order_id'], text.format(details['order_id']) + more)


def _slot(_: str, details: _Details) -> Words:
    place, load = details['place'], details['load_id']
    state = f'holding {load}' if load else 'occupied'
    return Words('set_stock', place,
                 f'Marked {place} as {state if details["is_occupied"] else "empty"}')


def _note(_: str, details: _Details) -> Words:
    what, result = details['what'], details['result']
    if not result.startswith('refused'):
        for pattern, action, words in _NOTES:
            found = re.fullmatch(pattern, f'{what}\n{result}', re.DOTALL)
            if found:
                return Words(action, '', words.format(*found.groups()))
        return Words('note', '', what[:1].upper() + what[1:] + (f': {result}' if result else ''))
    for pattern, words in _REQUESTS:
        found = re.fullmatch(pattern, what.replace(' /v1/', ' /', 1))
        if found:
            what = words.format(*found.groups())
            break
    return Words('rejected', '', f'Tried to {what}, which was rejected'
                 + _ERROR_CODE.sub('', result.removeprefix('refused')))


def _failure(robot: str, details: _Details) -> Words:
    text = (f'{robot} cannot tell whether its pick or drop succeeded'
            if details['outcome'] == Outcome.IN_DOUBT else f'{robot} could not finish a step')
    return Words('failure', robot, text + (f': {details["reason"]}' if details['reason'] else ''))


_WORDS: Mapping[str, Callable[[str, _Details], Words]] = {
    'Stop': _stop, 'Release': _release, 'PauseSet': _pause, 'OrderAmended': _amendment,
    'OrderPlaced': _submission, 'SlotSet': _slot, 'Noted': _note, 'CommandAcked': _failure,
    'AlarmRaised': lambda _, d: Words('alarm', '', f'Raised an alarm: {d["text"]}'),
    'AlarmEnded': lambda _, d: Words('end_alarm', '', 'Ended the alarm'),
    'DrainSet': lambda r, d: Words('out_of_service', r, f'Took {r} out of service')
    if d['is_drained'] else Words('in_service', r, f'Returned {r} to service'),
    'ManualSet': lambda r, d: Words('manual', r, f'Switched {r} to manual mode')
    if d['is_manual'] else Words('automatic', r, f'Switched {r} to automatic mode'),
    'Cleared': lambda r, d: Words('remove_robot', r, f'Removed {r} from the fleet'),
    'Settled': lambda r, d: Words('settle', r, f'Reported that the last pick or drop of {r} '
                                  + ('happened' if d['happened'] else 'did not happen')),
    'LoadStranded': lambda r, d: Words(
        'load_removed', r, f'Reported that the load of {r} is now at {d["place"]}'),
    'OrderCancelled': lambda _, d: _on_order('cancel_order', 'Cancelled order {}', d),
    'WaitConfirmed': lambda _, d: _on_order('confirm_order', 'Confirmed order {}', d),
    'ButtonPressed': lambda _, d: Words(
        'press_button', d['order_id'], f'Pressed the call button {d["button"]}'),
    'SiteProposed': lambda _, d: Words('change_site', '', 'Changed the site layout'),
    'SiteOpened': lambda _, d: Words('site_active', '', 'The new site layout became active'),
    'RobotLost': lambda r, d: Words('offline', r, f'{r} went offline'),
    'RobotFound': lambda r, d: Words('online', r, f'{r} came back online'),
    'BootRegistered': lambda r, d: Words('started', r, f'{r} started'),
    'Reason': lambda _, d: Words('reason', '', 'Gave a reason for an earlier action'),
    'Gap': lambda _, d: Words(
        'gap', '', 'Records may be missing before this time: the computer that now manages the '
        'fleet was offline'),
}
