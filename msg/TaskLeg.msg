# One leg of a sequence order. One robot executes all legs in turn; see TaskOrder.
uint8 kind                          # one of TaskOrder.KIND_*, but not KIND_SEQUENCE
string pick                         # as in TaskOrder
string drop                         # as in TaskOrder
string[] alternates                 # as in TaskOrder
string[] places                     # as in TaskOrder
string load_id                      # as in TaskOrder
