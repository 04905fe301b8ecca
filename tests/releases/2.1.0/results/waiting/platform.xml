<?xml version='1.0'?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<!-- Cray XC dragonfly (Aries), spread: 4 nodes in 1 group(s) of up to 384.
     Written by pcollsim for 4 ranks; docs/evidence/network-models.md has the sources of the numbers. -->
<platform version="4.1">
  <config id="smpi">
    <prop id="network/crosstraffic" value="0"/>
    <prop id="network/optim" value="Full"/>
    <prop id="network/TCP-gamma" value="1e12"/>
    <prop id="network/weight-S" value="8775"/>
    <prop id="smpi/simulate-computation" value="no"/>
    <prop id="smpi/barrier" value="ompi_bruck"/>
    <prop id="smpi/async-small-thresh" value="8192"/>
    <prop id="smpi/send-is-detached-thresh" value="8192"/>
    <prop id="smpi/allreduce" value="ompi"/>
    <prop id="smpi/os" value="0:1.5e-07:0;512:1.5e-07:9.2e-11;8191:1.5e-07:0"/>
    <prop id="smpi/ois" value="0:1.5e-07:0;512:1.5e-07:9.2e-11;8191:1.5e-07:0"/>
    <prop id="smpi/or" value="0:2e-07:0;512:2e-07:9.2e-11;8191:2e-07:0"/>
    <prop id="smpi/lat-factor" value="0:1;8207:4.25"/>
    <prop id="smpi/bw-factor" value="0:0.955"/>
  </config>
  <zone id="network" routing="Full">
      <cluster id="s0" prefix="nid" suffix="" radical="0-3" speed="500Gf" core="12" bw="10200000000Bps" lat="500ns" sharing_policy="SPLITDUPLEX" loopback_bw="8000000000Bps" loopback_lat="200ns" router_id="s0-gw"/>
  </zone>
</platform>
