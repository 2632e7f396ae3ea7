# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Who may say what in a fleet: keys, and the seals that words carry.

To be read in this order:

-   `keys.py`: the secret of one member, and what others know of it.
-   `roster.py`: the list of all members with their roles, signed by whoever gives out keys.
-   `key_authority.py`: the folder of that person: makes, renews and revokes keys.
-   `keyring.py`: what one process has of all that, read again when its files change.
-   `message_authentication.py`: puts a seal behind the bytes of a word, and checks and takes it
    off.

Nothing here knows ROS or a clock: the time is passed in. docs/how_to/authentication.md says
against what it helps, and why it is built so.
"""
