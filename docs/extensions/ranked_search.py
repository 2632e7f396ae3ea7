# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sphinx extension that lets the search box take whole questions.

Sphinx lists only pages that contain every word of a query, and orders ties alphabetically. This
extension writes the text of each section and table row to `_static/passages.js`, and
`static/ranked_search.js` ranks these passages.
"""

import json
from pathlib import Path
from typing import Dict, Iterator, Optional, Tuple

from docutils import nodes
from sphinx.application import Sphinx

INDEX = 'passages.js'
_NOT_PROSE = (nodes.section, nodes.title, nodes.table, nodes.comment, nodes.raw)


def passages(section: nodes.section) -> Iterator[Tuple[str, str]]:
    """Yield (key, text) of a section's own prose and of its table rows; a row's key is cell 1."""
    yield '', ' '.join(child.astext() for child in section if not isinstance(child, _NOT_PROSE))
    for table in (child for child in section if isinstance(child, nodes.table)):
        header, *rows = table.findall(nodes.row)
        for row in rows:
            yield row[0].astext(), '; '.join(
                f'{name.astext()}: {cell.astext()}' for name, cell in zip(header[1:], row[1:])
                if cell.astext())


def write_index(app: Sphinx, error: Optional[Exception]) -> None:
    """Write all passages, by page and section."""
    if error or app.builder.format != 'html':
        return
    pages = [{'name': name, 'title': app.env.titles[name].astext(), 'sections': [
        {'anchor': section['ids'][0], 'title': section[0].astext(),
         'passages': list(passages(section))}
        for section in app.env.get_doctree(name).findall(nodes.section)]}
        for name in sorted(app.env.found_docs)]
    Path(app.outdir, '_static', INDEX).write_text(
        f'const MANUAL_PAGES = {json.dumps(pages)};\n', encoding='utf-8')


def load_scripts(app: Sphinx, page: str, template: str, context: Dict[str, object],
                 tree: Optional[nodes.document]) -> None:
    """Load index and ranking on the search page, deferred so that Sphinx's scripts run first."""
    if page == 'search':
        for script in (INDEX, 'ranked_search.js'):
            app.add_js_file(script, loading_method='defer')


def setup(app: Sphinx) -> Dict[str, bool]:
    """Register the extension."""
    app.connect('html-page-context', load_scripts)
    app.connect('build-finished', write_index)
    return {'parallel_read_safe': True}
