#include "node/hypervisor/data_listener.h"

#include <algorithm>
#include <cassert>
#include <cerrno>
#include <cstring>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/base/boottime.h"
#include "node/hypervisor/checksum.h"

namespace failsim::node {
namespace {

constexpr std::size_t kVisitorsMax = 64;
constexpr Duration kHelloLimit = 5 * kSecond;

// Why the connection is closed, in a sentence; it fits into the socket, for nothing else was sent.
void refuse(const FileDescriptor& visitor, const std::string& why) {
  const std::vector<std::byte> frame =
      message_frame(FrameType::kRefusal, "a data connection was refused: " + why);
  send(visitor.get(), frame.data(), frame.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
}

void refuse_corrupted(const FileDescriptor& visitor) {
  refuse(visitor,
         "its first frame was corrupted on the way, as its checksum shows; check the network "
         "between the nodes");
}

}  // namespace

Result<std::unique_ptr<DataListener>> DataListener::open(const std::string& address,
                                                         std::uint16_t port, const Secret& secret,
                                                         Accept accept) {
  Result<FileDescriptor> socket = listen_on(address, port);
  if (!socket.ok()) return socket.error();
  return std::unique_ptr<DataListener>(new DataListener(
      socket.take(), address + ":" + std::to_string(port), secret, std::move(accept)));
}

DataListener::DataListener(FileDescriptor socket, std::string address, const Secret& secret,
                           Accept accept)
    : socket_(std::move(socket)),
      address_(std::move(address)),
      secret_(secret),
      accept_(std::move(accept)),
      thread_([this] { run(); }) {
  assert(signal_.valid());
}

DataListener::~DataListener() {
  stop();
}

void DataListener::stop() {
  signal_.abort();
  if (thread_.joinable()) thread_.join();
}

void DataListener::run() {
  while (!signal_.aborted()) {
    std::vector<pollfd> waited = {{signal_.fd(), POLLIN, 0}, {socket_.get(), POLLIN, 0}};
    Time until = kNever;
    for (const Visitor& visitor : visitors_) {
      waited.push_back({visitor.socket.get(), POLLIN, 0});
      until = std::min(until, visitor.until);
    }
    const Duration left = std::max<Duration>(0, until == kNever ? 0 : until - boottime_now());
    const int milliseconds = until == kNever ? -1 : static_cast<int>(left / kMillisecond) + 1;
    poll(waited.data(), waited.size(), milliseconds);
    const Time now = boottime_now();
    visitors_.remove_if(
        [&](Visitor& visitor) { return listen_to(visitor) || visitor.until <= now; });
    if (waited[1].revents != 0) accept_all();
  }
}

void DataListener::accept_all() {
  for (;;) {
    FileDescriptor visitor(accept4(socket_.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
    if (!visitor.valid()) return;
    // Those who belong here are heard within a millisecond: who says nothing makes room for them.
    if (visitors_.size() == kVisitorsMax) visitors_.pop_front();
    tune_for_bulk(visitor.get());
    visitors_.push_back({std::move(visitor), Callee(secret_, Service::kData, address_),
                         boottime_now() + kHelloLimit});
  }
}

// Reads no more than is asked for: what follows belongs to somebody else.
bool DataListener::has_said(Visitor& visitor, std::size_t bytes) {
  while (visitor.bytes.size() < bytes) {
    const std::size_t had = visitor.bytes.size();
    visitor.bytes.resize(bytes);
    const ssize_t got = read(visitor.socket.get(), visitor.bytes.data() + had, bytes - had);
    visitor.bytes.resize(had + static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
    if (got < 0 && errno == EINTR) continue;
    if (got > 0) continue;
    visitor.is_gone = got == 0 || errno != EAGAIN;
    return false;
  }
  return true;
}

bool DataListener::has_proven(Visitor& visitor) {
  if (!visitor.is_answered) {
    if (!has_said(visitor, kOpeningBytes)) return false;
    const auto reply = visitor.callee.reply(visitor.bytes);
    // It fits into the socket, for nothing else was sent.
    visitor.is_answered = reply && send(visitor.socket.get(), reply->data(), reply->size(),
                                        MSG_DONTWAIT | MSG_NOSIGNAL) > 0;
    visitor.bytes.clear();
  }
  if (visitor.is_answered && !has_said(visitor, kProofBytes)) return false;
  visitor.is_proven = visitor.is_answered && visitor.callee.is_proven(visitor.bytes);
  visitor.is_gone = !visitor.is_proven;
  visitor.bytes.clear();
  if (visitor.is_gone) strangers_.turned_away();
  return visitor.is_proven;
}

bool DataListener::listen_to(Visitor& visitor) {
  if (!visitor.is_proven && !has_proven(visitor)) return visitor.is_gone;
  if (!has_said(visitor, kFrameHeaderBytes)) return visitor.is_gone;
  std::array<std::byte, kFrameHeaderBytes> head;
  std::memcpy(head.data(), visitor.bytes.data(), head.size());
  const std::optional<FrameHeader> header = decode_header(head);
  if (!header || header->type != FrameType::kHello || header->bytes > kHelloBytesMax) {
    refuse_corrupted(visitor.socket);
    return true;
  }
  if (!has_said(visitor, kFrameHeaderBytes + header->bytes)) return visitor.is_gone;
  hand_on(visitor, header->body_checksum);
  return true;
}

void DataListener::hand_on(Visitor& visitor, std::uint32_t checksum) {
  const std::span body = std::as_bytes(std::span(visitor.bytes)).subspan(kFrameHeaderBytes);
  pb::TransferHello hello;
  if (fast_crc32c(0, body) != checksum ||
      !hello.ParseFromArray(body.data(), static_cast<int>(body.size()))) {
    return refuse_corrupted(visitor.socket);
  }
  if (accept_(hello, visitor.socket)) return;
  refuse(visitor.socket, "this node does not expect VM '" + hello.vm() + "' from migration job " +
                             std::to_string(hello.job()) + ", attempt " +
                             std::to_string(hello.attempt()) + "; the job may have been aborted");
}

}  // namespace failsim::node
