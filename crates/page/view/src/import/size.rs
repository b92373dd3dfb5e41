//! The question about the real size of a guessed cluster.

use switchyard_format::{count, grouped};
use switchyard_inputs::slurm_conf::about;
use switchyard_model::Resources;
use switchyard_runs::import::{FleetOffer, SizeQuestion};

pub fn size_prompt(question: &SizeQuestion) -> String {
    let Resources { cpus, gpus, .. } = question.guess.node;
    let each = if gpus > 0 {
        format!("{} and {}", count(gpus, "GPU"), count(cpus, "CPU"))
    } else {
        count(cpus, "CPU")
    };
    match question.answer {
        Some(_) => format!("The trace doesn't describe its nodes, so each is assumed to have {each}."),
        None => format!(
            "The trace doesn't describe its cluster, and waits depend heavily on its size. The guess is \
                 {}, each with {each}.",
            count(question.guess.nodes, "node")
        ),
    }
}

/// Parses the size of the cluster. An empty text keeps the guess.
///
/// # Errors
/// Says which sizes are possible.
pub fn parse_size(question: &SizeQuestion, text: &str) -> Result<Option<u32>, String> {
    match text.trim().replace(',', "").parse() {
        _ if text.trim().is_empty() => Ok(None),
        Ok(nodes) if question.guess.clamp(nodes) == nodes => Ok(Some(nodes)),
        Ok(nodes) if nodes < question.guess.fewest_nodes => {
            Err(format!("The largest job needs {}.", count(question.guess.fewest_nodes, "node")))
        }
        _ => Err(format!("Enter a whole number up to {}.", grouped(question.guess.clamp(u32::MAX).into()))),
    }
}

/// Makes the offer to run on the trace's cluster say what that cluster really is.
pub(super) fn describe_offer(question: &SizeQuestion, offer: &mut FleetOffer) {
    let (button, title) = match question.answer {
        Some(_) => ("Run on your cluster", "A cluster of the size that you entered"),
        None => ("Run on a guessed cluster", "A cluster that is guessed from the jobs"),
    };
    (offer.button, offer.title) = (button.to_owned(), title.to_owned());
    if let Some(fleet) = question.answer.and_then(|nodes| question.guess.cluster(nodes).build().ok()) {
        offer.about = about(&fleet);
    }
}
