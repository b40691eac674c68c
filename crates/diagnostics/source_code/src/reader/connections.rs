//! Detects code that reads or writes records through kafka-go's `Conn`. Most code uses `Conn` only to create topics.

use super::file::File;
use super::sites::Found;
use super::usage::Handles;
use crate::reading::{Role, UnreadableCode};

const DIALS: [&str; 2] = ["DialLeader", "DialPartition"];
const TRANSFERS: [(Role, &[&str]); 2] = [
    (Role::Producer, &["WriteMessages", "WriteCompressedMessages", "WriteCompressedMessagesAt"]),
    (Role::Consumer, &["ReadMessage", "ReadBatch", "ReadBatchWith"]),
];

pub(super) fn check(file: &File, found: &mut Found) {
    let graph = &file.graph;
    if !graph.calls().any(|(_, call)| DIALS.contains(&&*call.name)) {
        return;
    }
    for (role, methods) in TRANSFERS {
        let clients = Handles::of(graph, &found.nodes_of(role));
        let transfer = graph.calls().find(|(_, call)| methods.contains(&&*call.name) && !clients.receive(graph, call));
        if let Some((id, _)) = transfer.filter(|_| found.doubts.iter().all(|doubt| doubt.role.is_some())) {
            let reason = "it uses kafka-go's Conn, which is not modelled";
            found.doubts.push(UnreadableCode::new(graph[id].moment.line, Some(role), reason));
        }
    }
}
