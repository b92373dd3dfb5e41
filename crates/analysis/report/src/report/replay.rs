//! One replay as a report: its summary, and its charts.

use switchyard_drawing::svg;
use switchyard_engine::anonymizer::Anonymizer;
use switchyard_engine::trial::Trial;
use switchyard_format::html::{Table, escaped};
use switchyard_runs::file_names::FileNames;
use switchyard_runs::recorded::Check;
use switchyard_runs::resolve::SingleRun;

use super::{Source, document};
use crate::brief::{self, Brief};
use crate::html::Tag;
use crate::notebook::Plots;

/// Renders a replay's report. `notes` are the session's messages, and `reword` adapts the summary to the caller's terms.
pub fn replay_page(
    (single, trial, recorded): (&SingleRun, &Trial, Option<&Check>),
    notes: &[String],
    reword: fn(Brief) -> Brief,
    plots: Plots<'_>,
    source: &Source,
) -> String {
    let run = &single.run;
    let names =
        &Anonymizer::new(FileNames::of_run(run.trace.as_ref().map(|trace| &*trace.workload), &run.cluster));
    let title = &format!("{} under {}", single.instance.workload.name, single.instance.policy.name);
    let brief = brief::replay(single, &names.trial(trial), recorded.map(|check| names.check(check)).as_ref());
    let brief = reword(Brief { cautions: names.texts(notes), ..brief });
    // Jobs go by their IDs.
    let plots = Plots { names: Default::default(), anonymizer: Some(names), ..plots };
    let mut rows = [vec![vec!["Metric".to_owned(), "Value".to_owned()]], brief.rows.clone()].concat();
    // HTML would ignore the spaces that indent a row.
    rows.iter_mut().flatten().for_each(|text| *text = text.replace("  ", "\u{2003}"));
    let mut body = vec![
        Tag("h1").with(title),
        format!("<p class=\"sub\">{}</p>", escaped(&[&brief.above[..], &brief.below].concat().join(" "))),
        format!("<div class=\"panel\">{}</div>", Table::of_text(&rows)),
    ];
    for (title, canvas) in ["timeline", "gantt", "waits"].into_iter().filter_map(|chart| plots.draw(chart)) {
        body.push(format!(
            "{}\n<figure class=\"panel\">{}</figure>",
            Tag("h2").with(title),
            svg::inline(title, canvas)
        ));
    }
    if !brief.cautions.is_empty() {
        let notes: String = brief.cautions.iter().map(|note| Tag("li").with(note)).collect();
        body.push(format!("<h2>Notes</h2>\n<ul>{notes}</ul>"));
    }
    document(title, &body, source, names)
}
