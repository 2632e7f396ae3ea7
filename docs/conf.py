# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sphinx configuration of the manual. `./swarm docs` and rosdoc2 both use it."""

from pathlib import Path
import sys
from xml.etree import ElementTree

# rosdoc2 builds a copy of this folder, away from the checkout, and sets the version itself.
DOCS = Path(__file__).resolve().parent
MANIFEST = DOCS.parent / 'package.xml'
sys.path.insert(0, str(DOCS / 'extensions'))

project = 'robot_swarm_orch'
author = 'robot_swarm_orch contributors'
project_copyright = f'2026 {author}'
if MANIFEST.is_file():
    version = release = ElementTree.parse(MANIFEST).findtext('version')

extensions = ['myst_parser', 'sphinx_rtd_theme', 'checkout_links', 'diagrams', 'ranked_search']
# This leaves out the index and the pages for every module that rosdoc2 adds to its copy.
include_patterns = ['*.md', 'changelog.rst', 'concepts/**', 'how_to/**', 'project/**',
                    'reference/**', 'tutorials/**']
myst_heading_anchors = 4
myst_fence_as_directive = ['mermaid']
highlight_language = 'text'
smartquotes = False  # it would turn the two hyphens of an option into a dash

html_theme = 'sphinx_rtd_theme'
html_title = 'robot_swarm_orch manual'
html_theme_options = {'navigation_depth': 2}
html_static_path = ['static']
html_css_files = ['manual.css']
html_copy_source = False
html_use_index = False

rosdoc2_settings = {'enable_autodoc': False, 'enable_breathe': False, 'enable_exhale': False}
