//! The dialog that starts a run on a cluster of another size.

use egui::{Context, DragValue, Frame, Id, Modal, Ui};
use switchyard_actions::intent::Intent;
use switchyard_actions::sizes::{SIZES, USUAL};
use switchyard_actions::words::grouped;
use switchyard_view::action_bar::ActionBarView;

use crate::outbox::Outbox;
use crate::widgets::{dialog, gold_button, muted};

/// What the visitor has entered so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ClusterForm {
    nodes: u32,
    seed: u64,
    keeps_jobs: bool,
}

impl ClusterForm {
    pub(crate) fn of(view: &ActionBarView) -> Self {
        ClusterForm { nodes: view.nodes.min(SIZES[SIZES.len() - 1]), seed: view.seed, keeps_jobs: false }
    }

    pub(crate) fn ui(&mut self, ctx: &Context, out: &mut Outbox) {
        let modal = Modal::new(Id::new("new cluster")).frame(Frame::NONE);
        let modal = modal.show(ctx, |ui| dialog(ui, "New cluster", 420.0, &mut |ui| self.fields_ui(ui, out)));
        if modal.inner || modal.should_close() {
            out.push(Intent::ShowNewCluster(false));
        }
    }

    fn fields_ui(&mut self, ui: &mut Ui, out: &mut Outbox) {
        ui.spacing_mut().item_spacing.y = 10.0;
        ui.horizontal_wrapped(|ui| {
            let label = ui.label("Nodes");
            ui.add(DragValue::new(&mut self.nodes).range(1..=SIZES[SIZES.len() - 1])).labelled_by(label.id);
            for size in SIZES {
                ui.selectable_value(&mut self.nodes, size, grouped(size.into()));
            }
        });
        ui.label(muted(
            ui,
            format!("Each node has 8 GPUs, for {} in total.", grouped(u64::from(self.nodes) * 8)),
        ));
        ui.radio_value(&mut self.keeps_jobs, false, "Scale the workload with the cluster");
        ui.radio_value(&mut self.keeps_jobs, true, format!("Keep the {USUAL}-node cluster's workload"));
        let effect = if self.keeps_jobs {
            "The jobs stay the same, so you can see what more or fewer nodes would change."
        } else {
            "A larger cluster gets more jobs, so wait times can't be compared across cluster sizes."
        };
        ui.label(muted(ui, effect));
        ui.horizontal(|ui| {
            let label = ui.label("Random seed");
            ui.add(DragValue::new(&mut self.seed)).labelled_by(label.id);
        });
        let ClusterForm { nodes, seed, keeps_jobs } = *self;
        let start = if keeps_jobs {
            Intent::SameJobsOn { seed, nodes }
        } else {
            Intent::NewRun { seed, nodes: Some(nodes) }
        };
        if gold_button(ui, "Start", start, out).clicked() {
            out.push(Intent::ShowNewCluster(false));
        }
    }
}
