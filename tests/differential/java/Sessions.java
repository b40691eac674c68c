// The controller's broker sessions. A running broker must keep its session however busy the machine is.

import java.util.Map;
import java.util.concurrent.TimeUnit;
import kafka.server.ControllerServer;
import org.apache.kafka.controller.BrokerIdAndEpoch;

final class Sessions {
    private static final long EXTENSION_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Map<BrokerIdAndEpoch, Long> contactTimes;
    private final long extensionNanos;

    @SuppressWarnings("unchecked")
    Sessions(ControllerServer controller, boolean areExtended) throws Exception {
        Object control = Recorder.field(controller.controller(), "clusterControl");
        Cluster.await("the controller is active", () -> Recorder.field(control, "heartbeatManager") != null);
        Object tracker = Recorder.field(Recorder.field(control, "heartbeatManager"), "tracker");
        contactTimes = (Map<BrokerIdAndEpoch, Long>) Recorder.field(tracker, "contactTimes");
        extensionNanos = areExtended ? EXTENSION_NANOS : 0;
        var timeout = tracker.getClass().getDeclaredField("sessionTimeoutNs");
        timeout.setAccessible(true);
        timeout.setLong(tracker, timeout.getLong(tracker) + extensionNanos);
    }

    /** Lets a session expire `broker.session.timeout.ms` after its last heartbeat. May be called repeatedly. */
    void endExtension(int id) {
        long now = System.nanoTime();
        contactTimes.replaceAll((broker, time) -> broker.id() == id && now - time < extensionNanos ? time - extensionNanos : time);
    }

    /** The controller rejects a restart while the old session lasts. */
    void remove(int id) {
        contactTimes.keySet().removeIf(broker -> broker.id() == id);
    }
}
