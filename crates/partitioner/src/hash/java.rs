//! Java's `hashCode` of strings, byte arrays and boxed integers.
//!
//! The identity hash of `byte[]` is not covered, because it differs between JVM runs.

/// `String.hashCode`: 31 · h + UTF-16 unit.
///
/// ```
/// assert_eq!(partitioner::hash::java::string_hash_code("42"), 1662);
/// ```
#[inline]
pub fn string_hash_code(text: &str) -> i32 {
    let step = |hash: i32, unit: i32| hash.wrapping_mul(31).wrapping_add(unit);
    if !text.is_ascii() {
        return text.encode_utf16().map(i32::from).fold(0, step);
    }
    // Process four bytes at a time to shorten the dependency chain.
    let (fours, rest) = text.as_bytes().as_chunks::<4>();
    let hash = fours.iter().fold(0_i32, |hash, four| {
        let [a, b, c, d] = four.map(i32::from);
        hash.wrapping_mul(31 * 31 * 31 * 31).wrapping_add(((a * 31 + b) * 31 + c) * 31 + d)
    });
    rest.iter().map(|unit| i32::from(*unit)).fold(hash, step)
}

/// `Arrays.hashCode(byte[])`: starts at 1 and reads each byte as signed.
pub fn bytes_hash_code(bytes: &[u8]) -> i32 {
    bytes.iter().fold(1i32, |h, byte| h.wrapping_mul(31).wrapping_add(i32::from(*byte as i8)))
}

/// `Integer.hashCode`: the number itself.
pub fn integer_hash_code(value: i32) -> i32 {
    value
}

/// `Long.hashCode`: the two halves xored.
pub fn long_hash_code(value: i64) -> i32 {
    (value ^ ((value as u64) >> 32) as i64) as i32
}
