//! The public paths and types that commits e7902a8 and ba7065d added. Never edit this to make it compile.

#![expect(unused_imports, reason = "importing them is the test")]

mod engine_application_paths {
    use ::engine::application::{
        COMMIT, DEFINITIONS, DISABLED_PREFIX, DISABLED_TRANSACTIONAL_ID, OFFSET_STORE, POLL_AHEAD, POLL_AHEAD_MAX,
        PRODUCER_DEFINITIONS, RESEND, enabled, stores_offsets,
    };
}

mod engine_paths {
    use ::engine::{
        brokers_needed, drop_response, replication_config, response_dropped_by, resume_sending, resumes_sending,
    };
}

mod engine_client_configs_paths {
    use ::engine::client::configs::{SYNONYMS, is_librdkafka_config};
}

mod engine_client_libraries_paths {
    use ::engine::client::libraries::{
        Acks, Assignor, CommitStyle, DELIVERY_CONFIGS, Delivery, Feature, LIBRARIES, Library, UNLIMITED, caveat,
        is_partitioner_only,
    };
}

mod engine_disk_paths {
    use ::engine::disk::{DEFINITIONS, EPHEMERAL, STORAGE, is_ephemeral};
}

mod engine_event_paths {
    use ::engine::event::WarningReason;
}

mod engine_sorting_paths {
    use ::engine::sorting::{Order, map, set};
}

released_enum!(engine::client::libraries::Acks { None {}, Leader {}, All {} });

/// These types may gain fields and variants, but must keep those that were released.
mod non_exhaustive {
    use engine::client::libraries::{Acks, Assignor, CommitStyle, Delivery, Feature, Library};
    use engine::event::WarningReason;

    const _: fn(&Delivery) -> (Acks, bool, u32, u32) = |it| (it.acks, it.is_idempotent, it.retries, it.in_flight);
    const _: fn(&Library) = |library| {
        let _: [&str; 5] =
            [library.id, library.name, library.version, library.source, library.rebalance_timeout_config];
        let _: [bool; 4] =
            [library.is_idempotent, library.mutes_partitions, library.starts_at_earliest, library.reads_committed];
        let _: [u32; 3] = [library.retries, library.in_flight, library.idempotent_in_flight];
        let _: [&[(&str, &str)]; 2] = [library.producer_defaults, library.consumer_defaults];
        let _: (Acks, CommitStyle, Option<&str>) = (library.acks, library.commit, library.client_id_mark);
        let _: (&[Assignor], &[Feature], _) = (library.assignors, library.lacks, library.dialect);
    };
    const _: fn(&CommitStyle) -> bool = |it| {
        matches!(
            it,
            CommitStyle::InPoll
                | CommitStyle::TimerAfterFetch
                | CommitStyle::TimerAfterHandOver
                | CommitStyle::TimerAfterRecord
                | CommitStyle::TimerAfterBatch
                | CommitStyle::AfterBatch
                | CommitStyle::BeforeRecord
        )
    };
    const _: fn(&Feature) -> bool = |it| {
        matches!(
            it,
            Feature::Idempotence
                | Feature::Transactions
                | Feature::RetryLimit
                | Feature::InFlightLimit
                | Feature::ConsumerProtocol
                | Feature::StaticMembership
                | Feature::ManualAssignment
                | Feature::ReadCommitted
                | Feature::PollTimeout
                | Feature::Assignor { .. }
        )
    };
    const _: fn(&WarningReason) -> bool =
        |it| matches!(it, WarningReason::Config | WarningReason::PollTimeout | WarningReason::ProducerFailed);
}

const _: fn(&engine::Simulation, &str) -> Option<u64> = engine::Simulation::records_left;
const _: fn(&str) -> engine::Command = engine::resume_sending;
