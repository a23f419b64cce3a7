failsim: 2
seed: 272515042671897
nodes: 2
profile: 2025
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3, SiteCount: 3}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: quorum set
    answer: any
  - at: 13s
    do: node kill share-witness
    answer: any
  - at: 14s
    do: node stop node-1
    answer: any
  - at: 14700ms
    do: migrate vm-1
    answer: any
