# Copies the stop record between coordinators. Each numbers the changes to its own file, and sends those that another lacks.
# Topic: /fleet/<site>/standstill_sync, best effort.

string site_id                      # ID of the site
string sender                       # ID of the coordinator
uint64 store_id                     # random ID of the sender's file
uint64 newest                       # number of the latest change to that file
uint64[] known_stores               # files of other coordinators that the sender has copied from
uint64[] known_changes              # for each of them, the change up to which it has copied
uint64 after                        # `stops` has the changes after this one
uint64 upto                         # and up to this one
Standstill[] stops                  # the changed stops
