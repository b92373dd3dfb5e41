//! Readers name the flags of the command line as remedies. This says what to do on the page instead.

const RENAME: &str = "rename the columns in the file's header to submit, runtime, and procs or gpus";

/// A clause with the first words is replaced by the second.
const REMEDIES: [(&str, &str); 9] = [
    ("use --columns to choose others", "to use different columns, rename them in the file"),
    ("specify it with --columns", "rename the matching column in the file's header"),
    ("--columns", RENAME),
    (
        "list the columns in order",
        "add a header line (JobID|Submit|...), or export the file without --noheader",
    ),
    ("with --delimiter", "export the file with sacct --parsable2"),
    (
        "pass it with --site",
        "to use it here, make sure its first key is \"partitions\", \"qos\", \"associations\", \"licenses\" or \"reservations\"",
    ),
    ("--site", "add a JSON site file that defines them"),
    ("--fleet", "add a JSON file that describes the nodes"),
    ("--slurm-conf", "add the slurm.conf"),
];

/// A reader's message as a sentence for the page.
pub fn for_page(message: &str) -> String {
    let message = &message.replacen(
        "rename them or pass --columns",
        "rename each column to the name shown before the equals sign:",
        1,
    );
    // What a file said is quoted as it stands.
    let (own, quoted) = message.split_at(message.find("; found \"").unwrap_or(message.len()));
    let mut clauses = own.split("; ");
    let mut sentence = clauses.next().unwrap_or_default().to_owned();
    for clause in clauses {
        sentence += "; ";
        sentence +=
            REMEDIES.iter().find(|(words, _)| clause.contains(words)).map_or(clause, |(_, remedy)| remedy);
    }
    sentence += quoted;
    if !sentence.ends_with(['.', '?']) {
        sentence.push('.');
    }
    sentence
}
