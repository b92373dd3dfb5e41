//! `sshare`: the fair-share tree behind the leader's priorities.

use super::context::Context;
use super::options::Options;
use super::sprio::multifactor;
use super::table::Cell;
use super::{Printed, report};

pub(super) const OPTIONS: &str = "-A --accounts=ACCOUNTS, -a --all, -l --long, -n -h --noheader, -o --format=NAME[%WIDTH], \
    -P --parsable2, -p --parsable, -U --Users, -u --users=USERS";
pub(super) const FIELDS: &str = "Account%-20, User%10, RawShares%10, NormShares%11, RawUsage%11, NormUsage%11, EffectvUsage%13, FairShare%10, LevelFS%10";

pub(super) fn sshare(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let controller = context.controller("Couldn't get shares from controller")?;
    multifactor(context)?;
    if context.live.is_some() {
        context.warn("(Snapshots don't include fair-share usage, so this shows only the usage since the simulation started.)");
    }
    let mut rows = controller.scheduler().shares();
    let total = rows.first().map_or(0.0, |root| root.raw_usage).max(f64::MIN_POSITIVE);
    let only_me = options.has("-U") && !options.has("-a") && !options.has("-u");
    let me = only_me.then(|| context.me());
    rows.retain(|row| {
        let listed = |user| options.admits("-u", user) && me.as_deref().is_none_or(|me| me == user);
        options.admits("-A", &row.account) && row.user.as_deref().map_or(!options.has("-U"), listed)
    });
    let default = if options.has("-l") {
        "all"
    } else {
        "Account,User,RawShares,NormShares,RawUsage,EffectvUsage,FairShare"
    };
    report::print(context, options, (FIELDS, default), rows.len(), &|row, field| {
        let row = &rows[row];
        let fraction = |value: f64| Cell::text(&format!("{value:.6}"));
        Some(match field {
            "Account" => {
                Cell::text(&(" ".repeat(if options.has("-U") { 0 } else { row.depth }) + &row.account))
            }
            "User" => Cell::text(row.user.as_deref().unwrap_or_default()),
            "RawShares" if row.depth > 0 => Cell::number(row.raw_shares.into()),
            "NormShares" => fraction(row.norm_shares),
            "RawUsage" => Cell::number(row.raw_usage as i64),
            "NormUsage" => fraction(row.raw_usage / total),
            "EffectvUsage" => fraction(row.effective_usage),
            "FairShare" => row.factor.map(fraction).unwrap_or_default(),
            "LevelFS" if row.depth > 0 => fraction((row.norm_shares / row.effective_usage).max(0.0)),
            _ => Cell::default(),
        })
    })
}
