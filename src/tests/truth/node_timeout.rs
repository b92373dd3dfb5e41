//! Both sides of the node timeout, as the list of changes shows them.

use switchyard_controls::intent::{Cut, Intent};
use switchyard_controls::scenes::Scene;

use super::Visit;

impl Visit {
    fn choose_timeout(&mut self, label: &str) {
        let (choice, secs) = (self.metrics().changes.node_timeout.unwrap(), self.secs());
        self.press(choice.options.iter().find(|option| option.0 == label).unwrap().1.clone());
        self.catch_up();
        self.wait(2);
        assert_eq!((self.secs(), self.metrics().changes.node_timeout.unwrap().value()), (secs, label));
    }

    fn costs(&self) -> Vec<String> {
        self.metrics().changes.rows.into_iter().map(|row| row.cost.unwrap().text).collect()
    }
}

fn paused_at_12_minutes() -> Visit {
    let mut visit = Visit::open(&Scene::Cluster.link());
    visit.press(Intent::Pause);
    visit.go_to(720.0);
    visit
}

#[test]
fn a_short_timeout_frees_a_dead_nodes_gpus_sooner() {
    let mut visit = paused_at_12_minutes();
    assert_eq!(visit.metrics().changes.node_timeout, None);
    visit.press(Intent::KillNode);
    visit.go_to(1_110.0);
    assert_eq!(visit.costs(), ["8.9 GPU-hours lost"]);
    visit.choose_timeout("30 s");
    assert_eq!(visit.costs(), ["6.5 GPU-hours lost"]);
    assert!(visit.captions().shown().title.starts_with("A shorter timeout"));
    assert!(crate::state::link::fragment().contains("&lease=30&i=720:crash_node:n13"));
}

#[test]
fn a_short_timeout_kills_jobs_that_would_have_survived_a_partition() {
    let mut visit = paused_at_12_minutes();
    visit.press(Intent::CutOff(Cut::Rack));
    visit.go_to(840.0);
    visit.press(Intent::Heal);
    visit.go_to(1_110.0);
    let requeued = |visit: &Visit| visit.app.simulation().world().counts().requeued;
    assert_eq!((requeued(&visit), &*visit.costs()[0]), (0, "No work lost"));
    visit.choose_timeout("30 s");
    assert!(requeued(&visit) > 0 && visit.costs()[0].ends_with("GPU-hours lost"), "{:?}", visit.costs());
    visit.choose_timeout("5 min");
    assert_eq!(requeued(&visit), 0);
}
