//! From the settings to the inference services of a run.

use std::path::Path;
use std::sync::Arc;

use switchyard_model::{DemandCurve, Service};

use crate::{Error, Session};

/// Reads the demand files of these services, and checks their fields.
pub fn complete(services: &mut [Service], session: &Session) -> Result<(), Error> {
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
            service.read_demand(&session.text_of(path)?).map_err(|problem| Error::invalid(path, &problem))?;
        }
        service.check().map_err(|error| Error::Usage(error.to_string()))?;
    }
    Ok(())
}
