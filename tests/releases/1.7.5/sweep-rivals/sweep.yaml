# Written by pcollsim sweep (5c66a72d145c197c). Once you edit this file, no sweep replaces it.
format: 1
scenario:
  ranks: 2
  steps: 2
  collective: {kind: sync, layers: lstm}
  workload: {compute: 10ms}
  name: rivals
set:
  collective.bucket_bytes: 25MiB
zip:
  collective:
    - {kind: solo, layers: lstm}
    - {kind: solo, bytes: 64MiB}
    - ~
  collective.layers: [~, ~, vgg16]
repeat: 1
