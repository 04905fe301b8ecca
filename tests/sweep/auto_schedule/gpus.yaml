scenario: {ranks: 40, steps: 2, platform: {preset: h100-ndr}, collective: {kind: sync, bytes: 400MB}}
vary: {ranks: [32, 200]}
