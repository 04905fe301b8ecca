# VGG-16 on CIFAR-10, 16 nodes with Aries (Ok-Topk, PPoPP'22). The host costs and the synthetic gradients
# are those of BERT in ok-topk.yaml. Only the compute time is fitted, to oktopk.
scenario: ../scenarios/sparse-bert.yaml
set:
  name: ok-topk-vgg
  ranks: 16
  collective: {kind: oktopk, elements: 14728266, density: 2%}
  workload.compute: {distribution: constant, value: 49ms}
  costs.staging: 0.56ns
  costs.sort: 94ns
  costs.residual: 0.262ns
  costs.search: 23ns
  costs.region: 0.3ms
  costs.region_copy: 0.56ns
zip:
  collective.kind: [topka, topkdsa, gtopk, gaussiank, oktopk]
  collective.nudging: [~, ~, ~, vgg, vgg]
  collective.tau_prime: [~, ~, ~, ~, 32]
  steps: [~, ~, ~, ~, 64]
  warmup: [~, ~, ~, ~, 32] # one whole period, with its exact threshold
  gradients: [~, ~, ~, {values: normal, overlap: 0}, ~]
