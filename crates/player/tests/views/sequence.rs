//! The sequence view.
