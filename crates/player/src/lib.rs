//! Plays runs.
