# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Message authentication: keys, roles and signatures.

Reading order:

-   `keys.py`: the secret and public key of one member.
-   `roster.py`: the list of all members and their roles, signed by the key authority.
-   `key_authority.py`: issues, rotates and revokes keys.
-   `keyring.py`: the keys of one process; `key_files.py` reloads them when their files change.
-   `message_authentication.py`: appends a signature to a serialized message, and verifies it.
-   `topic_rules.py`: which roles may publish and subscribe on each topic.

Nothing here imports ROS or reads a clock: callers pass the time in. For the threat model, see
docs/how_to/authentication.md.
"""
