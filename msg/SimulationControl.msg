# A command to the simulator.
# Topic: /fleet/<site>/simulation/control, reliable. SimulationTime.request_id confirms it.

uint8 COMMAND_PAUSE=1               # stop simulation time
uint8 COMMAND_RESUME=2              # resume simulation time
uint8 COMMAND_STEP=3                # pause, then advance by `value` seconds
uint8 COMMAND_SPEED=4               # request the real-time factor `value`; infinite: as fast as possible
uint8 COMMAND_RESET=5               # return robots to their start and restart the fleet from empty state
uint8 command                       # one of COMMAND_*

float64 value                       # argument of COMMAND_STEP [s] and of COMMAND_SPEED
uint64 request_id                   # a repeated ID is applied once; 0: every message is applied
string reason                       # optional human-readable reason; also makes the size variable, which leaves room for a signature
