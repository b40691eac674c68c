//! A view's headline: the sentence above the picture that says what happened to the data. It is green, amber, red or
//! neutral.

mod claim;
mod explained;
pub mod harm;
mod receipt;
mod refusal;

use std::rc::Rc;

use audit::Harm;
use claim::Outage;
pub use claim::{Claim, Context, SharedClaim};
use engine::client::libraries::is_partitioner_only;
use engine::snapshot::ClientProcess;
use explain::{Kind, as_sentence};
use messages::{Language, tr};
pub use picture::Severity;
use picture::{Area, Icon, Item, Part, Picture, Point, Shape, Statement, Tone};

use crate::{Find, Font, Run, Subject, font_size};

/// A headline and its detail line. Each is a list of alternative texts, longest first. The first that fits is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The headline in machine-readable form.
    pub claim: Option<Statement>,
    /// Other statements in the detail line, in machine-readable form.
    pub mentions: Vec<Statement>,
    pub severity: Severity,
    /// The headline texts, without a final period. The last text should have at most 30 characters, to fit on a phone.
    pub headline: Vec<String>,
    /// A sentence that explains the cause or suggests what to try.
    pub detail: Vec<String>,
    /// The delivery problems, such as lost or duplicated records, that the text already mentions.
    pub harms: Vec<Harm>,
    /// Those of `harms` that only the detail line mentions.
    pub detail_harms: Vec<Harm>,
    /// Whether the problem is permanent. A temporary warning has a clock icon.
    pub is_lasting: bool,
    /// Whether the headline says that no produced record was lost.
    pub vouches_for_delivery: bool,
    /// The name and label of each client that the headline assumes to be running.
    pub clients: Vec<(String, String)>,
    /// The explanation that the headline gives. `None` for a claim that only the view can make.
    pub kind: Option<Kind>,
    /// See [`Outcome::despite`].
    pub passes_over: Vec<Kind>,
    /// See [`Outcome::fallback`].
    pub is_fallback: bool,
    /// The view's own confirmation of the latest command. It is the detail line under an explanation's headline too.
    pub receipt: Option<String>,
    /// Whether the detail line gives Kafka's error for the user's latest action.
    pub has_refusal: bool,
    /// The explanations that the headline puts in the view's own words.
    pub tells: &'static [Kind],
    /// Whether the headline answers what the author or the user has asked, so that only a harm replaces it.
    pub is_pinned: bool,
    /// See [`Outcome::unworded`].
    pub is_unworded: bool,
    /// The comparison with another run that is to lead, or that does lead. Once it leads, this holds the wordings for a
    /// picture without a detail line.
    pub comparison: Option<Box<Outcome>>,
    /// The same outcome in English, if this one is translated. See [`Outcome::translated`].
    pub english: Option<Box<Outcome>>,
}

impl Outcome {
    pub fn new(severity: Severity, headline: impl Into<String>) -> Outcome {
        Outcome {
            claim: None,
            mentions: Vec::new(),
            severity,
            headline: vec![headline.into()],
            detail: Vec::new(),
            harms: Vec::new(),
            detail_harms: Vec::new(),
            is_lasting: false,
            vouches_for_delivery: false,
            clients: Vec::new(),
            kind: None,
            passes_over: Vec::new(),
            is_fallback: false,
            receipt: None,
            has_refusal: false,
            tells: &[],
            is_pinned: false,
            is_unworded: false,
            comparison: None,
            english: None,
        }
    }

    /// Chooses the outcome of a translated view. Goals read the claim and the headline in English, so in another
    /// language `choose` is called once more, in English. It must not use text that was translated beforehand.
    pub fn translated(choose: &dyn Fn() -> Outcome) -> Outcome {
        let is_translated = !Language::current().is_english();
        let english = is_translated.then(|| Box::new(Language::ENGLISH.within(choose)));
        Outcome { english, ..choose() }
    }

    /// Creates a headline that only describes the state.
    pub fn neutral(headline: impl Into<String>) -> Outcome {
        Outcome::new(Severity::Neutral, headline)
    }

    /// Creates a green headline, which says that everything is working.
    pub fn good(headline: impl Into<String>) -> Outcome {
        Outcome::new(Severity::Good, headline)
    }

    /// Creates a green headline that says no record was lost. A caveat is added if a producer's library is only partly
    /// simulated.
    pub fn delivered(headline: impl Into<String>) -> Outcome {
        Outcome { vouches_for_delivery: true, ..Outcome::good(headline) }
    }

    pub fn warning(headline: impl Into<String>) -> Outcome {
        Outcome::new(Severity::Warning, headline)
    }

    pub fn bad(headline: impl Into<String>) -> Outcome {
        Outcome::new(Severity::Bad, headline)
    }

    /// Creates a headline for a problem such as lost records. The text must include the number of affected records.
    pub fn harm(harm: Harm, headline: impl Into<String>) -> Outcome {
        Outcome { harms: vec![harm], ..Outcome::new(harm::severity(harm), headline) }
    }

    /// Adds a shorter wording of the headline.
    #[must_use]
    pub fn or(mut self, headline: impl Into<String>) -> Outcome {
        self.headline.push(headline.into());
        self
    }

    /// Adds a text for the detail line below the headline. Call this again to add shorter alternatives.
    #[must_use]
    pub fn because(mut self, detail: impl Into<String>) -> Outcome {
        self.detail.push(detail.into());
        self
    }

    /// Replaces the detail line. [`Outcome::audited`] appends the delivery problems that only the old line mentioned.
    pub fn replace_detail(&mut self, wordings: Vec<String>) {
        let unmentioned = std::mem::take(&mut self.detail_harms);
        self.harms.retain(|harm| !unmentioned.contains(harm));
        self.detail = wordings;
    }

    /// Declares the clients that the headline assumes to be running. If one of them is down, [`Outcome::audited`]
    /// replaces the headline with a warning.
    #[must_use]
    pub fn relying_on<'a>(mut self, subject: &Subject, names: impl IntoIterator<Item = &'a str>) -> Outcome {
        self.clients.extend(names.into_iter().map(|name| (name.to_owned(), subject.label(name).to_owned())));
        self
    }

    /// Appends a caveat to the detail line. If there is not enough space for both, only the caveat is shown.
    #[must_use]
    pub fn with_caveat(self, caveat: &str, brief: &str) -> Outcome {
        let mut details: Vec<String> = self.detail.iter().map(|detail| messages::sentences(&detail, &caveat)).collect();
        details.extend([caveat, brief].map(str::to_owned));
        Outcome { detail: details, ..self }
    }

    /// Extends or replaces the headline if it does not mention a stopped client, a delivery problem or a rejected
    /// action. This ensures that no view hides a problem in the simulation.
    #[must_use]
    pub fn audited(self, run: &Run<'_>) -> Outcome {
        self.audited_by_age(run, &|_| false)
    }

    /// Like [`Outcome::audited`], but a problem for which `is_old` returns true does not replace the headline's text.
    /// Such a problem sets the headline's color and is mentioned in the detail line.
    pub(crate) fn audited_by_age(mut self, run: &Run<'_>, is_old: &dyn Fn(Harm) -> bool) -> Outcome {
        if self.severity.is_fine() {
            self = self
                .clients
                .iter()
                .find_map(|(name, label)| client_down(run, name, label))
                .or_else(|| lagging_leader(run))
                .unwrap_or(self);
        }
        self.mention_refusal(run);
        for harm in Harm::ALL {
            if !self.harms.contains(&harm)
                && let Some(mut found) = harm::outcome(run.audit, harm)
            {
                if is_old(harm) && found.severity > self.severity {
                    self.severity = found.severity;
                    // Translators: The value is a whole headline, such as "2 records were processed again".
                    found.headline.insert(0, tr!("Earlier, {headline}", headline = found.headline[0]));
                }
                self = if found.severity > self.severity { found.and(self) } else { self.and(found) };
            }
        }
        self.with_library_caveat(run)
    }

    /// Puts Kafka's error for the user's latest action in the detail line.
    fn mention_refusal(&mut self, run: &Run<'_>) {
        if let Some(error) = &run.refusal() {
            let wordings = [&error.to_string(), crate::sample::error_name(error)];
            self.replace_detail(wordings.map(|error| tr!("Refused with {error}")).into());
            self.has_refusal = true;
        }
    }

    /// Adds a note that the result is uncertain if it depends on a client library that is not fully simulated. For such
    /// a library, only the partitioner is simulated.
    fn with_library_caveat(self, run: &Run<'_>) -> Outcome {
        let is_concerned =
            |name: &str| self.vouches_for_delivery || run.audit.lost_by(name) > 0 || run.audit.has_duplicated(name);
        let mut uncertain = run.snapshot.producers.iter().filter(|producer| is_partitioner_only(&producer.client));
        let Some(producer) = uncertain.find(|producer| is_concerned(&producer.name)) else { return self };
        let library = &producer.client;
        let warning = tr!("This result is uncertain because only the partitioner of {library} is simulated.");
        self.with_caveat(&warning, tr!("This result is uncertain for this library."))
    }

    /// Appends a less important headline to the detail line.
    #[must_use]
    pub fn and(mut self, other: Outcome) -> Outcome {
        let whole = messages::sentences(&self.detail.first().map_or("", String::as_str), &other.sentence());
        let mut details = vec![whole.trim_start().to_owned()];
        for detail in &self.detail {
            details.extend(other.headline.iter().map(|headline| messages::sentences(&detail, &as_sentence(headline))));
        }
        // If only one text fits, show the delivery problem instead of the explanation.
        let mentions = other.headline.iter().map(|headline| as_sentence(headline)).collect();
        details.extend(if other.harms.is_empty() { [self.detail, mentions] } else { [mentions, self.detail] }.concat());
        self.detail_harms.extend(other.harms.iter().filter(|harm| !self.harms.contains(harm)));
        self.harms.extend(other.harms);
        self.mentions.extend(other.claim.into_iter().chain(other.mentions));
        Outcome { detail: details, ..self }
    }

    /// Adds a `broker-down` statement for each broker that the detail line reports as down.
    #[must_use]
    pub fn with_brokers_down(mut self, ids: impl IntoIterator<Item = u32>) -> Outcome {
        let claim = |id: u32| Statement { id: "broker-down".into(), values: vec![("broker".into(), id.to_string())] };
        self.mentions.extend(ids.into_iter().map(claim));
        self
    }

    /// Returns the longest headline text, followed by the longest detail text.
    pub fn sentence(&self) -> String {
        let detail = self.detail.first().map_or("", String::as_str);
        messages::sentences(&as_sentence(&self.headline[0]), &detail).trim_end().to_owned()
    }

    /// Draws the icon and the headline in one area, and the detail in another.
    pub fn item(&self, id: &str, line: Area, detail: Option<Area>) -> Item {
        let tone = self.severity.tone();
        let at = line.at(0.0, 0.5);
        let (size, detail_size) = if line.width >= 420.0 {
            (font_size::HEADLINE, font_size::BODY)
        } else {
            (font_size::LARGE, font_size::SMALL)
        };
        let mut icon = self.severity.icon(at, self.harms.is_empty() && !self.is_lasting);
        if self.comparison.is_some() {
            let center = at.offset(10.0, 0.0);
            icon = [Part::circle(center, 8.5), Part::icon(Icon::Swap, center, 19.0, Tone::Ink)];
        }

        // A comparison must say that it is of another run, and is set smaller before it is shortened.
        let room = line.width - Severity::INDENT;
        let comparison = self.comparison.as_deref();
        let wordings = comparison.filter(|_| detail.is_none()).map_or(&self.headline, |alone| &alone.headline);
        let is_tight = comparison.is_some() && Font::bold(size).width(&wordings[0]) > room;
        let size = if is_tight { size.min(font_size::HEADING) } else { size };
        let headline = Font::bold(size).choose(wordings, room);
        let detail_area = if self.detail.is_empty() { None } else { detail };
        let detail = detail_area.and_then(|area| {
            let indent = if area.width >= 400.0 { Severity::INDENT } else { 0.0 };
            let font = Font::sans(detail_size);
            let start = area.at(0.0, 0.5).offset(indent, 0.0);
            let room = area.width - indent;
            // A cause that is cut cannot be understood, and "Why?" has it in full. A problem is shown in any case.
            let is_only_cause = self.kind.is_some() && self.detail_harms.is_empty() && !self.has_refusal;
            let line = if is_only_cause {
                font.whole(start, &self.detail, room)?
            } else {
                font.fit(start, &self.detail, room)
            };
            Some(line.dim())
        });
        let headline = Font::bold(size).text(at.offset(Severity::INDENT, 0.0), headline).tone(tone);
        let line = Item { claims: self.claim.iter().chain(&self.mentions).cloned().collect(), ..Item::new(id) };
        line.with_all(icon).with(headline).with_all(detail).named("outcome", tone).label(self.sentence())
    }
}

/// Returns a warning if a broker with missing records has been elected leader but has not taken over yet.
fn lagging_leader(run: &Run<'_>) -> Option<Outcome> {
    let topics = run.snapshot.user_topics();
    let elected =
        topics.flat_map(|topic| &topic.partitions).filter(|state| state.leader_epoch > 0).find_map(|state| {
            let own = state.logs.iter().find(|log| Some(log.broker) == state.leader && !log.is_leader)?;
            state.logs.iter().any(|other| other.log_end_offset > own.log_end_offset).then_some(own.broker)
        })?;
    Some(SharedClaim::LeaderChanging { broker: elected }.outcome())
}

/// Returns a warning if the client has crashed, is frozen or has failed.
fn client_down(run: &Run<'_>, name: &str, label: &str) -> Option<Outcome> {
    let (is_producer, process, has_failed) = match run.snapshot.consumer(name) {
        Some(consumer) => (false, consumer.process, consumer.error.is_some()),
        None => (true, run.snapshot.producers.iter().rfind(|it| &*it.name == name)?.process, false),
    };
    let cause = match process {
        ClientProcess::Crashed => Outage::Crashed,
        ClientProcess::Frozen => Outage::Frozen,
        ClientProcess::Running if has_failed => Outage::Failed,
        ClientProcess::Running => return None,
    };
    Some(SharedClaim::ClientDown { client: label, is_producer, cause }.outcome())
}

/// Changes a green headline to the neutral color. Its text and reported values stay the same.
pub fn withhold_approval(picture: &mut Picture) {
    let is_green = |item: &&mut Rc<Item>| item.id == "outcome" && item.tone_as("outcome") == Some(Tone::Good);
    let Some(line) = picture.items.iter_mut().find(is_green).map(Rc::make_mut) else { return };
    let tone = Severity::Neutral.tone();
    let icon = |center: Point| Severity::Neutral.icon(center.offset(-10.0, 0.0), false);
    for part in &mut line.parts {
        match &mut part.shape {
            Shape::Circle(center, _) => [*part, _] = icon(*center),
            Shape::Icon(_, center, _) => [_, *part] = icon(*center),
            Shape::Text(words) => {
                words.spans.iter_mut().filter(|span| span.color.0 == Tone::Good).for_each(|span| span.color.0 = tone);
            }
            _ => {}
        }
    }
    line.names.iter_mut().for_each(|(_, named)| *named = tone);
}
