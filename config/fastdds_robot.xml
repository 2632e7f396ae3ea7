<?xml version="1.0" encoding="UTF-8" ?>
<!--
  Fast DDS profile for a robot with internal networks (for its lidars, say) besides the fleet network.

  Fast DDS announces every address of a machine, and peers send to all of them. From outside, a
  robot's internal addresses are unreachable or belong to another robot's lidar. List the interface
  of the fleet network here; `lo` is for the other programs on the robot. UDP only, because shared
  memory fails between different users of a machine.
-->
<dds xmlns="http://www.eprosima.com/XMLSchemas/fastRTPS_Profiles">
  <profiles>
    <transport_descriptors>
      <transport_descriptor>
        <transport_id>robot_udp</transport_id>
        <type>UDPv4</type>
        <!-- Room for camera images, as far as net.core.rmem_max allows. -->
        <receiveBufferSize>4194304</receiveBufferSize>
        <!-- Packets for an unreachable host must not block the node. -->
        <non_blocking_send>true</non_blocking_send>
        <interfaceWhiteList>
          <interface>lo</interface>
          <interface>wlan0</interface>
        </interfaceWhiteList>
      </transport_descriptor>
    </transport_descriptors>
    <participant profile_name="robot" is_default_profile="true">
      <rtps>
        <userTransports>
          <transport_id>robot_udp</transport_id>
        </userTransports>
        <useBuiltinTransports>false</useBuiltinTransports>
      </rtps>
    </participant>
  </profiles>
</dds>
