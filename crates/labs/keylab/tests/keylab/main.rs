//! Tests of the key lab, the tool that shows which partition each key goes to.

mod charsets;
mod comparison;
mod formats;
mod identify;
mod logs;
mod workbooks;
