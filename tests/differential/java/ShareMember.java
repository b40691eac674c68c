// One KafkaShareConsumer, with the calls and faults of a share group recording.

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.internals.ConsumerNetworkThread;
import org.apache.kafka.clients.consumer.internals.RequestManagers;
import org.apache.kafka.common.serialization.StringDeserializer;

final class ShareMember {
    final KafkaShareConsumer<String, String> consumer;
    private final Object delegate;
    private final ConsumerNetworkThread networkThread;
    /** Polled and not acknowledged yet, by partition and offset. */
    private final List<ConsumerRecord<String, String>> open = new ArrayList<>();
    private CompletableFuture<Void> thawed = new CompletableFuture<>();

    ShareMember(Map<String, Object> configs, List<String> topics) throws ReflectiveOperationException {
        consumer = new KafkaShareConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(topics);
        delegate = Recorder.field(consumer, "delegate");
        Object handler = Recorder.field(delegate, "applicationEventHandler");
        networkThread = (ConsumerNetworkThread) Recorder.field(handler, "networkThread");
    }

    String id() throws ReflectiveOperationException {
        var managers = (RequestManagers) Recorder.field(networkThread, "requestManagers");
        return managers.shareMembershipManager.orElseThrow().memberId();
    }

    /** Returns the partition, offset and delivery count of each record. */
    List<List<Object>> poll(long timeoutMs) {
        var records = consumer.poll(Duration.ofMillis(timeoutMs));
        open.clear();
        records.forEach(open::add);
        open.sort(Comparator.comparing(ShareMember::partition));
        return open.stream().map(record -> row(record, record.deliveryCount().orElseThrow())).toList();
    }

    /** Gives the open records these types in turn, where null leaves one open. Returns what it acknowledged. */
    List<List<Object>> acknowledgeEach(JsonNode types) {
        List<List<Object>> acknowledged = new ArrayList<>();
        int place = 0;
        for (var record : List.copyOf(open)) {
            JsonNode type = types.get(place++ % types.size());
            if (!type.isNull()) {
                consumer.acknowledge(record, AcknowledgeType.valueOf(type.asText()));
                open.remove(record);
                acknowledged.add(row(record, type));
            }
        }
        return acknowledged;
    }

    void acknowledge(String topic, int partition, long offset, String type) {
        consumer.acknowledge(new ConsumerRecord<>(topic, partition, offset, "", ""), AcknowledgeType.valueOf(type));
        open.removeIf(record -> record.topic().equals(topic) && record.partition() == partition && record.offset() == offset);
    }

    Map<String, String> commitSync() {
        Map<String, String> results = new TreeMap<>();
        consumer.commitSync().forEach((partition, error) ->
            results.put(partition.topicPartition().toString(), error.map(Object::toString).orElse("ok")));
        return results;
    }

    /** Closes the connections without ending the share sessions or leaving the group. */
    void kill() {
        thaw();
        networkThread.close(Duration.ZERO);
    }

    /** Stops the network thread by holding a monitor that each of its iterations needs. */
    void freeze() throws ReflectiveOperationException {
        Object metadata = Recorder.field(delegate, "metadata");
        var frozen = new CompletableFuture<Void>();
        thawed = new CompletableFuture<>();
        new Thread(() -> {
            synchronized (metadata) {
                frozen.complete(null);
                thawed.join();
            }
        }).start();
        frozen.join();
    }

    void thaw() {
        thawed.complete(null);
    }

    private static List<Object> row(ConsumerRecord<?, ?> record, Object detail) {
        return List.of(partition(record), record.offset(), detail);
    }

    private static String partition(ConsumerRecord<?, ?> record) {
        return record.topic() + "-" + record.partition();
    }
}
