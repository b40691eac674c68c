// The driver of every version of the Java client: send().get(), and a poll loop. The protocol is in ../README.md.

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public final class Driver {
    private static final Scanner INPUT = new Scanner(System.in);

    public static void main(String[] args) throws InterruptedException {
        switch (args[0]) {
            case "produce" -> produce(args[1], args[2]);
            case "consume" -> consume(args[1], args[2]);
            default -> throw new IllegalArgumentException("Unknown role " + args[0]);
        }
    }

    private static void produce(String address, String name) throws InterruptedException {
        Map<String, Object> configs = Map.of("bootstrap.servers", address, "client.id", name);
        var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
        while (INPUT.hasNextLine()) {
            try {
                producer.send(new ProducerRecord<>(name, INPUT.nextLine())).get();
                System.out.println("ok");
            } catch (ExecutionException failure) {
                System.out.println("failed " + failure.getCause().getClass().getSimpleName());
            }
        }
    }

    private static void consume(String address, String name) {
        Map<String, Object> configs = Map.of("bootstrap.servers", address, "client.id", name, "group.id", name);
        var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(name));
        while (true) {
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                System.out.println(record.value());
                INPUT.nextLine();
            }
        }
    }
}
