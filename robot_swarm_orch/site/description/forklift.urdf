<?xml version="1.0"?>
<!--
  Copyright 2026 robot_swarm_orch contributors
  SPDX-License-Identifier: Apache-2.0

  A straddle forklift with differential drive, 1.5 m long and 0.7 m wide, forks ahead.
  base_link is on the floor, at the center of rotation. The visual "lid" is the status light.
  For scaling.py, links with geometry have their origin at x = 0, and boxes are not rotated.
-->
<robot name="forklift">
  <material name="frame"><color rgba="0.16 0.18 0.21 1"/></material>
  <material name="rubber"><color rgba="0.06 0.06 0.07 1"/></material>
  <material name="steel"><color rgba="0.62 0.65 0.68 1"/></material>
  <material name="lens"><color rgba="0.05 0.25 0.55 1"/></material>
  <material name="status"><color rgba="0.47 0.56 0.64 1"/></material>
  <material name="paint"><color rgba="0.98 0.72 0.05 1"/></material>

  <link name="base_link"/>

  <joint name="chassis_joint" type="fixed">
    <parent link="base_link"/>
    <child link="chassis"/>
    <origin xyz="0 0 0"/>
  </joint>
  <link name="chassis">
    <inertial>
      <origin xyz="-0.25 0 0.4"/>
      <mass value="130"/>
      <inertia ixx="14" ixy="0" ixz="0" iyy="22" iyz="0" izz="14"/>
    </inertial>
    <visual name="bumper">
      <origin xyz="-0.46 0 0.1"/>
      <geometry><box size="0.68 0.7 0.12"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="lidar">
      <origin xyz="-0.69 0 0.2"/>
      <geometry><cylinder radius="0.09" length="0.08"/></geometry>
      <material name="lens"/>
    </visual>
    <visual name="body">
      <origin xyz="-0.45 0 0.52"/>
      <geometry><box size="0.64 0.66 0.56"/></geometry>
      <material name="paint"/>
    </visual>
    <visual name="hood">
      <origin xyz="-0.37 0 0.92"/>
      <geometry><box size="0.44 0.58 0.24"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="left_mast">
      <origin xyz="-0.07 0.21 0.95"/>
      <geometry><box size="0.1 0.07 1.8"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="right_mast">
      <origin xyz="-0.07 -0.21 0.95"/>
      <geometry><box size="0.1 0.07 1.8"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="mast_top">
      <origin xyz="-0.07 0 1.89"/>
      <geometry><box size="0.14 0.52 0.08"/></geometry>
      <material name="paint"/>
    </visual>
    <visual name="lift_cylinder">
      <origin xyz="-0.07 0 1"/>
      <geometry><cylinder radius="0.03" length="1.7"/></geometry>
      <material name="steel"/>
    </visual>
    <visual name="lid">
      <origin xyz="-0.38 0 1.06"/>
      <geometry><box size="0.34 0.46 0.04"/></geometry>
      <material name="status"/>
    </visual>
    <visual name="cross_member">
      <origin xyz="0.04 0 0.035"/>
      <geometry><box size="0.32 0.5 0.03"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="leg_mount">
      <origin xyz="0.16 0 0.034"/>
      <geometry><box size="0.08 0.6 0.028"/></geometry>
      <material name="frame"/>
    </visual>
    <visual name="left_leg">
      <origin xyz="0.41 0.31 0.055"/>
      <geometry><box size="0.58 0.08 0.07"/></geometry>
      <material name="paint"/>
    </visual>
    <visual name="right_leg">
      <origin xyz="0.41 -0.31 0.055"/>
      <geometry><box size="0.58 0.08 0.07"/></geometry>
      <material name="paint"/>
    </visual>
    <visual name="camera_housing">
      <origin xyz="0.025 0 1.89"/>
      <geometry><box size="0.05 0.16 0.05"/></geometry>
      <material name="lens"/>
    </visual>
    <visual name="rear_caster">
      <origin xyz="-0.6 0 0.05"/>
      <geometry><sphere radius="0.05"/></geometry>
      <material name="steel"/>
    </visual>
    <collision name="bumper">
      <origin xyz="-0.46 0 0.1"/>
      <geometry><box size="0.68 0.7 0.12"/></geometry>
    </collision>
    <collision name="body">
      <origin xyz="-0.45 0 0.52"/>
      <geometry><box size="0.64 0.66 0.56"/></geometry>
    </collision>
    <collision name="hood">
      <origin xyz="-0.37 0 0.92"/>
      <geometry><box size="0.44 0.58 0.24"/></geometry>
    </collision>
    <collision name="left_mast">
      <origin xyz="-0.07 0.21 0.95"/>
      <geometry><box size="0.1 0.07 1.8"/></geometry>
    </collision>
    <collision name="right_mast">
      <origin xyz="-0.07 -0.21 0.95"/>
      <geometry><box size="0.1 0.07 1.8"/></geometry>
    </collision>
    <collision name="mast_top">
      <origin xyz="-0.07 0 1.89"/>
      <geometry><box size="0.14 0.52 0.08"/></geometry>
    </collision>
    <collision name="left_leg">
      <origin xyz="0.41 0.31 0.055"/>
      <geometry><box size="0.58 0.08 0.07"/></geometry>
    </collision>
    <collision name="right_leg">
      <origin xyz="0.41 -0.31 0.055"/>
      <geometry><box size="0.58 0.08 0.07"/></geometry>
    </collision>
    <collision name="rear_caster">
      <origin xyz="-0.6 0 0.05"/>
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
    <origin xyz="0 0 0.09"/>
    <axis xyz="0 0 1"/>
    <limit lower="0" upper="1.2" effort="15000" velocity="0.2"/>
  </joint>
  <link name="lift">
    <inertial>
      <origin xyz="0.15 0 0.1"/>
      <mass value="12"/>
      <inertia ixx="0.6" ixy="0" ixz="0" iyy="0.9" iyz="0" izz="0.8"/>
    </inertial>
    <visual name="carriage">
      <origin xyz="0 0 0.22"/>
      <geometry><box size="0.04 0.5 0.5"/></geometry>
      <material name="steel"/>
    </visual>
    <visual name="left_fork">
      <origin xyz="0.36 0.16 -0.02"/>
      <geometry><box size="0.68 0.1 0.04"/></geometry>
      <material name="steel"/>
    </visual>
    <visual name="right_fork">
      <origin xyz="0.36 -0.16 -0.02"/>
      <geometry><box size="0.68 0.1 0.04"/></geometry>
      <material name="steel"/>
    </visual>
    <collision name="carriage">
      <origin xyz="0 0 0.22"/>
      <geometry><box size="0.04 0.5 0.5"/></geometry>
    </collision>
    <collision name="left_fork">
      <origin xyz="0.36 0.16 -0.02"/>
      <geometry><box size="0.68 0.1 0.04"/></geometry>
    </collision>
    <collision name="right_fork">
      <origin xyz="0.36 -0.16 -0.02"/>
      <geometry><box size="0.68 0.1 0.04"/></geometry>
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
