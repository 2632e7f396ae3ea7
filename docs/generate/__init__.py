# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generators of the pages in docs/reference/ that come from the code.

Each module in `PAGES` has a function `blocks` that yields the Markdown of the page with its name.
`./swarm docs --generate` writes them, and test/docs/test_reference.py checks that they are
current.
"""

from importlib import import_module
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGES = ('commands', 'faults', 'http_api', 'launch_arguments', 'messages', 'metrics',
         'order_reasons', 'order_states', 'parameters', 'python_api', 'robot_reasons', 'topics')
NOTICE = '<!-- Generated from the code by `./swarm docs --generate`. Do not edit. -->'


def page_path(name: str) -> Path:
    """Return the file of a generated page."""
    return ROOT / 'docs' / 'reference' / f'{name}.md'


def page_text(name: str) -> str:
    """Return the current content of a generated page."""
    blocks = import_module(f'{__name__}.{name}').blocks()
    return '\n\n'.join([NOTICE, *filter(None, blocks)]) + '\n'
