# The custom action and action parameters of an order, or of one of its legs. Part of OrderTerms.
# To wait for a person (KIND_MOVE, KIND_GO, KIND_ACT), add any of these to `parameters`; no robot receives them:
# `confirm/at` (pick, drop or both), `confirm/timeout_s`, `confirm/on_timeout` (fail or continue), `confirm/prompt`.
int8 leg -1                         # KIND_SEQUENCE: index of the leg, from 0; default: the order itself
string action                       # KIND_ACT: name of the custom action; only robots that list it in `tools` can run it
bool repeatable                     # KIND_ACT: the action is safe to repeat, so it is never in doubt
rcl_interfaces/Parameter[] parameters       # KIND_INSPECT, KIND_ACT: action parameters (booleans, integers, doubles, strings)
rcl_interfaces/Parameter[] pick_parameters  # KIND_MOVE: parameters of the pick
rcl_interfaces/Parameter[] drop_parameters  # KIND_MOVE: parameters of the drop
