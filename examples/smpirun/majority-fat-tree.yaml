# Majority allreduce on an InfiniBand fat tree: a randomly drawn rank starts each round.
# Run it in a copy of this directory:
#
#   smpirun -np 32 -no-privatize -platform fat-tree.xml -hostfile fat-tree.hosts \
#       --log=root.thres:warning "$(pcollsim --rank-program)" majority-fat-tree.yaml -o majority
#   pcollsim report majority
#
# For another run, remove the folder majority or name a new one. -np must equal `ranks`. After
# a change of ranks, platform or placement, first write SimGrid's two files again:
#
#   pcollsim platform majority-fat-tree.yaml -o fat-tree.xml --hostfile fat-tree.hosts
ranks: 32
steps: 256
# `pcollsim info presets` lists the clusters.
platform: {preset: edr-fat-tree}
# The ranks are scattered over the network, in the same way for every seed.
placement: round-robin-groups
# The gradient has 16 MiB, and may count at most four steps late.
collective: {kind: majority, bytes: 16MiB, max_staleness: 4}
# Each rank draws a compute time in each step. `pcollsim info distributions` lists other models.
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.45}}
