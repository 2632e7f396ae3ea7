# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes with which an administrator manages local users, and these their own password."""

import asyncio
from dataclasses import replace
from typing import Annotated, Callable, Dict, List, Literal, Optional

from fastapi import Request
from fastapi.responses import Response
from pydantic import BaseModel, Field
from robot_swarm_orch.domain.audit import NoteTopic
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.login.authenticator import Authenticator
from robot_swarm_orch.gateway.login.users import (
    editing, hash_password, PASSWORD_MAX, PASSWORD_MIN, User)
from robot_swarm_orch.gateway.middleware.api import Api, in_path
from robot_swarm_orch.gateway.middleware.claims import NAME_PATTERN, NAME_RULE
from robot_swarm_orch.gateway.middleware.gate import address_of, Gate, what_of
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import examples, Given

Role = Literal['viewer', 'operator', 'admin']
Password = Annotated[str, Field(min_length=PASSWORD_MIN, max_length=PASSWORD_MAX)]
UserName = Annotated[str, in_path(f'^{NAME_PATTERN}$', 'ann', 'name of a local user')]
_Users = Dict[str, User]


class GivenUser(Given):
    """A new local user."""

    model_config = examples({'name': 'ann', 'role': 'operator', 'password': 'four random words'})

    name: str = Field(pattern=f'^{NAME_PATTERN}$', description=NAME_RULE)
    role: Role
    password: Password


class GivenUserChange(Given):
    """A new role, a new password, or both."""

    model_config = examples({'role': 'viewer'})

    role: Optional[Role] = None
    password: Optional[Password] = None


class GivenOwnPassword(Given):
    """Your present password, and a new one."""

    model_config = examples({'current_password': 'four random words',
                             'password': 'five other random words'})

    current_password: Annotated[str, Field(max_length=PASSWORD_MAX)]
    password: Password


class ToldUser(BaseModel):
    """A local user."""

    name: str
    role: str


class ToldUsers(BaseModel):
    """The local users of this gateway."""

    requires_login: bool = Field(description='false: this gateway has no users')
    users: List[ToldUser]


def add_user_routes(app: Api, gate: Gate, login: Optional[Authenticator]) -> None:
    """Add the routes to an application."""
    one_at_a_time = asyncio.Lock()  # hashing takes a core and 16 MiB

    async def change(request: Request, edit: Callable[[_Users], object], *notes: str) -> ToldUsers:
        if login is None:
            raise Problem('conflict', 'this gateway has no login: set its parameter `login`')
        try:
            async with one_at_a_time:
                await asyncio.to_thread(_store, login, edit)
        except Problem as problem:
            gate.note(request.state.caller, what_of(request), f'refused: {problem.detail}')
            raise
        for note in notes:
            gate.keep_note(request.state.caller, note, 'done')
        await login.reload()
        return await list_users()

    @app.serve('POST /me/password', 'viewer', 'admin', conflicts=True, status_code=204,
               response_class=Response)
    async def change_own_password(request: Request, given: GivenOwnPassword) -> Response:
        """Change your password, as a local user. This ends all your sessions: sign in again."""
        name = request.state.caller.subject
        known = login.users.get(name) if login else None
        if login is None or known is None:
            raise Problem('conflict', f'{name} is no local user, and has no password here')
        is_right = await login.passwords.matches(
            address_of(request), name, given.current_password, known.password_hash)

        def edit(users: _Users) -> None:
            # An administrator may have set another one during the check.
            if not is_right or name not in users or users[name].stamp != known.stamp:
                raise Problem('forbidden', 'the current password is wrong')
            users[name] = replace(users[name], password_hash=hash_password(given.password))
        await change(request, edit, NoteTopic.SET_PASSWORD(name=name))
        return Response(status_code=204)

    @app.serve('GET /admin/users', 'admin', 'admin')
    async def list_users() -> ToldUsers:
        """List the local users. Those of single sign-on are managed at their provider."""
        return ToldUsers(requires_login=login is not None, users=[
            ToldUser(name=name, role=user.role)
            for name, user in (login.users if login else {}).items()])

    @app.serve('POST /admin/users', 'admin', 'admin', conflicts=True)
    async def add_user(request: Request, given: GivenUser) -> ToldUsers:
        """Add a local user."""
        def edit(users: _Users) -> None:
            if given.name in users:
                raise Problem('conflict', f'there is already a user {given.name}')
            users[given.name] = User(given.role, hash_password(given.password))
        return await change(request, edit, NoteTopic.ADD_USER(name=given.name, role=given.role))

    @app.serve('PATCH /admin/users/{user}', 'admin', 'admin', conflicts=True)
    async def change_user(request: Request, user: UserName, given: GivenUserChange) -> ToldUsers:
        """Change the role or password of a user. A new password ends the user's sessions."""
        def edit(users: _Users) -> None:
            old = _take(users, user)
            users[user] = replace(old, role=given.role or old.role, password_hash=(
                hash_password(given.password) if given.password else old.password_hash))
        notes = [NoteTopic.SET_ROLE(name=user, role=given.role)] if given.role else []
        if given.password:
            notes.append(NoteTopic.SET_PASSWORD(name=user))
        return await change(request, edit, *notes)

    @app.serve('DELETE /admin/users/{user}', 'admin', 'admin', conflicts=True)
    async def remove_user(request: Request, user: UserName) -> ToldUsers:
        """Remove a user, which ends the user's sessions. The last administrator stays."""
        return await change(request, lambda users: _take(users, user),
                            NoteTopic.REMOVE_USER(name=user))


def _take(users: _Users, name: str) -> User:
    if name not in users:
        raise Problem('not-found', f'there is no user {name}')
    return users.pop(name)


def _has_admin(users: _Users) -> bool:
    return any(user.role == 'admin' for user in users.values())


def _store(login: Authenticator, edit: Callable[[_Users], object]) -> None:
    try:
        with editing(login.users_path) as users:
            had_admin = _has_admin(users)
            edit(users)
            if had_admin and not _has_admin(users):
                raise Problem('conflict', 'this is the last administrator: make another user an '
                              'administrator first')
    except ConfigError as error:
        raise Problem('conflict', str(error)) from error
