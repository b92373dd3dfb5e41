//! `sacctmgr show assoc`: lists the accounts and their limits from the accounting database.

use switchyard_model::Limits;

use super::context::Context;
use super::options::Options;
use super::scontrol::keyword;
use super::{Printed, report, sacct};

pub(super) const OPTIONS: &str = "-n --noheader, -P --parsable2";
const FIELDS: &str = "Cluster Account User Share GrpJobs MaxJobs";

pub(super) fn sacctmgr(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let usage = || {
        crate::misuse!(
            "usage: sacctmgr show assoc [account=NAME] [user=NAME] [format={}]",
            FIELDS.replace(' ', ",")
        )
    };
    let ["show" | "list", entity, conditions @ ..] = &*options.operands else { return usage() };
    let mut fields: Vec<_> = FIELDS.split(' ').filter(|field| *field != "Share").collect();
    let (mut only, mut of_user) = (None, None);
    for condition in conditions.iter().filter(|word| **word != "where") {
        match condition
            .split_once('=')
            .and_then(|(key, value)| Some((keyword("format accounts users", key)?, value)))
        {
            Some(("format", names)) => {
                let Some(named) = names.split(',').map(|name| keyword(FIELDS, name)).collect() else {
                    return usage();
                };
                fields = named;
            }
            Some(("users", user)) => of_user = Some(user),
            Some((_, account)) => only = Some(account),
            None => return usage(),
        }
    }
    if keyword("associations accounts users", entity).is_none() {
        return usage();
    }
    sacct::connect(context, "sacctmgr")?;
    let world = context.world;
    let mut rows: Vec<_> = world
        .site()
        .associations
        .iter()
        .map(|one| (&*one.account, one.user.as_deref(), one.shares, one.limits))
        .collect();
    for account in crate::context::all_jobs(world).map(|job| &*job.spec.account) {
        if !rows.iter().any(|row| row.0 == account) {
            rows.insert(rows.partition_point(|row| row.0 < account), (account, None, 1, Limits::default()));
        }
    }
    if let Some(user) = of_user {
        // An account's limit applies to its users, even if they have no row of their own.
        let uses = |account| {
            crate::context::all_jobs(world)
                .any(|job| (&*job.spec.user, &*job.spec.account) == (user, account))
        };
        rows.retain(|row| row.1.map_or_else(|| uses(row.0), |own| own == user));
    }
    rows.retain(|row| only.is_none_or(|only| only == row.0));
    let columns = fields.iter().map(|field| report::right_aligned(field, 10)).collect();
    report::table(options, columns, rows.len(), &|row, column| {
        let (account, user, shares, limits) = rows[row];
        let number = |number: Option<u32>| number.map(|number| number.to_string()).unwrap_or_default();
        match column.field {
            "Cluster" => world.fleet().name().to_string(),
            "Account" => account.to_owned(),
            "User" => user.unwrap_or_default().to_owned(),
            "Share" => shares.to_string(),
            "GrpJobs" => number(limits.jobs),
            _ => number(limits.jobs_per_user),
        }
    })
}
