// Replaces values that differ between two runs of Kafka with the placeholders of the recordings.

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

final class Names {
    private static final Pattern PRODUCER_ID = Pattern.compile("(producerId[=:] ?|[pP]roducer (?:[iI][dD] )?)(\\d+)");
    private static final Pattern MILLISECONDS = Pattern.compile("(?<!\\d)\\d{13}(?!\\d)");
    private static final long DAY_MS = 86_400_000;

    private final Cluster cluster;
    private final Map<Long, String> producers = new HashMap<>();

    Names(Cluster cluster) {
        this.cluster = cluster;
    }

    /** P1, P2 and so on, in order of appearance; null for no producer id. */
    String producer(long id) {
        return id < 0 ? null : producers.computeIfAbsent(id, unused -> "P" + (producers.size() + 1));
    }

    String text(String text) {
        for (int broker : cluster.ids()) {
            text = text.replace(cluster.address(broker), "broker:1909" + broker);
            text = text.replace(cluster.logDir(broker), "/<log.dirs>" + broker);
        }
        text = text.replaceAll("\tTopicId: [\\w-]{22}", "\tTopicId: <topic-id>");
        text = text.replaceAll("(?m)  Epoch: \\d+$", "  Epoch: <n>");
        text = MILLISECONDS.matcher(text).replaceAll(number ->
            Math.abs(Long.parseLong(number.group()) - System.currentTimeMillis()) < DAY_MS ? "<ms>" : number.group());
        text = PRODUCER_ID.matcher(text).replaceAll(id -> id.group(1) + producer(Long.parseLong(id.group(2))));
        return producerColumn(text);
    }

    private String producerColumn(String text) {
        String[] lines = text.split("\n", -1);
        int column = List.of(lines[0].split(" *\t")).indexOf("ProducerId");
        for (int row = 1; column >= 0 && row < lines.length - 1; row++) {
            String[] cells = lines[row].split("\t", -1);
            cells[column] = producer(Long.parseLong(cells[column].trim()));
            lines[row] = String.join("\t", cells);
        }
        return String.join("\n", lines);
    }

    ObjectNode exception(Throwable thrown) {
        ObjectNode shown = Recorder.JSON.createObjectNode().put("class", thrown.getClass().getName());
        shown.put("message", thrown.getMessage() == null ? null : text(thrown.getMessage()));
        return thrown.getCause() == null ? shown : shown.set("cause", exception(thrown.getCause()));
    }
}
