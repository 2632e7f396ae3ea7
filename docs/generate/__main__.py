# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`./swarm docs --generate`: rewrite every file that is generated from the code."""

from pathlib import Path
import subprocess
import sys
from typing import Iterator, Tuple

from docs.generate import operate_service, page_path, page_text, PAGES, ROOT
from robot_swarm_orch.domain.node_kinds import KINDS
from robot_swarm_orch.nodes.params import parameter_page

# These start a fleet or a gateway with the rigs of the tests, and record what it offers.
RECORDERS = ('test/interfaces/interface_snapshot.py', 'test/gateway/contract_v1.py')


def generated_files() -> Iterator[Tuple[Path, str]]:
    """Yield the constants of Operate.srv, the reference pages and the parameter files."""
    yield operate_service.PATH, operate_service.text()
    for name in PAGES:
        yield page_path(name), page_text(name)
    for name, kind in KINDS.items():
        yield ROOT / 'config' / kind.page, parameter_page(name)


def main() -> int:
    """Write and name the files that are out of date; return the exit status."""
    recorders = [subprocess.Popen([sys.executable, script], cwd=ROOT) for script in RECORDERS]
    for path, text in generated_files():
        if not path.exists() or path.read_text(encoding='utf-8') != text:
            path.write_text(text, encoding='utf-8')
            print(f'wrote {path.relative_to(ROOT)}')
    return max(abs(recorder.wait()) for recorder in recorders)


if __name__ == '__main__':
    sys.exit(main())
