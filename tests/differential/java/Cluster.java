// Three brokers in this process, on free loopback ports. Broker 1 is also the controller.

import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.controller.BrokerIdAndEpoch;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.storage.internals.log.UnifiedLog;

final class Cluster {
    static final int BROKERS = 3;
    private static final String HOST = "127.0.0.1";
    private static final long PATIENCE_SECONDS = 60;

    /** Configs that only make the cluster quick, small, and tolerant of a busy machine. */
    private static final Map<String, String> TUNING = Map.ofEntries(
        Map.entry("auto.leader.rebalance.enable", "false"),
        Map.entry("broker.heartbeat.interval.ms", "200"),
        Map.entry("broker.session.timeout.ms", "120000"),
        Map.entry("controller.quorum.append.linger.ms", "0"),
        Map.entry("controller.quorum.fetch.timeout.ms", "60000"),
        Map.entry("group.coordinator.append.linger.ms", "0"),
        Map.entry("group.initial.rebalance.delay.ms", "0"),
        Map.entry("log.cleaner.dedupe.buffer.size", "8388608"),
        Map.entry("metadata.max.idle.interval.ms", "0"),
        Map.entry("replica.fetch.backoff.ms", "10"),
        Map.entry("replica.fetch.wait.max.ms", "40"),
        Map.entry("replica.lag.time.max.ms", "120000"));

    final Admin admin;
    /** Null if the nodes connect directly. */
    final Network network;
    private final Path folder;
    /** The controller's port, then each broker's. */
    private final int[] ports = freePorts();
    private final int[] advertisedPorts = ports.clone();
    private final Map<String, String> configs;
    /** Only the brokers that are running, by id. */
    private final Map<Integer, KafkaRaftServer> servers = new HashMap<>();
    private final Map<Integer, BrokerServer> brokers = new HashMap<>();

    Cluster(Path folder, Map<String, String> configs, Network network) throws Exception {
        this.network = network;
        for (int node = 0; network != null && node <= BROKERS; node++) {
            advertisedPorts[node] = network.relay(HOST, ports[node], node == 0);
        }
        this.folder = folder;
        this.configs = configs;
        String clusterId = Uuid.randomUuid().toString();
        for (int id = 1; id <= BROKERS; id++) {
            new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream())).setNodeId(id)
                .setClusterId(clusterId).addDirectory(logDir(id)).setMetadataLogDirectory(logDir(id))
                .setControllerListenerName("CONTROLLER").run();
            start(id);
        }
        admin = Admin.create(Map.of("bootstrap.servers", address(1)));
        settle();
    }

    /** Returns when the broker is unfenced. Does nothing if it is running. */
    void start(int id) throws Exception {
        if (!servers.containsKey(id)) {
            var server = new KafkaRaftServer(KafkaConfig.fromProps(properties(id), false), Time.SYSTEM);
            server.startup();
            servers.put(id, server);
            brokers.put(id, (BrokerServer) ((scala.Option<?>) Recorder.field(server, "broker")).get());
        }
    }

    /** A controlled shutdown. */
    void stop(int id) throws Exception {
        deleteLogsNow();
        // A broker that replays the whole metadata log gives a topic the configs of deleted topics of the same name.
        BrokerServer stopping = brokers.remove(id);
        stopping.sharedServer().snapshotEmitter().maybeEmit(stopping.metadataCache().currentImage());
        servers.remove(id).shutdown();
        // The controller would reject a restart until the long session has expired.
        Object state = ((ControllerServer) ((scala.Option<?>) Recorder.field(servers.get(1), "controller")).get()).controller();
        for (String name : List.of("clusterControl", "heartbeatManager", "tracker", "contactTimes")) {
            state = Recorder.field(state, name);
        }
        ((Map<?, ?>) state).keySet().removeIf(broker -> ((BrokerIdAndEpoch) broker).id() == id);
    }

    private Properties properties(int id) {
        Properties properties = new Properties();
        properties.putAll(TUNING);
        properties.putAll(configs);
        properties.put("node.id", String.valueOf(id));
        properties.put("process.roles", id == 1 ? "broker,controller" : "broker");
        properties.put("listeners", listeners(id, ports));
        properties.put("advertised.listeners", listeners(id, advertisedPorts));
        properties.put("controller.listener.names", "CONTROLLER");
        properties.put("controller.quorum.voters", "1@" + address(0));
        properties.put("log.dirs", logDir(id));
        return properties;
    }

    private static String listeners(int id, int[] ports) {
        return "PLAINTEXT://" + HOST + ":" + ports[id] + (id == 1 ? ",CONTROLLER://" + HOST + ":" + ports[0] : "");
    }

    private static int[] freePorts() throws Exception {
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i <= BROKERS; i++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getByName(HOST)));
        }
        int[] ports = sockets.stream().mapToInt(ServerSocket::getLocalPort).toArray();
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return ports;
    }

    String address(int broker) {
        return HOST + ":" + advertisedPorts[broker];
    }

    String logDir(int broker) {
        return folder.resolve("data-" + broker).toString();
    }

    private MetadataImage image() {
        return brokers.get(1).metadataCache().currentImage();
    }

    Map<TopicPartition, PartitionRegistration> partitions() {
        Map<TopicPartition, PartitionRegistration> partitions = new HashMap<>();
        image().topics().topicsByName().forEach((name, topic) ->
            topic.partitions().forEach((number, state) -> partitions.put(new TopicPartition(name, number), state)));
        return partitions;
    }

    /** Null if the broker has no such log. */
    UnifiedLog log(int broker, TopicPartition partition) {
        var log = brokers.get(broker).replicaManager().localLog(partition);
        return log.isDefined() ? log.get() : null;
    }

    /** Waits until everything that the last step started is over, so that the next step does not race with it. */
    void settle() throws Exception {
        // The pause also gives each step's records a timestamp of their own.
        Thread.sleep(2);
        if (network != null && !network.cutOff.isEmpty()) {
            // A broker that is cut off never catches up, so steps say what they wait for.
            return;
        }
        await("the cluster has settled", () -> hasMetadata() && hasNoEndingTransaction() && isReplicated() && hasMetadata());
    }

    private boolean hasMetadata() {
        long end = brokers.get(1).sharedServer().raftManager().client().logEndOffset();
        return brokers.values().stream().allMatch(broker -> broker.sharedServer().loader().lastAppliedOffset() >= end - 1);
    }

    private boolean hasNoEndingTransaction() {
        var none = scala.collection.immutable.Set$.MODULE$;
        return brokers.values().stream()
            .map(broker -> broker.transactionCoordinator().handleListTransactions(none.empty(), none.empty(), -1, null))
            .flatMap(response -> response.transactionStates().stream())
            .noneMatch(transaction -> transaction.transactionState().startsWith("Prepare"));
    }

    private boolean isReplicated() {
        return partitions().entrySet().stream().allMatch(entry -> {
            PartitionRegistration state = entry.getValue();
            int[] running = Arrays.stream(state.replicas).filter(brokers::containsKey).toArray();
            if (Arrays.stream(running).anyMatch(broker -> log(broker, entry.getKey()) == null)) {
                return false;
            }
            if (!state.hasLeader()) {
                return true;
            }
            UnifiedLog leader = brokers.containsKey(state.leader) ? log(state.leader, entry.getKey()) : null;
            return leader != null && state.isr.length == running.length && Arrays.stream(running).allMatch(broker -> {
                UnifiedLog log = log(broker, entry.getKey());
                return log != null && log.highWatermark() == leader.logEndOffset()
                    && log.logStartOffset() == leader.logStartOffset();
            });
        });
    }

    static void await(String state, Callable<Boolean> holds) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!holds.call()) {
            if (System.nanoTime() > deadline) {
                throw new TimeoutException("Waited " + PATIENCE_SECONDS + " s until " + state);
            }
            Thread.sleep(4);
        }
    }

    /** Makes the cluster as good as new. Deleting the internal topics removes all groups and transactional ids. */
    void reset() throws Exception {
        for (int id = 1; id <= BROKERS; id++) {
            start(id);
        }
        settle();
        admin.deleteTopics(List.copyOf(image().topics().topicsByName().keySet())).all().get();
        settle();
        deleteLogsNow();
        for (var resource : image().configs().resourceData().entrySet()) {
            boolean isClusterDefault = resource.getKey().equals(new ConfigResource(ConfigResource.Type.BROKER, ""));
            List<AlterConfigOp> changes = new ArrayList<>();
            for (String name : resource.getValue().data().keySet()) {
                // A new cluster has this default, and it cannot be deleted.
                boolean stays = isClusterDefault && name.equals("min.insync.replicas");
                var kind = stays ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE;
                changes.add(new AlterConfigOp(new ConfigEntry(name, stays ? "1" : null), kind));
            }
            admin.incrementalAlterConfigs(Map.of(resource.getKey(), changes)).all().get();
        }
        for (var quota : admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().entrySet()) {
            var removals = quota.getValue().keySet().stream().map(name -> new ClientQuotaAlteration.Op(name, null));
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(quota.getKey(), removals.toList()))).all().get();
        }
        settle();
    }

    /** Kafka keeps the files of a deleted log open for a minute, and a run would reach the limit of open files. */
    private void deleteLogsNow() throws Exception {
        for (BrokerServer broker : brokers.values()) {
            var waiting = (java.util.Queue<?>) Recorder.field(broker.logManager(), "logsToBeDeleted");
            for (Object entry = waiting.poll(); entry != null; entry = waiting.poll()) {
                UnifiedLog log = (UnifiedLog) ((scala.Tuple2<?, ?>) entry)._1();
                log.closeHandlers();
                Utils.delete(log.dir());
            }
        }
    }

    /** Moves the folder away first, because the brokers may still be writing to it. */
    static void deleteFiles(Path folder) {
        try {
            Utils.delete(java.nio.file.Files.move(folder, Path.of(folder + "-deleted")).toFile());
        } catch (java.io.IOException failure) {
            System.err.println("Could not delete " + folder + ": " + failure);
        }
    }
}
