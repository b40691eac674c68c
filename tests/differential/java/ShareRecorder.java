// Records the steps of a share group. Each step gets the time at which it began, and its result.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

final class ShareRecorder implements Family {
    /** The pause before a step, in which waiting fetches end and acknowledgements are written. */
    private static final long SETTLE_MS = 1_800;
    /** How long after a step nothing may expire. */
    private static final long MARGIN_MS = 2_500;
    /** The time between the starts of two cases, which spreads the load of their first steps. */
    private static final long STAGGER_MS = 500;

    private final Map<String, ShareMember> members = new HashMap<>();
    private final Map<String, Long> pollIntervals = new HashMap<>();
    private final List<String> topics = new ArrayList<>();
    private Run run;
    private JsonNode configs;
    private String group;
    private ShareTimers timers;
    private KafkaProducer<String, String> producer;

    @Override
    public void record(Run run, ObjectNode recording) throws Exception {
        this.run = run;
        configs = recording.get("configs");
        group = recording.get("group").asText() + run.suffix;
        timers = new ShareTimers(run.cluster, group, groupMs("share.heartbeat.interval.ms", 5_000));
        // One at a time, so that a slow cluster gets new cases more slowly.
        synchronized (ShareRecorder.class) {
            prepare(recording);
            Thread.sleep(STAGGER_MS);
        }
        recording.put("times", "measured");
        long start = ShareTimers.now();
        try {
            for (JsonNode step : recording.get("steps")) {
                String verb = step.get("do").asText();
                if (!List.of("join", "wait", "acknowledge", "acknowledge_each").contains(verb)) {
                    timers.awaitQuiet(SETTLE_MS + step.path("timeout_ms").asLong() + MARGIN_MS);
                    Thread.sleep(SETTLE_MS);
                }
                ObjectNode recorded = ((ObjectNode) step).remove(List.of("records", "result", "error", "message"));
                recorded.put("at_ms", ShareTimers.now() - start);
                perform(verb, recorded);
            }
        } finally {
            members.values().forEach(ShareMember::kill);
            producer.close();
        }
    }

    private long groupMs(String name, long byDefault) {
        return configs.path("group").path(name).asLong(configs.path("broker").path("group." + name).asLong(byDefault));
    }

    /** Every partition starts on broker 1 and has a replica on each of the others. */
    private void prepare(ObjectNode recording) throws Exception {
        createTopic("__consumer_offsets", 1, 1);
        createTopic("__share_group_state", 1, 1);
        // Only a flush sends, so the records of a step are one batch.
        Map<String, Object> batching = clientConfigs("recorder");
        batching.put("linger.ms", 60_000);
        producer = new KafkaProducer<>(batching, new StringSerializer(), new StringSerializer());
        ObjectNode ids = recording.putObject("topic_ids");
        for (var topic : recording.get("topics").properties()) {
            String name = topic.getKey() + run.suffix;
            createTopic(topic.getKey(), topic.getValue().asInt(), recording.path("brokers").asInt(1));
            topics.add(name);
            producer.partitionsFor(name);
            ids.put(topic.getKey(), run.cluster.admin.describeTopics(List.of(name)).allTopicNames().get().get(name).topicId().toString());
        }
        List<AlterConfigOp> changes = new ArrayList<>();
        Recorder.strings(configs.path("group")).forEach((name, value) ->
            changes.add(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
        run.cluster.admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes)).all().get();
    }

    private void createTopic(String topic, int partitions, int replicas) throws Exception {
        if (run.cluster.state(new TopicPartition(topic, 0)) != null) {
            return;
        }
        Map<Integer, int[]> assignment = new HashMap<>();
        IntStream.range(0, partitions).forEach(number -> assignment.put(number, IntStream.rangeClosed(1, replicas).toArray()));
        run.clusterStep(Recorder.JSON.valueToTree(Map.of("do", "create_topic", "topic", topic, "assignment", assignment)));
    }

    private Map<String, Object> clientConfigs(String name) {
        return new HashMap<>(Map.of("bootstrap.servers", run.cluster.bootstrap(), "client.id", name + run.suffix,
            "enable.metrics.push", false, "metric.reporters", ""));
    }

    private void perform(String verb, ObjectNode step) throws Exception {
        switch (verb) {
            case "join" -> join(step);
            case "produce" -> produce(run.partition(step.get("partition").asText()), step.get("count").asInt());
            case "wait" -> Thread.sleep(step.get("ms").asLong());
            case "describe" -> describe(step);
            case "move_leadership" -> run.clusterStep(step);
            default -> {
                try {
                    call(verb, step.get("member").asText(), step);
                } catch (IllegalStateException | KafkaException thrown) {
                    step.put("error", thrown.getClass().getName()).put("message", thrown.getMessage());
                }
            }
        }
    }

    private void call(String verb, String name, ObjectNode step) throws Exception {
        ShareMember member = members.get(name);
        long sessionMs = groupMs("share.session.timeout.ms", 45_000);
        boolean rebalances = false;
        switch (verb) {
            case "poll" -> {
                step.set("records", Recorder.JSON.valueToTree(member.poll(step.get("timeout_ms").asLong())));
                rebalances = timers.cancelDeparture(name + " poll");
                timers.expectDeparture(name + " poll", pollIntervals.get(name));
            }
            case "acknowledge" -> {
                TopicPartition place = run.partition(step.get("partition").asText());
                member.acknowledge(place.topic(), place.partition(), step.get("offset").asLong(), step.get("type").asText());
                step.put("result", "ok");
            }
            case "acknowledge_each" -> step.set("records", Recorder.JSON.valueToTree(member.acknowledgeEach(step.get("types"))));
            case "commit_sync" -> step.set("result", Recorder.JSON.valueToTree(member.commitSync()));
            case "commit_async" -> member.consumer.commitAsync();
            case "close" -> {
                member.consumer.close();
                step.put("result", "ok");
                rebalances = true;
            }
            case "kill" -> {
                member.kill();
                timers.expectDeparture(name + " session", sessionMs);
            }
            case "freeze" -> {
                member.freeze();
                timers.expectDeparture(name + " session", sessionMs);
            }
            case "thaw" -> {
                member.thaw();
                timers.cancelDeparture(name + " session");
                rebalances = true;
            }
            default -> throw new IllegalArgumentException("A share group recording cannot have the step " + verb);
        }
        Thread.sleep(rebalances ? timers.rebalanceMs() : 0);
    }

    private void join(ObjectNode step) throws Exception {
        String name = step.get("member").asText();
        Map<String, Object> own = clientConfigs(name);
        own.putAll(Recorder.strings(configs.path("member_defaults")));
        own.putAll(Recorder.strings(step.path("configs")));
        own.put("group.id", group);
        members.put(name, new ShareMember(own, topics));
        pollIntervals.put(name, Long.parseLong(own.getOrDefault("max.poll.interval.ms", 300_000).toString()));
        step.put("member_id", members.get(name).id());
    }

    private void produce(TopicPartition place, int count) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            sent.add(producer.send(new ProducerRecord<>(place.topic(), place.partition(), null, "v" + index)));
        }
        producer.flush();
        for (Future<?> result : sent) {
            result.get();
        }
    }

    private void describe(ObjectNode step) throws Exception {
        var described = run.cluster.admin.describeShareGroups(List.of(group)).all().get().get(group);
        step.put("state", described.groupState().toString());
        step.put("group_epoch", described.groupEpoch()).put("target_epoch", described.targetAssignmentEpoch());
        ObjectNode assigned = step.putObject("members");
        for (var member : described.members()) {
            member.assignment().topicPartitions().stream().map(Object::toString).sorted().forEach(assigned.putArray(member.clientId())::add);
        }
        ObjectNode offsets = step.putObject("start_offsets");
        run.cluster.admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(group).get()
            .forEach((partition, info) -> offsets.put(partition.toString(), String.valueOf(info)));
    }
}
