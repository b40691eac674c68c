//! The `keys` view: where each key goes, and which keys move. It needs the partitioner but no simulator.
