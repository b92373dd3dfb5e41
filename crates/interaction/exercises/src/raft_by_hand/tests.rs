//! The Raft paper's figures, typed logs, and random moves.

#![allow(clippy::unwrap_used)]

use rand::RngExt;
use switchyard_model::stream;
use switchyard_sim::Invariant;

use super::*;

fn example(name: &str) -> Session {
    Session::new(Script::of_example(Example::named(name).unwrap())).unwrap()
}

fn play(mut session: Session, moves: &str) -> Session {
    for text in moves.split(' ') {
        let intent = if text == "next" { RaftIntent::Next } else { RaftIntent::Do(text.into()) };
        assert_eq!(session.apply(&intent), Ok(()), "{text}");
    }
    session
}

fn fresh(moves: &str) -> Session {
    play(Session::new(Script::default()).unwrap(), moves)
}

fn logs(session: &Session) -> String {
    let row = |member: &Member| member.terms().iter().map(u64::to_string).collect::<String>();
    session.group().members.iter().map(row).collect::<Vec<_>>().join(" ")
}

/// The logs, the leader, the committed index and the worst violation.
fn state(session: &Session) -> (String, Option<u64>, u64, Option<Invariant>) {
    let group = session.group();
    (
        logs(session),
        group.leader(),
        group.checker.committed(),
        group.worst_violation().map(|worst| worst.invariant),
    )
}

#[test]
fn only_a_c_and_d_can_win_in_figure_7() {
    let wins = |name: &char| {
        play(example("figure-7"), &format!("timeout:{name} deliver")).group().leader().is_some()
    };
    assert_eq!(('A'..='F').filter(wins).collect::<String>(), "ACD");
    let repaired = play(example("figure-7"), "next next next");
    assert_eq!(state(&repaired), ("1114455669 ".repeat(6) + "1114455666", Some(0), 10, None));
}

#[test]
fn the_listed_figure_7_starts_in_the_papers_term() {
    let start = example("figure-7-term-8");
    assert!(start.group().members.iter().all(|member| member.term() == 8));
    assert_eq!(logs(&start), logs(&example("figure-7")));
    assert_eq!(logs(&play(start, "next next next")), "11144556610 ".repeat(6) + "1114455666");
}

#[test]
fn figure_8_has_the_papers_logs_in_every_panel() {
    assert_eq!(state(&example("figure-8")), ("12 12 1 1 1".into(), Some(0), 1, None));
    for (name, steps, logs, leader, committed, violation) in [
        ("figure-8", 1, "12 12 1 1 13", Some(4), 1, None),
        ("figure-8", 2, "124 12 12 1 13", Some(0), 1, None),
        ("figure-8", 3, "13 13 13 13 13", Some(4), 1, None),
        ("figure-8-safe", 3, "124 124 124 1 13", Some(0), 3, None),
        ("figure-8-safe", 4, "124 124 124 1 13", None, 3, None),
        ("figure-8-unsafe", 3, "124 12 12 1 13", Some(0), 2, Some(Invariant::CommitRule)),
        ("figure-8-unsafe", 4, "13 13 13 13 13", Some(4), 2, Some(Invariant::CommittedStays)),
    ] {
        let session = play(example(name), "next ".repeat(steps).trim());
        assert_eq!(state(&session), (logs.into(), leader, committed, violation), "{name} {steps}");
    }
}

#[test]
fn a_split_vote_is_settled_in_the_next_term() {
    let split = play(example("split-vote"), "next");
    assert_eq!(split.group().leader(), None);
    let group = play(split, "next").group().clone();
    assert_eq!(group.leader().map(|leader| group.member(leader).term()), Some(2));
}

#[test]
fn timers_fire_in_the_order_that_stored_links_rely_on() {
    let session =
        fresh("wait drop wait drop kill:A restart:A wait drop wait drop wait drop wait deliver wait");
    assert_eq!(
        session.outcomes().iter().map(|outcome| &outcome.title[..1]).step_by(2).collect::<String>(),
        "CAABEDAA"
    );
}

#[test]
fn a_preview_names_the_entries_that_an_old_leader_loses() {
    let mut session = play(example("old-leader"), "next next");
    assert_eq!(state(&session), ("111233 111233 11123 1112 1112222".into(), Some(0), 5, None));
    session.apply(&RaftIntent::SelectMessage(1)).unwrap();
    assert_eq!(session.preview().unwrap().1.title, "E will erase entries 5 to 7 from its log.");
    assert_eq!(logs(&play(session, "next")), "111233 111233 111233 1112 111233");
}

#[test]
fn each_refusal_and_step_down_has_its_reason() {
    for (moves, reason) in [
        ("timeout:B timeout:C deliver:BD deliver:CD", "D has already voted for B"),
        ("request:A drop timeout:B deliver:BA", "B's log is behind: it is empty"),
        ("request:A deliver request:A drop timeout:B deliver:BA", "B's at index 1 and A's at index 2"),
        ("timeout:B timeout:A deliver:AB", "from term 1, and B is already in term 2"),
        (
            "request:A deliver:AB drop timeout:B deliver:BC deliver:BD deliver:CB deliver:DB deliver:BC",
            "C doesn't have entry 1",
        ),
        ("timeout:B deliver:BA", "A sees that term 2 has begun. A steps down."),
        ("on:pre_vote timeout:B deliver:BC", "C heard from leader A"),
        ("on:check_quorum partition:A timeout:A timeout:A", "A hasn't heard from a majority"),
    ] {
        let session = play(fresh("timeout:A deliver"), moves);
        let body = &session.outcomes().last().unwrap().body;
        assert!(body.contains(reason), "{moves}: {body}");
    }
}

#[test]
fn with_pre_vote_a_majority_that_has_timed_out_replaces_a_dead_leader() {
    let session = fresh("on:pre_vote timeout:A deliver kill:A timeout:B timeout:C drop timeout:D deliver");
    assert_eq!(session.group().leader(), Some(3));
}

#[test]
fn every_violation_is_reported() {
    let session = fresh(&format!("timeout:A deliver off:commit_majority{}", " request:A".repeat(8)));
    assert!(session.outcomes()[3..].iter().all(|outcome| outcome.is_violation));
}

#[test]
fn a_late_win_in_an_old_term_is_no_violation() {
    let votes_wait = "timeout:A deliver:AB deliver:AC partition:A drop:AD drop:AE";
    let b_commits = "timeout:B deliver:BC deliver:BD deliver:CB deliver:DB request:B deliver:BC2 deliver:BD2 deliver:CB deliver:DB";
    let session = fresh(&format!("{votes_wait} {b_commits} heal deliver:BA deliver:CA"));
    assert_eq!(session.outcomes().last().unwrap().title, "A wins the election for term 1.");
    assert_eq!(state(&session), (" 2 2 2 ".into(), Some(1), 1, None));
}

#[test]
fn typed_logs_are_read_however_they_are_spelled_or_refused_with_a_rule() {
    for text in [
        "1 1 2\n1\n-",
        "S1: [1, 1, 2]\r\nS2: [1]\r\nS3: []\r\n",
        "(a)\t1\t1\t2\n\n(b) 1\n(c)",
        "1,1,2; 1; 0",
        "C:\nA: 1 1 2\nB: 1",
        "index 1 2 3\nS1: 1 1 2\nS2: 1\nS3:",
        "    1 2 3\nS1: 1 1 2\nS2: 1\nS3:",
        "   7 8 9\na: 1 1 2\nb: 1\nc:",
        "1 1 2\n1\n-\nLog index: 0 1 2",
        "| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | | | |",
        ";1;2;3\r\n\"S1\";1;1;2\r\n\"S2\";1;;\r\n\"S3\";;;\r\n;;;\r\n",
    ] {
        assert_eq!(Logs::read(text).unwrap().to_link(), "1.1.2,1,0", "{text}");
    }
    assert_eq!(Logs::read("1 2 3\n1 2\n1\n1").unwrap().to_link(), "1.2.3,1.2,1,1");
    for (text, rule) in [
        ("1 2 1;1;1", "never decrease"),
        ("1 1 3;1 2 3;1", "Log Matching"),
        ("1 1 2;1 2;1", "Election Safety"),
        ("1 x;1;1", "Entry 2 of A"),
        ("1;1", "3 to 7"),
    ] {
        assert!(Logs::read(text).unwrap_err().contains(rule), "{text}");
    }
}

#[test]
fn undo_brings_back_moves_that_a_restart_or_another_move_replaced() {
    let mut session = fresh("timeout:A deliver request:A deliver");
    let whole = session.script().clone();
    session.restart().unwrap();
    session.undo().unwrap();
    session.seek(2);
    session.make(Move::Kill(0)).unwrap();
    session.undo().unwrap();
    session.undo().unwrap();
    assert_eq!(session.script().position, 1);
    assert_eq!(*play(session, "next next next").script(), whole);
    assert!(!example("figure-8").can_undo());
}

#[test]
fn random_moves_keep_the_invariants_and_do_what_their_previews_say() {
    let (mut commits, mut erasures, mut caught) = (0, 0, 0);
    for seed in 0..200 {
        let (mut random, size, is_unsafe) = (stream(seed, "moves"), 3 + seed % 5, seed % 7 == 0);
        let mut session =
            Session::new(Script { logs: Logs::empty(size as usize), ..Script::default() }).unwrap();
        for _ in 0..300 {
            let (peer, group) = (random.random_range(0..size), session.group());
            let position = random.random_range(0..group.in_flight.len().max(1));
            let step = match (random.random_range(0..60), group.slot(position)) {
                (0..=33, Some(slot)) => Move::Deliver(slot),
                (34..=38, Some(slot)) => Move::Drop(slot),
                (39..=40, Some(slot)) => Move::Duplicate(slot),
                (41, _) => Move::Kill(peer),
                (42..=46, _) => Move::Restart(peer),
                (47, _) => Move::Partition(1 << peer),
                (48..=49, _) => Move::Heal,
                (50, _) => Move::Set(
                    &RULES[random.random_range(0..if is_unsafe { RULES.len() } else { 2 })],
                    random.random_bool(0.3),
                ),
                (51, _) if peer == 0 => Move::Wave,
                (51, _) => Move::DeliverAll,
                (52, _) => Move::Wait,
                (53..=57, _) => Move::Request(group.leader().unwrap_or(peer)),
                _ => Move::TimeOut(peer),
            };
            assert_eq!(Move::read(&step.to_string(), size as usize), Some(step));
            session.select(matches!(step, Move::Deliver(_)).then_some(Selection::Message(position)));
            let preview = session.preview();
            let result = session.make(step);
            if let Some((expected, said)) = preview {
                let (group, outcome) = (session.group(), session.outcomes().last().unwrap());
                let visible = |member: &Member| (member.disk.clone(), member.role(), member.commit());
                assert_eq!((result, &expected.in_flight), (Ok(()), &group.in_flight));
                assert!(expected.members.iter().map(visible).eq(group.members.iter().map(visible)));
                let tenseless = |text: &Outcome| {
                    format!("{} {}", text.title, text.body).replace("will ", "").replace("s ", " ")
                };
                assert!(
                    said.is_violation && outcome.is_violation || tenseless(&said) == tenseless(outcome),
                    "{said:?} {outcome:?}"
                );
                erasures += usize::from(said.title.contains("erase"));
            }
        }
        let violation = session.group().worst_violation();
        assert!(is_unsafe || violation.is_none(), "seed {seed}: {violation:?}");
        if !is_unsafe {
            let rows: Vec<_> = session.group().members.iter().map(Member::terms).collect();
            let typed = Logs::read(&Logs::typed(&rows, &session.group().names)).unwrap();
            assert_eq!(typed.rows(), rows, "logs that really occur can be typed");
            let now = session.group().members.iter().map(Member::term).max().unwrap();
            assert_eq!(typed.impossible_election(now), None, "{rows:?}");
        }
        caught += usize::from(violation.is_some());
        commits += session.group().checker.committed();
    }
    assert!(commits > 300 && erasures > 30 && caught > 10, "{commits} {erasures} {caught}");
}

fn typed(text: &str) -> Session {
    Session::new(Script { logs: Logs::read(text).unwrap(), ..Script::default() }).unwrap()
}

fn captions(session: &Session) -> String {
    let lines = session.outcomes().iter().map(|outcome| format!("{} {}", outcome.title, outcome.body));
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn waves_stop_before_the_logs_are_repaired_and_add_up_to_delivering_everything() {
    let start = play(example("figure-7"), "timeout:A");
    assert_eq!(play(start.clone(), "wave").group().leader(), None);
    let elected = play(start.clone(), "wave wave");
    assert_eq!((elected.group().leader(), logs(&elected)), (Some(0), logs(&start)));
    assert_eq!(state(&play(elected, "wave ".repeat(20).trim())), state(&play(start, "deliver")));
}

#[test]
fn a_wave_names_the_voters_as_they_were_pasted() {
    for (moves, caption) in [
        ("timeout:B wave", "(b) and (c) vote for (a). leader refuses. (a)'s log is behind"),
        ("timeout:B wave wave", "(a) got 3 of 4 votes, from (b), (c) and itself. leader refused."),
        ("timeout:D wave wave", "(c) didn't win the election. (c) got 1 of 4 votes, only its own."),
        ("timeout:A timeout:B deliver:BC wave", "The vote splits, and term 2 has no leader."),
        ("on:pre_vote timeout:C timeout:D drop timeout:B wave", "(b) and (c) would vote for (a)."),
        ("timeout:B wave wave wave", "(b) and (c) reject the AppendEntries."),
        ("off:election_majority timeout:C", "(b) is the leader of term 2"),
    ] {
        let said = captions(&play(typed("leader 1 1 1\n(a) 1 1\n(b): 1\n(c)"), moves));
        assert!(said.lines().last().unwrap().contains(caption), "{said}");
    }
}

#[test]
fn the_possible_votes_are_those_that_the_core_grants() {
    for moves in ["heal", "restart:G", "kill:B", "cut:AE", "off:up_to_date_votes"] {
        let start = play(example("figure-7"), moves);
        for peer in start.group().peers() {
            let end =
                start.group().after(Move::TimeOut(peer)).and_then(|group| group.after(Move::DeliverAll));
            let real =
                end.map(|end| (end.member(peer).election.granted | 1 << peer, end.leader() == Some(peer)));
            assert_eq!(start.group().possible_votes(peer), real.unwrap_or_default(), "{moves} {peer}");
        }
    }
}

#[test]
fn logs_get_a_warning_if_one_of_their_leaders_could_not_have_been_elected() {
    let impossible = |text, now| Logs::from_link(text).unwrap().impossible_election(now).map(|found| found.0);
    assert_eq!(impossible("1.1,1.1,2", 2), Some(2));
    assert_eq!(impossible("1.1,1.1,1.2,1.2.3", 3), Some(2));
    // With one more term, A can copy its entries after C's election.
    let reached = play(
        typed("0;0;0"),
        "timeout:A deliver request:A request:A drop timeout:C wave wave request:C drop kill:C timeout:A deliver",
    );
    assert_eq!((&*logs(&reached), impossible("1.1,1.1,2", 3)), ("11 11 2", None));
    assert_eq!(impossible("1.2.4,1.2,1.2,1,1.3", 4), None);
    assert_eq!(example("figure-7").script().logs.warning(), None);
}
