# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Operators' acts on the group of coordinators, and what a coordinator says of the group.

Who belongs to the group is Raft's own affair (`raft/members.py`); here acts become Raft calls, and
Raft's outcome becomes an answer in words. An act is answered when it is decided: a change of the
group with the commit of its entry, a transfer when another one leads. Who asks again for what is
so already hears that it is done: an answer may be lost on its way, and the question is repeated.
"""

from contextlib import suppress
from math import ceil

from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.errors import ConfigError, NotLeader
from robot_swarm_orch.raft import MembershipRefused, RaftConfig, Role
from robot_swarm_orch.types import GroupVerb

_KINDS = {GroupVerb.ADD: 'add', GroupVerb.REMOVE: 'remove'}
_NEXT = {
    GroupVerb.ADD: '{0} was added to the group as a learner; it will vote once it has copied the '
                   'log. Start it with join: true and an empty data_dir, if it is not running yet',
    GroupVerb.REMOVE: '{0} was removed from the group; it may be stopped'}
LEADER_CHANGED = coded(Refusal.UNDECIDED, 'the leader changed meanwhile: check the result, then '
                       'try again')
"""What is said of an act that a leader could not see through."""


def raft_config(config, group_id=0):
    """Return the RaftConfig of a CoordinatorConfig: its seconds in ticks, rounded up."""
    def ticks(seconds):
        return ceil(seconds / config.tick_s - 1e-9)
    return RaftConfig(
        config.node_id, config.voters, config.join,
        election_ticks_min=ticks(config.election_min_s),
        election_ticks_max=ticks(config.election_max_s),
        heartbeat_ticks=ticks(config.heartbeat_s), heir_first=True,
        start_patience_ticks=ticks(config.start_patience_s), group_id=group_id)


def check_voters(config, members):
    """
    Raise ConfigError where `voters` of a CoordinatorConfig would let a second group arise.

    That is so when it names the members of the log and, beside them, a majority that the log does
    not know: with empty disks those would found a group of their own. After replacements `voters`
    may name coordinators that are gone; then some of the members are missing in it.
    """
    strangers = [name for name in config.voters if name not in members.all]
    if (config.join or not set(members.voters) < set(config.voters)
            or 2 * len(strangers) <= len(config.voters)):
        return
    known, new = ', '.join(members.voters), ', '.join(strangers)
    raise ConfigError(
        f'the log of cluster {config.cluster_id} belongs to a group of {known}, but voters names '
        f'{new} as well, which would bootstrap a second group. To grow, start '
        f'{config.node_id} with voters {known}, and {new} with join and an empty data_dir; then '
        f'`swarm coordinators add {strangers[0]}`. docs/how_to/operate.md has each step')


def name_if_due(raft, speakers):
    """
    Let a leader give its group an id, if it has none; return whether it did.

    speakers: ids of coordinators whose release knows of such ids. All members must, since the
    entry could not be read by the others.
    """
    if raft.members.group_id or not raft.config.group_id or not (
            set(raft.members.all) - {raft.config.node_id} <= speakers):
        return False
    with suppress(MembershipRefused):  # another change is under way: later
        raft.name_group()
        return True
    return False


class GroupActs:
    """The acts that wait for their outcome, on one coordinator."""

    __slots__ = ('_changes', '_transfer')

    def __init__(self):
        """Start with none."""
        self._changes = {}  # (index, term) of the entry -> (request ids, act)
        self._transfer = None  # (request id, to or '', term of the old leader)

    def begin(self, raft, act, request_id):
        """Take in a GroupAct; return the answers (request id, done, words) that it has already."""
        try:
            if raft.role is Role.LEADER and not self and (words := _is_so(raft, act)):
                return [(request_id, True, words)]
            if act.verb == GroupVerb.TRANSFER:
                self._begin_transfer(raft, act.coordinator, request_id)
            elif not self._joins(act, request_id):
                index = raft.change_members(_KINDS[act.verb], act.coordinator)
                self._changes[index, raft.term] = [request_id], act
        except (MembershipRefused, NotLeader, ConfigError) as error:
            return [(request_id, False, str(error))]
        return []

    def _joins(self, act, request_id):
        """Let a question that was asked again wait for the change that is under way already."""
        for request_ids, other in self._changes.values():
            if (other.verb, other.coordinator) == (act.verb, act.coordinator):
                request_ids.append(request_id)
                return True
        return False

    def _begin_transfer(self, raft, to, request_id):
        """Ask Raft to hand over; raises NotLeader, ConfigError or MembershipRefused."""
        if raft.role is Role.LEADER:
            if raft.is_handing_over:
                raise MembershipRefused('a leadership transfer is already in progress')
            heirs = reachable(raft)
            if to in raft.members.voters and to not in heirs or not (to or heirs):
                raise MembershipRefused(f'{to or "every other voter"} is not responding, so it '
                                        'cannot take over')
        raft.transfer_leadership(to or None)
        self._transfer = request_id, to, raft.term

    def committed(self, entry):
        """Return the answers that a committed entry gives."""
        request_ids, act = self._changes.pop((entry.index, entry.term), ((), None))
        return [(request_id, True, _NEXT[act.verb].format(act.coordinator))
                for request_id in request_ids]

    def settle(self, raft):
        """Return the answers that Raft's state gives: somebody else leads, or nobody took over."""
        answers = []
        leads = raft.role is Role.LEADER
        for (index, term), (request_ids, _) in list(self._changes.items()):
            if not leads or term != raft.term:
                del self._changes[index, term]
                answers += [(request_id, False, LEADER_CHANGED) for request_id in request_ids]
        if self._transfer is not None:
            request_id, to, term = self._transfer
            if leads and raft.term == term:
                if not raft.is_handing_over:
                    answers.append((request_id, False, f'{to or "the other voters"} did not take '
                                    'over in '
                                    f'time; {raft.config.node_id} remains the leader'))
            elif raft.leader_id is not None:
                answers.append((request_id, to in ('', raft.leader_id),
                                f'{raft.leader_id} is the leader in term {raft.term}'))
            if answers and answers[-1][0] == request_id:
                self._transfer = None
        return answers

    def __bool__(self):
        """Return whether any act waits."""
        return bool(self._changes) or self._transfer is not None


def _is_so(raft, act):
    """Return in words that what a GroupAct asks for is so already; '' if it is not."""
    if act.verb == GroupVerb.TRANSFER and act.coordinator == raft.config.node_id:
        return f'{act.coordinator} is the leader in term {raft.term}'
    if act.verb == GroupVerb.ADD and act.coordinator in raft.members.all:
        part = 'voter' if act.coordinator in raft.members.voters else 'learner'
        return f'{act.coordinator} is already in the group, as a {part}'
    if act.verb == GroupVerb.REMOVE and act.coordinator not in raft.members.all:
        return f'{act.coordinator} is not in the group: {", ".join(raft.members.all)}'
    return ''


def reachable(raft):
    """Return the voters that this leader has heard lately, and that could take over."""
    return [peer.node_id for peer in raft.status().peers
            if peer.is_voter and not peer.is_amnesic and peer.contact_tick is not None
            and raft.tick_count - peer.contact_tick <= raft.config.election_ticks_max]


def why_foreign(raft) -> str:
    """Return the error of a replica that another group counts as its member, '' otherwise."""
    if not raft.foreign_group or raft.group_id:
        return ''
    return (f'{raft.config.node_id} has the log of another group than the other coordinators '
            f'(group {raft.foreign_group:x}), so it does not vote or replicate. Choose the group '
            'to keep: docs/how_to/operate.md, "Split brain"')


def group_word(raft, applied_index, tick_s, disk_refusal: str = ''):
    """Return what this coordinator knows of the group, as JSON can carry it; ages in seconds."""
    status = raft.status()
    return {
        'node_id': status.node_id, 'disk_refusal': disk_refusal,
        'group': f'{raft.group_id:x}' if raft.group_id else 'unnamed' * bool(raft.foreign_group),
        'role': status.role.value, 'term': status.term,
        'leader': status.leader_id, 'commit_index': status.commit_index,
        'applied_index': applied_index, 'last_index': status.last_index,
        'amnesic': status.is_amnesic, 'voters': list(status.members.voters),
        'learners': list(status.members.learners),
        'peers': {peer.node_id: {
            'match_index': peer.match_index, 'state': peer.state, 'amnesic': peer.is_amnesic,
            'contact_s': None if peer.contact_tick is None
            else round((status.tick_count - peer.contact_tick) * tick_s, 3)}
            for peer in status.peers}}
