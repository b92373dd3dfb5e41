//! Link brightness, based on traffic since the previous frame.

/// The knee of the logarithmic scale, in messages per host per frame. It keeps traffic visible at both 60×
/// and 3,600× speed.
const LITTLE: f32 = 0.03;
/// The fraction of brightness retained per frame. Brightness below `UNSEEN` is invisible.
const KEPT: f32 = 0.95;
const UNSEEN: f32 = 0.004;

/// Each link's last message count and brightness.
#[derive(Clone, Debug, Default)]
pub(crate) struct Glow(Vec<Link>);

#[derive(Clone, Copy, Debug, Default)]
struct Link {
    carried: u64,
    light: f32,
}

impl Glow {
    /// Updates brightness from each link's total message count and number of hosts. `full` is the number of
    /// new messages per host that gives full brightness.
    pub(crate) fn follow(&mut self, carried: impl ExactSizeIterator<Item = (u64, usize)>, full: f32) {
        self.0.resize(carried.len(), Link::default());
        for (link, (carried, hosts)) in self.0.iter_mut().zip(carried) {
            let new = carried.saturating_sub(std::mem::replace(&mut link.carried, carried));
            let per_host = new as f32 / hosts.max(1) as f32;
            let now = (1.0 + per_host / LITTLE).ln() / (1.0 + full / LITTLE).ln();
            link.light = (link.light * KEPT + (1.0 - KEPT) * now).min(1.0);
            if link.light < UNSEEN {
                link.light = 0.0;
            }
        }
    }

    /// Each link's brightness, from 0 to 1.
    pub(crate) fn lights(&self) -> impl Iterator<Item = f32> {
        self.0.iter().map(|link| link.light)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_link_is_brighter_and_a_silent_one_goes_dark() {
        let mut glow = Glow::default();
        for picture in 1..=200 {
            glow.follow([(0, 4), (4 * picture, 4), (400 * picture, 4)].into_iter(), 6.0);
        }
        let lights: Vec<f32> = glow.lights().collect();
        assert!(lights[0] == 0.0 && 0.3 < lights[1] && lights[1] < 0.9 && lights[2] > 0.99, "{lights:?}");
        for _ in 0..200 {
            glow.follow([(0, 4), (800, 4), (80_000, 4)].into_iter(), 6.0);
        }
        assert!(glow.lights().all(|light| light == 0.0));
    }
}
