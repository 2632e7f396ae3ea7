# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sphinx extension for references to files outside docs/, which work as they are on GitHub.

A link to such a file becomes a download. A link to a folder, or to a file that is missing in
rosdoc2's copy of docs/, becomes plain text. test/test_pages.py checks the targets.
"""

import os
from pathlib import Path
from typing import Dict, List

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx

ROSDOC2_CHANGELOG = 'standard_docs/original/CHANGELOG.rst'


def rewrite_links(app: Sphinx, tree: nodes.document) -> None:
    """Replace the unresolved links of a page that lead out of docs/."""
    docs = Path(app.srcdir).resolve()
    for link in list(tree.findall(addnodes.pending_xref)):
        folder = (docs / app.env.docname).parent
        path = (folder / link['reftarget'].partition('#')[0]).resolve()
        if link['reftype'] != 'myst' or path.is_relative_to(docs):
            continue
        if link['refdomain'] == 'doc':  # MyST has taken it for a page and cut off the suffix
            path = next(path.parent.glob(f'{path.name}.*'))
        target = os.path.relpath(path, folder)
        link.replace_self(addnodes.download_reference('', '', *link.children, reftarget=target)
                          if path.is_file() else link.children)


def find_changelog(app: Sphinx, page: str, source: List[str]) -> None:
    """Include the changelog from where rosdoc2 has copied it."""
    if page == 'changelog' and Path(app.srcdir, ROSDOC2_CHANGELOG).is_file():
        source[0] = f'.. include:: {ROSDOC2_CHANGELOG}\n'


def setup(app: Sphinx) -> Dict[str, bool]:
    """Register the extension."""
    app.connect('source-read', find_changelog)
    app.connect('doctree-read', rewrite_links, priority=400)  # before downloads are collected
    return {'parallel_read_safe': True}
