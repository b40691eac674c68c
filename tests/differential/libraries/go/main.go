// The drivers of the Go libraries. The protocol is in ../README.md.
package main

import (
	"bufio"
	"fmt"
	"log"
	"os"
)

type driver struct {
	// producer returns a function that sends one value and waits for the result.
	producer func(address, name string) func(value []byte) error
	consume  func(address, name string)
}

var drivers = map[string]driver{
	"confluent-kafka-go": {confluentProducer, confluentConsume},
	"franz-go":           {franzProducer, franzConsume},
	"kafka-go":           {kafkaGoProducer, kafkaGoConsume},
	"sarama":             {saramaProducer, saramaConsume},
}

var input = bufio.NewScanner(os.Stdin)

func main() {
	library, role, address, name := drivers[os.Args[1]], os.Args[2], os.Args[3], os.Args[4]
	if role == "consume" {
		library.consume(address, name)
		return
	}
	send := library.producer(address, name)
	for input.Scan() {
		if err := send([]byte(input.Text())); err != nil {
			fmt.Println("failed", err)
		} else {
			fmt.Println("ok")
		}
	}
}

func process(value []byte) {
	fmt.Println(string(value))
	if !input.Scan() {
		os.Exit(1)
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
