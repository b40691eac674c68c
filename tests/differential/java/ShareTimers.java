// Keeps the steps of a share group recording away from the moments at which locks and memberships expire.

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kafka.server.BrokerServer;
import kafka.server.share.SharePartitionCache;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.fetch.InFlightBatch;
import org.apache.kafka.server.share.fetch.InFlightState;

final class ShareTimers {
    private final Cluster cluster;
    private final String group;
    private final long heartbeatMs;
    /** When a member's session or poll interval ends, by a name for that timer. */
    private final Map<String, Long> departures = new HashMap<>();

    ShareTimers(Cluster cluster, String group, long heartbeatMs) {
        this.cluster = cluster;
        this.group = group;
        this.heartbeatMs = heartbeatMs;
    }

    static long now() {
        return Time.SYSTEM.hiResClockMs();
    }

    /** One heartbeat computes a new assignment, and the next ones hand it out. */
    long rebalanceMs() {
        return 2 * heartbeatMs + 500;
    }

    void expectDeparture(String timer, long inMs) {
        departures.put(timer, now() + inMs);
    }

    /** Returns whether the timer had run out, or had never been set. */
    boolean cancelDeparture(String timer) {
        Long due = departures.remove(timer);
        return due == null || due < now();
    }

    /** Sleeps until nothing will expire for this long. */
    void awaitQuiet(long ms) throws Exception {
        while (true) {
            long now = now();
            long busyUntil = now;
            for (long due : lockExpiries()) {
                busyUntil = due < now + ms ? Math.max(busyUntil, due + 300) : busyUntil;
            }
            for (long due : departures.values()) {
                busyUntil = due - heartbeatMs < now + ms ? Math.max(busyUntil, due + rebalanceMs()) : busyUntil;
            }
            if (busyUntil == now) {
                return;
            }
            Thread.sleep(busyUntil - now);
        }
    }

    private List<Long> lockExpiries() throws ReflectiveOperationException {
        List<Long> expiries = new ArrayList<>();
        for (InFlightBatch batch : batches()) {
            var whole = (InFlightState) Recorder.field(batch, "batchState");
            for (InFlightState state : whole != null ? List.of(whole) : batch.offsetState().values()) {
                var timer = state.acquisitionLockTimeoutTask();
                if (timer != null) {
                    expiries.add(timer.expirationMs());
                }
            }
        }
        return expiries;
    }

    private List<InFlightBatch> batches() throws ReflectiveOperationException {
        List<InFlightBatch> batches = new ArrayList<>();
        for (Object broker : ((Map<?, ?>) Recorder.field(cluster, "brokers")).values()) {
            var cache = (SharePartitionCache) Recorder.field(((BrokerServer) broker).sharePartitionManager(), "partitionCache");
            for (var partition : cache.topicIdPartitionsForGroup(group)) {
                var hosted = cache.get(new SharePartitionKey(group, partition));
                if (hosted != null) {
                    ((Map<?, ?>) Recorder.field(hosted, "cachedState")).values().forEach(batch -> batches.add((InFlightBatch) batch));
                }
            }
        }
        return batches;
    }
}
