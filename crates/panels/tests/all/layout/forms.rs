//! The forms for a job and a reservation: reached from the Queue view, laid out at every size, and filled in by keyboard.

use egui::accesskit::Role;
use egui::{Key, Modifiers};
use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use switchyard_actions::intent::{Intent, Tab};
use switchyard_actions::thing::Thing;
use switchyard_actions::timeline::Timeline;
use switchyard_panels::Theme;
use switchyard_sim::{Command, Scenario, World};
use switchyard_view::forms::{FormKind, FormView};

use crate::harness::{Open, SIZES, Shown, page, pass, screen, show, yard};

fn with_form(kind: FormKind, size: (f32, f32)) -> Harness<'static, Shown> {
    let scenario = Scenario::yard(5).with_hardware("dgx-h100".parse().unwrap(), 32).unwrap();
    let mut world = World::from_scenario(&scenario, None).unwrap().0;
    pass(&mut world, 60);
    let mut screen = screen(&Timeline::new(world.clone()), None, Open::default());
    screen.view.form = Some(FormView::of(&world, kind));
    show(screen, size, Theme::Dark)
}

fn type_into(page: &mut Harness<'_, Shown>, label: &str, text: &str) {
    page.get_by_role_and_label(Role::TextInput, label).focus();
    page.run_steps(2);
    page.key_press_modifiers(Modifiers::COMMAND, Key::A);
    page.get_by_role_and_label(Role::TextInput, label).type_text(text);
    page.run_steps(4);
}

#[test]
fn the_queue_opens_the_forms_and_the_first_screen_does_not() {
    for size in SIZES {
        let mut queue = page(yard(60), size, Open { tab: Some(Tab::Queue), ..Open::default() });
        queue.get_by_label("Submit a job").click();
        queue.run_steps(2);
        assert_eq!(queue.state().sent, [Intent::ShowSubmitJob(true)], "{size:?}");
        assert!(page(yard(60), size, Open::default()).query_by_label("Submit a job").is_none());
    }
}

#[test]
fn an_impossible_size_is_explained_below_its_field_and_a_possible_one_is_submitted() {
    for size in SIZES {
        let mut page = with_form(FormKind::Job, size);
        type_into(&mut page, "Size", "300");
        let problem = page.get_by_label("A job can have at most 256 GPUs on this cluster.").rect();
        let [above, below] =
            ["Size", "Duration"].map(|label| page.get_by_role_and_label(Role::TextInput, label).rect());
        assert!(
            above.bottom() <= problem.top() && problem.bottom() <= below.top() && problem.right() <= size.0
        );
        page.key_press(Key::Enter);
        page.run_steps(2);
        assert_eq!(page.state().sent, []);

        page.get_by_label("Mixture of experts").click();
        page.run_steps(2);
        type_into(&mut page, "Size", "32");
        let line =
            page.get_by_label("sbatch --gpus=32 --time=0:30:00 train.sh --profile=mixture-of-experts").rect();
        assert!(line.right() <= size.0 && page.get_by_label("No communication").rect().right() <= size.0);
        page.key_press(Key::Enter);
        page.run_steps(2);
        let sent = &page.state().sent;
        assert!(
            matches!(&sent[..2], [Intent::Do(Command::SubmitJob(job)), Intent::Select(Some(Thing::Job(_)))] if job.nodes == 4)
        );
        assert_eq!(sent.last(), Some(&Intent::ShowSubmitJob(false)));
    }
}

#[test]
fn a_reservation_is_created_once_its_fields_are_possible() {
    for size in SIZES {
        let mut page = with_form(FormKind::Reservation, size);
        type_into(&mut page, "Name", "my nodes");
        type_into(&mut page, "Starts in", "later");
        assert!(
            page.query_by_label_contains("letters, digits").is_some()
                && page.query_by_label_contains("Enter a time").is_some()
        );
        type_into(&mut page, "Name", "demo");
        type_into(&mut page, "Starts in", "10");
        page.get_by_label("Reserve").click();
        page.run_steps(2);
        let [Intent::Do(Command::CreateReservation(new)), Intent::ShowNewReservation(false)] =
            &page.state().sent[..]
        else {
            unreachable!("{:?}", page.state().sent)
        };
        assert_eq!((&*new.name, new.nodes.len(), new.start.as_micros()), ("demo", 4, 660_000_000));
    }
}
