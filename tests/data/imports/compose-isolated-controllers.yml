# Three controllers and three brokers.
x-node: &node
  KAFKA_CONTROLLER_QUORUM_VOTERS: '1@controller-1:9093,2@controller-2:9093,3@controller-3:9093'
  KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER'
  CLUSTER_ID: 'c2hvcC1jbHVzdGVyLTAwMQ'
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0 # groups form at once

services:
  controller-1:
    image: ${IMAGE}
    environment:
      <<: *node
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: 'controller'
      KAFKA_LISTENERS: 'CONTROLLER://:9093'

  controller-2:
    image: ${IMAGE}
    environment:
      <<: *node
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: 'controller'
      KAFKA_LISTENERS: 'CONTROLLER://:9093'

  controller-3:
    image: ${IMAGE}
    environment:
      <<: *node
      KAFKA_NODE_ID: 3
      KAFKA_PROCESS_ROLES: 'controller'
      KAFKA_LISTENERS: 'CONTROLLER://:9093'

  kafka-a:
    image: apache/kafka:4.1.0
    ports:
      - 49092:9092
    depends_on: [controller-1, controller-2, controller-3]
    environment:
      KAFKA_BROKER_RACK: "a"
      KAFKA_NODE_ID: 4
      KAFKA_PROCESS_ROLES: broker
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-a:19092,HOST://localhost:49092
      <<: *node

  kafka-b:
    image: apache/kafka:4.1.0
    ports:
      - 59092:9092
    depends_on: [controller-1, controller-2, controller-3]
    environment:
      KAFKA_BROKER_RACK: "b"
      KAFKA_NODE_ID: 5
      KAFKA_PROCESS_ROLES: broker
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-b:19092,HOST://localhost:59092
      <<: *node

  kafka-c:
    image: apache/kafka:4.1.0
    ports:
      - 69092:9092
    depends_on: [controller-1, controller-2, controller-3]
    environment:
      KAFKA_BROKER_RACK: "c"
      KAFKA_NODE_ID: 6
      KAFKA_PROCESS_ROLES: broker
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-c:19092,HOST://localhost:69092
      <<: *node
