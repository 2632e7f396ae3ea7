# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The group of coordinators in a table: who leads, who votes, who lags, who is silent.

It is made of the words that coordinators tell once a second (`coordinator/replication/group.py:
group_word`). The leader of the newest term says who belongs to the group and when it last heard
each; role, term and indices are what each one says itself.
"""

import json
from typing import Dict, List, Optional, Set, Tuple

_HEAD = ('coordinator', 'part', 'role', 'term', 'commit', 'applied', 'lag', 'last contact')
_WIDTHS = (13, 13, 15, 7, 10, 10, 7, 0)  # at least
_NUMBERS = ('term', 'commit_index', 'applied_index')
OTHER_GROUP, DISK_FAILED, NO_CONTACT = 'other group', 'disk failed', 'no contact'
CONTACT_S = 2.0
"""A member that has not answered its leader for this long does not count as available [s]."""


def read_word(text: str) -> Optional[dict]:
    """Return the word behind its JSON; None for what is none."""
    try:
        word = json.loads(text)
    except ValueError:
        return None
    fits = (isinstance(word, dict) and isinstance(word.get('node_id'), str)
            and all(type(word.get(name)) is int for name in (*_NUMBERS, 'last_index'))
            and all(isinstance(word.get(name), list) for name in ('voters', 'learners'))
            and isinstance(word.get('peers'), dict))
    return word if fits else None


def leader_of(words: Dict[str, dict]) -> Optional[dict]:
    """Return the word of whoever leads in the newest term, None if nobody says that it leads."""
    return next((word for word in words.values() if word['role'] == 'leader' and not any(
        other['term'] > word['term'] and not _of_two_groups(word, other)
        for other in words.values())), None)


def _of_two_groups(one: dict, other: dict) -> bool:
    """Return whether two coordinators have the logs of different groups."""
    return len({one.get('group') or '', other.get('group') or ''} - {''}) > 1


def _reference(words: Dict[str, dict]) -> dict:
    """Return the status that defines the group: the leader's, else the most advanced one."""
    return leader_of(words) or max(words.values(), key=lambda word: (
        sum(not _of_two_groups(word, other) for other in words.values()), word['commit_index']))


def is_complete(words: Dict[str, dict]) -> bool:
    """Return whether the leader and all members have been heard."""
    leader = leader_of(words)
    return leader is not None and set(leader['voters'] + leader['learners']) <= set(words)


def in_contact(words: Dict[str, dict]) -> Set[str]:
    """Return the followers that answer the leader, whether or not they were heard here."""
    peers = (leader_of(words) or {'peers': {}})['peers']
    return {name for name, peer in peers.items()
            if peer['contact_s'] is not None and peer['contact_s'] <= CONTACT_S}


def offline_voters(leader: dict) -> Tuple[str, ...]:
    """Return the voters that do not answer a leader, by that leader's word."""
    name = leader['node_id']
    return tuple(sorted(set(leader['voters']) - {name} - in_contact({name: leader})))


def is_discovered(words: Dict[str, dict]) -> bool:
    """Return whether every coordinator was heard that those heard so far are in contact with."""
    return {*in_contact(words), *(word.get('leader') or name for name, word in words.items())
            } <= set(words)


def group_rows(words: Dict[str, dict]) -> List[dict]:
    """Return a row for each coordinator that belongs to the group or speaks."""
    leader = leader_of(words)
    newest = _reference(words)
    members = newest['voters'] + newest['learners']
    names = sorted(members) + sorted(set(words) - set(members))
    return [_row(name, words.get(name), newest, leader) for name in names]


def _row(name, word, newest, leader) -> dict:
    """Return what is known of one coordinator; None stands for what nobody knows."""
    part = (OTHER_GROUP if word is not None and _of_two_groups(word, newest)
            else 'voter' if name in newest['voters']
            else 'learner' if name in newest['learners'] else 'outside')
    row = {'coordinator': name, 'part': part, 'role': 'silent' if word is None else word['role'],
           **{key: None if word is None else word[key] for key in _NUMBERS},
           'lag': None, 'contact_s': None}
    if word is not None and word.get('disk_refusal'):
        row['role'] = DISK_FAILED
    if leader is None or part == OTHER_GROUP:
        return row
    peer = leader['peers'].get(name)
    if name == leader['node_id']:
        row['lag'] = 0
    elif peer is not None:
        row.update(lag=leader['last_index'] - peer['match_index'], contact_s=peer['contact_s'])
    if word is None or row['role'] == DISK_FAILED:
        return row
    if word.get('amnesic'):
        row['role'] = 'catching up'
    elif peer is not None and (peer['contact_s'] is None or peer['contact_s'] > CONTACT_S):
        row['role'] = NO_CONTACT
    return row


def group_lines(words: Dict[str, dict]) -> List[str]:
    """Return the table for people, its first line saying who leads and what may still fail."""
    rows = group_rows(words)
    leader = leader_of(words)
    voters = _reference(words)['voters']
    heard = sum(row['part'] == 'voter' and row['role'] not in ('silent', DISK_FAILED, NO_CONTACT)
                for row in rows)
    needed = len(voters) // 2 + 1
    spare = heard - needed
    head = (f'{leader["node_id"]} is the leader in term {leader["term"]}' if leader
            else 'NO LEADER')
    head += f'; {heard} of {len(voters)} voters respond, {needed} are needed: '
    head += ('no quorum' if spare < 0 else 'none may fail' if spare == 0
             else f'{spare} may fail')
    table = [_HEAD, *((
        row['coordinator'], row['part'], row['role'], *(_shown(row[key]) for key in _NUMBERS),
        _shown(row['lag']), '-' if row['contact_s'] is None else f'{row["contact_s"]:.2f} s ago')
        for row in rows)]
    widths = [max(least, 2 + max(map(len, column))) for least, column in zip(_WIDTHS, zip(*table))]
    return [head, *(''.join(map(str.ljust, cells, widths)).rstrip() for cells in table)]


def _shown(value) -> str:
    return '-' if value is None else str(value)
