// Types of logarium.js: the JavaScript API and the element `<logarium-widget>`.
// The comments describe this API and assume familiarity with Kafka.
//
// Fields use Kafka's names in snake_case, except in the two types that describe clients (ClientInfo, Explanation).
// Times are milliseconds of simulated time, exact to the microsecond. Values are plain objects.

/**
 * Loads the WebAssembly module that the functions need. Later calls wait for the first, or reload after a crash. The
 * widget loads itself and does not need this call.
 */
export default function init(options?: {
  /** The module's URL or bytes, if it is not next to this script. */
  wasm?: URL | string | BufferSource;
}): Promise<void>;

/** The versions of Logarium, of the simulated Apache Kafka, and of the share link format. */
export function version(): { logarium: string; kafka: string; link: number };

/** Every client library whose partitioning rule is known. Ids are stable. */
export function clients(): ClientInfo[];

/**
 * The partition that a client derives from a key, or null if it does not derive it from the key (no key, or a client
 * that ignores keys). A string key is encoded as UTF-8.
 * @throws LogariumError `client.unknown`, `key.type`, `partitions.out_of_range`
 */
export function partition(client: string, key: Uint8Array | string | null, partitions: number): number | null;

/** Like `partition`, but returns every step of the calculation. */
export function explain(client: string, key: Uint8Array | string | null, partitions: number): Explanation;

/** The partition of each key, or -1 where `partition` returns null. Much faster than one call per key. */
export function partitionMany(client: string, keys: Iterable<Uint8Array | string>, partitions: number): Int32Array;

/**
 * Reads keys from a file as the key lab does, detecting the format: a list, CSV, an .xlsx workbook, JSON, a SQL result,
 * or the output of the console consumer, kcat or `uniq -c`. Each key appears once, in the order of the file; records
 * without a key come last, with the key null. `notes` says what was guessed and quotes the skipped lines.
 * @throws LogariumError `file.type`, `keys.empty`, `keys.unreadable`, `keys.too_large`
 */
export function readKeys(file: Uint8Array): { keys: { key: string | null; count: number }[]; notes: string[] };

/**
 * Assigns partitions to the members of a group with one of these assignors: `client-range`, `client-roundrobin`,
 * `client-sticky`, `client-cooperative-sticky`, `server-uniform`, `server-range`, `share-simple`, and
 * `server-uniform-4.0.0` (Kafka 4.0.0 only). Kafka's own name is accepted if it is unambiguous, and `range` means
 * `client-range`. An exception from the assignor is returned in the result's `error`.
 * @throws LogariumError `assignor.unknown`, `input.invalid`, `input.unknown_field`, `input.too_large`
 */
export function assign(assignor: string, input: AssignInput): AssignResult;

/** The built-in scenarios that `new Simulation(name)` accepts. */
export function scenarios(): { name: string; title: string }[];

/**
 * Builds a scenario from text or a file, as the playground does. It accepts tool output, configs, a reassignment plan
 * or a scenario. Secrets are removed. The notes say what was guessed, left out or skipped.
 * @throws {LogariumError} if nothing can be read.
 */
export function importScenario(input: string | Uint8Array): { scenario: Scenario; notes: string[] };

/**
 * Reads a lesson or scenario file and plays every step. A bad file is reported in `problems`, never by throwing.
 * `name` is the file name to use in messages.
 */
export function checkLesson(input: string | Uint8Array, options?: { name?: string }): {
  /** Null for a scenario file, or if the file cannot be read. */
  title: string | null;
  steps: number;
  problems: { severity: "error" | "warning"; line: number | null; message: string; hint: string | null }[];
};

/**
 * Draws a lesson or scenario file as a standalone SVG document.
 * @throws LogariumError if the file or an option is invalid
 */
export function renderLesson(input: string | Uint8Array, options?: {
  /** The file name to use in messages. */
  name?: string;
  view?: View;
  /** Milliseconds of simulated time. The lesson's commands up to this time are applied. */
  at?: number;
  /** The id of a step. The picture shows its end, or the time `at` of its run. */
  step?: string;
  width?: number;
  height?: number;
  theme?: "light" | "dark";
  /** The name of a topic, partition, group or producer. */
  focus?: string;
}): string;

/** The views that `Simulation.svg` and the widget accept. */
export function views(): { id: View; title: string }[];

/** The lessons that the widget accepts. */
export function lessons(): { slug: string; title: string; group: string }[];

/** One client library with one of its partitioners. */
export interface ClientInfo {
  id: string;
  /** A short label. */
  name: string;
  library: string;
  language: string;
  versions: string;
  /** The class, function or config that selects the partitioner. */
  partitioner: string;
  /** Whether this is the library's default partitioner. */
  default: boolean;
  /** What happens to a record with a key, without one, and with a key of 0 bytes. */
  keyed: string;
  nullKey: string;
  emptyKey: string;
  note: string;
  /** An id that all variants of a library share. */
  family: string;
}

/** How a client maps a key to a partition. */
export interface Explanation {
  client: string;
  /** The key's bytes, or null for a record without a key. */
  bytes: Uint8Array | null;
  partitions: number;
  /** The hash function. Null if the key was not hashed, as are `rawHash`, `sign`, `dividend` and `remainder`. */
  function: string | null;
  /** The hash as the client interprets it, signed or unsigned. A digest of more than 32 bits is a hex string. */
  rawHash: number | string | null;
  /** A description of how the client handles the sign bit. */
  sign: string | null;
  /** The dividend of the modulo. Null for a digest. */
  dividend: number | null;
  /** The divisor, which is the partition count. */
  modulo: number;
  /** The remainder before the final sign correction. */
  remainder: number | null;
  partition: number | null;
  /** The intermediate hash states (at most 256). Only for murmur2, crc32 and fnv1a. */
  steps: { kind: "start" | "word" | "byte" | "tail" | "finish"; offset: number; input: number; state: number }[];
  /** Why the key was not hashed; null if it was. */
  reason: string | null;
  /** A one-sentence summary. */
  sentence: string;
}

/** The input to an assignor. Field names match those of the recorded assignments. */
export interface AssignInput {
  /**
   * The partition count of each topic. Use -1, or omit the entry, for a topic without metadata. Server-side assignors
   * also use the topic `id` (22 characters, as Kafka prints it). Without ids, topics are ordered by name. `assignable`
   * limits the partitions that a share group can be assigned.
   */
  topics: Record<string, number | { id?: string; partitions: number; assignable?: number[] }>;
  /** The racks of the replicas, by topic and partition. Only the client-side range and sticky assignors use them. */
  replica_racks?: Record<string, string[][]>;
  /**
   * At most 2,000 members, in the iteration order of Java's member map. The order affects the sticky, uniform and
   * simple assignors.
   */
  members: {
    id: string;
    /** `group.instance.id` of a static member. */
    instance?: string;
    /** `client.rack`. */
    rack?: string;
    /** The subscribed topics. */
    topics: string[];
    /** The previously owned partitions, as `topic-partition`. */
    owned?: string[];
    /** The previously owned partitions, by topic. It can be combined with `owned`. */
    previous?: Record<string, number[]>;
    /** The generation in which those partitions were assigned. */
    generation?: number;
  }[];
}

/** An assignor's result. Exactly one of `assignment` and `error` is null. */
export interface AssignResult {
  /** The assignor's full id, such as `client-range`. */
  assignor: string;
  /** Where the assignor runs: on the leader of a classic group, or on the coordinator. */
  runs: "member" | "broker";
  /** Each member's partitions, as `topic-partition`. */
  assignment: Record<string, string[]> | null;
  /** The Java exception, as `class: message`. */
  error: string | null;
}

/** A simulated cluster that can run forward and rewind. The same scenario, seed and commands give the same run. */
export class Simulation {
  /**
   * Creates a simulation from a built-in scenario's name or from a scenario object.
   * @throws LogariumError with the path of the invalid field, such as `scenario.unknown_field` at `topic[0].partition`
   */
  constructor(scenario: string | Scenario, options?: { seed?: number });
  /** @throws LogariumError `link.broken`, `link.checksum`, `link.version`, `link.scenario` */
  static fromLink(link: string): Simulation;
  /** The current simulated time, in milliseconds. */
  readonly now: number;
  /** The furthest time that this branch has reached, in milliseconds. */
  readonly end: number;
  /**
   * Messages for the user: why a run from `fromLink` may differ from the saved one, and which secrets (such as
   * `sasl.jaas.config`) were dropped from the scenario or from `act`. Empty if there is nothing to report.
   */
  readonly notices: string[];
  /**
   * Applies a command at `now`. If that is before `end`, the later history is saved as a branch. Kafka errors are
   * returned in the outcome.
   */
  act(command: Command): Outcome;
  /** Advances simulated time and returns the number of events emitted. */
  advance(ms: number): number;
  /** Advances to the next event. Returns null if there is none. */
  step(): Event | null;
  /** Rewinds to just before the last event. Returns null at the start. */
  stepBack(): Event | null;
  /** Moves backward or forward to a time, after all events at that time. */
  seek(ms: number): void;
  /** The events up to `now`, oldest first. The default `limit` is 10,000. */
  events(query?: { from?: number; to?: number; kinds?: Event["kind"][]; limit?: number }): Event[];
  /** The current state. */
  snapshot(): Snapshot;
  /**
   * Runs a shell snippet with Kafka's tools, which takes simulated time. Variables and files last as long as the
   * simulation.
   */
  console(line: string): { exit: number; stdout: string; stderr: string };
  /** Undoes the last command. Returns false if there is none. */
  undo(): boolean;
  /** The saved branches, oldest first. */
  branches(): Branch[];
  /** Switches to a saved branch, and saves the current one. */
  openBranch(id: number): void;
  /** A versioned, checksummed share link that reproduces the current state exactly. */
  link(): string;
  /** A hash of the trace as 16 hex digits. Identical runs have the same hash in native and wasm builds. */
  traceHash(): string;
  /**
   * The picture at `now`, as a standalone SVG document. Without `view` it is the cluster view. `width` and `height`
   * (100 to 8000 pixels) bound the whole document; below 300 x 280 a view shows a text summary. `focus` is the name
   * of a topic, partition, group or producer.
   */
  svg(options?: { view?: View; width?: number; height?: number; theme?: "light" | "dark"; focus?: string }): string;
  /** Frees the simulation's memory. No method can be called afterwards. */
  free(): void;
}

/** Thrown for invalid input, never for a Kafka error. */
export class LogariumError extends Error {
  /** A stable error code, such as `client.unknown`, `link.checksum` or `command.unknown_field`. */
  code: string;
  /** The location in the input. */
  path?: string;
  /** How to fix the error. The message includes it too. */
  hint?: string;
}

/**
 * `<logarium-widget>`: an embeddable figure. Each property reflects the attribute of the same name, except `link`,
 * `step` and `focus`, which are methods; use `setAttribute` for those three.  `view="keys"` works without a lesson,
 * scenario or link. Every method except `reset` then throws a `LogariumError`.
 */
export interface LogariumWidget extends HTMLElement {
  /** The content to show. Set one of `lesson`, `scenario` and the `link` attribute. */
  lesson: string | null;
  scenario: string | null;
  /** The URL of your own lesson or scenario file, to show instead. */
  src: string | null;
  /** Id of a question, challenge or interview prompt, such as `C9`, to show instead. */
  practice: string | null;
  /** Attribute `lesson-act`: id of the lesson's act; the first one by default. */
  lessonAct: string | null;
  /** Client id of the first producer. */
  client: string | null;
  /** The second side of a comparison: a client id or a partition count. */
  compare: string | null;
  partitions: number | null;
  seed: number | null;
  /** The initial simulated time, in seconds. */
  t: number | null;
  /** The playback speed, from 0.1 to 100. */
  speed: number | null;
  autoplay: boolean;
  /**
   * Names separated by spaces: settings such as `client`, and `play`, `step`, `time`, `speed`, `reset`, `link`,
   * `branch`.
   */
  controls: string | null;
  /** The controls that users cannot change. `cluster` locks everything that modifies the cluster. */
  lock: string | null;
  /** Names of panels: `strip`, `code`, `describe`, `log`, and those of lessons. */
  panels: string | null;
  /** `auto` follows the color scheme of the page. */
  theme: "auto" | "light" | "dark" | null;
  /** By default the view that the lesson or the link names, or else the one that suits the scenario. */
  view: View | null;
  /** Your own keys, separated by commas. */
  keys: string | null;
  /** Your own name for the first topic. */
  topic: string | null;
  /** `none` hides the text of a lesson. */
  steps: "none" | null;
  /** Pixels, from 200 to 4000, or `fill` to take the height of the container. */
  height: number | "fill" | null;
  /** Seconds of simulated time. The widget plays from `t` to this time as soon as it becomes visible. */
  until: number | null;
  /** Repeats playback. */
  loop: boolean;
  /** Resolves when the widget is ready to use. */
  readonly ready: Promise<LogariumWidget>;
  play(): void;
  pause(): void;
  step(): Event[];
  stepBack(): Event[];
  /** Seeks to a time in seconds, as in the attribute `t`. */
  seek(seconds: number): void;
  act(command: Command): Outcome;
  snapshot(): Snapshot;
  /** A share link for the current state. Null until the widget first becomes ready. */
  link(): string | null;
  reset(): void;
}

/**
 * The widget's DOM events. They bubble, cross shadow roots, and are dispatched after the call that caused them has
 * returned.
 */
export interface LogariumWidgetEvents {
  /**
   * `scenario` keeps its released type, but is null for `view="keys"` by itself and for a practice item without a
   * picture.
   */
  "logarium-ready": CustomEvent<{ lesson: string | null; scenario: string }>;
  "logarium-event": CustomEvent<Event>;
  "logarium-step": CustomEvent<{ step: string; done: boolean }>;
  /**
   * With `practice`: each answer, and each change to a challenge. `prediction` is the item's id, and `part` counts its
   * questions from 1.
   */
  "logarium-predict": CustomEvent<{ prediction: string; answer: unknown; correct: boolean; practice?: string; part?: number }>;
  /** With `practice`: `lesson` is the item's id, and `correct` says whether the learner solved it. */
  "logarium-complete": CustomEvent<{ lesson: string; practice?: string; correct?: boolean }>;
  "logarium-error": CustomEvent<{ code: string; message: string; path?: string; hint?: string }>;
}

declare global {
  interface HTMLElementTagNameMap {
    "logarium-widget": LogariumWidget;
  }
  interface HTMLElementEventMap extends LogariumWidgetEvents {}
}

// Everything below is generated from the Rust types by `cargo xtask types`. Do not edit it.

/**
 * How a share consumer acknowledges a record (`AcknowledgeType` in the Java client).
 * - `ACCEPT`: The record was processed.
 * - `RELEASE`: The record should be delivered again.
 * - `REJECT`: The record cannot be processed and should not be delivered again.
 * - `RENEW`: The record is still being processed, so its lock is renewed.
 */
export type AcknowledgeType = "ACCEPT" | "RELEASE" | "REJECT" | "RENEW";

/**
 * The API of a request.
 * - `Metadata`: Topics, partitions and leaders.
 * - `Produce`: Record batches.
 * - `Fetch`: Records back.
 * - `CreateTopics`: New topics.
 * - `CreatePartitions`: More partitions.
 * - `DeleteTopics`: Topic deletion.
 * - `IncrementalAlterConfigs`: Settings.
 * - `DeleteRecords`: A new log start offset.
 * - `AlterPartitionReassignments`: New replicas.
 * - `ElectLeaders`: A new leader.
 * - `AlterPartition`: A leader's new in-sync set.
 * - `BrokerRegistration`: A broker joins the cluster.
 * - `BrokerHeartbeat`: A broker asks to leave the cluster.
 * - `InitProducerId`: A producer id.
 * - `ListOffsets`: Offsets by timestamp.
 * - `FindCoordinator`: The coordinator of a transactional id or a group.
 * - `AddPartitionsToTxn`: Partitions that take part in a transaction.
 * - `AddOffsetsToTxn`: A group whose offsets take part in a transaction.
 * - `EndTxn`: The end of a transaction.
 * - `WriteTxnMarkers`: Markers for the partitions of a transaction.
 * - `TxnOffsetCommit`: Offsets inside a transaction.
 * - `JoinGroup`: A member joins a classic group.
 * - `SyncGroup`: The assignment of a classic group.
 * - `Heartbeat`: A member of a classic group is alive.
 * - `LeaveGroup`: A member leaves a classic group.
 * - `OffsetCommit`: Offsets of a group.
 * - `OffsetFetch`: Offsets of a group back.
 * - `ConsumerGroupHeartbeat`: A member of the consumer protocol.
 * - `DeleteGroups`: A group is deleted.
 * - `OffsetDelete`: Offsets of a group are deleted.
 * - `ShareGroupHeartbeat`: A member of a share group.
 * - `ShareFetch`: Records that are locked for a member of a share group.
 * - `ShareAcknowledge`: What a member of a share group says of records.
 * - `InitializeShareGroupState`: A new state of a share partition.
 * - `ReadShareGroupState`: The state of a share partition.
 * - `WriteShareGroupState`: What has changed in a share partition.
 * - `DeleteShareGroupState`: A share partition is forgotten.
 * - `AlterShareGroupOffsets`: Start offsets of a share group.
 * - `DeleteShareGroupOffsets`: A share group forgets topics.
 */
export type Api =
  | "Metadata"
  | "Produce"
  | "Fetch"
  | "CreateTopics"
  | "CreatePartitions"
  | "DeleteTopics"
  | "IncrementalAlterConfigs"
  | "DeleteRecords"
  | "AlterPartitionReassignments"
  | "ElectLeaders"
  | "AlterPartition"
  | "BrokerRegistration"
  | "BrokerHeartbeat"
  | "InitProducerId"
  | "ListOffsets"
  | "FindCoordinator"
  | "AddPartitionsToTxn"
  | "AddOffsetsToTxn"
  | "EndTxn"
  | "WriteTxnMarkers"
  | "TxnOffsetCommit"
  | "JoinGroup"
  | "SyncGroup"
  | "Heartbeat"
  | "LeaveGroup"
  | "OffsetCommit"
  | "OffsetFetch"
  | "ConsumerGroupHeartbeat"
  | "DeleteGroups"
  | "OffsetDelete"
  | "ShareGroupHeartbeat"
  | "ShareFetch"
  | "ShareAcknowledge"
  | "InitializeShareGroupState"
  | "ReadShareGroupState"
  | "WriteShareGroupState"
  | "DeleteShareGroupState"
  | "AlterShareGroupOffsets"
  | "DeleteShareGroupOffsets";

/**
 * Why nobody gets a record any more.
 * - `rejected`: A member rejected it.
 * - `delivery_limit`: It was delivered as often as `share.delivery.count.limit` allows.
 * - `log_start_moved`: The log does not have it any more.
 * - `not_for_readers`: There is nothing to deliver at its offset: a marker, or a record of an aborted transaction.
 */
export type ArchiveReason = "rejected" | "delivery_limit" | "log_start_moved" | "not_for_readers";

/**
 * How a broker's process is.
 * - `running`: It runs.
 * - `shutting_down`: It hands over its leaderships before it stops.
 * - `paused`: It stands still.
 * - `stopped`: It is down.
 */
export type BrokerState = "running" | "shutting_down" | "paused" | "stopped";

/**
 * A call of an application that can wait.
 * - `send`: `send`.
 * - `partitions_for`: `partitionsFor`.
 * - `flush`: `flush`.
 * - `close`: `close`.
 * - `init_transactions`: `initTransactions`.
 * - `begin_transaction`: `beginTransaction`: it never waits, but other calls may wait for it in the picture.
 * - `commit_transaction`: `commitTransaction`.
 * - `abort_transaction`: `abortTransaction`.
 * - `send_offsets_to_transaction`: `sendOffsetsToTransaction`.
 */
export type Call =
  | "send"
  | "partitions_for"
  | "flush"
  | "close"
  | "init_transactions"
  | "begin_transaction"
  | "commit_transaction"
  | "abort_transaction"
  | "send_offsets_to_transaction";

/**
 * A member in its own eyes: `MemberState` of the Java client for the consumer protocol, `MemberState` of `AbstractCoordinator` for the classic one.
 * - `UNSUBSCRIBED`: It subscribes to nothing, or has left.
 * - `JOINING`: It has asked to join.
 * - `PREPARING_REBALANCE`: Classic: it prepares to join again, in its callbacks.
 * - `COMPLETING_REBALANCE`: Classic: it waits for its assignment.
 * - `RECONCILING`: Consumer: its callbacks run.
 * - `ACKNOWLEDGING`: Consumer: what it owns is to be told.
 * - `STABLE`: It has what it was told to have.
 * - `FENCED`: The coordinator does not know it any more.
 * - `PREPARE_LEAVING`: Its last callbacks run.
 * - `LEAVING`: Its leave request is on its way.
 * - `STALE`: It has not polled for too long and has left.
 * - `FATAL`: An error that it cannot get over.
 */
export type ClientMemberState =
  | "UNSUBSCRIBED"
  | "JOINING"
  | "PREPARING_REBALANCE"
  | "COMPLETING_REBALANCE"
  | "RECONCILING"
  | "ACKNOWLEDGING"
  | "STABLE"
  | "FENCED"
  | "PREPARE_LEAVING"
  | "LEAVING"
  | "STALE"
  | "FATAL";

/**
 * How a client's process is.
 * - `running`: It runs.
 * - `frozen`: It stands still.
 * - `crashed`: It died.
 */
export type ClientProcess = "running" | "frozen" | "crashed";

/**
 * A transaction in the eyes of its producer (`TransactionManager.State` of the Java client).
 * - `UNINITIALIZED`: `initTransactions` has not been called.
 * - `INITIALIZING`: `initTransactions` waits for its answer.
 * - `READY`: A transaction can begin.
 * - `IN_TRANSACTION`: A transaction has begun.
 * - `PREPARED_TRANSACTION`: The first phase of a two-phase commit is over (KIP-939).
 * - `COMMITTING_TRANSACTION`: `commitTransaction` waits.
 * - `ABORTING_TRANSACTION`: `abortTransaction` waits.
 * - `ABORTABLE_ERROR`: Something failed; only an abort helps.
 * - `FATAL_ERROR`: Something failed for good; only `close` helps.
 */
export type ClientState =
  | "UNINITIALIZED"
  | "INITIALIZING"
  | "READY"
  | "IN_TRANSACTION"
  | "PREPARED_TRANSACTION"
  | "COMMITTING_TRANSACTION"
  | "ABORTING_TRANSACTION"
  | "ABORTABLE_ERROR"
  | "FATAL_ERROR";

/**
 * How the records of a batch are compressed.
 * - `none`: They are not.
 * - `gzip`: GZIP.
 * - `snappy`: Snappy.
 * - `lz4`: LZ4.
 * - `zstd`: Zstandard.
 */
export type Codec = "none" | "gzip" | "snappy" | "lz4" | "zstd";

/** An action on the cluster or a client. The field `do` names the action. */
export type Command =
  | {
      /** Creates a topic. */
      do: "create_topic";
      /** The topic's name. */
      topic: string;
      /** The broker ids of each partition's replicas. Use this instead of the two numbers. */
      assignment?: number[][];
      /** Topic configs. */
      configs?: {
        [k: string]: string;
      };
      /** The number of partitions. Omit it or use -1 for the broker's default. */
      partitions?: number;
      /** The number of replicas of each partition. Omit it or use -1 for the broker's default. */
      replication_factor?: number;
    }
  | {
      /** Adds partitions to a topic. */
      do: "create_partitions";
      /** The topic. */
      topic: string;
      /** The new total number of partitions. */
      partitions: number;
      /** The broker ids of each new partition's replicas. */
      assignment?: number[][];
    }
  | {
      /** Deletes a topic. */
      do: "delete_topic";
      /** The topic. */
      topic: string;
    }
  | {
      /** Starts a producer. An existing producer with the same name is closed first, as in a redeployment. */
      do: "producer";
      /** The producer's name, which must be unique. */
      name: string;
      /** The client library, such as `java` (the default), `librdkafka` or `sarama`. */
      client?: string;
      /** Producer configs, named as in the client library, such as `linger.ms`. */
      configs?: {
        [k: string]: string;
      };
      /** How old the producer's metadata is at the start. The first refresh comes that much earlier. */
      metadata_age?: string;
      /** Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`. */
      only?: string[];
      /** Replaces the partitioner's random numbers with a counter that starts here, as Kafka's own tests do. */
      random_start?: number;
      /** The records that the producer sends automatically. */
      workload?: Workload;
    }
  | {
      /** Sends one record with `producer.send(...)`. */
      do: "send";
      /** The producer's name. */
      producer: string;
      /** The topic. */
      topic: string;
      /** The headers, as pairs of name and value. */
      headers?: [string, string][];
      /** The key. Omit it for a null key. */
      key?: string;
      /** How the key is serialized. The default is `text`. */
      key_encoding?: string;
      /** Sends the record to this partition, bypassing the partitioner. */
      partition?: number;
      /** The record's timestamp, in milliseconds after the start of the run. It may be negative. */
      timestamp_ms?: number;
      /** The value. Omit it for a tombstone. */
      value?: string;
      /** Sends a filler value of this many bytes instead of text. */
      value_bytes?: number;
      /** How the value is serialized. The default is `text`. */
      value_encoding?: string;
    }
  | {
      /** Calls `producer.partitionsFor(topic)`, which waits for the topic's metadata. */
      do: "partitions_for";
      /** The producer's name. */
      producer: string;
      /** The topic. */
      topic: string;
    }
  | {
      /** `producer.flush()`. */
      do: "flush";
      /** The producer's name. */
      producer: string;
      /** The timeout in milliseconds, for librdkafka only. By default there is none. */
      timeout_ms?: number;
    }
  | {
      /** Calls `producer.close()`. With librdkafka, the application flushes and then destroys the producer. */
      do: "close";
      /** The producer's name. */
      producer: string;
      /** How long to wait for pending records before failing them, in milliseconds. By default there is no limit. */
      timeout_ms?: number;
    }
  | {
      /** `producer.initTransactions()`. */
      do: "init_transactions";
      /** The producer's name. */
      producer: string;
      /** The timeout in milliseconds, for librdkafka only. By default there is none. */
      timeout_ms?: number;
    }
  | {
      /** `producer.beginTransaction()`. */
      do: "begin_transaction";
      /** The producer's name. */
      producer: string;
    }
  | {
      /** `producer.commitTransaction()`. */
      do: "commit_transaction";
      /** The producer's name. */
      producer: string;
      /** The timeout in milliseconds, for librdkafka only. By default there is none. */
      timeout_ms?: number;
    }
  | {
      /** `producer.abortTransaction()`. */
      do: "abort_transaction";
      /** The producer's name. */
      producer: string;
      /** The timeout in milliseconds, for librdkafka only. By default there is none. */
      timeout_ms?: number;
    }
  | {
      /** `producer.sendOffsetsToTransaction(...)`. */
      do: "send_offsets_to_transaction";
      /** The producer's name. */
      producer: string;
      /** The group. */
      group: string;
      /** Offsets by partition, such as `in-0`. */
      offsets: {
        [k: string]: number;
      };
      /** The consumer's generation, if the application passes its group metadata. */
      generation?: number;
      /** The consumer's member id. */
      member?: string;
      /** The timeout in milliseconds, for librdkafka only. By default there is none. */
      timeout_ms?: number;
    }
  | {
      /** Calls librdkafka's `purge`, which fails the records that are queued or in flight. */
      do: "purge";
      /** The producer's name. */
      producer: string;
      /** Whether records in flight are purged too. The default is true. */
      in_flight?: boolean;
    }
  | {
      /** Calls librdkafka's `poll` to serve pending delivery reports. This is only needed after `stop_poll`. */
      do: "poll";
      /** The producer's name. */
      producer: string;
    }
  | {
      /** Suspends a client's process (SIGSTOP). Its connections stay open. */
      do: "freeze";
      /** The name of a producer or consumer. */
      client: string;
    }
  | {
      /** Resumes a suspended client (SIGCONT). */
      do: "thaw";
      /** The name of a producer or consumer. */
      client: string;
    }
  | {
      /** Kills a client's process. Everything in its memory is lost. */
      do: "crash";
      /** The name of a producer or consumer. */
      client: string;
    }
  | {
      /** Sends a single request directly to the coordinator or leader, without a client. */
      do: "request";
      /** InitProducerId. */
      request: "init_producer_id";
      /** `Enable2Pc`: an external coordinator decides, and there is no timeout. Needs `transaction.two.phase.commit.enable` at the brokers. */
      enable_2pc?: boolean;
      /** The sender's current producer epoch. */
      epoch?: number;
      /** `KeepPreparedTxn`: keeps an open transaction. Kafka 4.3.1 does not support it yet. */
      keep_prepared_txn?: boolean;
      /** The sender's current producer id. */
      producer_id?: number;
      /** The transaction timeout in milliseconds. The default is 60000. */
      timeout_ms?: number;
      /** The transactional id. Omit it for a producer that is only idempotent. */
      transactional_id?: string;
    }
  | {
      /** Sends a single request directly to the coordinator or leader, without a client. */
      do: "request";
      /** AddPartitionsToTxn. */
      request: "add_partitions_to_txn";
      /** The transactional id. */
      transactional_id: string;
      /** The producer id. */
      producer_id: number;
      /** The producer epoch. */
      epoch: number;
      /** The partition. */
      partition: PartitionName;
      /** The API version. */
      api_version: number;
    }
  | {
      /** Sends a single request directly to the coordinator or leader, without a client. */
      do: "request";
      /** EndTxn. */
      request: "end_txn";
      /** The transactional id. */
      transactional_id: string;
      /** The producer id. */
      producer_id: number;
      /** The producer epoch. */
      epoch: number;
      /** Commit or abort. */
      end: MarkerKind;
      /** The API version. */
      api_version: number;
    }
  | {
      /** Sends a single request directly to the coordinator or leader, without a client. */
      do: "request";
      /** Produce, with one batch. Record i has the key `k<i>` and the value `<value_prefix><sequence>`. */
      request: "produce";
      /** The partition. */
      partition: PartitionName;
      /** The producer id. */
      producer_id: number;
      /** The producer epoch. */
      epoch: number;
      /** The sequence number of the first record, or -1 for a batch without a producer id. */
      base_sequence: number;
      /** The number of records. */
      records: number;
      /** The text before the sequence number in each value. */
      value_prefix: string;
      /** The API version. */
      api_version: number;
      /** The required acknowledgements: 0, 1 or -1 (all). */
      acks: number;
      /** An explicit timestamp of the records, in milliseconds after the start of the run. */
      timestamp_ms?: number;
      /** The transactional id, if the batch is part of a transaction. */
      transactional_id?: string;
    }
  | {
      /** Sends a single request directly to the coordinator or leader, without a client. */
      do: "request";
      /** WriteTxnMarkers, sent directly to a partition's leader as `kafka-transactions.sh abort` does. */
      request: "abort_partition";
      /** The partition. */
      partition: PartitionName;
      /** The producer id. */
      producer_id: number;
      /** The producer epoch. */
      epoch: number;
      /** The coordinator's epoch. */
      coordinator_epoch: number;
    }
  | {
      /** Replaces or stops a producer's workload. */
      do: "set_workload";
      /** The producer's name. */
      producer: string;
      /** The new workload, whose `start` is measured from now. Omit it to stop sending. */
      workload?: Workload;
    }
  | {
      /** Drops a producer's connections. Requests in flight are lost. */
      do: "disconnect";
      /** The producer's name. */
      producer: string;
    }
  | {
      /** Sets one topic config, or resets it to its default. */
      do: "alter_topic_config";
      /** The topic. */
      topic: string;
      /** The config's name. */
      name: string;
      /** The new value. Omit it to reset the config. */
      value?: string;
    }
  | {
      /** Changes the configs of a topic or broker atomically. Without either, it changes the defaults of all brokers, or client quotas with keys such as `users/alice/clients/<default>/producer_byte_rate`. */
      do: "alter_configs";
      /** The id of the broker whose dynamic configs change. */
      broker?: number;
      /** The names of the configs to delete. */
      delete?: string[];
      /** The configs to set. */
      set?: {
        [k: string]: string;
      };
      /** The topic whose configs change. */
      topic?: string;
    }
  | {
      /** Deletes the oldest records of a partition by advancing its log start offset. */
      do: "delete_records";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Records before this offset are deleted. Use -1 for the high watermark. */
      before_offset: number;
    }
  | {
      /** Reassigns partitions to other brokers. */
      do: "reassign";
      /** The partitions and their new replicas. */
      partitions: Reassignment[];
      /** Whether the replication factor may change. The default is true. */
      allow_replication_factor_change?: boolean;
    }
  | {
      /** Cancels reassignments that are in progress. */
      do: "cancel_reassignment";
      /** The partitions. */
      partitions: PartitionName[];
    }
  | {
      /** Triggers a leader election. */
      do: "elect_leaders";
      /** The type of election. */
      election: ElectionKind;
      /** The partitions. The default is all of them. */
      partitions?: PartitionName[];
    }
  | {
      /** Starts a broker that was stopped or killed. */
      do: "start_broker";
      /** The broker's id. */
      broker: number;
    }
  | {
      /** Shuts a broker down cleanly (SIGTERM). It hands over leadership first. */
      do: "stop_broker";
      /** The broker's id. */
      broker: number;
    }
  | {
      /** Kills a broker (SIGKILL). Its connections are dropped. */
      do: "kill_broker";
      /** The broker's id. */
      broker: number;
    }
  | {
      /** Suspends a broker's process (SIGSTOP). Its connections stay open. */
      do: "pause_broker";
      /** The broker's id. */
      broker: number;
    }
  | {
      /** Resumes a suspended broker (SIGCONT). */
      do: "resume_broker";
      /** The broker's id. */
      broker: number;
    }
  | {
      /** Cuts the network link between two nodes, in both directions. */
      do: "cut_link";
      /** One end of the link: a broker such as `broker-1`, `controller`, or a client's name. */
      from: string;
      /** The other end of the link. */
      to: string;
    }
  | {
      /** Restores a link that was cut or slowed. */
      do: "heal_link";
      /** One end of the link: a broker such as `broker-1`, `controller`, or a client's name. */
      from: string;
      /** The other end of the link. */
      to: string;
    }
  | {
      /** Adds latency to the link between two nodes. */
      do: "slow_link";
      /** One end of the link: a broker such as `broker-1`, `controller`, or a client's name. */
      from: string;
      /** The other end of the link. */
      to: string;
      /** The additional delay. */
      delay: string;
    }
  | {
      /** Slows down a broker's handling of Produce requests. */
      do: "slow_disk";
      /** The broker's id. */
      broker: number;
      /** The time per request. Use 0 to restore normal speed. */
      time: string;
    }
  | {
      /** Limits the cluster's throughput, like `batch_time` in the scenario. */
      do: "set_batch_time";
      /** Stops accepting batches altogether. */
      is_stalled?: boolean;
      /** The time between accepted batches. Omit it to remove the limit. */
      time?: string;
    }
  | {
      /** Stops a broker's follower replicas from fetching. The broker keeps running. */
      do: "hold_fetches";
      /** The broker's id. */
      broker: number;
    }
  | {
      /** After `hold_fetches`, lets the broker fetch once from each leader that it follows. */
      do: "fetch_once";
      /** The broker's id. */
      broker: number;
    }
  | {
      /** Lets a broker's follower replicas fetch normally again. */
      do: "release_fetches";
      /** The broker's id. */
      broker: number;
    }
  | {
      /** Rolls the active segment on every replica of a partition, unless it is empty. */
      do: "roll_segment";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
    }
  | {
      /** Compacts every replica of a partition now, regardless of its dirty ratio. */
      do: "clean_log";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
    }
  | {
      /** Moves a consumer's position to an offset. */
      do: "seek";
      /** The consumer's name. */
      consumer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The next offset to read. */
      offset: number;
    }
  | {
      /** Makes a consumer or a librdkafka producer stop polling. */
      do: "stop_poll";
      /** The name of the consumer or producer. */
      consumer: string;
    }
  | {
      /** Makes a consumer or a librdkafka producer poll again. */
      do: "resume_poll";
      /** The name of the consumer or producer. */
      consumer: string;
    }
  | {
      /** Starts a consumer. It replaces a closed or crashed consumer with the same name. */
      do: "consumer";
      /** The consumer's name, which is also its `client.id`. It must be unique. */
      name: string;
      /** The topics (`events`) or partitions (`events-2`) to read without subscribing. */
      assign?: string[];
      /** Keeps a consumer without a group this many records behind the high watermark. The default is 0. */
      behind?: number;
      /** The client library: `java` (the default) or `librdkafka`. */
      client?: string;
      /** Consumer configs, such as `group.id` or `auto.offset.reset`. */
      configs?: {
        [k: string]: string;
      };
      /** Forwards every consumed record to another topic. */
      copy_to?: CopyTo;
      /** How many exceptions from `poll` the application tolerates. By default it closes the consumer after the first. */
      keep_on_error?: number;
      /** What the consumer's `ConsumerRebalanceListener` does. */
      listener?: Listener;
      /** The member id to use with `group.protocol=consumer`. It is random by default. */
      member_id?: string;
      /** Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`. */
      only?: string[];
      /** Subscribes to the topics that match this Java regular expression, which the client evaluates. */
      pattern?: string;
      /** How long the application takes to process each record. The default is 0. */
      processing?: string;
      /** Subscribes to the topics that match this RE2/J regular expression, which the broker evaluates. It needs `group.protocol=consumer`. */
      re2j?: string;
      /** How long the consumer waits before it starts. The default is 0. */
      start?: string;
      /** The topics to subscribe to. */
      subscribe?: string[];
    }
  | {
      /** Calls `consumer.subscribe(...)`, which replaces the subscription. */
      do: "subscribe";
      /** The consumer's name. */
      consumer: string;
      /** A Java regular expression that the client evaluates. Use this instead of `topics`. */
      pattern?: string;
      /** An RE2/J regular expression that the broker evaluates. Use this instead of `topics`. */
      re2j?: string;
      /** The topics. An empty list unsubscribes. */
      topics?: string[];
    }
  | {
      /** `consumer.unsubscribe()`. */
      do: "unsubscribe";
      /** The consumer's name. */
      consumer: string;
    }
  | {
      /** `consumer.assign(...)`. */
      do: "assign";
      /** The consumer's name. */
      consumer: string;
      /** Partitions such as `orders-0`. */
      partitions: string[];
    }
  | {
      /** `consumer.commitSync()`. */
      do: "commit_sync";
      /** The consumer's name. */
      consumer: string;
      /** The next offset to read, by partition (`orders-0`). The default is the consumer's current positions. */
      offsets?: {
        [k: string]: number;
      };
    }
  | {
      /** `consumer.commitAsync()`. */
      do: "commit_async";
      /** The consumer's name. */
      consumer: string;
      /** The next offset to read, by partition (`orders-0`). The default is the consumer's current positions. */
      offsets?: {
        [k: string]: number;
      };
    }
  | {
      /** `consumer.seekToBeginning(...)`. */
      do: "seek_to_beginning";
      /** The consumer's name. */
      consumer: string;
      /** Partitions such as `orders-0`. The default is all assigned partitions. */
      partitions?: string[];
    }
  | {
      /** `consumer.seekToEnd(...)`. */
      do: "seek_to_end";
      /** The consumer's name. */
      consumer: string;
      /** Partitions such as `orders-0`. The default is all assigned partitions. */
      partitions?: string[];
    }
  | {
      /** `consumer.pause(...)`. */
      do: "pause";
      /** The consumer's name. */
      consumer: string;
      /** Partitions such as `orders-0`. */
      partitions: string[];
    }
  | {
      /** `consumer.resume(...)`. */
      do: "resume";
      /** The consumer's name. */
      consumer: string;
      /** Partitions such as `orders-0`. */
      partitions: string[];
    }
  | {
      /** `consumer.enforceRebalance()`. */
      do: "enforce_rebalance";
      /** The consumer's name. */
      consumer: string;
    }
  | {
      /** `consumer.close(...)`. */
      do: "close_consumer";
      /** The consumer's name. */
      consumer: string;
      /** Whether the consumer leaves its group (`CloseOptions.groupMembershipOperation`). */
      operation?: "DEFAULT" | "LEAVE_GROUP" | "REMAIN_IN_GROUP";
    }
  | {
      /** Slows down the next call of a rebalance callback that has at least one partition. */
      do: "slow_callback";
      /** The consumer's name. */
      consumer: string;
      /** The callback to slow down. */
      callback: RebalanceCallback;
      /** How long the call takes. */
      time: string;
    }
  | {
      /** Changes how long a consumer takes to process each record. */
      do: "set_processing";
      /** The consumer's name. */
      consumer: string;
      /** The time per record. */
      time: string;
    }
  | {
      /** Changes a group's configs, such as `consumer.session.timeout.ms`. */
      do: "alter_group_configs";
      /** The group. */
      group: string;
      /** The names of the configs to delete. */
      delete?: string[];
      /** The configs to set. */
      set?: {
        [k: string]: string;
      };
    }
  | {
      /** Resets a consumer group's committed offsets. This fails if the group has members. */
      do: "alter_consumer_group_offsets";
      /** The group. */
      group: string;
      /** The next offset by partition, such as `orders-0`. */
      offsets: {
        [k: string]: number;
      };
    }
  | {
      /** Deletes a consumer group's committed offsets. */
      do: "delete_consumer_group_offsets";
      /** The group. */
      group: string;
      /** Partitions such as `orders-0`. */
      partitions: string[];
    }
  | {
      /** Deletes a consumer group. */
      do: "delete_consumer_group";
      /** The group. */
      group: string;
    }
  | {
      /** Removes members from a consumer group. */
      do: "remove_members";
      /** The group. */
      group: string;
      /** The `group.instance.id` of each static member to remove. The default is all members. */
      instances?: string[];
    }
  | {
      /** Starts a share consumer. It replaces a closed or crashed one with the same name. These commands also accept its name: `subscribe`, `unsubscribe`, `commit_sync`, `commit_async`, `close_consumer`, `stop_poll`, `resume_poll`, `set_processing`, `freeze`, `thaw`, `crash` and the link commands. */
      do: "share_consumer";
      /** The consumer's name, which is also its `client.id`. It must be unique. */
      name: string;
      /** How the application acknowledges the records that it has processed. */
      acknowledge?: Acknowledging;
      /** Consumer configs, such as `group.id` or `share.acknowledgement.mode`. */
      configs?: {
        [k: string]: string;
      };
      /** Turns off automatic polling and acknowledging, so that only commands do them. */
      is_manual?: boolean;
      /** The member id. It is random by default. */
      member_id?: string;
      /** Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`. */
      only?: string[];
      /** How long the application takes to process each record. The default is 0. */
      processing?: string;
      /** How long the consumer waits before it starts. The default is 0. */
      start?: string;
      /** The topics to subscribe to. */
      subscribe?: string[];
    }
  | {
      /** Calls `shareConsumer.poll(...)` once. The outcome lists the records in `delivered`. */
      do: "share_poll";
      /** The share consumer's name. */
      consumer: string;
      /** How long to wait for records, in milliseconds. The default is 1000. */
      timeout_ms?: number;
    }
  | {
      /** `shareConsumer.acknowledge(record, type)`. */
      do: "acknowledge";
      /** The share consumer's name. */
      consumer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The record's offset. */
      offset: number;
      /** The type of acknowledgement. The default is `ACCEPT`. */
      acknowledgement?: AcknowledgeType;
    }
  | {
      /** Changes how a share consumer acknowledges records. */
      do: "set_acknowledging";
      /** The share consumer's name. */
      consumer: string;
      /** The rules. */
      acknowledge: Acknowledging;
    }
  | {
      /** Resets a share group's start offsets. This fails if the group has members. */
      do: "alter_share_group_offsets";
      /** The share group. */
      group: string;
      /** The start offset by partition, such as `orders-0`. */
      offsets: {
        [k: string]: number;
      };
    }
  | {
      /** Deletes a share group's offsets for some topics. */
      do: "delete_share_group_offsets";
      /** The share group. */
      group: string;
      /** The topics. */
      topics: string[];
    };

/**
 * Who committed.
 * - `sync`: `commitSync()`.
 * - `async`: `commitAsync()`.
 * - `auto`: `enable.auto.commit`.
 * - `in_revoked`: `commitSync()` inside a callback that revokes.
 * - `in_lost`: `commitSync()` inside a callback that tells of a loss.
 */
export type CommitKind = "sync" | "async" | "auto" | "in_revoked" | "in_lost";

/** Why a record goes to its partition. */
export type Decision =
  | {
      /** The application named the partition. */
      rule: "explicit";
    }
  | {
      /** The key's bytes decide. */
      rule: "hashed";
      /** The whole arithmetic. Serialized in short: function, raw hash, sign rule, partition, sentence. */
      explanation: unknown;
    }
  | {
      /** The client's rule for records without a (usable) key. */
      rule: "keyless";
      /** The partition count it chose from. */
      partitions: number;
      /** Bytes sent to this partition since the last switch, where the rule counts bytes. */
      produced_bytes: number;
      /** Bytes at which it may move on, where the rule counts bytes; else 0. */
      threshold_bytes: number;
    };

/**
 * Why a segment was deleted.
 * - `log_start`: It lies below the log start offset.
 * - `size`: The log is larger than `retention.bytes` without it.
 * - `time`: Its newest record is older than `retention.ms`.
 * - `local`: It is in remote storage, and older or further back than what stays on the local disk.
 * - `truncated`: The replica began anew at the leader's log start offset.
 */
export type DeleteReason = "log_start" | "size" | "time" | "local" | "truncated";

/**
 * A type of leader election.
 * - `preferred`: Elects the preferred replica.
 * - `unclean`: Elects any live replica, even if records are lost.
 */
export type ElectionKind = "preferred" | "unclean";

/** One fact. */
export type Event = {
  /** Simulated time. */
  time: number;
  /** Entries processed up to and including this one. */
  sequence: number;
  /** Its place in the trace, from 0. */
  index: number;
  /** The event in words. This text is stable, and lesson files match it. */
  sentence: string;
  /** The event that led to it, if one did. */
  cause?: number;
  /** The event in plain English, for display. The API always sets it, and its wording may change. */
  description?: string;
} & EventKind;

/** What happened. The field `kind` says which other fields there are. */
export type EventKind =
  | {
      /** A broker joined the cluster. */
      kind: "broker_registered";
      /** Its id. */
      broker: number;
    }
  | {
      /** A topic was created. */
      kind: "topic_created";
      /** Its name. */
      topic: string;
      /** Partitions. */
      partitions: number;
      /** Replicas of each. */
      replication_factor: number;
    }
  | {
      /** A topic grew. */
      kind: "partitions_created";
      /** The topic. */
      topic: string;
      /** Partitions before. */
      before: number;
      /** Partitions now. */
      after: number;
    }
  | {
      /** A topic was deleted. */
      kind: "topic_deleted";
      /** Its name. */
      topic: string;
    }
  | {
      /** A partition got a leader. */
      kind: "leader_elected";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The broker. */
      leader: number;
      /** The new epoch. */
      leader_epoch: number;
    }
  | {
      /** A producer instance started. */
      kind: "producer_started";
      /** Its name. */
      producer: string;
      /** Its client id in the catalogue. */
      client: string;
    }
  | {
      /** A producer instance was closed. */
      kind: "producer_closed";
      /** Its name. */
      producer: string;
    }
  | {
      /** A client took over a metadata answer. */
      kind: "metadata_refreshed";
      /** Who. */
      client: Node;
      /** Why it asked. */
      reason: RefreshReason;
      /** Topic and its partition count, in name order. */
      topics: [string, number][];
    }
  | {
      /** A record got its partition and went into a batch. */
      kind: "record_partitioned";
      /** The record. */
      record: KafkaRecord;
      /** The producer. */
      producer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Why. */
      decision: Decision;
      /** Partition count the client knew. */
      partitions: number;
      /** Whether it opened a new batch. */
      opened_batch: boolean;
      /** Size of its batch so far, in bytes. */
      batch_size_bytes: number;
      /** The partition that the same key went to before, at this producer, if it was another. */
      moved_from?: number;
    }
  | {
      /** The keyless rule moved on. */
      kind: "sticky_partition_switched";
      /** The producer. */
      producer: string;
      /** The topic. */
      topic: string;
      /** The partition before. */
      before: number;
      /** The partition from now on. */
      after: number;
      /** Records that went to the one before. */
      records: number;
      /** Their bytes. */
      bytes: number;
    }
  | {
      /** A request or response left. */
      kind: "message_sent";
      /** The message. */
      message: Message;
    }
  | {
      /** A request or response arrived. */
      kind: "message_arrived";
      /** The message. */
      message: Message;
    }
  | {
      /** A message was lost on a broken connection. */
      kind: "message_lost";
      /** The message. */
      message: Message;
    }
  | {
      /** A leader appended a batch. */
      kind: "batch_appended";
      /** The leader. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Its records. */
      records: KafkaRecord[];
      /** Its size in bytes. */
      size_bytes: number;
      /** Offset of its first record. */
      base_offset: number;
      /** How its records are compressed. */
      codec?: Codec;
    }
  | {
      /** A leader already had a batch and answers with its old offset; nothing is appended. */
      kind: "duplicate_ignored";
      /** The leader. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Its records. */
      records: KafkaRecord[];
      /** Its size in bytes. */
      size_bytes: number;
      /** Offset at which it had been appended. */
      base_offset: number;
      /** How its records are compressed. */
      codec?: Codec;
    }
  | {
      /** Everything below became readable. */
      kind: "high_watermark_advanced";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The new high watermark. */
      high_watermark: number;
    }
  | {
      /** A producer learned that its batch is written. */
      kind: "batch_acknowledged";
      /** The producer. */
      producer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Its records. */
      records: KafkaRecord[];
      /** Its size in bytes. */
      size_bytes: number;
      /** Offset of its first record; absent with acks=0. */
      base_offset: number | null;
      /** How its records are compressed. */
      codec?: Codec;
    }
  | {
      /** A batch goes back into the queue. */
      kind: "batch_retried";
      /** The producer. */
      producer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Its records. */
      records: KafkaRecord[];
      /** Its size in bytes. */
      size_bytes: number;
      /** Why. */
      error: KafkaError;
      /** How its records are compressed. */
      codec?: Codec;
    }
  | {
      /** Records will not be written, as far as the producer knows. */
      kind: "send_failed";
      /** The producer. */
      producer: string;
      /** The records. */
      records: KafkaRecord[];
      /** What the application gets. */
      error: KafkaError;
    }
  | {
      /** A reader received records. */
      kind: "records_read";
      /** The reader. */
      consumer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Offset of the first. */
      first_offset: number;
      /** The records. */
      records: KafkaRecord[];
    }
  | {
      /** Somebody acted. */
      kind: "command_applied";
      /** Number of the command on this branch, from 0. */
      number: number;
      /** The command. */
      command: Command;
    }
  | {
      /** A command is finished. */
      kind: "command_finished";
      /** What came of it. */
      outcome: Outcome;
    }
  | {
      /** A broker's process started. */
      kind: "broker_started";
      /** Its id. */
      broker: number;
    }
  | {
      /** A broker's process ended. */
      kind: "broker_stopped";
      /** Its id. */
      broker: number;
      /** Whether it shut down in order, with a clean-shutdown marker. */
      is_clean: boolean;
    }
  | {
      /** A broker's process stands still. */
      kind: "broker_paused";
      /** Its id. */
      broker: number;
    }
  | {
      /** A broker's process goes on. */
      kind: "broker_resumed";
      /** Its id. */
      broker: number;
    }
  | {
      /** The controller gave a broker up: it leads nothing and is in no in-sync set. */
      kind: "broker_fenced";
      /** Its id. */
      broker: number;
    }
  | {
      /** The controller lets a broker take part (again). */
      kind: "broker_unfenced";
      /** Its id. */
      broker: number;
    }
  | {
      /** Another broker's process is the active controller now. */
      kind: "controller_elected";
      /** Its id; absent while there is none. */
      controller: number | null;
    }
  | {
      /** A partition has no leader any more. */
      kind: "leader_lost";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
    }
  | {
      /** The in-sync set of a partition changed, or the sets that stand in for it. */
      kind: "isr_changed";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** In-sync replicas before. */
      before: number[];
      /** In-sync replicas now. */
      isr: number[];
      /** Eligible leader replicas now. */
      elr: number[];
      /** The last known leader, while nobody else may lead. */
      last_known_elr: number[];
    }
  | {
      /** A follower appended what it fetched. */
      kind: "batch_replicated";
      /** The follower. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Its log end offset now. */
      log_end_offset: number;
    }
  | {
      /** A follower learned the leader's high watermark. */
      kind: "follower_high_watermark_advanced";
      /** The follower. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Its high watermark now. */
      high_watermark: number;
    }
  | {
      /** A replica cut off its end. */
      kind: "log_truncated";
      /** The replica's broker. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Log end offset before. */
      before: number;
      /** Log end offset now. */
      log_end_offset: number;
    }
  | {
      /** A replica opened a new segment. */
      kind: "segment_rolled";
      /** The replica's broker. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** First offset of the new segment. */
      base_offset: number;
      /** Why. */
      reason: RollReason;
    }
  | {
      /** A replica deleted a segment. */
      kind: "segment_deleted";
      /** The replica's broker. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Its first offset. */
      base_offset: number;
      /** Why. */
      reason: DeleteReason;
    }
  | {
      /** A replica's log start offset moved. */
      kind: "log_start_moved";
      /** The replica's broker. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The log start offset now. */
      log_start_offset: number;
    }
  | {
      /** The cleaner went over a replica's log. */
      kind: "log_cleaned";
      /** The replica's broker. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** It is clean up to here. */
      clean_until: number;
      /** Records in the cleaned part before. */
      before: number;
      /** Records in it now. */
      kept: number;
    }
  | {
      /** A segment was copied to remote storage. */
      kind: "segment_uploaded";
      /** The leader. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Its first offset. */
      base_offset: number;
    }
  | {
      /** New replicas were asked for. */
      kind: "reassignment_started";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** All replicas for now. */
      replicas: number[];
      /** Those to come. */
      adding: number[];
      /** Those to go. */
      removing: number[];
    }
  | {
      /** A partition has its new replicas. */
      kind: "reassignment_completed";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The replicas. */
      replicas: number[];
    }
  | {
      /** A move was taken back. */
      kind: "reassignment_cancelled";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The replicas. */
      replicas: number[];
    }
  | {
      /** A setting changed; without a value it is back at its default. */
      kind: "config_changed";
      /** The setting. */
      name: string;
      /** Its value. */
      value: string | null;
      /** The broker, if it is one broker's; neither is the default of all brokers. */
      broker?: number;
      /** The topic, if it is a topic's. */
      topic?: string;
    }
  | {
      /** A link between two nodes changed. */
      kind: "link_changed";
      /** One end. */
      from: Node;
      /** The other end. */
      to: Node;
      /** How it is now. */
      link: LinkState;
    }
  | {
      /** A reader's position was set anew. */
      kind: "position_reset";
      /** The reader. */
      consumer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The position before. */
      before: number;
      /** The position now. */
      position: number;
      /** The error that asked for it; none if the application did. */
      error?: KafkaError;
    }
  | {
      /** A reader failed for good. */
      kind: "consumer_failed";
      /** The reader. */
      consumer: string;
      /** What its application gets. */
      error: KafkaError;
    }
  | {
      /** A client printed a warning. */
      kind: "warned";
      /** Who. */
      client: Node;
      /** The text, as the library prints it. */
      text: string;
    }
  | TransactionEvent
  | GroupEvent
  | ShareEvent;

/**
 * What became of a record in a transaction.
 * - `open`: No marker yet.
 * - `committed`: A COMMIT came.
 * - `aborted`: An ABORT came.
 */
export type Fate = "open" | "committed" | "aborted";

/** What happened to groups, at coordinators and at members. */
export type GroupEvent =
  | {
      /** A coordinator read its part of `__consumer_offsets`. */
      kind: "groups_loaded";
      /** The coordinator. */
      broker: number;
      /** The partition. */
      partition: number;
      /** How many groups are in it. */
      groups: number;
    }
  | {
      /** A group is in another state. */
      kind: "group_state_changed";
      /** The coordinator. */
      broker: number;
      /** The group. */
      group: string;
      /** Its protocol. */
      group_type: GroupType;
      /** The state now. */
      state: GroupState;
      /** Generation or group epoch. */
      epoch: number;
      /** The state before; absent for a new group. */
      before?: GroupState;
    }
  | {
      /** The coordinator has a new member. */
      kind: "member_joined";
      /** The coordinator. */
      broker: number;
      /** The group. */
      group: string;
      /** The member's id. */
      member: string;
      /** Its `client.id`. */
      client: string;
      /** Its `group.instance.id`. */
      instance?: string;
    }
  | {
      /** The coordinator has removed a member. */
      kind: "member_removed";
      /** The coordinator. */
      broker: number;
      /** The group. */
      group: string;
      /** The member's id. */
      member: string;
      /** Why. */
      reason: RemovalReason;
    }
  | {
      /** Classic: everybody has joined, a generation begins. */
      kind: "generation_started";
      /** The coordinator. */
      broker: number;
      /** The group. */
      group: string;
      /** The generation. */
      generation: number;
      /** The assignor that the members agreed on. */
      protocol: string;
      /** Id of the member that assigns. */
      leader: string;
      /** Ids of all members. */
      members: string[];
    }
  | {
      /** Who shall have what: the leader's assignment, or the coordinator's target. */
      kind: "assignment_made";
      /** The coordinator. */
      broker: number;
      /** The group. */
      group: string;
      /** Generation or assignment epoch. */
      epoch: number;
      /** The assignor. */
      assignor: string;
      /** Partitions by member id. */
      assignment: [string, TopicPartition[]][];
      /** What members subscribe to: topics of which each partition shall have an owner. */
      topics: string[];
    }
  | {
      /** Consumer: a member is at another epoch, state or assignment. */
      kind: "member_reconciled";
      /** The coordinator. */
      broker: number;
      /** The group. */
      group: string;
      /** The member's id. */
      member: string;
      /** Its epoch. */
      epoch: number;
      /** Its state. */
      state: MemberState;
      /** What it may own now. */
      assigned: TopicPartition[];
    }
  | {
      /** A coordinator took offsets. */
      kind: "offsets_committed";
      /** The coordinator. */
      broker: number;
      /** The group. */
      group: string;
      /** The next offset to read of each partition. */
      offsets: [TopicPartition, number][];
    }
  | {
      /** Offsets of a group are gone: expired, or deleted. */
      kind: "offsets_removed";
      /** The coordinator. */
      broker: number;
      /** The group. */
      group: string;
      /** The partitions. */
      partitions: TopicPartition[];
    }
  | {
      /** A member is in another state, in its own eyes. */
      kind: "client_member_state_changed";
      /** The consumer. */
      consumer: string;
      /** The state before. */
      before: ClientMemberState;
      /** The state now. */
      state: ClientMemberState;
    }
  | {
      /** A member learned its id. */
      kind: "member_id_assigned";
      /** The consumer. */
      consumer: string;
      /** The id. */
      member: string;
    }
  | {
      /** librdkafka's main thread had an answer to its JoinGroup; the application is not told. */
      kind: "join_answered";
      /** The consumer. */
      consumer: string;
      /** The generation; -1 with an error. */
      generation: number;
      /** The assignor that the members agreed on; empty with an error. */
      protocol: string;
      /** Whether it is the one that assigns. */
      is_leader: boolean;
      /** Members in the answer: a leader gets the list. */
      members: number;
      /** Why it is not in. */
      error?: KafkaError;
    }
  | {
      /** A callback began. */
      kind: "callback_started";
      /** The consumer. */
      consumer: string;
      /** Which. */
      callback: RebalanceCallback;
      /** Its argument, in the order of the client. */
      partitions: TopicPartition[];
      /** `groupMetadata().generationId()` inside it. */
      generation: number;
      /** `assignment()` inside it. */
      owned: TopicPartition[];
      /** It is one of librdkafka. */
      is_librdkafka?: boolean;
    }
  | {
      /** A callback returned. */
      kind: "callback_returned";
      /** The consumer. */
      consumer: string;
      /** Which. */
      callback: RebalanceCallback;
      /** It is one of librdkafka. */
      is_librdkafka?: boolean;
    }
  | {
      /** What a consumer may read has changed, after its callbacks. */
      kind: "assignment_changed";
      /** The consumer. */
      consumer: string;
      /** What it owns now. */
      owned: TopicPartition[];
    }
  | {
      /** `poll` threw, or that of librdkafka returned an error. */
      kind: "poll_failed";
      /** The consumer. */
      consumer: string;
      /** What. */
      error: KafkaError;
      /** It is one of librdkafka. */
      is_librdkafka?: boolean;
    }
  | {
      /** A commit ended at the consumer. */
      kind: "commit_returned";
      /** The consumer. */
      consumer: string;
      /** Who committed. */
      how: CommitKind;
      /** The offsets. */
      offsets: [TopicPartition, number][];
      /** What it threw, or what its callback was given. */
      error?: KafkaError;
      /** It is one of librdkafka. */
      is_librdkafka?: boolean;
    }
  | {
      /** Records that this group has processed before were read again. */
      kind: "records_read_again";
      /** The consumer. */
      consumer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The first of them. */
      first_offset: number;
      /** How many. */
      count: number;
    }
  | {
      /** A consumer was closed. */
      kind: "consumer_closed";
      /** The consumer. */
      consumer: string;
    };

/**
 * A group's state (`GroupState` of Kafka's Admin client).
 * - `Empty`: No members.
 * - `PreparingRebalance`: Classic: members are to join again.
 * - `CompletingRebalance`: Classic: a generation has begun, its assignment is not there yet.
 * - `Assigning`: Consumer: the target assignment is older than the group epoch.
 * - `Reconciling`: Consumer: some member is not where the target wants it.
 * - `Stable`: Everybody has what it shall have.
 * - `Dead`: It is gone.
 */
export type GroupState =
  "Empty" | "PreparingRebalance" | "CompletingRebalance" | "Assigning" | "Reconciling" | "Stable" | "Dead";

/**
 * The protocol of a group (`GroupType` of Kafka).
 * - `Classic`: JoinGroup and SyncGroup; a member assigns.
 * - `Consumer`: ConsumerGroupHeartbeat (KIP-848); the coordinator assigns.
 * - `Share`: Share group (KIP-932).
 */
export type GroupType = "Classic" | "Consumer" | "Share";

/** How a link between two nodes is. */
export type LinkState =
  | {
      /** As fast as the network. */
      state: "whole";
    }
  | {
      /** Nothing arrives. */
      state: "cut";
    }
  | {
      /** Everything takes longer. */
      state: "slow";
      /** By this much. */
      delay: string;
    };

/**
 * Whether a transaction marker commits or aborts.
 * - `commit`: Commits the transaction.
 * - `abort`: Aborts the transaction.
 */
export type MarkerKind = "commit" | "abort";

/**
 * A member of the consumer protocol as its coordinator sees it (`MemberState` of the broker).
 * - `STABLE`: It has its target.
 * - `UNREVOKED_PARTITIONS`: It has to give partitions up first.
 * - `UNRELEASED_PARTITIONS`: It waits for partitions that others still have.
 */
export type MemberState = "STABLE" | "UNREVOKED_PARTITIONS" | "UNRELEASED_PARTITIONS";

/** Something that takes part. */
export type Node =
  | {
      /** The active controller. */
      node: "controller";
    }
  | {
      /** A broker. */
      node: "broker";
      /** Its `broker.id`. */
      id: number;
    }
  | {
      /** A producer instance. */
      node: "producer";
      /** Its name. */
      name: string;
    }
  | {
      /** A reader. */
      node: "consumer";
      /** Its name. */
      name: string;
    }
  | {
      /** The Admin client behind commands and command-line tools. */
      node: "admin";
    };

/**
 * Whether a producer runs.
 * - `READY`: It sends.
 * - `CLOSING`: `close()` was called; batches are still on their way.
 * - `CLOSED`: It is gone.
 */
export type ProducerStatus = "READY" | "CLOSING" | "CLOSED";

/**
 * A callback of `ConsumerRebalanceListener`.
 * - `revoked`: `onPartitionsRevoked`: the consumer still owns the partitions and can commit offsets.
 * - `lost`: `onPartitionsLost`: another consumer may already own the partitions.
 * - `assigned`: `onPartitionsAssigned`.
 */
export type RebalanceCallback = "revoked" | "lost" | "assigned";

/**
 * The state of a record in a share partition (`RecordState`). Simplified: share records never enter the ARCHIVING state, which belongs to dead-letter queues (KIP-1191).
 * - `AVAILABLE`: Somebody may get it.
 * - `ACQUIRED`: A member holds it, until it acknowledges it or its lock expires.
 * - `ACKNOWLEDGED`: It is done.
 * - `ARCHIVED`: Nobody gets it any more.
 */
export type RecordState = "AVAILABLE" | "ACQUIRED" | "ACKNOWLEDGED" | "ARCHIVED";

/**
 * Why a client asked for metadata.
 * - `first_use`: A topic was used for the first time.
 * - `age`: `metadata.max.age.ms` is over.
 * - `error`: An error said that the metadata is stale.
 */
export type RefreshReason = "first_use" | "age" | "error";

/**
 * Why a member is no member any more.
 * - `left`: It left.
 * - `session_expired`: It was silent for the session timeout.
 * - `rebalance_timeout`: It did not join again in time.
 * - `revocation_timeout`: It did not give its partitions up in time.
 * - `never_synced`: It never asked for its assignment.
 * - `replaced`: Another process has its `group.instance.id`.
 * - `by_admin`: An Admin client removed it.
 */
export type RemovalReason =
  "left" | "session_expired" | "rebalance_timeout" | "revocation_timeout" | "never_synced" | "replaced" | "by_admin";

/**
 * Why a segment was closed.
 * - `size`: The next batch would exceed `segment.bytes`.
 * - `time`: Record timestamps are `segment.ms` apart.
 * - `offset_index`: The offset index is full.
 * - `time_index`: The time index is full.
 * - `offsets`: Offsets inside it would not fit into 32 bits.
 * - `retention`: Retention empties the active segment.
 * - `command`: A command asked for it, or the scenario began it there.
 */
export type RollReason = "size" | "time" | "offset_index" | "time_index" | "offsets" | "retention" | "command";

/** What happened to share groups: at leaders, at share coordinators, and at members. */
export type ShareEvent =
  | {
      /** A share coordinator read its part of `__share_group_state`. */
      kind: "share_coordinator_loaded";
      /** The broker. */
      broker: number;
      /** The partition of `__share_group_state`. */
      partition: number;
      /** How many share partitions it knows. */
      share_partitions: number;
    }
  | {
      /** The group coordinator has had share partitions initialized: they can be assigned from now on. */
      kind: "share_partitions_initialized";
      /** The group coordinator. */
      broker: number;
      /** The share group. */
      group: string;
      /** The partitions. */
      partitions: TopicPartition[];
    }
  | {
      /** A leader has read the state of a share partition, and delivers from now on. */
      kind: "share_partition_opened";
      /** The leader. */
      broker: number;
      /** The share group. */
      group: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The first offset that matters. */
      start_offset: number;
      /** Records above it that have a state already. */
      in_flight: number;
    }
  | {
      /** Records are locked for a member and on their way to it. AVAILABLE to ACQUIRED. */
      kind: "records_acquired";
      /** The leader of the partition. */
      broker: number;
      /** The share group. */
      group: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The first offset. */
      first_offset: number;
      /** The last offset. */
      last_offset: number;
      /** The member's id. */
      member: string;
      /** How often they were delivered, this time included. */
      delivery_count: number;
      /** When the locks expire. */
      locked_until: number;
    }
  | {
      /** An acknowledgement counts: it is written in `__share_group_state`; RENEW counts without being written. */
      kind: "records_acknowledged";
      /** The leader of the partition. */
      broker: number;
      /** The share group. */
      group: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The first offset. */
      first_offset: number;
      /** The last offset. */
      last_offset: number;
      /** The member's id. */
      member: string;
      /** What it said. */
      acknowledgement: AcknowledgeType;
    }
  | {
      /** A member did not acknowledge in time: the records are AVAILABLE again, or ARCHIVED at the limit. */
      kind: "locks_expired";
      /** The leader of the partition. */
      broker: number;
      /** The share group. */
      group: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The first offset. */
      first_offset: number;
      /** The last offset. */
      last_offset: number;
      /** The member's id. */
      member: string;
    }
  | {
      /** A member's share session ended while it held records: they are AVAILABLE again, or ARCHIVED at the limit. */
      kind: "locks_released";
      /** The leader of the partition. */
      broker: number;
      /** The share group. */
      group: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The first offset. */
      first_offset: number;
      /** The last offset. */
      last_offset: number;
      /** The member's id. */
      member: string;
    }
  | {
      /** Nobody gets these records any more. */
      kind: "records_archived";
      /** The leader of the partition. */
      broker: number;
      /** The share group. */
      group: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The first offset. */
      first_offset: number;
      /** The last offset. */
      last_offset: number;
      /** Why. */
      reason: ArchiveReason;
    }
  | {
      /** A share coordinator has written the state of a share partition. */
      kind: "share_state_written";
      /** The share coordinator. */
      broker: number;
      /** The share group. */
      group: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The start offset as it was when the leader wrote; it moves on afterward. */
      start_offset: number;
      /** Records above it that are done or archived. */
      delivery_complete_count: number;
    }
  | {
      /** Everything below is done or archived. */
      kind: "share_start_offset_moved";
      /** The leader. */
      broker: number;
      /** The share group. */
      group: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The start offset before. */
      before: number;
      /** The start offset now. */
      start_offset: number;
    }
  | {
      /** `poll` returned records. */
      kind: "records_polled";
      /** The member. */
      consumer: string;
      /** The records, in order; never none. */
      records: DeliveredRecord[];
    }
  | {
      /** The application works on a record from now on. */
      kind: "record_work_started";
      /** The member. */
      consumer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The record. */
      offset: number;
      /** When it will be done. */
      until: number;
    }
  | {
      /** `acknowledge` was called, or the implicit mode accepts. It counts when `RecordsAcknowledged` tells. */
      kind: "acknowledgement_chosen";
      /** The member. */
      consumer: string;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The record. */
      offset: number;
      /** What the application says. */
      acknowledgement: AcknowledgeType;
    }
  | {
      /** The member learned what became of its acknowledgements. */
      kind: "acknowledgements_returned";
      /** The member. */
      consumer: string;
      /** By partition. */
      results: AcknowledgementResult[];
    };

/**
 * How far a command has come.
 * - `pending`: The answer needs simulated time; an event will tell.
 * - `done`: Done.
 * - `failed`: Refused by Kafka; see the error.
 */
export type Status = "pending" | "done" | "failed";

/**
 * Where an application meets an error of a client.
 * - `thrown`: The call itself throws, or returns an error.
 * - `future`: The Future fails; with librdkafka the delivery report.
 */
export type Surface = "thrown" | "future";

/** What happened to producers' ids, transactions and their markers. */
export type TransactionEvent =
  | {
      /** A producer got its producer id and epoch from a broker. */
      kind: "producer_id_assigned";
      /** The producer. */
      producer: string;
      /** The id. */
      producer_id: number;
      /** Its epoch. */
      epoch: number;
    }
  | {
      /** A producer holds a newer epoch: raised by itself, or by the end of a transaction. */
      kind: "producer_epoch_raised";
      /** The producer. */
      producer: string;
      /** Its id. */
      producer_id: number;
      /** The epoch now. */
      epoch: number;
    }
  | {
      /** A producer's transaction manager is in another state. */
      kind: "client_state_changed";
      /** The producer. */
      producer: string;
      /** The state before. */
      before: ClientState;
      /** The state now. */
      state: ClientState;
      /** The error behind it, if one is. */
      error?: KafkaError;
    }
  | {
      /** A call of the application began to wait. */
      kind: "call_blocked";
      /** The producer. */
      producer: string;
      /** The call. */
      call: Call;
      /** What for. */
      reason: WaitReason;
      /** When it gives up. */
      deadline?: number;
    }
  | {
      /** A call that waited returned, or threw. */
      kind: "call_returned";
      /** The producer. */
      producer: string;
      /** The call. */
      call: Call;
      /** How long it waited. */
      waited: string;
      /** What it threw, or what its future holds. */
      error?: KafkaError;
    }
  | {
      /** A client's process died. */
      kind: "client_crashed";
      /** The client. */
      client: Node;
    }
  | {
      /** A client's process stands still; its connections stay open. */
      kind: "client_frozen";
      /** The client. */
      client: Node;
    }
  | {
      /** A client's process goes on. */
      kind: "client_thawed";
      /** The client. */
      client: Node;
    }
  | {
      /** A broker has read its part of `__transaction_state` and coordinates its ids from now on. */
      kind: "coordinator_loaded";
      /** The broker. */
      broker: number;
      /** The partition of `__transaction_state`. */
      partition: number;
      /** Transactional ids in it. */
      transactional_ids: number;
    }
  | {
      /** A coordinator appended a state to its log. It does not count before it is replicated. */
      kind: "transaction_state_logged";
      /** The coordinator. */
      broker: number;
      /** Whose. */
      transactional_id: string;
      /** The state. */
      state: TransactionState;
      /** The producer id. */
      producer_id: number;
      /** The epoch in the record. */
      epoch: number;
      /** Partitions of the transaction. */
      partitions: TopicPartition[];
      /** Its offset in the coordinator's partition. */
      offset: number;
    }
  | {
      /** A state is replicated: from now on it counts, whatever crashes. */
      kind: "transaction_state_changed";
      /** The coordinator. */
      broker: number;
      /** Whose. */
      transactional_id: string;
      /** The state before. */
      before: TransactionState;
      /** The state now. */
      state: TransactionState;
      /** The producer id. */
      producer_id: number;
      /** The epoch now. */
      epoch: number;
      /** Partitions of the transaction. */
      partitions: TopicPartition[];
    }
  | {
      /** A coordinator gives up on a transaction that was open for too long. */
      kind: "transaction_timed_out";
      /** The coordinator. */
      broker: number;
      /** Whose. */
      transactional_id: string;
      /** How long it has been open. */
      open_for: string;
      /** `transaction.timeout.ms`. */
      limit: string;
    }
  | {
      /** A request of an older instance was refused. */
      kind: "producer_fenced";
      /** Who refused it: the coordinator or a partition's leader. */
      broker: number;
      /** The producer id. */
      producer_id: number;
      /** The epoch of the request. */
      epoch: number;
      /** The epoch in force. */
      current: number;
      /** Whose, where it is known. */
      transactional_id?: string;
    }
  | {
      /** A leader appended a marker. */
      kind: "marker_appended";
      /** The leader. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** Commit or abort. */
      marker: MarkerKind;
      /** The producer id. */
      producer_id: number;
      /** The epoch that it carries. */
      epoch: number;
      /** The coordinator's epoch. */
      coordinator_epoch: number;
      /** Its offset. */
      offset: number;
    }
  | {
      /** A coordinator sends no marker to a partition that has no leader. */
      kind: "marker_skipped";
      /** The coordinator. */
      broker: number;
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
    }
  | {
      /** Readers of committed data see everything below. */
      kind: "last_stable_offset_advanced";
      /** The topic. */
      topic: string;
      /** The partition. */
      partition: number;
      /** The new last stable offset. */
      last_stable_offset: number;
    }
  | {
      /** A transactional id was not used for `transactional.id.expiration.ms` and is forgotten. */
      kind: "transactional_id_expired";
      /** The coordinator. */
      broker: number;
      /** The id. */
      transactional_id: string;
    }
  | GroupEvent;

/**
 * A transaction in the eyes of its coordinator (`TransactionState` of Kafka).
 * - `Empty`: The id is known, nothing is open.
 * - `Ongoing`: Partitions take part.
 * - `PrepareCommit`: The decision to commit is written; markers are on their way.
 * - `PrepareAbort`: The decision to abort is written; markers are on their way.
 * - `CompleteCommit`: Every partition has its COMMIT.
 * - `CompleteAbort`: Every partition has its ABORT.
 * - `Dead`: The id has expired. Never written to the log.
 * - `PrepareEpochFence`: A new instance has asked to end an open transaction. Never written to the log.
 */
export type TransactionState =
  | "Empty"
  | "Ongoing"
  | "PrepareCommit"
  | "PrepareAbort"
  | "CompleteCommit"
  | "CompleteAbort"
  | "Dead"
  | "PrepareEpochFence";

/**
 * What a call waits for.
 * - `metadata`: The topic's metadata.
 * - `buffer`: Room in the buffer pool.
 * - `coordinator`: An answer of the transaction coordinator.
 * - `batches`: Batches that are not acknowledged yet.
 */
export type WaitReason = "metadata" | "buffer" | "coordinator" | "batches";

/**
 * What an application does when the producer's queue is full. This does not apply to libraries that block instead.
 * - `drop`: Drops the record.
 * - `retry`: Polls and retries the record. Later records wait.
 * - `spill`: Sets the record aside and retries it later. Later records do not wait.
 */
export type WhenFull = "drop" | "retry" | "spill";

/** A number of brokers, or a list of them. */
export type Brokers = number | BrokerSpec[];

/** A Kafka protocol request. The field `request` names its type. */
export type RawRequest =
  | {
      /** InitProducerId. */
      request: "init_producer_id";
      /** `Enable2Pc`: an external coordinator decides, and there is no timeout. Needs `transaction.two.phase.commit.enable` at the brokers. */
      enable_2pc?: boolean;
      /** The sender's current producer epoch. */
      epoch?: number;
      /** `KeepPreparedTxn`: keeps an open transaction. Kafka 4.3.1 does not support it yet. */
      keep_prepared_txn?: boolean;
      /** The sender's current producer id. */
      producer_id?: number;
      /** The transaction timeout in milliseconds. The default is 60000. */
      timeout_ms?: number;
      /** The transactional id. Omit it for a producer that is only idempotent. */
      transactional_id?: string;
    }
  | {
      /** AddPartitionsToTxn. */
      request: "add_partitions_to_txn";
      /** The transactional id. */
      transactional_id: string;
      /** The producer id. */
      producer_id: number;
      /** The producer epoch. */
      epoch: number;
      /** The partition. */
      partition: PartitionName;
      /** The API version. */
      api_version: number;
    }
  | {
      /** EndTxn. */
      request: "end_txn";
      /** The transactional id. */
      transactional_id: string;
      /** The producer id. */
      producer_id: number;
      /** The producer epoch. */
      epoch: number;
      /** Commit or abort. */
      end: MarkerKind;
      /** The API version. */
      api_version: number;
    }
  | {
      /** Produce, with one batch. Record i has the key `k<i>` and the value `<value_prefix><sequence>`. */
      request: "produce";
      /** The partition. */
      partition: PartitionName;
      /** The producer id. */
      producer_id: number;
      /** The producer epoch. */
      epoch: number;
      /** The sequence number of the first record, or -1 for a batch without a producer id. */
      base_sequence: number;
      /** The number of records. */
      records: number;
      /** The text before the sequence number in each value. */
      value_prefix: string;
      /** The API version. */
      api_version: number;
      /** The required acknowledgements: 0, 1 or -1 (all). */
      acks: number;
      /** An explicit timestamp of the records, in milliseconds after the start of the run. */
      timestamp_ms?: number;
      /** The transactional id, if the batch is part of a transaction. */
      transactional_id?: string;
    }
  | {
      /** WriteTxnMarkers, sent directly to a partition's leader as `kafka-transactions.sh abort` does. */
      request: "abort_partition";
      /** The partition. */
      partition: PartitionName;
      /** The producer id. */
      producer_id: number;
      /** The producer epoch. */
      epoch: number;
      /** The coordinator's epoch. */
      coordinator_epoch: number;
    };

/**
 * A way to draw a simulation.
 * - `keys`: Keys
 * - `producer`: Producer
 * - `topic`: Topic
 * - `transaction`: Transaction
 * - `group`: Group
 * - `timeline`: Timeline
 * - `sequence`: Sequence
 * - `replication`: Replication
 * - `storage`: Storage
 * - `buffer`: Buffer
 * - `cluster`: Cluster
 */
export type View =
  | "keys"
  | "producer"
  | "topic"
  | "transaction"
  | "group"
  | "timeline"
  | "sequence"
  | "replication"
  | "storage"
  | "buffer"
  | "cluster";

/** An entry of a partition's index of aborted transactions. */
export interface AbortedTransaction {
  /** Whose. */
  producer_id: number;
  /** Its first record. */
  first_offset: number;
  /** Its marker. */
  last_offset: number;
  /** The last stable offset when the marker was written. */
  last_stable_offset: number;
}

/** What became of the acknowledgements for one partition. */
export interface AcknowledgementResult {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** Offsets that were acknowledged, in order. */
  offsets: number[];
  /** Why they do not count, if they do not. */
  error?: KafkaError;
}

/** How a share consumer acknowledges records with `share.acknowledgement.mode=explicit`. Records that match no rule are accepted. Deliveries are counted from 1, including redeliveries. If two rules match, rejecting wins. */
export interface Acknowledging {
  /** Calls `commitSync()` after this many records. By default acknowledgements are sent with the next poll. */
  commit_every?: number;
  /** Rejects every nth record. */
  reject_every?: number;
  /** Releases every nth record. */
  release_every?: number;
  /** Renews a record's lock at this interval while the record is being processed. */
  renew_after?: string;
}

/** A batch as it travels or lies in a log. */
export interface Batch {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** Its records. */
  records: KafkaRecord[];
  /** Its size in bytes. */
  size_bytes: number;
  /** How its records are compressed. */
  codec?: Codec;
}

/** A batch inside a producer. */
export interface BatchSnapshot {
  /** Its topic. */
  topic: string;
  /** Its partition. */
  partition: number;
  /** Records inside. */
  record_count: number;
  /** Bytes inside. */
  size_bytes: number;
  /** Whether it is on its way to the broker. */
  is_in_flight: boolean;
}

/** A future that was set aside. */
export interface Branch {
  /** Its number. */
  id: number;
  /** Where it left the others. */
  forked: Moment;
  /** How far it had been run. */
  end: Moment;
  /** Its commands after the fork. */
  command_count: number;
}

/** A broker. */
export interface BrokerSnapshot {
  /** Its id. */
  id: number;
  /** Its rack. */
  rack: string | null;
  /** Whether it is the active controller as well. */
  is_controller: boolean;
  /** Partitions that it leads. */
  leader_count: number;
  /** Produce requests waiting to be worked on, the current one included. */
  queue_size: number;
  /** How its process is. */
  state: BrokerState;
  /** Whether the controller has given it up. */
  is_fenced: boolean;
  /** Whether its followers fetch only when they are told to. */
  fetches_held: boolean;
  /** Its own static settings. */
  static_configs: {
    [k: string]: string;
  };
  /** Its own dynamic settings. */
  configs: {
    [k: string]: string;
  };
  /** Time that it needs for a Produce request. */
  produce_time: string;
  /** Raised with every start of the process. */
  broker_epoch: number;
}

/** A producer's memory for records: the Java client's buffer pool, or librdkafka's queue. */
export interface BufferSnapshot {
  /** `buffer.memory`, or `queue.buffering.max.kbytes` in bytes. */
  total_bytes: number;
  /** What is not handed out. */
  available_bytes: number;
  /** Size of a pooled buffer: `batch.size`; 0 for librdkafka. */
  buffer_bytes: number;
  /** `queue.buffering.max.messages` and how many are queued; librdkafka only. */
  messages: [number, number] | null;
  /** Batches that hold memory, those in flight included, by partition. */
  batches: [TopicPartition, number][];
}

/** A call that waits. */
export interface CallSnapshot {
  /** The call. */
  call: Call;
  /** What it waits for. */
  reason: WaitReason;
  /** Since when. */
  since: number;
  /** When it gives up. */
  deadline: number | null;
}

/** A reader. */
export interface ConsumerSnapshot {
  /** Its name. */
  name: string;
  /** Its `client.rack`. */
  rack: string | null;
  /** Whether it stopped polling. */
  is_paused: boolean;
  /** How its process is. */
  process: ClientProcess;
  /** What ended it, if something did. */
  error: KafkaError | null;
  /** Bytes that it read from brokers of its own rack, and from others. */
  read_bytes: [number, number];
  /** Position per partition. */
  positions: PositionSnapshot[];
  /** Records read so far. */
  read_count: number;
  /** Whether it reads with `isolation.level=read_committed`. */
  is_read_committed: boolean;
  /** Records of aborted transactions that it fetched and dropped. */
  skipped_count: number;
  /** The last records that it read, oldest first: at most 64. */
  recent: ReadRecord[];
  /** Its membership of a group, if it has a `group.id`. */
  membership: MembershipSnapshot | null;
}

/** Where a consumer forwards records. The key, value and headers are kept, and the producer chooses the partition. */
export interface CopyTo {
  /** The name of the producer that sends the records. */
  producer: string;
  /** The topic to write to. */
  topic: string;
}

/** A record as a member got it. */
export interface DeliveredRecord {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** Its offset. */
  offset: number;
  /** How often it was delivered, this time included (`ConsumerRecord.deliveryCount`). */
  delivery_count: number;
  /** The record; absent for one without content, as scenarios may have at time 0. */
  record?: KafkaRecord;
}

/** The three flags of an error of librdkafka. */
export interface ErrorFlags {
  /** The client cannot go on. */
  is_fatal: boolean;
  /** The call may be made again. */
  is_retriable: boolean;
  /** The transaction must be aborted first. */
  requires_abort: boolean;
}

/** A member. */
export interface GroupMemberSnapshot {
  /** Its id. */
  member: string;
  /** Its `group.instance.id`. */
  instance: string | null;
  /** Its `client.id`. */
  client: string;
  /** Its host, such as `/127.0.0.1`. */
  host: string;
  /** Its `client.rack`. */
  rack: string | null;
  /** Consumer: whether it uses the classic protocol in a group of the consumer protocol. */
  is_classic: boolean;
  /** Consumer: its epoch; -2 for a static member that left for a while. Classic: the generation. */
  epoch: number;
  /** Consumer: its state. */
  state: MemberState;
  /** Topics that it subscribes to. */
  topics: string[];
  /** The pattern that it subscribes by, on the broker. */
  pattern: string | null;
  /** What it was told to own. */
  assigned: TopicPartition[];
  /** Consumer: what it shall own in the end. */
  target: TopicPartition[];
  /** Consumer: what it has to give up first. */
  revoking: TopicPartition[];
  /** Classic: whether its JoinGroup waits at the coordinator. */
  is_joining: boolean;
  /** When it is removed if it stays silent. */
  session_ends: number | null;
}

/** Committed offsets of a group. */
export interface GroupOffsetsSnapshot {
  /** The group. */
  group: string;
  /** The broker that coordinates it, while one does. */
  coordinator: number | null;
  /** Its partition of `__consumer_offsets`. */
  partition: number;
  /** Offsets that are committed, by partition. */
  committed: [TopicPartition, number][];
  /** Offsets inside open transactions: producer id, partition, offset. */
  pending: [number, TopicPartition, number][];
}

/** A group. */
export interface GroupSnapshot {
  /** Its id. */
  group: string;
  /** Its partition of `__consumer_offsets`. */
  partition: number;
  /** The broker that coordinates it. */
  coordinator: number | null;
  /** Its protocol. */
  group_type: GroupType;
  /** Its state. */
  state: GroupState;
  /** Classic: the generation. Else the group epoch. */
  epoch: number;
  /** Epoch of the target assignment; the generation of a classic group. */
  assignment_epoch: number;
  /** The assignor in use; empty while there is none. */
  assignor: string;
  /** Classic: the protocol type, such as `consumer`; empty for a group that has only offsets. */
  protocol_type: string;
  /** Classic: id of the member that assigns. */
  leader: string | null;
  /** Members, in the coordinator's order. */
  members: GroupMemberSnapshot[];
  /** When a timer of the group ends its present state: the initial delay, or the time for joining. */
  due: number | null;
}

/** A record in the hands of an application. */
export interface HeldRecord {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** Its offset. */
  offset: number;
  /** How often it was delivered, this time included. */
  delivery_count: number;
  /** What the application says of it, once it has. */
  acknowledgement?: AcknowledgeType;
}

/** A record of a share partition. */
export interface InFlightRecord {
  /** Its offset. */
  offset: number;
  /** Its state. */
  state: RecordState;
  /** How often it was delivered. */
  delivery_count: number;
  /** When its lock expires. */
  locked_until?: number;
  /** Id of the member that holds it. */
  member?: string;
}

/** An error that Kafka reports: data that travels in responses, outcomes and events. */
export interface KafkaError {
  /** The protocol name, such as `INVALID_PARTITIONS`, or the library's own, such as `_QUEUE_FULL`. */
  error: string;
  /** The exception class of the Java client, without its package; empty for other libraries. */
  exception: string;
  /** The text exactly as Kafka words it. */
  message: string;
  /** The exception inside it (`getCause`), if there is one. */
  cause?: KafkaError;
  /** What librdkafka says of it besides; absent for other libraries. */
  flags?: ErrorFlags;
}

/** One record on its way or in a log, as the picture shows it. Shared, never copied. */
export interface KafkaRecord {
  /** Unique in a run: the producer's number and the record's number there. */
  id: RecordId;
  /** The producer instance that sent it. */
  producer: string;
  /** The key's bytes, serialized in hex. A record without a key has none. */
  key: string | null;
  /** The key as text to show: UTF-8 if it is, else hex with `0x`. */
  key_text: string | null;
  /** The value as text, at most `VALUE_TEXT_BYTES_MAX` bytes of it; absent for a null value. */
  value: string | null;
  /** The value's real size in bytes. */
  value_size: number;
  /** When the application called `send`. */
  timestamp: number;
  /** Its timestamp in Kafka's sense (CreateTime): milliseconds after the start of the run, negative before it. */
  create_time: number;
  /** Number of a `send` command that asked for it, if one did. */
  command?: number;
  /** Its headers, in order. */
  headers?: [string, string][];
}

/** Keys made of a prefix and a number. */
export interface KeyPattern {
  /** The text before the number. */
  prefix: string;
  /** The number of keys. */
  count: number;
  /** The first number. The default is 1. */
  first?: number;
}

/** The record that a producer handed over last. */
export interface LastRecord {
  /** The record. */
  record: KafkaRecord;
  /** Its topic. */
  topic: string;
  /** Its partition. */
  partition: number;
  /** Why it goes there. */
  decision: Decision;
}

/** A link that is not as it should be. */
export interface LinkSnapshot {
  /** One end. */
  from: Node;
  /** The other end. */
  to: Node;
  /** How it is. */
  link: LinkState;
}

/** What an application's `ConsumerRebalanceListener` does in its callbacks. */
export interface Listener {
  /** Calls `commitSync` in `onPartitionsLost`. */
  commit_in_lost?: boolean;
  /** Calls `commitSync` in `onPartitionsRevoked`. */
  commit_in_revoked?: boolean;
  /** Makes these commits use offset 0 for a partition that has not been read since it was assigned, instead of skipping it. This applies only to librdkafka. */
  commits_unread?: boolean;
  /** Leaves `onPartitionsLost` unimplemented, so that `onPartitionsRevoked` is called instead. */
  has_no_lost?: boolean;
  /** How long `onPartitionsAssigned` takes for each partition. */
  reload?: string;
}

/** A record in a log. */
export interface LogRecord {
  /** Its offset. */
  offset: number;
  /** When the leader appended it. */
  appended: Moment;
  /** The leader epoch of its batch. */
  leader_epoch: number;
  /** Unique in a run: the producer's number and the record's number there. */
  id: RecordId;
  /** The producer instance that sent it. */
  producer: string;
  /** The key's bytes, serialized in hex. A record without a key has none. */
  key: string | null;
  /** The key as text to show: UTF-8 if it is, else hex with `0x`. */
  key_text: string | null;
  /** The value as text, at most `VALUE_TEXT_BYTES_MAX` bytes of it; absent for a null value. */
  value: string | null;
  /** The value's real size in bytes. */
  value_size: number;
  /** When the application called `send`. */
  timestamp: number;
  /** Its timestamp in Kafka's sense (CreateTime): milliseconds after the start of the run, negative before it. */
  create_time: number;
  /** First and last offset of its batch. */
  batch?: [number, number];
  /** Number of a `send` command that asked for it, if one did. */
  command?: number;
  /** The coordinator's epoch, in markers. */
  coordinator_epoch?: number | null;
  /** The producer epoch. */
  epoch?: number;
  /** What became of the transaction, as the log tells it; none for records outside of transactions and for markers. */
  fate?: Fate | null;
  /** Its headers, in order. */
  headers?: [string, string][];
  /** Whether its batch is part of a transaction. */
  is_transactional?: boolean;
  /** Set for control records. */
  marker?: MarkerKind | null;
  /** The producer id. */
  producer_id?: number;
  /** The record's sequence; absent for markers. */
  sequence?: number | null;
}

/** A membership as the member sees it. */
export interface MembershipSnapshot {
  /** `group.id`. */
  group: string;
  /** `group.protocol`. */
  protocol: GroupType;
  /** Its member id; empty while it has none. */
  member: string;
  /** Its `group.instance.id`. */
  instance: string | null;
  /** Its state. */
  state: ClientMemberState;
  /** Generation or member epoch; -1 or 0 while it has none. */
  generation: number;
  /** What it owns: `assignment()`. */
  owned: TopicPartition[];
  /** What it paused: `paused()`. */
  paused: TopicPartition[];
  /** What it owns but may not read at present: it is being revoked, or its callback still runs. */
  held: TopicPartition[];
  /** Topics that it subscribes to. */
  topics: string[];
  /** The callback that runs, with its partitions. */
  callback: [RebalanceCallback, TopicPartition[]] | null;
  /** Records that were fetched and not polled yet. */
  buffered_count: number;
  /** Until when its application works on what it polled, if it does. */
  busy_until: number | null;
  /** When its next heartbeat is due. */
  heartbeat_due: number | null;
  /** What it committed last, by partition. */
  committed: [TopicPartition, number][];
  /** Records that its group had processed before. */
  repeated_count: number;
  /** Whether it is closed. */
  is_closed: boolean;
  /** It is a client of librdkafka, and not of Java. */
  is_librdkafka?: boolean;
}

/** A message between two nodes. It knows its arrival from birth. */
export interface Message {
  /** Unique in a run. */
  id: number;
  /** What it is for. */
  api: Api;
  /** The answer to a request, or the request itself. */
  is_response: boolean;
  /** Who sends. */
  from: Node;
  /** Who receives. */
  to: Node;
  /** When it was sent. */
  sent: Moment;
  /** When it arrives. */
  arrives: number;
  /** Whether it carries something worth watching; empty fetches do not. */
  is_notable: boolean;
  /** Batches inside a Produce request. */
  batches?: Batch[];
  /** Which end of a transaction an EndTxn or WriteTxnMarkers request asks for. */
  end?: MarkerKind;
  /** The error that an answer carries. */
  error?: KafkaError;
  /** Partitions that get a marker by this request. */
  markers?: TopicPartition[];
  /** The request's API version, where Kafka's answer depends on it. */
  version?: number;
}

/** A point of a run. Many things can happen at one time; `sequence` counts the queue entries that have been processed, so it tells them apart. */
export interface Moment {
  /** Simulated time. */
  time: number;
  /** Entries processed up to and including this one. */
  sequence: number;
}

/** What came of a command. */
export interface Outcome {
  /** Which command of the branch this is, from 0. */
  command: number;
  /** Whether it is finished. */
  status: Status;
  /** What `share_poll` returned, in order. */
  delivered?: DeliveredRecord[];
  /** Kafka's error, if it failed. */
  error?: KafkaError;
  /** Producer id and epoch in the answer of a request. */
  identity?: [number, number];
  /** What it came to for each partition, for requests that name several. */
  partitions?: PartitionOutcome[];
  /** Partition and offset of a record that was sent. */
  record?: RecordMetadata;
  /** How the error reached the application; set with `error` for calls of a producer. */
  surfaced?: Surface;
}

/** A partition of a topic. */
export interface PartitionName {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
}

/** What an Admin request came to for one partition. */
export interface PartitionOutcome {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** Kafka's error, if it was refused. */
  error?: KafkaError;
  /** The new log start offset, for `delete_records`. */
  low_watermark?: number;
}

/** A partition. */
export interface PartitionState {
  /** Its number. */
  partition: number;
  /** The leader's broker id. */
  leader: number | null;
  /** Raised with every election. */
  leader_epoch: number;
  /** Replicas, the preferred leader first. */
  replicas: number[];
  /** In-sync replicas. */
  isr: number[];
  /** First offset of the log. */
  log_start_offset: number;
  /** Readers see everything below. */
  high_watermark: number;
  /** Below it no transaction is open. */
  last_stable_offset: number;
  /** The next offset. */
  log_end_offset: number;
  /** Bytes in the log. */
  size_bytes: number;
  /** Records in the log. */
  record_count: number;
  /** The last records, oldest first, at most as many as were asked for. */
  records: LogRecord[];
  /** Raised with every change of leader, replicas or in-sync set. */
  partition_epoch: number;
  /** Eligible leader replicas (KIP-966). */
  elr: number[];
  /** The last known leader, while nobody else may lead. */
  last_known_elr: number[];
  /** Replicas that a reassignment adds. */
  adding: number[];
  /** Replicas that a reassignment removes. */
  removing: number[];
  /** Whether an unclean election has not been settled yet. */
  is_recovering: boolean;
  /** `min.insync.replicas` as it applies: never more than there are replicas. */
  min_isr: number;
  /** Each replica's own log, in the order of `replicas`; without those whose broker is gone for good. */
  logs: ReplicaSnapshot[];
  /** What the leader knows of the producers that wrote to it, by producer id. */
  producers: ProducerStateSnapshot[];
  /** Aborted transactions, oldest first: the leader's `.txnindex` files. */
  aborted: AbortedTransaction[];
}

/** Where a reader stands in a partition. */
export interface PositionSnapshot {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** The next offset to read. */
  position: number;
  /** The broker that it reads from. */
  read_from: number | null;
}

/** A producer instance. */
export interface ProducerState {
  /** Its name. */
  name: string;
  /** Its client id in the catalogue. */
  client: string;
  /** What it is doing. */
  state: ProducerStatus;
  /** Its producer id, once the idempotent producer has one. */
  producer_id: number | null;
  /** Its producer epoch. */
  producer_epoch: number | null;
  /** Settings that were given. */
  configs: {
    [k: string]: string;
  };
  /** What it knows: topic and partition count. */
  metadata: {
    [k: string]: number;
  };
  /** When its metadata was last refreshed. */
  metadata_refreshed: number | null;
  /** When the next refresh is due by age. */
  metadata_due: number | null;
  /** The record that it handed over last, with its partition. */
  last: LastRecord | null;
  /** Open and waiting batches. */
  batches: BatchSnapshot[];
  /** The keyless rule's state per topic. */
  sticky: StickySnapshot[];
  /** Records given to `send`. */
  sent_count: number;
  /** Records acknowledged. */
  acknowledged_count: number;
  /** Records failed. */
  failed_count: number;
  /** Records waiting for metadata. */
  waiting_count: number;
  /** Its `transactional.id`. */
  transactional_id: string | null;
  /** Its transaction manager's state; absent without a `transactional.id`. */
  client_state: ClientState | null;
  /** The error behind an error state. */
  client_error: KafkaError | null;
  /** Partitions of the open transaction, as far as the client knows. */
  transaction_partitions: TopicPartition[];
  /** How its process is. */
  process: ClientProcess;
  /** The application's call that waits, oldest first; later ones queue behind it. */
  calls: CallSnapshot[];
  /** Its memory. */
  buffer: BufferSnapshot;
  /** The client's metrics under their real names, in thousandths of their unit. */
  metrics: {
    [k: string]: number;
  };
}

/** What a partition's leader knows of one producer. */
export interface ProducerStateSnapshot {
  /** Its id. */
  producer_id: number;
  /** The epoch that it wrote with last. */
  epoch: number;
  /** Its last sequence; absent when no batch is remembered. */
  last_sequence: number | null;
  /** Timestamp of its last batch or marker, in milliseconds. */
  last_timestamp: number;
  /** The coordinator's epoch in its last marker. */
  coordinator_epoch: number | null;
  /** First offset of its open transaction. */
  transaction_start: number | null;
}

/** A record as a reader got it. */
export interface ReadRecord {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** Its offset. */
  offset: number;
  /** When it was read. */
  read: Moment;
  /** Unique in a run: the producer's number and the record's number there. */
  id: RecordId;
  /** The producer instance that sent it. */
  producer: string;
  /** The key's bytes, serialized in hex. A record without a key has none. */
  key: string | null;
  /** The key as text to show: UTF-8 if it is, else hex with `0x`. */
  key_text: string | null;
  /** The value as text, at most `VALUE_TEXT_BYTES_MAX` bytes of it; absent for a null value. */
  value: string | null;
  /** The value's real size in bytes. */
  value_size: number;
  /** When the application called `send`. */
  timestamp: number;
  /** Its timestamp in Kafka's sense (CreateTime): milliseconds after the start of the run, negative before it. */
  create_time: number;
  /** Number of a `send` command that asked for it, if one did. */
  command?: number;
  /** Its headers, in order. */
  headers?: [string, string][];
}

/** A partition and its new replicas. */
export interface Reassignment {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** The broker ids of the new replicas, preferred leader first. */
  replicas: number[];
}

/** The name of a record in a run. */
export interface RecordId {
  /** Number of the producer instance, in order of creation. */
  producer: number;
  /** Number of the record at that instance, from 0. */
  number: number;
}

/** Where a record was written, as `RecordMetadata` of the clients. */
export interface RecordMetadata {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** Its offset; absent when the broker did not tell (acks=0). */
  offset: number | null;
}

/** Who wrote a record of an idempotent or transactional producer, and what became of its transaction. */
export interface RecordOrigin {
  /** The producer id. */
  producer_id: number;
  /** The producer epoch. */
  epoch: number;
  /** The record's sequence; absent for markers. */
  sequence: number | null;
  /** First and last offset of its batch. */
  batch: [number, number];
  /** Whether its batch is part of a transaction. */
  is_transactional: boolean;
  /** Set for control records. */
  marker: MarkerKind | null;
  /** The coordinator's epoch, in markers. */
  coordinator_epoch: number | null;
  /** What became of the transaction, as the log tells it; none for records outside of transactions and for markers. */
  fate: Fate | null;
}

/** Records of one share partition that are next to each other and were treated alike. */
export interface RecordRange {
  /** The leader of the partition. */
  broker: number;
  /** The share group. */
  group: string;
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** The first offset. */
  first_offset: number;
  /** The last offset. */
  last_offset: number;
}

/** One replica's own log. */
export interface ReplicaSnapshot {
  /** The broker. */
  broker: number;
  /** Whether it leads, as its broker sees it. */
  is_leader: boolean;
  /** Whether it is in the in-sync set. */
  is_in_sync: boolean;
  /** First offset, remote storage included. */
  log_start_offset: number;
  /** First offset on the local disk. */
  local_log_start_offset: number;
  /** What this replica takes for the high watermark. */
  high_watermark: number;
  /** The high watermark in its checkpoint file. */
  checkpointed_high_watermark: number;
  /** The next offset. */
  log_end_offset: number;
  /** Bytes on the local disk. */
  size_bytes: number;
  /** Segments on the local disk. */
  segment_count: number;
  /** First offset of the active segment. */
  active_base_offset: number;
  /** Everything below was compacted. */
  clean_until: number;
  /** The last records of a follower, oldest first, at most `FOLLOWER_RECORDS_MAX`; empty at the leader, whose records are the partition's. */
  records: LogRecord[];
  /** Leader epochs and the offsets at which they began, as in `leader-epoch-checkpoint`. */
  epochs: [number, number][];
}

/** A share consumer as it sees itself. */
export interface ShareConsumerSnapshot {
  /** Its name. */
  name: string;
  /** `group.id`. */
  group: string;
  /** Its member id. */
  member: string;
  /** Its state as a member. */
  state: ClientMemberState;
  /** Its member epoch. */
  epoch: number;
  /** How its process is. */
  process: ClientProcess;
  /** Whether its application acknowledges by itself (`share.acknowledgement.mode=explicit`). */
  is_explicit: boolean;
  /** Whether it only does what commands say. */
  is_manual: boolean;
  /** Whether its application stopped polling. */
  is_paused: boolean;
  /** Whether it is closed. */
  is_closed: boolean;
  /** What ended it, if something did. */
  error: KafkaError | null;
  /** Topics that it subscribes to. */
  topics: string[];
  /** Partitions that it fetches from. */
  assigned: TopicPartition[];
  /** Records that `poll` returned and that are not known to be settled, in order. */
  held: HeldRecord[];
  /** The record that its application works on, and until when. */
  working_on: WorkSnapshot | null;
  /** Records polled so far. */
  read_count: number;
  /** Acknowledgements that count, by ACCEPT, RELEASE and REJECT. */
  acknowledged_counts: [number, number, number];
  /** The last records that it polled, oldest first: at most 64. */
  recent: ReadRecord[];
  /** When its next heartbeat is due. */
  heartbeat_due: number | null;
}

/** A share partition: a partition as one share group uses it. */
export interface SharePartitionSnapshot {
  /** The share group. */
  group: string;
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** The broker that leads the partition and delivers its records. */
  leader: number | null;
  /** The partition of `__share_group_state` that has its state. */
  state_partition: number;
  /** The share coordinator: the broker that leads that partition. */
  coordinator: number | null;
  /** The leader's first offset that matters (SPSO); absent while the leader has not opened it. */
  start_offset: number | null;
  /** The offset after the last one that was ever acquired (SPEO); absent while it is not open. */
  end_offset: number | null;
  /** Records from the start offset up to the end offset, in order; done ones below are gone. */
  in_flight: InFlightRecord[];
  /** The state that is written; absent while nothing was. */
  persisted: ShareStateSnapshot | null;
}

/** What `__share_group_state` says of a share partition: what `SharePartitionOffsetInfo` and `kafka-share-groups.sh --describe` show. */
export interface ShareStateSnapshot {
  /** The start offset as it was written: one write behind the leader's. */
  start_offset: number;
  /** The leader epoch that wrote it. */
  leader_epoch: number;
  /** Records from there on that are done or archived. */
  delivery_complete_count: number;
  /** End of the log, less the start offset, less that count; absent without a leader. */
  lag: number | null;
}

/** The whole cluster at one moment. */
export interface Snapshot {
  /** Simulated time. */
  time: number;
  /** Entries processed up to and including this one. */
  sequence: number;
  /** The Kafka version. */
  kafka: string;
  /** The brokers, by id. */
  brokers: BrokerSnapshot[];
  /** The topics, in the order of their creation. */
  topics: TopicSnapshot[];
  /** The producers, in the order of their creation; closed ones too. */
  producers: ProducerState[];
  /** The readers. */
  consumers: ConsumerSnapshot[];
  /** The broker whose process is the active controller; absent while there is none. */
  controller: number | null;
  /** Links that are cut or slow. */
  links: LinkSnapshot[];
  /** Dynamic defaults of all brokers. */
  broker_defaults: {
    [k: string]: string;
  };
  /** Messages on their way. */
  in_flight: Message[];
  /** What coordinators know of transactional ids, by id. */
  transactions: TransactionSnapshot[];
  /** Committed offsets of groups, by group. */
  group_offsets: GroupOffsetsSnapshot[];
  /** Groups, by name, as their coordinators see them. */
  groups: GroupSnapshot[];
  /** Members of share groups, in the order of their creation; the newest of each name. */
  share_consumers: ShareConsumerSnapshot[];
  /** What share groups know of the partitions that they may use, by group and partition. */
  share_partitions: SharePartitionSnapshot[];
}

/** The keyless rule at one topic. */
export interface StickySnapshot {
  /** The topic. */
  topic: string;
  /** The current partition, once one was chosen. */
  partition: number | null;
  /** Bytes since the last switch, where the rule counts them. */
  produced_bytes: number;
  /** Bytes at which it may move on; 0 where the rule does not count. */
  threshold_bytes: number;
}

/** A partition of a topic. */
export interface TopicPartition {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
}

/** A topic. */
export interface TopicSnapshot {
  /** Its name. */
  name: string;
  /** Its id, 22 characters of URL-safe base64. */
  topic_id: string;
  /** Replicas of each partition. */
  replication_factor: number;
  /** Settings that were given. */
  configs: {
    [k: string]: string;
  };
  /** The partitions, from 0. */
  partitions: PartitionState[];
  /** Whether it is one of Kafka's own: `__transaction_state`, `__consumer_offsets`. */
  is_internal: boolean;
}

/** One record of a transactional id in `__transaction_state`. */
export interface TransactionLogSnapshot {
  /** Its offset. */
  offset: number;
  /** The state; absent for a tombstone. */
  state: TransactionState | null;
  /** The producer id. */
  producer_id: number;
  /** The producer id before the last rotation, in format 1. */
  previous_producer_id: number | null;
  /** The producer id to come, in format 1. */
  next_producer_id: number | null;
  /** The epoch; absent for none. */
  epoch: number | null;
  /** Partitions of the transaction. */
  partitions: TopicPartition[];
  /** The timeout. */
  timeout: string;
  /** When the transaction began, if a time is stored. */
  started: number | null;
  /** Record format: 0 with transaction.version 0, else 1. */
  value_version: number;
  /** 0 until the first request of a version 2 client, then 2. */
  client_transaction_version: number;
}

/** A transactional id as its coordinator knows it. */
export interface TransactionSnapshot {
  /** The id. */
  transactional_id: string;
  /** Its partition of `__transaction_state`. */
  partition: number;
  /** The broker that coordinates it, while one does. */
  coordinator: number | null;
  /** The state that counts. */
  state: TransactionState;
  /** The state that is on its way into the log. */
  pending_state: TransactionState | null;
  /** The producer id. */
  producer_id: number;
  /** Its epoch; absent before the first. */
  epoch: number | null;
  /** The epoch before the last raise, if it is remembered. */
  last_epoch: number | null;
  /** `transaction.timeout.ms` of its producer. */
  timeout: string;
  /** When its first partition was added. */
  started: number | null;
  /** Partitions of the transaction; while markers leave, those that have none yet. */
  partitions: TopicPartition[];
  /** Its records in `__transaction_state`, oldest first. */
  log: TransactionLogSnapshot[];
}

/** What an application works on. */
export interface WorkSnapshot {
  /** The topic. */
  topic: string;
  /** The partition. */
  partition: number;
  /** The record. */
  offset: number;
  /** Since when. */
  since: number;
  /** Until when. */
  until: number;
}

/** The records that a producer sends automatically. */
export interface Workload {
  /** The topic to write to. */
  topic: string;
  /** The number of records in each send. The default is 1. */
  burst?: number;
  /** The compressed size of the records as a percentage of their original size, if the producer uses compression. The default is 50. */
  compressed_percent?: number;
  /** The total number of records. By default each key in `keys` is sent once; without `keys` there is no limit. */
  count?: number;
  /** The time between sends. The default is `500 ms`. */
  every?: string;
  /** If the producer is fenced, replaces it with a new one that has the same configs. */
  init_on_fence?: boolean;
  /** How keys are serialized, such as `text` (the default), `int32`, `int64`, `hex`, `uuid` or `json`. */
  key_encoding?: string;
  /** Generates numbered keys, such as `user-1` to `user-30`. Use this instead of `keys`. */
  key_pattern?: KeyPattern;
  /** The keys, used in rotation. Without `keys` or `key_pattern`, records have no key. */
  keys?: string[];
  /** Sends every record to this partition, bypassing the partitioner. */
  partition?: number;
  /** Sends records round-robin to this many partitions, bypassing the partitioner. */
  partitions?: number;
  /** The number of sends per second. Use this instead of `every`. */
  rate?: number;
  /** Sends the records in transactions of this size. The producer needs a `transactional.id`. */
  records_per_transaction?: number;
  /** The percentage of records that have the first key. The rest are spread evenly over the other keys. */
  skew_percent?: number;
  /** When the first record is sent. The default is 0. */
  start?: string;
  /** The value of every record. */
  value?: string;
  /** Sends filler values of this many bytes instead of text. */
  value_size?: number;
  /** The values, used in rotation. For a single value, use `value`. */
  values?: string[];
  /** What the application does with a record that is rejected because the producer's queue is full. The default is `drop`. */
  when_full?: WhenFull;
}

/** One broker. */
export interface BrokerSpec {
  /** The `broker.id`. */
  id: number;
  /** How much the broker can send to followers and consumers per second, such as `10 MB`. By default there is no limit. */
  bandwidth?: string;
  /** Configs for this broker. They override the cluster's. */
  configs?: {
    [k: string]: string;
  };
  /** How long the broker takes to handle one Produce request. Use a long time to simulate a slow disk. */
  produce_time?: string;
  /** The `broker.rack`. */
  rack?: string;
}

/** The brokers of the cluster and how replicas are placed on them. */
export interface Cluster {
  /** Limits throughput: the whole cluster accepts one producer batch per this interval, in order of arrival. By default there is no limit. */
  batch_time?: string;
  /** The number of brokers, or a list that describes each one. The default is 1, or as many as a lesson's file or a coordinator needs. */
  brokers?: Brokers;
  /** Configs for every broker, named as in `server.properties`. */
  configs?: {
    [k: string]: string;
  };
  /** How long it takes to elect a new controller after the active one fails. The default is 0. */
  controller_failover?: string;
  /** Chooses coordinators: maps a group id or transactional id to a broker id. */
  coordinators?: {
    [k: string]: number;
  };
  /** Feature levels that differ from a new cluster's, such as `"eligible.leader.replicas.version" = 0`. */
  features?: {
    [k: string]: number;
  };
  /** The first producer id that the cluster assigns. The default is 0. */
  first_producer_id?: number;
  /** A separate seed for replica placement. By default it is derived from the scenario's seed. */
  placement?: number;
}

/** A consumer. With `subscribe`, `pattern` or `re2j`, it joins the group that its `group.id` config names. With `assign`, it reads fixed partitions. */
export interface Consumer {
  /** The consumer's name, which is also its `client.id`. It must be unique. */
  name: string;
  /** The topics (`events`) or partitions (`events-2`) to read without subscribing. */
  assign?: string[];
  /** Keeps a consumer without a group this many records behind the high watermark. The default is 0. */
  behind?: number;
  /** The client library: `java` (the default) or `librdkafka`. */
  client?: string;
  /** Consumer configs, such as `group.id` or `auto.offset.reset`. */
  configs?: {
    [k: string]: string;
  };
  /** Forwards every consumed record to another topic. */
  copy_to?: CopyTo;
  /** How many exceptions from `poll` the application tolerates. By default it closes the consumer after the first. */
  keep_on_error?: number;
  /** What the consumer's `ConsumerRebalanceListener` does. */
  listener?: Listener;
  /** The member id to use with `group.protocol=consumer`. It is random by default. */
  member_id?: string;
  /** Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`. */
  only?: string[];
  /** Subscribes to the topics that match this Java regular expression, which the client evaluates. */
  pattern?: string;
  /** How long the application takes to process each record. The default is 0. */
  processing?: string;
  /** Subscribes to the topics that match this RE2/J regular expression, which the broker evaluates. It needs `group.protocol=consumer`. */
  re2j?: string;
  /** How long the consumer waits before it starts. The default is 0. */
  start?: string;
  /** The topics to subscribe to. */
  subscribe?: string[];
}

/** The network between all nodes. */
export interface Network {
  /** The one-way network latency. The default is 0. */
  delay?: string;
}

/** Records that are already in a partition at the start. Give `keys` and `values` for one batch per record, or `records` for filler records in batches of equal size. */
export interface Preload {
  /** The partition number. */
  partition: number;
  /** The number of records in each batch. The default is 1. */
  batch_records?: number;
  /** The size of each batch of filler records. */
  batch_size?: string;
  /** The time between the timestamps of consecutive batches. The last batch is written at time 0. */
  every?: string;
  /** The key of each record. An empty string is an empty key. */
  keys?: string[];
  /** The number of filler records. Use this instead of `keys`. */
  records?: number;
  /** Offsets at which a new segment starts, in addition to those that the topic's configs cause. */
  segments?: number[];
  /** The positions in `keys`, counted from 0, of records that are tombstones. */
  tombstones?: number[];
  /** The values, used in rotation. Without values, every record is a tombstone. */
  values?: string[];
}

/** A producer. */
export interface Producer {
  /** The producer's name, which must be unique. */
  name: string;
  /** The client library, such as `java` (the default), `librdkafka` or `sarama`. */
  client?: string;
  /** Producer configs, named as in the client library, such as `linger.ms`. */
  configs?: {
    [k: string]: string;
  };
  /** How old the producer's metadata is at the start. The first refresh comes that much earlier. */
  metadata_age?: string;
  /** Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`. */
  only?: string[];
  /** Replaces the partitioner's random numbers with a counter that starts here, as Kafka's own tests do. */
  random_start?: number;
  /** The records that the producer sends automatically. */
  workload?: Workload;
}

/** The starting state of a simulation: its brokers, topics and clients. It can be written in TOML or JSON. */
export interface Scenario {
  /** The scenario's name, in lower case with hyphens, such as `my-scenario`. */
  name: string;
  /** Named options with their current values, such as `crash = "between"`. Use `only` on a topic, client or scripted command to include it for some values only. */
  choices?: {
    [k: string]: string;
  };
  /** The brokers and their configs. */
  cluster?: Cluster;
  /** The consumers. */
  consumer?: Consumer[];
  /** The initial length of the time bar. By default it ends when the workloads do. */
  duration?: string;
  /** The Kafka version to simulate. Only `4.3.1` is supported. */
  kafka?: string;
  /** The network between clients and brokers. */
  network?: Network;
  /** The producers. */
  producer?: Producer[];
  /** Commands that run automatically at set times. */
  script?: Scripted[];
  /** The seed for all random choices. The same seed always gives the same run. */
  seed?: number;
  /** The share consumers, which are the members of share groups. */
  share_consumer?: ShareConsumer[];
  /** The topics that exist at the start. */
  topic?: TopicSpec[];
}

/** A command that runs automatically, after everything else that happens at the same time. */
export interface Scripted {
  /** When the command runs, measured from the start. */
  at: string;
  /** The command to run. */
  command: Command;
  /** Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`. */
  only?: string[];
}

/** A share consumer (`KafkaShareConsumer`). It joins the share group that its `group.id` config names. Unless `is_manual` is set, it polls continuously, processes one record at a time and acknowledges each one. */
export interface ShareConsumer {
  /** The consumer's name, which is also its `client.id`. It must be unique. */
  name: string;
  /** How the application acknowledges the records that it has processed. */
  acknowledge?: Acknowledging;
  /** Consumer configs, such as `group.id` or `share.acknowledgement.mode`. */
  configs?: {
    [k: string]: string;
  };
  /** Turns off automatic polling and acknowledging, so that only commands do them. */
  is_manual?: boolean;
  /** The member id. It is random by default. */
  member_id?: string;
  /** Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`. */
  only?: string[];
  /** How long the application takes to process each record. The default is 0. */
  processing?: string;
  /** How long the consumer waits before it starts. The default is 0. */
  start?: string;
  /** The topics to subscribe to. */
  subscribe?: string[];
}

/** A topic. */
export interface TopicSpec {
  /** The topic's name. */
  name: string;
  /** The broker ids of each partition's replicas, preferred leader first. By default Kafka places the replicas. */
  assignment?: number[][];
  /** Topic configs, such as `min.insync.replicas`. */
  configs?: {
    [k: string]: string;
  };
  /** Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`. */
  only?: string[];
  /** The number of partitions. The default is 1, or the length of `assignment`. */
  partitions?: number;
  /** Records that are already in the topic at the start. */
  preload?: Preload[];
  /** The number of replicas of each partition. The default is 1. */
  replication_factor?: number;
  /** The topic id, such as `tB7MRb4DQl-HwpOhPSri0g`. It is random by default. Server-side assignors order topics by id. */
  topic_id?: string;
}
