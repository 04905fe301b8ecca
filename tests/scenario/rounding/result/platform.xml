<?xml version='1.0'?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<!-- One switch: 2 nodes. No congestion inside the network.
     Written by pcollsim for 2 ranks; docs/evidence/network-models.md has the sources of the numbers.
     256 times slower, for messages as much shorter. -->
<platform version="4.1">
  <config id="smpi">
    <prop id="network/crosstraffic" value="0"/>
    <prop id="network/TCP-gamma" value="1e12"/>
    <prop id="network/weight-S" value="34.27734375"/>
    <prop id="smpi/simulate-computation" value="no"/>
    <prop id="smpi/barrier" value="ompi_bruck"/>
    <prop id="smpi/async-small-thresh" value="32"/>
    <prop id="smpi/send-is-detached-thresh" value="32"/>
    <prop id="smpi/allreduce" value="ompi"/>
    <prop id="smpi/os" value="0:1.5e-07:0;2:1.5e-07:2.3552e-08;31:1.5e-07:0"/>
    <prop id="smpi/ois" value="0:1.5e-07:0;2:1.5e-07:2.3552e-08;31:1.5e-07:0"/>
    <prop id="smpi/or" value="0:2e-07:0;2:2e-07:2.3552e-08;31:2e-07:0"/>
    <prop id="smpi/lat-factor" value="0:1;47:4.25"/>
    <prop id="smpi/bw-factor" value="0:0.955"/>
  </config>
  <zone id="network" routing="Full">
      <cluster id="s0" prefix="node-" suffix="" radical="0-1" speed="500Gf" core="12" bw="39843750Bps" lat="500ns" sharing_policy="SPLITDUPLEX" loopback_bw="31250000Bps" loopback_lat="200ns" router_id="s0-gw"/>
  </zone>
</platform>
