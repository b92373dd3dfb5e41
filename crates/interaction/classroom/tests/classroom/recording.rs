//! Records labs, and plays them.

use switchyard_classroom::{Recording, Stop, StopAnswer, check_start, lab_link};
use switchyard_controls::intent::LabIntent;
use switchyard_lessons::testing::Page;
use switchyard_link::{Files, Link, write_moves};
use switchyard_model::SimTime;

use super::{checked, hand_in_of};

fn record(title: &str, stops: &[Stop]) -> Result<String, String> {
    Ok(Recording { title: title.to_owned(), stops: stops.to_vec(), ..Recording::default() }.build()?.file)
}

fn stop(link: &str, text: &str, answers: &[&str]) -> Stop {
    let answers = answers
        .iter()
        .enumerate()
        .map(|(index, text)| StopAnswer {
            text: (*text).to_owned(),
            reply: format!("{text}!"),
            correct: index == 1,
        })
        .collect();
    Stop { link: link.to_owned(), text: text.to_owned(), answers, ..Stop::default() }
}

#[test]
fn a_recorded_lab_repeats_the_teachers_run() {
    for cluster in [
        "v=1",
        "v=1&hardware=dgx-h100",
        "v=1&nodes=8&seed=3",
        "v=1&hardware=dgx-h100&nodes=16&workload=small",
    ] {
        let acts = "i=20:set_backfill:false,60.5:crash_node:n3,70:crash_node:n4";
        let stops = [
            stop(&format!("{cluster}&{acts}&t=60&sel=node:3"), "What if it dies?", &["Nothing", "A requeue"]),
            stop(&format!("{cluster}&{acts}&t=70"), "And now?", &["Up", "Down"]),
            stop(&format!("{cluster}&{acts}&t=130.25&tab=queue"), "Two nodes are down.", &[]),
        ];
        let file = record("Two failures", &stops).unwrap();
        let mut page = Page::of(lab_link(&file).unwrap().0);
        assert_eq!(page.view().pointers.len(), 1);
        page.press("Nothing").watch(1.0).is_at("reply-1");
        assert_eq!(page.view().reply.unwrap().1, "Nothing!");
        page.send(&LabIntent::Next).press("Down").watch(1.0).is_at("step-3");

        let link = Link::read(&stops[2].link).unwrap();
        let mut world = link.origin.source(Files::default()).unwrap().world().unwrap();
        for act in link.acts.unwrap().iter() {
            world.run_until(act.at, u64::MAX);
            world.apply(act.command.clone()).unwrap();
        }
        world.run_until(SimTime::from_micros(130_250_000), u64::MAX);
        let state = |world: &switchyard_sim::World| {
            (
                world.now(),
                world.counts(),
                world.busy_units(),
                world.mean_wait_per_start(),
                world.interventions().to_vec(),
            )
        };
        assert_eq!(state(page.time.world()), state(&world), "{cluster}");

        let page = hand_in_of(&file, "A", vec![write_moves(page.session.path())]);
        assert_eq!(checked(&[page.as_bytes()]).rows()[0].counts, Some([1, 1, 2]));
    }
}

#[test]
fn a_recording_says_what_is_wrong_with_a_step() {
    let first = stop("v=1&t=20&i=10:crash_node:n1", "Look.", &[]);
    for (second, problem) in [
        (stop("v=1&t=15&i=10:crash_node:n1", "Earlier.", &[]), "rewound"),
        (stop("v=1&t=30", "Undone.", &[]), "rewound"),
        (stop("v=1&t=30&seed=2&i=10:crash_node:n1", "Another run.", &[]), "replaced"),
        (stop("v=1&lab=backfill", "A lab.", &[]), "not a lab"),
        (stop(&first.link, "One answer?", &["Yes"]), "two answers"),
        (stop(&first.link, &"word ".repeat(51), &[]), "recorded: the text has 51 words"),
    ] {
        let error = record("Title", &[first.clone(), second]).unwrap_err();
        assert!(error.contains(problem), "{error}");
    }
}

#[test]
fn a_recording_can_start_late_or_else_offers_the_beginning() {
    let first_screen = "v=1&hardware=dgx-h100&nic_failover=off";
    assert_eq!(check_start(&format!("{first_screen}&t=11400")), Ok(None));
    let beginning = check_start(&format!("{first_screen}&t=30d")).unwrap().unwrap();
    assert!(beginning.contains("dgx-h100") && check_start(&beginning) == Ok(None), "{beginning}");
    assert!(check_start("v=1&lab=mig").unwrap_err().contains("not a lab"));
}

#[test]
fn students_see_the_listed_steps_with_only_the_teachers_words() {
    let ask = |link, text| stop(link, text, &["不会", "{会}"]);
    let recording = Recording {
        title: "选举".to_owned(),
        stops: vec![
            ask("v=1&t=20&sel=replica:1", "{A, B, C} {{ 有 {leaders} 个？"),
            ask("v=1&t=30&i=25:crash_node:n1", "现在呢？"),
        ],
        is_translated: true,
    };
    let recorded = recording.build().unwrap();
    let kinds: Vec<&str> = recorded.steps.iter().map(|step| step.kind).collect();
    assert_eq!(kinds, ["stop", "watch", "watch", "reply", "stop", "reply"]);
    let mut page = Page::of(lab_link(&recorded.file).unwrap().0);
    for listed in &recorded.steps {
        let view = page.view();
        assert_eq!(view.text, listed.text.replace("{leaders}", "1"));
        assert!(view.pointers.iter().all(|(_, label)| label == "B"));
        let reply = view.reply.map(|(_, reply)| reply).zip(view.verdict);
        assert_eq!(reply, (listed.kind == "reply").then(|| ("{会}!".to_owned(), true)));
        page.send(if view.answers.is_empty() { &LabIntent::Next } else { &LabIntent::Answer(1) });
    }
    assert!(page.view().is_last);
}

#[test]
fn students_take_the_action_themselves_and_repeated_text_keeps_its_values() {
    let task = Stop {
        task: "Kill B".to_owned(),
        ..stop("v=1&t=30&i=20:crash_replica:B", "Now {replicas_off}.", &[])
    };
    let file = record("Task", &[stop("v=1&t=20", "{replicas_off} are down.", &[]), task]).unwrap();
    let mut page = Page::of(lab_link(&file).unwrap().0);
    page.send(&LabIntent::Next).is_at("task-1").act(r#"{"crash_replica": "B"}"#);
    assert_eq!(page.frame(0.5).view().text, "0 are down.");
    assert_eq!(page.watch(1.0).view().text, "Now 1.");
}
