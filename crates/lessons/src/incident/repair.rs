//! The end of an incident: the visitor picks a repair, the cluster runs with it, and the terminal shows whether it worked.

use switchyard_actions::intent::{Intent, LabIntent, Tab};
use switchyard_engine::run_source::RunSource;
use switchyard_incident::Repairs;
use switchyard_model::SimTime;
use switchyard_sim::World;

use super::{Investigation, Replay};
use crate::lab::{Control, Effect, LabView};

/// The wait after a repair takes three seconds on the page.
const SPEED: f64 = 40.0;

impl Investigation {
    /// Brings the page to the moment of the report, and plays the `chosen` repair from there.
    pub(super) fn update_repair(&mut self, chosen: Option<usize>, page: &World) -> Vec<Effect> {
        let (Some(repairs), reported) = (&self.case.incident.repairs, self.case.reported_at()) else {
            return Vec::new();
        };
        let enter = |line: &str| Effect::Send(Intent::Enter(line.into()));
        let until = reported + Repairs::WAIT;
        if self.replay == Replay::Playing {
            if page.now() < until {
                return Vec::new();
            }
            self.replay = Replay::There;
            let stop = Effect::Play { speed: 1.0, until: SimTime::MAX };
            return vec![
                stop,
                Effect::Pause,
                Effect::Send(Intent::OpenTab(Tab::Terminal)),
                enter(&repairs.check.run),
            ];
        }
        // Every repair starts from the same broken cluster, whatever was tried before.
        let faults = self.case.faults();
        let is_changed = page.interventions().iter().any(|act| !faults.contains(act));
        if page.has_hidden_faults() || is_changed || page.now() > reported {
            return vec![enter("clear"), Effect::Start(Box::new(RunSource::incident(&self.case, false)))];
        }
        if page.now() < reported {
            return vec![Effect::Hurry(reported)];
        }
        let mut effects = vec![Effect::Pause, enter("clear")];
        self.replay = Replay::There;
        if let Some(repair) = chosen.and_then(|number| repairs.options.get(number)) {
            effects.extend(repair.commands.iter().map(|command| Effect::Send(Intent::Do(command.clone()))));
            effects.push(Effect::Play { speed: SPEED, until });
            self.replay = Replay::Playing;
        }
        effects
    }

    /// Adds the controls of this step, and returns its text.
    pub(super) fn repair_card(&self, chosen: Option<usize>, world: &World, view: &mut LabView) -> String {
        let options = self.case.incident.repairs.as_ref().map_or(&[][..], |repairs| &repairs.options);
        let Some(repair) = chosen.and_then(|number| options.get(number)) else {
            view.answers.extend(options.iter().enumerate().map(|(number, repair)| {
                let mark = if self.tried.contains(&number) { " (tried)" } else { "" };
                Control::new(&format!("{}{mark}", repair.text), LabIntent::Answer(number))
            }));
            view.buttons.push(Control::new("Skip the repair", LabIntent::Next));
            return "What should you do about it? We've rewound to when the problem was reported. Pick a repair, and we'll check the result two minutes later.".to_owned();
        };
        if self.replay != Replay::There {
            let waited = world.now().since(self.case.reported_at()).as_secs_f64();
            view.progress = Some((waited / Repairs::WAIT.as_secs_f64()).min(1.0) as f32);
            view.can_go_back = true;
            return format!("Will it work? Your repair: {}.", repair.text);
        }
        view.hint = "The terminal shows a check that ran two minutes after your repair.";
        view.can_go_back = repair.works();
        if !repair.works() {
            view.buttons
                .push(Control { is_main: true, ..Control::new("Try another repair", LabIntent::Back) });
        }
        view.buttons.push(Control { is_main: repair.works(), ..Control::new("Finish", LabIntent::Next) });
        repair.reply.clone()
    }
}
