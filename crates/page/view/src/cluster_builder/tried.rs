//! The answers about the cluster in the form, which stay as the rows of a list until that cluster changes.

use switchyard_drawing::{ChangeList, ChangeRow};
use switchyard_engine::metric::Metric;
use switchyard_engine::what_if::{Answer, Bar};

use super::QuestionsView;
use crate::scenes::side_by_side::LIST_TITLE;

const MOST_ROWS: usize = 10;

/// Each question as it was entered, with its answer.
#[derive(Clone, Debug, Default)]
pub(super) struct Tried(Vec<(String, Answer)>);

#[derive(Clone, Debug, PartialEq)]
pub struct TriedView {
    pub list: ChangeList,
    /// The question of each row after the first.
    pub questions: Vec<String>,
}

impl Tried {
    pub(super) fn answer(&self, question: &str) -> Option<&Answer> {
        self.0.iter().find(|(asked, _)| asked == question).map(|(_, answer)| answer)
    }

    pub(super) fn add(&mut self, question: &str, answer: &Answer) {
        self.0.retain(|(asked, _)| asked != question);
        self.0.push((question.to_owned(), answer.clone()));
        self.0.drain(..self.0.len().saturating_sub(MOST_ROWS));
    }

    /// `None` while the only answer is the one that is shown in full.
    pub(super) fn view(&self, menu: &QuestionsView) -> Option<TriedView> {
        self.0.iter().find(|(asked, _)| *asked != menu.current)?;
        let value = |secs: f64| (secs, Metric::MeanWait.text(secs));
        let baseline = self.0.iter().find_map(|(_, answer)| wait_of(answer)).map(|bar| bar.values[0]);
        let row = |(question, answer): &(String, Answer)| {
            // A question about failures may assume another baseline.
            let bar = wait_of(answer)
                .filter(|bar| Some(value(bar.values[0]).1) == baseline.map(|secs| value(secs).1));
            let judged = bar.filter(|_| answer.mismatch.is_none());
            let is_about_wait = judged.is_some() && answer.curve.is_none() && !answer.detail.is_empty();
            let fact = if is_about_wait { &answer.detail } else { answer.finding() };
            ChangeRow {
                name: menu.title_of(question).unwrap_or_else(|| answer.titles()[1].clone()),
                value: bar.map(|bar| value(bar.values[1])),
                range: judged.and_then(|bar| Some(bar.interval?.map(|change| bar.values[0] + change))),
                is_clear: judged.is_some_and(|bar| bar.is_clear),
                fact: match *question == menu.current {
                    // The whole answer is right below the list.
                    true => String::new(),
                    false => judged.and_then(|_| answer.worst_cost()).unwrap_or_else(|| fact.to_owned()),
                },
            }
        };
        let first =
            ChangeRow { name: "Baseline".to_owned(), value: baseline.map(value), ..ChangeRow::default() };
        let list = ChangeList {
            title: LIST_TITLE.to_owned(),
            scale: ["Mean wait, with its 95% interval", "Mean wait"].map(str::to_owned),
            rows: [first].into_iter().chain(self.0.iter().map(row)).collect(),
            selected: self.0.iter().position(|(asked, _)| *asked == menu.current).map(|index| index + 1),
        };
        Some(TriedView { list, questions: self.0.iter().map(|(asked, _)| asked.clone()).collect() })
    }
}

fn wait_of(answer: &Answer) -> Option<&Bar> {
    let answer = answer.with_inferred_limits.as_deref().unwrap_or(answer);
    answer.bars.iter().find(|bar| bar.metric == Metric::MeanWait)
}
