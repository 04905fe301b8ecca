format: 2
scenario: tiny.yaml
vary: {collective.kind: [sync, solo], collective.bytes: [256KiB, 1MiB]}
zip: {costs.copy_in: [0.1ns, 0.4ns], costs.copy_out: [0.1ns, 0.4ns]}
