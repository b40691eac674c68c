//! The storage view.
