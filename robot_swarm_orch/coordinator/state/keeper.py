# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The keeper of movement authority: who owns which node of the roadmap.

This is the safety core of the fleet. Every replica folds the same log into it, so it is written in
integers and sorted order only: no clock, no float, no order of a set. Nothing here knows routes,
distances or priorities; whatever the leader's policy proposes, a node is owned by one robot.

The rules (docs/concepts/architecture.md, "How a robot may move"):

- A row `(robot, seq, keep, grant)` speaks of the robot's report `seq`. A seq that is not above
  `last_seq` of the robot is old news and the row is skipped; so is one of another incarnation.
- The rows of one entry first all free what their robots no longer keep; then each gives its
  `grant`, in order, up to the first node that is not free. Only nodes that the report named are
  given: the robot would not accept others.
- A boot gets the next incarnation, and with it a `last_seq` above all that older boots ever sent.
- Enrolment gives a free node. Clearance takes everything, blocks what the body still occupies, and
  starts an incarnation that nobody has: the old boot is fenced.

A node that is owned may have one *heir*, who gets it the moment that it is let go, and so may move
up behind its owner (`edge/reservation/moving_block.py`). Only the heir's own word ends that
sooner: a row that does not keep the node, or declines; or a clearance that says that its body is
not there.

Blocked nodes belong to the robot whose body blocks them. They are never granted. Enrolling that
robot on one of them, or clearing it again, frees the others.

A person may shut nodes and edges (`swarm block`). A shut node is given to nobody; who owns it,
or is its heir already, has it until it has left. Shut edges are only remembered here, in the
direction in which they are shut: which edge a robot would take to a node is for the roadmap to
say, so the leader sees to them (`traffic.py`).
"""

from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import first_seq, incarnation_of

NOBODY = 0
"""The boot id of a robot that has no registered boot."""

ABSENT = (1 << 63) - 1
"""The boot id that a leader registers to fence an offline robot, which keeps its nodes."""


class Keeper:
    """
    Owners, sequence numbers, boots and fences; robots are numbers in order of first enrolment.

    For reading: `names[number]`, `numbers[name]`, `owner[node]` (absent: free), `owned[number]` (a
    set), `last_seq`, `boots`, `incarnations`, `enrolled` (by number), `blocked[node]` (the number
    of the robot whose body blocks it), `site_hash` (0 until a site is laid), `node_count`,
    `shut_nodes` and `shut_edges` (sets of nodes, and of pairs from, to), `heirs[node]` (the heir's
    number, and the entry that named it), `awaited[number]` (the nodes whose heir it is, ascending;
    absent: none).
    """

    __slots__ = ('site_hash', 'node_count', 'names', 'numbers', 'owner', 'owned', 'last_seq',
                 'boots', 'incarnations', 'enrolled', 'blocked', 'shut_nodes', 'shut_edges',
                 'heirs', 'awaited')

    def __init__(self):
        """Start without a site and without robots."""
        self.site_hash = 0
        self.node_count = 0
        self.names = []
        self.numbers = {}
        self.owner = {}
        self.owned = []
        self.last_seq = []
        self.boots = []
        self.incarnations = []
        self.enrolled = []
        self.blocked = {}
        self.shut_nodes = set()
        self.shut_edges = set()
        self.heirs = {}
        self.awaited = {}

    # Movement authority

    def apply_rows(self, rows):
        """Apply the rows of one entry; return the numbers of the robots whose row counted."""
        valid = []
        for row in rows:
            if not self._counts(row):
                continue
            valid.append(row)
            number, seq, keep, _ = row
            self.last_seq[number] = seq
            self._renounce(number, keep)
            for node in sorted(self.owned[number].difference(keep)):
                self._free(node)
        for number, _, keep, grant in valid:
            self._give(number, keep, grant)
        return tuple(row[0] for row in valid)

    def _counts(self, row):
        """Return whether a row speaks of news from the robot's present incarnation."""
        number, seq = row[0], row[1]
        return (0 <= number < len(self.names) and self.boots[number] != NOBODY
                and seq > self.last_seq[number]
                and incarnation_of(seq) == self.incarnations[number])

    def _give(self, number, keep, grant):
        for node in grant:
            holder = self.owner.get(node)
            if holder == number:
                continue
            if (holder is not None or node in self.blocked or node in self.shut_nodes
                    or node not in keep):
                return
            if not 0 <= node < self.node_count:
                return
            self.owner[node] = number
            self.owned[number].add(node)

    def _free(self, node):
        self.owned[self.owner.pop(node)].discard(node)
        self._pass_on(node)

    def is_free(self, node):
        """Return whether a node could be given to anybody."""
        return not (node in self.owner or node in self.blocked or node in self.shut_nodes)

    def enrolled_names(self) -> list:
        """Return the names of the enrolled robots, sorted."""
        return sorted(name for name, number in self.numbers.items() if self.enrolled[number])

    def nodes_of(self, number):
        """Return all nodes that a robot owns, ascending."""
        return tuple(sorted(self.owned[number]))

    def reserved_by(self, number: int) -> set:
        """Return the nodes that a robot's body may be in: those that it owns or is heir of."""
        return self.owned[number].union(self.awaited.get(number, ()))

    # Heirs

    def name_heirs(self, entry, counted, heirs, declining):
        """Apply what an entry says of heirs, for those robots whose row in it `counted`."""
        counted = set(counted)
        for number in counted.intersection(declining):
            self._renounce(number, ())
        for number, node in heirs:
            if (number in counted and self.owner.get(node, number) != number
                    and node not in self.heirs and node not in self.shut_nodes):
                self._name(number, node, entry)

    def _name(self, number, node, entry):
        self.heirs[node] = (number, entry)
        self.awaited[number] = tuple(sorted((*self.awaited.get(number, ()), node)))

    def _renounce(self, number, keep):
        for node in self.awaited.get(number, ()):
            if node not in keep:
                self._end_succession(node)

    def _end_succession(self, node):
        """Let a node have no heir any more; return who that was."""
        number, _ = self.heirs.pop(node)
        others = tuple(other for other in self.awaited.pop(number) if other != node)
        if others:
            self.awaited[number] = others
        return number

    def _pass_on(self, node):
        """Let its heir have a node that was let go; the body of a cleared one blocks it."""
        if node in self.heirs and node not in self.blocked:
            number = self._end_succession(node)
            if self.enrolled[number]:
                self.owner[node] = number
                self.owned[number].add(node)
            else:
                self.blocked[node] = number

    def successions_of(self, number):
        """Return (node, entry) of the nodes with an heir that a robot owns or awaits, sorted."""
        nodes = (*(self.heirs.keys() & self.owned[number]), *self.awaited.get(number, ()))
        return tuple((node, self.heirs[node][1]) for node in sorted(nodes))

    # Site, boots, enrolment, clearance, shut ways: each returns '' when done, else why not

    def lay_site(self, site_hash, node_count):
        """Fix the roadmap of this log, once."""
        if self.site_hash == 0:
            self.site_hash, self.node_count = site_hash, node_count
        if (site_hash, node_count) != (self.site_hash, self.node_count):
            return f'the log was created for roadmap {self.site_hash}, not {site_hash}'
        return ''

    def register_boot(self, name, boot_id):
        """Give a boot the next incarnation of its robot."""
        number = self.numbers.get(name)
        if number is None or not self.enrolled[number]:
            return OrderReason.NOT_ENROLLED(who=name, count=1)
        if boot_id == NOBODY:
            return 'a boot id must not be 0'
        if self.boots[number] != boot_id:
            self._next_incarnation(number, boot_id)
        return ''

    def _next_incarnation(self, number, boot_id):
        self.boots[number] = boot_id
        self.incarnations[number] += 1
        self.last_seq[number] = first_seq(self.incarnations[number])

    def enrol(self, name, node):
        """Let a robot stand at a node; nothing changes when it already does, and no more."""
        if not 0 <= node < self.node_count:
            return f'there is no node {node}: the roadmap has {self.node_count}'
        number = self.numbers.get(name)
        if number is not None and self.enrolled[number]:
            if self.owned[number] == {node}:
                return ''
            nodes = ', '.join(f'node {one}' for one in self.nodes_of(number))
            return OrderReason.ALREADY_ENROLLED(robot=name, nodes=nodes)
        if node in self.owner:
            return f'node {node} is reserved by {self.names[self.owner[node]]}'
        if self.blocked.get(node, number) != number:
            return f'node {node} is blocked by {self.names[self.blocked[node]]}'
        if node in self.heirs:
            return (f'{self.names[self.heirs[node][0]]} has advanced toward node {node}: wait '
                    'until it has moved back, or remove it and clear it without that node')
        if number is None:
            number = self._add(name)
        self._renounce(number, ())
        self._unblock(number)
        self.enrolled[number] = True
        self.owner[node] = number
        self.owned[number].add(node)
        return ''

    def _add(self, name):
        number = self.numbers[name] = len(self.names)
        self.names.append(name)
        self.owned.append(set())
        self.last_seq.append(0)
        self.boots.append(NOBODY)
        self.incarnations.append(0)
        self.enrolled.append(False)
        return number

    def _unblock(self, number, but=()):
        for node in [node for node, by in self.blocked.items() if by == number]:
            if node not in but:
                del self.blocked[node]
                self._pass_on(node)

    def clear(self, name, occupied):
        """Take all nodes of a robot that is off or gone, but block those its body occupies."""
        number = self.numbers.get(name)
        if number is None:
            return OrderReason.ROBOT_UNKNOWN(robot=name)
        blocks = [node for node in occupied if node not in self.awaited.get(number, ())]
        for node in blocks:
            if not 0 <= node < self.node_count:
                return f'there is no node {node}: the roadmap has {self.node_count}'
            if self.owner.get(node, number) != number:
                return f'node {node} is reserved by {self.names[self.owner[node]]}'
            if self.blocked.get(node, number) != number:
                return f'node {node} is blocked by {self.names[self.blocked[node]]}'
        self._renounce(number, occupied)
        self.blocked.update(dict.fromkeys(blocks, number))
        for node in sorted(self.owned[number]):
            self._free(node)
        self._unblock(number, blocks)
        self.enrolled[number] = False
        self._next_incarnation(number, NOBODY)
        return ''

    def shut(self, nodes, edges):
        """Let nobody enter some nodes any more, nor set out on some edges (from, to)."""
        for node in (*nodes, *(node for edge in edges for node in edge)):
            if not 0 <= node < self.node_count:
                return f'there is no node {node}: the roadmap has {self.node_count}'
        self.shut_nodes.update(nodes)
        self.shut_edges.update(edges)
        return ''

    def reopen(self, nodes, edges):
        """Let robots use nodes and edges (from, to) again, those that were shut."""
        self.shut_nodes.difference_update(nodes)
        self.shut_edges.difference_update(edges)
        return ''

    # Copies

    def to_plain(self):
        """
        Return the whole state as tuples of plain values, the same for equal states.

        What is shut, and heirs, are told only if there are any: so releases that know nothing of
        them agree with this one until then.
        """
        shut = (tuple(sorted(self.shut_nodes)), tuple(sorted(self.shut_edges)))
        if self.heirs:
            return (*self._plain(), shut, tuple(sorted(self.heirs.items())))
        return self._plain() + ((shut,) if any(shut) else ())

    def _plain(self):
        return (self.site_hash, self.node_count, tuple(self.names),
                tuple(sorted(self.owner.items())), tuple(self.last_seq), tuple(self.boots),
                tuple(self.incarnations), tuple(self.enrolled),
                tuple(sorted(self.blocked.items())))

    @classmethod
    def from_plain(cls, plain):
        """Return the keeper that `to_plain` described."""
        keeper = cls()
        (keeper.site_hash, keeper.node_count, names, owner, last_seq, boots, incarnations,
         enrolled, blocked) = plain[:9]
        keeper.names = list(names)
        keeper.numbers = {name: number for number, name in enumerate(names)}
        keeper.owner = dict(owner)
        keeper.owned = [set() for _ in names]
        for node, number in owner:
            keeper.owned[number].add(node)
        keeper.last_seq, keeper.boots = list(last_seq), list(boots)
        keeper.incarnations, keeper.enrolled = list(incarnations), list(enrolled)
        keeper.blocked = dict(blocked)
        if len(plain) > 9:
            keeper.shut_nodes, keeper.shut_edges = map(set, plain[9])
        for node, (number, entry) in plain[10] if len(plain) > 10 else ():
            keeper._name(number, node, entry)
        return keeper
