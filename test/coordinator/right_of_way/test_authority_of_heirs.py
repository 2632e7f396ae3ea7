# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""No two bodies meet where one moves up behind the other; with any rule left out they do."""

from authority_model import search
from authority_rules import Budget
import pytest
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.edge.reservation.clearance_guarantees import ClearanceGuarantees
from succession_model import Model, Parts

pytestmark = pytest.mark.tier('commit')

SEARCHES = {
    'the heir changes its mind': (Budget(0), Budget(3)),
    'the owner wants its node again': (Budget(2), Budget(1)),
    'both speak': (Budget(1), Budget(2)),
    'the owner starts anew': (Budget(1, boots=1), Budget(1)),
    'the heir starts anew': (Budget(0), Budget(2, boots=1)),
    'both start anew': (Budget(0, boots=1), Budget(1, boots=1)),
    'both are cleared away': (Budget(1, clears=1), Budget(1, clears=1)),
}
MIND, AGAIN, BOTH, OWNER_BOOTS, HEIR_BOOTS, _, CLEARED = SEARCHES.values()


class PassesNothingOn(Keeper):

    def _pass_on(self, node):
        pass


class PassesOnWhatABodyBlocks(Keeper):

    def _pass_on(self, node):
        if node in self.heirs:
            self.blocked.pop(node, None)
        super()._pass_on(node)


class LetsOldReportsDecline(Keeper):

    def name_heirs(self, entry, counted, heirs, declining):
        super().name_heirs(entry, declining, (), declining)
        super().name_heirs(entry, counted, heirs, ())


class ForgetsHeirsInSnapshots(Keeper):

    def to_plain(self):
        return super().to_plain()[:9]


class ForgetsHeirsThatStartAnew(Keeper):

    def register_boot(self, name, boot_id):
        self._renounce(self.numbers[name], ())
        return super().register_boot(name, boot_id)


class ForgetsClearedHeirs(Keeper):

    def clear(self, name, occupied):
        super().clear(name, occupied)
        self._renounce(self.numbers[name], ())


class EnrolsBeforeAnHeir(Keeper):

    def enrol(self, name, node):
        heirs, self.heirs = self.heirs, {} if node in self.blocked else self.heirs
        awaited, self.awaited = self.awaited, self.awaited if self.heirs else {}
        super().enrol(name, node)
        self.heirs, self.awaited = heirs, awaited


class ForgetsThatItDeclined(AuthorityBook):

    def hear(self, grant, inside=False):
        self.declined = 0
        return super().hear(grant, inside)


class ForgetsThatItWantedNothing(AuthorityBook):

    def wseq(self, node):
        return 0


class DeclinesWhereItIs(AuthorityBook):
    follows = property(lambda self: self.is_willing)


class WantsOtherNodesWhereItIs(AuthorityBook):

    def want(self, nodes):
        self.wanted = tuple(node for node in nodes if node not in self.held)


class JoinsAsNoHeir(AuthorityBook):

    def _join(self, grant, inside):
        heard, self.heir_of = super()._join(grant, inside), {}
        return heard


class TrustsVowsToEarlierHeirs(AuthorityBook):

    def is_meant(self, vow):
        return vow.node in self.heir_of


class IsFreeOnceItHasLetGo(AuthorityBook):

    def drop(self, left=(), stoppable=()):
        super().drop(left, stoppable)
        self.vows.bound.clear()


class IsSetFreeByOldGrants(ClearanceGuarantees):

    def hear(self, grant):
        self.as_of = 0
        super().hear(grant)


class JoinsUnbound(ClearanceGuarantees):
    join = ClearanceGuarantees.hear


MUTANTS = {
    PassesNothingOn: BOTH, PassesOnWhatABodyBlocks: CLEARED, LetsOldReportsDecline: BOTH,
    ForgetsHeirsInSnapshots: BOTH, ForgetsHeirsThatStartAnew: HEIR_BOOTS,
    ForgetsClearedHeirs: CLEARED, EnrolsBeforeAnHeir: CLEARED, ForgetsThatItDeclined: BOTH,
    ForgetsThatItWantedNothing: MIND, DeclinesWhereItIs: BOTH, WantsOtherNodesWhereItIs: BOTH,
    JoinsAsNoHeir: HEIR_BOOTS, TrustsVowsToEarlierHeirs: MIND, IsFreeOnceItHasLetGo: AGAIN,
    IsSetFreeByOldGrants: BOTH, JoinsUnbound: OWNER_BOOTS,
}


@pytest.mark.parametrize('name', SEARCHES)
def test_two_bodies_share_a_node_and_never_meet_when(name):
    model, shared = Model(Parts(), SEARCHES[name]), set()
    found = search(model, look=lambda state: shared.add(
        all(model.robots.values[robot].body for robot in state.robots)))
    assert not found.trace, '\n'.join(found.trace)
    assert True in shared


@pytest.mark.parametrize('mutant', MUTANTS, ids=lambda mutant: mutant.__name__)
def test_two_bodies_meet_by_code_that(mutant):
    parts = Parts(*(mutant if issubclass(mutant, part) else part for part in Parts()))
    assert search(Model(parts, MUTANTS[mutant])).trace
