//! `switchyard lab` only gives points for the assigned labs.

use switchyard_classroom::{Assigned, Assignment, HandIn, Replays};

use crate::common::{file, switchyard};

const STORED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compatibility/files/");

#[test]
fn files_that_disagree_are_graded_against_the_link_or_a_file() {
    let honest = format!("{STORED}hand-in-4-editions.html");
    let (mut edited, _) = HandIn::read(&std::fs::read(&honest).unwrap()).unwrap();
    (edited.name, edited.id) = ("Cy".to_owned(), "s3".to_owned());
    edited.labs[0].file = edited.labs[0].file.replace("\"nodes\": 1,\n", "\"nodes\": 2,\n");
    let edited = file("edited-lab.html", &edited.write(&mut Replays::default()).unwrap());

    let unsure = switchyard(&["lab", &honest, &edited]);
    assert!(unsure.code == 3 && unsure.out.contains("--assignment") && !unsure.out.contains(" of 6"));

    let labs = ["mig.3", "key-rotation.3", "five-schedulers.3", "partition.4"]
        .map(|name| Assigned::Name(name.to_owned()));
    let assignment = Assignment { version: 4, title: "Week 9".to_owned(), labs: labs.into() };
    let link = format!("https://example.org/#{}", assignment.link().unwrap());
    let link_file = file("assignment-link.txt", &format!("\u{feff}{link}\r\n"));
    for assignment in [&link, &link_file, &honest] {
        let said = switchyard(&["lab", &honest, &edited, "--assignment", assignment]);
        let scores = said.out.lines().filter(|line| line.ends_with(" of 6"));
        assert_eq!(
            Vec::from_iter(scores.map(|line| &line[line.len() - 6..])),
            ["5 of 6", "4 of 6"],
            "{}",
            said.out
        );
    }
}
