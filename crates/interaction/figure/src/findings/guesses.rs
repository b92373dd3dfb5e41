//! The score for giving every incident the same answer, and the incidents that it comes from.

use switchyard_drawing::{Canvas, Color, Dash, Label, Rect, point};
use switchyard_incident::{Answer, BUILT_IN, Catalog, Component, DEGENERATE_ABOVE, Score};
use switchyard_model::SimTime;
use switchyard_settings::values::whole;

use super::{TEXT, choice, grid, tagged, values};
use crate::description::{Attributes, Control, ControlStyle, FigureError};
use crate::frame::{Action, Effect, Frame, Sentence, Size, Target};
use crate::interactive::{Interactive, no_such_option};

const FEWEST: usize = 2;
/// The size of slurm-rca-bench's first set.
const USUAL: usize = 5;

pub(super) struct Guesses {
    catalog: Catalog,
    /// The set is this many incidents from the start of the catalog.
    count: usize,
    answer: Component,
    controls: [Control; 1],
}

impl Guesses {
    pub(super) fn new(attributes: &Attributes) -> Result<Guesses, FigureError> {
        let mut catalog = Catalog::default();
        for (file, text) in BUILT_IN {
            catalog.add(file, text).map_err(|problem| FigureError::new("figure", &problem))?;
        }
        let ([answer, count], most) =
            (values(attributes, "settings", ["answer", "incidents"])?, catalog.all().len());
        let answer = answer.map_or(Ok(Component::Database), |word| word.parse::<Component>());
        let count = count.map_or(Ok(USUAL as u32), |text| whole(&text, FEWEST as u32, most as u32));
        let options = (FEWEST..=most).map(|count| count.to_string()).collect();
        Ok(Guesses {
            catalog,
            count: count.map_err(|problem| FigureError::new("settings, incidents", &problem))? as usize,
            answer: answer.map_err(|problem| FigureError::new("settings, answer", &problem))?,
            controls: [Control::built_in("incidents", ControlStyle::Slider, options)],
        })
    }

    /// The mean credit for this answer on the first `count` incidents, rounded as it is shown.
    fn score(&self, answer: Component, count: usize) -> f64 {
        let mut score = Score::default();
        for incident in &self.catalog.all()[..count] {
            score.add(incident, Some(&Answer::new(answer, 1.0)));
        }
        libm::round(1_000.0 * score.depth()) / 1_000.0
    }

    fn sentence(&self) -> Sentence {
        let strategy = match self.answer {
            Component::Unknown => "answering “unknown”".to_owned(),
            component => format!("blaming {}", component.name()),
        };
        let is_high = |answer| self.score(answer, self.count) > DEGENERATE_ABOVE;
        let verdict = if is_high(self.answer) {
            "that beats the limit"
        } else if Component::all().into_iter().any(is_high) {
            "another blind answer beats the limit"
        } else {
            "no blind answer beats the limit"
        };
        Sentence::new(
            format!("Always {strategy} scores {:.3}.", self.score(self.answer, self.count)),
            format!("With {} incidents, {verdict}.", self.count),
        )
    }

    /// A card for each incident, with its real cause and the points that the answer earns there.
    fn draw_incidents(&self, canvas: &mut Canvas, room: Rect) {
        let (incidents, columns) = (self.catalog.all(), if canvas.is_narrow() { 4 } else { 6 });
        for (index, (incident, cell)) in
            incidents.iter().zip(grid(room, columns, incidents.len())).enumerate()
        {
            let (key, card) = (format!("incident{index}"), cell.inset(2.0, 2.0));
            let outline = canvas.rect(&key, card, 6.0);
            if index >= self.count {
                outline.stroke(Color::Muted, 1.0, 0.3).dash(Dash::Dashed);
                continue;
            }
            outline.fill(Color::Muted, 0.1);
            let credit = incident.credit(self.answer);
            if credit > 0.0 {
                let earned = Rect { width: card.width * credit, ..card };
                canvas.rect(&format!("{key}.earned"), earned, 6.0).fill(Color::Running, 0.3);
            }
            let line = |down: f64| {
                Label::middle(card.center().x, card.center().y + down).size(TEXT).within(cell).shrinking()
            };
            canvas.label(&key, line(-8.5).bold(name(incident.cause()), Color::Ink));
            let color = if credit > 0.0 { Color::Ink } else { Color::Muted };
            canvas.label(&format!("{key}.points"), line(8.5).plain(&points(credit), color));
        }
    }

    /// The mean of the cards' points, as a bar that ends at a perfect score.
    fn draw_score(&self, canvas: &mut Canvas, mut room: Rect) {
        let (score, y) = (self.score(self.answer, self.count), room.take_top(20.0).center().y);
        let track = Rect { height: 12.0, top: room.top + 3.0, ..room };
        canvas.rect("track", track, 3.0).fill(Color::Muted, 0.1);
        canvas.rect("score", Rect { width: track.width * score, ..track }, 3.0).fill(color(score), 1.0);
        let x = track.left + track.width * DEGENERATE_ABOVE;
        canvas.line("limit", &[point(x, y - 7.0), point(x, track.bottom() + 4.0)]).stroke(
            Color::Ink,
            1.5,
            1.0,
        );
        let limit = Label::end(x - 5.0, y).size(TEXT).shrinking();
        canvas.label("limit", limit.plain(&format!("Limit {DEGENERATE_ABOVE}"), Color::Muted));
        let average = Label::end(track.right(), y).size(TEXT).bold("Average ", Color::Ink);
        canvas.label("score", average.bold(&format!("{score:.3}"), color(score)));
    }

    /// A button for each answer. Those that beat the limit are colored.
    fn draw_answers(&self, canvas: &mut Canvas, room: Rect) -> Vec<Target> {
        let (answers, columns) = (Component::all(), (room.width as usize / 100).clamp(3, 7));
        let cells = grid(room, columns, answers.len()).map(|cell| cell.inset(2.0, 2.0));
        let button = |(index, (answer, rect)): (usize, (Component, Rect))| {
            let (key, score, is_selected) =
                (answer.word(), self.score(answer, self.count), answer == self.answer);
            let shape = canvas.rect(key, rect, 6.0).stroke(Color::Muted, 1.0, 0.4);
            if is_selected {
                shape.fill(Color::Baseline, 0.1).stroke(Color::Ink, 1.5, 1.0);
            }
            let label = Label::middle(rect.center().x, rect.center().y).size(TEXT);
            let label = if score > DEGENERATE_ABOVE {
                label.bold(name(answer), Color::Failed)
            } else {
                label.plain(name(answer), Color::Ink)
            };
            canvas.label(key, label);
            choice(rect, name(answer), &format!("It scores {score:.3}."), index, is_selected)
        };
        answers.into_iter().zip(cells).enumerate().map(button).collect()
    }
}

fn points(credit: f64) -> String {
    format!("{credit} point{}", if credit >= 1.0 { "" } else { "s" })
}

const fn color(score: f64) -> Color {
    if score > DEGENERATE_ABOVE { Color::Failed } else { Color::Good }
}

/// A name that is short enough for a button on a phone.
const fn name(answer: Component) -> &'static str {
    match answer {
        Component::SharedStorage => "Storage",
        Component::StateDirectory => "State files",
        Component::Database => "Database",
        Component::Slurmdbd => "Accounting",
        Component::Slurmctld => "Controller",
        Component::Scheduler => "Scheduler",
        Component::Slurmd => "slurmd",
        Component::Configuration => "Config",
        Component::GpuDevice => "GPU",
        Component::GpuDriver => "GPU driver",
        Component::Fabric => "Fabric",
        Component::Network => "Network",
        Component::Unknown => "Unknown",
    }
}

impl Interactive for Guesses {
    fn frame(&mut self, _: SimTime, size: Size) -> Frame {
        let mut canvas = size.canvas();
        let mut room = canvas.bounds;
        let answers = room.take_bottom(room.height * if canvas.is_narrow() { 0.41 } else { 0.26 });
        let gap = if canvas.is_narrow() { 0.0 } else { 12.0 };
        let mut heading = |key: &str, row: Rect, text: &str| {
            canvas.label(key, Label::start(0.0, row.bottom() - 11.0).size(TEXT).bold(text, Color::Ink));
        };
        heading("prompt", room.take_bottom(22.0 + gap), "Choose one answer for every incident");
        heading("title", room.take_top(22.0), "What really caused each incident");
        self.draw_score(&mut canvas, room.take_bottom(40.0));
        room.take_bottom(gap);
        self.draw_incidents(&mut canvas, room.inset(-2.0, 0.0));
        let earned =
            Vec::from_iter(self.catalog.all()[..self.count].iter().map(|incident| {
                format!("{}, {}", name(incident.cause()), points(incident.credit(self.answer)))
            }));
        Frame {
            sentence: self.sentence(),
            alt: format!(
                "Each incident's real cause, and what the answer earns: {}. The limit for the average is {DEGENERATE_ABOVE}.",
                earned.join("; ")
            ),
            targets: self.draw_answers(&mut canvas, answers.inset(-2.0, 0.0)),
            shapes: tagged(canvas),
            ..Frame::default()
        }
    }

    fn perform(&mut self, _: SimTime, action: &Action) -> bool {
        let Effect::Select(index) = action.effect else { return false };
        self.answer = Component::all().get(index).copied().unwrap_or(self.answer);
        true
    }

    /// The ticket is the same for every answer, so that it gives nothing away.
    fn link(&mut self, _: SimTime) -> Option<String> {
        Some("v=2&incident=4711".to_owned())
    }

    fn is_tall(&self) -> bool {
        true
    }

    fn controls(&self) -> &[Control] {
        &self.controls
    }

    fn chosen(&self, _: usize) -> usize {
        self.count - FEWEST
    }

    fn choose(&mut self, control: usize, option: usize) -> Result<(), FigureError> {
        self.controls
            .get(control)
            .and_then(|control| control.options.get(option))
            .ok_or_else(no_such_option)?;
        self.count = FEWEST + option;
        Ok(())
    }
}
