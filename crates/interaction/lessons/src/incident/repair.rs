//! After the verdict: the student checks the red herrings, then picks a repair and sees whether it works.

use std::sync::Arc;

use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_incident::Repairs;
use switchyard_sim::World;

use super::output::Card;
use super::view::Panel;
use super::{Investigation, Replay, Step};
use crate::lab::{Control, Effect, LabView};

/// The wait after a repair takes three seconds on the page.
const SPEED: f64 = 40.0;

impl Investigation {
    /// Brings the page to the moment of the report. From there, it checks the chosen red herring or plays the chosen repair.
    pub(super) fn update_from_report(&mut self, page: &World) -> Vec<Effect> {
        let case = Arc::clone(&self.case);
        let (repairs, reported) = (case.incident.repairs.as_ref(), case.reported_at());
        let until = reported + Repairs::WAIT;
        if self.replay != Replay::Wanted {
            if page.now() < until {
                return Vec::new();
            }
            self.result = repairs.map(|repairs| Arc::new(Card::run(page, &repairs.check.run)));
            return self.stop();
        }
        // Every repair starts from the same broken cluster, whatever was tried before.
        let faults = case.faults();
        let is_changed = page.interventions().iter().any(|act| !faults.contains(act));
        if page.has_hidden_faults() || is_changed || page.now() > reported {
            return self.restart();
        }
        if page.now() < reported {
            return vec![Effect::Hurry(reported)];
        }
        let mut effects = self.stop();
        match (self.step, repairs) {
            (Step::Distractors(Some(number)), _) => {
                self.result = Some(Arc::new(Card::run(page, &case.incident.distractors[number].check.run)));
            }
            (Step::Repair(Some(number)), Some(repairs)) => {
                let commands = repairs.options[number].commands.iter();
                effects.extend(commands.map(|command| Effect::Send(Intent::Do(command.clone()))));
                effects.push(Effect::Play { speed: SPEED, until });
                self.replay = Replay::Playing(number);
            }
            _ => {}
        }
        effects
    }

    pub(super) fn repair_panel(&self, chosen: Option<usize>) -> Panel {
        let options = self.case.incident.repairs.iter().flat_map(|repairs| &repairs.options);
        let controls = options.enumerate().map(|(number, repair)| {
            let is_main = chosen == Some(number);
            let mark = if self.tried.contains(&number) && !is_main { " (tried)" } else { "" };
            Control { is_main, ..Control::new(&format!("{}{mark}", repair.text), LabIntent::Answer(number)) }
        });
        Panel::Choices("Repairs", controls.collect(), self.result.clone())
    }

    /// Adds the buttons of this step, and returns its text.
    pub(super) fn repair_step(&self, chosen: Option<usize>, world: &World, view: &mut LabView) -> String {
        view.can_go_back = true;
        let Some(repair) = chosen.and_then(|number| self.case.incident.repairs.as_ref()?.options.get(number))
        else {
            view.buttons.push(Control::new("Skip the repair", LabIntent::Next));
            return "What should you do about it? We've rewound to when the problem was reported. Pick a repair, and we'll check the result two minutes later.".to_owned();
        };
        if self.replay != Replay::There {
            let waited = world.now().since(self.case.reported_at()).as_secs_f64();
            view.progress = Some((waited / Repairs::WAIT.as_secs_f64()).min(1.0) as f32);
            return format!("Will it work? Your repair: {}.", repair.text);
        }
        view.can_go_back = repair.works();
        if !repair.works() {
            view.buttons
                .push(Control { is_main: true, ..Control::new("Try another repair", LabIntent::Back) });
        }
        view.buttons.push(Control { is_main: repair.works(), ..Control::new("Finish", LabIntent::Next) });
        repair.reply.clone()
    }
}
