//! The sender of a request whose response is deferred.

use std::rc::Rc;

use protocol::event::MessageView;
use protocol::ids::Target;

/// Where the response to a request goes.
#[derive(Clone, Debug)]
pub struct Requester {
    pub message: Rc<MessageView>,
    pub sender: Target,
}
