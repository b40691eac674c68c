//! Tests of lesson files and Markdown.

mod markdown;
mod own_secrets;
mod own_values;
