apiVersion: v2
name: kubefolio
description: A website about your Kubernetes cluster, built from the cluster itself
type: application
# Version and address of the whole project. A tag v1.2.3 releases it.
version: 2.0.0
appVersion: 2.0.0
kubeVersion: ">=1.21.0-0"
home: https://github.com/example/kubefolio
