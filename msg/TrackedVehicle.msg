# The position of a manually driven vehicle, such as a forklift. Part of TrackedVehicles and GetObstacles.

string vehicle_id                   # 1 to 64 letters, digits, '_', '-' or '.'
float64 x                           # center [m], in the coordinates that the site file uses for `level`
float64 y                           # [m]
float32 yaw                         # heading [rad]
float32 speed                       # along the heading, negative in reverse [m/s]
float32 radius                      # of a circle that contains the vehicle and its load [m]; 0: 1 m
string level                        # level of the site; empty: x and y are in the map frame
float32 age                         # time since the position was measured [s]
