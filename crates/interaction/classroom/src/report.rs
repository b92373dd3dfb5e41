//! The readable part of a submission.

use switchyard_actions::words::counted;
use switchyard_lessons::lab::Transcript;

use crate::DISCLAIMER;
use crate::replays::{Replayed, verdict};
use crate::score::LabScore;
use crate::submission::HandIn;

const HEAD: &str = r#"<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; color: #1a2230; overflow-wrap: break-word }
h2 { margin: 2.5rem 0 0 } h3 { margin-bottom: .3rem } p { margin: .3rem 0 } small { display: block; color: #565f6e }
table { width: 100%; border-collapse: collapse; table-layout: fixed } th:last-child { width: 5.5rem } tr { break-inside: avoid }
pre { padding: .6rem; white-space: pre-wrap; background: #f5f4f0 }
th, td { padding: .4rem .8rem .4rem 0; border-bottom: 1px solid #dad7ce; text-align: left; vertical-align: top }
</style>
"#;

pub(crate) fn page(hand_in: &HandIn, labs: &[Replayed]) -> String {
    let (name, title) = (escaped(&hand_in.credit(|author| author.name)), escaped(&hand_in.title));
    let mut page = format!(
        "{HEAD}<title>{name}: {title}</title>\n<h1>{title}</h1>\n<p>Handed in by <b>{name}</b></p>\n"
    );
    if hand_in.version > 1 {
        let scores: Vec<LabScore> = labs.iter().map(|lab| LabScore::of(lab, hand_in.version)).collect();
        page += &format!(
            "<p>Student ID: <b>{}</b></p>\n<p>Saved {}</p>\n<p>Score: <b>{} of {}</b></p>\n",
            escaped(&hand_in.credit(|author| author.id)),
            hand_in.date.replace('T', " at ").replace('Z', " UTC"),
            scores.iter().map(LabScore::points).sum::<usize>(),
            scores.iter().map(|score| score.possible).sum::<usize>()
        );
    }
    for lab in labs {
        page +=
            &if hand_in.version > 1 { score_html(lab, hand_in.version) } else { version_1_score_html(lab) };
        for (index, attempt) in lab.attempts.iter().enumerate() {
            page += &format!(
                "<h3>Attempt {}{}</h3>\n",
                index + 1,
                if attempt.is_finished { "" } else { " (not finished)" }
            );
            page += &attempt_html(attempt, hand_in.version);
        }
    }
    page + &format!(
        "<br><small>Switchyard submission, {}. Send this file as is: editing it or saving it from a browser makes it invalid. {DISCLAIMER}</small>\n",
        hand_in.labs_id()
    )
}

fn score_html(lab: &Replayed, version: u64) -> String {
    let score = LabScore::of(lab, version);
    let mut html = format!(
        "<h2>{}</h2>\n<p>Progress: {}. Score: <b>{} of {}</b>.</p>\n",
        escaped(&lab.title),
        score.progress(lab.attempts.len()),
        score.points(),
        score.possible
    );
    for goal in &score.goals {
        html += &format!("<p>{}</p>\n", escaped(goal));
    }
    for (solution, grade) in &lab.best {
        html += &format!(
            "<h3>Challenge \"{}\": {}</h3>\n<p>Result: {}.</p>\n<pre>{}</pre>\n",
            escaped(&solution.step),
            grade.verdict(),
            escaped(&grade.text),
            solution.script.lines().map(escaped).collect::<Vec<_>>().join("\n")
        );
    }
    html
}

fn version_1_score_html(lab: &Replayed) -> String {
    let (correct, questions) = lab.score();
    let mut page = format!("<h2>{}</h2>\n<p>Progress: {}", escaped(&lab.title), lab.progress());
    if !lab.attempts.is_empty() {
        page += &format!(" ({})", counted(lab.attempts.len() as u64, "attempt"));
    }
    if questions > 0 {
        page += &format!(". Correct on the first try: <b>{correct} of {questions}</b>");
    }
    page += ".</p>\n";
    for (step, task) in lab.scripts() {
        let Some(task) = task else { continue };
        let (grade, lines) = (task.grade(&lab.lab), task.script.lines().map(escaped).collect::<Vec<_>>());
        page += &format!(
            "<h3>Challenge \"{}\": {}</h3>\n<p>On the lab's jobs: {}. The gradebook scores it on other jobs.</p>\n<pre>{}</pre>\n",
            escaped(step),
            grade.verdict(),
            escaped(&grade.text),
            lines.join("\n")
        );
    }
    page
}

fn attempt_html(attempt: &Transcript, version: u64) -> String {
    let mut html = String::new();
    for question in &attempt.questions {
        let (answer, reply) = question.answer().map_or(("", ""), |answer| (&answer.text, &answer.reply));
        let [text, answer, reply] = [&question.text, answer, reply].map(escaped);
        html += &format!(
            "<tr><td>{text}<td><b>{answer}</b><small>{reply}</small><td>{}\n",
            verdict(question, version)
        );
    }
    if !html.is_empty() {
        html = format!("<table>\n<tr><th>Question<th>Answer<th>Result\n{html}</table>\n");
    }
    for result in &attempt.results {
        html += &format!("<p>{}</p>\n", escaped(result));
    }
    html
}

/// Escapes text for the content of an HTML element. Control characters wouldn't survive a change of line endings.
fn escaped(text: &str) -> String {
    html_escape::encode_text(text).replace(char::is_control, " ")
}
