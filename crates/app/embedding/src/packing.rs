//! Packs text for an address, so that the address does not show a figure's answers.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;

const COMPRESSION_LEVEL: u8 = 9;
/// A short address can unpack to a huge text.
const TEXT_BYTES_MAX: usize = 2_000_000;

/// Returns Base64 for URLs of zlib data. The checksum of zlib shows when an address was cut off.
pub fn pack(text: &str) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec_zlib(text.as_bytes(), COMPRESSION_LEVEL))
}

/// Returns the text that [`pack`] has packed, or `None` if it is damaged or too long.
pub fn unpack(packed: &str) -> Option<String> {
    let compressed = BASE64_URL_SAFE_NO_PAD.decode(packed).ok()?;
    let bytes = miniz_oxide::inflate::decompress_to_vec_zlib_with_limit(&compressed, TEXT_BYTES_MAX).ok()?;
    String::from_utf8(bytes).ok()
}
