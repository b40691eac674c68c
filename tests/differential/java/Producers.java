// The producers of one sequence: their calls, and their own view of id, epoch and transaction state.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.internals.TransactionManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.ProducerIdAndEpoch;

final class Producers implements AutoCloseable {
    /** The I/O thread completes a failed call first and changes the producer's state just afterwards. */
    private static final long AFTER_FAILURE_MS = 60;

    private final Run run;
    private final Cluster cluster;
    private final Names names;
    private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
    private final Map<Future<RecordMetadata>, ObjectNode> pending = new LinkedHashMap<>();

    Producers(Run run) {
        this.run = run;
        cluster = run.cluster;
        names = run.names;
    }

    ObjectNode call(JsonNode step) throws Exception {
        String verb = step.get("do").asText();
        KafkaProducer<String, String> producer = producers.get(step.get("p").asText());
        ObjectNode saw = Recorder.JSON.createObjectNode().put("ok", true);
        try {
            switch (verb) {
                case "producer" -> create(step);
                case "send" -> addResult(send(producer, step), saw);
                case "send_async" -> pending.put(send(producer, step), saw);
                case "init_transactions" -> producer.initTransactions();
                case "begin_transaction" -> producer.beginTransaction();
                case "commit_transaction" -> producer.commitTransaction();
                case "abort_transaction" -> producer.abortTransaction();
                case "send_offsets_to_transaction" -> sendOffsets(producer, step);
                case "flush" -> producer.flush();
                case "close" -> producer.close();
                default -> throw new AssertionError("The recorder does not know the verb " + verb);
            }
        } catch (RuntimeException thrown) {
            saw.put("ok", false).set("thrown", names.exception(thrown));
        }
        if (producer != null && !verb.equals("close") && !verb.equals("send_async")) {
            addView(producer, saw);
        }
        return saw;
    }

    private void create(JsonNode step) throws Exception {
        Map<String, Object> configs = new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrap(), "linger.ms", "0"));
        if (cluster.network != null) {
            configs.put("client.id", step.get("p").asText() + run.suffix);
        }
        configs.putAll(Recorder.strings(step.path("producer_configs")));
        if (step.has("transactional.id")) {
            configs.put("transactional.id", step.get("transactional.id").asText() + run.suffix);
        }
        var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
        producers.put(step.get("p").asText(), producer);
        TransactionManager manager = manager(producer);
        if (manager != null && !manager.isTransactional()) {
            Cluster.await("the producer has an id", manager::hasProducerId);
        }
    }

    private Future<RecordMetadata> send(KafkaProducer<String, String> producer, JsonNode step) {
        Integer partition = step.has("partition") ? step.get("partition").asInt() : null;
        String value = step.has("value_bytes") ? "x".repeat(step.get("value_bytes").asInt()) : step.path("value").textValue();
        var record = new ProducerRecord<>(run.topic(step.get("topic").asText()), partition, step.path("key").textValue(), value);
        return producer.send(record);
    }

    private void addResult(Future<RecordMetadata> future, ObjectNode saw) throws InterruptedException {
        try {
            RecordMetadata sent = future.get();
            saw.put("partition", sent.partition()).put("offset", sent.offset());
        } catch (ExecutionException failed) {
            saw.put("ok", false).set("future_failed", names.exception(failed.getCause()));
        }
    }

    long completedSends() {
        return pending.keySet().stream().filter(Future::isDone).count();
    }

    /** Fills in what each `send_async` saw. */
    void awaitSends() throws InterruptedException {
        for (var send : pending.entrySet()) {
            addResult(send.getKey(), send.getValue());
        }
    }

    @SuppressWarnings("removal")
    private void sendOffsets(KafkaProducer<String, String> producer, JsonNode step) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        step.get("offsets").properties().forEach(entry ->
            offsets.put(run.partition(entry.getKey()), new OffsetAndMetadata(entry.getValue().asLong())));
        producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(step.get("group").asText() + run.suffix));
    }

    private void addView(KafkaProducer<String, String> producer, ObjectNode saw) throws Exception {
        TransactionManager manager = manager(producer);
        if (manager == null) {
            return;
        }
        if (!saw.get("ok").asBoolean()) {
            Thread.sleep(AFTER_FAILURE_MS);
        }
        // The I/O thread holds this lock while it handles the response that ended the call.
        synchronized (manager) {
            var id = (ProducerIdAndEpoch) Recorder.field(manager, "producerIdAndEpoch");
            ObjectNode view = saw.putObject("client").put("pid", names.producer(id.producerId)).put("epoch", id.epoch);
            if (manager.isTransactional()) {
                view.put("state", Recorder.field(manager, "currentState").toString());
            }
        }
    }

    /** Null unless the producer is idempotent. */
    private static TransactionManager manager(KafkaProducer<String, String> producer) throws Exception {
        return (TransactionManager) Recorder.field(producer, "transactionManager");
    }

    @Override
    public void close() {
        producers.values().forEach(producer -> producer.close(Duration.ZERO));
    }
}
