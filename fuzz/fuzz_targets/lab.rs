//! Any bytes as a lab. One that can be read must show its first steps without a panic.
#![no_main]

use std::sync::Arc;

use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::{Lab, Player};

fn play(bytes: &[u8]) -> Result<(), String> {
    let mut player = Player::new(Arc::new(Lab::read(&String::from_utf8_lossy(bytes))?), None)?;
    for _ in 0..12 {
        if !player.prepare()? {
            continue;
        }
        let view = player.view();
        match view.answers.first().or(view.buttons.last()).map(|control| &control.intent) {
            Some(Intent::Lab(intent)) => player.press(intent)?,
            _ => break,
        }
    }
    Ok(())
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = play(bytes);
});
