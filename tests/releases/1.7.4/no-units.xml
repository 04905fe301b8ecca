<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1"><zone id="site" routing="Full">
<cluster id="a" prefix="a" suffix="" radical="0-1" router_id="gate-a" speed="1e9" bw="1e9" lat="2e-6" bb_bw="9e9" bb_lat="1e-6"/>
<cluster id="b" prefix="b" suffix="" radical="0-1" router_id="gate-b" speed="1e9" bw="1e9" lat="2e-6" bb_bw="9e9" bb_lat="1e-6"/>
<link id="wire" bandwidth="1e9" latency="1e-6"/>
<zoneRoute src="a" dst="b" gw_src="misspelled" gw_dst="gate-b"><link_ctn id="wire"/></zoneRoute>
</zone></platform>
