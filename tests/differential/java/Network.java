// Relays on loopback ports in front of the nodes, which hold traffic back, drop responses and isolate a killed broker.

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

final class Network {
    /** The client ids that a broker uses, with its id. */
    private static final Pattern BROKER_CLIENT = Pattern.compile("(?:raft-client-|broker-)?(\\d)(?:-.*)?");
    private static final int NO_BROKER = -1;
    private static final int BACKLOG = 200;

    private record Link(String clientId, int node) {}

    /** The client ids whose next Produce response is dropped, with its connection. */
    final Set<String> losingResponse = ConcurrentHashMap.newKeySet();
    /** Each gets the requests of one client id. */
    final Map<String, Consumer<byte[]>> taps = new ConcurrentHashMap<>();
    /** Runs before a Produce request is passed on. */
    volatile Lockstep.Action beforeProduce = () -> { };
    final HeldFetches heldFetches;
    private final Set<Link> cut = ConcurrentHashMap.newKeySet();
    private final Map<Integer, ServerSocket> listeners = new ConcurrentHashMap<>();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    Network(HeldFetches heldFetches) {
        this.heldFetches = heldFetches;
    }

    /** Starts to relay connections from a node's advertised port to its own. */
    void open(int node, int advertisedPort, int port) throws IOException {
        ServerSocket listener = new ServerSocket(advertisedPort, BACKLOG, InetAddress.getByName(Cluster.HOST));
        listeners.put(node, listener);
        spawn(() -> {
            while (true) {
                Socket client = listener.accept();
                spawn(() -> {
                    try (client; Socket server = new Socket(Cluster.HOST, port)) {
                        return new Connection(node, client, server).relay();
                    }
                });
            }
        });
    }

    /** Breaks every connection to and from a broker, and refuses new ones. */
    void close(int broker) throws IOException {
        listeners.remove(broker).close();
        connections.stream().filter(Connection::hasDeadEnd).forEach(Connection::close);
    }

    /** Traffic on a cut link arrives when the link is healed, unless its connection has been closed by then. */
    void setCut(String clientId, int node, boolean isCut) {
        if (isCut) {
            cut.add(new Link(clientId, node));
        } else if (cut.remove(new Link(clientId, node))) {
            connections.forEach(Connection::flush);
        }
    }

    void setCutFromController(int broker, boolean isCut) {
        setCut(String.valueOf(broker), Cluster.CONTROLLER, isCut);
        setCut("raft-client-" + broker, Cluster.CONTROLLER, isCut);
    }

    boolean isCutFromController(int broker) {
        return cut.contains(new Link(String.valueOf(broker), Cluster.CONTROLLER));
    }

    void heal() {
        losingResponse.clear();
        heldFetches.releaseAll();
        cut.clear();
        connections.forEach(Connection::flush);
    }

    private final class Connection {
        private final int node;
        private final Direction requests;
        private final Direction responses;
        private final Map<Integer, RequestHeader> inFlight = new ConcurrentHashMap<>();
        private volatile String clientId = "";
        private volatile int fromBroker = NO_BROKER;

        Connection(int node, Socket client, Socket server) {
            this.node = node;
            requests = new Direction(client, server);
            responses = new Direction(server, client);
        }

        Void relay() throws Exception {
            connections.add(this);
            spawn(responses::copy);
            return requests.copy();
        }

        boolean hasDeadEnd() {
            return !listeners.containsKey(node) || fromBroker != NO_BROKER && !listeners.containsKey(fromBroker);
        }

        void flush() {
            requests.flush();
            responses.flush();
        }

        void close() {
            connections.remove(this);
            Utils.closeQuietly(requests.from, "the client's socket");
            Utils.closeQuietly(requests.to, "the node's socket");
        }

        private byte[] request(byte[] frame) throws Exception {
            RequestHeader header = RequestHeader.parse(ByteBuffer.wrap(frame));
            if (!clientId.equals(header.clientId())) {
                clientId = header.clientId();
                Matcher broker = BROKER_CLIENT.matcher(clientId);
                fromBroker = broker.matches() ? Integer.parseInt(broker.group(1)) : NO_BROKER;
            }
            taps.getOrDefault(clientId, ignored -> { }).accept(frame);
            if (header.apiKey() == ApiKeys.PRODUCE) {
                beforeProduce.run();
            }
            inFlight.put(header.correlationId(), header);
            return isReplicaFetch(header) ? heldFetches.request(fromBroker, frame) : frame;
        }

        /** Null if the response is dropped. */
        private byte[] response(byte[] frame) {
            RequestHeader request = inFlight.remove(ByteBuffer.wrap(frame).getInt());
            if (request.apiKey() == ApiKeys.PRODUCE && losingResponse.remove(clientId)) {
                return null;
            }
            return isReplicaFetch(request) ? heldFetches.response(fromBroker, request, frame) : frame;
        }

        private boolean isReplicaFetch(RequestHeader header) {
            return header.apiKey() == ApiKeys.FETCH && fromBroker != NO_BROKER && node != Cluster.CONTROLLER;
        }

        private final class Direction {
            private final Socket from;
            private final Socket to;
            private final Queue<byte[]> waiting = new ArrayDeque<>();

            Direction(Socket from, Socket to) {
                this.from = from;
                this.to = to;
            }

            Void copy() throws Exception {
                try {
                    to.setTcpNoDelay(true);
                    DataInputStream input = new DataInputStream(new BufferedInputStream(from.getInputStream()));
                    while (true) {
                        byte[] frame = new byte[input.readInt()];
                        input.readFully(frame);
                        frame = this == requests ? request(frame) : response(frame);
                        if (frame == null || hasDeadEnd()) {
                            return null;
                        }
                        send(frame);
                    }
                } finally {
                    close();
                }
            }

            private synchronized void send(byte[] frame) {
                waiting.add(ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(frame.length).put(frame).array());
                flush();
            }

            synchronized void flush() {
                try {
                    while (!waiting.isEmpty() && !cut.contains(new Link(clientId, node))) {
                        to.getOutputStream().write(waiting.remove());
                    }
                } catch (IOException closed) {
                    close();
                }
            }
        }
    }

    private static void spawn(Callable<Void> work) {
        new Thread(() -> {
            try {
                work.call();
            } catch (IOException closed) {
                // One end has closed the connection, and the other end sees that.
            } catch (Exception failure) {
                failure.printStackTrace();
            }
        }).start();
    }
}
