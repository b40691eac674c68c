// Sarama: a SyncProducer, and a ConsumerGroup that marks each message after its work.

package main

import (
	"context"

	"github.com/IBM/sarama"
)

func saramaProducer(address, name string) func([]byte) error {
	config := sarama.NewConfig()
	config.ClientID = name
	// A SyncProducer does not start without this.
	config.Producer.Return.Successes = true
	producer, err := sarama.NewSyncProducer([]string{address}, config)
	check(err)
	return func(value []byte) error {
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: name, Value: sarama.ByteEncoder(value)})
		return err
	}
}

func saramaConsume(address, name string) {
	config := sarama.NewConfig()
	config.ClientID = name
	group, err := sarama.NewConsumerGroup([]string{address}, name, config)
	check(err)
	for {
		check(group.Consume(context.Background(), []string{name}, saramaHandler{}))
	}
}

type saramaHandler struct{}

func (saramaHandler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (saramaHandler) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (saramaHandler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		process(message.Value)
		session.MarkMessage(message, "")
	}
	return nil
}
