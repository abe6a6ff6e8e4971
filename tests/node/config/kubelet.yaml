apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
address: "@ADDRESS@"
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: false}
  x509: {clientCAFile: "@WORK@/state/client.crt"}
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
cgroupRoot: /
oomScoreAdj: 0
failSwapOn: false
# The disk is the machine's: however full it is, no pod is evicted and no image removed.
evictionHard: {memory.available: 100Mi}
imageGCHighThresholdPercent: 100
imageGCLowThresholdPercent: 99
volumePluginDir: "@WORK@/state/flex"
clusterDNS: [10.244.0.1]
clusterDomain: cluster.local
