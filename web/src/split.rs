//! Ties the [`parts`] to the code of the site, the widget and the API, and installs them.

mod key_map;
mod points;

use std::sync::OnceLock;

use ui::loading::parsers::{FIGURE_COMPILER, LOADED_PARSERS};
use ui::loading::parts::{self, Failed, Part};
use views::{Definition, View};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::api::exports;
use crate::element::tables as element;
use crate::pages::tables::simulator::Simulator;
use crate::pages::tables::{self as pages};

/// For scripts: loads a part by its name in `split/points.rs`.
#[wasm_bindgen]
pub async fn load_part(name: String) -> Result<(), JsValue> {
    std::hint::black_box(&key_map::CODE);
    parts::set_installer(|part| Box::pin(install(part)));
    let part = match name.as_str() {
        "shell" => Part::Shell,
        "home" => Part::Home,
        "widget" => Part::Widget,
        "figure" => Part::Figure,
        "upgrade" => Part::Upgrade,
        "catalogs" => Part::Catalogs,
        "tab" => Part::Tab,
        "lesson_page" => Part::LessonPage,
        "tools" => Part::Tools,
        "labs" => Part::Labs,
        "api" => Part::Api,
        "failures" => Part::Failures,
        "logs" => Part::Logs,
        _ => return Err(format!("The JavaScript API cannot load the Logarium component \"{name}\".").into()),
    };
    part.load().await.map_err(|error| crate::js::error::to_js(&error))
}

async fn install(part: Part) -> Result<(), Failed> {
    match part {
        Part::Shell => keep(&pages::SHELL, points::shell().await?),
        Part::Home => {
            let (course_list, saving) = points::home().await?;
            keep(&pages::COURSE_LIST, course_list);
            keep(&ui::tables::SAVING, saving);
        }
        Part::Widget => {
            let (widget, api) = points::widget().await?;
            keep(&element::WIDGET, widget);
            keep(&exports::LOADED_KEYS_API, api);
        }
        Part::Figure => keep(&element::FIGURE, points::figure().await?),
        Part::Upgrade => keep(&exports::LOADED_UPGRADE_API, points::upgrade().await?.1),
        Part::Catalogs => keep(&ui::loading::languages::LOADED_CATALOGS, points::catalogs().await?),
        Part::Simulator => keep(&pages::SIMULATOR, points::simulator().await?),
        Part::Tab => keep(&pages::TAB, with_simulator(points::tab().await?)),
        Part::LessonPage => keep(&pages::LESSON_PAGE, with_simulator(points::lesson_page().await?)),
        Part::Incident => keep(&pages::INCIDENT, with_simulator(points::incident().await?)),
        Part::LessonWidget => keep(&element::LESSON_WIDGET, with_simulator(points::lesson_widget().await?)),
        Part::FigurePlayer => {
            keep(&element::FIGURE_PLAYER, with_simulator(points::figure_player().await?));
            keep(&FIGURE_COMPILER, element::figure_player().scenario);
        }
        Part::Exercise => keep(&element::EXERCISE, with_simulator(points::exercise().await?)),
        Part::Download => keep(&ui::tables::DOWNLOAD, with_simulator(points::download().await?).2),
        Part::Parsers => keep_parsing(with_simulator(points::parsers().await?)),
        Part::Slider => keep(&ui::lesson::goal::SLIDER_PANEL, with_simulator(points::slider().await?)),
        Part::Why => keep(&ui::figure::why::WHY_PANEL, with_simulator(points::why().await?)),
        Part::Panels => keep(&ui::tables::PANELS, with_simulator(points::panels().await?)),
        Part::Console => with_simulator(points::console().await?).install(),
        Part::View(view) => view.install(with_simulator(load_view(view).await?)),
        Part::Failures => {
            let (_, finder, check_page, api) = with_simulator(points::failures().await?);
            keep(&pages::FINDER, finder);
            keep(&pages::CHECK_PAGE, check_page);
            keep(&exports::LOADED_FAILURES_API, api);
        }
        Part::Logs => {
            let (_, page, api) = with_simulator(points::logs().await?);
            keep(&pages::LOGS_PAGE, page);
            keep(&exports::LOADED_LOGS_API, api);
        }
        Part::Tools => keep_tools(with_simulator(points::tools().await?)),
        Part::Labs => {
            let (tools, page) = with_simulator(points::labs().await?);
            keep_tools(tools);
            keep(&pages::LAB_PAGE, page);
        }
        Part::Api => {
            keep(&exports::LOADED_API, with_simulator(points::api().await?).1);
            keep(&exports::PART_USES, points::USES);
        }
    }
    Ok(())
}

fn keep_tools(tools: &points::Tools) {
    (tools.install)();
    keep_parsing(tools.parsers);
    keep(&pages::TOOLS, tools.pages);
    keep(&ui::tables::PANELS, tools.panels);
    keep(&ui::tables::DRAWER_PANEL, tools.drawer_panel);
    keep(&ui::tables::DOWNLOAD, tools.download);
    keep(&element::TOOLS, tools.element);
    keep(&ui::practice::files::READER, tools.practice);
    keep(&exports::LOADED_DRAFT_API, tools.drafts);
    Part::Tools.mark_loaded();
}

fn keep<T>(place: &OnceLock<T>, table: T) {
    place.get_or_init(|| table);
}

fn keep_parsing(parsing: &points::Parsing) {
    keep(&LOADED_PARSERS, parsing.parsers);
    keep(&pages::COURSE, parsing.course);
    keep(&ui::tables::SCRUB_LINKS, parsing.scrub_links);
}

fn with_simulator<T>((simulator, rest): (&'static Simulator, T)) -> T {
    keep(&pages::SIMULATOR, simulator);
    Part::Simulator.mark_loaded();
    rest
}

async fn load_view(view: View) -> Result<(&'static Simulator, &'static Definition), points::Failed> {
    match view {
        View::Keys => points::keys().await,
        View::Producer => points::producer().await,
        View::Topic => points::topic().await,
        View::Overview => points::overview().await.map(|(simulator, [_, overview])| (simulator, overview)),
        View::Transaction => points::transaction().await,
        View::Group => points::group().await,
        View::Timeline => points::timeline().await,
        View::Sequence => points::sequence().await,
        View::Replication => points::replication().await,
        View::Storage => points::storage().await,
        View::Buffer => points::buffer().await,
        View::Cluster => points::cluster().await,
        View::Pipeline => points::pipeline().await,
        View::Sizing => points::sizing().await,
        View::Consumer => points::consumer().await,
        View::Board => points::board().await,
    }
}
