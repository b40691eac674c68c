"""The application of one librdkafka group member, which runs in a process of its own.

Its events go to standard error together with librdkafka's log, so that the two keep their order.
"""

import json
import os
import time

from confluent_kafka import Consumer, KafkaException, TopicPartition

POLL_SECONDS = 0.1


def report(event, **fields):
    os.write(2, json.dumps({"time": time.time(), "event": event, **fields}).encode() + b"\n")


def name_of(partition):
    return f"{partition.topic}-{partition.partition}"


def described(error):
    return {
        "code": error.code(),
        "name": error.name(),
        "text": error.str(),
        "fatal": error.fatal(),
        "retriable": error.retriable(),
        "txn_requires_abort": error.txn_requires_abort(),
    }


class Member:
    def __init__(self, join, configs, suffix):
        self.join = join
        self.suffix = suffix
        self.consumer = Consumer({**configs, "debug": "cgrp"})
        self.is_polling = True
        self.was_called_back = False
        if configs.get("group.protocol") == "consumer":
            report("member_id", member_id=self.consumer.memberid())
        self.subscribe(join["topics"])

    def subscribe(self, topics):
        callbacks = {"on_assign": self.callback("assigned"), "on_revoke": self.callback("revoked")}
        if not self.join.get("no_on_lost"):
            callbacks["on_lost"] = self.callback("lost")
        self.consumer.subscribe([topic + self.suffix for topic in topics], **callbacks)

    def callback(self, event):
        def called(_consumer, partitions):
            report(event, partitions=sorted(map(name_of, partitions)))
            self.was_called_back = True
            if self.join.get(f"commit_in_{event}"):
                self.commit(f"commit_in_{event}")

        return called

    def commit(self, how):
        """Commits the position of every assigned partition, or 0 where there is none."""
        positions = self.consumer.position(self.consumer.assignment())
        offsets = [TopicPartition(at.topic, at.partition, max(at.offset, 0)) for at in positions]
        try:
            committed = self.consumer.commit(asynchronous=False, **({"offsets": offsets} if offsets else {}))
            report("committed", how=how, offsets={name_of(partition): partition.offset for partition in committed})
        except KafkaException as thrown:
            report("commit_failed", how=how, thrown={"class": "KafkaException", "error": described(thrown.args[0])})

    def poll(self):
        message = self.consumer.poll(POLL_SECONDS)
        if message is not None and message.error():
            report("poll_error", error=described(message.error()))
        elif message is not None:
            partition = f"{message.topic()}-{message.partition()}"
            report("records", batches=[[partition, message.offset(), message.offset()]])
        if self.was_called_back:
            self.was_called_back = False
            report("owns_after", owned=sorted(map(name_of, self.consumer.assignment())))

    def run(self, steps):
        """Polls, and makes the calls that arrive on the connection `steps`, until one closes the consumer."""
        while True:
            if self.is_polling and not steps.poll():
                self.poll()
                continue
            step = steps.recv()
            match step["do"]:
                case "stop_poll" | "resume_poll":
                    self.is_polling = step["do"] == "resume_poll"
                case "commit_sync":
                    self.commit("commit_sync")
                case "subscribe":
                    self.subscribe(step["topics"])
                case "leave":
                    self.consumer.close()
                    report("closed")
                    return
                case verb:
                    raise ValueError(f"the group recorder has no step {verb}")


def main(steps, output, configs, suffix):
    """Waits for its `join` step, so that starting the process does not delay the join."""
    os.dup2(output, 2)
    Member(steps.recv(), configs, suffix).run(steps)
