// Lets another program record a case, and runs the cluster steps that it asks for. See python/harness.py.

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;

record External(List<String> command) implements Family {
    @Override
    public void record(Run run, ObjectNode recording) throws Exception {
        Process child = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try {
            BufferedReader requests = child.inputReader();
            PrintWriter responses = new PrintWriter(child.outputWriter(), true);
            responses.println(Recorder.JSON.writeValueAsString(Map.of("case", recording,
                "bootstrap", run.cluster.bootstrap(), "suffix", run.suffix, "cluster_verbs", ClusterSteps.VERBS)));
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                JsonNode request = Recorder.JSON.readTree(line);
                if (request.has("recording")) {
                    recording.removeAll().setAll((ObjectNode) request.get("recording"));
                    return;
                }
                responses.println(respond(run, request.get("step")));
            }
            throw new IllegalStateException("The program ended without a recording");
        } finally {
            child.descendants().forEach(ProcessHandle::destroyForcibly);
            child.destroyForcibly();
        }
    }

    private static JsonNode respond(Run run, JsonNode step) {
        try {
            ObjectNode response = Recorder.JSON.createObjectNode().set("saw", run.clusterStep(step));
            return response.put("lockstep_age_ms", (System.nanoTime() - run.lockstep.begun) / 1_000_000);
        } catch (Exception failure) {
            failure.printStackTrace();
            return Recorder.JSON.createObjectNode().put("failure", failure.toString());
        }
    }
}
