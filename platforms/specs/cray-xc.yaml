# A Cray XC as large as the ranks need, whose nodes cannot use both directions of their link in full.
# The limit is that of archer-like, fitted to ARCHER. The model aries alone has no such limit.
model: aries
node_bandwidth: 13.2GBps
