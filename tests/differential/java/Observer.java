// Looks at the cluster without changing it: logs, offsets, what consumers read, and transaction states.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.UnifiedLog;

final class Observer {
    /** Longer values are filler from `value_bytes`, which the simulator shows by its size. */
    private static final int TEXT_MAX = 50;

    private final Run run;
    private final Cluster cluster;
    private final Names names;

    Observer(Run run) {
        this.run = run;
        cluster = run.cluster;
        names = run.names;
    }

    ObjectNode describePartition(TopicPartition partition) {
        var state = cluster.state(partition);
        return Recorder.JSON.createObjectNode().put("leader", state.hasLeader() ? (Integer) state.leader : null)
            .putPOJO("replicas", state.replicas).putPOJO("isr", Arrays.stream(state.isr).sorted().toArray())
            .putPOJO("elr", state.elr).putPOJO("last_known_elr", state.lastKnownElr);
    }

    ObjectNode logOnEachReplica(TopicPartition partition) {
        ObjectNode saw = Recorder.JSON.createObjectNode();
        cluster.logs(partition).forEach((broker, log) -> addRecords(log, saw.putArray("broker_" + broker)));
        return saw;
    }

    ObjectNode logEnds(TopicPartition partition) {
        ObjectNode saw = Recorder.JSON.createObjectNode();
        cluster.logs(partition).forEach((broker, log) -> saw.put(broker.toString(), log.logEndOffset()));
        return saw;
    }

    ObjectNode observe(JsonNode partitions) throws Exception {
        ObjectNode saw = Recorder.JSON.createObjectNode();
        for (JsonNode name : partitions) {
            TopicPartition partition = run.partition(name.asText());
            var state = cluster.state(partition);
            if (state == null || !state.hasLeader()) {
                continue;
            }
            UnifiedLog log = cluster.log(state.leader, partition);
            saw.putObject(name.asText()).put("log_start", log.logStartOffset()).put("leo", log.logEndOffset())
                .put("hw", log.highWatermark()).put("lso", log.lastStableOffset())
                .putPOJO("read_uncommitted", consume(partition, "read_uncommitted", log.highWatermark()))
                .putPOJO("read_committed", consume(partition, "read_committed", log.lastStableOffset()));
        }
        return saw;
    }

    private List<String> consume(TopicPartition partition, String isolation, long end) throws Exception {
        Map<String, Object> configs =
            Map.of("bootstrap.servers", cluster.bootstrap(), "isolation.level", isolation, "fetch.max.wait.ms", 10);
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            Cluster.await("the consumer has read " + partition, () -> {
                consumer.poll(Duration.ofMillis(10)).forEach(record -> values.add(shown(record.value())));
                return consumer.position(partition) >= end;
            });
        }
        return values;
    }

    ObjectNode describeTransaction(String id) throws InterruptedException {
        ObjectNode saw = Recorder.JSON.createObjectNode();
        try {
            var found = cluster.admin.describeTransactions(List.of(id)).description(id).get();
            saw.put("state", found.state().toString()).put("pid", names.producer(found.producerId()))
                .put("epoch", found.producerEpoch()).put("timeout_ms", found.transactionTimeoutMs())
                .put("start_time_set", found.transactionStartTimeMs().isPresent());
            return saw.putPOJO("partitions", found.topicPartitions().stream().map(String::valueOf).sorted().toList());
        } catch (ExecutionException failed) {
            return saw.put("ok", false).set("thrown", names.exception(failed.getCause()));
        }
    }

    /** The leader's log, offsets and producers of every partition that has been written to. */
    ObjectNode finalState(Predicate<String> topics) {
        ObjectNode state = Recorder.JSON.createObjectNode();
        cluster.partitions(topics).forEach((partition, registration) -> {
            UnifiedLog log = registration.hasLeader() ? cluster.log(registration.leader, partition) : null;
            if (log == null || log.logEndOffset() == 0) {
                return;
            }
            String name = partition.toString();
            state.withObjectProperty("logs_from_offset").put(name, log.logStartOffset());
            state.withObjectProperty("hw").put(name, log.highWatermark());
            state.withObjectProperty("lso").put(name, log.lastStableOffset());
            state.withObjectProperty("leo").put(name, log.logEndOffset());
            addRecords(log, state.withObjectProperty("logs").putArray(name));
            addProducers(log, state.withObjectProperty("producer_state").putArray(name));
        });
        return state;
    }

    private void addRecords(UnifiedLog log, ArrayNode records) {
        log.logSegments().forEach(segment -> segment.log().batches().forEach(batch -> batch.forEach(record -> {
            if (record.offset() >= log.logStartOffset()) {
                describe(batch, record, records.addObject());
            }
        })));
    }

    private void describe(RecordBatch batch, Record record, ObjectNode shown) {
        shown.put("offset", record.offset()).put("pid", names.producer(batch.producerId()))
            .put("epoch", batch.producerEpoch()).put("seq", record.sequence())
            .put("batch", batch.baseOffset() + "-" + batch.lastOffset()).put("txn", batch.isTransactional())
            .put("leader_epoch", batch.partitionLeaderEpoch());
        if (batch.isControlBatch()) {
            shown.put("kind", ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT ? "commit" : "abort");
        } else {
            shown.put("kind", "data").put("key", text(record.key())).put("value", shown(text(record.value())));
        }
    }

    private void addProducers(UnifiedLog log, ArrayNode producers) {
        for (var producer : log.activeProducers()) {
            long start = producer.currentTxnStartOffset();
            producers.addObject().put("pid", names.producer(producer.producerId())).put("epoch", producer.producerEpoch())
                .put("last_sequence", producer.lastSequence()).put("txn_start_offset", start < 0 ? null : (Long) start);
        }
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : Utils.utf8(bytes);
    }

    private static String shown(String value) {
        return value != null && value.length() > TEXT_MAX ? value.length() + " bytes" : value;
    }
}
