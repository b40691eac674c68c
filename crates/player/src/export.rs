//! A player's picture as a standalone SVG document.

use picture::{Size, Theme};
use scene::{FrameInput, LayoutOptions, PaceMode, Palette, StillOptions};

use crate::player::Player;

/// The newest records of each partition that the cluster view draws.
const RECORDS: usize = 200;
/// Events that its moving layer can look back on.
const RECENT_EVENTS: usize = 400;
/// It is laid out at least this wide, and scaled down for narrower documents.
const CLUSTER_WIDTH_MIN: f32 = 320.0;

impl Player {
    /// The present frame, exactly `size` large. The cluster view, which has a height of its own, is scaled down if it
    /// is higher, and keeps its own height if it is lower.
    pub fn svg(&mut self, size: Size, theme: Theme) -> String {
        match self.picture(size) {
            Some(picture) => picture::svg(&picture, theme),
            None => self.cluster_svg(size, theme),
        }
    }

    fn cluster_svg(&mut self, size: Size, theme: Theme) -> String {
        let (snapshot, now) = (self.snapshot(0, RECORDS), self.now());
        let timeline = self.timeline_mut(0);
        let events = timeline.recent(RECENT_EVENTS, &|_| true);
        let palette = Palette::of_run(timeline.scenario(), timeline.commands().iter().map(|timed| &*timed.command));
        let options = LayoutOptions::new((size.width - 2.0 * scene::svg::MARGIN).max(CLUSTER_WIDTH_MIN));
        let stage = scene::layout(&snapshot, &LayoutOptions { chip_width: palette.widest_chip(), ..options });
        let still = scene::still(&stage, &snapshot, &StillOptions::new(&palette));
        let (pace, mode) = (self.timeline(0).observer(), PaceMode::Elastic);
        let (snapshot, events, palette, display) = (&snapshot, &events[..], &palette, self.display(0));
        let input = FrameInput { snapshot, events, pace, mode, display, now, palette, reduced_motion: false };
        let colors = if theme == Theme::Dark { scene::Theme::dark() } else { scene::Theme::light() };
        scene::svg_within(&[&still, &scene::frame(&stage, &input)], &colors, (size.width, size.height))
    }
}
