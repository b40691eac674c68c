//! Every command of the engine with its title, its help and its fields.

use super::Kind::*;
use super::{Entry, Field, Kind, Names};

macro_rules! entries {
    ($table:ident $($command:literal $title:literal $api:literal $help:literal [$($field:expr),*];)*) => {
        const $table: &[Entry] = &[$(
            Entry { command: $command, title: $title, api: $api, help: $help, fields: &[$($field),*] }
        ),*];
    };
}

/// The entries under their headings.
pub const SECTIONS: [(&str, &[Entry]); 9] = [
    ("Topics and partitions", TOPICS),
    ("Producers", PRODUCERS),
    ("Transactions", TRANSACTIONS),
    ("Consumers", CONSUMERS),
    ("Consumer groups", GROUPS),
    ("Share groups", SHARE_GROUPS),
    ("Brokers", BROKERS),
    ("Client and network faults", FAULTS),
    ("Raw requests", REQUESTS),
];

const fn required(path: &'static str, label: &'static str, kind: Kind, default: &'static str) -> Field {
    Field { path, label, kind, default, is_optional: false }
}

const fn optional(path: &'static str, label: &'static str, kind: Kind, default: &'static str) -> Field {
    Field { path, label, kind, default, is_optional: true }
}

const fn broker(default: &'static str) -> Field {
    required("broker", "Broker", Pick(Names::Brokers), default)
}

const fn producer(default: &'static str) -> Field {
    required("producer", "Producer", Pick(Names::Producers), default)
}

const fn request(name: &'static str) -> Field {
    required("request", "Request", Fixed, name)
}

const ENCODINGS: Kind = OneOf(&partitioner::encoding::Encoding::IDS);

const BROKER: Field = broker("{broker}");
const TOPIC: Field = required("topic", "Topic", Pick(Names::Topics), "{topic}");
const PARTITION: Field = required("partition", "Partition", Number, "{partition}");
const PRODUCER: Field = producer("{producer}");
const TRANSACTIONAL: Field = producer("{transactional}");
const CONSUMER: Field = required("consumer", "Consumer", Pick(Names::Consumers), "{consumer}");
const ANY_CONSUMER: Field = required("consumer", "Consumer", Pick(Names::AllConsumers), "{any_consumer}");
const POLLER: Field = required("consumer", "Client", Pick(Names::Clients), "{any_consumer}");
const SHARE_CONSUMER: Field = required("consumer", "Share consumer", Pick(Names::ShareConsumers), "{share_consumer}");
const CLIENT: Field = required("client", "Client", Pick(Names::Clients), "{client}");
const GROUP: Field = required("group", "Group", Pick(Names::Groups), "{group}");
const SHARE_GROUP: Field = required("group", "Share group", Pick(Names::Groups), "{share_group}");
const FROM: Field = required("from", "Between", Pick(Names::Nodes), "{from}");
const TO: Field = required("to", "And", Pick(Names::Nodes), "{to}");
const CONFIGS: Field = optional("configs", "Configs", Pairs, "");
const DELETED: Field = optional("delete", "Configs to reset", List, "");
const ASSIGNMENT: Field = optional("assignment", "Replica assignment", Assignment, "");
const TIMEOUT: Field = optional("timeout_ms", "Timeout in ms", Number, "");
const LIBRDKAFKA_TIMEOUT: Field = optional("timeout_ms", "Timeout in ms (librdkafka)", Number, "");
const OFFSETS: Field = required("offsets", "Offsets", Offsets, "{topic}-{partition}=0");
const COMMITTED: Field = optional("offsets", "Offsets (default: current positions)", Offsets, "");
const OWNED: Field = required("partitions", "Partitions", List, "{owned_topic}-{owned_partition}");
const SOUGHT: Field = optional("partitions", "Partitions (default: all assigned)", List, "");
const PROCESSING: Field = optional("processing", "Processing time per record", Time, "");
const KEYS: Field = optional("workload.keys", "Keys, used in turn", List, "alice, bob, carol, dave");
const VALUES: Field = optional("workload.values", "Values, used in turn", List, "event");
const EVERY: Field = required("workload.every", "Interval", Time, "500 ms");
const BURST: Field = optional("workload.burst", "Records per interval", Number, "1");
const COUNT: Field = optional("workload.count", "Records in total", Number, "10000");
const SKEW: Field = optional("workload.skew_percent", "Percent of records with the first key", Number, "");
const PER_TRANSACTION: Field = optional("workload.records_per_transaction", "Records per transaction", Number, "");
const RELEASE: Field = optional("acknowledge.release_every", "Release every nth record", Number, "");
const REJECT: Field = optional("acknowledge.reject_every", "Reject every nth record", Number, "");
const TRANSACTIONAL_ID: Field = required("transactional_id", "transactional.id", Text, "{transactional_id}");
const PRODUCER_ID: Field = required("producer_id", "Producer id", Number, "{producer_id}");
const EPOCH: Field = required("epoch", "Producer epoch", Number, "{epoch}");
const TOPIC_PARTITION: Field = required("partition", "Partition", Partition, "{topic}-{partition}");

entries! { TOPICS
    "create_topic" "Create a topic" "CreateTopics"
        "Enter a partition count and a replication factor, or enter a replica assignment." [
        required("topic", "Name", Text, "{new_topic}"), optional("partitions", "Partitions", Signed, "3"),
        optional("replication_factor", "Replication factor", Signed, "{replication_factor}"), ASSIGNMENT, CONFIGS];
    "create_partitions" "Add partitions" "CreatePartitions" "Existing records stay, but keys may map to other partitions." [
        TOPIC, required("partitions", "New total", Signed, "{more_partitions}"), ASSIGNMENT];
    "delete_topic" "Delete a topic" "DeleteTopics" "Removes the topic and all of its records." [TOPIC];
    "alter_topic_config" "Set one topic config" "IncrementalAlterConfigs" "Leave the value blank to reset the config." [
        TOPIC, required("name", "Config", Text, "retention.ms"), optional("value", "Value", Text, "60000")];
    "alter_configs" "Alter topic configs" "IncrementalAlterConfigs" "Sets and resets several configs atomically." [
        TOPIC, optional("set", "Configs to set", Pairs, "retention.ms=60000"), DELETED];
    "delete_records" "Delete records" "DeleteRecords" "Advances the log start offset of a partition." [
        TOPIC, PARTITION, required("before_offset", "Before offset (-1 for the high watermark)", Signed, "-1")];
    "reassign" "Reassign partitions" "AlterPartitionReassignments" "Moves replicas. The first replica is the preferred leader." [
        required("partitions", "New replicas", Moves, "{topic}-{partition}={reversed_replicas}"),
        optional("allow_replication_factor_change", "Allow the replication factor to change", Flag, "")];
    "cancel_reassignment" "Cancel a reassignment" "AlterPartitionReassignments" "Reverts a reassignment that is still in progress." [
        required("partitions", "Partitions", Partitions, "{topic}-{partition}")];
    "elect_leaders" "Elect leaders" "ElectLeaders" "An unclean election may choose an out-of-sync replica and lose records." [
        optional("partitions", "Partitions (default: all)", Partitions, "{topic}-{chosen_partition}"),
        required("election", "Election type", OneOf(&["preferred", "unclean"]), "preferred")];
    "roll_segment" "Roll the active segment" "UnifiedLog.roll()" "Starts a new segment on every replica." [TOPIC, PARTITION];
    "clean_log" "Compact a partition" "LogCleaner" "Runs the log cleaner now, regardless of the dirty ratio." [TOPIC, PARTITION];
}

entries! { PRODUCERS
    "producer" "Start a producer" "new KafkaProducer()" "Replaces a running producer of the same name." [
        required("name", "Name", Text, "{new_producer}"),
        required("client", "Client library", Pick(Names::Libraries), "java"), CONFIGS,
        optional("workload.topic", "Keep sending to topic", Pick(Names::Topics), "{topic}"),
        KEYS, VALUES, EVERY, BURST, COUNT, PER_TRANSACTION];
    "send" "Send a record" "producer.send()" "A record without a value is a tombstone." [
        PRODUCER, TOPIC, optional("key", "Key", Text, "alice"), optional("value", "Value", Text, "hello"),
        optional("partition", "Partition override", Signed, "{chosen_partition}"),
        optional("key_encoding", "Key encoding", ENCODINGS, ""),
        optional("value_bytes", "Value size in bytes (replaces the text)", Number, ""),
        optional("headers", "Headers", Headers, "")];
    "set_workload" "Change a producer's workload" "producer.send()" "Sets which records the application sends continuously." [
        PRODUCER, required("workload.topic", "Topic", Pick(Names::Topics), "{topic}"), KEYS, VALUES, EVERY, BURST, COUNT,
        SKEW, optional("workload.value_size", "Value size in bytes (replaces the texts)", Number, ""), PER_TRANSACTION];
    "resume_workload" "Resume a producer's workload" "producer.send()" "The application continues with its next record." [
        PRODUCER];
    "set_workload" "Stop a producer's workload" "producer.send()" "The application stops sending; the producer stays open." [
        PRODUCER];
    "partitions_for" "Fetch a topic's metadata" "producer.partitionsFor()" "Blocks until the metadata is available." [
        PRODUCER, TOPIC];
    "flush" "Flush a producer" "producer.flush()" "Sends all buffered records and waits for the responses." [
        PRODUCER, LIBRDKAFKA_TIMEOUT];
    "close" "Close a producer" "producer.close()" "Records fail if they are still buffered after the timeout." [
        PRODUCER, TIMEOUT];
    "purge" "Purge a producer's queue" "rd_kafka_purge()" "librdkafka only: fails all queued records." [
        producer("{librdkafka}"), optional("in_flight", "Include records in flight", Flag, "")];
    "poll" "Serve delivery reports" "rd_kafka_poll()" "Calls poll() once on a librdkafka producer that has stopped polling." [
        producer("{librdkafka}")];
}

entries! { TRANSACTIONS
    "consumer" "Start a consume-transform-produce application" "sendOffsetsToTransaction()"
        "Consumes records in a group and writes them to another topic. Set a transactional.id prefix to use \
         transactions." [
        required("name", "Name", Text, "{new_consumer}"), required("configs.group.id", "Group", Text, "{new_group}"),
        required("subscribe", "Input topics", List, "{topic}"),
        required("application.output_topic", "Output topic", Text, "{output_topic}"),
        optional("application.transactional_id_prefix", "transactional.id prefix", Text, "{new_group}-"),
        PROCESSING, optional("configs", "Configs", Pairs, "auto.offset.reset=earliest\nisolation.level=read_committed")];
    "init_transactions" "Initialize transactions" "producer.initTransactions()"
        "Gets a producer id and fences older instances with the same transactional.id." [TRANSACTIONAL, LIBRDKAFKA_TIMEOUT];
    "begin_transaction" "Begin a transaction" "producer.beginTransaction()" "Changes only the producer's local state. No request is sent." [
        TRANSACTIONAL];
    "send_offsets_to_transaction" "Send offsets to a transaction" "producer.sendOffsetsToTransaction()"
        "The group's offsets are committed if the transaction commits." [TRANSACTIONAL, GROUP, OFFSETS,
        optional("generation", "Generation", Signed, ""), optional("member", "Member id", Text, "")];
    "commit_transaction" "Commit a transaction" "producer.commitTransaction()"
        "Flushes, then makes the records visible to read_committed consumers." [TRANSACTIONAL, LIBRDKAFKA_TIMEOUT];
    "abort_transaction" "Abort a transaction" "producer.abortTransaction()"
        "The records stay in the log, and read_committed consumers skip them." [TRANSACTIONAL, LIBRDKAFKA_TIMEOUT];
}

entries! { CONSUMERS
    "consumer" "Start a consumer in a group" "new KafkaConsumer()" "Subscribes to topics, which rebalances the group." [
        required("configs.group.id", "Group", Text, "{joined_group}"), required("name", "Name", Text, "{new_consumer}"),
        required("subscribe", "Topics", List, "{topic}"),
        required("client", "Client library", Pick(Names::ConsumerLibraries), "java"),
        optional("configs.group.protocol", "Rebalance protocol", OneOf(&["classic", "consumer"]), ""),
        PROCESSING, optional("configs", "Configs", Pairs, "auto.offset.reset=earliest")];
    "consumer" "Start a consumer without a group" "consumer.assign()" "Reads manually assigned topics or partitions." [
        required("assign", "Topics or partitions", List, "{topic}"), required("name", "Name", Text, "{new_consumer}"),
        optional("configs", "Configs", Pairs, "auto.offset.reset=earliest")];
    "subscribe" "Subscribe" "consumer.subscribe()" "Replaces the current subscription. Enter either a list of topics or one pattern." [
        ANY_CONSUMER, optional("topics", "Topics", List, "{topic}"),
        optional("pattern", "Java pattern, matched by the client", Text, ""),
        optional("re2j", "RE2/J pattern, matched by the broker", Text, "")];
    "unsubscribe" "Unsubscribe" "consumer.unsubscribe()" "Gives up all partitions and leaves the group." [ANY_CONSUMER];
    "assign" "Assign partitions manually" "consumer.assign()" "Only for a consumer without a subscription." [CONSUMER, OWNED];
    "commit_sync" "Commit offsets" "consumer.commitSync()" "Blocks until the coordinator responds." [ANY_CONSUMER, COMMITTED];
    "commit_async" "Commit offsets asynchronously" "consumer.commitAsync()" "Does not wait, and does not retry." [
        ANY_CONSUMER, COMMITTED];
    "seek" "Seek to an offset" "consumer.seek()" "Sets the next offset to read from an assigned partition." [
        CONSUMER, required("topic", "Topic", Pick(Names::Topics), "{owned_topic}"),
        required("partition", "Partition", Number, "{owned_partition}"), required("offset", "Offset", Number, "0")];
    "seek_to_beginning" "Seek to the beginning" "consumer.seekToBeginning()" "Reads again from the log start offset." [
        CONSUMER, SOUGHT];
    "seek_to_end" "Seek to the end" "consumer.seekToEnd()" "Skips all records written so far." [CONSUMER, SOUGHT];
    "pause" "Pause partitions" "consumer.pause()" "Stops fetching from these partitions without a rebalance." [CONSUMER, OWNED];
    "resume" "Resume partitions" "consumer.resume()" "Fetches from paused partitions again." [CONSUMER, OWNED];
    "enforce_rebalance" "Force a rebalance" "consumer.enforceRebalance()" "Classic protocol only: rejoins the group." [
        CONSUMER];
    "set_processing" "Set the processing time" "consumer.poll()" "Slow processing builds up lag and delays the next poll." [
        ANY_CONSUMER, required("time", "Time per record", Time, "500 ms")];
    "slow_callback" "Slow down a rebalance callback" "ConsumerRebalanceListener" "Makes the next call of the callback take longer." [
        CONSUMER, required("callback", "Callback", OneOf(&["revoked", "lost", "assigned"]), "revoked"),
        required("time", "Duration", Time, "5 s")];
    "stop_poll" "Stop polling" "consumer.poll()" "The application stops calling poll(). Applies to consumers and librdkafka producers." [POLLER];
    "resume_poll" "Resume polling" "consumer.poll()" "The application polls again." [POLLER];
    "close_consumer" "Close a consumer" "consumer.close()" "By default, a dynamic member leaves its group and a static member stays." [
        ANY_CONSUMER, optional("operation", "Group membership", OneOf(&["LEAVE_GROUP", "REMAIN_IN_GROUP"]), "")];
}

entries! { GROUPS
    "alter_consumer_group_offsets" "Reset a group's offsets" "Admin.alterConsumerGroupOffsets()" "The group must be empty." [
        GROUP, OFFSETS];
    "delete_consumer_group_offsets" "Delete a group's offsets" "OffsetDelete" "Fails if a member is subscribed to the topic." [
        GROUP, required("partitions", "Partitions", List, "{topic}-{partition}")];
    "remove_members" "Remove members from a group" "LeaveGroup" "Removes members without waiting for their session timeout." [
        GROUP, optional("instances", "group.instance.id values (default: all members)", List, "")];
    "delete_consumer_group" "Delete a group" "DeleteGroups" "Deletes an empty group and its offsets." [GROUP];
    "alter_group_configs" "Alter group configs" "IncrementalAlterConfigs" "Overrides the brokers' defaults for one group." [
        GROUP, optional("set", "Configs to set", Pairs, "consumer.session.timeout.ms=50000"), DELETED];
}

entries! { SHARE_GROUPS
    "share_consumer" "Start a share consumer" "new KafkaShareConsumer()"
        "To release or reject records, use the explicit acknowledgement mode." [
        required("name", "Name", Text, "{new_share_consumer}"),
        required("configs.group.id", "Share group", Text, "{joined_share_group}"),
        required("subscribe", "Topics", List, "{topic}"), PROCESSING,
        optional("configs.share.acknowledgement.mode", "Acknowledgement mode", OneOf(&["implicit", "explicit"]), ""),
        RELEASE, REJECT, optional("is_manual", "Poll and acknowledge only by command", Flag, ""), CONFIGS];
    "share_poll" "Poll a share consumer" "shareConsumer.poll()" "Calls poll() once on a share consumer that does not poll automatically." [
        SHARE_CONSUMER, TIMEOUT];
    "acknowledge" "Acknowledge a record" "shareConsumer.acknowledge()" "Accepts, releases, rejects or renews a record." [
        SHARE_CONSUMER, required("topic", "Topic", Pick(Names::Topics), "{held_topic}"),
        required("partition", "Partition", Number, "{held_partition}"), required("offset", "Offset", Number, "{held_offset}"),
        required("acknowledgement", "Type", OneOf(&["ACCEPT", "RELEASE", "REJECT", "RENEW"]), "ACCEPT")];
    "set_acknowledging" "Change how records are acknowledged" "shareConsumer.acknowledge()"
        "Sets which records are released or rejected in explicit mode. Other records are accepted." [
        SHARE_CONSUMER, Field { default: "5", ..RELEASE }, REJECT,
        optional("acknowledge.renew_after", "Renew the lock after", Time, ""),
        optional("acknowledge.commit_every", "Commit after this many records", Number, "")];
    "alter_share_group_offsets" "Reset a share group's offsets" "AlterShareGroupOffsets" "The group must be empty." [
        SHARE_GROUP, OFFSETS];
    "delete_share_group_offsets" "Delete a share group's offsets" "DeleteShareGroupOffsets" "The group must be empty." [
        SHARE_GROUP, required("topics", "Topics", List, "{topic}")];
}

entries! { BROKERS
    "stop_broker" "Stop a broker" "SIGTERM" "Starts a controlled shutdown, which first moves partition leadership to other brokers." [BROKER];
    "kill_broker" "Kill a broker" "SIGKILL" "The process crashes. The controller notices when the broker's session expires." [BROKER];
    "start_broker" "Start a broker" "kafka-server-start.sh" "Restarts a broker, or adds a broker if the id is new." [broker("{stopped}")];
    "pause_broker" "Freeze a broker" "SIGSTOP" "The broker stops responding, as in a long GC pause. Its connections stay open." [BROKER];
    "resume_broker" "Unfreeze a broker" "SIGCONT" "The frozen process continues." [broker("{paused}")];
    "slow_disk" "Slow down a broker's disk" "Produce" "Sets how long each Produce request takes. Enter 0 ms to end the fault." [
        BROKER, required("time", "Time per request", Time, "200 ms")];
    "set_batch_time" "Limit the cluster's throughput" "Produce" "Leave the time blank for no limit." [
        optional("time", "Time per batch", Time, "100 ms"), optional("is_stalled", "Block all writes", Flag, "")];
    "hold_fetches" "Pause replication" "Fetch" "The follower replicas on this broker stop fetching and drop out of the ISR." [BROKER];
    "fetch_once" "Replicate once" "Fetch" "Sends one round of fetches while replication is paused." [broker("{held}")];
    "release_fetches" "Resume replication" "Fetch" "The follower replicas on this broker fetch again." [broker("{held}")];
    "alter_configs" "Alter broker configs" "IncrementalAlterConfigs" "If no broker is selected, sets the default for all brokers." [
        Field { is_optional: true, ..BROKER }, optional("set", "Configs to set", Pairs, "log.retention.ms=60000"), DELETED];
    "alter_configs" "Alter client quotas" "AlterClientQuotas" "You can set and describe quotas, but the simulation does not enforce them." [
        optional("set", "Quotas to set", Pairs, "clients/<default>/producer_byte_rate=1024"),
        optional("delete", "Quotas to remove", List, "")];
}

entries! { FAULTS
    "crash" "Crash a client" "SIGKILL" "The client loses its buffers and does not leave its group." [CLIENT];
    "freeze" "Freeze a client" "SIGSTOP" "The client stops responding, as in a long GC pause. Its connections stay open." [CLIENT];
    "thaw" "Unfreeze a client" "SIGCONT" "The frozen process continues." [Field { default: "{frozen}", ..CLIENT }];
    "drop_response" "Drop a producer's next response" "TCP reset"
        "The broker writes the next batch, but the connection breaks before the response arrives." [PRODUCER];
    "disconnect" "Disconnect a producer" "TCP reset" "The producer's connections break, and its in-flight requests are lost." [PRODUCER];
    "cut_link" "Cut a link" "Network partition" "Drops all messages between two nodes." [FROM, TO];
    "slow_link" "Slow down a link" "Network latency" "Delays all messages between two nodes." [
        FROM, TO, required("delay", "Added delay", Time, "200 ms")];
    "heal_link" "Heal a link" "Network partition" "Restores a link that was cut or slowed down." [FROM, TO];
}

entries! { REQUESTS
    "request" "Request a producer id" "InitProducerId" "If you set a transactional.id, the producer that now uses that id is fenced." [
        request("init_producer_id"), Field { is_optional: true, ..TRANSACTIONAL_ID }, TIMEOUT];
    "request" "Add a partition to a transaction" "AddPartitionsToTxn" "Sends the request directly to the transaction coordinator." [
        request("add_partitions_to_txn"), TRANSACTIONAL_ID, PRODUCER_ID, EPOCH, TOPIC_PARTITION,
        required("api_version", "API version", Number, "3")];
    "request" "End a transaction" "EndTxn" "Sends the request directly to the transaction coordinator." [
        request("end_txn"), TRANSACTIONAL_ID, PRODUCER_ID, EPOCH, required("end", "Result", OneOf(&["commit", "abort"]), "abort"),
        required("api_version", "API version", Number, "5")];
    "request" "Produce a batch" "Produce" "Sends a batch to the leader. You choose its producer id, epoch and sequence." [
        request("produce"), TOPIC_PARTITION, optional("transactional_id", "transactional.id", Text, ""),
        required("producer_id", "Producer id", Number, "9000"), required("epoch", "Producer epoch", Number, "0"),
        required("base_sequence", "Base sequence", Signed, "0"), required("records", "Records", Number, "1"),
        required("value_prefix", "Value prefix", Text, "v"), required("acks", "acks", Signed, "-1"),
        required("api_version", "API version", Number, "12")];
    "request" "Abort a hanging transaction" "WriteTxnMarkers" "Writes an abort marker, as kafka-transactions.sh abort does." [
        request("abort_partition"), TOPIC_PARTITION, PRODUCER_ID, EPOCH,
        required("coordinator_epoch", "Coordinator epoch", Number, "0")];
}
