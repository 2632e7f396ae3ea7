# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
That an heir has moved up no further than the owner has left, proved at any size by an SMT solver.

Of one node, for any number of robots and words, written as in `authority_proof.py`. From there it
takes for granted that who holds a node owns it, that a boot frees nothing before it has joined,
and hears no grant from before its start. A body that blocks the node is an owner that stands.
"""

from dataclasses import make_dataclass, replace

import pytest

z3 = pytest.importorskip('z3', reason='z3-solver is not installed')
from authority_proof import BOOL, INT, put, R, Robot  # noqa: E402,I100
from smt import verdict  # noqa: E402

pytestmark = pytest.mark.tier('commit')

REAL = z3.RealSort()
Q, E, D = z3.Int('Q'), z3.Int('E'), z3.Real('D')
SHAPES = {
    # The log; entry: the one that named the heir, 0 without one.
    'index': (INT,), 'entry': (INT,), 'owner': (Robot,), 'heir': (Robot,), 'last': (Robot, INT),
    # A robot as heir: wseq counts reports that lack the node or decline; how far it has moved up.
    'seq': (Robot, INT), 'wseq': (Robot, INT), 'heir_by': (Robot, INT), 'up': (Robot, REAL),
    # A robot as owner: its `Vows`, and how far it has left.
    'joined': (Robot, BOOL), 'as_of': (Robot, INT), 'followed': (Robot, INT),
    'bound': (Robot, BOOL), 'out': (Robot, REAL),
    # Words: such reports; grants to heirs by ack_seq, and to owners by index; vows.
    'lacks': (Robot, INT, BOOL), 'names': (Robot, INT, INT, BOOL),
    'tells': (Robot, INT, INT, BOOL), 'vowed': (INT, REAL, BOOL),
}
S = make_dataclass('State', SHAPES, frozen=True)(**{
    name: z3.Function(name, *shape) if len(shape) > 1 else z3.Const(name, *shape)
    for name, shape in SHAPES.items()})
imp, both, either, no = z3.Implies, z3.And, z3.Or, z3.Not


def invariant(s):
    r, q, e, d = z3.Const('r', Robot), z3.Int('q'), z3.Int('e'), z3.Real('d')

    def is_true(entry):
        return either(s.owner == r, both(s.entry == entry, s.heir == r))
    return [z3.ForAll([r, q, e, d], claim) for claim in (
        both(0 <= s.entry, s.entry <= s.index, s.wseq(r) <= s.seq(r)),
        imp(s.heir_by(r) > 0, both(is_true(s.heir_by(r)), s.wseq(r) <= s.last(r))),
        imp(s.names(r, q, e), both(e > 0, q <= s.last(r), imp(q > s.wseq(r), is_true(e)))),
        imp(s.lacks(r, q), q <= s.wseq(r)),
        imp(s.tells(r, q, e), both(e <= q, q <= s.index, imp(
            s.entry > 0, (e == s.entry) == both(r == s.owner, q >= s.entry)))),
        both(s.followed(r) <= s.as_of(r), s.as_of(r) <= s.index,
             imp(both(s.entry > 0, s.followed(r) == s.entry), r == s.owner)),
        imp(s.vowed(e, d), both(0 < e, e <= s.index, imp(e == s.entry, both(
            s.out(s.owner) >= d, s.as_of(s.owner) >= e,
            imp(s.joined(s.owner), both(s.bound(s.owner), s.followed(s.owner) == e)))))),
        imp(s.up(r) > 0, both(s.heir_by(r) > 0,
                              either(r == s.owner, s.vowed(s.heir_by(r), s.up(r))))))]


def mine(**values):
    """Return the state with other values for the robot R."""
    return replace(S, **{name: put(getattr(S, name), R, value) for name, value in values.items()})


NEXT = S.seq(R) + 1
IS_NEWS = {'it was sent': S.lacks(R, Q), 'it is news': Q > S.last(R)}
IS_TOLD = {'it was told': S.tells(R, Q, E), 'it is the newest': Q >= S.as_of(R)}

# Each step: its rules by name, and the state after it.
STEPS = {
    'report': ({}, mine(seq=NEXT)),
    'report without it': ({'it is no heir': S.heir_by(R) == 0}, replace(
        mine(seq=NEXT, wseq=NEXT), lacks=put(S.lacks, R, NEXT, True))),
    'apply a row': ({'it is news': Q > S.last(R)}, replace(mine(last=Q), index=S.index + 1)),
    'name an heir': ({'there is none': S.entry == 0},
                     replace(S, index=S.index + 1, entry=S.index + 1, heir=R)),
    'renounce': ({**IS_NEWS, 'it is the heir': S.heir == R},
                 replace(mine(last=Q), entry=z3.IntVal(0))),
    'pass on': ({**IS_NEWS, 'it is the owner': S.owner == R,
                 'to the heir': imp(S.entry > 0, z3.Const('next', Robot) == S.heir)},
                replace(mine(last=Q), entry=z3.IntVal(0), owner=z3.Const('next', Robot))),
    'tell the heir': ({'it is the heir': both(S.entry > 0, S.heir == R)},
                      replace(S, names=put(S.names, R, S.last(R), S.entry, True))),
    'tell anybody': ({}, replace(S, tells=put(
        S.tells, R, S.index, z3.If(S.owner == R, S.entry, 0), True))),
    'accept': ({'it was told': S.names(R, Q, E), 'it is new': Q > S.wseq(R)}, mine(heir_by=E)),
    'move up': ({'it was vowed': S.vowed(E, D), 'to this heir': E == S.heir_by(R)}, mine(up=D)),
    'go back': ({}, mine(up=0)),
    'drop': ({'it is back': S.up(R) == 0}, mine(heir_by=0)),
    'hear': (IS_TOLD, mine(as_of=Q, followed=E, bound=both(S.bound(R), S.followed(R) == E))),
    'vow': ({'it has an heir': S.followed(R) > 0, 'it is so far': D <= S.out(R)},
            replace(mine(bound=True), vowed=put(S.vowed, S.followed(R), D, True))),
    'drive': ({'it has joined': S.joined(R), 'on, if bound': imp(S.bound(R), D >= S.out(R))},
              mine(out=D)),
    'start anew': ({}, mine(joined=False, bound=False, followed=0, as_of=S.index)),
    'join': (IS_TOLD, mine(joined=True, as_of=Q, followed=E, bound=E > 0)),
}


def verdicts(name, without=''):
    """Yield for each claim whether it may be false after a step."""
    rules, after = STEPS[name]
    given = (*invariant(S), *(rule for key, rule in rules.items() if key != without))
    return (verdict(*given, no(claim)) for claim in invariant(after))


@pytest.mark.parametrize('name', STEPS)
def test_the_invariant_allows_the_step_and_is_kept_by_it(name):
    assert verdict(*invariant(S), *STEPS[name][0].values()) == 'sat'
    assert set(verdicts(name)) == {'unsat'}


@pytest.mark.parametrize('name, rule', [(name, rule) for name in STEPS for rule in STEPS[name][0]])
def test_the_invariant_breaks_by_a_step_that_does_not_ask_whether(name, rule):
    assert 'sat' in verdicts(name, rule)


def first_state():
    nothing = {BOOL: z3.BoolVal(False), INT: z3.IntVal(0), REAL: z3.RealVal(0)}
    return replace(S, index=nothing[INT], entry=nothing[INT], **{
        name: lambda *_, value=nothing[shape[-1]]: value
        for name, shape in SHAPES.items() if len(shape) > 1})


def test_the_invariant_holds_before_anything_was_said():
    assert verdict(no(both(invariant(first_state())))) == 'unsat'


def test_the_invariant_allows_an_heir_that_has_moved_up():
    s, one = first_state(), z3.IntVal(1)
    s = replace(s, index=one, entry=one, heir=R, heir_by=put(s.heir_by, R, 1), up=put(s.up, R, 1),
                as_of=lambda _: one, out=lambda _: one, vowed=put(s.vowed, 1, 1, True))
    assert verdict(R != s.owner, no(both(invariant(s)))) == 'unsat'


def test_the_invariant_means_that_only_the_heir_moves_up_and_no_further_than_the_owner_has_left():
    has_moved_up = (*invariant(S), S.up(R) > 0, R != S.owner)
    assert verdict(*has_moved_up, either(R != S.heir, S.up(R) > S.out(S.owner))) == 'unsat'
