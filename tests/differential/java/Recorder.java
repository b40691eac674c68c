// Runs steps against Kafka and adds what happened: one JSON document per line, on standard input and output.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.utils.Exit;

public final class Recorder {
    static final ObjectMapper JSON = new ObjectMapper();

    /** The arguments are a JSON object of broker configs, and whether steps may have network faults. */
    public static void main(String[] args) throws Exception {
        PrintStream responses = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Path folder = Files.createTempDirectory("logarium-kafka-");
        // The brokers live in this process, so they stop with it. The hook also runs after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Cluster.deleteFiles(folder)));
        // A broker that misses its files would halt the process in the middle of that hook.
        Exit.setHaltProcedure((status, message) -> System.exit(status));
        BlockingQueue<String> requests = readUntilParentExits();
        try {
            Network network = Boolean.parseBoolean(args[1]) ? new Network() : null;
            Cluster cluster = new Cluster(folder, strings(JSON.readTree(args[0])), network);
            Tools tools = new Tools(cluster, folder);
            while (true) {
                ObjectNode recording = (ObjectNode) JSON.readTree(requests.take());
                record(cluster, tools, recording);
                responses.println(recording);
                cluster.reset();
            }
        } catch (Throwable failure) {
            failure.printStackTrace();
            System.exit(1);
        }
    }

    /** The input closes when the parent ends, however it ends. */
    private static BlockingQueue<String> readUntilParentExits() {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        new Thread(() -> {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach(lines::add);
            System.exit(0);
        }).start();
        return lines;
    }

    private static void record(Cluster cluster, Tools tools, ObjectNode recording) throws Exception {
        Names names = new Names(cluster);
        Observer observer = new Observer(cluster, names);
        try (Producers producers = new Producers(cluster, names)) {
            for (JsonNode step : recording.get("steps")) {
                Object saw = switch (step.get("do").asText()) {
                    case "cli" -> tools.run(step, names);
                    // Every step is followed by a wait until the cluster has settled. Only faults need real sleeps.
                    case "await_reassignment_done" -> Map.of();
                    case "sleep_ms" -> {
                        Thread.sleep(cluster.network == null ? 0 : step.get("ms").asLong());
                        yield Map.of();
                    }
                    case "cut_from_controller" -> {
                        cluster.network.cutOff.add(step.get("broker").asText());
                        yield Map.of();
                    }
                    case "reconnect_to_controller" -> {
                        cluster.network.cutOff.remove(step.get("broker").asText());
                        yield Map.of();
                    }
                    case "drop_response" -> {
                        cluster.network.losingResponse.add(step.get("p").asText());
                        yield Map.of();
                    }
                    case "start_broker" -> {
                        cluster.start(step.get("broker").asInt());
                        yield Map.of();
                    }
                    case "stop_broker" -> {
                        cluster.stop(step.get("broker").asInt());
                        yield Map.of();
                    }
                    case "observe" -> observer.observe(step.get("partitions"));
                    case "describe_transaction" -> observer.describeTransaction(step.get("transactional.id").asText());
                    default -> producers.call(step);
                };
                ((ObjectNode) step).set("saw", JSON.valueToTree(saw));
                cluster.settle();
            }
            recording.set("final", observer.finalState());
        }
    }

    static Map<String, String> strings(JsonNode object) {
        Map<String, String> strings = new java.util.HashMap<>();
        object.properties().forEach(field -> strings.put(field.getKey(), field.getValue().asText()));
        return strings;
    }

    /** Reads a private field, for state that Kafka has no API for. */
    static Object field(Object owner, String name) throws ReflectiveOperationException {
        var field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
