#include "tools/backend/simulation/writer.h"

#include <utility>

namespace failsim::sim {

namespace {

std::string register_of(std::string_view kind, const std::string& object) {
  return "Description of " + std::string(kind) + " " + object;
}

}  // namespace

std::optional<Described> described(const pb::Request& request) {
  const pb::Request::SetProperty& set = request.set_property();
  const auto value = decode_value(set.value());
  if (!request.has_set_property() || set.name() != "Description" || !value) return std::nullopt;
  return Described{register_of(set.kind(), set.object()), to_text(value.value())};
}

Writer::Writer(World& world, std::uint64_t seed, ObjectKind kind, std::string object)
    : world_(world),
      random_(seed),
      kind_(kind),
      object_(std::move(object)),
      register_(register_of(name(kind), object_)),
      client_(world, "writer-" + std::string(name(kind)) + object_, random_.next()) {}

void Writer::act() {
  if (is_stopping_) return;
  if (random_.below(4) == 0) {
    client_.read([this](const ClusterState& state) {
      check(state);
      next();
    });
  } else {
    write();
  }
}

void Writer::write() {
  const std::string value = "value " + std::to_string(++written_);
  pb::Request request;
  pb::Request::SetProperty& set = *request.mutable_set_property();
  set.set_kind(std::string(name(kind_)));
  set.set_object(object_);
  set.set_name("Description");
  set.set_value(encode_value(Value::sz(value)).take());
  world_.checker().tell(history::WriteBegan{register_, value});
  client_.ask(std::move(request), [this, value](const pb::Reply& reply) {
    if (reply.code() == 0) {
      ++acknowledged_;
      world_.checker().tell(history::WriteAcknowledged{register_, value});
    } else {
      world_.checker().tell(history::WriteRefused{register_, value});
    }
    next();
  });
}

void Writer::check(const ClusterState& state) {
  world_.checker().tell(
      history::ReadSaw{register_, to_text(state.property(kind_, object_, "Description"))});
}

void Writer::next() {
  world_.queue().after(random_.duration(20 * kMillisecond, 600 * kMillisecond), [this] { act(); });
}

}  // namespace failsim::sim
