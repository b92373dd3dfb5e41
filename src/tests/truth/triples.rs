//! Takes the first screen's actions in every order, three at a time, with short and with long gaps.
//!
//! Besides the usual checks, the headline must be about the worst trouble, and a final cost must stay as it was stated.

use std::collections::BTreeMap;

use switchyard_controls::intent::{Cut, Intent};
use switchyard_controls::scenes::Scene;
use switchyard_view::captions::Topic;

use super::Visit;
use super::oracle::Oracle;
use super::reading::number;

const ACTIONS: [Intent; 6] = [
    Intent::KillNode,
    Intent::KillLeader,
    Intent::CutOff(Cut::Leader),
    Intent::CutOff(Cut::Rack),
    Intent::CutOff(Cut::AllNodes),
    Intent::ToggleBackfill,
];
/// The seconds after an action at which the page is checked. The leases end after 300, and news is old after 1,800.
const SHORT_GAP: &[f64] = &[1.0, 20.0];
const LONG_GAP: &[f64] = &[20.0, 302.0, 420.0];
const ENDING: &[f64] = &[20.0, 290.0, 320.0, 700.0, 2_200.0];

/// The final costs that have been stated, by the label of their change.
type Finals = BTreeMap<String, String>;

/// No headline may be about something small while most of the cluster, or a job, is in trouble.
pub(super) fn check_headline(oracle: &Oracle<'_>) -> Result<(), String> {
    let (topic, title) = (oracle.caption.topic, &oracle.caption.title);
    if oracle.leader().is_none()
        || oracle.page.scene.caption.is_some()
        || !oracle.page.metrics.changes.can_undo
    {
        return Ok(());
    }
    let is_most_lost = 2 * (oracle.down().len() + oracle.cut_off().len()) > oracle.world.agents().len();
    let is_small = matches!(topic, Topic::Setting | Topic::Compared | Topic::Backfilled(_));
    if is_most_lost
        && (is_small || matches!(topic, Topic::Elected | Topic::Done) || title.starts_with("Replica"))
    {
        Err("most nodes are lost, but the headline is about something else".to_owned())
    } else if is_small && !oracle.stuck().is_empty() {
        Err("a job is stuck, but the headline is about a setting".to_owned())
    } else {
        Ok(())
    }
}

impl Visit {
    /// The sum of the lost work under Your changes.
    fn listed_hours(&self) -> f64 {
        let costs = Vec::from_iter(self.metrics().changes.rows.into_iter().filter_map(|row| row.cost));
        costs
            .iter()
            .flat_map(|cost| cost.text.split(", "))
            .filter(|part| part.contains("GPU-hours lost"))
            .map(number)
            .sum()
    }

    fn watch_costs(&mut self, moments: &[f64], finals: &mut Finals) {
        let began = self.secs();
        for secs in moments {
            self.go_to(began + secs);
            let (rows, log) = (self.metrics().changes.rows, self.log.join("\n      "));
            for row in rows.iter().filter(|row| !row.has_strip) {
                let cost = &row.cost.as_ref().unwrap().text;
                let stated = finals.get(&row.label);
                assert!(stated.is_none_or(|stated| stated == cost), "{row:?} was {stated:?}, after {log}");
                if !cost.ends_with("so far") {
                    finals.insert(row.label.clone(), cost.clone());
                }
            }
            let lost: f64 = self.oracle(None).losses().values().flatten().sum();
            let rounding = if lost < 99.9 { 0.16 } else { 1.5 };
            assert!(
                (self.listed_hours() - lost).abs() <= rounding,
                "{lost} GPU-hours are lost, but {rows:?}, after {log}"
            );
        }
    }
}

fn play(actions: [&Intent; 3], gap: &[f64]) {
    let (mut visit, mut finals) = (Visit::open(&Scene::HOME.link()), Finals::new());
    visit.press(Intent::Pause);
    for (action, moments) in actions.into_iter().zip([gap, gap, ENDING]) {
        visit.press(action.clone());
        // A refusal would stay in the caption for seconds.
        visit.press(Intent::Dismiss);
        visit.watch_costs(moments, &mut finals);
    }
    visit.press(Intent::RepairAll);
    visit.watch_costs(&[1.0, 8.0, 90.0], &mut finals);
}

#[test]
fn every_ordered_triple() {
    let pairs = ACTIONS.iter().flat_map(|first| ACTIONS.iter().map(move |second| (first, second)));
    let triples = pairs.flat_map(|(first, second)| ACTIONS.iter().map(move |third| [first, second, third]));
    let all = Vec::from_iter(triples.flat_map(|triple| [(triple, SHORT_GAP), (triple, LONG_GAP)]));
    // A smaller check takes a sample. Its stride shares no factor with their number, so it has every action in every place.
    let sample =
        (0..switchyard_test_data::scaled(all.len() as u32) as usize).map(|index| all[index * 35 % all.len()]);
    // An app's mailboxes are thread-local, so each one gets a new thread.
    let fails =
        |&(triple, gap): &_| std::thread::scope(|scope| scope.spawn(|| play(triple, gap)).join().is_err());
    let failed = Vec::from_iter(sample.filter(fails));
    assert!(failed.is_empty(), "these failed: {failed:?}");
}

/// The first of these jobs never began on its nodes, because its launch order was held up by the second partition.
#[test]
fn a_job_that_only_starts_late_has_lost_no_work() {
    let actions = "724.534333:crash_replica:D,1165.829529:partition:B,1337.085949:heal,1337.085949:partition:n0.n1.n2.n3,\
        1635.521783:heal,1635.521783:partition:A.B.C.D.E.login";
    let mut visit = Visit::open(&format!("v=1&scene=cluster&i={actions}&t=1877"));
    visit.press(Intent::Pause);
    let mut lost = vec![visit.listed_hours()];
    visit.press(Intent::Heal);
    for secs in [1_878.0, 1_880.0, 1_900.0] {
        visit.go_to(secs);
        lost.push(visit.listed_hours());
    }
    assert!(lost.iter().all(|hours| (hours - 16.8).abs() < 0.01), "{lost:?}");
}
