# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""JSON Merge Patch (RFC 7396): mappings are merged, None removes a key, all else replaces."""

from robot_swarm_orch.util.documents import Json


def apply_patch(document: Json, patch: Json) -> Json:
    """Return a document with a patch applied; neither is changed."""
    if not isinstance(patch, dict):
        return patch
    merged = dict(document) if isinstance(document, dict) else {}
    for key, value in patch.items():
        if value is None:
            merged.pop(key, None)
        else:
            merged[key] = apply_patch(merged.get(key), value)
    return merged


def patch_between(old: Json, new: Json) -> Json:
    """Return the patch that turns one document into another."""
    if not (isinstance(old, dict) and isinstance(new, dict)):
        return new
    return {key: patch_between(old.get(key), new.get(key)) for key in {**old, **new}
            if old.get(key) != new.get(key)}
