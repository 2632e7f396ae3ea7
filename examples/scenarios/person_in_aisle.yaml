description: >-
  A person steps out between two racks. The first robot's camera detects them, it stops, and the
  others take the north aisle. With `camera: false` the robot hits the person.
  Needs MuJoCo, OpenGL (libosmesa6) and ONNX Runtime.
site: ../../config/camera_site.yaml
duration_s: 120
lidar: true
robots: 3
robot: {camera: true}
camera_model: floor
people:
  # Hidden from the lidar, so that only the camera can stop a robot.
  - {at: [10, 2.6], walks_to: [10, 0], trigger_m: 6.5, stay_s: 25, hidden_from_lidar: true}
orders:
  - {order_id: first, kind: go, drop: dock_1, robot: r001}
  - {order_id: second, kind: go, drop: dock_2, robot: r002, at_s: 4}
  - {order_id: third, kind: go, drop: dock_3, robot: r003, at_s: 4}
