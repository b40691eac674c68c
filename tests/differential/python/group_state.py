"""Describes a group with Kafka's own requests, because librdkafka's admin client leaves out the epochs."""

import io
import socket
import struct

# API keys and versions.
DESCRIBE_GROUPS = (15, 6)
CONSUMER_GROUP_DESCRIBE = (69, 1)
GROUP_ID_NOT_FOUND = 69


class Reader(io.BytesIO):
    """Reads the types of Kafka's protocol."""

    def integer(self, size=4):
        return int.from_bytes(self.read(size), "big", signed=True)

    def varint(self):
        byte = self.read(1)[0]
        return byte if byte < 128 else byte - 128 + (self.varint() << 7)

    def compact_bytes(self):
        length = self.varint()
        return self.read(length - 1) if length else None

    def string(self):
        data = self.compact_bytes()
        return None if data is None else data.decode()

    def array(self, read_item):
        return [read_item(self) for _ in range(self.varint() - 1)]

    def skip_tags(self):
        for _ in range(self.varint()):
            self.varint()
            self.read(self.varint())


def classic_member(reader):
    member = {field: reader.string() for field in ("member_id", "instance_id", "client_id", "host")}
    reader.compact_bytes()  # the subscription
    assignment = Reader(reader.compact_bytes())
    reader.skip_tags()
    assignment.integer(2)  # the version
    member["assigned"] = []
    for _ in range(assignment.integer()):
        topic = assignment.read(assignment.integer(2)).decode()
        member["assigned"] += [f"{topic}-{assignment.integer()}" for _ in range(assignment.integer())]
    return member


def topic_partitions(reader):
    reader.read(16)  # the topic id
    topic, partitions = reader.string(), reader.array(Reader.integer)
    reader.skip_tags()
    return [f"{topic}-{partition}" for partition in partitions]


def consumer_member(reader):
    member = {field: reader.string() for field in ("member_id", "instance_id", "rack")}
    member.update(epoch=reader.integer(), client_id=reader.string(), host=reader.string())
    member.update(topics=reader.array(Reader.string), pattern=reader.string())
    for field in ("assigned", "target"):
        member[field] = sum(reader.array(topic_partitions), [])
        reader.skip_tags()
    member["type"] = "consumer" if reader.integer(1) == 1 else "classic"
    reader.skip_tags()
    return member


class Describer:
    """A connection to the coordinator of one group."""

    def __init__(self, address, group, is_consumer_protocol):
        host, port = address.rsplit(":", 1)
        self.connection = socket.create_connection((host, int(port))).makefile("rwb")
        self.is_consumer_protocol = is_consumer_protocol
        api = CONSUMER_GROUP_DESCRIBE if is_consumer_protocol else DESCRIBE_GROUPS
        header = struct.pack(">hhihb", *api, 0, -1, 0)
        body = bytes([2, len(group) + 1]) + group.encode() + bytes([0, 0])
        self.request = struct.pack(">i", len(header + body)) + header + body

    def describe(self):
        """The fields of a `state` event and the members, or None while the coordinator is loading."""
        self.connection.write(self.request)
        self.connection.flush()
        reader = Reader(self.connection.read(int.from_bytes(self.connection.read(4), "big")))
        reader.read(10)  # the header, the throttle time and the number of groups
        error = reader.integer(2)
        if error:
            return ({"state": "none"}, []) if error == GROUP_ID_NOT_FOUND else None
        _message, _group, name = reader.string(), reader.string(), reader.string()
        if self.is_consumer_protocol:
            state = {"type": "Consumer", "group_epoch": reader.integer(), "target_epoch": reader.integer()}
            state["assignor"] = reader.string()
            members = reader.array(consumer_member)
            if members:
                state["member_epochs"] = {member["client_id"]: member["epoch"] for member in members}
        else:
            _protocol_type, protocol = reader.string(), reader.string()
            state = {"type": "Classic", "protocol": protocol or None}
            members = reader.array(classic_member)
        return {"state": name, "members": len(members), **state}, members
