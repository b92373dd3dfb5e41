name: small
topology:
  racksPerSwitch: 2
nodeClasses:
  - {name: n, count: 4, gpus: 4, cpus: 8, memoryGi: 64, nvlink: true, nodesPerRack: 2}
