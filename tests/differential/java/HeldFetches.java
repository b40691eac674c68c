// Keeps a follower from replicating some topics, while the others on the same connection go on.
//
// The follower sees UNKNOWN_LEADER_EPOCH for a held partition, which only makes it back off and try again.

import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.utils.Utils;

final class HeldFetches {
    private record Hold(int follower, String topicSuffix) {}

    private final Set<Hold> holds = ConcurrentHashMap.newKeySet();
    private final Function<Uuid, String> topicNames;

    HeldFetches(Function<Uuid, String> topicNames) {
        this.topicNames = topicNames;
    }

    void hold(int follower, String topicSuffix) {
        holds.add(new Hold(follower, topicSuffix));
    }

    void release(int follower, String topicSuffix) {
        holds.remove(new Hold(follower, topicSuffix));
    }

    void releaseAll() {
        holds.clear();
    }

    boolean isHeld(int follower, String topic) {
        return holds.stream().anyMatch(hold -> hold.follower == follower && topic.endsWith(hold.topicSuffix));
    }

    /** Hides the follower's position from the leader. */
    byte[] request(int follower, byte[] frame) {
        if (holds.isEmpty()) {
            return frame;
        }
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        RequestHeader header = RequestHeader.parse(buffer);
        var request = new FetchRequestData(new ByteBufferAccessor(buffer), header.apiVersion());
        for (var topic : request.topics()) {
            if (isHeld(follower, topicNames.apply(topic.topicId()))) {
                topic.partitions().forEach(partition -> partition.setCurrentLeaderEpoch(Integer.MAX_VALUE));
            }
        }
        return Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), request, header.apiVersion()));
    }

    /** Hides the records of partitions that were in the fetch session before they were held. */
    byte[] response(int follower, RequestHeader request, byte[] frame) {
        if (holds.isEmpty()) {
            return frame;
        }
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        ResponseHeader header = ResponseHeader.parse(buffer, request.toResponseHeader().headerVersion());
        var response = new FetchResponseData(new ByteBufferAccessor(buffer), request.apiVersion());
        for (var topic : response.responses()) {
            if (isHeld(follower, topicNames.apply(topic.topicId()))) {
                topic.partitions().replaceAll(partition ->
                    FetchResponse.partitionResponse(partition.partitionIndex(), Errors.UNKNOWN_LEADER_EPOCH));
            }
        }
        return Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), response, request.apiVersion()));
    }
}
