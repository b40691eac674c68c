//! Kafka's own deserializers, and how Java prints what they return.

use crate::exception::Exception;

/// A class of `org.apache.kafka.common.serialization`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Deserializer {
    /// `StringDeserializer`. Raw bytes look the same on a UTF-8 terminal.
    Text,
    Short,
    Integer,
    Long,
    Float,
    Double,
    Boolean,
    Uuid,
    Bytes,
    ByteArray,
    ByteBuffer,
    Void,
}

impl Deserializer {
    /// The deserializer of a fully qualified class name.
    pub(super) fn named(class: &str) -> Option<Deserializer> {
        Some(match class.strip_prefix("org.apache.kafka.common.serialization.")?.strip_suffix("Deserializer")? {
            "String" => Deserializer::Text,
            "Short" => Deserializer::Short,
            "Integer" => Deserializer::Integer,
            "Long" => Deserializer::Long,
            "Float" => Deserializer::Float,
            "Double" => Deserializer::Double,
            "Boolean" => Deserializer::Boolean,
            "UUID" => Deserializer::Uuid,
            "Bytes" => Deserializer::Bytes,
            "ByteArray" => Deserializer::ByteArray,
            "ByteBuffer" => Deserializer::ByteBuffer,
            "Void" => Deserializer::Void,
            _ => return None,
        })
    }

    /// `deserialize(bytes).toString()`.
    pub(super) fn show(self, bytes: &[u8]) -> Result<String, Exception> {
        Ok(match self {
            Deserializer::Text => String::from_utf8_lossy(bytes).into_owned(),
            Deserializer::Short => i16::from_be_bytes(sized(bytes, "Short")?).to_string(),
            Deserializer::Integer => i32::from_be_bytes(sized(bytes, "Integer")?).to_string(),
            Deserializer::Long => i64::from_be_bytes(sized(bytes, "Long")?).to_string(),
            Deserializer::Float => java_float(&format!("{:e}", f32::from_be_bytes(sized(bytes, "")?))),
            Deserializer::Double => java_float(&format!("{:e}", f64::from_be_bytes(sized(bytes, "")?))),
            Deserializer::Boolean => match sized(bytes, "Boolean")? {
                [0] => "false".to_string(),
                [1] => "true".to_string(),
                [byte] => {
                    return Err(failed(format!("Unexpected byte received by BooleanDeserializer: {}", byte as i8)));
                }
            },
            Deserializer::Uuid => uuid(bytes).ok_or_else(|| failed("Error parsing data into UUID".to_string()))?,
            Deserializer::Bytes => bytes.iter().map(|byte| escaped(*byte)).collect(),
            // Java prints an array's identity hash, which says nothing about its content. Any number will do.
            Deserializer::ByteArray => {
                let hash = bytes.iter().fold(0x1b6d_3586_u32, |hash, byte| hash.wrapping_mul(31) ^ u32::from(*byte));
                format!("[B@{:x}", hash >> 1)
            }
            Deserializer::ByteBuffer => format!("java.nio.HeapByteBuffer[pos=0 lim={0} cap={0}]", bytes.len()),
            Deserializer::Void => return Err(Exception::of_argument("Data should be null for a VoidDeserializer.")),
        })
    }
}

fn failed(text: String) -> Exception {
    Exception::new("org.apache.kafka.common.errors.SerializationException", text)
}

fn sized<const N: usize>(bytes: &[u8], kind: &str) -> Result<[u8; N], Exception> {
    bytes.try_into().map_err(|_| failed(format!("Size of data received by {kind}Deserializer is not {N}")))
}

/// `Double.toString` of a number in Rust's scientific notation.
fn java_float(scientific: &str) -> String {
    let Some((mantissa, exponent)) = scientific.split_once('e') else { return scientific.replace("inf", "Infinity") };
    let (sign, digits) = (if mantissa.starts_with('-') { "-" } else { "" }, mantissa.replace(['-', '.'], ""));
    let with_point = |whole: usize| {
        let padded = format!("{digits:0<width$}", width = whole + 1);
        format!("{sign}{}.{}", &padded[..whole], &padded[whole..])
    };
    match exponent.parse::<i32>().unwrap_or(0) {
        exponent @ 0..7 => with_point(exponent as usize + 1),
        exponent @ -3..0 => format!("{sign}0.{}{digits}", "0".repeat((-exponent - 1) as usize)),
        exponent => format!("{}E{exponent}", with_point(1)),
    }
}

fn uuid(bytes: &[u8]) -> Option<String> {
    let text = std::str::from_utf8(bytes).ok()?;
    let has_groups = text.split('-').map(str::len).eq([8, 4, 4, 4, 12]);
    (has_groups && text.chars().all(|letter| letter == '-' || letter.is_ascii_hexdigit())).then(|| text.to_lowercase())
}

/// A byte as `Bytes.toString` prints it.
fn escaped(byte: u8) -> String {
    match byte {
        b' '..=b'~' if byte != b'\\' => char::from(byte).to_string(),
        _ => format!("\\x{byte:02X}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(kind: &str, bytes: &[u8], expected: Result<&str, &str>) {
        let deserializer = Deserializer::named(&format!("org.apache.kafka.common.serialization.{kind}Deserializer"));
        let shown = deserializer.expect(kind).show(bytes).map_err(|error| error.text().to_string());
        assert_eq!(shown.as_deref().map_err(String::as_str), expected, "{kind}");
    }

    #[test]
    fn bytes_are_printed_as_java_prints_them() {
        check("Short", &[0xff, 0xfe], Ok("-2"));
        check("Long", &42_i64.to_be_bytes(), Ok("42"));
        check("Long", b"null", Err("Size of data received by LongDeserializer is not 8"));
        check("Boolean", &[1], Ok("true"));
        check("Bytes", b"a\0\\\xff", Ok("a\\x00\\x5C\\xFF"));
        check("UUID", b"nope", Err("Error parsing data into UUID"));
        check("Float", &0.1_f32.to_be_bytes(), Ok("0.1"));
        let doubles = [(0.0, "0.0"), (-120.0, "-120.0"), (3.25, "3.25"), (0.002, "0.002"), (1e7, "1.0E7")];
        for (number, text) in doubles.into_iter().chain([(1.5e-5, "1.5E-5"), (f64::NEG_INFINITY, "-Infinity")]) {
            check("Double", &number.to_be_bytes(), Ok(text));
        }
    }
}
