//! Jobs that never started: why, and what to add to the command.

use switchyard_experiment::text::quoted;

use switchyard_scheduler::Reason;

/// The job, its reason with the evidence, and an option that helps, if there is one.
pub(crate) fn sentence(job: &str, reason: &Reason, is_of_pods: bool) -> String {
    let hint = match reason {
        // The option can't name such a partition.
        Reason::UnknownPartition { partition }
            if partition.contains(|c: char| matches!(c, ',' | '=') || c.is_control()) =>
        {
            " Use --partitions '*=NAME' to move all jobs to another partition.".to_owned()
        }
        Reason::UnknownPartition { partition } => format!(
            " Use --partitions{}{} to move its jobs to another partition, or --partitions '*=NAME' to move all jobs.",
            if partition.starts_with('-') { '=' } else { ' ' },
            quoted(&format!("{partition}=NAME"))
        ),
        Reason::NeverFits { .. } if !is_of_pods => {
            " Use --scale to shrink jobs to fit a smaller cluster.".to_owned()
        }
        _ => String::new(),
    };
    format!("job {job}: {reason} {}{hint}", reason.evidence())
}
