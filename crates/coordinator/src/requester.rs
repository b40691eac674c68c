//! The sender of a request that a coordinator answers later.

use std::rc::Rc;

use protocol::event::MessageView;
use protocol::ids::Target;

/// Where the response to a request goes.
#[derive(Clone, Debug)]
pub struct Requester {
    pub message: Rc<MessageView>,
    pub sender: Target,
}
