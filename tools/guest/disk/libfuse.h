// Includes the low-level interface of libfuse 3, in the version that the disk is written for.
#pragma once

#define FUSE_USE_VERSION 35
#include <fuse_lowlevel.h>
