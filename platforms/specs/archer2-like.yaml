# Like ARCHER2 at EPCC: Slingshot 10, with groups of 16 switches and 128 nodes (ARCHER2's user guide).
# One of a node's two ports is modelled. The 46 groups are from memory, not confirmed.
# The 4 links between two groups are a placeholder, and no measured job has tested them.
model: aries
links: slingshot-10
groups: 46
chassis: 1
routers: 16
nodes: 8
blue_links: 4
