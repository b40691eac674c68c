---
version: '3.8'
services:
  zookeeper:
    image: confluentinc/cp-zookeeper:7.6.0
    environment:
      ZOOKEEPER_CLIENT_PORT: 2181
      KAFKA_OPTS: "-Dzookeeper.4lw.commands.whitelist=*"

  broker:
    image: confluentinc/cp-server:7.6.0
    depends_on:
      - zookeeper
    healthcheck:
      test: ["CMD-SHELL", "kafka-topics --bootstrap-server localhost:9092 --list"]
    environment:
      - KAFKA_BROKER_ID=1
      - "KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181"
      - KAFKA_NUM_PARTITIONS=${PARTITIONS:-1}
      - KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
      - KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR=1
      - KAFKA_SSL_KEY_PASSWORD=PLACEHOLDER_PASSWORD
      - KAFKA_JMX_PORT=9101

  registry:
    image: confluentinc/cp-schema-registry:7.6.0
    command: sh -c "sleep 10 && /etc/confluent/docker/run"
    environment:
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: broker:29092

  connect:
    image: confluentinc/cp-kafka-connect:7.6.0
    environment:
      CONNECT_GROUP_ID: connect
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter

  setup:
    image: confluentinc/cp-kafka:7.6.0
    entrypoint: ['/bin/sh', '-c']
    command: |
      "
      kafka-topics --bootstrap-server broker:29092 --create --topic orders
      "
    environment:
      KAFKA_BROKER_ID: ignored
      KAFKA_ZOOKEEPER_CONNECT: ignored

  ui:
    image: provectuslabs/kafka-ui
    environment:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29092
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_JAAS_CONFIG: >-
        org.apache.kafka.common.security.plain.PlainLoginModule required
        username="ui" password="PLACEHOLDER_SECRET";

  shop:
    build: .
    environment:
      KAFKA_BOOTSTRAP_SERVERS: broker:29092
      KAFKA_NUM_PARTITIONS: 12
