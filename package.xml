<?xml version="1.0"?>
<?xml-model href="http://download.ros.org/schema/package_format3.xsd" schematypens="http://www.w3.org/2001/XMLSchema"?>
<package format="3">
  <name>robot_swarm_orch</name>
  <version>0.1.0</version>
  <description>
    Orchestration for fleets of mobile robots: coordinators that elect a leader by consensus over DDS,
    edge nodes that drive only what they hold, and a simulated 100-robot warehouse.
  </description>
  <maintainer email="maintainers@robot-swarm-orch.invalid">robot_swarm_orch contributors</maintainer>
  <license file="LICENSE">Apache-2.0</license>

  <!-- Only for cameras, and from pip: python3-onnxruntime-pip (docs/perception.md) -->
  <!-- For the gateway, from pip too, since distributions have older ones: fastapi uvicorn httptools uvloop websockets PyJWT[crypto] -->
  <!-- Optional, from pip too: numba for sites of more than 5,000 nodes, mcap for `swarm log export`, paho-mqtt 2 for robots that speak VDA 5050, mujoco for simulated cameras and physics, ray for a perception node or `swarm verify` on several machines -->

  <buildtool_depend>ament_cmake</buildtool_depend>
  <buildtool_depend>rosidl_default_generators</buildtool_depend>

  <depend>builtin_interfaces</depend>
  <depend>geometry_msgs</depend>
  <depend>rcl_interfaces</depend>
  <depend>std_msgs</depend>

  <exec_depend>ament_index_python</exec_depend>
  <exec_depend>diagnostic_msgs</exec_depend>
  <exec_depend>launch</exec_depend>
  <exec_depend>launch_ros</exec_depend>
  <exec_depend>lifecycle_msgs</exec_depend>
  <exec_depend>nav_msgs</exec_depend>
  <exec_depend>rclpy</exec_depend>
  <exec_depend>ros2launch</exec_depend>
  <exec_depend>rosgraph_msgs</exec_depend>
  <exec_depend>rosidl_default_runtime</exec_depend>
  <exec_depend>sensor_msgs</exec_depend>
  <exec_depend>std_srvs</exec_depend>
  <exec_depend>tf2_ros_py</exec_depend>
  <exec_depend>visualization_msgs</exec_depend>

  <exec_depend>python3-cryptography</exec_depend>
  <exec_depend>python3-defusedxml</exec_depend>
  <exec_depend>python3-httpx</exec_depend>
  <exec_depend>python3-matplotlib</exec_depend>
  <exec_depend>python3-msgpack</exec_depend>
  <exec_depend>python3-numpy</exec_depend>
  <exec_depend>python3-opencv</exec_depend>
  <exec_depend>python3-pil</exec_depend>
  <exec_depend>python3-openpyxl</exec_depend>
  <exec_depend>python3-prometheus-client</exec_depend>
  <exec_depend>python3-psutil</exec_depend>
  <exec_depend>python3-scipy</exec_depend>
  <exec_depend>python3-yaml</exec_depend>

  <test_depend>ament_flake8</test_depend>
  <test_depend>ament_pep257</test_depend>
  <test_depend>launch_testing</test_depend>
  <test_depend>python3-hypothesis</test_depend>
  <test_depend>python3-pytest</test_depend>

  <member_of_group>rosidl_interface_packages</member_of_group>

  <export>
    <build_type>ament_python</build_type>
  </export>
</package>
