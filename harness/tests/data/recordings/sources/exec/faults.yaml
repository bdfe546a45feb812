scenario: faults-around-a-program
cluster: {nodes: 3}
steps:
  - start: all
  - stop: 1
  - wait: 3s
  - partition: [[1, 2], [3]]
  - wait: 3s
  - heal: all
  - start: 1
  - wait: 3s
