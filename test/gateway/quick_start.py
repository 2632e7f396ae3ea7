# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Makes a gateway cheaper to build, for the hundreds of tests that each call a few of its routes.

A real gateway prepares everything before it serves, so that no request waits. The tests over DDS
and in the browser build theirs that way.
"""

from contextlib import contextmanager, suppress
from functools import cached_property, lru_cache, partial
from typing import Any, Iterator
import warnings

from pydantic import TypeAdapter
import pytest
from robot_swarm_orch.gateway.routes import web_ui

_load_page_once = lru_cache(web_ui.load_page)


class _LazyAdapter:
    """A TypeAdapter that compiles its validator when it is first used."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        self._build = partial(TypeAdapter, *arguments, **options)

    @cached_property
    def _adapter(self) -> Any:
        with warnings.catch_warnings():
            warnings.simplefilter('ignore', UserWarning)  # unused aliases; FastAPI does the same
            return self._build()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._adapter, name)


@contextmanager
def quick_start() -> Iterator[None]:
    """Let gateways built in this block share the compressed web UI and compile validators late."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(web_ui, 'load_page', _load_page_once)
        with suppress(ImportError, AttributeError):  # other versions of FastAPI only take longer
            patch.setattr('fastapi._compat.v2.TypeAdapter', _LazyAdapter)
        yield
