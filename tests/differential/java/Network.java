// Relays on loopback ports in front of the nodes, which can cut a broker off the controller and drop a response.

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

final class Network {
    /** The ids of the brokers whose traffic with the controller is held back. */
    final Set<String> cutOff = ConcurrentHashMap.newKeySet();
    /** The client ids whose next Produce response is dropped, with its connection. */
    final Set<String> losingResponse = ConcurrentHashMap.newKeySet();

    /** Returns the port of a new relay to a node's port. */
    int relay(String host, int port, boolean isController) throws IOException {
        ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName(host));
        spawn(() -> {
            while (true) {
                Socket client = listener.accept();
                spawn(() -> {
                    try (client; Socket server = new Socket(host, port)) {
                        Connection connection = new Connection(isController);
                        spawn(() -> connection.copy(server, client, false));
                        return connection.copy(client, server, true);
                    }
                });
            }
        });
        return listener.getLocalPort();
    }

    private final class Connection {
        private final boolean isToController;
        private volatile String clientId = "";
        private volatile Integer droppedCorrelationId;

        Connection(boolean isToController) {
            this.isToController = isToController;
        }

        Void copy(Socket from, Socket to, boolean isRequest) throws Exception {
            try (from; to) {
                to.setTcpNoDelay(true);
                DataInputStream input = new DataInputStream(from.getInputStream());
                while (true) {
                    byte[] frame = new byte[input.readInt()];
                    input.readFully(frame);
                    if (isRequest) {
                        inspect(RequestHeader.parse(ByteBuffer.wrap(frame)));
                    } else if (Integer.valueOf(ByteBuffer.wrap(frame).getInt()).equals(droppedCorrelationId)) {
                        return null;
                    }
                    // A broker's client ids are its id, and "raft-client-ID" for metadata.
                    while (isToController && cutOff.contains(clientId.replace("raft-client-", ""))) {
                        Thread.sleep(10);
                    }
                    to.getOutputStream().write(ByteBuffer.allocate(4 + frame.length).putInt(frame.length).put(frame).array());
                }
            }
        }

        private void inspect(RequestHeader header) {
            clientId = header.clientId();
            if (header.apiKey() == ApiKeys.PRODUCE && losingResponse.remove(clientId)) {
                droppedCorrelationId = header.correlationId();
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
