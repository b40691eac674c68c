//! End-to-end tests of transactions: requests, coordinators, markers and clients.

mod coordinator;
mod failover;
mod java;
mod logs;
mod offsets;
mod run;
