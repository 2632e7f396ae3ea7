# An order for the fleet. Resending an order_id is idempotent, from any client; with different contents it is rejected.
# Topic: /fleet/<site>/order, reliable. Repeat it until a TaskStatus with its order_id arrives.

std_msgs/Header header              # stamp: ROS time when the order was created or sent; rejected if so old that its ID may have expired; zero: not specified
string site_id                      # ID of the site that is to execute the order
string order_id                     # idempotency key, 1 to 56 characters of [A-Za-z0-9_.-]; retained for four weeks after the order ends
string trace_id                     # follows the order through all logs and messages; empty: generated

uint8 KIND_MOVE=1                   # pick up a load at `pick` and set it down at `drop`
uint8 KIND_GO=2                     # drive to `drop`
uint8 KIND_INSPECT=3                # inspect each of `places`
uint8 KIND_CHARGE=4                 # charge at `drop`; if that is empty, at any free charger
uint8 KIND_PARK=5                   # park at `drop`
uint8 KIND_SEQUENCE=6               # execute `legs` in turn, all with one robot
uint8 KIND_ACT=7                    # run a custom action at `drop`; OrderTerms names the action
uint8 kind                          # one of KIND_*

string pick                         # KIND_MOVE: station or storage place where the load is; empty: where the ledger has `load_id`
string drop                         # destination place; empty with KIND_MOVE or KIND_GO: only queries the status of order_id
string[] alternates                 # KIND_MOVE: alternative destinations if `drop` is blocked or occupied, best first
string[] places                     # KIND_INSPECT: places to inspect
TaskLeg[] legs                      # KIND_SEQUENCE: the legs
string load_id                      # ID of the load, such as a pallet number; optional

uint8 PRIORITY_LOW=0                # executed when no other order is waiting
uint8 PRIORITY_NORMAL=100           # normal priority
uint8 PRIORITY_HIGH=200             # executed before normal orders
uint8 priority                      # 0 to 255, higher first; default: PRIORITY_LOW

builtin_interfaces/Time deadline    # ROS time by which it should be done; zero: none

string robot_id                     # the only robot that may execute it; empty: any
float32 load_mass_kg                # [kg] mass of the load; 0: unknown
string[] tools                      # tools that the robot must have
string client                       # name of the submitting client, for display and quotas; optional

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned
