//! Checks that a share link is small enough to be opened again.

use course::link::{CONTENT_BYTES_MAX, VERSION, unpack};

/// The best compression that DEFLATE can achieve.
const COMPRESSION_RATIO_MAX: usize = 1_032;

/// Whether a newly created link can be opened. Only long links are unpacked to check this. They are not decoded,
/// because a lesson would then download the parsers.
pub fn can_reopen(link: &str) -> bool {
    link.len() <= CONTENT_BYTES_MAX / COMPRESSION_RATIO_MAX || unpack(link, VERSION as u8).is_ok()
}

#[cfg(test)]
mod tests {
    use course::link::{CONTENT_BYTES_MAX, LINK_CHARS_MAX, LinkScenario, Shared, encode};

    use super::can_reopen;

    #[test]
    fn a_short_link_can_have_too_much_content() {
        let link = |bytes| encode(&Shared::new(LinkScenario::Name("x".repeat(bytes))));
        assert!(can_reopen(&link(10)));
        let too_large = link(CONTENT_BYTES_MAX);
        assert!(too_large.len() < LINK_CHARS_MAX && !can_reopen(&too_large));
    }
}
