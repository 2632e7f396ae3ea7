# Requests one action from a robot's payload device.
# Topic: <robot>/load_command, reliable. Repeat it until LoadState reports its action_id.

std_msgs/Header header              # stamp: ROS time when sent
string robot_id                     # robot ID
string action_id                    # idempotency key; an action with a known ID is not started again

uint8 ACTION_PICK=1                 # pick up the load
uint8 ACTION_DROP=2                 # set the load down
uint8 ACTION_DOCK=3                 # connect to the dock
uint8 ACTION_CHARGE=4               # start charging
uint8 ACTION_CANCEL=5               # stop the action with this action_id, if it can still be stopped
uint8 ACTION_INSPECT=6              # inspect this place with the device's sensors; safe to repeat
uint8 ACTION_ACT=7                  # run the custom action `action_name`; must never run twice
uint8 ACTION_REPEATABLE_ACT=8       # run the custom action `action_name`; safe to repeat
uint8 ACTION_PAUSE=9                # halt the running action with this action_id at once, and keep holding the load
uint8 ACTION_RESUME=10              # continue the paused action with this action_id
uint8 action                        # one of ACTION_*

string order_id                     # order that the action belongs to
string place                        # station or storage place of the action
string action_name                  # ACTION_ACT, ACTION_REPEATABLE_ACT: name of the custom action, from the order
rcl_interfaces/Parameter[] parameters  # action parameters from the order: booleans, integers, doubles, strings
