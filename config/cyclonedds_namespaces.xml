<?xml version="1.0" encoding="UTF-8" ?>
<!--
  Cyclone DDS for a fleet in network namespaces, as `swarm chaos` starts it.

  Discovery is by multicast on the bridge between the namespaces, which no other machine is
  connected to. Data is unicast, so that a link between two hosts can be cut.
-->
<CycloneDDS xmlns="https://cdds.io/config">
  <Domain Id="any">
    <General>
      <AllowMulticast>spdp</AllowMulticast>
    </General>
    <Discovery>
      <!-- Hosts find each other this soon after a long partition. -->
      <SPDPInterval>3 s</SPDPInterval>
    </Discovery>
  </Domain>
</CycloneDDS>
