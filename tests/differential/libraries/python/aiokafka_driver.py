"""aiokafka: send_and_wait, and `async for` with work that does not block the event loop."""

import asyncio
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.errors import KafkaError

role, address, name = sys.argv[1:]


async def produce():
    async with AIOKafkaProducer(bootstrap_servers=address, client_id=name) as producer:
        while line := await asyncio.to_thread(sys.stdin.readline):
            try:
                await producer.send_and_wait(name, line.strip().encode())
                print("ok")
            except KafkaError as error:
                print("failed", type(error).__name__)


async def consume():
    async with AIOKafkaConsumer(name, bootstrap_servers=address, client_id=name, group_id=name) as consumer:
        async for message in consumer:
            print(message.value.decode())
            await asyncio.to_thread(input)


asyncio.run({"produce": produce, "consume": consume}[role]())
