apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: parcel-scans
  labels:
    strimzi.io/cluster: depot
spec:
  topicName: parcel_scans
  partitions: 4
  config:
    retention.ms: 6.048e+08
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: quorum
spec:
  replicas: 3
  roles: [controller]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: storage
  annotations:
    strimzi.io/next-node-ids: "[10-12]"
spec:
  replicas: 4
  roles:
  - broker
  storage:
    type: ephemeral
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: depot
spec:
  kafka:
    version: 4.1.0
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
    rack:
      topologyKey: topology.kubernetes.io/zone
    config:
      default.replication.factor: 3
      min.insync.replicas: "2"
      num.partitions: 2
  entityOperator:
    topicOperator: {}
---
apiVersion: v1
kind: Secret
metadata:
  name: depot-login
stringData:
  password: PLACEHOLDER
