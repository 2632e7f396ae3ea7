# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Ends the validation of a large body once it has more errors than a response lists.

pydantic collects errors without releasing the interpreter lock. A megabyte can have hundreds of
thousands, which would delay an emergency stop by more than 0.1 s.
"""

from pydantic import ValidationError, ValidationInfo, ValidatorFunctionWrapHandler, WrapValidator
from robot_swarm_orch.gateway.problems import Problem

ERRORS_LISTED_MAX = 2000


class ErrorBudget:
    """The context of one validation."""

    def __init__(self) -> None:
        """Start without errors."""
        self._errors = 0

    def spend(self, error: ValidationError) -> None:
        """Count the errors of a value; raise Problem if there are too many by now."""
        self._errors += error.error_count()
        if self._errors > ERRORS_LISTED_MAX:
            raise Problem('invalid', f'the body has more than {ERRORS_LISTED_MAX} errors: send a '
                          'small part of it to have them listed') from None


def _counted(value: object, validate: ValidatorFunctionWrapHandler,
             info: ValidationInfo) -> object:
    try:
        return validate(value)
    except ValidationError as error:
        if isinstance(info.context, ErrorBudget):
            info.context.spend(error)
        raise


COUNTED = WrapValidator(_counted)
"""Annotates the items of a long list, whose errors are then counted against the budget."""
