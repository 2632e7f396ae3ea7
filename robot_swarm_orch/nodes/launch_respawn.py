# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Repeats the command of a launched node exactly.

A second `Node` action would not: by then `launch` has left the scope of the including file, with
its remappings, parameters, prefix and environment. `launch`'s own respawn has no back-off, and
does not look at the exit code.
"""

from pathlib import Path
from typing import Any, Dict

from launch.actions import ExecuteProcess

# How launch_ros names the temporary files into which it writes dictionaries of parameters.
_GENERATED = 'launch_params_'


class Command:
    """The command line, folder and environment with which a process was started."""

    def __init__(self, details: Dict[str, Any]):
        """Take the `process_details` of an action that has just been executed."""
        self._words, self._cwd, self._env = list(details['cmd']), details['cwd'], details['env']
        files = (Path(word) for flag, word in zip(self._words, self._words[1:])
                 if flag == '--params-file')
        self._generated = {path: path.read_bytes() for path in files
                           if path.name.startswith(_GENERATED)}

    def action(self, name: str, on_exit: Any) -> ExecuteProcess:
        """Return an action that starts the process again."""
        for path, content in self._generated.items():
            if not path.exists():  # /tmp is cleaned of files that are some days old
                with open(path, 'xb') as file:
                    path.chmod(0o600)
                    file.write(content)
        # The prefix is part of the recorded command.
        return ExecuteProcess(cmd=self._words, cwd=self._cwd, env=self._env, prefix='', name=name,
                              output='screen', emulate_tty=True, on_exit=on_exit)
