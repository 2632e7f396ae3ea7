# A process acknowledges a tick: simulation time waits for it at `until`.
# Topic: /fleet/<site>/simulation/ack, best effort, after each tick and repeated while time stands still.

string site_id                      # site that is simulated
string process                      # full name of the node
string host                         # identifies the machine, as in SimulationTime
uint32 pid                          # process id there; the simulator does not wait for a killed or stopped process
uint32 run                          # the run that this process is in
float64 time                        # [s] its simulation time now
float64 until                       # [s] time may advance this far without it; infinite: it no longer ticks
