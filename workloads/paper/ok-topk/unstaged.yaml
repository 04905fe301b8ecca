# BERT's dense allreduce without staging through the host's memory.
scenario: ../../scenarios/sparse-bert.yaml
set: {name: unstaged, collective.kind: dense}
