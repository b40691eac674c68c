// One case among those that share a cluster at the same time.

import com.fasterxml.jackson.databind.JsonNode;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

final class Run {
    final Cluster cluster;
    /** Ends every topic, group id, transactional id and client id of this case, and is removed from the recording. */
    final String suffix;
    final Names names;
    final Lockstep lockstep;

    Run(Cluster cluster, String suffix, Lockstep lockstep) {
        this.cluster = cluster;
        this.suffix = suffix;
        this.lockstep = lockstep;
        names = new Names(cluster);
    }

    /** Runs a step whose names have no suffix, and returns what it saw. */
    JsonNode clusterStep(JsonNode step) throws Exception {
        return withoutSuffix(new ClusterSteps(this, step).run());
    }

    JsonNode withoutSuffix(Object value) throws Exception {
        return Recorder.JSON.readTree(Recorder.JSON.writeValueAsString(value).replace(suffix, ""));
    }

    String topic(String name) {
        return Topic.isInternal(name) ? name : name + suffix;
    }

    TopicPartition partition(String name) {
        int dash = name.lastIndexOf('-');
        return new TopicPartition(topic(name.substring(0, dash)), Integer.parseInt(name.substring(dash + 1)));
    }

    boolean owns(String topic) {
        return !Topic.isInternal(topic) && topic.endsWith(suffix);
    }
}
