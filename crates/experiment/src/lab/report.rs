//! A comparison of configurations as one HTML file that needs no network.

use super::configuration::Configuration;
use super::figures::{FIGURES, Figure};
use super::results::{Cell, RULES, Results, Stability, signed};
use crate::html::{Tag, escaped};
use crate::report::{document, key};
use crate::text::{capital, counted};

/// The figures that get bars.
const AT_A_GLANCE: [&str; 4] = ["utilisation", "mean_wait_s", "p95_wait_s", "stranded_gang_gpu_h"];

/// `command` gives the same again.
pub fn page(results: &Results, command: &str) -> String {
    let title = "Scheduler comparison on the same jobs";
    let base = results.runs.first().map_or("", |(name, _)| name);
    let each = |describe: &dyn Fn(usize, &str) -> String, skipped: usize| {
        let entry = |(place, (name, _)): (usize, &(String, _))| {
            format!("<dt>{}{}</dt><dd>{}</dd>", key(place), escaped(name), escaped(&describe(place, name)))
        };
        format!("<dl>{}</dl>", results.runs.iter().enumerate().skip(skipped).map(entry).collect::<String>())
    };
    let definition =
        |figure: &Figure| Tag("dt").with(&capital(figure.name)) + &Tag("dd").with(figure.definition);
    let subtitle = format!(
        "{} on {}; {} of each scheduler.",
        results.workload,
        results.fleet,
        counted(results.repeats(), "run")
    );
    let body = [
        Tag("h1").with(title),
        format!("<p class=\"sub\">Simulated: {}</p>", escaped(&subtitle)),
        format!("<h2>Summary</h2>\n{}", glance(results)),
        results
            .cautions()
            .iter()
            .map(|words| format!("<p class=\"caution\">{}</p>", escaped(words)))
            .collect(),
        match results.runs.len() {
            0 | 1 => String::new(),
            _ => {
                format!(
                    "<h2>Compared with {}</h2>\n{}",
                    escaped(base),
                    each(&|place, _| results.summary(place), 1)
                )
            }
        },
        format!("<p class=\"small\">{}</p>", escaped(RULES)),
        format!("<h2>Schedulers</h2>\n{}", each(&|_, name| Configuration::about(name), 0)),
        format!(
            "<h2>All metrics</h2>\n{}",
            (0..FIGURES.len()).map(|figure| table(results, figure)).collect::<String>()
        ),
        format!("<h2>Definitions</h2>\n<dl>{}</dl>", FIGURES.iter().map(definition).collect::<String>()),
        format!(
            "<h2>Reproduce these results</h2>\n{}",
            results.notes.iter().map(|note| Tag("p").with(note)).collect::<String>()
        ),
        format!(
            "<p>With switchyard {}, this command gives the same results.</p>\n{}",
            env!("CARGO_PKG_VERSION"),
            Tag("pre").with(command)
        ),
    ];
    document(title, &body)
}

fn cells(results: &Results, figure: usize) -> Vec<Option<Cell>> {
    (0..results.runs.len()).map(|configuration| results.cell(configuration, figure)).collect()
}

/// The verdict, or why there is none.
fn judgement(cell: &Cell, figure: &Figure) -> String {
    match (cell.difference, cell.verdict()) {
        (None, _) => "baseline".to_owned(),
        (_, Some(word @ "better")) => format!("<span class=\"good\">{word}</span>"),
        (_, Some(word @ "worse")) => format!("<span class=\"bad\">{word}</span>"),
        (_, Some(word)) => word.to_owned(),
        (_, None) if figure.better.is_none() => String::new(),
        (_, None) if cell.stability == Stability::Unreplicated => "too few runs".to_owned(),
        (Some(difference), None) if difference.is_apart => {
            format!("{} in every run", if difference.mean < 0.0 { "lower" } else { "higher" })
        }
        (_, None) => "inconclusive: runs vary".to_owned(),
    }
}

fn glance(results: &Results) -> String {
    let columns: Vec<_> = AT_A_GLANCE
        .iter()
        .filter_map(|key| Figure::place(key))
        .map(|place| (&FIGURES[place], cells(results, place)))
        .collect();
    let head = |(figure, _): &(&Figure, _)| {
        format!(
            "<th>{}<small>{} is better</small></th>",
            capital(figure.name),
            figure.better.map_or("", |better| better.name())
        )
    };
    let row = |(place, (name, _)): (usize, &(String, _))| {
        let bar = |(figure, cells): &(&Figure, Vec<Option<Cell>>)| {
            let Some(cell) = &cells[place] else { return "<td></td>".to_owned() };
            let most = cells.iter().flatten().map(|cell| cell.sample.mean).fold(f64::MIN_POSITIVE, f64::max);
            let part = cell.sample.mean / if figure.shown.0 == "%" { 1.0 } else { most } * 100.0;
            format!(
                "<td><div class=\"track\"><div style=\"width:{part:.1}%;background:var(--c{})\"></div></div><b>{}</b> {}<small>{}</small></td>",
                place % 8,
                cell.show(figure),
                figure.shown.0,
                judgement(cell, figure)
            )
        };
        format!(
            "<tr><th scope=\"row\">{}{}</th>{}</tr>",
            key(place),
            escaped(name),
            columns.iter().map(bar).collect::<String>()
        )
    };
    format!(
        "<div class=\"panel\"><table class=\"glance\"><thead><tr><th></th>{}</tr></thead><tbody>{}</tbody></table></div>",
        columns.iter().map(head).collect::<String>(),
        results.runs.iter().enumerate().map(row).collect::<String>()
    )
}

fn table(results: &Results, place: usize) -> String {
    let figure = &FIGURES[place];
    let row = |(place, ((name, _), cell)): (usize, (&(String, _), Option<Cell>))| {
        let cell = cell?;
        let mean = cell.difference.map(|difference| signed(figure, difference.mean));
        let interval = cell.difference.and_then(|difference| difference.interval);
        let interval = interval
            .map(|interval| format!("{} to {}", figure.show(interval.low), figure.show(interval.high)));
        let texts = [
            cell.show(figure),
            cell.stability.name().to_owned(),
            mean.unwrap_or_default(),
            interval.unwrap_or_default(),
        ];
        let texts: String = texts.iter().map(|text| Tag("td").with(text)).collect();
        Some(format!(
            "<tr><td>{}{}</td>{texts}<td>{}</td></tr>",
            key(place),
            escaped(name),
            judgement(&cell, figure)
        ))
    };
    let rows: String = results.runs.iter().zip(cells(results, place)).enumerate().filter_map(row).collect();
    if rows.is_empty() {
        return rows;
    }
    let heads: String = ["Scheduler", "Mean ± SD", "Runs", "Difference", "95% interval", "Verdict"]
        .map(|name| Tag("th").with(name))
        .concat();
    format!(
        "<details class=\"panel\"><summary>{} {}</summary><table><thead><tr>{heads}</tr></thead><tbody>{rows}</tbody></table></details>\n",
        capital(figure.name),
        Some(figure.shown.0)
            .filter(|unit| !unit.is_empty())
            .map(|unit| format!("({unit})"))
            .unwrap_or_default()
    )
}
