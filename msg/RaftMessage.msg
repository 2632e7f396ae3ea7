# The envelope of a message between coordinators.
# Topic: /fleet/<site>/raft/<coordinator>, reliable, volatile: a Raft message for the coordinator named in `to`.
# Topic: /fleet/<site>/presence, best effort: each coordinator announces itself, so that duplicates are detected.

string site_id                      # site ID
string cluster_id                   # cluster that the log belongs to; a restored backup gets a new one
string sender                       # ID of the sending coordinator
string to                           # ID of the receiving coordinator; empty: all

uint8 VERSION=1                     # payload format of this release
uint8 version                       # payload format; other formats are rejected and counted
uint8[] payload                     # the message, encoded by raft/messages.py

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

uint64 NO_GROUP=1                   # the sender's log has no group ID yet
uint64 group_id                     # random ID of the coordinator cluster that the sender's log belongs to, or NO_GROUP; 0: an older release
