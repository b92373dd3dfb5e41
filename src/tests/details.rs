//! How Details works together with the scene, the caption and Escape.

use switchyard_actions::entry::EntryId;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_model::JobId;

use super::TestApp;

fn act(app: &mut TestApp, intent: Intent) {
    app.act([intent]);
    (0..3).for_each(|_| app.frame());
}

#[test]
fn a_selected_entry_has_the_headline_and_escape_leaves_it_before_closing_details() {
    let mut app = TestApp::paused();
    let world = app.simulation().world();
    let entry = EntryId { index: world.highest_applied(), term: world.leader().unwrap().1 };
    act(&mut app, Intent::OpenTab(Tab::Raft));
    act(&mut app, Intent::SelectEntry(Some(entry)));
    let title = app.state()["captions"]["title"].to_string();
    assert!(title.contains(&format!("Entry {} is committed", entry.index)), "{title}");
    act(&mut app, Intent::Escape);
    assert_eq!((app.page().entry(), app.page().details()), (None, Some(Tab::Raft)));
    act(&mut app, Intent::Escape);
    assert_eq!(app.page().details(), None);
}

#[test]
fn a_healthy_job_shows_its_traffic_only_while_details_is_closed() {
    let mut app = TestApp::paused();
    act(&mut app, Intent::Select(Some(Thing::Job(JobId(27)))));
    assert_eq!(app.state()["hardware"]["network"]["job"], 27);
    act(&mut app, Intent::OpenTab(Tab::Queue));
    assert!(app.state()["hardware"]["network"].is_null());
}
