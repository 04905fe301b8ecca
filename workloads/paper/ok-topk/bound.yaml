# When Ok-Topk's bound of 6k words holds: uniform, skewed and clustered positions.
scenario: ../../scenarios/sparse.yaml
set:
  collective: {kind: oktopk, elements: 100000, density: 1%, nudging: bert, tau_prime: 4, tau: 4}
  warmup: 8
zip:
  name: [bound-1, bound-2, bound-3, bound-4, bound-5, bound-6]
  gradients.skew: [1, 6, 6, 6, 6, 1]
  gradients.clusters: [1, 1, 1, 1, 1, 2]
  collective.repartition: [true, true, true, false, false, true]
  collective.balancing: [true, true, false, true, false, true]
