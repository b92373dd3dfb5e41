//! The public names of `switchyard-scheduler` at commit e6a25588 that the earlier lists don't have.

use switchyard_scheduler::*;

use switchyard_scheduler::custom::Textbook as _;

types! {
    CustomError: items(is_unknown_field);
    JobView: items(input_id);
    Policy: items(textbook reads_columns);
    StepwiseReplay<'_>: items(suspended);
    Textbook: variants(ShortestRemaining, RoundRobin { quantum; .. }, Priority { highest_first, preemptive; .. })
        items(ROUND_ROBIN column) traits(Copy Debug Display Eq);
    Wording: items(sentence_with_subject);
}

const _: &dyn CustomScheduler = &Textbook::ShortestRemaining;
