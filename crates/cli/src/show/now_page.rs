//! A forecast as text.

use switchyard_forecast::{Answer, Line, LiveCluster, NO_NEW_JOBS, Row, Start, TeamCost};
use switchyard_format::{left_aligned, wrap};
use switchyard_queues::{JobState, QueueStatus};

use super::{WIDTH, wrapped};

/// Everything that doesn't depend on the remedies.
pub(crate) fn forecast(live: &LiveCluster, answer: &Answer) -> String {
    let further = match answer.reached {
        Some(_) => "Use a higher --effort to look further ahead.",
        None if answer.approximate_after.is_some() => {
            "Use a higher --effort to skip fewer scheduling passes."
        }
        None => "",
    };
    let forecast = [&answer.headline, &answer.calibration, &answer.spread].map(String::clone);
    // A what-if is the question, so its answer comes first.
    let mut parts = vec![wrapped(&live.summary())];
    let about_job = answer.job.map(|job| format!(", for job {}", live.label(job))).unwrap_or_default();
    for (place, text) in told(&answer.what_ifs).into_iter().enumerate() {
        let costs = answer.team_costs(place);
        let summary = costs.map(|costs| costs.summary.clone()).unwrap_or_default();
        parts.push(section(&(what_if(answer, place) + &about_job), &[text, summary]));
        parts.extend(costs.map(|costs| {
            let rows = costs.teams.iter().map(|team| team.cells().to_vec());
            left_aligned(&TeamCost::COLUMNS.map(|(name, _)| name), rows.collect(), WIDTH)
        }));
    }
    parts.extend([
        if answer.what_ifs.is_empty() {
            forecast
                .map(|text| wrapped(&text))
                .into_iter()
                .filter(|text| !text.is_empty())
                .collect::<Vec<_>>()
                .join("\n")
        } else {
            section("If nothing changes", &forecast)
        },
        wrapped(&format!("{} {further}", answer.cautions.join(" "))),
        section("Why it is pending", std::slice::from_ref(&answer.why)),
    ]);
    parts.extend(steps(answer));
    if answer.found > usize::from(answer.job.is_some()) {
        parts.push(table(live, answer));
    }
    parts.extend(answer.queues.as_ref().map(|report| queue_table(&report.now.queues)));
    if answer.job.is_none() && answer.found > 0 {
        parts.push(section("Longest waits", &told(&answer.starved)));
    }
    paragraphs(parts)
}

/// The sections that follow the [`forecast`].
pub(crate) fn remedies_and_assumptions(live: &LiveCluster, answer: &Answer) -> String {
    let mut remedies = told(&answer.remedies);
    let has_named_effort = answer.reached.is_some() || answer.approximate_after.is_some();
    if let Some(untried) = remedies.last_mut().filter(|_| answer.has_untried_remedies && !has_named_effort) {
        untried.push_str(" Use a higher --effort to try more remedies.");
    }
    paragraphs(vec![section("What would help", &remedies), section("Assumptions", &live.assumptions)])
}

fn paragraphs(mut parts: Vec<String>) -> String {
    parts.retain(|part| !part.is_empty());
    parts.join("\n\n")
}

fn told(lines: &[Line]) -> Vec<String> {
    lines.iter().map(|line| format!("{} {}", line.words, line.detail)).collect()
}

fn what_if(answer: &Answer, place: usize) -> String {
    if answer.what_ifs.len() == 1 { "What if".to_owned() } else { format!("What if {}", place + 1) }
}

fn section(title: &str, items: &[String]) -> String {
    let item = |text: &String| format!("\n- {}", wrap(text, WIDTH - 2).join("\n  "));
    let items: String = items.iter().filter(|text| !text.is_empty()).map(item).collect();
    if items.is_empty() { items } else { format!("{title}{items}") }
}

/// The queue manager's reasoning about the job in focus.
pub(crate) fn steps(answer: &Answer) -> Option<String> {
    let chart = &answer.queues.as_ref()?.now;
    let steps = chart.steps.get(&answer.job?)?.iter().map(|step| format!("{} {}", step.text, step.detail));
    Some(section(&format!("How {} decided", chart.scheduler.project()), &steps.collect::<Vec<_>>()))
}

fn queue_table(queues: &[QueueStatus]) -> String {
    let number = |gpus: f64| ((gpus * 100.0).round() / 100.0).to_string();
    let cells = |queue: &QueueStatus| {
        let of_leaf = |text: String| if queue.is_leaf { text } else { String::new() };
        let running = queue.jobs.iter().filter(|job| job.state == JobState::Running).count();
        vec![
            queue.name.to_string(),
            queue.parent.map(|parent| queues[parent].name.to_string()).unwrap_or_default(),
            queue.quota.map_or_else(|| "unlimited".to_owned(), number),
            number(queue.used),
            of_leaf(running.to_string()),
            of_leaf((queue.jobs.len() - running).to_string()),
            of_leaf(if queue.reclaims { "on" } else { "off" }.to_owned()),
        ]
    };
    let head = ["queue", "parent", "GPU quota", "GPUs used", "running", "pending", "reclaim"];
    left_aligned(&head, queues.iter().map(cells).collect(), WIDTH)
}

fn table(live: &LiveCluster, answer: &Answer) -> String {
    let owner = if answer.queues.is_some() { "queue" } else { "user" };
    let mut head = ["job", owner, "request", "expected", "latest"].map(str::to_owned).to_vec();
    let is_calibrated = answer.is_calibrated();
    head.extend(is_calibrated.then(|| "80% range".to_owned()));
    head.extend((0..answer.what_ifs.len()).map(|place| what_if(answer, place).to_lowercase()));
    head.extend(answer.what_ifs.is_empty().then(|| "reported reason".to_owned()));
    let cells = |Row { job, user, asks, start, calibrated, beside, .. }: &Row| {
        let mut cells = vec![
            live.label(*job),
            user.clone(),
            asks.clone(),
            start.about.words(live),
            start.latest_words(live),
        ];
        cells.extend(is_calibrated.then(|| calibrated.map(|range| range.words(live)).unwrap_or_default()));
        cells.extend(beside.iter().map(|(range, _)| range.about.words(live)));
        cells.extend(
            live.reported(*job)
                .filter(|_| beside.is_empty())
                .map(|said| said.reason.chars().take(24).collect()),
        );
        cells
    };
    let head: Vec<&str> = head.iter().map(String::as_str).collect();
    let table = left_aligned(&head, answer.rows.iter().map(cells).collect(), WIDTH);
    let more = match answer.found - answer.rows.len() {
        0 => String::new(),
        more => format!("\nand {more} more (use --all to list them)"),
    };
    if answer.rows.iter().all(|row| matches!(row.start.about, Start::Never | Start::Unknown)) {
        return format!("{table}{more}");
    }
    let bound = if is_calibrated { "\nThe end of the 80% range is also the 90% bound." } else { "" };
    format!("{table}{more}\n\"latest\" is the latest start in any run, {NO_NEW_JOBS}.{bound}")
}
