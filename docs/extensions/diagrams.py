# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sphinx extension that draws `mermaid` code blocks, as GitHub does.

The site includes the Mermaid that `./swarm docs` installed. Without it, as under rosdoc2, pages
load the same version from a CDN.
"""

from html import escape
from pathlib import Path
from typing import Dict, List, Optional

from docutils import nodes
from sphinx.application import Sphinx
from sphinx.config import Config
from sphinx.util.docutils import SphinxDirective

MERMAID_VERSION = '12.4.0'
SCRIPT = 'mermaid.tiny.js'
INSTALLED = (Path(__file__).resolve().parents[2]
             / '.swarm/mermaid/node_modules/@mermaid-js/tiny/dist' / SCRIPT)
CDN = f'https://cdn.jsdelivr.net/npm/@mermaid-js/tiny@{MERMAID_VERSION}/dist/{SCRIPT}'
OPENING = '<pre class="mermaid">'


class Mermaid(SphinxDirective):
    """A diagram. The script replaces its source with the drawing."""

    has_content = True

    def run(self) -> List[nodes.Node]:
        """Return the source as HTML."""
        source = escape('\n'.join(self.content))
        return [nodes.raw('', f'{OPENING}{source}</pre>', format='html')]


def include_script(app: Sphinx, config: Config) -> None:
    """Have the installed script copied into the site."""
    if INSTALLED.is_file():
        config.html_static_path.append(str(INSTALLED))


def load_script(app: Sphinx, page: str, template: str, context: Dict[str, str],
                tree: Optional[nodes.document]) -> None:
    """Load the script, which is large, only on pages with a diagram."""
    if OPENING in context.get('body', ''):
        app.add_js_file(SCRIPT if INSTALLED.is_file() else CDN)


def setup(app: Sphinx) -> Dict[str, bool]:
    """Register the extension."""
    app.add_directive('mermaid', Mermaid)
    app.connect('config-inited', include_script)
    app.connect('html-page-context', load_script)
    return {'parallel_read_safe': True}
