//! How far the rule for room may change a picture. See [`crate::layout::Stage::fit`].

/// What the size of the stage may change about a picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Leeway {
    /// The factor depends on the stage alone, so that all steps of a lesson share it.
    #[default]
    Fixed,
    /// The author has chosen the layers. The factor depends on how much there is to draw.
    Factor,
    /// Spare room may also add layers, and a slide may drop those that the author did not ask for.
    Layers { unasked: Vec<String> },
}
