//! Each form does what its command line does in the terminal, and explains what is impossible.
#![allow(clippy::unwrap_used)]

use std::assert_matches;

use switchyard_actions::testing::{job, pass, world};
use switchyard_actions::thing::Thing;
use switchyard_model::{JobId, Profile};
use switchyard_sim::{Command, JobState, Scenario};

use super::*;
use crate::inspector::priority::PriorityView;

fn h100() -> World {
    let text = r#"{"version": 1, "name": "test", "hardware": "dgx-h100", "nodes": 4}"#;
    let mut world = World::from_scenario(&serde_json::from_str::<Scenario>(text).unwrap(), None).unwrap().0;
    pass(&mut world, 30);
    world
}

/// Carries out a request, after checking that the terminal would send the same command.
fn send(world: &mut World, request: &Request) {
    let answer = switchyard_terminal::answer(world, &request.command_line);
    assert_eq!(answer.intents, request.intents[..1], "{}: {}", request.command_line, answer.text);
    apply(world, &request.intents[0]);
}

fn apply(world: &mut World, intent: &Intent) {
    let command = match intent.clone() {
        Intent::Do(command) => command,
        Intent::Order(order) => Command::Order(order),
        Intent::SetPolicy(name) => Command::SetPolicy(name),
        other => unreachable!("{other:?}"),
    };
    world.apply(command).unwrap();
    pass(world, 2);
}

#[test]
fn a_job_of_any_size_and_profile_runs_as_its_sbatch_line_would() {
    for (size, unit, gpus) in [
        ("1", SizeUnit::Gpus, 1),
        ("12", SizeUnit::Gpus, 12),
        (" 17 ", SizeUnit::Gpus, 17),
        ("4", SizeUnit::Nodes, 32),
    ] {
        for profile in
            [Profile::DATA_PARALLEL, Profile::TENSOR_PARALLEL, Profile::MIXTURE_OF_EXPERTS, Profile::NONE]
        {
            let mut world = h100();
            let form = JobForm::of(&world);
            let request =
                form.request(&JobDraft { size: size.into(), unit, profile, ..form.draft() }).unwrap();
            send(&mut world, &request);
            assert!(request.intents.contains(&Intent::Select(Some(Thing::Job(JobId(1))))));
            assert_eq!(world.cluster_state().job(JobId(1)).unwrap().placement.total().gpus, gpus);
            assert_eq!(world.fabric().unwrap().profile(JobId(1)), Some(profile));
        }
    }
}

#[test]
fn without_hardware_there_is_no_profile_to_choose() {
    let mut world = world(2, vec![], 30);
    let form = JobForm::of(&world);
    let request = form.request(&form.draft()).unwrap();
    assert_eq!(
        (form.profiles, &*request.command_line),
        (&[][..], "sbatch --gpus=16 --time=0:30:00 train.sh")
    );
    send(&mut world, &request);
}

#[test]
fn each_impossible_field_of_a_job_is_explained() {
    let form = JobForm::of(&h100());
    let problems = |size: &str, duration: &str| {
        form.request(&JobDraft { size: size.into(), duration: duration.into(), ..form.draft() }).unwrap_err()
    };
    let both = problems("33", "soon");
    insta::assert_snapshot!(both.size.unwrap(), @"A job can have at most 32 GPUs on this cluster.");
    insta::assert_snapshot!(both.duration.unwrap(), @"Enter a time such as 30 min, 2 h or 1:30:00.");
    for size in ["", "0", "-1", "1.5", "99999999999999999999"] {
        assert_matches!(problems(size, "1 h"), JobProblems { size: Some(_), duration: None }, "{size}");
    }
    for duration in ["", "0", "-1", "-2 h", "366 d", "nan h", "inf", "1e99 s"] {
        assert_matches!(problems("8", duration), JobProblems { size: None, duration: Some(_) }, "{duration}");
    }
    for text in ["90", "90 MIN", "1.5h", "1:30:00", "5400 s"] {
        assert_eq!(parse_duration(text), Ok(SimDuration::from_secs(5_400)), "{text}");
    }
}

#[test]
fn a_reservation_takes_the_nodes_that_are_free_first_and_admits_the_visitors_job() {
    let mut world = world(4, vec![job(1, "a", 0, 7_200, 2)], 30);
    let form = ReservationForm::of(&world);
    let draft = ReservationDraft { nodes: "2".into(), starts_in: "now".into(), ..form.draft() };
    let crowded = form.request(&ReservationDraft { nodes: "3".into(), ..draft.clone() }).unwrap();
    assert!(crowded.summary.contains("running on 1 of them"), "{}", crowded.summary);
    let request = form.request(&draft).unwrap();
    insta::assert_snapshot!(request.summary, @"This reserves 2 nodes from 00:00 to 01:00.");
    send(&mut world, &request);

    let form = ReservationForm::of(&world);
    insta::assert_snapshot!(form.request(&draft).unwrap_err().name.unwrap(), @"A reservation with this name already exists.");
    let problems = form.request(&ReservationDraft { nodes: "3".into(), ..form.draft() }).unwrap_err();
    insta::assert_snapshot!(problems.nodes.unwrap(), @"At most 2 nodes can be reserved for that period.");
    let mut deleted = world.clone();
    apply(&mut deleted, &form.existing[0].1);
    assert_eq!(deleted.site().reservations, []);

    let form = JobForm::of(&world);
    let draft = JobDraft { reservation: form.reservations().next().cloned(), ..form.draft() };
    let problems =
        form.request(&JobDraft { size: "24".into(), duration: "2 h".into(), ..draft.clone() }).unwrap_err();
    assert!(problems.size.unwrap().ends_with("16 GPUs in this reservation.") && problems.duration.is_some());
    send(&mut world, &form.request(&draft).unwrap());
    assert_eq!(world.cluster_state().job(JobId(2)).unwrap().state, JobState::Running);
}

#[test]
fn a_job_moved_to_the_front_starts_first() {
    let mut world = world(1, (1..=4).map(|id| job(id, "a", id, 600, 1)).collect(), 30);
    let press = |world: &mut World, label: &str| {
        let view = PriorityView::of(world, Thing::Job(JobId(4))).unwrap();
        apply(world, &view.buttons.iter().find(|button| button.0 == label).unwrap().2);
    };
    assert_eq!(PriorityView::of(&world, Thing::Job(JobId(1))), None, "it is running");
    press(&mut world, "Use priorities");
    press(&mut world, "Move to front");
    let mut reset = world.clone();
    press(&mut reset, "Reset");
    for (mut world, next) in [(world, 4), (reset, 2)] {
        pass(&mut world, 700);
        assert_eq!(world.cluster_state().job(JobId(next)).unwrap().state, JobState::Running);
    }
}

#[test]
fn the_form_starts_from_the_job_that_was_just_added_and_replaces_it() {
    let (mut world, mut job) = (h100(), Box::<switchyard_sim::ListedJob>::default());
    let hour = SimDuration::from_secs(3_600);
    (job.nodes, job.runs, job.limit, job.yours) = (3, hour, hour, true);
    world.apply(Command::SubmitJob(job)).unwrap();
    pass(&mut world, 5);
    let form = JobForm::of(&world);
    let draft = form.draft();
    assert_eq!((&*draft.size, draft.unit, &*draft.duration), ("3", SizeUnit::Nodes, "60 min"));
    form.request(&draft).unwrap().intents[..2].iter().for_each(|intent| apply(&mut world, intent));
    pass(&mut world, 30);
    let states = Vec::from_iter(world.cluster_state().jobs().values().map(|job| job.state));
    assert_matches!(states[..], [JobState::Finished(_), JobState::Running], "{states:?}");
}
