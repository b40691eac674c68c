// confluent-kafka-go: Produce with a delivery channel, and ReadMessage.

package main

import (
	"log"
	"time"

	"github.com/confluentinc/confluent-kafka-go/v2/kafka"
)

func confluentProducer(address, name string) func([]byte) error {
	producer, err := kafka.NewProducer(&kafka.ConfigMap{"bootstrap.servers": address, "client.id": name})
	check(err)
	reports := make(chan kafka.Event)
	return func(value []byte) error {
		partition := kafka.TopicPartition{Topic: &name, Partition: kafka.PartitionAny}
		check(producer.Produce(&kafka.Message{TopicPartition: partition, Value: value}, reports))
		return (<-reports).(*kafka.Message).TopicPartition.Error
	}
}

func confluentConsume(address, name string) {
	consumer, err := kafka.NewConsumer(&kafka.ConfigMap{"bootstrap.servers": address, "client.id": name, "group.id": name})
	check(err)
	check(consumer.Subscribe(name, nil))
	for {
		if message, err := consumer.ReadMessage(time.Second); err == nil {
			process(message.Value)
		} else if !err.(kafka.Error).IsTimeout() {
			log.Print(err)
		}
	}
}
