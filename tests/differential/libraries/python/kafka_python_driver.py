"""kafka-python: send().get(), and the consumer as an iterator."""

import sys

from kafka import KafkaConsumer, KafkaProducer
from kafka.errors import KafkaError

role, address, name = sys.argv[1:]


def produce():
    producer = KafkaProducer(bootstrap_servers=address, client_id=name)
    for line in sys.stdin:
        try:
            producer.send(name, line.strip().encode()).get()
            print("ok")
        except KafkaError as error:
            print("failed", type(error).__name__)


def consume():
    for message in KafkaConsumer(name, bootstrap_servers=address, client_id=name, group_id=name):
        print(message.value.decode())
        input()


{"produce": produce, "consume": consume}[role]()
