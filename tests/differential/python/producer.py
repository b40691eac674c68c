"""Records librdkafka producers in the format of the family librdkafka-producer."""

import time

import confluent_kafka
from confluent_kafka import KafkaException, Producer

import harness

REPORT_WAIT_SECONDS = 60


def described(error):
    return {
        "code": error.code(),
        "name": error.name(),
        "text": error.str(),
        "fatal": error.fatal(),
        "retriable": error.retriable(),
        "txn_requires_abort": error.txn_requires_abort(),
    }


def uninterrupted(call, seconds):
    """The binding interrupts a blocking call to raise a new fatal error. Repeating it gives the library's result."""
    try:
        return call(seconds)
    except KafkaException as raised:
        if not raised.args[0].fatal():
            raise
    except SystemError:
        # The same interruption, while delivery reports were being served.
        pass
    return call(seconds)


class Recorder:
    def __init__(self, run):
        self.run = run
        self.producers = {}
        self.started = time.monotonic()

    def record(self):
        case = self.run.case
        previous = None
        for step in case["steps"]:
            step.pop("at_ms", None)
            # A call that directly follows one of these is ahead of the library's threads, so it has no time of its own.
            if previous not in ("producer", "send_async"):
                step["at_ms"] = self.elapsed_ms()
            self.perform(step)
            # A slow step gets the time at which it took effect.
            if step["do"] in ("kill_broker", "stop_broker"):
                step["at_ms"] = self.elapsed_ms() - self.run.lockstep_age_ms
            elif step["do"] in ("start_broker", "move_leadership"):
                step["at_ms"] = self.elapsed_ms()
            previous = step["do"]
        case["library"] = f"librdkafka {confluent_kafka.libversion()[0]}"
        case["final"] = self.run.cluster({"do": "final"})
        self.run.finish(case)

    def elapsed_ms(self):
        return int((time.monotonic() - self.started) * 1000)

    def perform(self, step):
        verb = step["do"]
        if verb in self.run.cluster_verbs:
            step["saw"] = self.run.cluster(step)
            return
        step["saw"] = {"ok": True}
        try:
            if verb == "producer":
                self.create(step)
            else:
                self.call(self.producers[step["p"]], verb, step)
        except KafkaException as raised:
            step["saw"] = {"ok": False, "thrown": {"class": "KafkaException", "error": described(raised.args[0])}}

    def create(self, step):
        configs = {"bootstrap.servers": self.run.bootstrap, "client.id": step["p"] + self.run.suffix}
        if "transactional.id" in step:
            configs["transactional.id"] = step["transactional.id"] + self.run.suffix
        self.producers[step["p"]] = Producer(configs | step.get("producer_configs", {}))

    def call(self, producer, verb, step):
        if verb in ("send", "send_async"):
            self.produce(producer, step)
            deadline = time.monotonic() + REPORT_WAIT_SECONDS
            while verb == "send" and step["saw"]["ok"] is None and time.monotonic() < deadline:
                producer.poll(0.1)
        elif verb == "flush":
            step["saw"] = {"returned": uninterrupted(producer.flush, step["timeout_s"])}
        elif verb == "purge":
            producer.purge(in_queue=step["in_queue"], in_flight=step["in_flight"])
        elif verb == "begin_transaction":
            producer.begin_transaction()
        elif verb in ("init_transactions", "commit_transaction", "abort_transaction"):
            uninterrupted(getattr(producer, verb), step["timeout_s"])
        else:
            raise ValueError(f"The recorder does not know the verb {verb}")

    def produce(self, producer, step):
        def report(error, message):
            result = {"delivery_failed": described(error)} if error else {"offset": message.offset()}
            step["saw"] = {"ok": not error, "partition": message.partition()} | result

        step["saw"] = {"ok": None}
        value = "x" * step["value_bytes"] if "value_bytes" in step else step["value"]
        producer.produce(step["topic"] + self.run.suffix, value, partition=step["partition"], on_delivery=report)


if __name__ == "__main__":
    Recorder(harness.Run()).record()
