# A synthetic map of a workshop, 24 by 16 m and tilted by 2 degrees, for docs/tutorials/nav2_robot.md.
# The door of its office is 0.9 m wide.
image: map.png
mode: trinary
resolution: 0.05
origin: [-1.5, -1.0, 0.0]
negate: 0
occupied_thresh: 0.65
free_thresh: 0.196
