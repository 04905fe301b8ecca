# Sparse allreduce of BERT's gradients on 32 nodes with Aries (Ok-Topk, PPoPP'22).
#
# ok-topk.md gives the origin of each cost. For oktopk, only steps between exact thresholds count.
scenario: ../scenarios/sparse-bert.yaml
set:
  workload.compute: {distribution: constant, value: 260ms}
  costs.staging: 0.56ns
  costs.sort: 94ns
  costs.residual: 0.262ns
  costs.search: 23ns
  costs.region: 0.3ms
  costs.region_copy: 0.56ns
zip:
  collective.kind: [dense, topka, topkdsa, gtopk, gaussiank, oktopk]
  costs.reduce: [1.09ns, ~, ~, ~, ~, ~]
  collective.nudging: [~, ~, ~, ~, none, ~]
  collective.tau_prime: [~, ~, ~, ~, ~, 8]
  collective.tau: [~, ~, ~, ~, ~, 4]
  steps: [~, ~, ~, ~, ~, 16]
  warmup: [~, ~, ~, ~, ~, 9]
  gradients: [~, ~, ~, ~, {values: normal, overlap: 0}, ~]
