// Records a Java producer that has requests in flight during faults. Each step begins once the last has had its effect.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

final class FaultRecorder implements Family {
    private static final int SAMPLE_MS = 50;
    /** For how many samples nothing must change. A follower needs up to 400 ms to fetch a partition again. */
    private static final int QUIET_AFTER_CALL = 7;
    private static final int QUIET_AFTER_CLUSTER_STEP = 18;

    @Override
    public void record(Run run, ObjectNode recording) throws Exception {
        // Otherwise a producer may reach a new leader before that broker knows of its election.
        run.cluster.network.beforeProduce = run.cluster::awaitMetadata;
        long start = System.nanoTime();
        try (Producers producers = new Producers(run)) {
            for (JsonNode step : recording.get("steps")) {
                String verb = step.get("do").asText();
                boolean isClusterStep = ClusterSteps.VERBS.contains(verb);
                long asked = System.nanoTime();
                ((ObjectNode) step).set("saw", isClusterStep ? run.clusterStep(step) : producers.call(step));
                ((ObjectNode) step).put("at_ms", TimeUnit.NANOSECONDS.toMillis(Math.max(asked, run.lockstep.begun) - start));
                if (!List.of("hold_fetches", "drop_response", "log_on_each_replica", "sleep_ms").contains(verb)) {
                    awaitQuiet(run, producers, isClusterStep ? QUIET_AFTER_CLUSTER_STEP : QUIET_AFTER_CALL);
                }
            }
            producers.awaitSends();
            recording.set("final", new Observer(run).finalState(run::owns));
        }
    }

    private static void awaitQuiet(Run run, Producers producers, int samples) throws Exception {
        run.cluster.awaitMetadata();
        List<Object> before = List.of();
        for (int quiet = 0; quiet < samples; quiet++) {
            Thread.sleep(SAMPLE_MS);
            if (quiet == samples / 2 && run.cluster.hasRunningLeaders(run::owns)) {
                run.cluster.awaitReplicated(run::owns);
            }
            List<Object> now = new ArrayList<>(List.of(producers.completedSends()));
            run.cluster.partitions(run::owns).forEach((partition, state) -> {
                now.add(state);
                run.cluster.logs(partition).values().forEach(log -> now.add(log.logEndOffset()));
            });
            if (!now.equals(before)) {
                quiet = 0;
            }
            before = now;
        }
    }
}
