<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1"><zone id="world" routing="Full">
<cluster id="c" prefix="node-" suffix="" radical="0-7" speed="1Gf" bw="2GBps" lat="3us"
 loopback_bw="40GBps" loopback_lat="0s"/>
</zone></platform>
