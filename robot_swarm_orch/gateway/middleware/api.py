# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How a route is declared: method and path, the role that it needs, and its parameters."""

from functools import wraps
from typing import Any, Awaitable, Callable

from fastapi import FastAPI, Path, Query, Response
from pydantic import BaseModel
from robot_swarm_orch.gateway.middleware.gate import Gate, GuardedRoute, needs

Handler = Callable[..., Awaitable[Any]]

_MARKS = (
    'conflicts',    # it may answer 404 and 409
    'may_be_gone',  # it may answer 404
    'file',         # its body is a file of any media type
    'static',       # it counts little towards the rate limit
    'unlimited')    # an emergency stop: neither its form nor a limit rejects it


class Api(FastAPI):
    """An application whose routes are all behind a gate."""

    def __init__(self, gate: Gate, lifespan: Any):
        """Start without routes."""
        super().__init__(openapi_url=None, docs_url=None, redoc_url=None, lifespan=lifespan,
                         redirect_slashes=False,
                         generate_unique_id_function=lambda route: route.name)
        self.router.route_class = GuardedRoute
        self.state.gate = gate

    def serve(self, request: str, role: str, tag: str = '',
              **more: Any) -> Callable[[Handler], Handler]:
        """
        Return the decorator of the handler for a request such as 'GET /robots'.

        The handler returns a Response, or a model, which its return annotation documents. Without
        a tag, the OpenAPI document leaves the route out. more: `_MARKS`, and FastAPI's options.
        """
        method, path = request.split(' ')
        marks = {f'x-{name.replace("_", "-")}': more.pop(name) for name in _MARKS if name in more}
        extra = needs(role, **marks, **more.pop('openapi_extra', {}))

        def add(handler: Handler) -> Handler:
            @wraps(handler)
            async def endpoint(**arguments: Any) -> Any:
                result = await handler(**arguments)
                if isinstance(result, BaseModel):  # FastAPI would validate it again
                    return Response(result.model_dump_json(), media_type='application/json')
                return result
            self.add_api_route(path, endpoint, methods=[method], tags=[tag],
                               include_in_schema=bool(tag), openapi_extra=extra, **more)
            return handler
        return add


def in_query(pattern: str, example: str, description: Any = None, default: Any = None) -> Any:
    """Return a text parameter of the query; with the default `...` it is required."""
    return Query(default, pattern=pattern, description=description, examples=[example])


def in_path(pattern: str, example: str, description: Any = None) -> Any:
    """Return a text parameter of the path."""
    return Path(pattern=pattern, description=description, examples=[example])
