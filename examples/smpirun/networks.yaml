# Four kinds of allreduce on two networks, with three seeds each:
#
#   pcollsim sweep networks.yaml -o networks
#   pcollsim report networks --plots plots
#
# A sweep uses the built-in event kernel. With `--machine smpi`, it starts smpirun for each run.
scenario: solo-aries.yaml
vary:
  collective.kind: [sync, majority, solo, pipe-sgd]
  platform.preset: [cray-xc, edr-fat-tree]
repeat: 3
