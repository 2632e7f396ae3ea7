# The clock of a simulated fleet. Subscribers extrapolate: min(limit, time + rate * (their steady clock - steady)).
# Topic: /fleet/<site>/simulation/time, best effort, with each step and at least ten times per real second.

string site_id                      # ID of the simulated site
string host                         # identifies the machine; on another one, `steady` is replaced by the time of arrival
uint32 run                          # number of resets so far; subscribers restart from empty state when it increases
float64 steady                      # [s] the simulator's steady clock when the simulation time was `time`
float64 time                        # [s] simulation time; never decreases, not even at a reset
float64 rate                        # simulated seconds per real second from then on
float64 limit                       # [s] simulation time does not pass this until a later message raises it
int64 ros_offset                    # [ns] ROS time minus simulation time
float64 speed                       # requested real-time factor; infinite: as fast as possible
float64 real_time_factor            # real-time factor measured over the last seconds; 0 while paused
bool paused                         # true while paused
uint64 request_id                   # request_id of the latest SimulationControl that was applied
