//! The errors of the Java client's serializers for a key or value of the wrong class.
//!
//! Follows `KafkaProducer.doSend` of Kafka 4.3.1. The encodings are in the `partitioner` crate.

use protocol::error::KafkaError;

use super::plan::ProducerPlan;

/// Serializers of Kafka 4.3.1 and the class that each takes.
const SERIALIZERS: [(&str, &str); 11] = [
    ("StringSerializer", "java.lang.String"),
    ("IntegerSerializer", "java.lang.Integer"),
    ("LongSerializer", "java.lang.Long"),
    ("ShortSerializer", "java.lang.Short"),
    ("FloatSerializer", "java.lang.Float"),
    ("DoubleSerializer", "java.lang.Double"),
    ("BooleanSerializer", "java.lang.Boolean"),
    ("UUIDSerializer", "java.util.UUID"),
    ("ByteArraySerializer", "[B"),
    ("ByteBufferSerializer", "java.nio.ByteBuffer"),
    ("VoidSerializer", "java.lang.Void"),
];

/// The Java class that corresponds to an encoding.
pub fn java_class(encoding: Option<&str>) -> &'static str {
    match encoding {
        None | Some("text") => "java.lang.String",
        Some("int32") => "java.lang.Integer",
        Some("int64") => "java.lang.Long",
        Some("uuid") => "java.util.UUID",
        Some(_) => "[B",
    }
}

/// The error if a configured serializer gets the wrong class. Without a configured serializer, any class is accepted.
#[inline]
pub(super) fn cannot_serialize(plan: &ProducerPlan, [key, value]: &[Option<&'static str>; 2]) -> Option<KafkaError> {
    key.and_then(|class| mismatch(plan, "key", class)).or_else(|| mismatch(plan, "value", (*value)?))
}

fn mismatch(plan: &ProducerPlan, part: &str, class: &str) -> Option<KafkaError> {
    let setting = format!("{part}.serializer");
    let name = plan.configs.get(setting.as_str())?;
    let short = name.rsplit('.').next().unwrap_or(name);
    let (serializer, wanted) = SERIALIZERS.iter().find(|(serializer, _)| *serializer == short)?;
    if *wanted == class {
        return None;
    }
    let text = format!(
        "Can't convert {part} of class {class} to class org.apache.kafka.common.serialization.{serializer} specified \
             in {setting}"
    );
    let cause = format!(
        "class {class} cannot be cast to class {wanted} ({class} and {wanted} are in module java.base of loader \
             'bootstrap')"
    );
    let cause = KafkaError::new("", "ClassCastException", cause);
    Some(KafkaError::new("", "SerializationException", text).caused_by(cause))
}
