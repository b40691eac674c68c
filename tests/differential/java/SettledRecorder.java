// Records tools and Java producers one step at a time, and lets the cluster settle after each.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

final class SettledRecorder implements Family {
    @Override
    public void record(Run run, ObjectNode recording) throws Exception {
        Tools tools = new Tools(run.cluster);
        try (Producers producers = new Producers(run)) {
            for (JsonNode step : recording.get("steps")) {
                String verb = step.get("do").asText();
                Object saw = switch (verb) {
                    case "cli" -> tools.run(step, run.names);
                    // Settling takes the place of these. Only faults need real sleeps.
                    case "await_reassignment_done" -> Map.of();
                    case "sleep_ms" -> run.cluster.network == null ? Map.of() : run.clusterStep(step);
                    default -> ClusterSteps.VERBS.contains(verb) ? run.clusterStep(step) : producers.call(step);
                };
                ((ObjectNode) step).putPOJO("saw", saw);
                run.cluster.settle();
            }
            producers.awaitSends();
            recording.set("final", new Observer(run).finalState(run::owns));
        }
    }
}
