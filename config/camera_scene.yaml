# A person steps into the south aisle of camera_site.yaml, in a live fleet. In this folder:
#   ros2 launch robot_swarm_orch warehouse.launch.py site:=camera_site.yaml \
#       params_file:=camera_scene.yaml robots:=3 orders:=true rviz:=true rviz_robot:=r002
# Needs MuJoCo, OpenGL (libosmesa6) and ONNX Runtime. The detector was trained on synthetic images.
/**:
  ros__parameters:
    edge:
      camera: true
      camera_model: floor
    sim:
      camera_frames_per_s: 15.0  # 5 for each robot
      # Hidden from the lidar, so that only the camera can stop a robot.
      obstacles: ['10 2.6 0.3 person walks 10 0 6.5 25 hidden_from_lidar']
