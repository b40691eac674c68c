// A running driver of a client library. The protocol is in ../libraries/README.md.

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

final class LibraryDriver {
    private final Process process;

    LibraryDriver(JsonNode driver, String role, String address, String name) throws IOException {
        List<String> command = new ArrayList<>(List.of(driver.required("command").asText().split(" ")));
        command.addAll(List.of(role, address, name));
        process = new ProcessBuilder(command).directory(new File(driver.required("folder").asText()))
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    void write(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    String read() throws Exception {
        Cluster.await("the driver prints a line", () -> process.inputReader().ready() || !process.isAlive());
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException("The driver has exited with status " + process.waitFor());
        }
        return line;
    }

    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
