//! Seeded random runs, the crash matrix, and the smallest inputs that once failed.

mod commands;
mod crash_matrix;
mod group_faults;
mod seeds;
