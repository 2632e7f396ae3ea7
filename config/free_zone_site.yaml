# A small site with a free zone: a loop of one-way lanes, and a square beside it where robots
# navigate freely. `./swarm demo --site-file config/free_zone_site.yaml --robots 5` runs it.
name: square_hall          # site name; also the site id in topics unless site_id is set
footprint_radius_m: 0.75   # radius of the loaded footprint, from the center of rotation [m]
pose_error_m: 0.1          # maximum localization plus tracking error of every robot [m]
nodes:                     # where robots stop and turn: [x, y], in meters, map frame
  a1: [0.0, 0.0]           # the loop, lower row
  a2: [2.0, 0.0]           # lower row
  a3: [4.0, 0.0]           # lower row
  a4: [6.0, 0.0]           # lower row
  a5: [8.0, 0.0]           # lower row
  a6: [10.0, 0.0]          # lower row
  a7: [12.0, 0.0]          # lower row
  b1: [0.0, 2.0]           # the loop, upper row
  b2: [2.0, 2.0]           # upper row
  b3: [4.0, 2.0]           # upper row
  b4: [6.0, 2.0]           # upper row
  b5: [8.0, 2.0]           # upper row
  b6: [10.0, 2.0]          # upper row
  b7: [12.0, 2.0]          # upper row
  west: [2.0, 4.0]         # an entrance of the square
  east: [10.0, 4.0]        # the other entrance
  p1: [2.0, -2.0]          # pockets to park in
  p2: [4.0, -2.0]          # pocket
  p3: [6.0, -2.0]          # pocket
  p4: [8.0, -2.0]          # pocket
  p5: [10.0, -2.0]         # pocket
  p6: [12.0, -2.0]         # pocket
edges:                     # lanes; third item: both (default) or oneway
  - [a1, a2, oneway]       # the loop: eastbound on the lower row
  - [a2, a3, oneway]       # lower row
  - [a3, a4, oneway]       # lower row
  - [a4, a5, oneway]       # lower row
  - [a5, a6, oneway]       # lower row
  - [a6, a7, oneway]       # lower row
  - [a7, b7, oneway]       # up
  - [b7, b6, oneway]       # westbound on the upper row
  - [b6, b5, oneway]       # upper row
  - [b5, b4, oneway]       # upper row
  - [b4, b3, oneway]       # upper row
  - [b3, b2, oneway]       # upper row
  - [b2, b1, oneway]       # upper row
  - [b1, a1, oneway]       # down
  - [b2, west]             # to an entrance
  - [b6, east]             # to an entrance
  - [a2, p1]               # to the pockets
  - [a3, p2]               # pocket
  - [a4, p3]               # pocket
  - [a5, p4]               # pocket
  - [a6, p5]               # pocket
  - [a7, p6]               # pocket
free_zones:                # areas without lanes
  square:                  # name of the zone
    polygon: [[-1.0, 4.9], [13.0, 4.9], [13.0, 14.0], [-1.0, 14.0]]  # convex, [x, y]
    doors: [west, east]    # entrance nodes
    speed_mps: 0.5         # speed limit in the zone [m/s]
places:                    # name: [kind, node], or in a zone [kind, zone, x, y]
  shelf_1: [storage, a4]   # on the loop
  shelf_2: [storage, b4]   # on the loop
  dock_1: [station, b7]    # on the loop
  pad_1: [storage, square, 0.1, 9.5]    # along the border, so that others can pass
  pad_2: [storage, square, 1.5, 13.0]   # in the square
  pad_3: [station, square, 10.5, 13.0]  # in the square
  pad_4: [station, square, 11.9, 9.5]   # in the square
  wait_1: [parking, square, 4.5, 13.0]  # for yielding: the zone needs more places than robots
  wait_2: [parking, square, 7.5, 13.0]  # for yielding
  park_1: [parking, p1]    # a place for each robot to start from
  park_2: [parking, p2]    # pocket
  park_3: [parking, p3]    # pocket
  park_4: [parking, p4]    # pocket
  park_5: [parking, p5]    # pocket
  park_6: [parking, p6]    # pocket
