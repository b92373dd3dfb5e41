"""Warnings that a result may mislead."""

import inspect
import warnings


class SwitchyardWarning(UserWarning):
    """A result may be misleading. This is the base class of the warnings about results."""


class DroppedJobsWarning(SwitchyardWarning):
    """Some of the input's jobs were skipped, for example because they have no runtime."""


class NeverStartedWarning(SwitchyardWarning):
    """Some jobs never started, so the metrics leave them out."""


class PoorFitWarning(SwitchyardWarning):
    """The simulation doesn't reproduce the waits that the trace recorded."""


def warn(category: str, message: str) -> None:
    """Issue a warning at the line that called the package. The native module calls this."""
    frame, level = inspect.currentframe(), 1
    while frame is not None and frame.f_globals.get("__package__") == __package__:
        frame, level = frame.f_back, level + 1
    warnings.warn(message, globals()[category], stacklevel=level)
