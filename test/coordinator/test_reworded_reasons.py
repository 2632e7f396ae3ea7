# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""With every reason reworded, a fleet makes the same decisions, and 0.3.0 can follow its log."""

from functools import partial
from pathlib import Path

from earlier_code import release_of
import pytest
from reason_checks import reword_all
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.order_reasons import OrderReason, ReleasedSentence
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.domain.released_sentences import ReleasedClause, ReleasedReason
from robot_swarm_orch.raft import NORMAL
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.verification.random_operator.trial import record
from robot_swarm_orch.util.codec import unpack

pytestmark = pytest.mark.tier('commit')

EXAMPLES = Path(__file__).resolve().parents[2] / 'examples' / 'scenarios'
RING = {'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [9, 0], 'e': [9, 3], 'f': [6, 3],
        'g': [3, 3], 'h': [0, 3]}
RESCUE = {
    'site': {'name': 'ring', 'nodes': {**RING, 'p': [0, -3], 'q': [-3, 3]},
             'edges': [*([*pair, 'oneway'] for pair in zip('abcdefgh', 'bcdefgha')),
                       ['a', 'p'], ['h', 'q']],
             'places': {'rack': ['storage', 'b'], 'bin': ['storage', 'c'],
                        'dock': ['station', 'g'], 'park_1': ['parking', 'p'],
                        'park_2': ['parking', 'q']}},
    'robots': {'r001': {'at': 'park_1'}, 'r002': {'at': 'park_2'}},
    'duration_s': 150, 'step_s': 0.1,
    'orders': [{'order_id': 'first', 'kind': 'move', 'pick': 'rack', 'drop': 'dock',
                'load_id': 'P1', 'robot': 'r001'},
               {'order_id': 'second', 'kind': 'go', 'drop': 'rack', 'after': ['first'],
                'at_s': 36}],
    'events': [{'at_s': 19, 'kill': 'r001'},
               {'at_s': 30, 'strand': {'robot': 'r001', 'place': 'bin'}},
               {'at_s': 33, 'clear': 'r001'}]}


def scenario(source):
    return run_scenario(load_scenario(source))


RUNS = {'rescue': partial(scenario, RESCUE),
        'dispenser': partial(scenario, EXAMPLES / 'stuck_dispenser.yaml'),
        'misplaced': partial(scenario, EXAMPLES / 'misplaced_pallet.yaml'),
        'operator': partial(record, 2, storage=True)}


@pytest.fixture(scope='module')
def old(tmp_path_factory):
    return release_of('b482f904', tmp_path_factory.mktemp('b482f904'), codec='util.codec',
                      state='coordinator.state.fleet_state', reasons='domain.order_reasons')


def log_of(run):
    """Return the entries that a run commits."""
    entries, apply = {}, Replica._apply

    def noting(replica, now_s, entry):
        entries[entry.index] = entry
        apply(replica, now_s, entry)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Replica, '_apply', noting)
        run()
    return list(entries.values())


def digests(entries, state, decode=unpack):
    """Return the digest of a state after each entry."""
    found = []
    for entry in entries:
        if entry.kind == NORMAL:
            state.apply(entry.index, decode(entry.data))
        else:
            state.skip(entry.index)
        found.append(state.digest())
    return found


def reasons_in(entries):
    return [value for entry in entries if entry.kind == NORMAL
            for event in unpack(entry.data).events
            if (value := getattr(event, 'reason', None) or getattr(event, 'why', None))]


@pytest.mark.tier('rotation', but='rescue')
@pytest.mark.parametrize('name', RUNS)
def test_rewording_changes_no_byte_of_the_log_or_state(monkeypatch, name):
    entries = log_of(RUNS[name])
    before, reasons = digests(entries, FleetState()), reasons_in(entries)
    coded = [reason for reason in reasons if as_reason(reason).code in OrderReason.codes()]
    assert coded and not any(isinstance(part, ReleasedSentence)
                             for reason in coded for part in reason.parts())
    reword_all(monkeypatch)
    assert log_of(RUNS[name]) == entries
    assert digests(entries, FleetState()) == before
    assert reasons_in(entries) != reasons


@pytest.mark.tier('rotation', but='operator')
@pytest.mark.parametrize('name', RUNS)
def test_a_member_of_0_3_0_reaches_the_same_state_after_every_entry(monkeypatch, old, name):
    monkeypatch.setattr(Leader, 'may_store_codes', property(lambda _: False, lambda *_: None),
                        raising=False)
    reword_all(monkeypatch)
    entries = log_of(RUNS[name])
    assert reasons_in(entries)
    assert digests(entries, FleetState()) == digests(entries, old.state.FleetState(),
                                                     old.codec.unpack)


def test_an_order_after_a_rescued_one_is_done_however_the_rescue_is_worded(monkeypatch):
    reword_all(monkeypatch)
    assert {order.order_id: order.state for order in scenario(RESCUE).orders}['second'] == 'DONE'


def test_the_frozen_sentences_are_those_of_0_3_0(old):
    def rows(*tables):
        return [(code.name, code.text, code.one, code.templates,
                 {name: [one.name for one in among] for name, among in code.nested.items()})
                for table in tables for code in table.codes()
                if code.name != 'worked_on_before']  # only a restored log can have it
    assert rows(ReleasedReason, ReleasedClause) == rows(old.reasons.OrderReason,
                                                        old.reasons.Clause)
