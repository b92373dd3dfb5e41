//! A replica's log in redb. Every transaction ends with an fsync.

use std::path::Path;

use anyhow::Result;
use redb::{Database, ReadableDatabase as _, ReadableTable as _, TableDefinition};
use switchyard_raft::{Persist, Restored};
use tokio::sync::mpsc::UnboundedSender;

use super::Event;

const ENTRIES: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("entries");
const STATE: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("state");
/// The snapshot has its own table, so that writing the hard state doesn't copy it.
const SNAPSHOT: TableDefinition<'_, (), &[u8]> = TableDefinition::new("snapshot");

pub(super) struct Store(Database);

impl Store {
    pub(super) fn open(path: &Path) -> Result<Self> {
        let store = Store(Database::create(path)?);
        // This creates the tables.
        store.write(&[])?;
        Ok(store)
    }

    pub(super) fn load(&self) -> Result<Restored> {
        let (transaction, mut restored) = (self.0.begin_read()?, Restored::default());
        if let Some(bytes) = transaction.open_table(STATE)?.get("hard state")? {
            restored.hard_state = postcard::from_bytes(bytes.value())?;
        }
        if let Some(bytes) = transaction.open_table(SNAPSHOT)?.get(())? {
            restored.snapshot = Some(postcard::from_bytes(bytes.value())?);
        }
        for row in transaction.open_table(ENTRIES)?.iter()? {
            restored.entries.push(postcard::from_bytes(row?.1.value())?);
        }
        Ok(restored)
    }

    /// Makes all of the writes durable, or none.
    fn write(&self, writes: &[Persist]) -> Result<()> {
        let transaction = self.0.begin_write()?;
        for write in writes {
            if let Some(snapshot) = &write.snapshot {
                transaction.open_table(ENTRIES)?.retain(|_, _| false)?;
                transaction.open_table(SNAPSHOT)?.insert((), &*postcard::to_vec(snapshot)?)?;
            }
            let mut entries = transaction.open_table(ENTRIES)?;
            if let Some(first) = write.entries.first() {
                entries.retain_in(first.index.., |_, _| false)?;
            }
            for entry in &write.entries {
                entries.insert(entry.index, &*postcard::to_vec(entry)?)?;
            }
        }
        match writes.last() {
            Some(last) => drop(
                transaction.open_table(STATE)?.insert("hard state", &*postcard::to_vec(&last.hard_state)?)?,
            ),
            None => drop((
                transaction.open_table(STATE)?,
                transaction.open_table(SNAPSHOT)?,
                transaction.open_table(ENTRIES)?,
            )),
        }
        Ok(transaction.commit()?)
    }

    /// Starts the background writer. Writes that arrive during one fsync are batched into the next.
    pub(super) fn write_in_background(
        self,
        events: UnboundedSender<Event>,
    ) -> std::sync::mpsc::Sender<Persist> {
        let (sender, receiver) = std::sync::mpsc::channel::<Persist>();
        std::thread::spawn(move || {
            while let Ok(first) = receiver.recv() {
                let writes: Vec<Persist> = std::iter::once(first).chain(receiver.try_iter()).collect();
                let result = self.write(&writes).map(|()| writes);
                let has_failed = result.is_err();
                if events.send(Event::Written(result)).is_err() || has_failed {
                    return;
                }
            }
        });
        sender
    }
}
