# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
DTLS 1.2 (RFC 6347) for the link of a fleet with keys. OpenSSL does all of the cryptography.

`certificates` ties it to the roster, and `association` drives OpenSSL without a socket. A robot
has a `connector` for each relay, and a relay has one `listener`. They retransmit by the caller's
time. Key material is always random, but the number and timing of datagrams are reproducible.
"""
