<?xml version="1.0"?>
<?xml-model href="http://download.ros.org/schema/package_format3.xsd" schematypens="http://www.w3.org/2001/XMLSchema"?>
<package format="3">
  <name>robot_swarm_orch</name>
  <version>0.5.0</version>
  <description>
    Fleet management for mobile robots: replicated coordinators (Raft over DDS) assign orders and
    control traffic, and an edge node on each robot drives only the route reserved for it.
  </description>
  <maintainer email="maintainers@robot-swarm-orch.invalid">robot_swarm_orch contributors</maintainer>
  <license file="LICENSE">Apache-2.0</license>

  <!-- Optional features need packages from pip, and a robot needs only some of those below: see docs/installation.md -->
  <!-- Encrypted links need python3-openssl from apt, for which rosdep has no key. -->

  <buildtool_depend>ament_cmake</buildtool_depend>
  <buildtool_depend>rosidl_default_generators</buildtool_depend>

  <depend>action_msgs</depend>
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
  <exec_depend>ros2run</exec_depend>
  <exec_depend>rosgraph_msgs</exec_depend>
  <exec_depend>rosidl_default_runtime</exec_depend>
  <exec_depend>sensor_msgs</exec_depend>
  <exec_depend>std_srvs</exec_depend>
  <exec_depend>tf2_msgs</exec_depend>
  <exec_depend>unique_identifier_msgs</exec_depend>
  <exec_depend>visualization_msgs</exec_depend>

  <exec_depend version_gte="41.0.7">python3-cryptography</exec_depend>
  <exec_depend version_gte="0.7.1">python3-defusedxml</exec_depend>
  <exec_depend version_gte="0.26.0">python3-httpx</exec_depend>
  <exec_depend version_gte="3.6.3">python3-matplotlib</exec_depend>
  <exec_depend version_gte="1.0.3">python3-msgpack</exec_depend>
  <exec_depend version_gte="1.26.4">python3-numpy</exec_depend>
  <exec_depend version_gte="4.6.0">python3-opencv</exec_depend>
  <exec_depend version_gte="10.2.0">python3-pil</exec_depend>
  <exec_depend version_gte="3.1.2">python3-openpyxl</exec_depend>
  <exec_depend version_gte="0.19.0">python3-prometheus-client</exec_depend>
  <exec_depend version_gte="5.9.8">python3-psutil</exec_depend>
  <exec_depend version_gte="1.11.4">python3-scipy</exec_depend>
  <exec_depend version_gte="6.0.1">python3-yaml</exec_depend>

  <test_depend>ament_flake8</test_depend>
  <test_depend>ament_pep257</test_depend>
  <test_depend>launch_testing</test_depend>
  <test_depend>python3-hypothesis</test_depend>
  <test_depend>python3-pytest</test_depend>
  <test_depend>python3-pytest-xdist</test_depend>

  <member_of_group>rosidl_interface_packages</member_of_group>

  <export>
    <build_type>ament_python</build_type>
    <rosdoc2>rosdoc2.yaml</rosdoc2>
  </export>
</package>
