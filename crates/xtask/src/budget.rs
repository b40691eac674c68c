//! The size budgets: how much a visitor downloads until something works. `loading.spec.mjs` checks real requests too.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;

use crate::compress;
use crate::site::{Needs, Staged};

/// The files that one page loads.
type Visit = BTreeSet<String>;

struct Budget {
    until: &'static str,
    /// Of 1,000 bytes, after Brotli compression. These are promises: make the download smaller, do not raise them.
    kilobytes: usize,
    /// The largest counts.
    visits: Vec<(String, Visit)>,
}

/// Prints one line per budget, and returns the names of those that are exceeded.
pub fn check(site: &Staged, needs: &Needs) -> Result<Vec<String>> {
    let budgets = budgets(site, needs)?;
    let files = budgets.iter().flat_map(|budget| &budget.visits).flat_map(|(_, visit)| visit);
    let files: Vec<&String> = files.collect::<BTreeSet<_>>().into_iter().collect();
    let paths: Vec<_> = files.iter().map(|file| site.path(file)).collect();
    let sizes: BTreeMap<&String, usize> = files.into_iter().zip(compress::brotli_sizes(&paths)?).collect();
    println!("{:<48} {:>8} {:>8}  largest", "KB after Brotli until", "size", "budget");
    let mut exceeded = Vec::new();
    for Budget { until, kilobytes, visits } in &budgets {
        let totals = visits.iter().map(|(name, visit)| (visit.iter().map(|file| sizes[file]).sum::<usize>(), name));
        let Some((bytes, name)) = totals.max() else { continue };
        println!("{until:<48} {:>8} {kilobytes:>8}  {name}", bytes.div_ceil(1000));
        exceeded.extend((bytes > kilobytes * 1000).then(|| (*until).to_owned()));
    }
    Ok(exceeded)
}

fn budgets(site: &Staged, needs: &Needs) -> Result<[Budget; 4]> {
    let named = |files: &[&str]| files.iter().map(|file| (*file).to_owned()).collect::<Visit>();
    let fonts = site.files()?.into_iter().filter(|file| file.ends_with(".woff2"));
    let fonts: Visit = fonts.chain(named(&["assets/styles/fonts.css"])).collect();
    let of_part = |part: &str| site.parts[part].iter().map(|file| format!("assets/{file}")).collect::<Visit>();
    let main = named(&["assets/main.wasm"]);
    let home = named(&["index.html", "assets/main.js", "assets/styles/first_screen.css", "icons/logarium.svg"]);
    let shared = site.files()?.into_iter().filter(|file| file.starts_with("assets/chunk-")).collect();
    let home = union(&[&home, &shared, &fonts, &main, &of_part("shell")]);
    // `frame.html` loads a little more than `logarium.js` on another page does.
    let frame = named(&["frame.html", "assets/embed.js", "assets/styles/embed.css", "assets/styles/tokens.css"]);
    let element = union(&[&frame, &named(&["assets/styles/all_widget.css"]), &fonts]);
    let widget = union(&[&element, &main, &of_part("widget")]);

    let styles = named(&["assets/styles/all_site.css"]);

    let (mut posters, mut lessons) = (Vec::new(), Vec::new());
    for (slug, needs) in needs {
        let poster = &element | &named(&[&format!("assets/posters/{slug}.json")]);
        let parts = needs["parts"].iter().map(String::as_str);
        let mut lesson: Visit = parts.flat_map(of_part).collect();
        lesson.extend(needs["scenarios"].iter().map(|name| format!("scenarios/{name}.toml")));
        lesson.extend(["lessons/index.json".to_owned(), format!("lessons/{slug}.toml")]);
        if !needs["parts"].iter().any(|part| part == "console") {
            lessons.push((format!("{slug}, widget"), union(&[&lesson, &poster, &widget, &of_part("lesson_widget")])));
            lessons.push((format!("{slug}, page"), union(&[&lesson, &home, &styles, &of_part("lesson_page")])));
        }
        posters.push((slug.clone(), poster));
    }
    Ok([
        Budget { until: "the home page's key map reacts", kilobytes: 300, visits: vec![(String::new(), home)] },
        Budget { until: "a widget with view=\"keys\" reacts", kilobytes: 300, visits: vec![(String::new(), widget)] },
        Budget { until: "a lesson's widget shows its poster", kilobytes: 120, visits: posters },
        Budget { until: "a lesson without a terminal is interactive", kilobytes: 1_900, visits: lessons },
    ])
}

fn union(visits: &[&Visit]) -> Visit {
    visits.iter().copied().flatten().cloned().collect()
}
