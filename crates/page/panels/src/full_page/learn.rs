//! Learn: the course as a page of chapters, and its glossary.

use switchyard_controls::intent::{FullPage, Intent, LabIntent, TeachIntent};
use switchyard_lessons::lab::{CHAPTERS, Glossary, LabList, LearnStage, ListEntry};

use super::{Contents, leaves};
use crate::html::{Element, group, picture, text};
use crate::page::PageView;

#[derive(Clone, Copy, Debug)]
pub struct LearnView<'a> {
    pub list: &'a LabList,
    pub glossary: &'a Glossary,
    pub incident: LearnStage,
    pub is_loading: bool,
    /// Why a lab or the list can't be opened.
    pub problem: Option<&'a str>,
}

impl LearnView<'_> {
    fn subtitle(&self, usual: &str) -> Element {
        match self.problem {
            Some(problem) => text("p.problem", problem),
            None => text("p", if self.is_loading { "Loading\u{2026}" } else { usual }),
        }
    }
}

pub(super) fn course(view: LearnView<'_>, behind: &PageView) -> Contents {
    let labs = view.list.course();
    let mut body = Vec::new();
    if !labs.is_empty() {
        body.push(
            group("div.suggestions", [suggestion(&labs)])
                .with(behind.has_essay.then(essays).into_iter().flatten()),
        );
        body.push(group("div.chapters", (0..CHAPTERS.len()).map(|index| chapter(view, index))));
    } else if !view.is_loading {
        body.push(text("button", "Try again").sends(&Intent::Lab(LabIntent::ShowList)));
    }
    Contents {
        title: "Learn how a GPU cluster works, one idea at a time.",
        subtitle: view
            .subtitle("Each lab in the course gives you a goal. Try it first, and then read why it works."),
        body: group("div.course", body),
        footer: vec![progress(view.list), other_links(behind)],
    }
}

/// Suggests the first lab that is new, then one that is unfinished, and after the last one an incident.
fn suggestion(labs: &[&ListEntry]) -> Element {
    let is_visited = |lab: &&ListEntry| lab.stage != LearnStage::New;
    let next = labs.iter().filter(|lab| lab.stage != LearnStage::Done).min_by_key(|lab| lab.stage);
    let Some(lab) = next else {
        let words = lines(
            "You've finished the course",
            "What broke?",
            "Track down a hidden fault using real admin commands.",
        );
        let start = text("button.gold", "Start an incident").sends(&Intent::Lab(LabIntent::Incident));
        return group("div.tile.next", [picture("Operations"), words, start]);
    };
    let label = if labs.iter().any(is_visited) { "Up next" } else { "Start here" };
    let start = text("a.button.gold", "Start the lab").lab_link(&lab.name);
    group(
        "div.tile.next",
        [picture(lab.chapter.as_deref().unwrap_or_default()), lines(label, &lab.title, &lab.about), start],
    )
}

fn essays() -> [Element; 2] {
    [
        (
            "Or read an essay",
            "Why is my job pending?",
            "The main ideas, with live figures.",
            "essay/index.html",
        ),
        (
            "And its sequel",
            "Four beliefs, tested",
            "Guess first, and then try it.",
            "essay/beliefs/index.html",
        ),
    ]
    .map(|(label, title, about, address)| {
        group("a.tile.next", [lines(label, title, about)]).external_link(address)
    })
}

fn lines(label: &str, title: &str, about: &str) -> Element {
    group("div", [text("p.muted", label), text("h3", title), text("p.muted", about)])
}

fn chapter(view: LearnView<'_>, index: usize) -> Element {
    let (title, about) = CHAPTERS[index];
    let (electives, labs): (Vec<_>, Vec<_>) =
        view.list.chapter(title).into_iter().partition(|lab| lab.elective);
    let done = labs.iter().filter(|lab| lab.stage == LearnStage::Done).count();
    let count = (!labs.is_empty()).then(|| text("p.muted", format!("{done} of {}", labs.len())));
    let heading = group("div.heading", [text("h3", format!("{} {title}", index + 1))]).with(count);
    let mut course = group("ul.required", lab_links(&labs));
    // Incidents conclude the course.
    if index + 1 == CHAPTERS.len() {
        let incident = marked("button", "Diagnose an incident", view.incident);
        course.children.push(group("li", [incident.sends(&Intent::Lab(LabIntent::Incident))]));
    }
    let electives = (!electives.is_empty())
        .then(|| [text("p.small", "Electives"), group("ul.electives", lab_links(&electives))]);
    group(
        "div.tile.chapter",
        [picture(title), heading, text("p.muted", about), meter(done, labs.len()), course],
    )
    .with(electives.into_iter().flatten())
}

fn marked(tag: &'static str, title: &str, stage: LearnStage) -> Element {
    let (mark, state) = match stage {
        LearnStage::Done => ("span.mark.done", Some("done")),
        LearnStage::Started => ("span.mark.started", Some("started")),
        LearnStage::New => ("span.mark", None),
    };
    group(tag, [text(mark, ""), text("span", title)])
        .set_some("aria-label", state.map(|state| format!("{title} ({state})")))
}

fn lab_links(labs: &[&ListEntry]) -> Vec<Element> {
    let links = labs.iter().map(|lab| {
        let link = marked("a", &lab.title, lab.stage).set("title", &lab.about);
        group("li", [link.lab_link(&lab.name)])
    });
    links.collect()
}

fn meter(done: usize, all: usize) -> Element {
    text("div.meter", "").set("--done", format!("{}%", 100 * done / all.max(1)))
}

fn progress(list: &LabList) -> Element {
    let labs = list.course();
    let done = labs.iter().filter(|lab| lab.stage == LearnStage::Done).count();
    let started = labs.iter().filter(|lab| lab.stage == LearnStage::Started).count();
    let rest = if started > 0 { format!(", {started} started") } else { String::new() };
    let reset = || text("button.quiet", "Reset progress").sends(&Intent::Lab(LabIntent::ResetProgress));
    group("div", [text("p", format!("{done} of {} labs done{rest}", labs.len()))])
        .with(list.0.iter().any(|lab| lab.stage != LearnStage::New).then(reset))
}

fn other_links(behind: &PageView) -> Element {
    let is_presenting = behind.location.has_slides();
    let copy =
        behind.lab.as_ref().and_then(|lab| lab.step_number).map(|_| {
            leaves(text("button.quiet", "Copy and edit this lab"), Intent::Teach(TeachIntent::CopyLab))
        });
    let links = [
        text("a.button.quiet", "Sandbox").lab_link("sandbox"),
        leaves(text("button.quiet", "Guided tour"), Intent::ExplainNext),
        text("a.button.quiet", "Glossary").page_link(FullPage::Glossary),
        leaves(
            text("button.quiet", if is_presenting { "Stop presenting" } else { "Present" }),
            Intent::ToggleProjector,
        ),
        leaves(text("button.quiet", "Edit a lab"), Intent::Teach(TeachIntent::Edit)),
        leaves(text("button", "Share as assignment"), Intent::Teach(TeachIntent::Assign)),
    ];
    group("div.links", copy).with(links)
}

pub(super) fn glossary(view: LearnView<'_>) -> Contents {
    let terms = view.glossary.0.iter().map(|(term, meaning, name)| {
        let link = view.list.find(name).map(|lab| group("dd", [text("a", &lab.title).lab_link(name)]));
        group("div", [text("dt", term), text("dd.muted", meaning)]).with(link)
    });
    Contents {
        title: "Glossary",
        subtitle: view.subtitle("Each term links to the lab that demonstrates it."),
        body: group("dl.glossary", terms),
        footer: vec![text("a.button", "All labs").page_link(FullPage::Learn)],
    }
}
