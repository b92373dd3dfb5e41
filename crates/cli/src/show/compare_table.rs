//! Formats a comparison as text, within 80 columns if the policy names allow.

use switchyard_engine::comparison::{Compared, Comparison, Row};
use switchyard_engine::metric::MetricUnit;
use switchyard_engine::teams::TeamTable;
use switchyard_engine::verdict::ENOUGH;
use switchyard_format::{Columns, NOTHING, aligned, column_width};
use switchyard_runs::fleet::described;

use super::{WIDTH, teams, wrapped};

/// The indentation of the rows below a metric's name.
const INDENT: usize = 2;
/// Marks a difference whose interval doesn't contain 0.
const CLEAR: &str = "*";

pub(crate) fn page(comparison: &Comparison<'_>) -> String {
    let design = comparison.design;
    let head = super::table(&[
        ("workload", comparison.workloads()),
        ("fleet", described(&design.fleet)),
        ("time limits", design.limits.to_string()),
        ("overrun", design.overrun.to_owned()),
        ("bounded slowdown", design.slowdown.definition()),
    ]);
    let rest = if comparison.metrics.is_empty() { String::new() } else { all_figures(comparison) };
    let cautions: String = comparison
        .cautions()
        .iter()
        .map(|words| format!("\n\n{}", wrapped(&super::visible(words))))
        .collect();
    let first = comparison.names().next().unwrap_or_default();
    let (figures, reading) = (figures(comparison), wrapped(&comparison.reading(first)));
    let unmodeled: String =
        comparison.unmodeled_settings().iter().map(|words| wrapped(words) + "\n\n").collect();
    let tables = TeamTable::of_comparison(comparison, &comparison.titles());
    let teams: String = tables.iter().map(|table| format!("\n\n{}", teams::table(table))).collect();

    let sizes = switchyard_report::brief::losers(comparison);
    format!("{unmodeled}{head}\n\n{figures}\n\n{reading}\n\n{sizes}{teams}{rest}{cautions}")
}

/// The default metrics, one block each.
fn figures(comparison: &Comparison<'_>) -> String {
    let several = comparison.design.replicates.len() > 1;
    let blocks: Vec<&Compared> = comparison.figures.iter().chain(&comparison.additional).collect();
    let rows = |compared: &Compared| -> Vec<Vec<String>> {
        let cells = |(name, row): (&str, &Row)| {
            [vec![format!("{:INDENT$}{name}", "")], row.cells(compared.unit, several)].concat()
        };
        comparison.names().zip(&compared.rows).map(cells).collect()
    };
    let headings: Vec<String> =
        [""].iter().chain(comparison.columns().iter()).map(|&title| title.to_owned()).collect();
    let mut columns = Columns::fitting(
        &blocks.iter().flat_map(|compared| rows(compared)).chain([headings.clone()]).collect::<Vec<_>>(),
    );
    let numbers: usize = columns.widths[1..].iter().map(|width| width + 2).sum();
    columns.widths[0] = columns.widths[0].min(WIDTH.saturating_sub(numbers));
    let mut lines = vec![columns.line(&headings)];
    for compared in blocks {
        lines.push(format!("{}{}", compared.quantity.name, compared.unit.head()));
        for mut row in rows(compared) {
            // A name that doesn't fit gets its own line.
            if row[0].chars().count() > columns.widths[0] {
                lines.push(std::mem::take(&mut row[0]));
            }
            lines.push(columns.line(&row));
        }
        lines.push(String::new());
    }
    lines.pop();
    lines.join("\n")
}

/// All metrics that differ between policies, one per line.
fn all_figures(comparison: &Comparison<'_>) -> String {
    let differs = |compared: &&Compared| compared.differs();
    let shown: Vec<&Compared> = comparison.metrics.iter().filter(differs).collect();
    let same = comparison.metrics.len() - shown.len();
    let mut rows: Vec<Vec<String>> = Vec::new();
    for compared in shown {
        let name = format!("{}{}", compared.quantity.name, compared.unit.head());
        rows.push(
            [name].into_iter().chain(compared.rows.iter().map(|row| mean(compared.unit, row))).collect(),
        );
    }
    let names: Vec<String> =
        comparison.design.policies.iter().map(|policy| policy.name.to_string()).collect();
    let label = column_width(&rows, 0);
    let named: usize = names.iter().map(|name| name.chars().count().max(10) + 4).sum();
    // Use numbers as column headers if the names don't fit.
    let by_number = label + named > WIDTH;
    let number = |place: usize| format!("({})", place + 1);
    let heads: Vec<String> = if by_number {
        (0..names.len()).map(number).collect()
    } else {
        names.iter().map(|name| format!("{name} ")).collect()
    };
    let legend = names.iter().enumerate().map(|(place, name)| format!("\n{} {name}", number(place)));
    let legend: String = if by_number { legend.collect() } else { String::new() };
    rows.insert(0, [String::new()].into_iter().chain(heads).collect());
    let several = comparison.design.replicates.len() > 1;
    let marks = if several {
        format!(
            " {CLEAR} marks a clear difference from the first policy, which takes at least {ENOUGH} workloads."
        )
    } else {
        String::new()
    };
    let text = format!(
        "Means of all metrics across the workloads (see `replay --metrics` for definitions).{marks} Another {same} metrics are identical under all policies and are not shown."
    );
    format!("\n\n{}{legend}\n\n{}", wrapped(&text), aligned(&rows))
}

/// Formats a mean, followed by its significance marker or a space.
fn mean(unit: MetricUnit, row: &Row) -> String {
    if row.sample.n == 0 {
        return format!("{NOTHING} ");
    }
    let mark = if row.is_clear() { CLEAR } else { " " };
    format!("{}{mark}", unit.shown(row.sample.mean))
}
