//! Readers name the flags of the command line as remedies. This says what to do on the page instead.

const RENAME: &str = "rename the columns in the file's header, as submit, runtime, and procs or gpus";

/// A clause with the first words is replaced by the second.
const REMEDIES: [(&str, &str); 9] = [
    ("--columns takes others", "rename them in the file to have others taken"),
    ("name it, as in --columns", "call it so in the file's header"),
    ("--columns", RENAME),
    (
        "name the columns in their order",
        "put their names into a first line (JobID|Submit|...), or write the file without --noheader",
    ),
    ("with --delimiter", "write the file with sacct --parsable2"),
    (
        "on the command line with --site",
        "let it begin with partitions, qos, associations, licences or reservations",
    ),
    ("--site", "add a site file in JSON that has them"),
    ("--fleet", "add a fleet file in JSON that describes the machines"),
    ("--slurm-conf", "add the slurm.conf"),
];

/// A reader's message as a sentence for the page.
pub fn for_page(message: &str) -> String {
    let message =
        &message.replacen("rename them, or with --columns", "rename them, each to the word before it:", 1);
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
