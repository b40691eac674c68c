// Brokers in this process, on free loopback ports. Behind relays the controller is a node of its own; otherwise it is broker 1.

import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.storage.internals.log.UnifiedLog;

final class Cluster {
    /** The controller's index among the ports, and its node id if it is separate. */
    static final int CONTROLLER = 0;
    static final String HOST = "127.0.0.1";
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
        Map.entry("initial.broker.registration.timeout.ms", "300000"),
        Map.entry("log.cleaner.dedupe.buffer.size", "8388608"),
        Map.entry("metadata.max.idle.interval.ms", "0"),
        Map.entry("replica.fetch.backoff.ms", "10"),
        Map.entry("replica.fetch.wait.max.ms", "40"),
        Map.entry("replica.lag.time.max.ms", "120000"));

    /** Cases with faults mostly wait, so an idle cluster has to be cheap. */
    private static final Map<String, String> RELAYED_TUNING = Map.of(
        "background.threads", "2",
        "broker.heartbeat.interval.ms", "500",
        "broker.session.timeout.ms", "3000",
        "num.io.threads", "3",
        "num.network.threads", "1",
        "replica.fetch.backoff.ms", "150",
        "replica.fetch.wait.max.ms", "250");

    final Admin admin;
    /** Null if the nodes connect directly. */
    final Network network;
    final Path folder;
    private final String clusterId = Uuid.randomUuid().toString();
    private final int controllerId;
    private final ControllerServer controller;
    private final Sessions sessions;
    /** The controller's port, then each broker's. */
    private final int[] ports;
    private final int[] advertisedPorts;
    private final Map<String, String> configs;
    /** Only the nodes that are running, by id. */
    private final Map<Integer, KafkaRaftServer> servers = new ConcurrentHashMap<>();
    private final Map<Integer, BrokerServer> brokers = new ConcurrentHashMap<>();
    /** Each ends the threads of a killed broker. */
    private final Map<Integer, FutureTask<Void>> cleanups = new ConcurrentHashMap<>();

    Cluster(Path folder, int size, Map<String, String> configs, boolean hasRelays) throws Exception {
        this.folder = folder;
        this.configs = configs;
        network = hasRelays ? new Network(new HeldFetches(this::topicName)) : null;
        int[] free = freePorts(2 * (size + 1));
        ports = Arrays.copyOf(free, size + 1);
        advertisedPorts = hasRelays ? Arrays.copyOfRange(free, size + 1, free.length) : ports;
        controllerId = hasRelays ? CONTROLLER : 1;
        start(controllerId, true);
        controller = (ControllerServer) ((scala.Option<?>) Recorder.field(servers.get(controllerId), "controller")).get();
        sessions = new Sessions(controller, !configs.containsKey("broker.session.timeout.ms"));
        for (int id : ids()) {
            start(id, true);
        }
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
        settle();
    }

    List<Integer> ids() {
        return IntStream.range(1, ports.length).boxed().toList();
    }

    /** Returns when the broker is unfenced. Does nothing if it is running. */
    void start(int id, boolean hasEmptyDisk) throws Exception {
        if (servers.containsKey(id)) {
            return;
        }
        if (cleanups.containsKey(id)) {
            cleanups.remove(id).get();
        }
        if (hasEmptyDisk) {
            Utils.delete(Path.of(logDir(id)).toFile());
            new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream())).setNodeId(id)
                .setClusterId(clusterId).addDirectory(logDir(id)).setMetadataLogDirectory(logDir(id))
                .setControllerListenerName("CONTROLLER").run();
        }
        if (network != null) {
            network.open(id, advertisedPorts[id], ports[id]);
        }
        var server = new KafkaRaftServer(KafkaConfig.fromProps(properties(id), false), Time.SYSTEM);
        server.startup();
        servers.put(id, server);
        if (id != CONTROLLER) {
            brokers.put(id, (BrokerServer) ((scala.Option<?>) Recorder.field(server, "broker")).get());
        }
    }

    /** A controlled shutdown. */
    void stop(int id) throws Exception {
        deleteLogsNow();
        writeMetadataSnapshot(brokers.remove(id));
        servers.remove(id).shutdown();
        sessions.remove(id);
        if (network != null) {
            network.close(id);
        }
    }

    /** A crash: the broker loses its network at once, and its disk keeps no sign of the shutdown that follows. */
    void kill(int id) throws Exception {
        network.close(id);
        sessions.endExtension(id);
        BrokerServer broker = brokers.remove(id);
        KafkaRaftServer server = servers.remove(id);
        Map<Path, byte[]> checkpoints = new HashMap<>();
        for (String name : List.of("replication-offset-checkpoint", "recovery-point-offset-checkpoint")) {
            checkpoints.put(Path.of(logDir(id), name), Files.readAllBytes(Path.of(logDir(id), name)));
        }
        cleanups.put(id, new FutureTask<>(() -> {
            writeMetadataSnapshot(broker);
            broker.shutdown(Duration.ZERO);
            server.shutdown();
            // A last heartbeat may have been on its way.
            sessions.endExtension(id);
            Files.deleteIfExists(Path.of(logDir(id), ".kafka_cleanshutdown"));
            for (var checkpoint : checkpoints.entrySet()) {
                Files.write(checkpoint.getKey(), checkpoint.getValue());
            }
            return null;
        }));
        new Thread(cleanups.get(id)).start();
    }

    /** A broker that replays the whole metadata log gives a topic the configs of deleted topics of the same name. */
    private static void writeMetadataSnapshot(BrokerServer broker) {
        broker.sharedServer().snapshotEmitter().maybeEmit(broker.metadataCache().currentImage());
    }

    private Properties properties(int id) {
        Properties properties = new Properties();
        properties.putAll(TUNING);
        properties.putAll(network == null ? Map.of() : RELAYED_TUNING);
        properties.putAll(configs);
        properties.put("node.id", String.valueOf(id));
        properties.put("process.roles", byRole(id, "broker", "controller"));
        properties.put("listeners", listeners(id, ports));
        properties.put("advertised.listeners", listeners(id, advertisedPorts));
        properties.put("controller.listener.names", "CONTROLLER");
        properties.put("controller.quorum.voters", controllerId + "@" + address(CONTROLLER));
        properties.put("log.dirs", logDir(id));
        return properties;
    }

    private String listeners(int id, int[] ports) {
        return byRole(id, "PLAINTEXT://" + HOST + ":" + ports[id], "CONTROLLER://" + HOST + ":" + ports[CONTROLLER]);
    }

    private String byRole(int id, String ofBroker, String ofController) {
        if (id == CONTROLLER) {
            return ofController;
        }
        return id == controllerId ? ofBroker + "," + ofController : ofBroker;
    }

    private static int[] freePorts(int count) throws Exception {
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getByName(HOST)));
        }
        int[] ports = sockets.stream().mapToInt(ServerSocket::getLocalPort).toArray();
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return ports;
    }

    /** Without relays, broker 1 never stops. */
    String bootstrap() {
        return network == null ? address(1) : String.join(",", ids().stream().map(this::address).toList());
    }

    String address(int broker) {
        return HOST + ":" + advertisedPorts[broker];
    }

    String logDir(int broker) {
        return folder.resolve("data-" + broker).toString();
    }

    private MetadataImage image() {
        return controller.metadataCache().currentImage();
    }

    private String topicName(Uuid id) {
        var topic = image().topics().getTopic(id);
        return topic == null ? "" : topic.name();
    }

    /** Null if there is no such partition. */
    PartitionRegistration state(TopicPartition partition) {
        var topic = image().topics().getTopic(partition.topic());
        return topic == null ? null : topic.partitions().get(partition.partition());
    }

    Map<TopicPartition, PartitionRegistration> partitions(Predicate<String> topics) {
        // Producer ids are named in order of appearance, so the order must not depend on a case's suffix.
        Map<TopicPartition, PartitionRegistration> partitions = new TreeMap<>(Comparator.comparing(String::valueOf));
        image().topics().topicsByName().forEach((name, topic) -> {
            if (topics.test(name)) {
                topic.partitions().forEach((number, state) -> partitions.put(new TopicPartition(name, number), state));
            }
        });
        return partitions;
    }

    /** Null if the broker is not running or has no such log. */
    UnifiedLog log(int broker, TopicPartition partition) {
        return logs(partition).get(broker);
    }

    /** The logs on running brokers. */
    Map<Integer, UnifiedLog> logs(TopicPartition partition) {
        Map<Integer, UnifiedLog> logs = new TreeMap<>();
        brokers.forEach((id, broker) -> broker.replicaManager().localLog(partition).foreach(log -> logs.put(id, log)));
        return logs;
    }

    /** Waits until everything that the last step started is over, so that the next step does not race with it. */
    void settle() throws Exception {
        // The pause also gives each step's records a timestamp of their own.
        Thread.sleep(2);
        if (ids().stream().anyMatch(this::isCutOff)) {
            // A broker that is cut off never catches up, so steps say what they wait for.
            return;
        }
        await("the cluster has settled",
            () -> hasMetadata() && hasNoEndingTransaction() && isReplicated(topic -> true) && hasMetadata());
    }

    boolean hasRunningLeaders(Predicate<String> topics) {
        return partitions(topics).values().stream().allMatch(state -> brokers.containsKey(state.leader));
    }

    void awaitReplicated(Predicate<String> topics) throws Exception {
        awaitMetadata();
        try {
            await("the followers have caught up", () -> isReplicated(topics));
        } catch (TimeoutException late) {
            partitions(topics).forEach((partition, state) -> System.err.println(state + " " + logs(partition)));
            throw late;
        }
    }

    /** Waits until the brokers have applied what the controller has decided so far. */
    void awaitMetadata() throws Exception {
        long end = metadataEnd();
        await("the brokers have the metadata", () -> hasMetadataUpTo(end));
    }

    private boolean isCutOff(int broker) {
        return network != null && network.isCutFromController(broker);
    }

    private long metadataEnd() {
        return controller.sharedServer().raftManager().client().logEndOffset();
    }

    private boolean hasMetadata() {
        return hasMetadataUpTo(metadataEnd());
    }

    private boolean hasMetadataUpTo(long end) {
        return image().offset() >= end - 1 && brokers.entrySet().stream().allMatch(broker ->
            isCutOff(broker.getKey()) || broker.getValue().sharedServer().loader().lastAppliedOffset() >= end - 1);
    }

    private boolean hasNoEndingTransaction() {
        var none = scala.collection.immutable.Set$.MODULE$;
        return brokers.values().stream()
            .map(broker -> broker.transactionCoordinator().handleListTransactions(none.empty(), none.empty(), -1, null))
            .flatMap(response -> response.transactionStates().stream())
            .noneMatch(transaction -> transaction.transactionState().startsWith("Prepare"));
    }

    private boolean isReplicated(Predicate<String> topics) {
        return partitions(topics).entrySet().stream().allMatch(entry -> isReplicated(entry.getKey(), entry.getValue()));
    }

    private boolean isReplicated(TopicPartition partition, PartitionRegistration state) {
        Map<Integer, UnifiedLog> logs = logs(partition);
        List<Integer> active = Arrays.stream(state.replicas).filter(brokers::containsKey)
            .filter(id -> id == state.leader || network == null || !network.heldFetches.isHeld(id, partition.topic()))
            .boxed().toList();
        if (!logs.keySet().containsAll(active)) {
            return false;
        }
        if (!state.hasLeader()) {
            return true;
        }
        UnifiedLog leader = logs.get(state.leader);
        List<Integer> isr = Arrays.stream(state.isr).boxed().toList();
        if (leader == null || !isr.containsAll(active)) {
            return false;
        }
        var online = brokers.get(state.leader).replicaManager().onlinePartition(partition);
        if (online.isEmpty()) {
            return false;
        }
        boolean canCommit = active.containsAll(isr) && !online.get().isUnderMinIsr();
        long committed = canCommit ? leader.logEndOffset() : leader.highWatermark();
        return active.stream().allMatch(id -> {
            UnifiedLog log = logs.get(id);
            // Without relays, a follower starts to fetch too soon for a step to notice.
            boolean hasFetched = network == null || id == state.leader
                || online.get().getReplica(id).exists(replica -> replica.stateSnapshot().logEndOffset() == log.logEndOffset());
            // A follower that has truncated its log may not learn the high watermark until it changes again.
            boolean mayBeStale = network != null && id != state.leader && state.leaderEpoch > 0;
            return hasFetched && log.logEndOffset() == leader.logEndOffset() && (mayBeStale || log.highWatermark() == committed)
                && log.logStartOffset() == leader.logStartOffset();
        });
    }

    static void await(String state, Callable<Boolean> holds) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        for (int pauseMs = 4; !holds.call(); pauseMs = Math.min(pauseMs + 2, 50)) {
            if (System.nanoTime() > deadline) {
                throw new TimeoutException("Waited " + PATIENCE_SECONDS + " s until " + state);
            }
            Thread.sleep(pauseMs);
        }
    }

    /** Makes the cluster as good as new. Deleting the internal topics removes all groups and transactional ids. */
    void reset(boolean keepsInternalTopics) throws Exception {
        if (network != null) {
            network.heal();
        }
        for (int id : ids()) {
            start(id, false);
        }
        if (!keepsInternalTopics) {
            settle();
        }
        var topics = image().topics().topicsByName().keySet().stream();
        admin.deleteTopics(topics.filter(topic -> !(keepsInternalTopics && Topic.isInternal(topic))).toList()).all().get();
        settle();
        if (keepsInternalTopics) {
            admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
        }
        deleteLogsNow();
        for (var resource : image().configs().resourceData().entrySet()) {
            if (resource.getKey().type() == ConfigResource.Type.TOPIC) {
                continue;
            }
            boolean isClusterDefault = resource.getKey().equals(new ConfigResource(ConfigResource.Type.BROKER, ""));
            List<AlterConfigOp> changes = new ArrayList<>();
            for (String name : resource.getValue().data().keySet()) {
                // A new cluster has this default, and it cannot be deleted.
                boolean stays = isClusterDefault && name.equals("min.insync.replicas");
                var kind = stays ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE;
                changes.add(new AlterConfigOp(new ConfigEntry(name, stays ? configs.getOrDefault(name, "1") : null), kind));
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
            Utils.delete(Files.move(folder, Path.of(folder + "-deleted")).toFile());
        } catch (java.io.IOException failure) {
            System.err.println("Could not delete " + folder + ": " + failure);
        }
    }
}
