//! The figures of the top bar: as many as fit, the most important first.

use egui::{Color32, Ui};
use switchyard_view::mark::Mark;
use switchyard_view::topbar::{self, Figure, TopbarView};

use crate::access::Accessible;
use crate::marks::mark_ui;
use crate::ui_colours::UiColours;
use crate::widgets::{bar_rule, figure, medium_font, strong_font};

const SPACING: f32 = 5.0;
/// Room for a mark, and for a rule between two figures.
const MARK: f32 = 14.0 + SPACING;
const RULE: f32 = 9.0 + SPACING;

#[derive(Clone, Copy)]
struct Entry<'a> {
    value: &'a str,
    label: &'a str,
    about: &'a str,
    mark: Option<Mark>,
    colour: Color32,
}

impl Entry<'_> {
    fn width(&self, ui: &Ui) -> f32 {
        let width =
            |text: &str, font, colour| ui.painter().layout_no_wrap(text.to_owned(), font, colour).size().x;
        let label = width(self.label, medium_font(11.5), UiColours::of(ui).muted);
        label.max(width(self.value, strong_font(15.0), self.colour)) + self.mark.map_or(0.0, |_| MARK)
    }
}

/// Fills what is left of the bar, from the right.
pub(super) fn figures_ui(ui: &mut Ui, view: &TopbarView, narrow: bool) {
    let colours = UiColours::of(ui);
    let [mut safety, jobs, waiting, busy] =
        [&view.invariants, &view.jobs, &view.pending, &view.utilisation].map(
            |Figure { value, label, about }| Entry { value, label, about, mark: None, colour: colours.text },
        );
    safety.mark = Some(match (view.all_hold, &view.sabotage) {
        (false, _) => Mark::Cross,
        (true, Some(_)) => Mark::Broken,
        (true, None) => Mark::Check,
    });
    if let Some((rules, all)) = view.sabotage.as_ref().filter(|_| view.all_hold) {
        safety = Entry { value: "Sabotage", label: rules, about: all, ..safety };
    }
    let leader = Entry {
        value: &view.leader.value,
        label: "leader",
        about: &view.leader.about,
        mark: view.leader.there.then_some(Mark::Crown),
        colour: if view.leader.there { colours.text } else { colours.bad },
    };
    let letter = Entry { value: leader.value.split(' ').next().unwrap_or_default(), ..leader };
    let alarm = Entry { value: if view.all_hold { "rule" } else { safety.value }, label: "broken", ..safety };
    let trouble = !view.all_hold || view.sabotage.is_some();
    // With their places from the right; a later entry for a place is the longer form of an earlier one.
    let by_importance =
        [(0, alarm), (1, letter), (2, waiting), (3, busy), (1, leader), (2, jobs), (0, safety)];
    let gap = SPACING + if narrow { SPACING } else { RULE };
    let mut room = ui.available_width() + gap - SPACING;
    let mut chosen = [(None, 0.0); 4];
    for (place, entry) in by_importance.into_iter().skip(usize::from(!trouble)) {
        let width = entry.width(ui) + gap;
        if width - chosen[place].1 <= room {
            room -= width - chosen[place].1;
            chosen[place] = (Some(entry), width);
        }
    }
    ui.spacing_mut().item_spacing.x = SPACING;
    for (place, entry) in chosen.into_iter().filter_map(|(entry, _)| entry).enumerate() {
        match place {
            0 => {}
            _ if narrow => ui.add_space(SPACING),
            _ => bar_rule(ui, 26.0),
        }
        let Entry { value, label, about, mark, colour } = entry;
        figure(ui, (value, strong_font(15.0)), colour, label, about).reads(|| topbar::spoken(value, label));
        if let Some(mark) = mark {
            mark_ui(ui, mark);
        }
    }
}
