<?xml version="1.0"?>
<!--
  Copyright 2026 robot_swarm_orch contributors
  SPDX-License-Identifier: Apache-2.0

  A lifting AMR with differential drive, for a footprint radius of 0.75 m.
  base_link is on the floor, at the center of rotation. The visual "lid" is the status light.
  For scaling.py, links with geometry have their origin at x = 0, and boxes are not rotated.
-->
<robot name="default">
  <material name="shell"><color rgba="0.93 0.94 0.95 1"/></material>
  <material name="frame"><color rgba="0.16 0.18 0.21 1"/></material>
  <material name="rubber"><color rgba="0.06 0.06 0.07 1"/></material>
  <material name="steel"><color rgba="0.62 0.65 0.68 1"/></material>
  <material name="accent"><color rgba="0.96 0.47 0.08 1"/></material>
  <material name="lens"><color rgba="0.05 0.25 0.55 1"/></material>
  <material name="status"><color rgba="0.47 0.56 0.64 1"/></material>

  <link name="base_link"/>

  <joint name="chassis_joint" type="fixed">
    <parent link="base_link"/>
    <child link="chassis"/>
    <origin xyz="0 0 0"/>
  </joint>
  <link name="chassis">
    <inertial>
      <origin xyz="0 0 0.18"/>
      <mass value="130"/>
      <inertia ixx="4.5" ixy="0" ixz="0" iyy="10.5" iyz="0" izz="13.2"/>
    </inertial>
    <visual name="front_bumper">
      <origin xyz="0.34 0 0.105"/>
      <geometry><cylinder radius="0.39" length="0.11"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="rear_bumper">
      <origin xyz="-0.34 0 0.105"/>
      <geometry><cylinder radius="0.39" length="0.11"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="body">
      <origin xyz="0 0 0.28"/>
      <geometry><box size="0.68 0.76 0.12"/></geometry>
      <material name="shell"/>
    </visual>
    <visual name="nose">
      <origin xyz="0.34 0 0.279"/>
      <geometry><cylinder radius="0.38" length="0.118"/></geometry>
      <material name="accent"/>
    </visual>
    <visual name="tail">
      <origin xyz="-0.34 0 0.279"/>
      <geometry><cylinder radius="0.38" length="0.118"/></geometry>
      <material name="shell"/>
    </visual>
    <visual name="lidar">
      <origin xyz="0 0 0.19"/>
      <geometry><cylinder radius="0.2" length="0.06"/></geometry>
      <material name="lens"/>
    </visual>
    <visual name="lid">
      <origin xyz="-0.09 0 0.35"/>
      <geometry><box size="0.92 0.6 0.02"/></geometry>
      <material name="status"/>
    </visual>
    <visual name="camera_post">
      <origin xyz="0.41 0 0.435"/>
      <geometry><box size="0.04 0.08 0.19"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="camera_housing">
      <origin xyz="0.41 0 0.55"/>
      <geometry><box size="0.06 0.2 0.06"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="camera_lens">
      <origin xyz="0.444 0 0.55"/>
      <geometry><box size="0.01 0.14 0.035"/></geometry>
      <material name="lens"/>
    </visual>
    <visual name="front_caster">
      <origin xyz="0.45 0 0.05"/>
      <geometry><sphere radius="0.05"/></geometry>
      <material name="steel"/>
    </visual>
    <visual name="rear_caster">
      <origin xyz="-0.45 0 0.05"/>
      <geometry><sphere radius="0.05"/></geometry>
      <material name="steel"/>
    </visual>
    <collision name="front_bumper">
      <origin xyz="0.34 0 0.105"/>
      <geometry><cylinder radius="0.39" length="0.11"/></geometry>
    </collision>
    <collision name="rear_bumper">
      <origin xyz="-0.34 0 0.105"/>
      <geometry><cylinder radius="0.39" length="0.11"/></geometry>
    </collision>
    <collision name="body">
      <origin xyz="0 0 0.28"/>
      <geometry><box size="0.68 0.76 0.12"/></geometry>
    </collision>
    <collision name="camera_housing">
      <origin xyz="0.41 0 0.55"/>
      <geometry><box size="0.06 0.2 0.06"/></geometry>
    </collision>
    <collision name="front_caster">
      <origin xyz="0.45 0 0.05"/>
      <geometry><sphere radius="0.05"/></geometry>
    </collision>
    <collision name="rear_caster">
      <origin xyz="-0.45 0 0.05"/>
      <geometry><sphere radius="0.05"/></geometry>
    </collision>
  </link>

  <joint name="left_wheel_joint" type="continuous">
    <parent link="chassis"/>
    <child link="left_wheel"/>
    <origin xyz="0 0.3 0.1"/>
    <axis xyz="0 1 0"/>
  </joint>
  <link name="left_wheel">
    <inertial>
      <origin xyz="0 0 0"/>
      <mass value="4"/>
      <inertia ixx="0.012" ixy="0" ixz="0" iyy="0.02" iyz="0" izz="0.012"/>
    </inertial>
    <visual name="left_tire">
      <origin xyz="0 0 0" rpy="1.5707963268 0 0"/>
      <geometry><cylinder radius="0.1" length="0.08"/></geometry>
      <material name="rubber"/>
    </visual>
    <visual name="left_hub">
      <origin xyz="0 0 0" rpy="1.5707963268 0 0"/>
      <geometry><cylinder radius="0.06" length="0.09"/></geometry>
      <material name="steel"/>
    </visual>
    <collision name="left_tire">
      <origin xyz="0 0 0" rpy="1.5707963268 0 0"/>
      <geometry><cylinder radius="0.1" length="0.08"/></geometry>
    </collision>
  </link>

  <joint name="right_wheel_joint" type="continuous">
    <parent link="chassis"/>
    <child link="right_wheel"/>
    <origin xyz="0 -0.3 0.1"/>
    <axis xyz="0 1 0"/>
  </joint>
  <link name="right_wheel">
    <inertial>
      <origin xyz="0 0 0"/>
      <mass value="4"/>
      <inertia ixx="0.012" ixy="0" ixz="0" iyy="0.02" iyz="0" izz="0.012"/>
    </inertial>
    <visual name="right_tire">
      <origin xyz="0 0 0" rpy="1.5707963268 0 0"/>
      <geometry><cylinder radius="0.1" length="0.08"/></geometry>
      <material name="rubber"/>
    </visual>
    <visual name="right_hub">
      <origin xyz="0 0 0" rpy="1.5707963268 0 0"/>
      <geometry><cylinder radius="0.06" length="0.09"/></geometry>
      <material name="steel"/>
    </visual>
    <collision name="right_tire">
      <origin xyz="0 0 0" rpy="1.5707963268 0 0"/>
      <geometry><cylinder radius="0.1" length="0.08"/></geometry>
    </collision>
  </link>

  <joint name="lift_joint" type="prismatic">
    <parent link="chassis"/>
    <child link="lift"/>
    <origin xyz="0 0 0.39"/>
    <axis xyz="0 0 1"/>
    <limit lower="0" upper="0.08" effort="15000" velocity="0.2"/>
  </joint>
  <link name="lift">
    <inertial>
      <origin xyz="-0.09 0 0"/>
      <mass value="12"/>
      <inertia ixx="0.2" ixy="0" ixz="0" iyy="0.58" iyz="0" izz="0.77"/>
    </inertial>
    <visual name="deck">
      <origin xyz="-0.09 0 -0.015"/>
      <geometry><box size="0.76 0.44 0.03"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="lift_column">
      <origin xyz="-0.09 0 -0.08"/>
      <geometry><cylinder radius="0.12" length="0.1"/></geometry>
      <material name="steel"/>
    </visual>
    <collision name="deck">
      <origin xyz="-0.09 0 -0.015"/>
      <geometry><box size="0.76 0.44 0.03"/></geometry>
    </collision>
  </link>

  <!-- Where the simulated lidar is, and the defaults of the camera_* parameters. -->
  <joint name="laser_joint" type="fixed">
    <parent link="chassis"/>
    <child link="laser"/>
    <origin xyz="0 0 0.2"/>
  </joint>
  <link name="laser"/>
  <joint name="camera_joint" type="fixed">
    <parent link="chassis"/>
    <child link="camera_link"/>
    <origin xyz="0.45 0 0.55" rpy="0 0.349 0"/>
  </joint>
  <link name="camera_link"/>
  <joint name="camera_optical_joint" type="fixed">
    <parent link="camera_link"/>
    <child link="camera_optical_frame"/>
    <origin xyz="0 0 0" rpy="-1.5707963268 0 -1.5707963268"/>
  </joint>
  <link name="camera_optical_frame"/>
</robot>
