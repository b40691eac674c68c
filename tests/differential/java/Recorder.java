// Runs cases against Kafka and adds what happened. Each line of input and output is a JSON list of cases that run at once.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Exit;

public final class Recorder {
    static final ObjectMapper JSON = new ObjectMapper();

    /** A case that takes longer is stuck. */
    private static final long CASE_MINUTES_MAX = 10;

    private static int caseCount;

    /** The argument is a JSON object with brokers, configs, has_relays, is_shared, and either class or command. */
    public static void main(String[] args) throws Exception {
        PrintStream responses = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Path folder = Files.createTempDirectory("logarium-kafka-");
        // The brokers live in this process, so they stop with it. The hook also runs after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            Cluster.deleteFiles(folder);
        }));
        // A broker that misses its files would halt the process in the middle of that hook.
        Exit.setHaltProcedure((status, message) -> System.exit(status));
        BlockingQueue<String> requests = readUntilParentExits();
        try {
            JsonNode setup = JSON.readTree(args[0]);
            Cluster cluster = new Cluster(
                folder, setup.get("brokers").asInt(), strings(setup.get("configs")), setup.get("has_relays").asBoolean());
            while (true) {
                responses.println(recordAll(setup, cluster, JSON.readTree(requests.take())));
                cluster.reset(setup.get("is_shared").asBoolean());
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

    private static JsonNode recordAll(JsonNode setup, Cluster cluster, JsonNode cases) throws Exception {
        Lockstep lockstep = new Lockstep(cases.size());
        List<FutureTask<JsonNode>> tasks = new ArrayList<>();
        for (JsonNode recording : cases) {
            Run run = new Run(cluster, setup.get("is_shared").asBoolean() ? "Q%05dQ".formatted(++caseCount) : "", lockstep);
            var task = new FutureTask<>(() -> record(setup, run, (ObjectNode) recording));
            tasks.add(task);
            new Thread(task).start();
        }
        var recordings = JSON.createArrayNode();
        for (var task : tasks) {
            recordings.add(task.get(CASE_MINUTES_MAX, TimeUnit.MINUTES));
        }
        return recordings;
    }

    /** The recording, or a text that says why there is none. */
    private static JsonNode record(JsonNode setup, Run run, ObjectNode recording) {
        try {
            Family family = setup.has("class")
                ? (Family) Class.forName(setup.get("class").asText()).getDeclaredConstructor().newInstance()
                : new External(setup.get("command").valueStream().map(JsonNode::asText).toList());
            family.record(run, recording);
            return run.withoutSuffix(recording);
        } catch (Exception | AssertionError failure) {
            failure.printStackTrace();
            return JSON.valueToTree(failure.toString());
        } finally {
            run.lockstep.arriveAndDeregister();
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
