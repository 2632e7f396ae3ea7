# The demo warehouse: about 100 by 60 m, with lanes for about a hundred robots.
# Lengths in meters, in the map frame (x to the east, y to the north).
name: warehouse            # site name; also the site id in topics unless site_id is set
footprint_radius_m: 0.75   # radius of the loaded footprint, from the center of rotation [m]
pose_error_m: 0.1          # maximum localization plus tracking error of every robot [m]
zone_size_m: 25.0          # side length of the square zones in which neighbors exchange state [m]
pass_cost_s: 30.0          # route cost of driving through a station that is not the goal [s]
warehouse:                 # a parametric layout; robot_swarm_orch/site/warehouse.py generates it
  spacing_m: 2.0           # distance between neighboring nodes [m]
  columns: 26              # one-way aisles, an even number
  column_cells: 2          # nodes from one aisle to the next
  blocks: 3                # storage blocks from south to north, separated by cross bands
  block_cells: 5           # nodes of an aisle from band to band
  queue_cells: 2           # nodes to queue on before each station
  connector_every: 3       # in a station band, every nth column is a connector
  cross_cells: 2           # nodes between the two lanes of a cross band
  rack_margin_m: 1.1       # gap from the center of a lane to a rack [m]
  charger_every: 4         # every nth parking pocket is a charger
