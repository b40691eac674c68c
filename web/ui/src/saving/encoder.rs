//! Writes bitmaps as a looping GIF. Each frame holds only the pixels that have changed.

use gif::{DisposalMethod, Frame, Repeat};

use crate::saving::palette::{self, TRANSPARENT};

/// Above this many bytes per second and pixel of width, frames are left out. It is 1.6 MB for 10 s at 800 pixels.
const RATE_MAX: u64 = 200;
/// The first frames may use the bytes of this time in advance.
const ADVANCE_MS: u64 = 1_000;
/// A frame that stays this long is never left out.
const REST_MS: u32 = 1_000;

/// Rows of RGBA pixels.
#[derive(Default)]
pub struct Bitmap {
    pub width: u16,
    pub height: u16,
    pub data: Vec<u8>,
}

#[derive(Default)]
pub struct Encoder {
    shown: Bitmap,
    /// Compressed already.
    frames: Vec<Frame<'static>>,
    bytes: u64,
    millis: u64,
}

impl Encoder {
    /// Shows a bitmap for a time. All must have the same size.
    pub fn add(&mut self, bitmap: Bitmap, millis: u32) -> Result<(), &'static str> {
        let Bitmap { width, height, ref data } = bitmap;
        let is_resized = !self.frames.is_empty() && (width, height) != (self.shown.width, self.shown.height);
        if is_resized || data.is_empty() || data.len() as u64 != 4 * u64::from(width) * u64::from(height) {
            return Err("Every frame must have the same width and height, and four bytes for each pixel.");
        }
        let has_room = self.bytes <= (self.millis + ADVANCE_MS) * RATE_MAX * u64::from(width) / 1_000;
        if (has_room || millis >= REST_MS)
            && let Some(frame) = self.changes(&bitmap)
        {
            self.bytes += (frame.buffer.len() + frame.palette.as_ref().map_or(0, Vec::len)) as u64;
            self.frames.push(frame);
            self.shown = bitmap;
        }
        if let Some(last) = self.frames.last_mut() {
            last.delay = last.delay.saturating_add((millis / 10) as u16);
        }
        self.millis += u64::from(millis);
        Ok(())
    }

    /// The rows from the first to the last that differs from what is shown.
    fn changes(&self, bitmap: &Bitmap) -> Option<Frame<'static>> {
        let (new, old) = (bitmap.data.as_chunks::<4>().0, self.shown.data.as_chunks::<4>().0);
        let (width, differs) = (usize::from(bitmap.width), |at: &usize| old.get(*at) != Some(&new[*at]));
        let (top, bottom) = ((0..new.len()).find(differs)? / width, (0..new.len()).rfind(differs)? / width + 1);
        let pixels = (top * width..bottom * width).map(|at| differs(&at).then(|| [new[at][0], new[at][1], new[at][2]]));
        let (colors, indexes) = palette::index(&Vec::from_iter(pixels));
        let mut frame = Frame {
            top: top as u16,
            width: bitmap.width,
            height: (bottom - top) as u16,
            dispose: DisposalMethod::Keep,
            transparent: Some(TRANSPARENT),
            palette: Some(colors),
            buffer: indexes.into(),
            ..Frame::default()
        };
        frame.make_lzw_pre_encoded();
        Some(frame)
    }

    pub fn finish(self) -> Result<Vec<u8>, &'static str> {
        let write = || {
            let mut file = gif::Encoder::new(Vec::new(), self.shown.width, self.shown.height, &[])?;
            file.set_repeat(Repeat::Infinite)?;
            self.frames.iter().try_for_each(|frame| file.write_lzw_pre_encoded_frame(frame))?;
            file.into_inner()
        };
        write().map_err(|_| "The GIF is too large.")
    }
}
