//! The structs and enums of `partitioner` as commit 136f00f released them. Never edit this to make it compile.

released_struct!(partitioner::Client {
    id: &'static str,
    name: &'static str,
    library: &'static str,
    language: &'static str,
    versions: &'static str,
    partitioner: &'static str,
    is_default: bool,
    keyed: &'static str,
    null_key: &'static str,
    empty_key: &'static str,
    note: &'static str,
    family: &'static str,
    key_rule: partitioner::KeyRule,
    empty_rule: partitioner::EmptyRule,
    null_rule: partitioner::NullRule,
    keyless: partitioner::KeylessRule,
});

released_enum!(partitioner::Decision {
    Hashed { 0: partitioner::Hashed },
    NotHashed { 0: partitioner::NotHashed },
});

released_enum!(partitioner::EmptyRule {
    Hashed {},
    Keyless {},
});

released_struct!(partitioner::Explanation {
    client: &'static str,
    key: Option<Vec<u8>>,
    partitions: u32,
    decision: partitioner::Decision,
});

released_enum!(partitioner::HashFunction {
    Murmur2 {},
    Crc32 {},
    Fnv1a {},
    Phash2 {},
    XxHash32 {},
    Sha1 {},
    KafkaJsLegacy {},
    KafkaNode {},
    JavaString {},
    JavaBytes {},
    Lookup3 {},
});

released_enum!(partitioner::HashInput {
    Bytes {},
    CharacterCount {},
    AsciiOnly {},
});

released_enum!(partitioner::HashValue {
    Word { 0: u32 },
    Digest { 0: [u8; 20] },
});

released_struct!(partitioner::Hashed {
    function: partitioner::HashFunction,
    bytes: Vec<u8>,
    steps: Vec<partitioner::Step>,
    steps_left_out: usize,
    value: partitioner::HashValue,
    raw: String,
    sign: partitioner::SignRule,
    dividend: Option<i64>,
    remainder: Option<i64>,
    partition: u32,
});

released_enum!(partitioner::KeyRule {
    Hash {
        function: partitioner::HashFunction,
        sign: partitioner::SignRule,
        input: partitioner::HashInput,
    },
    Ignored { 0: &'static str },
    NotReproducible { 0: &'static str },
});

released_enum!(partitioner::KeylessRule {
    StickyBytes {},
    StickyBatch {},
    StickyBatchOrNext {},
    UniformBytes { threshold_bytes: u32 },
    StickyTime {},
    StickyMetadata {},
    RoundRobin { start: partitioner::Start, over: partitioner::Over, doubled: bool },
    Random { over: partitioner::Over },
    RandomTwice {},
    LeastBytes {},
    First {},
    Given {},
});

released_struct!(partitioner::KeylessSettings {
    batch_size: u32,
    adaptive: bool,
    linger_us: u64,
    sticky_linger_us: Option<u64>,
    metadata_refresh_us: u64,
    given: u32,
});

released_enum!(partitioner::NotHashed {
    NoKey {},
    NoKeyRefused {},
    EmptyKey {},
    KeyIgnored { 0: &'static str },
    NotReproducible { 0: &'static str },
    NotAscii {},
    NoPartitions {},
});

released_enum!(partitioner::NullRule {
    Keyless {},
    HashedAsEmpty {},
    Refused {},
});

released_enum!(partitioner::Over {
    All {},
    Available {},
});

released_enum!(partitioner::SignRule {
    Mask {},
    Unsigned {},
    SignedNegate {},
    AbsFirst {},
    AbsMinZero {},
    Floor {},
    NaiveAbs {},
    Signed {},
});

released_enum!(partitioner::Start {
    Zero {},
    Random {},
});

released_struct!(partitioner::Step { kind: partitioner::StepKind, state: u32 });

released_enum!(partitioner::StepKind {
    Start { seed: u32, length: usize },
    Word { offset: usize, word: u32, scrambled: u32 },
    Byte { offset: usize, byte: u8 },
    Tail { offset: usize, bits: u32 },
    Finish {},
});

released_struct!(partitioner::View { now_us: u64, partitions: u32, available: &[u32], queue_sizes: Option<&[u32]> });

released_enum!(partitioner::encoding::Encoding {
    Utf8 {},
    Int32 {},
    Int64 {},
    Hex {},
    Base64 {},
    UuidText {},
    UuidBytes {},
    Json {},
    Utf8Line {},
    Utf16Le {},
    AvroString { schema_id: u32 },
});

released_enum!(partitioner::encoding::EncodingError {
    NotANumber { text: String },
    OutOfRange { text: String, bits: u8 },
    NotHex { found: char, position: usize },
    OddHexDigits { digits: usize },
    NotBase64 { found: char, position: usize },
    IncompleteBase64 {},
    NotAUuid { text: String },
});

released_enum!(partitioner::key_list::ListError {
    TooMany {},
    UnmatchedQuote { 0: String },
});
