# Kueue without waitForPodsReady: an admitted job keeps its quota however long its pods are pending.
apiVersion: config.kueue.x-k8s.io/v1beta2
kind: Configuration
featureGates:
  DisableWaitForPodsReady: true
