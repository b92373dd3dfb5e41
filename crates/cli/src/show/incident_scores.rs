//! An answerer's scores, compared with baselines that never query the cluster.

use serde_json::{Value, json};
use switchyard_format::counted;
use switchyard_incident::{Answer, Baseline, DEGENERATE_ABOVE, Incident, Score, baselines, best_constant};

use crate::incident::Task;

type Given<'a> = (&'a [Task<'a>], &'a [Option<Answer>]);

fn name(row: &Baseline) -> String {
    row.always.map_or("uniform".to_owned(), |component| format!("always:{}", component.word()))
}

fn score_of((tasks, answers): Given<'_>) -> Score {
    let mut score = Score::default();
    tasks.iter().zip(answers).for_each(|((incident, _), answer)| score.add(incident, answer.as_ref()));
    score
}

pub(crate) fn page(incidents: &[&Incident], given: Option<Given<'_>>, as_json: bool) -> String {
    let (blind, (constant, depth)) = (baselines(incidents), best_constant(incidents));
    let is_degenerate = depth > DEGENERATE_ABOVE + 1e-9;
    if as_json {
        let blind = blind.iter().map(|row| json!({ "answerer": name(row), "depth": row.depth, "brier": row.brier, "confidence": row.confidence }));
        let mut object = given.map_or(json!({}), answers_json);
        (object["incidents"], object["baselines"], object["degenerate"]) =
            (incidents.len().into(), blind.collect(), is_degenerate.into());
        return super::json(&object);
    }
    let mut page = given.map(answers_table).unwrap_or_default();
    page +=
        &format!("{:28}  depth  Brier", format!("Blind guesses, {}", counted(incidents.len(), "incident")));
    for row in blind.iter().take(if given.is_some() { 3 } else { usize::MAX }) {
        page += &format!("\n{:28}  {:.3}  {:.3}", name(row), row.depth, row.brier);
    }
    if is_degenerate {
        let warning = format!(
            "This set is degenerate: always:{} scores {depth:.3}, which is above {DEGENERATE_ABOVE}. An agent could score this well without diagnosing anything, so add incidents with other causes.",
            constant.word()
        );
        page += &format!("\n\n{}", super::wrapped(&warning));
    }
    page
}

fn answers_json(given: Given<'_>) -> Value {
    let rows = given.0.iter().zip(given.1).map(|((incident, seed), answer)| {
        let credit = answer.as_ref().map_or(0.0, |answer| incident.credit(answer.component));
        json!({ "task": incident.task(), "id": incident.id, "seed": seed, "cause": incident.cause(), "answer": answer, "credit": credit })
    });
    let score = score_of(given);
    let mut figures = json!(score);
    (figures["depth"], figures["brier"]) = (score.depth().into(), score.brier().into());
    json!({ "score": figures, "answers": Value::from_iter(rows) })
}

fn answers_table(given: Given<'_>) -> String {
    let mut rows: Vec<_> = given.0.iter().zip(given.1).collect();
    rows.sort_by_key(|((incident, seed), _)| (&incident.id, *seed));
    let width = rows.iter().map(|(task, _)| task.0.id.len()).max().unwrap_or(0).max(2);
    let mut page = format!("{:width$}  seed  {:21}  {:21}  conf  credit\n", "id", "cause", "answer");
    for ((incident, seed), answer) in rows {
        let said = answer.as_ref().map_or("(missing)".to_owned(), |answer| {
            format!(
                "{:21}  {:.2}    {:.2}",
                answer.component.word(),
                answer.confidence,
                incident.credit(answer.component)
            )
        });
        page += &format!("{:width$}  {seed:4}  {:21}  {said}\n", incident.id, incident.cause().word());
    }
    let score = score_of(given);
    let of = |count: u32, all: u32| format!("{count} of {all}");
    let figures = super::table(&[
        ("depth", format!("{:.3} (mean credit; 1 is best)", score.depth())),
        ("Brier score", format!("{:.3} (0 is best)", score.brier())),
        (
            "missing answers",
            of(score.missing, score.tasks)
                + if score.missing > 0 {
                    " (each scores 0; use --only and --seeds to select tasks)"
                } else {
                    ""
                },
        ),
        ("abstentions", of(score.abstentions, score.tasks)),
        ("correct abstentions", of(score.correct_abstentions, score.undiagnosable)),
        ("overconfident guesses", of(score.overconfident_guesses, score.undiagnosable)),
        ("wrong actions", of(score.wrong_actions, score.actions)),
        ("cause ruled out", of(score.cause_ruled_out, score.tasks)),
    ]);
    format!("{page}\n{figures}\n\n")
}
