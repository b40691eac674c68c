"""Records a group of librdkafka consumers on one broker, in the format of the family `librdkafka-groups`."""

import json
import multiprocessing
import os
import random
import re
import signal
import threading
import time

from confluent_kafka import Producer, TopicCollection, libversion
from confluent_kafka.admin import AdminClient, NewPartitions

import group_member
import harness
from group_state import Describer

SAMPLE_SECONDS = 0.25
PATIENCE_SECONDS = 60
# Times are compared to within a second, so a run in which one request takes longer says nothing.
RESPONSE_SECONDS_MAX = 1
# Cases that share a broker start within this range of seconds, so that their steps do not all come at once.
START_SECONDS = (6, 14)
# The recording ends once nothing has happened for longer than any timeout of the generated sequences.
QUIET_SECONDS = 14
SIGNALS = {
    "crash": (signal.SIGKILL, "killed"),
    "freeze": (signal.SIGSTOP, "frozen"),
    "thaw": (signal.SIGCONT, "thawed"),
}
JOIN_RESPONSE = re.compile(
    r"%7\|([\d.]+)\|.*JoinGroup response: GenerationId (-?\d+), Protocol (\S*), LeaderId \S*( \(me\))?, "
    r".*member metadata count (\d+): (.*)"
)
CONNECTED = re.compile(r"%7\|([\d.]+)\|.*changed state \S+ -> up")
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def join_response(logged):
    seconds, generation, protocol, is_leader, count, error = logged.groups()
    event = {"time": float(seconds), "event": "join_response", "generation": int(generation), "leader": bool(is_leader)}
    event.update({"protocol": protocol} if error == "(no error)" else {"error": error})
    return {**event, "members_in_response": int(count)} if is_leader else event


class MemberProcess:
    """A member's process, and the events that it has reported."""

    def __init__(self, run, join):
        given = run.case["configs"]
        configs = {**given["member_defaults"], **given.get("member", {}).get(join["member"], {})}
        configs.update(join.get("configs", {}))
        configs.update({"bootstrap.servers": run.bootstrap, "group.id": run.case["group"] + run.suffix})
        configs["client.id"] = join["member"]
        self.join = join
        self.events = []
        self.connected = None
        self.steps, steps = multiprocessing.Pipe()
        self.output, output = os.pipe()
        arguments = (steps, output, configs, run.suffix)
        self.process = multiprocessing.get_context("fork").Process(
            target=group_member.main, args=arguments, daemon=True
        )
        self.process.start()
        os.close(output)

    def listen(self):
        for line in os.fdopen(self.output):
            if line.startswith("{"):
                self.add(json.loads(line))
            elif logged := JOIN_RESPONSE.match(line):
                self.add(join_response(logged))
            elif not self.connected and (logged := CONNECTED.match(line)):
                self.connected = float(logged[1])
            elif not line.startswith("%"):
                print(line, end="", flush=True)

    def add(self, event):
        if event["event"] == "member_id":
            self.join["member_id"] = event["member_id"]
        elif event["event"] == "owns_after":
            next(seen for seen in reversed(self.events) if "partitions" in seen)["owns_after"] = event["owned"]
        elif event["event"] == "records" and self.events[-1]["event"] == "records":
            self.events[-1]["batches"] += event["batches"]
        else:
            # The log's times are rounded, which must not change the order.
            latest = max(seen["time"] for seen in [event, *self.events[-1:]])
            self.events.append({**event, "time": latest, "member": self.join["member"]})


class Recorder:
    def __init__(self, run):
        self.run = run
        self.case = run.case
        # Members are forked first, while this process has no threads.
        self.members = {step["member"]: MemberProcess(run, step) for step in run.case["steps"] if step["do"] == "join"}
        for member in self.members.values():
            threading.Thread(target=member.listen, daemon=True).start()
        self.admin = AdminClient({"bootstrap.servers": run.bootstrap})
        self.producer = Producer({"bootstrap.servers": run.bootstrap, "linger.ms": 0})
        is_consumer_protocol = run.case["configs"]["member_defaults"].get("group.protocol") == "consumer"
        self.describer = Describer(run.bootstrap, run.case["group"] + run.suffix, is_consumer_protocol)
        self.states = []
        self.described = None
        self.slowest_response = 0

    def prepare(self):
        """Creates the topics with their records, and waits for the coordinator."""
        create = {"do": "create_topic", "replication_factor": 1}
        self.run.cluster({**create, "topic": "__consumer_offsets", "partitions": 1})
        for name, topic in self.case["topics"].items():
            self.run.cluster({**create, "topic": name, "partitions": topic["partitions"]})
            (described,) = self.admin.describe_topics(TopicCollection([name + self.run.suffix])).values()
            topic["topic_id"] = str(described.result().topic_id).replace("+", "-").replace("/", "_")
            for partition in range(topic["partitions"]):
                self.produce(name, partition, topic.get("records_per_partition", 0))
        deadline = time.time() + PATIENCE_SECONDS
        while self.producer.flush(1) or not self.describer.describe():
            if time.time() > deadline:
                raise TimeoutError("the topics or the coordinator did not become available")
            time.sleep(SAMPLE_SECONDS)

    def produce(self, topic, partition, count):
        for _ in range(count):
            self.producer.produce(topic + self.run.suffix, "v", partition=partition)

    def sample(self):
        last = None
        while True:
            sent = time.time()
            self.described = self.describer.describe()
            self.slowest_response = max(self.slowest_response, time.time() - sent)
            if self.described and self.described[0] != last:
                last = self.described[0]
                self.states.append({"time": time.time(), "event": "state", **last})
            time.sleep(SAMPLE_SECONDS)

    def perform(self, step):
        verb = step["do"]
        if verb == "produce":
            self.produce(step["topic"], step["partition"], step["count"])
        elif verb == "add_partitions":
            added = NewPartitions(step["topic"] + self.run.suffix, step["total"])
            self.admin.create_partitions([added])[added.topic].result()
        elif verb in SIGNALS:
            number, event = SIGNALS[verb]
            member = self.members[step["member"]]
            member.add({"time": time.time(), "event": event})
            os.kill(member.process.pid, number)
        else:
            self.members[step["member"]].steps.send(step)

    def events(self):
        events = self.states + [event for member in self.members.values() for event in member.events]
        return sorted(events, key=lambda event: event["time"])

    def final(self):
        state, members = self.described
        final = {field: state[field] for field in ("protocol", "assignor", "group_epoch") if state.get(field)}
        final["group_state"] = state["state"]
        final["assignment"] = {member["client_id"]: sorted(member["assigned"]) for member in members}
        final["members_in_broker_order"] = []
        for number, member in enumerate(members, 1):
            listed = {key: member[key] for key in ("client_id", "instance_id", "epoch", "type") if member.get(key)}
            listed["member_id"] = UUID.sub(f"00000000-0000-0000-0000-{number:012}", member["member_id"])
            final["members_in_broker_order"].append(listed)
        return final

    def record(self):
        self.prepare()
        time.sleep(random.uniform(*START_SECONDS))
        start = time.time()
        threading.Thread(target=self.sample, daemon=True).start()
        for step in self.case["steps"]:
            time.sleep(max(0, start + step["at_ms"] / 1000 - time.time()))
            if self.slowest_response > RESPONSE_SECONDS_MAX:
                raise TimeoutError(f"a response took {self.slowest_response:.1f} s; lower --at-once or free the CPU")
            self.perform(step)
        end = time.time()
        while time.time() < min(max(end, self.events()[-1]["time"]) + QUIET_SECONDS, end + PATIENCE_SECONDS):
            time.sleep(1)
        for name, member in self.members.items():
            if member.process.exitcode not in (None, 0, -signal.SIGKILL):
                raise RuntimeError(f"member {name} ended with status {member.process.exitcode}")
            if member.connected:
                member.join["connected_ms"] = round((member.connected - start) * 1000)
        saw = [{"at_ms": round((event.pop("time") - start) * 100) * 10, **event} for event in map(dict, self.events())]
        library = f"librdkafka {libversion()[0]}"
        return {**self.case, "library": library, "times": "approximate", "saw": saw, "final": self.final()}


if __name__ == "__main__":
    this_run = harness.Run()
    try:
        this_run.finish(Recorder(this_run).record())
    finally:
        # Python would wait forever for a frozen member to exit.
        for child in multiprocessing.active_children():
            child.kill()
