// The steps that all families share: topics, faults, waits and observations.

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.metadata.PartitionRegistration;

final class ClusterSteps {
    static final Set<String> VERBS = Set.of(
        "create_topic", "delete_topic", "create_partitions", "alter_topic_config", "move_leadership",
        "stop_broker", "kill_broker", "start_broker", "cut_from_controller", "reconnect_to_controller",
        "hold_fetches", "release_fetches", "drop_response", "cut_link", "heal_link",
        "await", "await_replicated", "sleep_ms", "note",
        "describe_partition", "describe_transaction", "observe", "log_on_each_replica", "log_ends", "final");

    private final Run run;
    private final Cluster cluster;
    private final JsonNode step;

    ClusterSteps(Run run, JsonNode step) {
        this.run = run;
        this.step = step;
        cluster = run.cluster;
    }

    Object run() throws Exception {
        Observer observer = new Observer(run);
        return switch (text("do")) {
            case "move_leadership" -> moveLeadership();
            case "describe_partition" -> observer.describePartition(partition());
            case "describe_transaction" -> observer.describeTransaction(text("transactional.id") + run.suffix);
            case "observe" -> observer.observe(step.get("partitions"));
            case "log_on_each_replica" -> observer.logOnEachReplica(partition());
            case "log_ends" -> observer.logEnds(partition());
            case "final" -> observer.finalState(this::isListed);
            default -> {
                act();
                yield Map.of();
            }
        };
    }

    private void act() throws Exception {
        int broker = step.path("broker").asInt();
        Network network = cluster.network;
        switch (text("do")) {
            case "create_topic" -> createTopic();
            case "delete_topic", "create_partitions", "alter_topic_config" -> changeTopic();
            case "stop_broker" -> run.lockstep.together(() -> cluster.stop(broker));
            case "kill_broker" -> run.lockstep.together(() -> cluster.kill(broker));
            case "start_broker" -> run.lockstep.together(() -> cluster.start(broker, step.path("empty_disk").asBoolean()));
            case "cut_from_controller" -> run.lockstep.together(() -> network.setCutFromController(broker, true));
            case "reconnect_to_controller" -> run.lockstep.together(() -> network.setCutFromController(broker, false));
            case "hold_fetches" -> network.heldFetches.hold(broker, run.suffix);
            case "release_fetches" -> network.heldFetches.release(broker, run.suffix);
            case "drop_response" -> network.losingResponse.add(text("p") + run.suffix);
            case "cut_link", "heal_link" -> {
                for (int id : step.has("broker") ? List.of(broker) : cluster.ids()) {
                    network.setCut(text("p") + run.suffix, id, text("do").equals("cut_link"));
                }
            }
            case "await" -> Cluster.await(partition() + " has " + text("condition"), () -> holds(text("condition")));
            case "await_replicated" -> cluster.awaitReplicated(run::owns);
            case "sleep_ms" -> Thread.sleep(step.get("ms").asLong());
            case "note" -> { }
            default -> throw new IllegalArgumentException("The recorder does not know the verb " + text("do"));
        }
    }

    private void createTopic() throws Exception {
        String name = run.topic(text("topic"));
        NewTopic topic = step.hasNonNull("assignment") ? new NewTopic(name, assignment())
            : new NewTopic(name, step.path("partitions").asInt(-1), (short) step.path("replication_factor").asInt(-1));
        try {
            cluster.admin.createTopics(List.of(topic.configs(Recorder.strings(step.path("topic_configs"))))).all().get();
        } catch (java.util.concurrent.ExecutionException failed) {
            // All cases share the internal topics.
            if (!(Topic.isInternal(name) && failed.getCause() instanceof TopicExistsException)) {
                throw failed;
            }
        }
        cluster.awaitReplicated(name::equals);
    }

    private void changeTopic() throws Exception {
        String name = run.topic(text("topic"));
        var result = switch (text("do")) {
            case "delete_topic" -> cluster.admin.deleteTopics(List.of(name)).all();
            case "create_partitions" -> {
                var replicas = step.has("assignment") ? List.copyOf(assignment().values()) : null;
                var partitions = NewPartitions.increaseTo(step.required("total").asInt(), replicas);
                yield cluster.admin.createPartitions(Map.of(name, partitions)).all();
            }
            default -> {
                var kind = step.hasNonNull("value") ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE;
                var change = new AlterConfigOp(new ConfigEntry(text("name"), step.path("value").asText(null)), kind);
                var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
                yield cluster.admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all();
            }
        };
        result.get();
        cluster.awaitMetadata();
    }

    private Object moveLeadership() throws Exception {
        TopicPartition partition = partition();
        List<Integer> replicas = numbers(step.get("replicas"));
        var reassignment = Optional.of(new NewPartitionReassignment(replicas));
        cluster.admin.alterPartitionReassignments(Map.of(partition, reassignment)).all().get();
        Cluster.await(partition + " is reassigned",
            () -> Arrays.stream(cluster.state(partition).replicas).boxed().toList().equals(replicas)
                && cluster.state(partition).addingReplicas.length == 0);
        // A refused election shows in the leader.
        cluster.admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
        cluster.awaitMetadata();
        int leader = cluster.state(partition).leader;
        return Recorder.JSON.createObjectNode().put("leader", leader < 0 ? null : (Integer) leader);
    }

    private boolean holds(String condition) {
        PartitionRegistration state = cluster.state(partition());
        if (condition.equals("no leader")) {
            return !state.hasLeader();
        }
        int space = condition.lastIndexOf(' ');
        int number = Integer.parseInt(condition.substring(space + 1));
        return switch (condition.substring(0, space)) {
            case "isr", "isr has" -> state.isr.length == number;
            case "leader", "leader is" -> state.leader == number;
            case "leader is not" -> state.hasLeader() && state.leader != number;
            default -> throw new IllegalArgumentException("The recorder does not know the condition " + condition);
        };
    }

    private boolean isListed(String topic) {
        return step.has("topics")
            ? step.get("topics").valueStream().anyMatch(name -> run.topic(name.asText()).equals(topic)) : run.owns(topic);
    }

    private Map<Integer, List<Integer>> assignment() {
        Map<Integer, List<Integer>> lists = new TreeMap<>();
        step.get("assignment").properties().forEach(list -> lists.put(Integer.valueOf(list.getKey()), numbers(list.getValue())));
        return lists;
    }

    private static List<Integer> numbers(JsonNode list) {
        return list.valueStream().map(JsonNode::asInt).toList();
    }

    private TopicPartition partition() {
        return run.partition(text("partition"));
    }

    private String text(String field) {
        return step.required(field).asText();
    }
}
