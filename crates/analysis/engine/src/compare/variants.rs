//! The policies of a comparison.

use switchyard_inputs::{Error, Session, refuse};
use switchyard_runs::RunRequest;
use switchyard_runs::resolve::Inputs;
use switchyard_scheduler::Policy;
use switchyard_settings::{RunSpec, Variant};

use crate::comparison::named_apart;

/// The request's policies, followed by their copies with the `script` setting.
pub fn variants(request: &RunRequest, inputs: &dyn Inputs, session: &Session) -> Result<Vec<Variant>, Error> {
    let mut plain = request.clone();
    let script = plain.spec.script.take();
    let variant = |name| plain.variant(Some(name), &RunSpec::default(), inputs, session);
    let variants =
        request.policies.iter().chain(&request.spec.policy).map(variant).collect::<Result<_, _>>()?;
    match script {
        Some(script) => with_custom_copies(variants, &|policy| policy.with_script(script.clone())),
        None => Ok(variants),
    }
}

/// The variants, followed by a copy of each one that can run a custom scheduler. `customize` adds that scheduler.
pub fn with_custom_copies(
    mut variants: Vec<Variant>,
    customize: &dyn Fn(Policy) -> Policy,
) -> Result<Vec<Variant>, Error> {
    let mut copies = variants.clone();
    copies.iter_mut().for_each(|copy| copy.policy = customize(copy.policy.clone()));
    let problem = copies.first().and_then(|copy| copy.policy.check().err());
    copies.retain(|copy| copy.policy.check().is_ok());
    if let Some(problem) = problem.filter(|_| copies.is_empty()) {
        return Err(problem.into());
    }
    variants.extend(copies);
    Ok(variants)
}

/// Gives each variant a name of its own.
pub(super) fn make_names_unique(variants: &mut [Variant]) -> Result<(), Error> {
    if variants.iter().any(|variant| variant.arrival_modifiers != variants[0].arrival_modifiers) {
        variants.iter_mut().for_each(Variant::name_arrivals);
    }
    let names: Vec<_> =
        variants.iter().map(|variant| (variant.policy.clone(), variant.job_changes.limits)).collect();
    for (index, (policy, limits)) in names.iter().enumerate() {
        if names[..index].iter().any(|(other, its)| other.name == policy.name && its == limits) {
            return refuse!("the policy {} is listed twice", policy.name);
        }
    }
    variants.iter_mut().zip(named_apart(&names)).for_each(|(variant, policy)| variant.policy = policy);
    Ok(())
}

pub fn check_at_least_two(variants: &[Variant]) -> Result<(), Error> {
    match variants {
        [] => refuse!("a comparison needs at least two policies, as in --policies fcfs,easy"),
        [only] => {
            refuse!("a comparison needs at least two policies, but only {} was given", only.policy.name)
        }
        _ => Ok(()),
    }
}
