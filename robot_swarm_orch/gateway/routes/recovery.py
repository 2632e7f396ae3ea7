# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes of guided recovery: list the incidents, preview a plan, and carry it out."""

from typing import List, Literal, Optional

from fastapi import Request
from pydantic import BaseModel, Field
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.recovery import (
    Choices, Incident, KINDS, NEEDS_PLACE, PlanRecovery, RecoveryPlan)
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate, what_of
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.commands import operate, rejected, Robot, route, who
from robot_swarm_orch.gateway.schemas.given import examples, Given, Name
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import node_label
from robot_swarm_orch.util.spelling import composed

_EXAMPLE = {'robot_is': 'removed', 'load_is': 'moved', 'load_at': 'storage_01_1_01'}
_ADMINS_ONLY = ('On this site, only an administrator may take a robot out of the fleet or bring '
                'it back. Ask one to do it, or to allow it to operators by setting the gateway '
                'parameter recovery_role to operator.')


class GivenFindings(Given):
    """What a person has found on the floor. The incident lists the possible answers."""

    model_config = examples(_EXAMPLE)

    robot_is: Optional[Literal['moved', 'removed', 'unmoved']] = None
    robot_at: Optional[Name] = Field(None, description='with `moved`: a place or node')
    load_is: Optional[Literal['moved', 'on_robot', 'not_picked', 'delivered', 'gone', 'unload',
                              'done', 'not_done']] = None
    load_at: Optional[Name] = Field(None, description='with `moved` or `unload`: a place')

    def question(self, robot: str) -> PlanRecovery:
        """Return the question to the leader."""
        return PlanRecovery(robot, self.robot_is or '', composed(self.robot_at or ''),
                            self.load_is or '', composed(self.load_at or ''))


class GivenRecovery(GivenFindings):
    """The same findings as in the preview, and its confirmation."""

    model_config = examples({**_EXAMPLE, 'confirmation': '5f0c2a9be1d34c77'})

    confirmation: Name


class ToldChoice(BaseModel):
    """A possible answer."""

    answer: str
    label: str
    needs_place: bool


class ToldIncident(BaseModel):
    """A robot that cannot work until a person recovers it, or a stock difference."""

    robot: str = Field(description='the robot, or the id of the stock difference')
    kind: str = Field(description=f'one of {", ".join(KINDS)}')
    text: str
    needs_person: bool = Field(description='false: it was set aside, and holds up nothing')
    at: Optional[str] = Field(description='the place or node nearest to its last position')
    order_id: Optional[str]
    load_id: Optional[str] = Field(description='the load that may be on the robot, or is missing')
    robot_choices: List[ToldChoice] = Field(description='for `robot_is`; empty: leave it out')
    load_choices: List[ToldChoice] = Field(description='for `load_is`; empty: leave it out')


class ToldIncidents(BaseModel):
    """All robots and stock differences that need recovery."""

    incidents: List[ToldIncident]
    restriction: Optional[str] = Field(description='which recoveries the caller may not do')


class ToldRecovery(BaseModel):
    """The plan of a recovery."""

    incident: Optional[ToldIncident] = Field(description='null: the robot needs no recovery')
    steps: List[str] = Field(description='the operator commands, in their order')
    effects: List[str]
    warnings: List[str] = Field(description='what to check first')
    problem: Optional[str] = Field(description='why the caller cannot carry it out now')
    confirmation: Optional[str] = Field(description='null if there is a problem')


def _tell_choices(choices: Choices) -> List[ToldChoice]:
    return [ToldChoice(answer=answer, label=label, needs_place=answer in NEEDS_PLACE)
            for answer, label in choices]


def _tell_incident(one: Incident, site: Site) -> ToldIncident:
    return ToldIncident(
        robot=one.robot, kind=one.kind, text=one.text, needs_person=one.needs_person,
        at=node_label(site, one.node) if one.node >= 0 else None, order_id=one.order_id or None,
        load_id=one.load_id or None, robot_choices=_tell_choices(one.robot_choices),
        load_choices=_tell_choices(one.load_choices))


def _tell_plan(plan: RecoveryPlan, site: Site, problem: Optional[str] = None) -> ToldRecovery:
    return ToldRecovery(
        incident=_tell_incident(plan.incidents[0], site) if plan.incidents else None,
        steps=list(plan.steps), effects=list(plan.effects), warnings=list(plan.warnings),
        problem=problem, confirmation=None if problem else plan.confirmation)


def add_recovery_routes(app: Api, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    def restriction(request: Request) -> Optional[str]:
        caller = request.state.caller
        if not caller.may('operator'):
            return 'Your role may only look. Ask an operator or administrator to recover a robot.'
        return None if caller.may(gate.config.recovery_role) else _ADMINS_ONLY

    def why_forbidden(request: Request, plan: RecoveryPlan) -> Optional[str]:
        roles = {DESCRIPTORS[step].role if step in DESCRIPTORS else 'admin' for step in plan.steps}
        return None if all(map(request.state.caller.may, roles)) else restriction(request)

    async def ask(question: PlanRecovery) -> RecoveryPlan:
        names.seen()
        return await gate.port.ask(question)

    @app.serve('GET /incidents', 'viewer', 'sights')
    async def list_incidents(request: Request) -> ToldIncidents:
        """List the robots and stock differences that need recovery, with their questions."""
        return ToldIncidents(restriction=restriction(request), incidents=[
            _tell_incident(one, names.site) for one in (await ask(PlanRecovery())).incidents])

    @app.serve('POST /robots/{robot}/recover/preview', 'operator', 'acts')
    async def preview_recovery(request: Request, robot: Robot,
                               given: GivenFindings) -> ToldRecovery:
        """Preview the recovery of a robot. This changes nothing."""
        plan = await ask(given.question(robot))
        return _tell_plan(plan, names.site, plan.problem or why_forbidden(request, plan))

    @route(app, 'recover', '/robots/{robot}/recover', response_model=ToldRecovery)
    async def recover_robot(request: Request, robot: Robot, given: GivenRecovery) -> ToldRecovery:
        """
        Carry out a previewed recovery.

        All steps take effect together. A confirmation works once, and only while the situation is
        as previewed; otherwise the answer is 409 and nothing changes, so a retry is safe. The
        steps `clear` and `enrol` need the gateway's recovery_role.
        """
        question, caller = given.question(robot), request.state.caller
        plan = await ask(question)
        if plan.confirmation != given.confirmation:
            raise rejected(gate, request, OrderReason.RECOVERY_OUTDATED(robot=robot))
        if why_not := why_forbidden(request, plan):
            gate.note(caller, what_of(request), 'refused: needs the role admin')
            raise Problem('forbidden', why_not)
        if 'clear' in plan.steps:
            gate.use_once(caller)
        await operate(gate, request, question.confirmed(given.confirmation, who(request)))
        return _tell_plan(plan, names.site)
