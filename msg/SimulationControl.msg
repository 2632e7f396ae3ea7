# A command to the simulator.
# Topic: /fleet/<site>/simulation/control, reliable. SimulationTime.request_id confirms it.

uint8 COMMAND_PAUSE=1               # stop simulation time
uint8 COMMAND_RESUME=2              # let it run again
uint8 COMMAND_STEP=3                # pause, then advance by `value` seconds
uint8 COMMAND_SPEED=4               # request the real-time factor `value`; infinite: as fast as possible
uint8 COMMAND_RESET=5               # put robots back and start the fleet from empty state
uint8 command                       # one of COMMAND_*

float64 value                       # argument of COMMAND_STEP [s] and of COMMAND_SPEED
uint64 request_id                   # a repeated id is applied once; 0: each message is applied
string reason                       # for people; may be empty. A message of fixed size would have no room for a signature
