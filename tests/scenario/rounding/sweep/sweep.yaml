# Written by pcollsim sweep (f08f5eee3f5f7e99). Once you edit this file, no sweep replaces it.
# Its keys have the meanings of release 2.
format: 2
scenario:
  ranks: 2
  steps: 2
  platform: {model: flat, scale: 256}
  collective: {kind: topka, elements: 100000, density: 0.1%}
  gradients: {values: student-t, freedom: 0.4}
  workload: {compute: 1ms}
  name: job
vary:
  platform.scale: [1, 256]
repeat: 1
