# Written by pcollsim sweep (7a5329b63314aa0a). Once you edit this file, no sweep replaces it.
format: 2
scenario:
  name: job
  ranks: 4
  steps: 20
  collective: {kind: solo, bytes: 64}
  workload:
    compute: {distribution: empirical, unit: 1ms, file: "../my data/calm.csv"}
vary:
  workload.compute.file: ["../my data/calm.csv", "../my data/büsy.csv"]
  workload.delay:
    - 1ms
    - {distribution: empirical, unit: 1ms, file: "../my data/calm.csv"}
repeat: 1
# Spelling in results.csv: "../my data/calm.csv" => "my data/calm.csv"
# Spelling in results.csv: "../my data/büsy.csv" => "my data/büsy.csv"
# Spelling in results.csv: {distribution: empirical, unit: 1ms, file: "../my data/calm.csv"} => {distribution: empirical, unit: 1ms, file: "my data/calm.csv"}
