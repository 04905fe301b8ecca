# Like the CPU partition of LUMI: Slingshot 11, with 8 groups of 16 switches of 16 nodes (LUMI's user
# guide). The 16 links between two groups are derived from the 22.4 TB/s that the guide states.
# Their latency is a placeholder, and no measured job has tested them.
model: aries
links: slingshot-11
groups: 8
chassis: 1
routers: 16
nodes: 16
blue_links: 16
