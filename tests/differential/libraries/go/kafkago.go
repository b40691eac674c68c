// kafka-go: a Writer literal, and a Reader's ReadMessage.

package main

import (
	"context"

	"github.com/segmentio/kafka-go"
)

func kafkaGoProducer(address, name string) func([]byte) error {
	kafka.DefaultTransport.(*kafka.Transport).ClientID = name
	writer := &kafka.Writer{Addr: kafka.TCP(address), Topic: name}
	return func(value []byte) error {
		return writer.WriteMessages(context.Background(), kafka.Message{Value: value})
	}
}

func kafkaGoConsume(address, name string) {
	kafka.DefaultDialer.ClientID = name
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{address}, GroupID: name, Topic: name})
	for {
		message, err := reader.ReadMessage(context.Background())
		check(err)
		process(message.Value)
	}
}
