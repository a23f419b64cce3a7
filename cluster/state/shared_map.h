// An ordered map whose copies share what they have in common: a copy costs one pointer, and the
// first change after it costs one page and the list of pages.
//
// The entries lie in order in pages of a bounded size. Whoever changes the map first makes its own
// copy of what another map holds, too; so each copy may be used by another thread. Unlike those of
// std::map, iterators and references end with every change: to change a map on a walk, walk a copy.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <utility>
#include <variant>
#include <vector>

namespace failsim {

// The object, to be changed: a copy takes its place if another pointer holds it, too.
template <typename Object>
Object& unshared(std::shared_ptr<Object>& held) {
  // Counted through a pointer of its own, whose release orders this thread behind all that have
  // let the object go. use_count() alone orders nothing.
  const bool is_shared = std::shared_ptr<Object>(held).use_count() > 2;
  if (is_shared) held = std::make_shared<Object>(*held);
  return *held;
}

template <typename Key, typename Value = std::monostate>
class SharedMap {
 public:
  using value_type = std::pair<Key, Value>;
  using mapped_type = Value;

 private:
  using Page = std::vector<value_type>;  // never empty
  using Pages = std::vector<std::shared_ptr<Page>>;

 public:
  class Iterator {
   public:
    using iterator_category = std::bidirectional_iterator_tag;
    using value_type = SharedMap::value_type;
    using difference_type = std::ptrdiff_t;
    using pointer = const value_type*;
    using reference = const value_type&;

    Iterator() = default;

    reference operator*() const { return entries()[entry_]; }
    pointer operator->() const { return &**this; }
    Iterator& operator++() {
      if (++entry_ == entries().size()) *this = Iterator(map_, page_ + 1, 0);
      return *this;
    }
    Iterator& operator--() {
      if (entry_ == 0) {
        --page_;
        entry_ = entries().size();
      }
      --entry_;
      return *this;
    }
    Iterator operator++(int) { return std::exchange(*this, std::next(*this)); }
    Iterator operator--(int) { return std::exchange(*this, std::prev(*this)); }
    bool operator==(const Iterator& other) const {
      return page_ == other.page_ && entry_ == other.entry_;
    }

   private:
    friend SharedMap;
    Iterator(const SharedMap* map, std::size_t page, std::size_t entry)
        : map_(map), changes_(map->changes_), page_(page), entry_(entry) {}

    const Page& entries() const {
      assert(changes_ == map_->changes_);
      return *(*map_->pages_)[page_];
    }

    const SharedMap* map_ = nullptr;
    std::uint64_t changes_ = 0;
    std::size_t page_ = 0;
    std::size_t entry_ = 0;
  };

  SharedMap() = default;
  // A move is a copy: it is as cheap, and leaves a whole map behind.
  SharedMap(const SharedMap&) = default;
  SharedMap& operator=(const SharedMap& other) {
    if (this == &other) return *this;
    pages_ = other.pages_;
    size_ = other.size_;
    ++changes_;
    return *this;
  }
  ~SharedMap() = default;

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }

  Iterator begin() const { return Iterator(this, 0, 0); }
  Iterator end() const { return Iterator(this, empty() ? 0 : pages_->size(), 0); }
  auto rbegin() const { return std::make_reverse_iterator(end()); }
  auto rend() const { return std::make_reverse_iterator(begin()); }

  Iterator lower_bound(const Key& key) const {
    return first_not([&key](const value_type& entry) { return entry.first < key; });
  }
  Iterator upper_bound(const Key& key) const {
    return first_not([&key](const value_type& entry) { return !(key < entry.first); });
  }
  Iterator find(const Key& key) const {
    const Iterator found = lower_bound(key);
    return found != end() && found->first == key ? found : end();
  }
  bool contains(const Key& key) const { return find(key) != end(); }
  // There has to be one.
  const Value& at(const Key& key) const {
    const Iterator found = find(key);
    assert(found != end());
    return found->second;
  }

  // In place of the value it had, if any.
  void put(Key key, Value value = {}) {
    const Iterator place = lower_bound(key);
    if (place == end()) return append({std::move(key), std::move(value)});
    const bool is_there = place->first == key;
    Pages& pages = own_pages();
    Page& page = unshared(pages[place.page_]);
    if (is_there) {
      page[place.entry_].second = std::move(value);
      return;
    }
    page.emplace(nth(page, place.entry_), std::move(key), std::move(value));
    ++size_;
    if (page.size() <= kPageEntries) return;
    const auto middle = nth(page, kPageEntries / 2);
    auto upper = std::make_shared<Page>(std::make_move_iterator(middle),
                                        std::make_move_iterator(page.end()));
    page.erase(middle, page.end());
    pages.insert(nth(pages, place.page_ + 1), std::move(upper));
  }

  // Whether there was one. The key may be that of the entry itself.
  bool erase(const Key& key) {
    const Iterator place = find(key);
    if (place == end()) return false;
    Pages& pages = own_pages();
    Page& page = unshared(pages[place.page_]);
    page.erase(nth(page, place.entry_));
    if (page.empty()) pages.erase(nth(pages, place.page_));
    --size_;
    return true;
  }

 private:
  static constexpr std::size_t kPageEntries = 64;

  template <typename Vector>
  static auto nth(Vector& vector, std::size_t index) {
    return vector.begin() + static_cast<std::ptrdiff_t>(index);
  }

  template <typename IsBefore>
  Iterator first_not(IsBefore is_before) const {
    if (empty()) return end();
    const auto page = std::partition_point(pages_->begin(), pages_->end(),
                                           [&](const auto& one) { return is_before(one->back()); });
    if (page == pages_->end()) return end();
    const Page& entries = **page;
    const auto entry = std::partition_point(entries.begin(), entries.end(), is_before);
    return Iterator(this, static_cast<std::size_t>(page - pages_->begin()),
                    static_cast<std::size_t>(entry - entries.begin()));
  }

  Pages& own_pages() {
    ++changes_;
    if (pages_ == nullptr) pages_ = std::make_shared<Pages>();
    return unshared(pages_);
  }

  // Keys that only rise, as the numbers of events do, leave full pages behind.
  void append(value_type entry) {
    Pages& pages = own_pages();
    if (pages.empty() || pages.back()->size() == kPageEntries) {
      pages.push_back(std::make_shared<Page>());
    }
    unshared(pages.back()).push_back(std::move(entry));
    ++size_;
  }

  std::shared_ptr<Pages> pages_;  // null until the first change
  std::size_t size_ = 0;
  std::uint64_t changes_ = 0;  // so far: an iterator knows that it has ended
};

}  // namespace failsim
