// The configs that a client's requests reveal, and how far it has got as a consumer.

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

final class WireConfigs {
    final Map<String, String> configs = new ConcurrentSkipListMap<>();
    volatile boolean hasFetched;
    /** The offset in the latest OffsetCommit request. */
    volatile long committed = -1;

    void read(byte[] frame) {
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        RequestHeader header = RequestHeader.parse(buffer);
        var body = new ByteBufferAccessor(buffer);
        switch (header.apiKey()) {
            case PRODUCE -> {
                var request = ProduceRequest.parse(body, header.apiVersion()).data();
                var records = (Records) request.topicData().iterator().next().partitionData().get(0).records();
                configs.put("acks", request.acks() < 0 ? "all" : String.valueOf(request.acks()));
                configs.put("enable.idempotence", String.valueOf(records.batches().iterator().next().hasProducerId()));
            }
            case JOIN_GROUP -> {
                var request = JoinGroupRequest.parse(body, header.apiVersion()).data();
                var assignors = request.protocols().stream().map(protocol -> protocol.name());
                configs.put("partition.assignment.strategy", assignors.collect(Collectors.joining(",")));
                configs.put("session.timeout.ms", String.valueOf(request.sessionTimeoutMs()));
                configs.put("rebalance.timeout.ms", String.valueOf(request.rebalanceTimeoutMs()));
            }
            case CONSUMER_GROUP_HEARTBEAT -> configs.put("group.protocol", "consumer");
            case FETCH -> {
                configs.put("isolation.level", FetchRequest.parse(body, header.apiVersion()).isolationLevel().toString());
                hasFetched = true;
            }
            case OFFSET_COMMIT -> OffsetCommitRequest.parse(body, header.apiVersion()).data().topics()
                .forEach(topic -> topic.partitions().forEach(partition -> committed = partition.committedOffset()));
            default -> { }
        }
    }
}
