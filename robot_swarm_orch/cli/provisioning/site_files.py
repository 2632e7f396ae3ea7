# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A copy of a site, with its maps, that works in another folder."""

from hashlib import sha256
import json
import os
from pathlib import Path

from robot_swarm_orch.cli.provisioning.machine import Files
from robot_swarm_orch.maps.map_file import image_path
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.building import with_paths
from robot_swarm_orch.site.loading import drawing_in, unpacked
from robot_swarm_orch.util.editor_files import EditorFiles
from robot_swarm_orch.util.installation import SITE_FILE
from robot_swarm_orch.util.yaml_files import read_yaml
import yaml

NAME = Path(SITE_FILE.name)


def site_files(site: Site, site_file: Path) -> Files:
    """Return the site as NAME, its maps and its floor plans, by relative paths."""
    folder = site_file.parent.resolve()
    editor = EditorFiles.beside(site_file).folder
    files = {EditorFiles.beside(NAME).folder / plan.relative_to(editor): plan.read_bytes()
             for plan in editor.glob('plans/*.json')}

    def add(source: Path) -> Path:
        """Copy a file. One below the site's folder keeps its path, which later versions use."""
        path, data = Path(os.path.relpath(source, folder)), source.read_bytes()
        if path.parts[0] == '..' or path == NAME:
            path = Path('maps', sha256(bytes(path)).hexdigest()[:8], path.name)
        files[path] = data
        return path

    def add_map(reference: Path) -> str:
        source = folder / reference
        image, path = add(image_path(source)), add(source)
        files[path] = yaml.safe_dump({**read_yaml(source, 'map'),
                                      'image': os.path.relpath(image, path.parent)}).encode()
        return str(path)

    text = unpacked(site.source)
    content = drawing_in(text)
    moved = with_paths(content, add_map)
    files[NAME] = (text if moved == content else json.dumps(moved, ensure_ascii=False)).encode()
    return files
