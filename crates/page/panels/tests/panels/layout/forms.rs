//! The forms for a job and a reservation: reached from Details, and filled in.

use std::assert_matches;

use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use switchyard_actions::thing::Thing;
use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::{Intent, JobIntent, Tab};
use switchyard_panels::Theme;
use switchyard_sim::{Command, Scenario, World};
use switchyard_view::forms::{FormKind, FormView};

use crate::harness::{Open, SIZES, Shown, page, pass, screen, set, show, yard};

fn with_form(kind: FormKind) -> Harness<'static, Shown> {
    let scenario = Scenario::yard(5).with_hardware("dgx-h100".parse().unwrap(), 32).unwrap();
    let mut world = World::from_scenario(&scenario, None).unwrap().0;
    pass(&mut world, 60);
    let mut screen = screen(&Timeline::new(world.clone()), None, Open::default());
    screen.view.form = Some(FormView::of(&world, kind));
    show(screen, SIZES[0], Theme::Dark)
}

#[test]
fn details_adds_a_job_and_reserves_nodes() {
    for size in SIZES {
        for (tab, label, intent) in [
            (Tab::Queue, "Add a job", Intent::YourJob(JobIntent::Add)),
            (Tab::Gantt, "Reserve nodes", Intent::ShowNewReservation(true)),
        ] {
            let mut page = page(yard(60), size, Open { tab: Some(tab), ..Open::default() });
            page.get_by_label(label).click();
            page.run_steps(2);
            assert_eq!(page.state().sent, [intent], "{size:?}");
        }
    }
}

#[test]
fn an_impossible_size_is_explained_and_a_possible_one_is_submitted() {
    let mut page = with_form(FormKind::Job);
    set(&page, "Size", Some("300"));
    set(&page, "Submit", None);
    page.run_steps(2);
    assert!(page.state().element("A job can have at most 256 GPUs on this cluster.").is_some());
    set(&page, "Mixture of experts", None);
    set(&page, "Size", Some("16"));
    page.run_steps(2);
    assert!(
        page.state()
            .element("sbatch --gpus=16 --time=0:30:00 train.sh --profile=mixture-of-experts")
            .is_some()
    );
    assert_eq!(page.state().sent, []);

    // The last keystroke and the click arrive in one frame.
    set(&page, "Size", Some("32"));
    set(&page, "Submit", None);
    page.run_steps(2);
    let sent = &page.state().sent;
    assert_matches!(
        &sent[..2],
        [Intent::Do(Command::SubmitJob(job)), Intent::Select(Some(Thing::Job(_)))] if job.nodes == 4
    );
    assert_eq!(sent.last(), Some(&Intent::ShowSubmitJob(false)));
}

#[test]
fn a_form_starts_over_when_it_reopens() {
    let mut page = with_form(FormKind::Job);
    let fresh = page.state().element("Size").unwrap().clone();
    set(&page, "Size", Some("300"));
    page.run_steps(2);
    assert_ne!(page.state().element("Size"), Some(&fresh));
    let form = page.state_mut().screen.view.form.take();
    page.step();
    page.state_mut().screen.view.form = form;
    page.step();
    assert_eq!(page.state().element("Size"), Some(&fresh));
}

#[test]
fn a_reservation_is_created_once_its_fields_are_possible() {
    let mut page = with_form(FormKind::Reservation);
    set(&page, "Name", Some("my nodes"));
    set(&page, "Starts in", Some("later"));
    page.run_steps(2);
    for (field, problem) in [("Name", "letters, digits"), ("Starts in", "Enter a time")] {
        let attributes = &page.state().element(field).unwrap().attributes;
        assert!(
            attributes.iter().any(|(name, value)| *name == "aria-description" && value.contains(problem))
        );
    }
    set(&page, "Name", Some("demo"));
    set(&page, "Starts in", Some("10"));
    set(&page, "Reserve", None);
    page.run_steps(2);
    let [Intent::Do(Command::CreateReservation(new)), Intent::ShowNewReservation(false)] =
        &page.state().sent[..]
    else {
        unreachable!("{:?}", page.state().sent)
    };
    assert_eq!((&*new.name, new.nodes.len(), new.start.as_micros()), ("demo", 4, 660_000_000));
}
