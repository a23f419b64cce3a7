"""Starts, controls and breaks failsim clusters. The program `failsim` must be on the PATH."""
from .cluster import Backend, Cluster, Fault
from .errors import ApiError, CommandError
from .guest import Guest

__all__ = ["ApiError", "Backend", "Cluster", "CommandError", "Fault", "Guest"]
__version__ = "1.0.0"
