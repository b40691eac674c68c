// Runs a client library through a situation, and works out which records were lost, duplicated, reprocessed and skipped.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.storage.log.FetchIsolation;

final class LibraryRecorder implements Family {
    private static final long DESCRIBE_INTERVAL_MS = 2000;

    private final WireConfigs wire = new WireConfigs();
    private final List<String> acknowledged = new ArrayList<>();
    private final List<String> processed = new ArrayList<>();
    private Run run;
    private JsonNode program;
    /** The topic, the group id and the client id. */
    private String name;
    private TopicPartition partition;
    private KafkaProducer<String, String> appender;
    private LibraryDriver driver;
    private String lastSent;

    @Override
    public void record(Run run, ObjectNode recording) throws Exception {
        this.run = run;
        program = recording.remove("driver");
        if (program == null) {
            throw new IllegalArgumentException("Use --libraries " + recording.path("id").asText() + " to record this file");
        }
        partition = run.partition("t-0");
        name = partition.topic();
        run.cluster.network.taps.put(name, wire::read);
        // Only a flush ends a batch, so the values of one step reach a consumer together.
        appender = new KafkaProducer<>(
            Map.of("bootstrap.servers", run.cluster.address(1), "linger.ms", 60_000), new StringSerializer(), new StringSerializer());
        try {
            for (JsonNode step : recording.get("steps")) {
                perform((ObjectNode) step);
            }
            recording.set("final", outcome());
            recording.set("defaults", Recorder.JSON.valueToTree(wire.configs));
        } finally {
            run.cluster.network.taps.remove(name);
            appender.close();
            if (driver != null) {
                driver.kill();
            }
        }
    }

    private void perform(ObjectNode step) throws Exception {
        switch (step.get("do").asText()) {
            case "start_producer" -> start("produce");
            case "send" -> {
                lastSent = step.get("value").asText();
                driver.write(lastSent);
            }
            case "await_result" -> {
                String result = driver.read();
                step.put("result", result);
                if (result.equals("ok")) {
                    acknowledged.add(lastSent);
                }
            }
            case "await_append" -> Cluster.await("the leader has " + lastSent, () -> log().contains(lastSent));
            case "await_leader" -> Cluster.await("the leader changes", () -> leader() == step.get("broker").asInt());
            // Starting a driver takes a while, and would disturb the timing of the others.
            case "await_others" -> run.lockstep.together(() -> { });
            case "append" -> append(step.get("values"));
            case "start_consumer" -> {
                wire.hasFetched = false;
                start(step.path("stores_offsets").asBoolean() ? "consume-and-store" : "consume");
                Cluster.await("the consumer fetches", () -> wire.hasFetched);
            }
            case "process" -> process(step);
            case "await_commit" -> Cluster.await("the consumer commits", () -> wire.committed == step.get("offset").asLong());
            case "kill_consumer" -> {
                // The time counts from when the next record is handed over.
                driver.read();
                Thread.sleep(step.get("after_ms").asLong());
                driver.kill();
            }
            case "await_empty_group" -> step.put("committed", awaitEmptyGroup());
            default -> run.clusterStep(step);
        }
    }

    private void start(String role) throws Exception {
        driver = new LibraryDriver(program, role, run.cluster.address(1), name);
    }

    private void append(JsonNode values) throws Exception {
        var sends = values.valueStream().map(value -> appender.send(new ProducerRecord<>(name, value.asText()))).toList();
        appender.flush();
        for (var send : sends) {
            send.get();
        }
    }

    private void process(JsonNode step) throws Exception {
        append(step.get("append"));
        String value;
        do {
            value = driver.read();
            Thread.sleep(step.get("work_ms").asLong());
            processed.add(value);
            driver.write("");
        } while (!value.equals(step.get("until").asText()));
    }

    /** Returns the committed offset. */
    private long awaitEmptyGroup() throws Exception {
        var admin = run.cluster.admin;
        Cluster.await("the session has expired", () -> {
            Thread.sleep(DESCRIBE_INTERVAL_MS);
            return admin.describeClassicGroups(List.of(name)).all().get().get(name).members().isEmpty();
        });
        return admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get().get(partition).offset();
    }

    private int leader() {
        return run.cluster.state(partition).leader;
    }

    private List<String> log() throws Exception {
        List<String> values = new ArrayList<>();
        run.cluster.log(leader(), partition).read(0, Integer.MAX_VALUE, FetchIsolation.LOG_END, true).records.records()
            .forEach(record -> values.add(Utils.utf8(record.value())));
        return values;
    }

    private JsonNode outcome() throws Exception {
        List<String> log = log();
        // What lies before a new group's first record was left out by its offset reset, not skipped.
        int start = processed.isEmpty() ? log.size() : log.indexOf(processed.get(0));
        if (!processed.isEmpty()) {
            wire.configs.put("auto.offset.reset", start == 0 ? "earliest" : "latest");
        }
        return Recorder.JSON.valueToTree(Map.of(
            "log", log,
            "processed", processed,
            "lost", without(acknowledged, log),
            "duplicated", repeats(log),
            "reprocessed", repeats(processed),
            "skipped", without(log.subList(start, log.size()), processed)));
    }

    private static List<String> without(List<String> values, List<String> others) {
        return values.stream().filter(value -> !others.contains(value)).toList();
    }

    private static List<String> repeats(List<String> values) {
        List<String> repeats = new ArrayList<>(values);
        values.stream().distinct().forEach(repeats::remove);
        return repeats;
    }
}
