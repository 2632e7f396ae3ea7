# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The certificate that a gateway serves. New files count for new connections, with no restart."""

import asyncio
from contextlib import suppress
from pathlib import Path
import ssl
import time
from typing import Any, List, Optional, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.gateway.supervision import LOG
from robot_swarm_orch.network.security.secret_files import check_readable
from robot_swarm_orch.operations.upkeep.facts import AUTHORITY, Expiry, HTTPS
from robot_swarm_orch.operations.upkeep.finding import day_of
from robot_swarm_orch.operations.upkeep.probe import expiries_in

LOOK_S = 2.0
_Contents = Tuple[Optional[bytes], ...]


class _Forwarding(ssl.SSLContext):
    """What the listening socket keeps for good: it hands each connection to `current`."""

    current: ssl.SSLContext

    def wrap_bio(self, *args: Any, **kwargs: Any) -> ssl.SSLObject:
        """Begin a connection."""
        return self.current.wrap_bio(*args, **kwargs)


class TlsFiles:
    """
    Loads the TLS files, and again when they change. Files that cannot be used change nothing.

    Any thread may read `expiries`, of what is in use, and `failure`, why newer files are not.
    """

    def __init__(self, config: GatewayConfig):
        """Load them; raises ConfigError."""
        self._config = config
        self.context = _Forwarding(ssl.PROTOCOL_TLS_SERVER)
        self.failure = ''
        self._seen = self._tried = self._read()
        self.context.current, self.expiries = self._load(self._seen)

    async def watch(self) -> None:
        """Look for new files until cancelled."""
        while True:
            await asyncio.sleep(LOOK_S)
            await asyncio.to_thread(self.look, time.time())

    def look(self, now_s: float) -> None:
        """Load new files once they are the same in two looks: a pair is not copied at once."""
        before, self._seen = self._seen, self._read()
        if self._seen != before or self._seen == self._tried:
            return
        self._tried = self._seen
        try:
            context, expiries = self._load(self._seen)
            if _end_s(expiries) <= now_s < _end_s(self.expiries):
                raise ConfigError(f'{self._config.tls_cert_file} expired on '
                                  f'{day_of(_end_s(expiries))}')
        except ConfigError as error:
            self.failure = str(error)
            return
        self.context.current, self.expiries, self.failure = context, expiries, ''
        LOG.info('loaded the new TLS files; the certificate is valid until %s',
                 day_of(_end_s(expiries)))

    def _read(self) -> _Contents:
        config = self._config
        return tuple(map(_content, (config.tls_cert_file, config.tls_key_file,
                                    config.tls_client_ca_file)))

    def _load(self, contents: _Contents) -> Tuple[ssl.SSLContext, List[Expiry]]:
        config, context = self._config, ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        check_readable(Path(config.tls_key_file), 'tls_key_file')
        try:
            # Without a password, OpenSSL would ask for that of an encrypted key on the terminal.
            context.load_cert_chain(config.tls_cert_file, config.tls_key_file, password='')
            if config.tls_client_ca_file:
                context.verify_mode = ssl.CERT_REQUIRED
                context.load_verify_locations(config.tls_client_ca_file)
        except OSError as error:
            raise ConfigError(f'tls_cert_file {config.tls_cert_file}, tls_key_file '
                              f'{config.tls_key_file} or tls_client_ca_file '
                              f'{config.tls_client_ca_file!r} cannot be used: {error}') from error
        certificate, _, authorities = contents
        expiries = []
        for pem, name, kind in ((certificate, config.tls_cert_file, HTTPS),
                                (authorities, config.tls_client_ca_file, AUTHORITY)):
            with suppress(ValueError):  # no such file, or a form that only OpenSSL reads
                expiries += expiries_in(pem or b'', name, kind)
        return context, expiries


def _content(path: str) -> Optional[bytes]:
    with suppress(OSError):
        return Path(path).read_bytes() if path else None
    return None


def _end_s(expiries: List[Expiry]) -> float:
    return min((one.end_s for one in expiries if one.kind == HTTPS), default=float('inf'))
