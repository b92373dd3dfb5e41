//! The list of incidents, and one case with or without its answer.

use serde_json::{Value, json};
use switchyard_incident::{Case, Catalog, Component, Incident};
use switchyard_sim::World;
use switchyard_terminal::PROMPT;

use crate::commands::incident::ShowArgs;

pub(crate) fn list(catalog: &Catalog, as_json: bool) -> String {
    let all = catalog.all().iter();
    if as_json {
        let object = |one: &Incident| {
            json!({
                "id": one.id, "task": one.task(), "title": one.title, "family": one.family.word(), "difficulty": one.difficulty.word(),
                "measured": one.verification.measured, "blocked": one.blocked,
            })
        };
        return super::json(&all.map(object).collect::<Vec<_>>());
    }
    let width = all.clone().map(|one| one.id.len()).max().unwrap_or(0).max(2);
    let row = |id: &str, task: &str, family: &str, difficulty: &str, title: &str| {
        format!("{id:width$}  {task:12}  {family:16}  {difficulty:13}  {title}")
    };
    let rows = all.map(|one| {
        let title = one
            .blocked
            .as_ref()
            .map_or(one.title.clone(), |reason| format!("{} (blocked: {reason})", one.title));
        row(&one.id, &one.task(), one.family.word(), one.difficulty.word(), &title)
    });
    rows.fold(row("id", "task", "family", "difficulty", "title"), |page, row| page + "\n" + &row)
}

pub(crate) fn case(case: &Case, world: &World, args: &ShowArgs) -> String {
    let (incident, link) = (&case.incident, format!("#v=1&incident={}", case.ticket));
    let printed = |line: &str| {
        let answer = switchyard_terminal::answer(world, line);
        let remark = if answer.intents.is_empty() {
            ""
        } else {
            "(This command only takes effect on the web page.)\n"
        };
        (!answer.hangs).then(|| answer.text + remark)
    };
    if args.json {
        let looks: Vec<_> = args
            .run
            .iter()
            .map(|line| (line, printed(line)))
            .map(|(line, output)| json!({ "line": line, "hangs": output.is_none(), "output": output }))
            .collect();
        let mut object = json!({
            "number": case.ticket.to_string(), "link": link, "symptom": incident.symptom, "reported_s": case.reported_at().as_secs_f64(),
            "simulated_s": world.now().as_secs_f64(), "digest": world.digest().to_string(), "run": looks,
        });
        if args.reveal {
            object["answer"] = answer_json(case);
        }
        return super::json(&object);
    }
    let mut page = super::table(&[
        ("incident", case.ticket.to_string()),
        ("link", link),
        ("reported at", case.reported_at().to_string()),
        ("symptom", format!("\"{}\"", incident.symptom)),
        ("digest", world.digest().to_string()),
    ]);
    for line in &args.run {
        page += &format!(
            "\n\n{PROMPT}{line}\n{}",
            printed(line).as_deref().map_or("(The command hangs.)", str::trim_end)
        );
    }
    page + "\n\n"
        + &if args.reveal {
            answer(case)
        } else {
            "Investigate with --run COMMAND (try --run help). Use --reveal to see the answer.".to_owned()
        }
}

fn answer_json(case: &Case) -> Value {
    let incident = &case.incident;
    let chain = incident.chain.iter().map(|hop| {
        let evidence: Vec<_> = hop.evidence.iter().map(|check| &check.run).collect();
        json!({ "component": hop.component, "at_s": hop.at.as_secs_f64(), "state": hop.state, "evidence": evidence })
    });
    let credits = incident.scoring.iter().map(
        |entry| json!({ "component": entry.component, "credit": entry.credit, "rationale": entry.rationale }),
    );
    let distractors = incident
        .distractors
        .iter()
        .map(|one| json!({ "component": one.component, "why": one.why, "check": one.check.run }));
    json!({
        "id": incident.id, "title": incident.title, "cause": incident.cause(), "fault_s": case.fault_at().as_secs_f64(), "chain": Value::from_iter(chain),
        "scoring": Value::from_iter(credits), "distractors": Value::from_iter(distractors), "helpful": incident.helpful, "lesson": incident.lesson,
    })
}

fn answer(case: &Case) -> String {
    let (incident, verification) = (&case.incident, &case.incident.verification);
    let mut rows = vec![(
        "cause",
        format!("{}: {} ({}), at {}", incident.cause().word(), incident.title, incident.id, case.fault_at()),
    )];
    for hop in &incident.chain {
        rows.push((
            "chain",
            format!(
                "{} after {} s: {} See: {}",
                // Naming the component would suggest that it is the cause.
                if incident.cause() == Component::Unknown { "seen" } else { hop.component.word() },
                hop.at.as_secs_f64(),
                hop.state,
                hop.evidence.first().map_or("", |check| &check.run)
            ),
        ));
    }
    rows.extend(incident.scoring.iter().map(|entry| {
        ("credit", format!("{:.2} {}: {}", entry.credit, entry.component.word(), entry.rationale))
    }));
    rows.extend(
        incident.distractors.iter().map(|one| {
            ("distractor", format!("{}: {} See: {}", one.component.word(), one.why, one.check.run))
        }),
    );
    rows.push(("lesson", incident.lesson.clone()));
    rows.push(("source", verification.method.clone()));
    rows.extend(
        verification.observations.iter().map(|one| ("observed", format!("after {}: {}", one.at, one.seen))),
    );
    rows.extend(verification.caveats.clone().map(|caveats| ("caveat", caveats)));
    super::table(&rows)
}
