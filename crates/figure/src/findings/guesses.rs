//! The score for giving every incident the same answer, as the set of incidents grows.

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
            catalog.add(file, text.as_bytes()).map_err(|problem| FigureError::new("figure", &problem))?;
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
            "you can beat the limit without looking"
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

    /// A column for each size of the set, up to the chosen one.
    fn draw_scores(&self, canvas: &mut Canvas, mut plot: Rect) {
        let (header, axis, most) = (plot.take_top(20.0), plot.take_bottom(20.0), self.catalog.all().len());
        let (pitch, y) =
            (plot.width / (most + 1 - FEWEST) as f64, |score: f64| plot.bottom() - score * plot.height);
        // The chosen column comes first, so that its value gets room.
        for count in (FEWEST..=most).rev() {
            let (key, left) = (format!("set{count}"), plot.left + pitch * (count - FEWEST) as f64);
            let column = |score| {
                Rect::between(left, y(score) - 1.0, left + pitch, plot.bottom()).inset(pitch / 8.0, 0.0)
            };
            let label = |y| Label::middle(left + pitch / 2.0, y).size(TEXT).nudged();
            let (score, is_chosen) = (self.score(self.answer, count), count == self.count);
            let write = if is_chosen { Label::bold } else { Label::plain };
            canvas.rect(&key, column(1.0), 3.0).fill(Color::Muted, 0.06);
            canvas.label(&key, write(label(axis.center().y + 1.0), &count.to_string(), Color::Muted));
            if count <= self.count {
                let key = format!("{key}.score");
                canvas.rect(&key, column(score), 3.0).fill(color(score), if is_chosen { 1.0 } else { 0.35 });
                if is_chosen || !canvas.is_narrow() {
                    let above = label(y(score.max(DEGENERATE_ABOVE)) - 11.0).halo();
                    canvas.label(&key, write(above, &format!("{score:.3}"), color(score)));
                }
            }
        }
        let ends = [plot.left, plot.right()].map(|x| point(x, y(DEGENERATE_ABOVE)));
        canvas.line("limit", &ends).stroke(Color::Ink, 1.2, 1.0).dash(Dash::Dashed);
        let right = |y| Label::end(plot.right(), y).size(TEXT);
        canvas.label("title", right(header.top + 7.0).bold("Score by number of incidents", Color::Muted));
        let limit = right(plot.top + 12.0).plain(&format!("Limit: {DEGENERATE_ABOVE}"), Color::Ink);
        if let Some(text) = canvas.label("limit", limit) {
            let ends = [28.0, 8.0].map(|gap| point(text.left - gap, text.center().y));
            canvas.line("limit.sample", &ends).stroke(Color::Ink, 1.2, 1.0).dash(Dash::Dashed);
        }
    }

    /// A button for each answer, with its score.
    fn draw_answers(&self, canvas: &mut Canvas, room: Rect) -> Vec<Target> {
        let (answers, columns) = (Component::all(), (room.width as usize / 140).max(2));
        let cells = grid(room, columns, answers.len()).map(|cell| cell.inset(2.0, 2.0));
        let button = |(index, (answer, rect)): (usize, (Component, Rect))| {
            let (key, score, is_selected) =
                (answer.word(), self.score(answer, self.count), answer == self.answer);
            let shape = canvas.rect(key, rect, 6.0).stroke(Color::Muted, 1.0, 0.4);
            if is_selected {
                shape.fill(Color::Baseline, 0.1).stroke(Color::Ink, 1.5, 1.0);
            }
            let (y, value) = (rect.center().y, format!("{score:.3}"));
            canvas.label(key, Label::start(rect.left + 7.0, y).size(TEXT).plain(name(answer), Color::Ink));
            let label = Label::end(rect.right() - 7.0, y).size(TEXT);
            let label = if score > DEGENERATE_ABOVE {
                label.bold(&value, Color::Failed)
            } else {
                label.plain(&value, Color::Muted)
            };
            canvas.label(&format!("{key}.score"), label);
            choice(rect, name(answer), &format!("It scores {value}."), index, is_selected)
        };
        answers.into_iter().zip(cells).enumerate().map(button).collect()
    }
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
        let answers = room.take_bottom(room.height * if canvas.is_narrow() { 0.56 } else { 0.38 });
        let prompt = Label::start(0.0, room.take_bottom(28.0).center().y + 2.0).size(TEXT);
        canvas.label("prompt", prompt.bold("Choose one answer for every incident", Color::Ink));
        self.draw_scores(&mut canvas, room);
        let scores = Vec::from_iter(
            (FEWEST..=self.count).map(|count| format!("{:.3}", self.score(self.answer, count))),
        );
        Frame {
            sentence: self.sentence(),
            alt: format!(
                "The answer's score as the set grows from {FEWEST} incidents: {}. The limit is {DEGENERATE_ABOVE}.",
                scores.join(", ")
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
        Some("v=1&incident=4711".to_owned())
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
