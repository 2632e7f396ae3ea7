# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Signs and verifies messages: sender, integrity and replay protection.

A reader of serialized messages passes over what stands behind them, so whoever checks no seals
reads sealed words as any others. A seal is made of proofs and a foot of fixed length:

    word, filled to four bytes | proofs | sender's key, session, time, size of proofs, kind, SEAL

All of it but the proofs is in the digest that they prove, and with it fleet and topic: a word
that was heard on one topic is none on another. There are three kinds of proof (`Proof`):

-   TAGS: a keyed hash for each listener, by the key that only the two have. Nobody else can make
    it, not even another listener, and it costs a hundredth of a signature.
-   COMMON: one keyed hash by the key that robots and coordinators share. It shows that a member
    speaks, not which one: for what neighbours tell each other.
-   SIGNED: a signature, for the few words that are meant for everybody, and members yet to come.

Each seal has a later time than the one before of its session. A listener remembers the newest of
each session, so nothing counts twice; what was sealed before it listened, or is older than
`WINDOW_S`, does not count either. Only words that are kept for who comes later (`Rule.kept`) may
be old: of some each counts, of others the latest alone (`Rule.latest`). Messages that do no harm
when they are replayed, such as stops, count whatever the clocks show (`Rule.timeless`).

Clocks may step. A sender whose clock is set back goes on in the session that follows its own,
which ends the one before. A listener measures the time since it subscribed on a monotonic clock,
so that moment stays right when its Unix time is corrected. What it remembers of sessions is in
their senders' time, and no step changes that.
"""

from enum import IntEnum
from hashlib import blake2b
import hmac
from struct import Struct
from typing import Callable, Dict, FrozenSet, NamedTuple, Optional, Tuple

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.roster import Member

SEAL = b'SwS'
WINDOW_S = 30.0
"""Clocks of members differ by less than this."""
_WINDOW_NS = int(WINDOW_S * 1e9)
_FOOT = Struct('<4sIQIB3s')
_TAG_SIZE, _ID_SIZE = 8, 4
_ENTRY = _ID_SIZE + _TAG_SIZE
_SESSIONS_MAX = 4096
_STEP_NS = 1_000_000_000  # a sender bridges a smaller step back within its session
_SESSION_STRIDE = 0x9e3779b9  # large, so that sessions which are numbered 1, 2, 3 are unrelated


class Proof(IntEnum):
    """How a seal shows whose it is."""

    TAGS = 1
    COMMON = 2
    SIGNED = 3


class Rule(NamedTuple):
    """Who may say the words of a topic, who checks them, and how."""

    proof: Proof
    senders: FrozenSet[str]  # roles
    listeners: FrozenSet[str]  # roles
    speaker: Optional[Callable[[bytes], str]] = None  # whose word it is, as it says itself
    kept: bool = False  # whether words of old count for who comes later
    latest: bool = False  # of these, whether only the latest does, whoever said it
    timeless: Optional[Callable[[bytes], bool]] = None  # whether a message is safe at any time


class Refused(WireError):
    """A word whose seal does not count."""


class SignedEarlier(Refused):
    """An authentic message from before the subscription, which may be a replay."""


def without_seal(data: bytes) -> bytes:
    """Return a word without its seal, whatever that is worth."""
    if data[-3:] != SEAL or len(data) < _FOOT.size:
        return data
    end = len(data) - _FOOT.size - _FOOT.unpack_from(data, len(data) - _FOOT.size)[3]
    return data[:end] if end >= 0 else data


def keys_named(data: bytes) -> Tuple[bytes, FrozenSet[bytes]]:
    """Return the key ids of a message's sender, b'' if unsigned, and listeners; unverified."""
    at = len(data) - _FOOT.size
    if at < 0 or data[-3:] != SEAL:
        return b'', frozenset()
    sender, _, _, size, proof, _ = _FOOT.unpack_from(data, at)
    starts = range(max(0, at - size), at, _ENTRY) if proof == Proof.TAGS else ()
    return sender, frozenset(data[start:start + _ID_SIZE] for start in starts)


def signed_ns(data: bytes) -> int:
    """Return when a verified message was signed [Unix time of its sender]."""
    return int(_FOOT.unpack_from(data, len(data) - _FOOT.size)[2])


def _digest_of(ring: Keyring, topic: str) -> 'blake2b':
    """Return the beginning of all digests on a topic."""
    return blake2b(f'{ring.fleet}\0{topic}\0'.encode(), digest_size=32, person=b'swarm word')


def _next_session(session: int) -> int:
    """Return the session in which a sender goes on after its clock was set back."""
    return (session + _SESSION_STRIDE) & 0xffffffff


class _Cutoff(NamedTuple):
    """A sender's time that earlier messages are rejected by, and when a listener noted it."""

    signed_ns: int = 0
    elapsed_ns: int = 0  # since the subscription

    def unix_ns(self, since_ns: int) -> int:
        """Return the cutoff, or when it was noted if a corrected clock shows that it was ahead."""
        noted_ns = since_ns + self.elapsed_ns
        return self.signed_ns if self.signed_ns <= noted_ns + _WINDOW_NS else noted_ns

    def raised_to(self, signed_ns: int, since_ns: int, now_ns: int) -> '_Cutoff':
        """Return the later of this cutoff and a new one."""
        new = _Cutoff(signed_ns, now_ns - since_ns)
        return new if new.unix_ns(since_ns) >= self.unix_ns(since_ns) else self


class Signer:
    """Seals the words of one publisher."""

    def __init__(self, ring: Keyring, topic: str, rule: Rule, to: str = '', session: int = 0):
        """Speak on a topic; to: the only member who listens, if not all of the rule's roles."""
        self._ring, self._rule, self._to = ring, rule, to
        self._begun = _digest_of(ring, topic)
        self._session, self._last_ns = session & 0xffffffff, 0
        self._listeners: Dict[bytes, Tuple[Tuple[bytes, bytes], ...]] = {}
        self._version = -1

    def seal(self, data: bytes, now_ns: int) -> bytes:
        """Return a word with its seal; now_ns: Unix time."""
        if now_ns <= self._last_ns - _STEP_NS:  # the clock was set back
            self._session = _next_session(self._session)
        else:
            now_ns = max(now_ns, self._last_ns + 1)
        self._last_ns = now_ns
        ring, rule = self._ring, self._rule
        own = ring.speaking_as(rule.speaker(data) if rule.speaker else '')
        if self._version != ring.version:
            self._version = ring.version
            self._listeners.clear()
        word = data + bytes(-len(data) % 4)
        if rule.proof == Proof.TAGS:
            listeners = self._listeners.get(own.id)
            if listeners is None:
                listeners = ring.listeners(own, rule.listeners, self._to)
                self._listeners[own.id] = listeners
            size = _ENTRY * len(listeners)
        else:
            listeners, size = (), 64 if rule.proof == Proof.SIGNED else _ENTRY
        foot = _FOOT.pack(own.id, self._session, now_ns, size, rule.proof, SEAL)
        state = self._begun.copy()
        state.update(word)
        state.update(foot)
        digest = state.digest()
        if rule.proof == Proof.TAGS:
            proofs = b''.join([name + blake2b(digest, key=key, digest_size=_TAG_SIZE).digest()
                               for name, key in listeners])
        elif rule.proof == Proof.SIGNED:
            proofs = own.sign(digest)
        else:
            name, key = ring.common_now(now_ns * 1e-9)
            proofs = name + blake2b(digest, key=key, digest_size=_TAG_SIZE).digest()
        return word + proofs + foot


class Verifier:
    """Checks the seals of one subscription."""

    def __init__(self, ring: Keyring, topic: str, rule: Rule, kind: str, since_ns: int):
        """Listen on a topic from a moment on; kind: the message, for refusals."""
        self._ring, self._rule, self._kind, self._since_ns = ring, rule, kind, since_ns
        self._begun = _digest_of(ring, topic)
        # By sender and session: the newest time, and the name of the common key that proved it.
        self._newest: Dict[Tuple[bytes, int], Tuple[int, bytes]] = {}
        self._latest = self._forgotten = _Cutoff()

    def open(self, data: bytes, now_ns: int, elapsed_ns: Optional[int] = None) -> bytes:
        """
        Return the content of a signed message; raises Refused.

        now_ns: Unix time. elapsed_ns: the time since the subscription on a monotonic clock; None
        where Unix time cannot step.
        """
        at = len(data) - _FOOT.size
        if at < 0 or data[-3:] != SEAL:
            raise self._refusal('unsigned', 'the message is not signed: give its sender a key '
                                '(docs/how_to/authentication.md), or find out who sent it')
        sender, session, sealed_ns, size, proof, _ = _FOOT.unpack_from(data, at)
        member = self._ring.member(sender, now_ns * 1e-9)
        if member is None:
            raise self._refusal('stranger', f'key {sender.hex()} is not on the roster of this '
                                'fleet: it was revoked, belongs to another fleet, or the local '
                                'roster is outdated')
        if member.role not in self._rule.senders:
            raise self._refusal('role', f'{member.name} has the role {member.role}, which may not '
                                'send this message')
        word = data[:max(0, at - size)]
        state = self._begun.copy()
        state.update(word)
        state.update(data[at:])
        if size > at or proof != self._rule.proof or not self._proves(
                member, state.digest(), data[at - size:at], now_ns):
            raise self._refusal('forged', f'the signature of {member.name} is invalid for this '
                                'message and receiver; if its roster is outdated, update it')
        if self._has_received((sender, session), sealed_ns, now_ns):
            raise self._refusal('replayed', f'a message from {member.name} was replayed or '
                                'arrived out of order')
        since_ns = self._since_ns if elapsed_ns is None else now_ns - elapsed_ns
        common = data[at - size:at - size + _ID_SIZE] if proof == Proof.COMMON else b''
        if not (self._rule.timeless and self._rule.timeless(word)):
            try:
                self._check_time(member, session, sealed_ns, since_ns, now_ns)
            except Refused:
                if not self._rule.kept:  # or a replay would count once a clock matches its time
                    self._note((sender, session), sealed_ns, common, since_ns, now_ns)
                raise
        if self._rule.speaker and self._rule.speaker(word) != member.name:
            raise self._refusal('speaker', f'{member.name} claims to be '
                                f'{self._rule.speaker(word)!r}')
        self._note((sender, session), sealed_ns, common, since_ns, now_ns)
        return word

    def _refusal(self, reason: str, text: str) -> Refused:
        return Refused(f'{self._kind}.{reason}: {text}')

    def _proves(self, member: Member, digest: bytes, proofs: bytes, now_ns: int) -> bool:
        """Return whether proofs show that a member has sealed a digest."""
        if self._rule.proof == Proof.SIGNED:
            return self._ring.has_signed(member, proofs, digest)
        if self._rule.proof == Proof.COMMON:
            key = self._ring.common(proofs[:_ID_SIZE], now_ns * 1e-9)
            if key is None:
                self._ring.note_rejected_common(member, proofs[:_ID_SIZE])
            return key is not None and _is_tag(proofs[_ID_SIZE:], digest, key)
        for own in self._ring.own:
            at = proofs.find(own.id)
            while at >= 0:
                if at % _ENTRY == 0:
                    return _is_tag(proofs[at + _ID_SIZE:at + _ENTRY], digest,
                                   self._ring.pair(own, member))
                at = proofs.find(own.id, at + 1)
        return False

    def _has_received(self, who: Tuple[bytes, int], from_ns: int, now_ns: int) -> bool:
        """
        Return whether a session has sent a message with this time or a later one.

        Whoever has a common key can send in any session, so what it proved expires with it.
        """
        newest_ns, common = self._newest.get(who, (-1, b''))
        return from_ns <= newest_ns and (
            not common or self._ring.common(common, now_ns * 1e-9) is not None)

    def _check_time(self, member: Member, session: int, sealed_ns: int, since_ns: int,
                    now_ns: int) -> None:
        """Raise Refused for a message that may be a replay, judging by its time."""
        if self._has_received((member.id, _next_session(session)), 0, now_ns):
            raise self._refusal('replayed', f'{member.name} signed it before its clock was set '
                                'back, and a later message was already received')
        age_ns, is_kept = now_ns - sealed_ns, self._rule.kept
        if age_ns < -_WINDOW_NS or age_ns > _WINDOW_NS and not is_kept:
            raise self._refusal('old', f'{member.name} signed it {age_ns * 1e-9:.0f} s ago by its '
                                'own clock: the message is old, or the clocks are not '
                                'synchronized (chrony)')
        if self._rule.latest and sealed_ns < self._latest.unix_ns(since_ns) - _WINDOW_NS:
            raise self._refusal('old', f'{member.name} signed it before a message that was '
                                'already received')
        if not is_kept and (sealed_ns < since_ns or sealed_ns < self._forgotten.unix_ns(since_ns)):
            raise SignedEarlier(f'{self._kind}.before: {member.name} signed it before this '
                                'process subscribed')

    def _note(self, who: Tuple[bytes, int], sealed_ns: int, common: bytes, since_ns: int,
              now_ns: int) -> None:
        """Remember the newest word of a session, and forget sessions that ended long ago."""
        if who not in self._newest and len(self._newest) >= _SESSIONS_MAX:
            kept = sorted(self._newest.items(), key=lambda item: item[1])[_SESSIONS_MAX // 2:]
            self._newest = dict(kept)
            # What is forgotten could come again; so nothing counts that is as old.
            _, (oldest_ns, _) = kept[0]
            self._forgotten = self._forgotten.raised_to(oldest_ns, since_ns, now_ns)
        self._newest[who] = sealed_ns, common
        if self._rule.latest:
            self._latest = self._latest.raised_to(sealed_ns, since_ns, now_ns)


def _is_tag(tag: bytes, digest: bytes, key: bytes) -> bool:
    return hmac.compare_digest(tag, blake2b(digest, key=key, digest_size=_TAG_SIZE).digest())
