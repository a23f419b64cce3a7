"""Starts, controls and breaks failsim clusters. The program `failsim` must be on the PATH."""
from .cluster import Backend, Cluster, Fault
from .errors import ApiError, CommandError

__all__ = ["ApiError", "Backend", "Cluster", "CommandError", "Fault"]
__version__ = "0.4.0"
