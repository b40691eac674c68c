//! A pool of Web Workers that all failure searches share. The workers are terminated after a period without searches.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use js_sys::Reflect;
use ui::frame_loop::time_slice;
use ui::loading::task_worker::{self, Message, TaskWorker};

/// The maximum number of workers. Each worker needs its own copy of the module's memory.
const WORKERS_MAX: u8 = 6;
/// The number of tasks queued per worker, so that workers stay busy while the page draws.
const TASKS_PER_WORKER: usize = 4;
const IDLE_MS: u32 = 60_000;
/// How long a search waits for a message from the workers. A browser can terminate a worker without reporting it.
const SILENCE_MS: f64 = 10_000.0;

thread_local! {
    static POOL: RefCell<Pool> = RefCell::default();
}

/// A search that supplies tasks to the workers.
pub trait Client {
    fn next_task(&self) -> Option<String>;
    fn finish(&self, outcome: String);
}

#[derive(Default)]
struct Pool {
    is_started: bool,
    has_failed: bool,
    members: Vec<Member>,
    /// The active searches. The flag is true if the search should leave one core free for an animation.
    clients: Vec<(Rc<dyn Client>, bool)>,
    is_responsive: Option<Box<dyn Fn() -> bool>>,
    idle: Option<Timeout>,
}

struct Member {
    worker: TaskWorker,
    is_ready: bool,
    /// For each unfinished task of this worker, the search that it belongs to. The oldest task comes first.
    owed: VecDeque<Weak<dyn Client>>,
}

/// Keeps a search registered with the pool. After the lease is dropped, the search still receives the results of
/// running tasks.
pub struct Lease(Rc<dyn Client>);

impl Lease {
    pub fn new(client: Rc<dyn Client>, is_throttled: bool) -> Lease {
        POOL.with_borrow_mut(|pool| {
            drop(pool.idle.take());
            pool.clients.push((Rc::clone(&client), is_throttled));
            if !std::mem::replace(&mut pool.is_started, true) {
                wasm_bindgen_futures::spawn_local(start_workers());
            }
        });
        Lease(client)
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        POOL.with_borrow_mut(|pool| {
            pool.clients.retain(|(client, _)| !Rc::ptr_eq(client, &self.0));
            if pool.clients.is_empty() {
                pool.idle = Some(Timeout::new(IDLE_MS, || drop(POOL.take())));
            }
        });
    }
}

/// Sends tasks to the workers. Returns false if no worker is available. The caller must then do the work itself.
pub fn keep_busy() -> bool {
    POOL.with_borrow_mut(|pool| {
        pool.hand_out();
        pool.members.iter().any(|it| !it.owed.is_empty()) && pool.is_responsive.as_ref().is_some_and(|it| it())
    })
}

async fn start_workers() {
    for index in 0..worker_count() {
        let job = task_worker::Job { parts: &["tools", "failures"], function: "api_failures", method: Some("run") };
        let started =
            TaskWorker::start(job, move |message| POOL.with_borrow_mut(|it| it.receive(index, message))).await;
        POOL.with_borrow_mut(|pool| match started {
            Ok(worker) if !pool.has_failed => {
                pool.members.push(Member { worker, is_ready: false, owed: VecDeque::new() });
            }
            _ => pool.fail(),
        });
    }
}

fn worker_count() -> usize {
    let navigator = web_sys::window().and_then(|window| Reflect::get(&window, &"navigator".into()).ok());
    let cores = navigator.and_then(|it| Reflect::get(&it, &"hardwareConcurrency".into()).ok()?.as_f64());
    (1..=WORKERS_MAX).filter(|count| f64::from(*count) <= cores.unwrap_or(1.0)).count()
}

impl Pool {
    fn receive(&mut self, index: usize, message: Message) {
        let Some(member) = self.members.get_mut(index) else { return };
        match message {
            Message::Ready => member.is_ready = true,
            Message::Outcome(outcome) => {
                if let Some(client) = member.owed.pop_front().and_then(|client| client.upgrade()) {
                    client.finish(outcome);
                }
            }
            Message::Failed => self.fail(),
        }
        self.is_responsive = Some(Box::new(time_slice(SILENCE_MS)));
        self.hand_out();
    }

    fn fail(&mut self) {
        self.has_failed = true;
        self.members.clear();
    }

    /// Sends each waiting task to the least busy worker.
    fn hand_out(&mut self) {
        for (client, is_throttled) in &self.clients {
            let spared = usize::from(*is_throttled && self.members.len() > 1);
            loop {
                let members = self.members.iter_mut().skip(spared);
                let free = members.filter(|it| it.is_ready && it.owed.len() < TASKS_PER_WORKER);
                let Some(member) = free.min_by_key(|it| it.owed.len()) else { break };
                let Some(task) = client.next_task() else { break };
                member.worker.post(&task);
                member.owed.push_back(Rc::downgrade(client));
                self.is_responsive = Some(Box::new(time_slice(SILENCE_MS)));
            }
        }
    }
}
