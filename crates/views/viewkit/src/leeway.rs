//! What decides how much a picture is magnified. See [`crate::layout::Stage::fit`].

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Leeway {
    /// The factor depends on the stage alone, so that all steps of a lesson share it.
    #[default]
    Fixed,
    /// The factor also depends on how much there is to draw.
    Factor,
}
