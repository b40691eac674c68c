//! The buffer view.
