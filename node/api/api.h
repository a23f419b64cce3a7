// The node's interface (README.md beside this file): finds what serves a request, checks its shape,
// asks the node and renders the answer.
//
// Names, sizes and states are judged where commands are applied, and nowhere else; here only the
// shape of a request is. Reads wait until this node has applied everything acknowledged before,
// except those that have to work without a quorum (status, nodes).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/fwd.hpp>

#include "cluster/base/error.h"
#include "cluster/property/property_table.h"
#include "cluster/proto/command.pb.h"
#include "cluster/proto/message.pb.h"
#include "cluster/state/planned_migration.h"
#include "node/api/arguments.h"
#include "node/api/metrics.h"
#include "node/api/request_coalescer.h"
#include "node/api/service.h"
#include "node/api/waiters.h"
#include "node/http/server.h"
#include "node/model/computer/computer_view.h"
#include "node/model/model.h"
#include "node/model/put.h"
#include "node/model/wql.h"

namespace failsim::node {

class VmList;  // vm_list.h

HttpResponse response_of(const Error& error);

class Api {
 public:
  // The node outlives the interface.
  explicit Api(NodeService& node);

  // Answers exactly once, at once or later.
  void handle(const HttpRequest& request, Respond respond);
  // Leaves an operation of routes.cc to a handler that is no part of this class.
  void delegate(std::string_view operation, HttpHandler handler) {
    delegates_[operation] = std::move(handler);
  }
  bool is_delegated(std::string_view operation) const { return delegates_.contains(operation); }
  // To be called when the node has applied something: long polls look again.
  void state_changed() {
    waiters_.check();
    event_followers_.check();
  }

 private:
  struct Call {
    HttpRequest request;
    std::vector<std::string> names;  // of the path's {name}, in order
    std::map<std::string, std::string> query;
    Respond respond;
    std::string part = {};  // tells apart the writes of one call, which share its Request-Id
  };
  using CallPtr = std::shared_ptr<const Call>;
  using Handler = void (Api::*)(const CallPtr&);

  static Handler handler_of(std::string_view operation);

  // What the handlers are made of (api.cc).
  static void answer(const CallPtr& call, const boost::json::value& body);
  static void refuse(const CallPtr& call, const Error& error);
  static bool accepts(const CallPtr& call, Arguments& arguments);
  void after_read(const CallPtr& call, std::function<void()> serve);
  void refuse_read(const CallPtr& call, Code code) const;
  void ask(const CallPtr& call, pb::Request request,
           std::function<void(const pb::Reply&)> accepted);
  void ask_any(const CallPtr& call, pb::Request request,
               std::function<void(const pb::Reply&)> replied);
  void ask_for_task(const CallPtr& call, pb::Request request);
  // Requests for the same target share one run of `serve`, whose call answers all of them.
  void coalesce(const CallPtr& call, std::function<void(const CallPtr& common)> serve);
  void with_live(const CallPtr& call, model::LiveData data,
                 std::function<void(const CallPtr& common, LiveByVm)> serve);
  void answer_aside(const CallPtr& call, std::function<HttpResponse(const ClusterState&)> make);

  void get_openapi(const CallPtr& call);

  // Policies (api_policies.cc).
  void get_placement(const CallPtr& call);
  static boost::json::object clock(const NodeService& node);
  void get_time(const CallPtr& call);
  void advance_time(const CallPtr& call);

  // The steps of a reset and of a snapshot (api_reset.cc).
  void reset_database(const CallPtr& call);
  void mark_snapshot(const CallPtr& call);
  void stop_unclustered_vms(const CallPtr& call);

  // The object model (api_objects.cc).
  void get_model(const CallPtr& call);
  void get_objects(const CallPtr& call);
  void list_at_own_path(const CallPtr& call, const model::Class& type);
  void list_objects(const CallPtr& call, const model::Class& type, model::Query query);
  void get_object(const CallPtr& call, const model::Class& type);
  void answer_with_diagnosis(const CallPtr& call,
                             const std::function<HttpResponse(const model::Snapshot&)>& write);

  // The records of computers (api_records.cc).
  using ViewPtr = std::shared_ptr<model::ComputerView>;
  using RecordEdit = std::function<std::optional<Error>(records::RecordSet&)>;
  void get_records(const CallPtr& call);
  void change_records(const CallPtr& call);
  ViewPtr computer_view();
  // Answers with the error instead, if the view could not read some records.
  static HttpResponse checked_response(const ViewPtr& view, const boost::json::value& body);
  void with_records_of(const CallPtr& call, const std::function<void(const pb::Node&)>& serve);
  void after_computer_read(const CallPtr& call, const std::string& name, bool may_be_off,
                           std::function<void(const pb::Node&, const ViewPtr&)> serve);
  void write_records(const CallPtr& call, NodeId node, RecordEdit edit,
                     std::function<void(const Result<records::RecordSet>&)> written);
  void set_viewed_property(const CallPtr& call, const pb::Request& request,
                           const std::function<void(const pb::Reply&)>& replied);

  // WMI (api_wmi.cc).
  struct WmiRequest;
  static std::shared_ptr<WmiRequest> wmi_request(const CallPtr& call, Arguments& arguments,
                                                 std::string_view values);
  static Result<model::Object> checked_target(const CallPtr& call, model::Snapshot& snapshot,
                                              const WmiRequest& request);
  void after_wmi_read(const CallPtr& call, const std::shared_ptr<WmiRequest>& request,
                      const std::function<void()>& serve);
  void query_wmi(const CallPtr& call);
  void put_wmi(const CallPtr& call);
  void write_next_property(const CallPtr& call, const std::shared_ptr<const model::Put>& put,
                           std::size_t next);
  void call_wmi_method(const CallPtr& call);
  void wait_for_wmi_method(const CallPtr& call);
  void begin_method(const CallPtr& call, const std::shared_ptr<const WmiRequest>& request);
  void change_by_method(const CallPtr& call, const std::shared_ptr<const WmiRequest>& request,
                        const model::Object& object);
  void await_outcome(const CallPtr& call, const std::shared_ptr<const WmiRequest>& request,
                     const model::Object& identity, const pb::Reply& reply);

  // Reads (api_reads.cc).
  void get_computers(const CallPtr& call);
  void announce_shutdown(const CallPtr& call);
  void get_health(const CallPtr& call);
  void get_quorum(const CallPtr& call);
  void get_status(const CallPtr& call);
  void get_vms(const CallPtr& call);
  void answer_vms(const CallPtr& call, LiveByVm live);
  void get_metrics(const CallPtr& call);
  void get_task(const CallPtr& call);
  void get_events(const CallPtr& call);
  void get_repairs(const CallPtr& call);
  void get_event_log(const CallPtr& call);
  void get_cluster_log(const CallPtr& call);
  void get_state(const CallPtr& call);  // api_state.cc

  // The accounts of incidents and migrations (api_incidents.cc).
  void get_incidents(const CallPtr& call);
  void explain_migration(const CallPtr& call);
  void get_incident_evidence(const CallPtr& call);
  void answer_from_evidence(const CallPtr& call, const std::function<HttpResponse(const incident::Evidence&)>& write);

  // Writes (api_writes.cc).
  void vm_method(const CallPtr& call);
  void forecast_migration(const CallPtr& call);
  pb::Request::Migrate of_known_vm(pb::Request::Migrate asked) const;
  Watched watched(const std::string& vm,
                  const std::optional<pb::PeerMessage::LiveReply>& live) const;
  // The request that this verb of the command line makes, too.
  std::optional<pb::Request> asked(const CallPtr& call, std::string_view verb);
  void ask_declared(const CallPtr& call, std::string_view verb);
  void check_migration(const CallPtr& call);
  void cancel_task(const CallPtr& call);
  void report_evidence(const CallPtr& call);

  // Jobs and control codes (api_jobs.cc).
  void get_job_error(const CallPtr& call);
  void with_job(const CallPtr& call, std::function<void(const pb::Task&)> serve);
  void request_state_change(const CallPtr& call);
  void answer_when_done(const CallPtr& call, TaskId job, std::uint32_t requested, Duration period);
  CallPtr within(const CallPtr& call, Duration period, TaskId job);
  void control_vm(const CallPtr& call);

  // Faults (api_faults.cc).
  FaultDesk* desk_or_refuse(const CallPtr& call);
  // If it returns false, it has refused the call.
  bool accepts_faults(const CallPtr& call);
  void inject_fault(const CallPtr& call);
  void get_faults(const CallPtr& call);
  void heal_fault(const CallPtr& call);
  void heal_faults(const CallPtr& call);
  void note_fault(const CallPtr& call);

  // Properties (api_properties.cc).
  void get_properties(const CallPtr& call);
  void get_property(const CallPtr& call);
  void put_property(const CallPtr& call);

  NodeService& node_;
  std::map<std::string_view, HttpHandler> delegates_;
  Waiters waiters_;
  Waiters event_followers_;
  RequestCoalescer common_answers_;
  std::shared_ptr<const VmList> vm_list_;  // the newest, if it is short
  NodeMetrics metrics_;
};

}  // namespace failsim::node
