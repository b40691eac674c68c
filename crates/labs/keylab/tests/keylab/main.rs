//! Tests of the key lab.

mod comparison;
mod formats;
mod identify;
mod logs;
mod workbooks;
