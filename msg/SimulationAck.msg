# A process acknowledges a tick. Simulation time waits for that process at `until`.
# Topic: /fleet/<site>/simulation/ack, best effort, after each tick and repeated while time is stopped.

string site_id                      # ID of the simulated site
string process                      # full name of the node
string host                         # identifies the machine, as in SimulationTime
uint32 pid                          # process ID on that machine; the simulator does not wait for a killed or stopped process
uint32 run                          # current run of this process, as in SimulationTime
float64 time                        # [s] current simulation time of this process
float64 until                       # [s] time may advance this far without it; infinite: it no longer ticks
