//! Each harm in a run that has it and a near twin that does not, and a naive recount of the fuzzer's runs.

mod facts;
mod fuzzed;
mod groups;
mod logs;
mod pipelines;
mod recount;
mod run;
