format: 1
scenario:
  ranks: 2
  steps: 16
  train: {model: hyperplane, dimensions: 4, points: 64, batch: 8, rate: 0.1, target_loss: 2, eval_every: 2}
  collective: {kind: majority, result: in-order, sync_period: 16}
  workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.5}}
  output: {trace: rounds}
vary: {collective.kind: [sync, majority]}
