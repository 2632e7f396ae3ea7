<?xml version="1.0" encoding="UTF-8" ?>
<!--
  Fast DDS for a whole fleet on one machine, as `swarm demo` starts it.

  UDP only: a process that is killed leaves its shared-memory segments behind, and the demo kills
  processes on purpose. ROS's own LOCALHOST discovery range always adds shared memory and lets only
  32 participants find each other, so this profile replaces it: use it together with
  ROS_AUTOMATIC_DISCOVERY_RANGE=SYSTEM_DEFAULT. Sockets are bound to 127.0.0.1 and nothing is sent
  by multicast, so no other machine is reached.

  The port range of one ROS domain has room for 119 participants.

  Every participant announces itself twice per second instead of every 3 s, the default. A starting
  participant announces itself before it listens, so it misses the first replies and must wait for
  its peers' next periodic announcement. The shorter period lets a restarted coordinator rejoin, and
  a `swarm` command connect, in under a second; its CPU cost grows with the number of participants.
-->
<dds xmlns="http://www.eprosima.com/XMLSchemas/fastRTPS_Profiles">
  <profiles>
    <transport_descriptors>
      <transport_descriptor>
        <transport_id>one_host_udp</transport_id>
        <type>UDPv4</type>
        <!-- Room for camera images, as far as net.core.rmem_max allows. -->
        <receiveBufferSize>4194304</receiveBufferSize>
        <maxInitialPeersRange>119</maxInitialPeersRange>
        <interfaceWhiteList>
          <address>127.0.0.1</address>
        </interfaceWhiteList>
      </transport_descriptor>
    </transport_descriptors>
    <participant profile_name="one_host" is_default_profile="true">
      <rtps>
        <builtin>
          <!-- an explicit unicast locator, so that none is added for multicast -->
          <metatrafficUnicastLocatorList>
            <locator/>
          </metatrafficUnicastLocatorList>
          <initialPeersList>
            <locator>
              <udpv4>
                <address>127.0.0.1</address>
              </udpv4>
            </locator>
          </initialPeersList>
          <discovery_config>
            <leaseAnnouncement>
              <sec>0</sec>
              <nanosec>500000000</nanosec>
            </leaseAnnouncement>
          </discovery_config>
          <mutation_tries>119</mutation_tries>
        </builtin>
        <userTransports>
          <transport_id>one_host_udp</transport_id>
        </userTransports>
        <useBuiltinTransports>false</useBuiltinTransports>
      </rtps>
    </participant>
  </profiles>
</dds>
