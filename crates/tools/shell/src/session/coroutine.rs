//! Runs the interpreter as a coroutine, which stops whenever it needs the cluster and says what it needs.
//!
//! The interpreter is `async` only so that the compiler keeps its place. There is no executor and no waker: whoever
//! drives a [`Coroutine`] answers each [`Request`] and resumes it, in the same call or many frames later.

use std::cell::{Cell, RefCell};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use engine::Time;
use kafka_tools::{Invocation, Printed};

use super::interpreter::Interpreter;
use super::{Awaited, Shell};

/// A boxed future. Recursive `async` functions need one.
pub(super) type Boxed<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;

/// What the interpreter waits for.
pub(super) enum Request {
    /// Nothing, but this is a good place to pause or to cancel.
    Yield,
    Sleep(Time),
    Tool(ToolRequest),
    /// More output of the tool that is running.
    Output,
}

pub(super) struct ToolRequest {
    pub invocation: Invocation,
    /// The tool may keep running until Ctrl+C: a user watches it, and no pipe waits for the end of its output.
    pub is_foreground: bool,
    /// Its input is what the user types from now on.
    pub reads_prompt: bool,
    /// It runs in a loop, which Ctrl+C has to leave as well.
    pub is_in_loop: bool,
}

#[derive(Default)]
pub(super) enum Reply {
    #[default]
    Continue,
    /// Output of a tool that is still running.
    Output(Printed),
    /// The last output of a tool, and its exit status.
    Exit(Printed),
    /// The rest of the text must not run.
    Cancel,
}

/// What the interpreter and its driver share.
#[derive(Default)]
pub(super) struct Link {
    /// A user can stop the text, so it may wait for as long as it likes.
    pub is_interactive: bool,
    /// Output that the driver has not taken yet, and in the end the exit status.
    pub printed: RefCell<Printed>,
    /// What the text would have waited for at a real terminal.
    pub awaited: Cell<Awaited>,
    /// How much of the text came before the running line.
    pub done_bytes: Cell<usize>,
    /// The shell on its way in or out. The driver has it between requests, so that others can use the files.
    shell: RefCell<Shell>,
    now: Cell<Time>,
    request: Cell<Option<Request>>,
    reply: Cell<Reply>,
}

impl Link {
    pub(super) fn now(&self) -> Time {
        self.now.get()
    }

    /// Hands the shell over, or takes it.
    pub(super) fn swap_shell(&self, shell: &mut Shell) {
        std::mem::swap(shell, &mut self.shell.borrow_mut());
    }

    pub(super) async fn request(&self, shell: &mut Shell, request: Request) -> Reply {
        self.swap_shell(shell);
        let mut request = Some(request);
        std::future::poll_fn(|_| match request.take() {
            None => Poll::Ready(()),
            request => {
                self.request.set(request);
                Poll::Pending
            }
        })
        .await;
        self.swap_shell(shell);
        self.reply.take()
    }
}

/// A text that is being run.
pub(super) struct Coroutine {
    pub link: Rc<Link>,
    future: Option<Boxed<'static, ()>>,
}

impl Coroutine {
    pub(super) fn new(text: &str, is_interactive: bool) -> Coroutine {
        let link = Rc::new(Link { is_interactive, ..Link::default() });
        let (own, text) = (Rc::clone(&link), text.to_string());
        Coroutine { link, future: Some(Box::pin(async move { Interpreter::new(&own, &text).run().await })) }
    }

    /// Answers the last request and runs up to the next one. `None` once the text has ended.
    pub(super) fn resume(&mut self, shell: &mut Shell, now: Time, reply: Reply) -> Option<Request> {
        let future = self.future.as_mut()?;
        self.link.now.set(now);
        self.link.reply.set(reply);
        self.link.swap_shell(shell);
        if future.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_ready() {
            self.future = None;
        }
        self.link.swap_shell(shell);
        self.link.request.take()
    }
}
