# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Ask the SMT solver so that its answer depends neither on earlier tests nor on the clock."""

import z3

# Z3's own count of work for each attempt, about a million to a second.
BUDGETS = [int(200_000 * 1.3 ** attempt) for attempt in range(16)]


def verdict(*facts):
    """
    Return whether the facts contradict each other (unsat) or not (sat), or else 'unknown'.

    A search with quantifiers either ends soon or wanders off, so it is restarted with other seeds.
    Its path also follows the numbers of its terms, which depend on all that a context has held,
    so each attempt has a context of its own.
    """
    query = z3.Solver()
    query.add(*facts)
    for seed, budget in enumerate(BUDGETS):
        solver = z3.Solver(ctx=z3.Context())
        solver.set(random_seed=seed, rlimit=budget)
        solver.from_string(query.sexpr())
        answer = str(solver.check())
        if answer != 'unknown':
            return answer
    return 'unknown'
