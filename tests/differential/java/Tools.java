// Runs Kafka's command-line tools in this process and captures what they print.

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.tools.TransactionsCommand;

final class Tools {
    private static final Map<String, String> CLASSES = Map.of(
        "kafka-configs.sh", "kafka.admin.ConfigCommand",
        "kafka-consumer-groups.sh", "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
        "kafka-delete-records.sh", "org.apache.kafka.tools.DeleteRecordsCommand",
        "kafka-features.sh", "org.apache.kafka.tools.FeatureCommand",
        "kafka-get-offsets.sh", "org.apache.kafka.tools.GetOffsetShell",
        "kafka-leader-election.sh", "org.apache.kafka.tools.LeaderElectionCommand",
        "kafka-log-dirs.sh", "org.apache.kafka.tools.LogDirsCommand",
        "kafka-reassign-partitions.sh", "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
        "kafka-topics.sh", "org.apache.kafka.tools.TopicCommand",
        "kafka-transactions.sh", "org.apache.kafka.tools.TransactionsCommand");

    private record Exited(int status, String stdout, String stderr) {}

    private final Cluster cluster;
    private final Path files;
    private final ByteArrayOutputStream stdout = new ByteArrayOutputStream();
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    private Exited exited;

    Tools(Cluster cluster) throws Exception {
        this.cluster = cluster;
        files = Files.createDirectories(cluster.folder.resolve("files"));
        Thread toolThread = Thread.currentThread();
        Exit.setExitProcedure((status, message) -> {
            if (Thread.currentThread() != toolThread) {
                System.exit(status);
            }
            exit(status);
            throw new IllegalStateException("The tool has exited");
        });
    }

    /** Only the first exit counts: a real process would print nothing after it. */
    private void exit(int status) {
        if (exited == null) {
            exited = new Exited(status, stdout.toString(StandardCharsets.UTF_8), stderr.toString(StandardCharsets.UTF_8));
        }
    }

    Map<String, Object> run(JsonNode step, Names names) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("--bootstrap-server", cluster.address(1)));
        for (JsonNode argument : step.get("args")) {
            String word = argument.asText();
            boolean isFile = (word.endsWith(".json") || word.endsWith(".properties")) && step.has(word);
            arguments.add(isFile ? Files.writeString(files.resolve(word), step.get(word).asText()).toString() : word);
        }
        runMain(Class.forName(CLASSES.get(step.get("tool").asText())), arguments.toArray(String[]::new));
        Map<String, Object> saw = new LinkedHashMap<>();
        saw.put("exit", exited.status);
        saw.put("stdout", names.text(withoutNoise(exited.stdout)));
        saw.put("stderr", names.text(withoutNoise(exited.stderr)));
        return saw;
    }

    private void runMain(Class<?> tool, String[] arguments) throws Exception {
        PrintStream out = System.out;
        PrintStream err = System.err;
        exited = null;
        stdout.reset();
        stderr.reset();
        System.setOut(new PrintStream(stdout, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(stderr, true, StandardCharsets.UTF_8));
        try {
            if (tool == TransactionsCommand.class) {
                // Its main method never closes its Admin client.
                var execute = tool.getDeclaredMethod("execute", String[].class, Function.class, PrintStream.class, Time.class);
                execute.setAccessible(true);
                try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.address(1)))) {
                    execute.invoke(null, arguments, (Function<?, ?>) options -> admin, System.out, Time.SYSTEM);
                }
            } else {
                tool.getMethod("main", String[].class).invoke(null, (Object) arguments);
            }
            exit(0);
        } catch (InvocationTargetException uncaught) {
            System.err.print("Exception in thread \"main\" ");
            uncaught.getCause().printStackTrace();
            exit(1);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    /** Removes stack frames, the table of options and the folder of file arguments. */
    private String withoutNoise(String text) {
        return text.replaceAll("(?m)^\t+(at |\\.\\.\\. ).*\n", "")
            .replaceAll("(?ms)^Option +Description *\n.*", "<usage>\n")
            .replace(files + java.io.File.separator, "");
    }
}
