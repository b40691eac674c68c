// franz-go: ProduceSync and PollFetches.

package main

import (
	"context"

	"github.com/twmb/franz-go/pkg/kgo"
)

func franzProducer(address, name string) func([]byte) error {
	client, err := kgo.NewClient(kgo.SeedBrokers(address), kgo.ClientID(name))
	check(err)
	return func(value []byte) error {
		return client.ProduceSync(context.Background(), &kgo.Record{Topic: name, Value: value}).FirstErr()
	}
}

func franzConsume(address, name string) {
	client, err := kgo.NewClient(kgo.SeedBrokers(address), kgo.ClientID(name), kgo.ConsumerGroup(name), kgo.ConsumeTopics(name))
	check(err)
	for {
		fetches := client.PollFetches(context.Background())
		check(fetches.Err())
		fetches.EachRecord(func(record *kgo.Record) { process(record.Value) })
	}
}
