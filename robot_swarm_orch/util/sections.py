# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Typed access to one mapping of a YAML file, with errors that say where it is."""

from dataclasses import fields, replace
from typing import Collection, ContextManager, Dict, List, Optional, Tuple, TYPE_CHECKING, TypeVar

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.spelling import composed, did_you_mean

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

Config = TypeVar('Config', bound='DataclassInstance')

TIME_MAX_S = 604_800.0
ITEMS_MAX = 10_000
_LISTED_MAX = 12
_SHOWN_MAX = 60


def shown(value: Json) -> str:
    """Return a value for a message, shortened."""
    text = 'empty' if value is None else repr(value)
    return text if len(text) <= _SHOWN_MAX else text[:_SHOWN_MAX] + '...'


def suggestion(word: str, known: Collection[str]) -> str:
    """Return the end of a message: similar names, or else the valid ones."""
    names = list(known)
    listed = ', '.join(names[:_LISTED_MAX]) + (', ...' if len(names) > _LISTED_MAX else '')
    return did_you_mean(word[:_SHOWN_MAX], names) or (
        f': use one of {listed}' if names else ': there is none')


def parameter_names(config: 'DataclassInstance', without: Collection[str] = ()) -> List[str]:
    """Return the fields of a configuration."""
    return [item.name for item in fields(config) if item.name not in without]


class Section:
    """A mapping whose keys were checked; its methods raise ConfigError."""

    def __init__(self, value: Json, where: str, keys: Optional[Collection[str]]):
        """Check a value; where: its position, such as `orders, item 2`. keys: None allows any."""
        self.where = where
        if not isinstance(value, dict):
            raise self.error(f'expected a mapping of keys to values, but it is {shown(value)}')
        self.values: Dict[str, Json] = value
        for key in value:
            if keys is not None and key not in keys:
                raise self.error(f'unknown key {shown(key)}{suggestion(str(key), keys)}')

    def __contains__(self, key: str) -> bool:
        """Return whether a key is given."""
        return key in self.values

    def error(self, text: str) -> ConfigError:
        """Return an error about this mapping."""
        return ConfigError(f'{self.where}: {text}' if self.where else text)

    def locating(self) -> ContextManager[None]:
        """Add the position of this mapping to errors of other code."""
        return located(self.where)

    def _wrong(self, key: str, expected: str) -> ConfigError:
        found = shown(self.values[key]) if key in self else 'missing'
        return self.error(f'{key} is {found}: it must be {expected}')

    def _inside(self, key: str) -> str:
        return f'{self.where}, {key}' if self.where else key

    def one_of(self, keys: Collection[str]) -> str:
        """Return which of some alternative keys is given."""
        given = [key for key in keys if key in self]
        if len(given) > 1:
            raise self.error(f'{" and ".join(given)} cannot be combined: give each its own item')
        if not given:
            raise self.error(f'it needs one of the keys {", ".join(keys)}')
        return given[0]

    def number(self, key: str, default: float, low: float = 0.0,
               high: float = TIME_MAX_S) -> float:
        """Return a number within a range."""
        value = self.values.get(key, default)
        if type(value) not in (int, float) or not low <= value <= high:
            raise self._wrong(key, f'a number from {low:g} to {high:g}')
        return float(value)

    def moment(self, key: str, duration_s: float) -> float:
        """Return a time within the run, 0 if it is not given."""
        time_s = self.number(key, 0.0)
        if time_s > duration_s:
            raise self.error(f'{key} is {time_s:g}, after the end of the run: raise duration_s, '
                             f'which is {duration_s:g}')
        return time_s

    def integer(self, key: str, default: Optional[int], low: int, high: int) -> int:
        """Return a whole number within a range; without a default it must be given."""
        value = self.values.get(key, default)
        if type(value) is not int or not low <= value <= high:
            raise self._wrong(key, f'a whole number from {low} to {high}')
        return value

    def flag(self, key: str) -> bool:
        """Return a boolean, False if it is not given."""
        value = self.values.get(key, False)
        if not isinstance(value, bool):
            raise self._wrong(key, 'true or false')
        return value

    def text(self, key: str, default: Optional[str] = None) -> str:
        """Return a text that is not empty, unless it has a default."""
        value = self.values.get(key, default)
        if not isinstance(value, str) or default is None and not composed(value):
            raise self._wrong(key, 'a name or text')
        return composed(value)

    def texts(self, key: str) -> Tuple[str, ...]:
        """Return a list of texts; a single one needs no brackets."""
        value = self.values.get(key, [])
        items = value if isinstance(value, list) else [value]
        if len(items) > ITEMS_MAX or not all(isinstance(item, str) for item in items):
            raise self._wrong(key, f'a name or a list of at most {ITEMS_MAX} names')
        return tuple(map(composed, items))

    def name(self, key: str, known: Collection[str], what: str) -> str:
        """Return one of some names; what: their kind, such as `robot`."""
        return self.known(self.text(key), known, what)

    def known(self, name: str, known: Collection[str], what: str) -> str:
        """Return a name if it is one of some."""
        if name not in known:
            raise self.error(f'unknown {what} {shown(name)}{suggestion(name, known)}')
        return name

    def section(self, key: str, keys: Optional[Collection[str]]) -> 'Section':
        """Return a nested mapping, empty if it is not given."""
        value = self.values.get(key)
        return Section({} if value is None else value, self._inside(key), keys)

    def items(self, key: str, keys: Optional[Collection[str]]) -> List['Section']:
        """Return a list of mappings, empty if it is not given."""
        value = [] if self.values.get(key) is None else self.values[key]
        if not isinstance(value, list):
            raise self._wrong(key, 'a list, with a dash before each item')
        if len(value) > ITEMS_MAX:
            raise self.error(f'{key} has {len(value)} items, more than {ITEMS_MAX}: split the '
                             'file')
        return [Section(item, f'{self._inside(key)}, item {number}', keys)
                for number, item in enumerate(value, 1)]

    def applied_to(self, config: Config, **parsed: Json) -> Config:
        """Return a configuration with the fields that are given here; parsed: by the caller."""
        changes = {name: self._like(name, getattr(config, name))
                   for name in parameter_names(config, parsed) if name in self}
        with self.locating():
            return replace(config, **changes, **parsed)

    def _like(self, key: str, default: object) -> Json:
        """Return a value of the same type as a default; the configuration checks its range."""
        if isinstance(default, bool):
            return self.flag(key)
        if isinstance(default, tuple):
            return self.texts(key)
        if isinstance(default, str):
            return self.text(key, None if default else '')
        value, is_whole = self.values[key], isinstance(default, int)
        if type(value) not in ((int,) if is_whole else (int, float)) or abs(value) > 1e15:
            raise self._wrong(key, 'a whole number' if is_whole else 'a number without a unit')
        return value if is_whole else float(value)
