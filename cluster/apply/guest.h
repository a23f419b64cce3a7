// Handles requests that make a guest hang, restart, shut down or use more memory.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_hang_guest(Change& change, const pb::Request::HangGuest& request);
void apply_fail_application(Change& change, const pb::Request::FailApplication& request);
void apply_recover_guest(Change& change, const pb::Request::RecoverGuest& request);
void apply_restart_guest(Change& change, const pb::Request::RestartGuest& request);
void apply_shut_down_guest(Change& change, const pb::Request::ShutDownGuest& request);
void apply_grow_guest(Change& change, const pb::Request::GrowGuest& request);
void make_well(pb::Vm& vm);

}  // namespace failsim
