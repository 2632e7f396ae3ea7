<?xml version="1.0" encoding="UTF-8" ?>
<!--
  Fast DDS for a fleet whose coordinators have network namespaces of their own, as the scenario
  `partition` of `swarm chaos` starts it.

  UDP only: shared memory would bypass the network that the scenario cuts. Discovery is by
  multicast on the bridge between the namespaces, which no other machine is connected to.
-->
<dds xmlns="http://www.eprosima.com/XMLSchemas/fastRTPS_Profiles">
  <profiles>
    <transport_descriptors>
      <transport_descriptor>
        <transport_id>namespaces_udp</transport_id>
        <type>UDPv4</type>
        <!-- Packets for an unreachable host must not block the node. -->
        <non_blocking_send>true</non_blocking_send>
      </transport_descriptor>
    </transport_descriptors>
    <participant profile_name="namespaces" is_default_profile="true">
      <rtps>
        <userTransports>
          <transport_id>namespaces_udp</transport_id>
        </userTransports>
        <useBuiltinTransports>false</useBuiltinTransports>
      </rtps>
    </participant>
  </profiles>
</dds>
