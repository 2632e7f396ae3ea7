<?xml version="1.0" encoding="UTF-8" ?>
<!--
  Cyclone DDS for a site without multicast; see docs/how_to/middleware.md.

  Copy it to each machine, and enter the fleet's interface and your servers. Use it with
  ROS_AUTOMATIC_DISCOVERY_RANGE=SYSTEM_DEFAULT.
-->
<CycloneDDS xmlns="https://cdds.io/config">
  <Domain Id="any">
    <General>
      <Interfaces>
        <NetworkInterface name="eth0"/>
      </Interfaces>
      <AllowMulticast>false</AllowMulticast>
    </General>
    <Discovery>
      <ParticipantIndex>auto</ParticipantIndex>
      <!-- ROS processes per machine. Each announcement goes to this many ports of every peer. -->
      <MaxAutoParticipantIndex>32</MaxAutoParticipantIndex>
      <!-- Machines find each other this soon after a long outage. -->
      <SPDPInterval>3 s</SPDPInterval>
      <!-- Every machine that runs a node of the fleet, except robots that use relays. -->
      <Peers>
        <Peer Address="10.0.0.11"/>
        <Peer Address="10.0.0.12"/>
        <Peer Address="10.0.0.13"/>
      </Peers>
    </Discovery>
  </Domain>
</CycloneDDS>
