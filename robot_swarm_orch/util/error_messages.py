# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Context managers that turn a library's error into one that says what could not be done."""

from contextlib import contextmanager
from typing import Iterator, Type

from robot_swarm_orch.errors import ConfigError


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
