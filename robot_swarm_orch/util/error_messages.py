# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Context managers that add to an error where it occurred, or what could not be done."""

from contextlib import contextmanager
from typing import Iterator, Type

from robot_swarm_orch.errors import ConfigError


@contextmanager
def located(where: str) -> Iterator[None]:
    """Begin the message of a ConfigError with where it is, such as a file or an entry of it."""
    try:
        yield
    except ConfigError as error:
        error.args = (f'{where}: {error}' if where else str(error),)
        raise


@contextmanager
def explained(what: object, *caught: Type[Exception], kind: Type[Exception] = ConfigError,
              advice: str = '') -> Iterator[None]:
    """Turn the `caught` errors of a block into a `kind` that reads `what: error; advice`."""
    try:
        yield
    except caught as error:
        raise kind(f'{what}: {error}' + (f'; {advice}' if advice else '')) from error


@contextmanager
def file_errors(what: str, kind: Type[Exception] = ConfigError) -> Iterator[None]:
    """Turn an OSError into a `kind` that reads `what: No such file or directory`."""
    try:
        yield
    except OSError as error:
        raise kind(f'{what}: {error.strerror}') from error
