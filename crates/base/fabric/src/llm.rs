//! Estimates the step time of training a large language model from its shape and its parallelism.
//!
//! `F` is the FLOPs per token, `C` the compute time, `d` the degree of data parallelism and `u` the number of
//! micro-batches. `X` and `D` are the times of the tensor-parallel and data-parallel collectives.
//!
//! ```text
//! F    = 6 params + 12 layers hidden seq       × 4/3 with recompute; or set flops_per_token
//! C    = F batch seq / (GPUs × peak × efficiency)
//! d    = GPUs / (tp pp cp)
//! u    = batch / (d micro_batch)
//! X    = u (layers / pp) × 4 × all-reduce(2 micro_batch seq hidden / cp, tp GPUs)      6 with recompute
//! busy = (C + X) (1 + (pp − 1) / (vp u))
//! D    = all-reduce(2 params / (tp pp), d cp GPUs)
//!      = 3 u × all-gather(the same)            sharding=full_shard; 2 u with shard_grad_op
//! step = sqrt(busy² + D²)
//! ```
//!
//! Pipeline and context traffic are ignored.
//!
//! # The keys of `--llm`
//!
//! `params`, `seq`, and `batch` are required, and tensor parallelism needs `layers` and `hidden`. `tp`, `pp`, and
//! `cp` are the degrees of tensor, pipeline, and context parallelism, and `vp` is the number of interleaved stages;
//! they and `micro_batch` default to 1. `efficiency` is the share of its peak that a GPU reaches while computing,
//! 0.58 by default.
//!
//! You can also set `recompute`, `flops_per_token`, and `sharding` (`full_shard` or `shard_grad_op`).

use std::str::FromStr;

use thiserror::Error;

use crate::collective::{Cost, Group};
use crate::document::excerpt;
use crate::{Collective, HardwareSpec, Step};

const KEYS: &str = "params, batch, seq, layers, hidden, tp, pp, cp, vp, micro_batch, recompute, sharding, \
                    flops_per_token, efficiency";

/// A training run, written as `params=70.6e9,layers=80,hidden=8192,seq=8192,batch=256,tp=4,pp=4`.
#[derive(Clone, Debug, PartialEq)]
pub struct LlmRun {
    params: f64,
    layers: u32,
    hidden: u32,
    seq: u32,
    batch: u32,
    micro_batch: u32,
    /// The degrees of tensor, pipeline, and context parallelism, and the interleaved stages on each GPU.
    tp: u32,
    pp: u32,
    cp: u32,
    vp: u32,
    recompute: bool,
    sharding: Sharding,
    flops_per_token: Option<f64>,
    efficiency: f64,
}

/// What is divided among the data-parallel copies, in the terms of PyTorch's FSDP.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sharding {
    None,
    /// Gradients and optimizer state. The weights stay gathered between the forward and backward passes.
    GradOp,
    Full,
}

/// Why a training run is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("invalid training run: \"{key}\" {problem}")]
pub struct LlmError {
    key: String,
    problem: String,
}

fn invalid(key: &str, problem: impl Into<String>) -> LlmError {
    LlmError { key: excerpt(key), problem: problem.into() }
}

impl LlmRun {
    /// The share of its peak that a GPU reaches while it computes. Fits to published runs range from 0.47 to 0.65.
    pub const DEFAULT_EFFICIENCY: f64 = 0.58;

    /// The tokens in one step.
    pub fn tokens(&self) -> f64 {
        f64::from(self.batch) * f64::from(self.seq)
    }

    /// The share of its peak that a GPU is taken to reach while it computes.
    pub const fn efficiency(&self) -> f64 {
        self.efficiency
    }

    fn flops_per_token(&self) -> f64 {
        let attention = 12.0 * f64::from(self.layers) * f64::from(self.hidden) * f64::from(self.seq);
        let passes = if self.recompute { 4.0 / 3.0 } else { 1.0 };
        self.flops_per_token.unwrap_or((6.0 * self.params + attention) * passes)
    }

    /// The step on this many healthy GPUs in as few domains as possible. Pipeline bubbles count as waiting.
    ///
    /// # Errors
    /// When the degrees of parallelism don't divide the GPUs, or the batch is too small for them.
    pub fn step(&self, spec: &HardwareSpec, gpus: u32) -> Result<Step, LlmError> {
        let per_copy = self.tp.saturating_mul(self.pp).saturating_mul(self.cp);
        if gpus == 0 || !gpus.is_multiple_of(per_copy) {
            return Err(invalid(
                "tp",
                format!("× pp × cp is {per_copy}, which must evenly divide the number of GPUs ({gpus})"),
            ));
        }
        let copies = gpus / per_copy;
        let [tp, pp, cp, vp, micro_batch] =
            [self.tp, self.pp, self.cp, self.vp, self.micro_batch].map(f64::from);
        let micro_batches = f64::from(self.batch) / (f64::from(copies) * micro_batch);
        if micro_batches < 1.0 {
            return Err(invalid(
                "batch",
                format!("must be at least micro_batch × {copies} data-parallel replicas"),
            ));
        }
        let per_domain = spec.node.gpus * spec.interconnect.nodes;
        let time = |collective, bytes, gpus, per_domain| match gpus {
            1 => 0.0,
            _ => {
                let speeds = spec.healthy_speeds(spec.node.gpus);
                Cost::new(spec, collective, bytes, Group::packed(gpus, per_domain), speeds).seconds()
            }
        };

        let peak = f64::from(gpus) * spec.gpu.tflops * 1e12;
        let compute = self.flops_per_token() * self.tokens() / (peak * self.efficiency);
        let activations = 2.0 * micro_batch * f64::from(self.seq) * f64::from(self.hidden) / cp;
        let per_layer = if self.recompute { 6.0 } else { 4.0 };
        let all_reduces = micro_batches * f64::from(self.layers) / pp * per_layer;
        let tensor = all_reduces * time(Collective::AllReduce, activations, self.tp, per_domain);
        let busy = (compute + tensor) * (1.0 + (pp - 1.0) / (vp * micro_batches));

        // Tensor groups fill a domain first, which leaves fewer of each data-parallel group's GPUs in it.
        let weights = 2.0 * self.params / (tp * pp);
        let across_copies = |collective| time(collective, weights, copies * self.cp, per_domain / self.tp);
        let overlapped = match self.sharding {
            Sharding::None => across_copies(Collective::AllReduce),
            Sharding::GradOp => 2.0 * micro_batches * across_copies(Collective::AllGather),
            Sharding::Full => 3.0 * micro_batches * across_copies(Collective::AllGather),
        };
        Ok(Step::new(compute, busy - compute, overlapped))
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), LlmError> {
        let expected = |what: &str| invalid(key, format!("must be {what}, but is \"{}\"", excerpt(value)));
        let count = || {
            let count = value.parse().ok().filter(|count| (1..=100_000_000).contains(count));
            count.ok_or_else(|| expected("a whole number from 1 to 100000000"))
        };
        let large = || {
            let (number, factor) = match value.char_indices().last() {
                Some((end, 'm')) => (&value[..end], 1e6),
                Some((end, 'b')) => (&value[..end], 1e9),
                Some((end, 't')) => (&value[..end], 1e12),
                _ => (value, 1.0),
            };
            let number = number.parse().ok().map(|number: f64| number * factor);
            number
                .filter(|number| (1e3..=1e16).contains(number))
                .ok_or_else(|| expected("from 1e3 to 1e16, such as 70B"))
        };
        match key {
            "params" => self.params = large()?,
            "flops_per_token" => self.flops_per_token = Some(large()?),
            "layers" => self.layers = count()?,
            "hidden" => self.hidden = count()?,
            "seq" => self.seq = count()?,
            "batch" => self.batch = count()?,
            "micro_batch" => self.micro_batch = count()?,
            "tp" => self.tp = count()?,
            "pp" => self.pp = count()?,
            "cp" => self.cp = count()?,
            "vp" => self.vp = count()?,
            "efficiency" => {
                let share = value.parse().ok().filter(|share| (0.01..=1.0).contains(share));
                self.efficiency = share.ok_or_else(|| expected("a fraction from 0.01 to 1"))?;
            }
            "recompute" => {
                self.recompute = match value {
                    "" | "true" | "1" => true,
                    "false" | "0" => false,
                    _ => return Err(expected("true or false")),
                };
            }
            "sharding" => {
                self.sharding = match value {
                    "none" => Sharding::None,
                    "shard_grad_op" => Sharding::GradOp,
                    "full_shard" => Sharding::Full,
                    _ => return Err(expected("none, shard_grad_op, or full_shard")),
                };
            }
            _ => return Err(invalid(key, format!("is not a known key; expected {KEYS}"))),
        }
        Ok(())
    }
}

impl FromStr for LlmRun {
    type Err = LlmError;

    fn from_str(text: &str) -> Result<LlmRun, LlmError> {
        let mut run = LlmRun {
            params: 0.0,
            layers: 0,
            hidden: 0,
            seq: 0,
            batch: 0,
            micro_batch: 1,
            tp: 1,
            pp: 1,
            cp: 1,
            vp: 1,
            recompute: false,
            sharding: Sharding::None,
            flops_per_token: None,
            efficiency: Self::DEFAULT_EFFICIENCY,
        };
        let mut given = Vec::new();
        for item in text.to_ascii_lowercase().split(',').filter(|item| !item.trim().is_empty()) {
            let (key, value) = item.split_once('=').unwrap_or((item, ""));
            let key = key.trim().replace('-', "_");
            run.set(&key, value.trim())?;
            if given.contains(&key) {
                return Err(invalid(&key, "is given twice"));
            }
            given.push(key);
        }
        let needs_shape = run.tp > 1 || run.layers > 0 || run.hidden > 0;
        let required =
            ["params", "batch", "seq"].iter().chain(["layers", "hidden"].iter().filter(|_| needs_shape));
        match required.copied().find(|&key| !given.iter().any(|own| own == key)) {
            Some(key) => Err(invalid(key, "is missing")),
            None => Ok(run),
        }
    }
}
