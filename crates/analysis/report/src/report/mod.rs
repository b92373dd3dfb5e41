//! A comparison as a self-contained HTML report that works offline.

mod forward;
mod glance;
mod pairs;
pub mod recorded;
mod replay;
mod what_if;

pub use forward::Source;
use glance::{class, key, panel};
pub use replay::replay_page;
use switchyard_drawing::Color;
use switchyard_engine::anonymizer::Anonymizer;
use switchyard_engine::comparison::{Compared, Comparison, Row, interval};
use switchyard_engine::teams::TeamTable;
use switchyard_engine::verdict::ENOUGH;
use switchyard_format::html::{Table, cells, escaped};
use switchyard_format::{capital, described, listed};
use switchyard_runs::digest;
use switchyard_runs::file_names::FileNames;
use switchyard_scheduler::metrics::{INTERVAL_RULE, SIGN_TEST_RULE};
pub use what_if::what_if_page;

use crate::chart::{self, Chart};
use crate::html::{Forest, Tag, term};

const CSS: &str = include_str!("report.css");
const WIDTH: u32 = 920;
const PSEUDONYMS: &str = "<p class=\"small\">Users, accounts, partitions and nodes from the input files have pseudonyms, \
    which are numbered in the alphabetical order of their names.</p>";
const REPRODUCE: &str = "<h2>Reproduce these results</h2>\n<p>The simulation is deterministic, so the same command always \
    gives the same results.</p>\n";

/// What every report shows.
pub(crate) struct Report<'a> {
    /// The policy names; the first is the baseline.
    pub(crate) names: Vec<&'a str>,
    /// The number of runs of each policy.
    pub(crate) runs: usize,
    pub(crate) subtitle: String,
    pub(crate) cautions: Vec<String>,
    pub(crate) figures: Vec<&'a Compared>,
    /// HTML that follows the summary.
    pub(crate) pairs: String,
    /// HTML that follows the tables.
    pub(crate) details: String,
}

/// Renders the report.
pub fn page(comparison: &Comparison<'_>, source: &Source) -> String {
    let design = comparison.design;
    let names = &Anonymizer::new(FileNames::of_run(design.trace.as_deref(), &design.cluster));
    forward::anonymized(comparison, names, |comparison| {
        let subtitle = format!(
            "{} Simulated on {}. Workload: {}.",
            comparison.headline(&comparison.titles()),
            described(&design.fleet),
            comparison.workloads()
        );
        let cautions =
            [comparison.poor_fit(), comparison.unmodeled_settings(), comparison.cautions()].concat();
        Report::of(comparison, subtitle, cautions, names).html(source, names)
    })
}

impl<'a> Report<'a> {
    fn of(
        comparison: &'a Comparison<'_>,
        subtitle: String,
        cautions: Vec<String>,
        names: &Anonymizer,
    ) -> Report<'a> {
        Report {
            names: comparison.names().collect(),
            runs: comparison.design.replicates.len(),
            subtitle,
            cautions,
            figures: comparison.shown(),
            pairs: pairs::section(comparison),
            details: [
                comparison.recorded.map(recorded::section).unwrap_or_default(),
                teams(comparison) + &all_figures(comparison),
                curves(comparison, &chart::overlaid(comparison), "policy"),
                setup(comparison, names),
            ]
            .join("\n"),
        }
    }

    pub(crate) fn html(&self, source: &Source, names: &Anonymizer) -> String {
        let title = match self.names.len() {
            1..=4 => listed(self.names.iter().map(|&name| name.to_owned()).collect(), "and"),
            _ => format!("{} scheduling policies", self.names.len()),
        };
        let body = [
            Tag("h1").with(&title),
            format!("<p class=\"sub\">{}</p>", escaped(&self.subtitle)),
            self.cautions
                .iter()
                .map(|words| format!("<p class=\"caution\">{}</p>", escaped(words)))
                .collect(),
            panel(self) + &self.pairs,
            format!("<h2>Metrics</h2>\n{}", reading(self)),
            self.figures.iter().map(|compared| table(&self.names, compared)).collect(),
            self.details.clone(),
            definitions(self),
        ];
        document(&title, &body, source, names)
    }
}

/// Whether this HTML is one of these reports.
pub fn is_report(html: &str) -> bool {
    html.contains(REPRODUCE)
}

fn document(title: &str, body: &[String], source: &Source, names: &Anonymizer) -> String {
    let [light, dark]: [String; 2] = [false, true].map(|is_dark| {
        let colors = (0..Color::SERIES).map(Color::Series).chain([Color::Ink]);
        colors.map(|color| format!("--{}:{};", color.name(), color.hex(is_dark))).collect()
    });
    let css = CSS.replace("/*light*/", &light).replace("/*dark*/", &dark);
    let pseudonyms = if names.has_names() { PSEUDONYMS } else { "" };
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <title>{}</title>\n<style>\n{css}</style>\n</head>\n<body>\n<main>\n{}\n{REPRODUCE}{}\n{pseudonyms}\n</main>\n</body>\n</html>\n",
        forward::without_directories(&escaped(title), source),
        forward::without_directories(&body.join("\n"), source),
        Tag("pre").with(&source.command)
    )
}

fn reading(report: &Report<'_>) -> String {
    let (n, base) = (report.runs, escaped(report.names.first().unwrap_or(&"")));
    if n < 2 {
        return format!("<p>Differences are relative to {base}.</p>");
    }
    format!(
        "<p>Each policy ran {n} times. The difference is the mean of the {n} differences from {base}, \
         with its approximate 95% confidence interval. An interval that contains 0 means \
         there is no clear difference. Better/worse/equal counts the runs with each outcome.</p>"
    )
}

fn table(names: &[&str], compared: &Compared) -> String {
    let ends = compared.rows.iter().filter_map(|row| row.paired.as_ref()).flat_map(|paired| {
        let interval = paired.interval.map(|interval| [interval.low, interval.high]);
        interval.into_iter().flatten().chain([paired.difference.mean])
    });
    let forest = Forest::new(ends);
    let rows = names.iter().zip(&compared.rows).enumerate().filter(|(_, (_, row))| row.sample.n > 0);
    let rows: String = rows.map(|(index, (name, row))| line(compared, index, name, row, &forest)).collect();
    let better = compared.quantity.better.map(|better| format!("{} is better", better.name()));
    let headings =
        cells("th", ["Policy", "Mean", "SD", "Difference", "95% interval", "", "Better/worse/equal", "p"]);
    let name = format!("{}{}", compared.quantity.title(), compared.unit.head());
    let caption = Some(format!("{} <span>{}</span>", escaped(&capital(&name)), better.unwrap_or_default()));
    format!("<div class=\"panel\">{}</div>\n", Table { class: None, caption, headings, rows })
}

fn teams(comparison: &Comparison<'_>) -> String {
    let table = |table: &TeamTable| {
        format!(
            "<div class=\"panel\">{}<p class=\"small\">{}</p></div>\n",
            Table { caption: Some(escaped(&table.title)), ..Table::of_text(&table.rows) },
            escaped(&table.about)
        )
    };
    let tables: String =
        TeamTable::of_comparison(comparison, &comparison.titles()).iter().map(table).collect();
    if tables.is_empty() { tables } else { format!("<h2>Teams</h2>\n{tables}") }
}

/// A collapsed table of all the metrics that differ, with their definitions.
fn all_figures(comparison: &Comparison<'_>) -> String {
    if comparison.metrics.is_empty() {
        return String::new();
    }
    let headings = cells("th", ["Metric"].into_iter().chain(comparison.names()));
    let cell = |compared: &Compared, row: &Row| {
        let class = class(row.verdict);
        let difference = row.paired.as_ref().map(|paired| compared.unit.signed(paired.difference.mean));
        let value = if row.sample.n == 0 { String::new() } else { compared.unit.shown(row.sample.mean) };
        format!("<td>{value}<small class=\"{class}\">{}</small></td>", difference.unwrap_or_default())
    };
    let line = |compared: &Compared| {
        let cells: String = compared.rows.iter().map(|row| cell(compared, row)).collect();
        let name = format!("{}{}", compared.quantity.title(), compared.unit.head());
        format!(
            "<tr><td>{}<small>{}</small></td>{cells}</tr>",
            escaped(&name),
            escaped(&compared.quantity.definition)
        )
    };
    let (shown, same): (Vec<&Compared>, Vec<&Compared>) =
        comparison.metrics.iter().partition(|compared| compared.differs());
    let rows: String = shown.into_iter().map(line).collect();
    let table = Table { class: Some("all"), caption: None, headings, rows };
    format!(
        "<details class=\"panel\"><summary>All metrics: means, differences and definitions</summary>{table}<p \
         class=\"small\">A difference is colored if the policies ran on equal terms in at least {ENOUGH} runs, and its \
         approximate 95% interval excludes 0. Another {} metrics are the same under all policies.</p></details>\n",
        same.len()
    )
}

fn line(compared: &Compared, index: usize, name: &str, row: &Row, forest: &Forest) -> String {
    let unit = compared.unit;
    let cell = |text: &str| Tag("td").with(text);
    let sd = row.sample.sd.map(|sd| unit.shown(sd)).unwrap_or_default();
    let first = format!("<td>{}{}</td>", key(index), escaped(name));
    let start = format!("<tr>{first}{}{}", cell(&unit.shown(row.sample.mean)), cell(&sd));
    let Some(paired) = &row.paired else {
        return format!("{start}<td></td><td></td><td></td><td></td><td></td></tr>");
    };
    let range = if paired.interval.is_some() { interval(unit, paired.interval) } else { String::new() };
    let [signs, probability] = row.sign_test();
    format!(
        "{start}{}{}<td>{}</td>{}{}</tr>",
        cell(&unit.signed(paired.difference.mean)),
        cell(&range),
        forest.row(paired, row.verdict),
        cell(&signs),
        cell(&probability),
    )
}

/// The section that charts the first workload over time under each policy.
fn curves(comparison: &Comparison<'_>, charts: &[Chart<'_>], side: &str) -> String {
    let Some(first) = comparison.design.replicates.first() else { return String::new() };
    let entry = |(index, name)| format!("<span>{}{}</span>", key(index), escaped(name));
    let legend: String = comparison.names().enumerate().map(entry).collect();
    let figure = |chart: &Chart<'_>| {
        let (caption, svg) = (escaped(&chart.caption()), chart.svg(WIDTH));
        format!("<figure class=\"panel\"><figcaption>{caption}</figcaption>{svg}</figure>\n")
    };
    let charts: Vec<String> = charts.iter().map(figure).collect();
    format!(
        "<h2>Over time</h2>\n<p>One workload ({}) under each {side}.</p>\n<div class=\"legend\">{legend}</div>\n{}",
        escaped(&first.to_string()),
        charts.concat()
    )
}

fn definitions(report: &Report<'_>) -> String {
    let figures = report.figures.iter().map(|compared| &compared.quantity);
    let figures = figures.map(|quantity| term(&capital(quantity.title()), &quantity.definition));
    let rest = [
        ("SD", "sample standard deviation across the runs (n - 1)"),
        ("95% interval", INTERVAL_RULE),
        ("p", SIGN_TEST_RULE),
    ];
    let rest = rest.iter().map(|(name, text)| term(name, text));
    format!("<h2>Definitions</h2>\n<dl>{}</dl>", figures.chain(rest).collect::<String>())
}

/// The section with the settings needed to reproduce the results.
fn setup(comparison: &Comparison<'_>, names: &Anonymizer) -> String {
    let design = comparison.design;
    let replicates: Vec<String> = design.replicates.iter().map(ToString::to_string).collect();
    let jobs = design.trace.as_ref().map_or_else(
        || "synthetic, generated from the seed".to_owned(),
        |trace| {
            format!(
                "{}, digest {}",
                switchyard_format::counted(trace.jobs.len(), "job"),
                digest::of_jobs(trace)
            )
        },
    );
    let rows = [
        ("Program", format!("switchyard {}", switchyard_engine::VERSION)),
        ("Workload", comparison.workloads()),
        ("Workloads", replicates.join(", ")),
        ("Jobs", jobs),
        ("Cluster", described(&design.fleet)),
        ("Time limits", design.limits.to_string()),
        ("Overrun", design.overrun.to_owned()),
    ];
    let rows: String = rows.iter().map(|(name, text)| term(name, text)).collect();
    let policies: String = design
        .policies
        .iter()
        .map(|policy| {
            let json = serde_json::to_string(&policy).unwrap_or_default();
            // The other parameters are numbers and keywords, but a script or a Kubernetes profile is the user's own text.
            let is_free_text = policy.order.custom().is_some_and(|_| policy.textbook().is_none());
            let json = match policy.discipline.binds_pods() {
                _ if is_free_text => names.free_text(&json),
                true => names.text(&json),
                false => json,
            };
            format!(
                "<dt>{}</dt><dd>{} / {} / {}<details><summary>All parameters</summary><pre>{}</pre></details></dd>",
                escaped(&policy.name),
                policy.order.name(),
                policy.discipline.name(),
                policy.placement.name(),
                escaped(&json)
            )
        })
        .collect();
    format!(
        "<h2>Setup</h2>\n<dl>{rows}</dl>\n<h2>Policies (order / discipline / placement)</h2>\n<dl>{policies}</dl>"
    )
}
