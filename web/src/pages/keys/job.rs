//! The lab's jobs: parse, partition, sort and export. Each runs in time slices and stops when another starts.
//!
//! A job feeds `keylab` and stores the result in the lab.

use std::cell::Cell;

use js_sys::{Array, Promise, Uint8Array};
use keylab::{Export, ExportOptions, InputError, InvalidLine, Order, Parsed, Parser, Plan, Progress, Settings};
use slices::Slices;
use ui::controls::save_blob;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::lab::{Lab, Outcome, Phase, Rows, Shared, Source, Step, View};

/// The length of a time slice. Input stays responsive, and shorter slices lose a tenth of the time to yielding.
const SLICE_MS: f64 = 32.0;
/// The slice length in a hidden tab, which browsers wake only once a second.
const HIDDEN_SLICE_MS: f64 = 400.0;
/// How often progress is shown.
const PROGRESS_INTERVAL_MS: f64 = 200.0;
/// The debounce delay between typing and parsing.
pub const TYPING_MS: i32 = 200;
/// The size of one file read.
const BLOCK_BYTES: f64 = 4.0 * 1_048_576.0;
/// Bytes parsed between clock checks.
const PIECE_BYTES: usize = 8 << 10;
/// Keys written between clock checks.
const PIECE_KEYS: usize = 256;

/// A newer job has started, so this one must end without changing anything.
struct Superseded;

/// Why an input gives no result.
#[derive(Clone, PartialEq)]
pub enum Refusal {
    NeedsEncoding(InvalidLine),
    /// A message to show.
    Invalid(String),
}

impl From<InputError> for Refusal {
    fn from(error: InputError) -> Self {
        match error {
            InputError::NotUtf8(line) => Refusal::NeedsEncoding(line),
            other => Refusal::Invalid(other.sentence()),
        }
    }
}

/// A running job and its current time slice.
struct Job {
    lab: Lab,
    number: u32,
    clock: Option<web_sys::Performance>,
    slice_ends: f64,
    reported_ms: f64,
}

impl Job {
    fn begin(lab: &Lab, step: Step) -> Self {
        let clock = web_sys::window().and_then(|window| window.performance());
        let now = clock.as_ref().map_or(0.0, web_sys::Performance::now);
        Self { lab: lab.clone(), number: lab.start_job(step), clock, slice_ends: now + slice_ms(), reported_ms: now }
    }

    fn now(&self) -> f64 {
        self.clock.as_ref().map_or(0.0, web_sys::Performance::now)
    }

    /// Yields to the browser if this slice is used up.
    async fn yield_if_due(&mut self, step: Step, progress: Progress) -> Result<(), Superseded> {
        let now = self.now();
        if now < self.slice_ends {
            return Ok(());
        }
        if now - self.reported_ms >= PROGRESS_INTERVAL_MS {
            self.reported_ms = now;
            self.lab.edit(|view| view.phase = Phase::Working(step, progress));
        }
        next_task().await;
        self.slice_ends = self.now() + slice_ms();
        self.check()
    }

    /// Runs work that reports to `progress`, and yields to the browser between its slices.
    async fn run<T>(
        &mut self,
        step: Step,
        progress: &Cell<Progress>,
        work: impl Future<Output = T>,
    ) -> Result<T, Superseded> {
        let mut slices = Slices::new(work);
        loop {
            if let Some(result) = slices.work(&|| self.now() < self.slice_ends) {
                return Ok(result);
            }
            self.yield_if_due(step, progress.get()).await?;
        }
    }

    /// Awaits a promise without counting the wait as work.
    async fn wait(&mut self, promise: Promise) -> Result<Result<JsValue, JsValue>, Superseded> {
        let result = JsFuture::from(promise).await;
        self.slice_ends = self.now() + slice_ms();
        self.check().map(|()| result)
    }

    fn check(&self) -> Result<(), Superseded> {
        if self.lab.is_current(self.number) { Ok(()) } else { Err(Superseded) }
    }
}

/// Reads the input, places its keys, and shows them.
pub fn read(lab: Lab, source: Source, input: u32) {
    let mut job = Job::begin(&lab, Step::Reading);
    let settings = lab.view().settings;
    spawn_local(async move {
        if matches!(source, Source::Typed(_)) {
            sleep(TYPING_MS).await;
            if job.check().is_err() {
                return;
            }
        }
        match parse(&mut job, &settings, &source).await {
            Ok(Ok(parsed)) => {
                // Settings may change while a file is read, so use the plan that is current at the end.
                let settings = lab.view().settings;
                let _superseded = analyse(&lab, &mut job, Shared::new(parsed), &settings, input).await;
            }
            Ok(Err(Refusal::NeedsEncoding(line))) => lab.ask_for_encoding(line),
            Ok(Err(Refusal::Invalid(sentence))) => lab.fail(sentence),
            Err(Superseded) => {}
        }
    });
}

/// Places the keys that were read already.
pub fn place(lab: Lab, outcome: Shared<Outcome>) {
    let mut job = Job::begin(&lab, Step::Placing);
    spawn_local(async move {
        let mut settings = (*lab.view().settings).clone();
        settings.parse = outcome.parse.clone();
        let _superseded = analyse(&lab, &mut job, outcome.parsed.clone(), &settings, outcome.input).await;
    });
}

/// Filters and sorts the table.
pub fn select(lab: Lab, outcome: Shared<Outcome>) {
    let mut job = Job::begin(&lab, Step::Sorting);
    spawn_local(async move {
        if let Ok(rows) = sort(&mut job, &outcome).await {
            lab.end_job(|view| view.rows = Some(Shared::new(rows)));
        }
    });
}

/// Writes the rows of the table into a file that the browser saves.
pub fn export(lab: Lab, outcome: Shared<Outcome>, rows: Shared<Rows>, guard_formulas: bool) {
    let mut job = Job::begin(&lab, Step::Writing);
    spawn_local(async move {
        if let Ok(parts) = write(&mut job, &outcome, &rows, guard_formulas).await {
            save_blob("keys.csv", "text/csv", &parts);
            lab.end_job(|_| {});
        }
    });
}

async fn parse(job: &mut Job, settings: &Settings, source: &Source) -> Result<Result<Parsed, Refusal>, Superseded> {
    let mut parser = Parser::new(settings.parse.clone()).in_charset(source.charset());
    let fed = match source {
        Source::Typed(text) => feed(job, &mut parser, text.as_bytes(), text.len() as u64).await?,
        Source::Pasted(text) => feed(job, &mut parser, text.as_bytes(), text.len() as u64).await?,
        Source::File(file, _) => feed_file(job, &mut parser, file).await?,
    };
    if let Err(refusal) = fed {
        return Ok(Err(refusal));
    }
    loop {
        match parser.advance() {
            Ok(Some(progress)) => job.yield_if_due(Step::Reading, progress).await?,
            Ok(None) => return Ok(parser.finish().map_err(Refusal::from)),
            Err(error) => return Ok(Err(error.into())),
        }
    }
}

async fn feed_file(
    job: &mut Job,
    parser: &mut Parser,
    file: &web_sys::File,
) -> Result<Result<(), Refusal>, Superseded> {
    let size = file.size();
    let mut from = 0.0;
    while from < size {
        let until = size.min(from + BLOCK_BYTES);
        let Ok(block) = file.slice_with_f64_and_f64(from, until) else { return Ok(Err(unreadable())) };
        let Ok(buffer) = job.wait(block.array_buffer()).await? else { return Ok(Err(unreadable())) };
        let bytes = Uint8Array::new(&buffer).to_vec();
        if let Err(refusal) = feed(job, parser, &bytes, size as u64).await? {
            return Ok(Err(refusal));
        }
        from = until;
    }
    Ok(Ok(()))
}

pub fn unreadable() -> Refusal {
    Refusal::Invalid("The file could not be read. It may have been moved or changed, so open it again.".to_owned())
}

async fn feed(job: &mut Job, parser: &mut Parser, bytes: &[u8], total: u64) -> Result<Result<(), Refusal>, Superseded> {
    for piece in bytes.chunks(PIECE_BYTES) {
        if let Err(error) = parser.feed(piece) {
            return Ok(Err(error.into()));
        }
        let progress = Progress { done: parser.bytes_read(), total };
        job.yield_if_due(Step::Reading, progress).await?;
    }
    Ok(Ok(()))
}

async fn analyse(
    lab: &Lab,
    job: &mut Job,
    parsed: Shared<Parsed>,
    settings: &Settings,
    input: u32,
) -> Result<(), Superseded> {
    let plan = match Plan::new(&settings.clients, &settings.counts) {
        Ok(plan) => plan,
        Err(error) => {
            lab.fail(error.to_string());
            return Ok(());
        }
    };
    let progress = Cell::default();
    let report = job.run(Step::Placing, &progress, keylab::analyze(&parsed.keys, plan, &progress)).await?;
    let outcome = Shared::new(Outcome { parsed, parse: settings.parse.clone(), input, report });
    forget_old_places(lab, &outcome);
    let rows = sort(job, &outcome).await?;
    lab.end_job(|view| (view.outcome, view.rows) = (Some(outcome), Some(Shared::new(rows))));
    Ok(())
}

/// The table keeps its filter and order, except where they name a client and count of a plan that is gone.
fn forget_old_places(lab: &Lab, outcome: &Outcome) {
    let view = lab.view();
    if view.outcome.is_some_and(|before| before.report.plan() == outcome.report.plan()) {
        return;
    }
    lab.edit(|view| {
        view.filter.partition = None;
        if matches!(view.order, Order::Partition(_)) {
            view.order = Order::Input;
        }
    });
}

async fn sort(job: &mut Job, outcome: &Outcome) -> Result<Rows, Superseded> {
    loop {
        let View { filter, order, .. } = job.lab.view();
        let progress = Cell::default();
        let selection = keylab::select(&outcome.parsed.keys, &outcome.report, &filter, order, &progress);
        let rows = job.run(Step::Sorting, &progress, selection).await?;
        // The user may have changed the filter or order in the meantime.
        let view = job.lab.view();
        if view.filter == filter && view.order == order {
            return Ok(rows);
        }
    }
}

async fn write(job: &mut Job, outcome: &Outcome, rows: &[u32], guard_formulas: bool) -> Result<Array, Superseded> {
    const PART_BYTES: usize = 1 << 20;
    let export = Export::new(ExportOptions { encoding: outcome.parse.encoding, guard_formulas });
    let parts = Array::new();
    let mut bytes = Vec::with_capacity(PART_BYTES + (64 << 10));
    export.header(&outcome.report, &mut bytes);
    for (piece, positions) in rows.chunks(PIECE_KEYS).enumerate() {
        for position in positions {
            export.row(&outcome.parsed.keys, &outcome.report, *position as usize, &mut bytes);
        }
        if bytes.len() >= PART_BYTES {
            parts.push(&part(&bytes));
            bytes.clear();
        }
        let done = (piece * PIECE_KEYS + positions.len()) as u64;
        job.yield_if_due(Step::Writing, Progress { done, total: rows.len() as u64 }).await?;
    }
    parts.push(&part(&bytes));
    Ok(parts)
}

/// Hands one chunk to the browser right away. Passing a whole large file at the end would block the page.
fn part(bytes: &[u8]) -> JsValue {
    let bytes = Uint8Array::from(bytes);
    match web_sys::Blob::new_with_u8_array_sequence(&Array::of1(&bytes)) {
        Ok(blob) => blob.into(),
        Err(_) => bytes.into(),
    }
}

pub fn slice_ms() -> f64 {
    let hidden = web_sys::window().and_then(|window| window.document()).is_some_and(|document| document.hidden());
    if hidden { HIDDEN_SLICE_MS } else { SLICE_MS }
}

#[wasm_bindgen]
extern "C" {
    type MessageChannel;
    type MessagePort;

    #[wasm_bindgen(constructor)]
    fn new() -> MessageChannel;
    #[wasm_bindgen(method, getter)]
    fn port1(this: &MessageChannel) -> MessagePort;
    #[wasm_bindgen(method, getter)]
    fn port2(this: &MessageChannel) -> MessagePort;
    #[wasm_bindgen(method, setter)]
    fn set_onmessage(this: &MessagePort, handler: &js_sys::Function);
    #[wasm_bindgen(method, js_name = postMessage)]
    fn post_message(this: &MessagePort, message: JsValue);
    #[wasm_bindgen(method)]
    fn close(this: &MessagePort);
}

/// Yields to the browser. A timer would do that too, but nested timers wait at least 4 ms each.
pub async fn next_task() {
    let channel = MessageChannel::new();
    let received = Promise::new(&mut |resolve, _| channel.port1().set_onmessage(&resolve));
    channel.port2().post_message(JsValue::NULL);
    // Nothing rejects this promise.
    let _ = JsFuture::from(received).await;
    channel.port1().close();
}

/// Waits at least that many milliseconds.
pub async fn sleep(milliseconds: i32) {
    let promise = Promise::new(&mut |resolve, _| {
        if let Some(window) = web_sys::window() {
            // This fails only in a document that is being closed.
            let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(resolve.unchecked_ref(), milliseconds);
        }
    });
    let _ = JsFuture::from(promise).await;
}
