# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Judges of the replicated log and of what it says: who may lead, what is committed, who owns what.

    LeaderJudge    two leaders in one term
    VoteJudge      a replica that votes for two candidates in one term
    PrefixJudge    committed entries that differ between replicas, or that change
    LossJudge      a leader whose log lacks an entry that was committed
    CommitJudge    a leader that commits an entry of an earlier term by counting copies
    OwnerJudge     nodes owned, or believed to be owned, against the rules of authority
    AckJudge       an order acknowledged before it was on the disks of a majority

Sources: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended
Version)", 2014 ("the paper"), figure 3 and section 5.4.
"""

from robot_swarm_orch.sim.checkers.checker import Checker

_COUNTER_BITS = 32


class LeaderJudge(Checker):
    """Finds terms with two leaders (the paper's Election Safety)."""

    def __init__(self):
        """Start without any leader."""
        self.leaders = {}  # term -> set of ids

    def feed(self, term: int, leader_id: str) -> None:
        """Judge the claim of one coordinator to lead a term."""
        known = self.leaders.setdefault(term, set())
        if leader_id not in known:
            known.add(leader_id)
            if len(known) > 1:
                self.violations.append(f'term {term} has several leaders: {sorted(known)}')

    @property
    def most_in_a_term(self) -> int:
        """Return the largest number of leaders that any term had."""
        return max(map(len, self.leaders.values()), default=0)


class VoteJudge(Checker):
    """Finds replicas that give two votes in one term: their disks forgot the first."""

    def __init__(self):
        """Start without any vote."""
        self._votes = {}  # (voter, term) -> candidate

    def feed(self, voter: str, term: int, candidate: str) -> None:
        """Judge a vote that leaves a replica; a candidate's request is a vote for itself."""
        first = self._votes.setdefault((voter, term), candidate)
        if first != candidate:
            self.violations.append(f'{voter} votes for {first} and for {candidate} in term {term}')


class PrefixJudge(Checker):
    """Finds committed entries that differ between replicas, or that a replica later changes."""

    def __init__(self):
        """Start with an empty log."""
        self.log = {}  # index -> (term, data, who committed it first)

    def feed(self, replica: str, index: int, term: int, data: bytes) -> bool:
        """Judge one entry that a replica calls committed; return whether it is a new one."""
        known = self.log.get(index)
        if known is None:
            self.log[index] = (term, data, replica)
            return True
        if known[0] != term or known[1] != data:
            self.violations.append(f'entry {index}: {replica} has term {term}, {known[2]} has '
                                   f'term {known[0]}' + ('' if known[0] != term
                                                         else ' with different data'))
        return False


class LossJudge(Checker):
    """Finds leaders whose log lacks what was committed (the paper's Leader Completeness)."""

    def feed(self, leader_id: str, term: int, committed, term_at) -> None:
        """
        Judge a replica that has just begun to lead.

        committed: {index: (term, ...)} of all entries ever committed before. term_at(index): the
        term in the leader's log, None where it does not know (compacted, or missing), or -1 for
        what a snapshot covers.
        """
        for index, entry in committed.items():
            if entry[0] >= term:
                continue
            held = term_at(index)
            if held not in (entry[0], -1):
                self.violations.append(
                    f'{leader_id} leads term {term} without entry {index} of term {entry[0]}, '
                    f'which {entry[-1]} reported as committed; it has {held} there')
                return


class CommitJudge(Checker):
    """
    Finds commits of an earlier term's entry by counting copies (the paper, section 5.4.2).

    A leader's commit index must only ever stop at an entry of its own term: an entry of an earlier
    one can still be overwritten, though a majority holds it (figure 8).
    """

    def __init__(self):
        """Start without any leader."""
        self._from = {}  # (leader, term) -> commit index when it began to lead

    def feed(self, leader_id: str, term: int, commit_index: int, commit_term) -> None:
        """Judge a leader's commit index and the term of the entry there (None: compacted)."""
        key = (leader_id, term)
        begun = self._from.setdefault(key, commit_index)
        if commit_index > begun:
            if commit_term is not None and commit_term != term:
                self.violations.append(f'{leader_id}, leading term {term}, has committed up to '
                                       f'entry {commit_index} of term {commit_term}')
            self._from[key] = commit_index


class OwnerJudge(Checker):
    """
    Works out who owns which node from the committed events alone, and compares.

    It knows the rules of `docs/concepts/architecture.md` ("How a robot may move") and none of the
    code that carries them out. Robots are numbers in the order of their first enrolment.
    """

    def __init__(self):
        """Start with an empty log."""
        self.index = 0
        self.owner = {}     # node -> number
        self._heir = {}     # node -> number of who has it next
        self._blocked = {}  # node -> number of the cleared robot whose body is on it
        self._shut = set()  # nodes that an operator has blocked
        self._cleared = set()  # numbers
        self.names = []
        self._boots = {}    # number -> boot id
        self._last = {}     # number -> newest seq that counted
        self._in_force = set()  # versions of the site, one of which robots drive by; empty: any
        self._coming = set()    # those that were proposed since; robots may drive by one told
        self._is_told = False
        self._gone = ()     # nodes that the last proposal removes, with any blocks of theirs
        self._taken = {}    # robot -> its boot that keeps to the one that comes
        self._holders = {}  # node -> robot that believes to hold it
        self._held = {}     # robot -> nodes that it believes to hold

    @classmethod
    def after_restore(cls, state) -> 'OwnerJudge':
        """Return the checker of a cluster that starts with a `FleetState` from a backup."""
        checker, keeper, versions = cls(), state.keeper, state.versions
        checker.index, checker.names = state.index, list(keeper.names)
        checker._shut, checker._last = set(keeper.shut_nodes), dict(enumerate(keeper.last_seq))
        # Whatever the state says, a restore must have cleared every robot.
        checker._cleared, checker._boots = set(checker._last), dict.fromkeys(checker._last, 0)
        checker._in_force = {keeper.site_hash}
        if versions.coming is not None:
            checker._SiteProposed(versions.coming)
            checker._is_told, checker._taken = versions.is_told, dict(versions.taken)
        return checker

    def feed(self, index: int, events) -> None:
        """Take in the next committed entry's events, as (name of the kind, event)."""
        self.index = index
        for kind, event in events:
            act = getattr(self, '_' + kind, None)
            if act is not None:
                act(event)

    def _Enrolled(self, event):  # noqa: N802, named as the event is
        number = (*self.names, event.robot).index(event.robot)
        is_new = number == len(self.names)
        if (event.node in self.owner or event.node in self._heir
                or self._blocked.get(event.node, number) != number
                or not (is_new or number in self._cleared)):
            return
        if is_new:
            self.names.append(event.robot)
            self._boots[number], self._last[number] = 0, 0
        self._cleared.discard(number)
        self._keep_only(number, ())
        self.owner[event.node] = number

    def _Cleared(self, event):  # noqa: N802
        if event.robot not in self.names:
            return
        number = self.names.index(event.robot)
        body = [node for node in event.occupied if self._heir.get(node) != number]
        if any(self.owner.get(node, number) != number or self._blocked.get(node, number) != number
               for node in body):
            return
        self._blocked.update(dict.fromkeys(body, number))
        for node in body:
            self.owner.pop(node, None)
        self._keep_only(number, event.occupied)
        self._cleared.add(number)
        self._begin_incarnation(number, 0)

    def _keep_only(self, number, keep):
        """Take from a robot all other nodes that it owns, blocks or awaits; heirs get them."""
        self._heir = {node: by for node, by in self._heir.items() if by != number or node in keep}
        for holders in (self.owner, self._blocked):
            for node in [node for node, by in holders.items()
                         if by == number and node not in keep]:
                del holders[node]
                if node in self._heir:
                    heir = self._heir.pop(node)
                    (self._blocked if heir in self._cleared else self.owner)[node] = heir

    def _begin_incarnation(self, number, boot_id):
        self._boots[number] = boot_id
        self._last[number] = ((self._last[number] >> _COUNTER_BITS) + 1) << _COUNTER_BITS

    def _WayBlocked(self, event):  # noqa: N802
        self._shut.update(event.nodes)

    def _WayUnblocked(self, event):  # noqa: N802
        self._shut.difference_update(event.nodes)

    def _BootRegistered(self, event):  # noqa: N802
        told = self._coming if self._is_told else set()
        if event.robot not in self.names or (
                event.site_hash and self._in_force and event.site_hash not in
                self._in_force | told):
            return
        number = self.names.index(event.robot)
        if self._boots[number] != event.boot_id and number not in self._cleared:
            self._begin_incarnation(number, event.boot_id)

    def _SiteProposed(self, event):  # noqa: N802
        self._coming.add(event.hash)
        self._gone = event.gone

    def _SiteTold(self, event):  # noqa: N802
        if not self._is_told:
            self._is_told, self._taken = True, {}

    def _SiteTaken(self, event):  # noqa: N802
        if self._is_told:
            self._taken.update(event.robots)

    def _SiteOpened(self, event):  # noqa: N802
        if self._is_told and all(self._taken.get(self.names[number]) == boot_id
                                 for number, boot_id in self._boots.items() if boot_id):
            self._in_force, self._coming, self._is_told = self._coming, set(), False
            self._shut.difference_update(self._gone)

    def _AuthorityChanged(self, event):  # noqa: N802
        valid = []
        for number, seq, keep, grant in event.rows:
            last = self._last.get(number)
            if (last is None or not self._boots[number] or seq <= last
                    or seq >> _COUNTER_BITS != last >> _COUNTER_BITS):
                continue
            self._last[number] = seq
            valid.append((number, keep, grant))
            self._keep_only(number, keep)
        for number, keep, grant in valid:
            for node in grant:
                if self.owner.get(node) != number and (
                        node in self.owner or node not in keep or node in self._blocked
                        or node in self._shut):
                    break
                self.owner[node] = number
        counted = {number for number, _, _ in valid}
        self._heir = {node: by for node, by in self._heir.items()
                      if by not in counted or by not in event.declining}
        for number, node in event.heirs:
            if (number in counted and self.owner.get(node, number) != number
                    and node not in self._shut):
                self._heir.setdefault(node, number)

    def awaited_by(self, robot: str) -> list:
        """Return the nodes whose heir a robot is."""
        return [node for node, by in self._heir.items() if self.names[by] == robot]

    def expect(self, time_s: float, robot: str, nodes) -> None:
        """Judge the nodes whose heir a robot believes to be."""
        for node in nodes:
            if node not in self.awaited_by(robot) and node not in self.nodes_of(robot):
                self.report(time_s, f'{robot} assumes that it is the next holder of node {node}, '
                            'but the log disagrees')

    def nodes_of(self, robot: str) -> list:
        """Return what a robot owns."""
        if robot not in self.names:
            return []
        number = self.names.index(robot)
        return [node for node, by in self.owner.items() if by == number]

    def compare(self, time_s: float, replica: str, owner, blocked=None) -> None:
        """
        Judge a replica's {node: number}, which is of the entry that was fed last.

        blocked: the same for the nodes under the bodies of cleared robots; None: not compared.
        """
        if owner == self.owner and blocked in (None, self._blocked):
            return
        pairs = ((owner, self.owner), (self._blocked if blocked is None else blocked,
                                       self._blocked))
        differ = sorted({node for theirs, ours in pairs if theirs != ours
                         for node, _ in theirs.items() ^ ours.items()})
        if differ:
            self.violations.append(
                f'{time_s:.2f} s: after entry {self.index} {replica} has the wrong holder for '
                + ', '.join(f'node {node}' for node in differ))

    def believe(self, time_s: float, robot: str, held) -> None:
        """Judge what a robot believes to hold now; () when its program dies or begins anew."""
        before = self._held.get(robot, ())
        if held is not before:
            for node in before:
                if self._holders.get(node) == robot:
                    del self._holders[node]
            self._held[robot] = held
        for node in held:
            other = self._holders.setdefault(node, robot)
            if other != robot:
                self.report(time_s, f'{robot} and {other} both assume that they have reserved '
                            f'node {node}')
            by = self.owner.get(node)
            if by is None or self.names[by] != robot:
                owner = 'nobody' if by is None else self.names[by]
                self.report(time_s, f'{robot} assumes that it has reserved node {node}, which '
                            f'belongs to {owner}')


class AckJudge(Checker):
    """Finds orders that were acknowledged before they were on the disks of a majority."""

    def __init__(self):
        """Start without any order."""
        self.placed = {}  # order id -> (index, term) of the entry that accepted it
        self.acked = {}   # order id -> when it was first acknowledged [s]
        self._strandings = []  # (index, term); such an entry may accept a rescue

    def place(self, order_id: str, index: int, term: int) -> None:
        """Note that a committed entry accepts an order; the first one counts."""
        self.placed.setdefault(order_id, (index, term))

    def strand(self, index: int, term: int) -> None:
        """Note that a committed entry strands a load."""
        self._strandings.append((index, term))

    def place_rescue(self, order_id: str, index: int) -> None:
        """Note a rescue with a status from entry `index`; it must stem from a stranding."""
        for entry in reversed(self._strandings):
            if entry[0] <= index:
                self.place(order_id, *entry)

    def feed(self, time_s: float, replica: str, order_id: str, holds, needed: int) -> None:
        """
        Judge an acknowledgement that leaves a coordinator.

        holds(index, term): how many disks have that entry, or a snapshot that covers it. needed: a
        majority.
        """
        if order_id in self.acked:
            return
        self.acked[order_id] = time_s
        entry = self.placed.get(order_id)
        if entry is None:
            self.report(time_s, f'{replica} acknowledges {order_id}, which is in no committed '
                        'entry')
        elif holds(*entry) < needed:
            self.report(time_s, f'{replica} acknowledges {order_id}, but entry {entry[0]} is on '
                        f'{holds(*entry)} disks, not on {needed}')
