# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One process for each coordinator, one fleet for each site: who else is there, and who gives way.

Raft rests on each replica being one: two processes that answer as `c1` could vote twice in one
term, so two leaders could arise. And two fleets on one site would each grant the same robots the
same floor. Neither can be seen from Raft's messages alone, since a group of one sends none. So
each coordinator tells its presence a few times a second: a random boot id, for how long it has
run, and for how long its fleet has; the envelope names its cluster and the group of its log.
Another cluster is another fleet, and so is another group under the same name.

A coordinator that starts listens before it speaks. The younger one gives way: a process that
meets an older one under its own id, and each process of a fleet that meets an older fleet. Ages
come from steady clocks, and a word that comes late makes its sender look younger, so two never
give way to each other. The older one goes on and says what it meets.
"""

from robot_swarm_orch.errors import ConfigError, GivesWay, WireError
from robot_swarm_orch.util.codec import array_header, pack, unpack

PERIOD_S = 0.2
LISTEN_S = 0.6
# Ages as near as this are the same, and boot ids or names decide [s]. Latency makes each side look
# older to itself, so two that both stayed for a while look again with a wider measure.
_TIE_S = 0.05
_WIDE_TIE_S = 1.0
# The narrow measure ends so long before the wide one begins that whoever gave way by it is gone.
_NARROW_UNTIL_S, _BOTH_STAYED_S = 1.0, 3.0
# Who gives way tells its presence for so much longer, so that the other one notices it too [s].
_FAREWELL_S = 1.0
# Who was not heard for so long is gone [s].
_GONE_S = 5.0
# What the envelope says in place of a group: nothing, by an earlier release, or none yet.
SILENT, NO_GROUP = 0, 1
_VERSION = 1
_AGE_MS_MAX = 1 << 50
# Earlier releases reject a longer presence message, so the top bits of the boot id carry marks: of
# a release that can read the events of `state/recalls.py`, and below it of one that has the rules
# of `state/derived_orders.py`. eb45212d writes the first, followed by random bits.
RANDOM_BITS = 24
_MARK, _MARK_SHIFT = 0x200200, 38
_BOTH_MARKS = _MARK << (_MARK_SHIFT - RANDOM_BITS) | 0x2d02
# The boot id has no room for a third mark. A release with the load ledger therefore encodes the
# version as a MessagePack uint 8 instead of a fixint, which earlier releases read as the same.
_LEDGER_MARK = array_header(4) + bytes((0xcc, _VERSION))
# Likewise, a release that stores reasons as codes encodes the boot id as an int 64, not a uint 64.
_INT_64 = b'\xd3'
_CODES_MARK = _LEDGER_MARK + _INT_64
# A release that binds sequences to their robots encodes its age as an int 64 too.
_AGE_AT = len(_CODES_MARK) + 8


def marked_boot_id(random_bits: int) -> int:
    """Return the boot id of this release that has these RANDOM_BITS."""
    return _BOTH_MARKS << RANDOM_BITS | random_bits


class Presence:
    """What one coordinator says of itself, and hears of others."""

    def __init__(self, site_id: str, cluster_id: str, node_id: str, boot_id: int, now_s: float):
        """
        Begin at `now_s` of a steady clock; `boot_id` is a random number below 2^62.

        `group_id` is to be kept up to date: the group of this one's log, or NO_GROUP.
        """
        self.group_id = NO_GROUP
        self._peers = {}  # other coordinators of the cluster -> (group, when it was heard)
        self.outdated = frozenset()  # those that lacked the first mark when last heard
        self.earlier = frozenset()   # those that lacked either
        self.knows_ledger = {node_id: True}  # of each one that was heard; replaced, never changed
        self.knows_codes = {node_id: True}   # the same
        self.knows_binding = {node_id: True}  # the same
        self._site_id, self._cluster_id, self._node_id = site_id, cluster_id, node_id
        self._boot_id = boot_id
        self._began_s = now_s
        self._fleet_began_s = now_s
        self._trouble, self._trouble_s = '', -_GONE_S
        self._met_s = {}
        self._verdict, self._verdict_s, self._may_return = '', 0.0, False
        self._due_s = now_s

    def word(self, now_s: float):
        """Return the bytes to tell all coordinators now, None when it is not time yet."""
        if now_s < self._due_s:
            return None
        self._due_s = now_s + PERIOD_S
        return (_CODES_MARK + self._boot_id.to_bytes(8, 'big')
                + _INT_64 + _ms(now_s - self._began_s).to_bytes(8, 'big', signed=True)
                + pack(_ms(now_s - self._fleet_began_s)))

    def may_speak(self, now_s: float) -> bool:
        """Return whether this one has listened for long enough, and need not give way."""
        return now_s - self._began_s >= LISTEN_S and not self._verdict

    def check(self, now_s: float) -> None:
        """Raise ConfigError when this process has to end; GivesWay if it may come back."""
        if self._verdict and now_s - self._verdict_s >= _FAREWELL_S:
            raise (GivesWay if self._may_return else ConfigError)(self._verdict)

    def trouble(self, now_s: float) -> str:
        """Return what was met lately that ought not to be, '' if nothing was."""
        return self._trouble if now_s - self._trouble_s < _GONE_S else ''

    def speakers(self, now_s: float) -> frozenset:
        """Return the other coordinators of the cluster whose release knows of groups."""
        return frozenset(sender for sender, (group_id, heard_s) in self._peers.items()
                         if group_id != SILENT and now_s - heard_s < _GONE_S)

    def hears_group(self, now_s: float) -> bool:
        """Return whether a group that has been founded under this cluster's name is heard."""
        return any(group_id not in (SILENT, NO_GROUP) and now_s - heard_s < _GONE_S
                   for group_id, heard_s in self._peers.values())

    def hear(self, now_s: float, cluster_id: str, sender: str, word: bytes,
             group_id: int = SILENT) -> None:
        """
        Take in the presence of a coordinator of this site, this one's own included.

        group_id: what the envelope says of its group. Raises WireError for bytes that are none.
        """
        boot_id, age_s, fleet_age_s = _read(word)
        if boot_id == self._boot_id or self._verdict:
            return
        if cluster_id != self._cluster_id or not {SILENT, NO_GROUP} & {
                group_id, self.group_id} and group_id != self.group_id:
            self._meet_fleet(now_s, (cluster_id, group_id), sender, fleet_age_s)
        elif sender == self._node_id:
            self._meet_double(now_s, boot_id, age_s)
        else:
            self._peers[sender] = group_id, now_s
            self.outdated = (self.outdated - {sender} if boot_id >> _MARK_SHIFT == _MARK
                             else self.outdated | {sender})
            self.earlier = (self.earlier - {sender} if boot_id >> RANDOM_BITS == _BOTH_MARKS
                            else self.earlier | {sender})
            self.knows_ledger = {**self.knows_ledger, sender: word.startswith(_LEDGER_MARK)}
            self.knows_codes = {**self.knows_codes, sender: word.startswith(_CODES_MARK)}
            self.knows_binding = {**self.knows_binding, sender: (
                self.knows_codes[sender] and word.startswith(_INT_64, _AGE_AT))}
            self._fleet_began_s = min(self._fleet_began_s, now_s - fleet_age_s)

    def _meet_double(self, now_s, boot_id, age_s):
        """Note another process of this coordinator's id, and give way if that one is the older."""
        mine_s = now_s - self._began_s
        text = (f'two processes run as coordinator {self._node_id!r} of cluster '
                f'{self._cluster_id!r}: the other one has run for {age_s:.1f} s, this one for '
                f'{mine_s:.1f} s')
        if self._gives_way(now_s, boot_id, age_s - mine_s, boot_id > self._boot_id):
            self._verdict, self._verdict_s = (
                f'{text}, so this one exits. Give each coordinator a unique node_id from '
                '`voters`, or stop the other process'), now_s
            return
        self._note(now_s, f'{text}; the newer one exits. Give each a unique node_id')

    def _meet_fleet(self, now_s, other, sender, fleet_age_s):
        """
        Note a coordinator of another fleet, and give way if that fleet is the older one.

        other: its (cluster, group).
        """
        mine, mine_s = (self._cluster_id, self.group_id), now_s - self._fleet_began_s
        text = (f'two fleets on site_id {self._site_id!r}: coordinator {sender!r} of '
                f'{_named(*other)}, whose fleet has run for {fleet_age_s:.1f} s, and this one of '
                f'{_named(*mine)}, for {mine_s:.1f} s')
        remedy = ('Give one of them another site_id or ROS domain, or stop the other fleet first'
                  if other[0] != mine[0] else
                  'Choose the one to keep: docs/how_to/operate.md, "Split brain"')
        if self.may_speak(now_s) and self._gives_way(now_s, other, fleet_age_s - mine_s,
                                                     other < mine):
            self._verdict, self._verdict_s = f'{text}, so this one exits. {remedy}', now_s
            self._may_return = True
            return
        self._note(now_s, f'{text}; the newer one exits. {remedy}')

    def _gives_way(self, now_s, other, older_by_s, loses_ties):
        """Return whether this one gives way to another that is older by some seconds."""
        known_s = now_s - self._met_s.setdefault(other, now_s)
        if abs(older_by_s) > (_TIE_S if known_s < _NARROW_UNTIL_S else _WIDE_TIE_S):
            return older_by_s > 0.0
        return loses_ties and not _NARROW_UNTIL_S <= known_s < _BOTH_STAYED_S

    def _note(self, now_s, text):
        self._trouble, self._trouble_s = text, now_s


def _named(cluster_id, group_id):
    """Return a fleet's name in words, with its group where that is known."""
    group = '' if group_id in (SILENT, NO_GROUP) else f', group {group_id:x}'
    return f'cluster {cluster_id!r}{group}'


def _ms(seconds: float) -> int:
    return int(1000.0 * seconds)


def _read(word):
    """Return (boot id, age, age of the fleet [s]) of a presence; raises WireError."""
    values = unpack(word)
    if not (isinstance(values, tuple) and len(values) == 4 and values[0] == _VERSION
            and all(type(value) is int and 0 <= value < 1 << 62 for value in values)
            and max(values[2:]) < _AGE_MS_MAX):
        raise WireError(f'not a presence message of version {_VERSION}')
    return values[1], 1e-3 * values[2], 1e-3 * values[3]
