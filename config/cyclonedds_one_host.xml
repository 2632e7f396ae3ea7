<?xml version="1.0" encoding="UTF-8" ?>
<!--
  Cyclone DDS confined to one machine: for `swarm demo`, and for a robot that uses relays.

  ROS's LOCALHOST discovery range allows about 32 participants, and announces the address of a real
  interface, which may change. This profile uses loopback, and all 119 participants of a domain.
  Use it with ROS_AUTOMATIC_DISCOVERY_RANGE=SYSTEM_DEFAULT.
-->
<CycloneDDS xmlns="https://cdds.io/config">
  <Domain Id="any">
    <General>
      <Interfaces>
        <NetworkInterface address="127.0.0.1"/>
      </Interfaces>
      <AllowMulticast>false</AllowMulticast>
    </General>
    <Discovery>
      <ParticipantIndex>auto</ParticipantIndex>
      <MaxAutoParticipantIndex>119</MaxAutoParticipantIndex>
      <Peers>
        <Peer Address="127.0.0.1"/>
      </Peers>
    </Discovery>
  </Domain>
</CycloneDDS>
