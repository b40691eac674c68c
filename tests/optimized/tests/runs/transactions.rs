//! End-to-end tests of transactions: requests, coordinators, markers and clients.

mod coordinator;
mod failover;
mod java;
mod libraries;
mod logs;
mod offsets;
mod run;
