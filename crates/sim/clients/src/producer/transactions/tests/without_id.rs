//! Tests transactional calls of a producer that never got a producer id.
//!
//! Calls in the wrong order are tested in `tests.rs`.

use super::*;

/// Responds as a busy coordinator, and accepts all other requests.
fn busy(received: &Received, cluster: &mut Cluster) -> Reply {
    let request = received.request;
    match received.payload {
        Payload::InitProducerId { .. } => {
            let result = Err(KafkaError::new("CONCURRENT_TRANSACTIONS", "ConcurrentTransactionsException", "busy"));
            Reply::Response(Payload::InitProducerIdResponse { request, result })
        }
        _ => cluster.respond(received),
    }
}

#[test]
fn an_abort_and_close_come_to_an_end_without_a_producer_id() {
    for last in [Calling::AbortTransaction, Calling::Close(None)] {
        let mut harness = producer(&[("delivery.timeout.ms", "1500"), ("request.timeout.ms", "1000")]);
        let mut cluster = Cluster::new(true);
        send(&mut harness, 0, 0);
        harness.run(5, |received| busy(&received, &mut cluster));
        assert!(
            reported(&harness, 0).contains("before completing a call to initTransactions"),
            "{}",
            reported(&harness, 0)
        );
        call(&mut harness, 1, Calling::InitTransactions);
        harness.run(2_000, |received| busy(&received, &mut cluster));
        assert!(reported(&harness, 1).contains("Transaction Request was aborted"), "{}", reported(&harness, 1));
        assert_eq!(state(&harness), ClientState::AbortableError);
        cluster.received.clear();
        call(&mut harness, 2, last);
        assert_eq!(reported(&harness, 2), "waits", "the client asks for an epoch first, and the coordinator is busy");
        harness.run(2_500, |received| cluster.respond(&received));
        assert_eq!(reported(&harness, 2), "done");
        assert!(!cluster.received.iter().any(|received| received.starts_with("end")), "{:?}", cluster.received);
    }
}
