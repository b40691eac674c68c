// The driver of librdkafka's own C API: delivery reports, and a poll loop. The protocol is in ../README.md.

#include <librdkafka/rdkafka.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char reason[512];

static void require(bool holds, const char *action) {
    if (!holds) {
        fprintf(stderr, "cannot %s: %s\n", action, reason);
        exit(1);
    }
}

static void set(rd_kafka_conf_t *conf, const char *name, const char *value) {
    require(rd_kafka_conf_set(conf, name, value, reason, sizeof reason) == RD_KAFKA_CONF_OK, "set a config");
}

static void report(rd_kafka_t *producer, const rd_kafka_message_t *message, void *opaque) {
    if (message->err) {
        printf("failed %s\n", rd_kafka_err2name(message->err));
    } else {
        puts("ok");
    }
}

static void produce(rd_kafka_conf_t *conf, const char *name) {
    rd_kafka_conf_set_dr_msg_cb(conf, report);
    rd_kafka_t *producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, reason, sizeof reason);
    require(producer, "create the producer");
    char line[256];
    while (fgets(line, sizeof line, stdin)) {
        size_t length = strcspn(line, "\n");
        require(!rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(name), RD_KAFKA_V_VALUE(line, length), RD_KAFKA_V_END), "send");
        rd_kafka_flush(producer, -1);
    }
}

static void consume(rd_kafka_conf_t *conf, const char *name, bool stores) {
    set(conf, "group.id", name);
    if (stores) {
        set(conf, "enable.auto.offset.store", "false");
    }
    rd_kafka_t *consumer = rd_kafka_new(RD_KAFKA_CONSUMER, conf, reason, sizeof reason);
    require(consumer, "create the consumer");
    rd_kafka_poll_set_consumer(consumer);
    rd_kafka_topic_partition_list_t *topics = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(topics, name, RD_KAFKA_PARTITION_UA);
    require(!rd_kafka_subscribe(consumer, topics), "subscribe");
    while (true) {
        rd_kafka_message_t *message = rd_kafka_consumer_poll(consumer, 100);
        if (!message) {
            continue;
        }
        if (message->err) {
            fprintf(stderr, "%s\n", rd_kafka_message_errstr(message));
        } else {
            printf("%.*s\n", (int)message->len, (const char *)message->payload);
            require(getchar() != EOF, "read the input");
            require(!stores || !rd_kafka_offset_store_message(message), "store the offset");
        }
        rd_kafka_message_destroy(message);
    }
}

int main(int count, char **arguments) {
    require(count == 4, "run without a role, an address and a name");
    const char *role = arguments[1], *address = arguments[2], *name = arguments[3];
    setlinebuf(stdout);
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    set(conf, "bootstrap.servers", address);
    set(conf, "client.id", name);
    if (strcmp(role, "produce") == 0) {
        produce(conf, name);
    } else {
        consume(conf, name, strcmp(role, "consume-and-store") == 0);
    }
}
