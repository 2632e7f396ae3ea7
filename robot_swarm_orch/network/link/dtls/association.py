# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One DTLS association in memory: datagrams go in and come out."""

from contextlib import suppress
import hmac
from typing import Any, Optional, Sequence

import OpenSSL
from OpenSSL import crypto, SSL
from robot_swarm_orch.network.link.datagram import LinkKeys
from robot_swarm_orch.network.link.dtls import certificates, records
from robot_swarm_orch.util.installed_versions import numbers

CIPHER = b'ECDHE-ECDSA-CHACHA20-POLY1305'

_DTLS_1_2 = 0xfefd
_READ_BYTES = 4096
_HANDSHAKE_RECORDS_MAX = 64


class Credentials:
    """The OpenSSL context of a process. It follows changes of the member's key."""

    def __init__(self, site_id: str, keys: LinkKeys):
        """Make the first context."""
        self.site_id, self.keys = site_id, keys
        self._renew()

    def context(self) -> SSL.Context:
        """Return the context for a new association; `key_id` has certified it."""
        if self.key_id != self.keys.secret.id:
            self._renew()
        return self._context

    def _renew(self) -> None:
        secret, context = self.keys.secret, SSL.Context(SSL.DTLS_METHOD)
        own: Any = certificates.issue(secret, self.keys.name, self.site_id)
        if numbers(OpenSSL.__version__) < (24, 3):
            own = crypto.PKey.from_cryptography_key(own[0]), crypto.X509.from_cryptography(own[1])
        context.use_certificate(own[1])
        context.use_privatekey(own[0])
        context.set_min_proto_version(_DTLS_1_2)
        context.set_max_proto_version(_DTLS_1_2)
        context.set_cipher_list(CIPHER)
        context.set_options(SSL.OP_NO_QUERY_MTU | SSL.OP_NO_TICKET | SSL.OP_NO_RENEGOTIATION)
        context.set_session_cache_mode(SSL.SESS_CACHE_OFF)
        # OpenSSL checks that the peer has its certificate's key. `Association.advance` checks the
        # certificate afterwards, so that both sides can name a peer that they reject.
        context.set_verify(SSL.VERIFY_PEER | SSL.VERIFY_FAIL_IF_NO_PEER_CERT, lambda *_: True)
        context.set_cookie_generate_callback(lambda ssl: ssl.get_app_data()[0])
        context.set_cookie_verify_callback(lambda ssl, cookie: any(
            hmac.compare_digest(cookie, valid) for valid in ssl.get_app_data()))
        self._context = context
        self.key_id: bytes = secret.id


class Association:
    """
    A handshake, and then the keys that it has agreed on.

    flight: the last datagram of the handshake that this side has made; each flight fits in one.
    heard_s: when the handshake last advanced, or a record was decrypted.
    is_open: the handshake is complete, and the roster vouches for `peer`.
    is_over: the handshake has ended, either way.
    """

    def __init__(self, credentials: Credentials, now_s: float):
        """Prepare for `connect` or `listen`."""
        self._credentials = credentials
        self._ssl = SSL.Connection(credentials.context())
        self._ssl.set_ciphertext_mtu(records.MTU)
        self._own_key, self._records = credentials.key_id, 0
        self.flight, self.heard_s, self.peer = b'', now_s, certificates.STRANGER
        self.is_open = self.is_over = False

    @property
    def is_outdated(self) -> bool:
        """Return whether this process has got a new key since the handshake."""
        return self._own_key != self._credentials.keys.secret.id

    @property
    def is_trusted(self) -> bool:
        """Return whether it is open, and the peer's key has not been revoked or expired."""
        return self.is_open and self._credentials.keys.knows(self.peer.key_id)

    def connect(self) -> None:
        """Make the first flight of a client."""
        self._ssl.set_connect_state()
        self.advance((), self.heard_s)

    def listen(self, hello: bytes, cookies: Sequence[bytes]) -> bool:
        """Return whether a ClientHello has one of some cookies; else offer the first."""
        self._ssl.set_app_data(cookies)
        self._ssl.set_accept_state()
        self._ssl.bio_write(hello)
        try:
            self._ssl.DTLSv1_listen()
        except SSL.Error:
            self.flight = self._output()
            _clear_errors()
            return False
        return True

    def advance(self, received: Sequence[bytes], now_s: float) -> bool:
        """Go on with the handshake; return whether there is a new flight."""
        self._records += len(received)
        try:
            # OpenSSL retransmits by the wall clock. Drop that: the caller repeats `flight`.
            if self._ssl.DTLSv1_handle_timeout():
                self._output()
            if received:
                self._ssl.bio_write(b''.join(received))
            self._ssl.do_handshake()
        except SSL.WantReadError:
            self.is_over = self._records > _HANDSHAKE_RECORDS_MAX
        except SSL.Error:
            self.is_over = True
        else:
            self.peer, self.heard_s = self.identify(), now_s
            self.is_open, self.is_over = self.peer.fault is None, True
        _clear_errors()
        if flight := self._output():
            self.flight, self.heard_s = flight, now_s
        return bool(flight)

    def identify(self) -> certificates.Peer:
        """Return what the roster says of the certificate that the peer has shown."""
        shown = self._ssl.get_peer_certificate()
        if shown is None:
            return certificates.STRANGER
        return certificates.identify(crypto.dump_certificate(crypto.FILETYPE_ASN1, shown),
                                     self._credentials.site_id, self._credentials.keys)

    def encrypt(self, content: bytes) -> Optional[bytes]:
        """Return a datagram; None if OpenSSL has closed the association."""
        try:
            self._ssl.send(content)
        except SSL.Error:
            self.is_open = False
            return None
        return self._output()

    def decrypt(self, raw: bytes, now_s: float) -> Optional[bytes]:
        """Return the content of a data record; None if it is damaged, forged or replayed."""
        self._ssl.bio_write(raw)
        try:
            content = self._ssl.recv(_READ_BYTES)
        except SSL.Error as error:
            self.is_open &= isinstance(error, SSL.WantReadError)
            return None
        self.heard_s = now_s
        return content

    def _output(self) -> bytes:
        try:
            return self._ssl.bio_read(_READ_BYTES)
        except SSL.WantReadError:
            return b''


def _clear_errors() -> None:
    """
    Empty the thread's OpenSSL error queue, which pyOpenSSL does only when it raises.

    A malformed ClientHello leaves an entry there, and the next association to wait for data would
    take that for a fatal error of its own.
    """
    with suppress(crypto.Error):
        crypto.load_certificate(crypto.FILETYPE_ASN1, b'\0')
