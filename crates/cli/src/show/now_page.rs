//! A forecast as text.

use switchyard_experiment::now::{Answer, Line, LiveCluster, Row};

use super::{WIDTH, lines, wrapped};

pub(crate) fn page(live: &LiveCluster, answer: &Answer) -> String {
    let further = match answer.reached {
        Some(_) => "Use a higher --effort to look further ahead.",
        None if answer.approximate_after.is_some() => "Use a higher --effort to skip fewer.",
        None if answer.has_untried_remedies => "Use a higher --effort to try more remedies.",
        None => "",
    };
    let told = |lines: &[Line]| {
        lines.iter().map(|line| format!("{} {}", line.words, line.detail)).collect::<Vec<_>>()
    };
    let mut parts = vec![
        wrapped(&live.summary()),
        format!("{}\n{}", wrapped(&answer.headline), wrapped(&answer.spread)).trim_end().to_owned(),
        wrapped(&format!("{} {further}", answer.cautions.join(" "))),
        section("Why it is pending", std::slice::from_ref(&answer.why)),
    ];
    parts.extend(
        told(&answer.what_ifs)
            .into_iter()
            .enumerate()
            .map(|(place, text)| section(&what_if(answer, place), &[text])),
    );
    if answer.found > usize::from(answer.job.is_some()) {
        parts.push(table(live, answer));
    }
    if answer.job.is_none() && answer.found > 0 {
        parts.push(section("Longest waits", &told(&answer.starved)));
    }
    parts.extend([
        section("What would help", &told(&answer.remedies)),
        section("Assumptions", &live.assumptions),
    ]);
    parts.retain(|part| !part.is_empty());
    parts.join("\n\n")
}

fn what_if(answer: &Answer, place: usize) -> String {
    if answer.what_ifs.len() == 1 { "What if".to_owned() } else { format!("What if {}", place + 1) }
}

fn section(title: &str, items: &[String]) -> String {
    let item = |text: &String| format!("\n- {}", lines(text, WIDTH - 2).join("\n  "));
    let items: String = items.iter().filter(|text| !text.is_empty()).map(item).collect();
    if items.is_empty() { items } else { format!("{title}{items}") }
}

fn table(live: &LiveCluster, answer: &Answer) -> String {
    let mut head = ["job", "user", "request", "expected", "latest"].map(str::to_owned).to_vec();
    head.extend((0..answer.what_ifs.len()).map(|place| what_if(answer, place).to_lowercase()));
    head.extend(answer.what_ifs.is_empty().then(|| "reported reason".to_owned()));
    let cells = |Row { job, user, asks, start, beside, .. }: &Row| {
        let mut cells = vec![
            live.label(*job),
            user.clone(),
            asks.clone(),
            start.about.words(live),
            start.latest_words(live),
        ];
        cells.extend(beside.iter().map(|(range, _)| range.about.words(live)));
        cells.extend(
            live.reported(*job)
                .filter(|_| beside.is_empty())
                .map(|said| said.reason.chars().take(24).collect()),
        );
        cells
    };
    let rows: Vec<Vec<String>> = [head].into_iter().chain(answer.rows.iter().map(cells)).collect();
    let width = |column: usize| {
        rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.chars().count().min(WIDTH)).max()
    };
    let widths: Vec<usize> = (0..).map_while(width).collect();
    let line = |row: &Vec<String>| {
        row.iter()
            .zip(&widths)
            .map(|(cell, width)| format!("{cell:width$}  "))
            .collect::<String>()
            .trim_end()
            .to_owned()
    };
    let more = answer.found - answer.rows.len();
    rows.iter()
        .map(line)
        .chain((more > 0).then(|| format!("and {more} more (use --all to list them)")))
        .collect::<Vec<_>>()
        .join("\n")
}
