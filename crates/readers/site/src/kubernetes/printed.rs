//! Recognizes what `kubectl` prints for people, which lacks most of what the scheduler reads.

use super::events::quotation;

/// The command that lists everything that a forecast under kube-scheduler reads.
pub const DUMP_COMMAND: &str = "kubectl get nodes,pods,jobs,deployments,statefulsets,pvc,pv,storageclasses,\
    resourcequotas,limitranges,runtimeclasses,priorityclasses,pdb,events -A -o json";

/// How many lines at the start of a file are examined.
const HEAD_LINES: usize = 200;

/// What a text is, if it is a table, description or message from `kubectl` instead of JSON or YAML.
pub fn printed_by_kubectl(text: &str) -> Option<&'static str> {
    let lines = || text.lines().take(HEAD_LINES).map(str::trim);
    let has = |start: &str| lines().any(|line| line.starts_with(start));
    let is_header = |line: &str| {
        let has = |word| line.split_whitespace().any(|own| own == word);
        let starts =
            ["NAME ", "NAMESPACE ", "NAME\t", "LAST SEEN "].iter().any(|start| line.starts_with(start));
        starts && (has("AGE") || has("OBJECT") || has("RESTARTS"))
    };
    let is_message = |line: &str| {
        ["FailedScheduling ", " nodes are available: ", "Error from server ("]
            .iter()
            .any(|words| line.contains(words))
    };
    if has("apiVersion:") || has("- apiVersion:") || has("{") || has("[") || has("\"") {
        // A description can have JSON in its annotations, but then it begins with the name.
        lines().take(3).any(|line| line.starts_with("Name: ")).then_some("output from kubectl describe")
    } else if has("Name: ") && ["Namespace:", "Annotations:", "Taints:", "Roles:"].into_iter().any(has)
        || has("Allocatable:")
        || has("Allocated resources:")
    {
        Some("output from kubectl describe")
    } else if lines().any(is_header) {
        Some("a table from kubectl get")
    } else {
        // A table of jobs may have such messages in a column.
        let is_csv =
            lines().next().is_some_and(|first| first.contains([',', '|', ';']) && !is_message(first));
        (!is_csv && lines().take(20).any(is_message)).then_some("a message from Kubernetes")
    }
}

/// Why a file that was [printed for people](printed_by_kubectl) can't be used, and how to take a dump instead.
pub fn refusal_of_printed(name: &str, what: &str, text: &str) -> String {
    let message = text.lines().rev().find_map(|line| {
        let end = line.find(" nodes are available")?;
        let message = &line[line[..end].rfind("0/")?..];
        message.split(" preemption:").next()
    });
    let quoted = message.map(|message| format!(" The scheduler's message in it is {}.", quotation(message)));
    format!(
        "{name} is {what}, which lacks details that a forecast needs.{} Take a dump with `{DUMP_COMMAND} > cluster.json` \
         and use that file",
        quoted.unwrap_or_default()
    )
}
