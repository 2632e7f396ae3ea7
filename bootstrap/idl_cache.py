# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
Run a custom command of the message build, with a cache of parsed IDL files.

    python idl_cache.py CACHE_FOLDER COMMAND [ARGUMENT ...]

Each of the ten rosidl generators parses every IDL file again, which is most of its run time.
CMakeLists.txt starts them through this launcher, so a file is parsed once for as long as its text
and the parser stay the same. Likewise, a generator scans each template once, not once for each
message. Other commands run unchanged.
"""

import fcntl
import functools
import gc
import hashlib
import os
from pathlib import Path
import pickle
import runpy
import sys
from typing import Any, Callable, List


def cached(parse: Callable[..., Any], folder: Path, version: bytes) -> Callable[..., Any]:
    """Return `parse` with its results kept in `folder`, keyed by the text and `version`."""
    def parse_once(text: str, png_file: Any = None) -> Any:
        if png_file:
            return parse(text, png_file=png_file)
        folder.mkdir(parents=True, exist_ok=True)
        with open(folder / hashlib.sha256(version + text.encode()).hexdigest(), 'a+b') as entry:
            fcntl.flock(entry, fcntl.LOCK_EX)  # generators run in parallel
            entry.seek(0)
            try:
                return pickle.load(entry)
            except (EOFError, pickle.UnpicklingError):  # new, or from an interrupted build
                content = parse(text)
            entry.truncate(0)
            entry.write(pickle.dumps(content))
            return content
    return parse_once


def cache_templates(em: Any) -> None:
    """Make the module of EmPy 3 keep the tokens and the compiled code of its templates."""
    parse = em.Interpreter.parse
    compiled = functools.cache(lambda code, mode: compile(code, '<string>', mode))

    @functools.cache
    def tokens_of(prefix: str, text: str) -> List[Any]:
        return list(iter(em.Scanner(prefix, text).one, None))

    def parse_once(interpreter: Any, scanner: Any, variables: Any = None) -> None:
        try:
            tokens = tokens_of(scanner.prefix, scanner.rest())
        except em.ParseError:  # EmPy completes or reports it
            parse(interpreter, scanner, variables)
            return
        scanner.set('')
        for token in tokens:
            token.run(interpreter, variables)

    em.Interpreter.parse = parse_once
    em.eval = lambda code, *scopes: eval(compiled(code.lstrip(' \t'), 'eval'), *scopes)
    em._exec = lambda code, *scopes: exec(
        compiled(code, 'exec') if isinstance(code, str) else code, *scopes)


def is_generator(command: List[str]) -> bool:
    """Return whether the command runs a rosidl generator with this Python."""
    return (command[0] == sys.executable and '--generator-arguments-file' in command
            and Path(command[1]).name.startswith('rosidl_'))


def main(folder: str, command: List[str]) -> None:
    """Run the command in place of this process."""
    if not is_generator(command):
        os.execvp(command[0], command)
    sys.argv = command[1:]
    sys.path[0] = os.path.dirname(os.path.realpath(command[1]))
    # The parser allocates millions of objects; collect garbage less often.
    gc.set_threshold(200_000)
    import em
    from rosidl_parser import parser
    if em.__version__.startswith('3.3.'):
        cache_templates(em)
    if hasattr(parser, 'parse_idl_string'):
        sources = sorted(Path(parser.__file__).parent.glob('*.*'))
        version = hashlib.sha256(b''.join(path.read_bytes() for path in sources if path.is_file()))
        parser.parse_idl_string = cached(parser.parse_idl_string, Path(folder), version.digest())
    runpy.run_path(command[1], run_name='__main__')


if __name__ == '__main__':
    main(sys.argv[1], sys.argv[2:])
