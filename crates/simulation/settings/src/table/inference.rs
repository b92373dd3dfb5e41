//! The setting for inference services.

use switchyard_model::Service;

use super::setting;
use crate::Group::Inference;
use crate::Setting;

pub static SERVICE: Setting = Setting {
    aliases: &["services"],
    help: "Add an inference service, as in chat:gpus=8,min=4,max=20,load=25min,demand=day (can be repeated)\n\n\
           Each model replica is a job with `gpus` GPUs, which serves requests once it has run for `load`. The service keeps \
           between `min` and `max` of them. It scales up `early` before they are needed, and scales down after `delay` (default: \
           5min). `demand` is day, points such as 0h:4/7h:20/21h:4, or a file: a table, a monitoring export or a request log. \
           The other fields are target, start, date, peak, capacity, until, priority, queue, partition and qos. Naming a service again changes it, and a \
           sweep can vary one field, as in service:chat:early.",
    example: "chat:gpus=1,max=2",
    effect: effect!(Conditions, |services, run| for edit in services {
        // The fields were checked when they were set, so only a service beyond the limit can fail. It is left out.
        drop(Service::edit(&mut run.services, edit));
    }),
    separator: Some(';'),
    ..setting(Inference, "service", "NAME:FIELD=VALUE,...", field!(services, edits, |all| all.join(";")))
};

/// Checks each field. Whether the fields agree can only be checked once they are applied to a scenario's services.
fn edits(text: &str) -> Result<Vec<String>, String> {
    let mut services = Vec::new();
    let check = |edit: &str| {
        Service::edit(&mut services, edit).map_err(|error| error.to_string())?;
        Ok(edit.trim().to_owned())
    };
    text.trim_matches(';').split(';').map(check).collect()
}
