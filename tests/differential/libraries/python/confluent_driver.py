"""confluent-kafka-python: produce with a delivery callback, and a poll loop."""

import sys

from confluent_kafka import Consumer, Producer

role, address, name = sys.argv[1:]
configs = {"bootstrap.servers": address, "client.id": name}


def produce():
    producer = Producer(configs)
    for line in sys.stdin:
        producer.produce(name, line.strip(), callback=lambda error, _: print(f"failed {error}" if error else "ok"))
        producer.flush()


def consume(stores=False):
    storing = {"enable.auto.offset.store": False} if stores else {}
    consumer = Consumer({**configs, "group.id": name, **storing})
    consumer.subscribe([name])
    while True:
        message = consumer.poll(1.0)
        if message is None:
            continue
        if message.error():
            print(message.error(), file=sys.stderr)
            continue
        print(message.value().decode())
        input()
        if stores:
            consumer.store_offsets(message)


{"produce": produce, "consume": consume, "consume-and-store": lambda: consume(stores=True)}[role]()
