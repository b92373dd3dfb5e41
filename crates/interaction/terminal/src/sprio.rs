//! `sprio`: the priority factors of pending jobs.

use switchyard_scheduler::{Multifactor, TresWeights};

use super::context::Context;
use super::options::Options;
use super::selection::{JobName, filter, named};
use super::table::{self, Cell, Fields};
use super::{Complaint, Printed, refuse};

pub(super) const OPTIONS: &str = "-h --noheader, -j --jobs=JOBS, -l --long, --me, -n --norm, -o --format=%[.][WIDTH]LETTER, \
    -p --partition=PARTITIONS, -S --sort=[-]LETTER, -u --user --users=USERS, -w --weights";

pub(super) const FIELDS: Fields = Fields(
    "%i JobID JOBID, %r Partition PARTITION, %u User USER, %o Account ACCOUNT, %Y Sum PRIORITY, %y NormSum PRIORITY, %S Site SITE, %A Age AGE, \
    %a NormAge AGE, %B Assoc ASSOC, %F FairShare FAIRSHARE, %f NormFairShare FAIRSHARE, %J JobSize JOBSIZE, %j NormJobSize JOBSIZE, \
    %P Part PARTITION, %p NormPart PARTITION, %Q QOS QOS, %q NormQOS QOS, %N Nice NICE, %T TRES TRES",
);

pub(super) fn multifactor(context: &Context<'_>) -> Result<Multifactor, Complaint> {
    let policy = context.world.policy();
    match policy.order.multifactor() {
        Some(rules) => Ok(rules.clone()),
        None => refuse!(
            "You are not running a supported priority plugin\n(priority/basic).\nOnly 'priority/multifactor' is supported.\n\
             The {} policy doesn't use priorities. To see priority factors, switch to the seed-lab policy.",
            policy.name
        ),
    }
}

pub(super) fn tres_weights(weights: TresWeights) -> String {
    format!("CPU={},Mem={},GRES/gpu={}", weights.cpus, weights.memory, weights.gpus)
}

pub(super) fn sprio(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let names = JobName::list(options, &options.values("-j"))?;
    context.controller("sprio: error: Couldn't get priority factors from controller")?;
    let weights = multifactor(context)?.weights;
    context.note_reported_priorities();
    let (mut rows, _) = named(context, &names);
    rows.retain(|row| row.waits() && !row.record.held && row.priority(context).is_some());
    filter(context, options, &[("-p", "Partition")], &mut rows)?;
    if rows.is_empty() && (options.has("-j") || options.has("-u")) {
        return refuse!("Unable to find jobs matching user/id(s) specified");
    }
    let nice = |row: usize| rows[row].value(context, "Nice").map_or(0, |cell| cell.rank);
    let factors = [
        ("Age", weights.age),
        ("FairShare", weights.fairshare),
        ("JobSize", weights.job_size),
        ("Part", weights.partition),
        ("QOS", weights.qos),
    ];
    let mut format = "%.15i %9r".to_owned();
    for (weighted, normalised, shown) in [
        (" %.8u", " %.8u", options.has("-u")),
        (" %.10Y %.10S", " %10y", true),
        (" %.10A", " %10a", weights.age > 0),
        (" %.10B", "", false),
        (" %.10F", " %10f", weights.fairshare > 0),
        (" %.10J", " %10j", weights.job_size > 0),
        (" %.10P", " %10p", weights.partition > 0),
        (" %.10Q", " %10q", weights.qos > 0),
        (" %.11N", "", (0..rows.len()).any(|row| nice(row) != 0)),
        (if options.has("-w") { " %T" } else { " %.20T" }, "", weights.tres != TresWeights::default()),
    ] {
        if shown || options.has("-l") {
            format += if options.has("-n") { normalised } else { weighted };
        }
    }
    let columns = FIELDS.columns(options, &format)?;
    let factor = |field: &str| factors.iter().position(|(name, _)| field.ends_with(name));
    if options.has("-w") {
        return table::print(context, options, &columns, &[0], &|_, field| {
            Some(match (field, factor(field)) {
                (_, Some(place)) => Cell::number(factors[place].1.into()),
                ("JobID", _) => Cell::text("Weights"),
                ("Site", _) => Cell::number(1),
                ("TRES", _) => Cell::text(&tres_weights(weights.tres)),
                _ => Cell::default(),
            })
        });
    }
    let parts: Vec<_> = rows.iter().filter_map(|row| row.priority(context)).collect();
    let values = |row: usize, field: &str| {
        let of = parts.get(row)?;
        let (value, weight) = match (field, factor(field)) {
            (_, Some(place)) => {
                ([of.age, of.fairshare, of.job_size, of.partition, of.qos][place], factors[place].1)
            }
            ("Sum" | "NormSum", _) => (of.priority, u32::MAX),
            ("TRES", _) => (of.tres, 1),
            ("Assoc", _) => (0.0, 1),
            // The part of a snapshot's reported priority that the simulated factors don't explain.
            ("Site", _) => return Some(Cell::number(nice(row) - i64::from(of.nice))),
            ("JobID", _) => return rows[row].value(context, "JobArrayID"),
            _ => return rows[row].value(context, field),
        };
        let text = match field.starts_with("Norm") {
            true => format!("{:.*}", 7 + usize::from(field == "NormSum"), value / f64::from(weight.max(1))),
            false => format!("{value:.0}"),
        };
        Some(Cell { rank: (value * 1e6) as i64, text })
    };
    table::print(context, options, &columns, &FIELDS.order(options, "i", rows.len(), &values)?, &values)
}
