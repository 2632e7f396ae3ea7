# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Static content: compressed once, and cached by clients."""

import gzip
import hashlib
from typing import Dict, NamedTuple, Optional

from fastapi import Request
from fastapi.responses import Response


class StaticContent(NamedTuple):
    """Content that stays the same while the gateway runs."""

    body: bytes
    packed: bytes
    tag: str
    media_type: str

    @classmethod
    def of(cls, body: bytes, media_type: str) -> 'StaticContent':
        """Pack it once."""
        return cls(body, gzip.compress(body, 9, mtime=0),
                   f'"{hashlib.sha256(body).hexdigest()[:20]}"', media_type)

    def answer(self, request: Request, headers: Optional[Dict[str, str]] = None) -> Response:
        """Return it as this client wants it: packed, or not at all if it has it already."""
        headers = {'ETag': self.tag, 'Cache-Control': 'no-cache', 'Vary': 'Accept-Encoding',
                   **(headers or {})}
        if self.tag in request.headers.get('if-none-match', ''):
            return Response(status_code=304, headers=headers)
        if 'gzip' in request.headers.get('accept-encoding', ''):
            return Response(self.packed, headers={**headers, 'Content-Encoding': 'gzip'},
                            media_type=self.media_type)
        return Response(self.body, headers=headers, media_type=self.media_type)
