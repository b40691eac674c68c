//! Tests of `explain`, on recorded incidents and on short cases.

mod cases;
mod corpus;
mod partial;
mod rearranged;
mod whole;
