# The words that each sparse kind sends, by the number of ranks.
scenario: ../../scenarios/sparse.yaml
set: {name: volume, collective.elements: 100000, steps: 3}
vary:
  ranks: [2, 4, 8, 12, 16, 32, 64]
zip:
  collective.kind: [dense, topka, topkdsa, gtopk, gaussiank, oktopk]
  collective.nudging: [~, ~, ~, ~, ~, bert]
  collective.tau_prime: [~, ~, ~, ~, ~, 4]
  collective.tau: [~, ~, ~, ~, ~, 4]
  steps: [~, ~, ~, ~, ~, 16]
  warmup: [~, ~, ~, ~, ~, 8]
  gradients: [~, ~, ~, ~, {values: normal, overlap: 0}, ~]
