//! Worked examples. Each chapter makes a few moves, and then explains the result.
//!
//! Figures 7 and 8 are from Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)", 2014.

use super::logs::{Logs, REPLICAS};
use super::moves::Move;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chapter {
    moves: &'static str,
    pub title: &'static str,
    pub body: &'static str,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Example {
    /// The example's name in links.
    pub name: &'static str,
    pub title: &'static str,
    logs: &'static str,
    chapters: &'static [Chapter],
}

impl Example {
    pub fn named(name: &str) -> Option<&'static Example> {
        EXAMPLES.iter().chain([&FIGURE_7_IN_TERM_7]).find(|example| example.name == name)
    }

    pub(super) fn logs(&self) -> Logs {
        Logs::from_link(self.logs).unwrap_or_default()
    }

    /// Each chapter, with all moves up to its end.
    pub(super) fn chapters(&self) -> Vec<(Vec<Move>, &'static Chapter)> {
        let (mut moves, mut chapters) = (Vec::new(), Vec::new());
        for chapter in self.chapters {
            for text in chapter.moves.split(' ') {
                let step = Move::read(text, *REPLICAS.end());
                debug_assert!(step.is_some(), "{text}");
                moves.extend(step);
            }
            chapters.push((moves.clone(), chapter));
        }
        chapters
    }
}

const fn chapter(moves: &'static str, title: &'static str, body: &'static str) -> Chapter {
    Chapter { moves, title, body }
}

const EMPTY: &str = "0,0,0,0,0";

const FIGURE_7: [Chapter; 4] = [
    chapter(
        "kill:G",
        "Which replicas can win the next election?",
        "A to F have the logs (a) to (f) of Figure 7, and G has the leader's. Time one out to check.",
    ),
    chapter(
        "timeout:F deliver",
        "F gets no other vote, although its log is long.",
        "Voters compare the last term first, and only then the length.",
    ),
    chapter(
        "timeout:A deliver",
        "A wins with the votes of B, E and F.",
        "C and D refused, and either could have won too. A has already repaired its voters' logs.",
    ),
    chapter(
        "request:A deliver timeout:A deliver",
        "A's first entry replaces the extra ones on C and D.",
        "Committing it also commits all entries before it.",
    ),
];

/// Released links open this version, in which the figure's leader dies before it has won term 8.
const FIGURE_7_IN_TERM_7: Example = Example {
    name: "figure-7",
    title: "Figure 7: who can win?",
    logs: "1.1.1.4.4.5.5.6.6,1.1.1.4,1.1.1.4.4.5.5.6.6.6.6,1.1.1.4.4.5.5.6.6.6.7.7,1.1.1.4.4.4.4,1.1.1.2.2.2.3.3.3.3.3,1.1.1.4.4.5.5.6.6.6",
    chapters: &FIGURE_7,
};

const FIGURE_8_A: Chapter = chapter(
    "timeout:B deliver request:B deliver timeout:B deliver timeout:A deliver request:A deliver:AB drop",
    "(a) Leader A copies entry 2 to B only.",
    "This is Figure 8 of the Raft paper, with A to E for S1 to S5.",
);
const FIGURE_8_B: Chapter = chapter(
    "kill:A timeout:E deliver request:E drop",
    "(b) A crashes, and E writes a different entry 2.",
    "C and D elected E for term 3. Its entry reaches no other replica.",
);
const FIGURE_8_C: Chapter = chapter(
    "kill:E restart:A timeout:A deliver timeout:A drop:AD deliver:AB deliver:AC deliver:BA deliver:CA drop:AD deliver request:A drop",
    "(c) A's entry 2 is on a majority, but isn't committed.",
    "E crashed, and A won term 4 and copied the entry to C. Could it still be lost?",
);
const FIGURE_8_D: Chapter = chapter(
    "kill:A restart:E timeout:E deliver timeout:E deliver restart:A timeout:E deliver",
    "(d) E wins term 5 and overwrites entry 2 everywhere.",
    "A was down, and E's log was more up to date than the others. No committed entry was lost.",
);

pub static EXAMPLES: [Example; 6] = [
    Example {
        name: "split-vote",
        title: "A split vote",
        logs: EMPTY,
        chapters: &[
            chapter(
                "kill:E timeout:A timeout:C",
                "A and C time out at the same moment.",
                "E is down, so a candidate needs three of the remaining four votes.",
            ),
            chapter(
                "deliver:AB deliver:CD deliver",
                "The vote splits, and term 1 has no leader.",
                "B heard from A first, and D from C. Whose timer will run out next?",
            ),
            chapter(
                "wait deliver",
                "Random timers break the tie in term 2.",
                "The winner asked for votes before any other timer ran out.",
            ),
        ],
    },
    Example {
        name: "old-leader",
        title: "An old leader returns",
        logs: EMPTY,
        chapters: &[
            chapter(
                "timeout:A deliver request:A request:A request:A deliver timeout:E deliver request:E deliver timeout:E deliver partition:E request:E request:E request:E",
                "Leader E is cut off, and appends three more jobs.",
                "Without a majority, it can't commit them.",
            ),
            chapter(
                "kill:D timeout:A deliver request:A deliver",
                "B and C elect A, which commits its own entry 5.",
                "E hasn't heard of term 3, so it still acts as the leader.",
            ),
            chapter(
                "heal request:A deliver:AB timeout:E drop:EA drop:EB",
                "The network heals, and both leaders send entries.",
                "Select a message to see what it will do.",
            ),
            chapter(
                "deliver:AE deliver",
                "E steps down, and A's entries replace its own.",
                "The erased jobs were never committed, so their clients are still waiting and will retry.",
            ),
        ],
    },
    Example {
        name: "figure-7-term-8",
        chapters: &[
            Chapter { moves: "timeout:G wave wave drop kill:G", ..FIGURE_7[0] },
            FIGURE_7[1],
            FIGURE_7[2],
            FIGURE_7[3],
        ],
        ..FIGURE_7_IN_TERM_7
    },
    Example {
        name: "figure-8",
        title: "Figure 8 (d): overwritten",
        logs: EMPTY,
        chapters: &[FIGURE_8_A, FIGURE_8_B, FIGURE_8_C, FIGURE_8_D],
    },
    Example {
        name: "figure-8-safe",
        title: "Figure 8 (e): committed",
        logs: EMPTY,
        chapters: &[
            FIGURE_8_A,
            FIGURE_8_B,
            FIGURE_8_C,
            chapter(
                "timeout:A drop:AD deliver",
                "(e) Entry 3 reaches a majority, which commits entry 2.",
                "A can count copies of entry 3, because that is from its own term.",
            ),
            chapter(
                "kill:A restart:E timeout:E deliver timeout:E deliver",
                "Now E can't win, even with A down.",
                "B and C refuse, because their logs end in term 4.",
            ),
        ],
    },
    Example {
        name: "figure-8-unsafe",
        title: "Figure 8 without the commit rule",
        logs: EMPTY,
        chapters: &[
            FIGURE_8_A,
            FIGURE_8_B,
            chapter(
                "off:own_term_commits",
                "What if a leader counted copies of old entries too?",
                "The rule that forbids this is now off.",
            ),
            chapter(
                FIGURE_8_C.moves,
                "(c) A commits entry 2, because it is on a majority.",
                "A has won term 4, and tells the client that its job is safe.",
            ),
            chapter(
                FIGURE_8_D.moves,
                "(d) The committed entry 2 is lost.",
                "E won term 5 while A was down, and overwrote it everywhere.",
            ),
        ],
    },
];
