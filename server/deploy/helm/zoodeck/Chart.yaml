apiVersion: v2
name: zoodeck
description: A web console for ZooKeeper, and a ZooKeeper ensemble
type: application
version: 1.0.0
appVersion: 1.0.0
# A member's server id is the pod-index label, which Kubernetes sets since 1.28.
kubeVersion: '>=1.28.0-0'
keywords: [zookeeper, console]
