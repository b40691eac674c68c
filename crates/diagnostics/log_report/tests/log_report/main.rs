//! Tests the pictures and simulations of recorded incidents, and of synthetic incidents with extreme sizes.

mod incidents;
mod pictures;
mod recreations;
