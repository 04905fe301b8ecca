format: 2
scenario:
  name: job
  ranks: 4
  steps: 20
  collective: {kind: solo, bytes: 64}
  workload: {compute: {distribution: empirical, unit: 1ms, file: my data/calm.csv}}
vary:
  workload.compute.file: ["my data/calm.csv", "my data/büsy.csv"]
  workload.delay: [1ms, {distribution: empirical, unit: 1ms, file: "my data/calm.csv"}]
