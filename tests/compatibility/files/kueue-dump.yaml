# A made-up Kueue cluster at 12:00 UTC, as kubectl would list it, without the fields that don't matter here.
# Genomics has borrowed all of climate's quota, and neither queue reclaims.
---
apiVersion: v1
kind: Node
metadata: {name: gpu-0, labels: {kubernetes.io/hostname: gpu-0}}
status:
  allocatable: {cpu: 96, memory: 1Ti, nvidia.com/gpu: 8, pods: 110}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-03-10T12:00:00Z"}]
---
apiVersion: v1
kind: Node
metadata: {name: gpu-1, labels: {kubernetes.io/hostname: gpu-1}}
status:
  allocatable: {cpu: 96, memory: 1Ti, nvidia.com/gpu: 8, pods: 110}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-03-10T12:00:00Z"}]
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata: {name: h100}

---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata: {name: climate, creationTimestamp: "2026-03-10T00:00:00Z"}
spec:
  cohortName: lab
  namespaceSelector: {}
  resourceGroups:
  - coveredResources: [nvidia.com/gpu]
    flavors: [{name: h100, resources: [{name: nvidia.com/gpu, nominalQuota: 8}]}]
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata: {name: main, namespace: climate}
spec: {clusterQueue: climate}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata: {name: genomics, creationTimestamp: "2026-03-10T00:00:00Z"}
spec:
  cohortName: lab
  namespaceSelector: {}
  resourceGroups:
  - coveredResources: [nvidia.com/gpu]
    flavors: [{name: h100, resources: [{name: nvidia.com/gpu, nominalQuota: 8}]}]
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata: {name: main, namespace: genomics}
spec: {clusterQueue: genomics}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata: {name: align, namespace: genomics, creationTimestamp: "2026-03-10T06:00:00Z"}
spec:
  queueName: main
  podSets: [{name: main, count: 1, template: {spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: 8}}}]}}}]
status:
  admission: {clusterQueue: genomics, podSetAssignments: [{name: main, count: 1, flavors: {nvidia.com/gpu: h100}}]}
  conditions: [{type: QuotaReserved, status: "True", lastTransitionTime: "2026-03-10T06:00:00Z"}]
---
apiVersion: v1
kind: Pod
metadata: {name: align-0, namespace: genomics, annotations: {kueue.x-k8s.io/workload: align}, creationTimestamp: "2026-03-10T06:00:00Z"}
spec: {nodeName: gpu-0, containers: [{name: main, resources: {limits: {nvidia.com/gpu: 8}}}]}
status: {phase: Running, startTime: "2026-03-10T06:00:00Z"}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata: {name: fold, namespace: genomics, creationTimestamp: "2026-03-10T08:00:00Z"}
spec:
  queueName: main
  podSets: [{name: main, count: 1, template: {spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: 4}}}]}}}]
status:
  admission: {clusterQueue: genomics, podSetAssignments: [{name: main, count: 1, flavors: {nvidia.com/gpu: h100}}]}
  conditions: [{type: QuotaReserved, status: "True", lastTransitionTime: "2026-03-10T08:00:00Z"}]
---
apiVersion: v1
kind: Pod
metadata: {name: fold-0, namespace: genomics, annotations: {kueue.x-k8s.io/workload: fold}, creationTimestamp: "2026-03-10T08:00:00Z"}
spec: {nodeName: gpu-1, containers: [{name: main, resources: {limits: {nvidia.com/gpu: 4}}}]}
status: {phase: Running, startTime: "2026-03-10T08:00:00Z"}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata: {name: dock, namespace: genomics, creationTimestamp: "2026-03-10T09:00:00Z"}
spec:
  queueName: main
  podSets: [{name: main, count: 1, template: {spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: 4}}}]}}}]
status:
  admission: {clusterQueue: genomics, podSetAssignments: [{name: main, count: 1, flavors: {nvidia.com/gpu: h100}}]}
  conditions: [{type: QuotaReserved, status: "True", lastTransitionTime: "2026-03-10T09:00:00Z"}]
---
apiVersion: v1
kind: Pod
metadata: {name: dock-0, namespace: genomics, annotations: {kueue.x-k8s.io/workload: dock}, creationTimestamp: "2026-03-10T09:00:00Z"}
spec: {nodeName: gpu-1, containers: [{name: main, resources: {limits: {nvidia.com/gpu: 4}}}]}
status: {phase: Running, startTime: "2026-03-10T09:00:00Z"}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata: {name: ocean, namespace: climate, creationTimestamp: "2026-03-10T11:00:00Z"}
spec:
  queueName: main
  podSets: [{name: main, count: 1, template: {spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: 4}}}]}}}]
status:
  conditions:
  - type: QuotaReserved
    status: "False"
    reason: Pending
    message: "couldn't assign flavors to pod set main: insufficient unused quota for nvidia.com/gpu in flavor h100, 4 more needed"
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata: {name: screen, namespace: genomics, creationTimestamp: "2026-03-10T11:30:00Z"}
spec:
  queueName: main
  podSets: [{name: main, count: 1, template: {spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: 8}}}]}}}]
status:
  conditions:
  - type: QuotaReserved
    status: "False"
    reason: Pending
    message: "couldn't assign flavors to pod set main: insufficient unused quota for nvidia.com/gpu in flavor h100, 8 more needed"
