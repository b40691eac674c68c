//! `cargo xtask shots`: draws lesson steps, or one moment of a scenario, on a contact sheet and prints their flaws.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::rc::Rc;

use clap::Parser;
use course::Lesson;
use engine::{Duration, Scenario, Time};
use picture::{Picture, Shape, Size, Theme, check};
use player::figures::Still;
use player::{FORMATS, LessonRunner, Opening, Player, Preview};
use views::{Stage, Subject, View};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const GAP: f32 = 12.0;
const CAPTION_HEIGHT: f32 = 60.0;

/// Draws lesson steps on a contact sheet, target/shots/LESSON.html, and prints their flaws
#[derive(Parser)]
#[command(bin_name = "cargo xtask shots")]
struct Arguments {
    /// Shipped lessons or files. The default is all lessons
    lessons: Vec<String>,
    /// Only these acts (comma-separated), or `main` for the main path
    #[arg(long, value_name = "IDS")]
    act: Option<String>,
    /// Only these steps (comma-separated)
    #[arg(long, value_name = "IDS")]
    step: Option<String>,
    /// Also print each step's text, values, item names and moves
    #[arg(long)]
    names: bool,
    /// Any of laptop, widget, phone, narrow and WIDTHxHEIGHT
    #[arg(long = "size", value_delimiter = ',', default_value = "laptop,widget,phone", value_parser = size)]
    sizes: Vec<Size>,
    /// The default is both
    #[arg(long, value_parser = ["light", "dark"])]
    theme: Option<String>,
    /// Also draw three frames on the way to each step's end
    #[arg(long)]
    moving: bool,
    /// Draw no text, to see what the shapes say by themselves
    #[arg(long)]
    no_text: bool,
    /// Also save a PNG of the sheet, by way of Chromium
    #[arg(long)]
    png: bool,
    /// Instead, print how many single moves win each goal
    #[arg(long)]
    choices: bool,
    /// Instead, update the lessons' durations and thumbnails in static/lessons/previews.json
    #[arg(long)]
    previews: bool,
    /// Draw a shipped scenario or a file instead of a lesson
    #[arg(long, value_name = "NAME")]
    scenario: Option<String>,
    /// The scenario's view
    #[arg(long, value_name = "ID")]
    view: Option<String>,
    /// The item that the scenario's view is about
    #[arg(long, value_name = "NAME")]
    focus: Option<String>,
    /// The scenario's layers (comma-separated), or `none`
    #[arg(long, value_name = "NAMES")]
    layers: Option<String>,
    /// Draw figure text, or the logarium fences of a Markdown file, as high as they need to be
    #[arg(long, value_name = "FILE")]
    figure: Option<String>,
    /// The moment of the figure or the scenario
    #[arg(long, value_name = "SECONDS")]
    at: Option<f64>,
    /// Fill each size with the figure or the scenario as this stage does. A slide of 960 x 700 leaves 630x320, and the
    /// playground at 1920 x 1080 has 1894x904
    #[arg(long, value_parser = ["page", "slide", "playground"])]
    stage: Option<String>,
}

fn size(name: &str) -> std::result::Result<Size, &'static str> {
    let typed = || name.split_once('x').and_then(|(x, y)| Some(Size::new(x.parse().ok()?, y.parse().ok()?)));
    let named = FORMATS.iter().find(|format| format.name == name).map(|format| format.size);
    named.or_else(typed).ok_or("expected laptop, widget, phone, narrow or WIDTHxHEIGHT")
}

/// A caption and the pictures beside each other under it.
struct Row {
    caption: String,
    pictures: Vec<(Size, String)>,
}

fn main() -> std::process::ExitCode {
    let done = Arguments::parse().run();
    done.inspect_err(|error| eprintln!("error: {error}")).map_or(std::process::ExitCode::FAILURE, |()| 0.into())
}

fn root() -> PathBuf {
    let here = std::env::current_dir().unwrap_or_default();
    let built_in = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.ancestors()
        .chain(built_in.ancestors())
        .find(|it| it.join("static/lessons").is_dir())
        .unwrap_or(&here)
        .to_owned()
}

fn read(folder: &str, name: &str) -> Result<String> {
    let shipped = root().join(format!("static/{folder}/{name}.toml"));
    let path = if shipped.exists() { shipped } else { name.into() };
    Ok(fs::read_to_string(path).map_err(|error| format!("{name} is not in static/{folder} and not a file: {error}"))?)
}

fn scenario(name: &str) -> Result<(String, Scenario)> {
    Ok((name.to_owned(), course::scenario_from_text(&read("scenarios", name)?)?))
}

fn opening(lesson: Lesson) -> Result<Opening> {
    let scenarios = lesson.scenarios().into_iter().map(scenario).collect::<Result<_>>()?;
    Ok(Opening::new(Rc::new(lesson), scenarios))
}

fn update_previews(slugs: &[String]) -> Result<()> {
    let folder = root().join("static/lessons");
    let cards: serde_json::Value = serde_json::from_str(&fs::read_to_string(folder.join("cards.json"))?)?;
    let file = folder.join("previews.json");
    let mut previews: BTreeMap<String, Preview> = serde_json::from_str(&fs::read_to_string(&file)?)?;
    for slug in slugs {
        let opening = opening(Lesson::from_toml(&read("lessons", slug)?)?)?;
        previews.insert(slug.clone(), Preview::of(&opening, cards[slug]["frame"].as_str())?);
    }
    Ok(fs::write(file, serde_json::to_string_pretty(&previews)? + "\n")?)
}

/// Prints what an author can use in a step. After a goal's move, only what has changed is listed.
fn print_names(caption: &str, step: &player::ReviewedStep) {
    println!("\n== {caption} Ends at {}.", step.player.now());
    let tried = step.moves.iter().map(|(name, _, picture)| (name.as_str(), picture));
    let mut before: [BTreeSet<String>; 2] = Default::default();
    for (name, picture) in tried.chain(step.frames.last().map(|picture| ("the step", picture))) {
        let now: [BTreeSet<String>; 2] = [
            picture.items.iter().flat_map(|item| &item.names).map(|(name, _)| name.clone()).collect(),
            player::offered(picture).into_iter().map(|offer| offer.id.to_string()).collect(),
        ];
        println!("After {name}");
        for ((kind, now), before) in ["names", "moves"].iter().zip(&now).zip(&before) {
            println!("  {kind}: {}", now.difference(before).cloned().collect::<Vec<_>>().join(" | "));
        }
        before = now;
    }

    // A name with capitals stands for several values.
    let values = slices::at_once(step.player.values());
    let outcome = ["outcome.kind", "outcome.claim", "outcome.color", "outcome.headline"];
    let listed = values.names().chain(outcome).filter_map(|name| match values.read(name) {
        _ if name.contains(char::is_uppercase) => Some(name.to_owned()),
        value => Some(format!("{name}={}", value?.in_words())),
    });
    println!("  values: {}", Vec::from_iter(listed).join(" | "));
}

fn without_text(picture: &Picture) -> Picture {
    let mut bare = Picture { controls: Vec::new(), ..picture.clone() };
    for item in &mut bare.items {
        Rc::make_mut(item).parts.retain(|part| !matches!(part.shape, Shape::Text(_)));
    }
    bare
}

impl Arguments {
    fn themes(&self) -> Vec<Theme> {
        match self.theme.as_deref() {
            None => vec![Theme::Light, Theme::Dark],
            Some("light") => vec![Theme::Light],
            Some(_) => vec![Theme::Dark],
        }
    }

    fn run(&self) -> Result<()> {
        if let Some(name) = self.scenario.as_deref() {
            let stem = Path::new(name).file_stem().unwrap_or_default().to_string_lossy();
            return self.write(&stem, &self.scenario_rows(name)?);
        }
        if let Some(name) = self.figure.as_deref() {
            let stem = Path::new(name).file_stem().unwrap_or_default().to_string_lossy();
            return self.write(&stem, &self.figure_rows(&fs::read_to_string(name)?)?);
        }
        let index = course::Index::from_json(&fs::read_to_string(root().join("static/lessons/index.json"))?)?;
        let all = index.built().map(|(_, entry)| entry.slug.clone()).collect();
        let names = if self.lessons.is_empty() { &all } else { &self.lessons };
        if self.previews {
            // The tests of `practice` draw those of the incidents.
            let is_lesson = |slug: &&String| index.entry(slug).is_none_or(|entry| entry.incident.is_none());
            return update_previews(&Vec::from_iter(names.iter().filter(is_lesson).cloned()));
        }
        for name in names {
            let lesson = Lesson::from_toml(&read("lessons", name)?)?;
            if self.choices {
                player::census(&opening(lesson)?)?.iter().for_each(|goal| println!("{name}/{goal}"));
            } else {
                player::course_flaws(&lesson, &index).iter().for_each(|flaw| println!("{flaw}"));
                self.write(&lesson.slug.clone(), &self.lesson_rows(lesson)?)?;
            }
        }
        Ok(())
    }

    fn drawn(&self, frame: Option<&Rc<Picture>>, player: &Player, size: Size, theme: Theme) -> (Size, String) {
        let document = match frame {
            Some(frame) if self.no_text => picture::svg(&without_text(frame), theme),
            Some(frame) => self.magnified(frame, size, theme).1,
            None => player.clone().svg(size, theme),
        };
        (size, document)
    }

    /// The picture that a page would lay out for a box of this size. `None` without the option `--stage`.
    fn on_stage(&self, player: &Player, size: Size) -> Option<Picture> {
        let kind = self.stage.as_deref()?;
        let mut staged = player.clone();
        if kind == "playground" {
            staged = Player::of_timelines(player.runs.timelines().to_vec());
            staged.set_view(player.view());
            staged.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
        }
        staged.set_stage(Stage { size, is_slide: kind == "slide" });
        let room = staged.room()?;
        println!("{} x {}: factor {}", size.width, size.height, room.factor);
        staged.picture(room.size).map(Rc::unwrap_or_clone)
    }

    /// The document of a picture. On a stage, it is magnified to the size of the stage.
    fn magnified(&self, picture: &Picture, stage: Size, theme: Theme) -> (Size, String) {
        let document = picture::svg(picture, theme);
        if self.stage.is_none() {
            return (picture.size, document);
        }
        let Size { width, height } = stage;
        (stage, document.replacen("<svg ", &format!("<svg style=\"width:{width}px;height:{height}px\" "), 1))
    }

    fn scenario_rows(&self, name: &str) -> Result<Vec<Row>> {
        let view =
            self.view.as_deref().map(|id| View::from_id(id).ok_or(format!("there is no view {id}"))).transpose()?;
        let opening = Opening::new(Rc::new(Lesson::around(name)), [scenario(name)?].into());
        let (_, mut player) =
            LessonRunner::open(Opening { view, focus: self.focus.as_deref().map(Into::into), ..opening })?;
        let layers = self.layers.as_deref().map(|names| names.split(',').map(str::to_owned).collect());
        player.set_subject(Subject { layers, ..player.subject().clone() });
        player.seek(Time::ZERO + Duration::parse(&format!("{} ms", (self.at.unwrap_or(5.0) * 1e3).round()))?);
        let mut rows = Vec::new();
        for theme in self.themes() {
            let mut row = Row { caption: player.summary().unwrap_or_default(), pictures: Vec::new() };
            for &size in &self.sizes {
                let frame = self.on_stage(&player, size).map(Rc::new).or_else(|| player.picture(size));
                for flaw in frame.iter().filter(|_| rows.is_empty()).flat_map(|frame| check::flaws(frame, &[])) {
                    println!("{} x {}: {flaw}", size.width, size.height);
                }
                row.pictures.push(self.drawn(frame.as_ref(), &player, size, theme));
            }
            rows.push(row);
        }
        Ok(rows)
    }

    fn figure_rows(&self, file: &str) -> Result<Vec<Row>> {
        let fences = Vec::from_iter(file.split("```logarium\n").skip(1).filter_map(|rest| rest.split("```").next()));
        let at = self.at.map(|seconds| Time((seconds * 1e6) as u64));
        let mut rows = Vec::new();
        for (number, text) in (1..).zip(if fences.is_empty() { vec![file] } else { fences }) {
            let mut still =
                Still::new(text, at, None).map_err(|error| format!("figure {number}: {}", error.message))?;
            player::figures::check(text).problems.iter().for_each(|warning| println!("{number}: {warning}"));
            let mut draw = |size: Size| match self.stage.as_deref() {
                None => still.picture(size.width, None),
                Some("playground") => still.player().and_then(|player| self.on_stage(player, size)).unwrap_or_default(),
                Some(kind) => still.on_stage(Stage { size, is_slide: kind == "slide" }).0,
            };
            let pictures: Vec<Picture> = self.sizes.iter().copied().map(&mut draw).collect();
            for picture in &pictures {
                let Size { width, height } = picture.size;
                check::flaws(picture, &[]).iter().for_each(|flaw| println!("{number} at {width} x {height}: {flaw}"));
            }
            for theme in self.themes() {
                let drawn = |(picture, size): (&Picture, Size)| self.magnified(picture, size, theme);
                let pictures = pictures.iter().zip(self.sizes.iter().copied()).map(drawn).collect();
                rows.push(Row { caption: text.trim().replace('\n', " / "), pictures });
            }
        }
        Ok(rows)
    }

    fn lesson_rows(&self, mut lesson: Lesson) -> Result<Vec<Row>> {
        if let Some(wanted) = self.act.as_deref() {
            lesson.acts.retain(|act| wanted.split(',').any(|id| id == act.id || (id == "main" && !act.deeper)));
        }
        let (opening, themes) = (opening(lesson)?, self.themes());
        let mut rows: BTreeMap<(usize, usize, usize), Row> = BTreeMap::new();
        for (place, size) in self.sizes.iter().copied().enumerate() {
            let others = FORMATS.iter().map(|format| format.size).filter(|other| place == 0 && *other != size);
            for (index, step) in player::review(&opening, size, &others.collect::<Vec<_>>())?.iter().enumerate() {
                let (page, id) = (&step.page, step.page.step.as_deref().unwrap_or_default());
                if self.step.as_deref().is_some_and(|wanted| !wanted.split(',').any(|wanted| wanted == id)) {
                    continue;
                }
                step.flaws.iter().for_each(|flaw| println!("{id}: {flaw}"));
                let (seconds, next) = (step.micros as f64 / 1e6, page.next.as_deref().unwrap_or("the end"));
                let caption = format!("{id} ({seconds:.1} s). {}: {} [{next}]", page.heading, page.text);
                if place == 0 && self.names {
                    print_names(&caption, step);
                }
                let tried = step.moves.iter().take(if self.moving { usize::MAX } else { 1 });
                for (number, (name, page, frame)) in tried.enumerate() {
                    let goal = page.goal.clone().unwrap_or_default();
                    let caption = format!("{id} after {name}. {}: {}", goal.task, goal.reply.unwrap_or(goal.text).text);
                    let row = rows.entry((index, 0, number)).or_insert(Row { caption, pictures: Vec::new() });
                    row.pictures.push(self.drawn(Some(frame), &step.player, size, themes[0]));
                }
                let last = step.frames.len().saturating_sub(1);
                for frame in if self.moving { 0 } else { last }..=last {
                    for (shade, theme) in themes.iter().enumerate() {
                        let row = rows
                            .entry((index, shade + 1, frame))
                            .or_insert(Row { caption: caption.clone(), pictures: Vec::new() });
                        row.pictures.push(self.drawn(step.frames.get(frame), &step.player, size, *theme));
                    }
                }
            }
        }
        Ok(rows.into_values().collect())
    }

    fn write(&self, name: &str, rows: &[Row]) -> Result<()> {
        if rows.is_empty() {
            return Err(format!("{name} has no step {}", self.step.as_deref().unwrap_or_default()).into());
        }
        let folder = root().join("target/shots");
        let caption_height = if self.no_text { 0.0 } else { CAPTION_HEIGHT };
        let mut html = format!(
            "<!doctype html><meta charset=utf-8><title>Contact sheet</title><link rel=stylesheet href=fonts.css>\
             <style>body{{margin:0 {GAP}px;background:#bbb;font:13px/1.4 'Logarium Inter'}}p{{margin:0;height:{caption_height}px;\
             overflow:auto}}div{{display:flex;gap:{GAP}px;padding:{}px 0}}svg{{flex:none}}</style>\n",
            GAP / 2.0
        );
        let (mut width, mut height) = (500.0_f32, 0.0);
        for row in rows {
            let pictures: String = row.pictures.iter().map(|(_, document)| document.as_str()).collect();
            html +=
                &format!("<p>{}</p><div>{pictures}</div>\n", row.caption.replace('&', "&amp;").replace('<', "&lt;"));
            width = width.max(row.pictures.iter().map(|(size, _)| size.width + GAP).sum::<f32>() + GAP);
            height += row.pictures.iter().map(|(size, _)| size.height).fold(0.0, f32::max) + GAP + caption_height;
        }
        fs::create_dir_all(&folder)?;
        let fonts = fs::read_to_string(root().join("web/styles/fonts.css"))?;
        fs::write(folder.join("fonts.css"), fonts.replace("../fonts/", "../../static/fonts/"))?;
        let sheet = folder.join(format!("{name}.html"));
        fs::write(&sheet, html)?;
        println!("{}", sheet.display());
        if self.png { screenshot(&sheet, width, height) } else { Ok(()) }
    }
}

fn screenshot(sheet: &Path, width: f32, height: f32) -> Result<()> {
    let image = sheet.with_extension("png");
    // Chromium refuses to run as root with its sandbox on.
    let is_root = Command::new("id").arg("-u").output().is_ok_and(|id| id.stdout == b"0\n");
    for program in ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"] {
        let mut browser = Command::new(program);
        browser.args(["--headless", "--disable-gpu", "--hide-scrollbars", "--disable-background-networking"]);
        browser.args(is_root.then_some("--no-sandbox")).arg(format!("--window-size={width},{height}"));
        if browser
            .arg(format!("--screenshot={}", image.display()))
            .arg(sheet)
            .output()
            .is_ok_and(|ran| ran.status.success())
        {
            println!("{}", image.display());
            return Ok(());
        }
    }
    Err("--png needs Chromium on the PATH".into())
}
