//! From the settings to the inference services of a run.

use std::path::Path;
use std::sync::Arc;

use switchyard_model::{DemandCurve, Service};
use switchyard_traces::demand::Demand;

use crate::{Error, Session, open};

/// Reads the demand files of these services, and checks their fields.
pub fn complete(services: &mut [Service], session: &mut Session) -> Result<(), Error> {
    for service in services {
        if let DemandCurve::File(name) = &service.demand {
            let name = Arc::clone(name);
            let path = Path::new(&*name);
            if !session.exists(path) {
                return Err(Error::Usage(format!(
                    "service \"{}\": demand: there is no file \"{name}\"; use day, a CSV file, or points such as 0h:4/7h:20/21h:4",
                    service.name
                )));
            }
            session.check_readers()?;
            let (file, failed) = (open::name_of(path), |error| Error::in_table(path, error));
            let demand = Demand::read(&file, &session.table_of(path)?).map_err(failed)?;
            session.say_all(demand.notes().iter().map(|note| format!("{file}: {note}")));
            session.say(format!("{file}: {}", demand.apply_to(service).map_err(failed)?));
        }
        service.check().map_err(|error| Error::Usage(error.to_string()))?;
    }
    Ok(())
}
