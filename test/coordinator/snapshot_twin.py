# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that a replica restored from a snapshot behaves exactly like one that applied the log.

Before an entry is applied, a twin is restored from a snapshot. Both must be equal in every
attribute, derived indexes included, and again after both have applied the entry. An attribute that
is added to the state is compared without being named here.
"""

from weakref import WeakKeyDictionary

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.util.codec import pack

APPLY = FleetState.apply

SMALL = 150
"""Orders and robots up to which every entry is checked; a check takes time in their number."""

_NOT_STATE = ('counters', '_frozen')  # metrics of one process, and a snapshot in progress
# These keep values that nothing reads, or lay equal contents out differently.
_BY_CONTENTS = ('ended', 'alarms')

_history = WeakKeyDictionary()  # state -> hash of its first snapshot and all entries since
_checked = set()  # such hashes: many tests begin with the same entries


def contents(state):
    """Return {path: value} of all that a state holds."""
    found = {}
    for name, value in vars(state).items():
        if name in _NOT_STATE or callable(value):
            continue
        if name in _BY_CONTENTS:
            found[name] = value.to_plain()
        elif value is None or isinstance(value, (int, dict, set)):
            found[name] = value
        else:
            found.update((f'{name}.{member}', getattr(value, member))
                         for member in getattr(value, '__slots__', None) or vars(value))
    found['sequences'] = list(state.waiting), list(state.robots), list(state.ties.ended)
    found['ties.are_used'] |= state.versions.now is not None  # then the format is the same
    del found['slots._changed']  # work in progress of one entry
    return found


def assert_equal(state, twin, when):
    """Fail with the attributes in which two states differ."""
    own, restored = contents(state), contents(twin)
    assert own == restored, f'{when}, applied and restored differ: ' + repr(
        {path: (value, restored[path]) for path, value in own.items() if value != restored[path]})


def apply_with_twin(state, index, batch):
    """Do what `FleetState.apply` does, and check it; a large state only now and then."""
    size = len(state.live) + len(state.ended) + len(state.robots)
    history = _history[state] = hash((_history.get(state) or state.snapshot(), pack(batch)))
    if history in _checked or size > SMALL and index % size:
        return APPLY(state, index, batch)
    twin = FleetState.restore(state.snapshot())
    assert_equal(state, twin, f'before entry {index}')
    effects = APPLY(state, index, batch)
    assert APPLY(twin, index, batch) == effects, f'the effects of {batch} differ'
    assert_equal(state, twin, f'after {batch}')
    _checked.add(history)
    return effects
