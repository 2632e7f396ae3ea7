# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts the requests and responses of `PlanRecovery.srv`."""

from robot_swarm_orch import msg, srv
from robot_swarm_orch.domain.recovery import Incident, PlanRecovery, RecoveryPlan
from robot_swarm_orch.nodes.messages.layout import (
    AS_IS, Columns, each, layout, nested, ROBOT_OR_NONE, TEXT)

write_question, read_question = layout(PlanRecovery, srv.PlanRecovery.Request, robot=ROBOT_OR_NONE)

write_plan, read_plan = layout(
    RecoveryPlan, srv.PlanRecovery.Response, steps=each(TEXT), effects=each(AS_IS),
    warnings=each(AS_IS), problem=AS_IS, incidents=each(nested(
        Incident, msg.Incident, text=AS_IS, node=AS_IS,
        robot_choices=Columns({'robot_answers': each(AS_IS), 'robot_labels': each(AS_IS)}),
        load_choices=Columns({'load_answers': each(AS_IS), 'load_labels': each(AS_IS)}))))
