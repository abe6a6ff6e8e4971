"""What happens if a node or a zone fails, stays off, and isn't replaced.

`fates` decides what becomes of each lost pod, and `losses` what that means for applications, given their
`needs`. `advice` tries the `remedies` on the same model.

What's `already_down` counts in every failure. The advice and the critical nodes are about how the cluster is built, so
they assume that a failing pod works where it is.

The scheduler isn't simulated: a pod only moves if it finds a node in whatever order pods are placed.

Nothing moves without the control plane. A CloudNativePG database moves by promotion, which needs its operator, and
software such as etcd needs a majority of its replicas. Losing the receiver of its logs, metrics or traces doesn't
affect an application.

An attached `ReadWriteOnce` volume keeps a pod down, unless the pod is force-deleted, as Longhorn's pod deletion policy
can do. Ceph's volumes survive the loss of one OSD if Ceph is healthy, and has three replicas or two coding chunks.

Unless a pod is sure to stay down, the outcome is "can't tell" in cases such as these:

- Pods compete for room or may be preempted, an autoscaler or an operator decides, or software such as Kafka may need a
  quorum.
- A pod has several required pod affinity terms, an affinity's namespace selector, another scheduler, resource claims,
  an ephemeral volume, or a `hostPath` volume outside the system's folders.
- Longhorn's pod deletion policy wasn't read, or the failed node runs a volume's share manager.
- The failed node or zone runs more of Ceph's OSDs or monitors than it can spare, or all its daemons of one kind.
- A pod uses NFS or SMB, and a Service in the cluster offers port 2049 or 445, so it may be the file server.
"""
