#include "trace/txn_explanation.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "narration/compare_operand.h"
#include "narration/key_and_entry_format.h"
#include "trace/check_facts.h"
#include "trace/decision.h"
#include "trace/permission_check.h"
#include "trace/request_text.h"

namespace orrery::trace {
namespace {

using narration::CompareOperand;
using narration::compares_hold;
using LinePart = TxnLine::Part;
using LineState = TxnLine::State;

// The compared field's name and value.
std::pair<std::string_view, std::string> field_of(rpc::CompareTarget target,
                                                  const mvccpb::KeyValue& kv,
                                                  const LeaseNames& leases) {
  switch (target) {
    case rpc::CompareTarget::Version: return {"version", text("{}", kv.version)};
    case rpc::CompareTarget::Create: return {"create revision", text("{}", kv.create_revision)};
    case rpc::CompareTarget::Mod: return {"mod revision", text("{}", kv.mod_revision)};
    case rpc::CompareTarget::Lease: return {"lease", leases.name_of(kv.lease)};
    case rpc::CompareTarget::Value: break;
  }
  return {"value", kv.value.empty() ? "\"\"" : text("\"{}\"", narration::shown(kv.value))};
}

// "is 41", "/jobs/3 has 41"
std::string describe_operand(const rpc::Compare& compare, const CompareOperand& found,
                             const LeaseNames& leases) {
  if (!found.record) return compare.target == rpc::CompareTarget::Value ? "no such key" : "is 0";
  const std::string value = field_of(compare.target, *found.record, leases).second;
  return compare.range_end.empty() ? "is " + value
                                   : text("{} has {}", narration::shown_key(found.key), value);
}

narration::WordedFact false_compare_fact(const rpc::Compare& compare, const CompareOperand& found,
                                         const LeaseNames& leases, bool is_nested) {
  const auto [field, value] =
      field_of(compare.target, found.record.value_or(mvccpb::KeyValue{}), leases);
  narration::Operands operands{
      {"compare", compare_text(compare, leases) + (is_nested ? " of a nested transaction" : "")},
      {"field", std::string(field)},
      {"key", found.record ? narration::shown_key(found.key)
                           : narration::describe_range(compare.key, compare.range_end)}};
  if (found.record) {
    operands.emplace_back("value", value);
    return {"compare-false",
            "the compare {compare} [is|was] false: the {field} of {key} [is|was] {value}",
            operands};
  }
  if (compare.target == rpc::CompareTarget::Value) {
    return {"compare-no-value",
            "the compare {compare} [is|was] false: {key} [does|did] not exist, and every compare "
            "of a missing value is false",
            operands};
  }
  return {"compare-no-key",
          "the compare {compare} [is|was] false: {key} [does|did] not exist, so its {field} counts "
          "as 0",
          operands};
}

class TxnLister {
 public:
  // `decision` is null if no member has evaluated the transaction.
  TxnLister(const Decision* decision, const LeaseNames& leases)
      : decision_(decision), leases_(leases) {}

  // `runs` is false inside a branch that is not taken, and in a rejected transaction.
  void add(const rpc::TxnRequest& txn, int depth, bool runs) {
    for (const rpc::Compare& compare : txn.compare) {
      add_compare(compare, depth, runs);
      out_.lines.back().begins_part = &compare == &txn.compare.front();
    }
    const bool holds = decision_ != nullptr && compares_hold(decision_->run(), txn.compare);
    if (depth == 0 && runs) {
      out_.branch = holds ? TxnExplanation::Branch::Then : TxnExplanation::Branch::Else;
      if (holds) fact_ = {"compares-true", "every compare [is|was] true"};
      if (txn.compare.empty()) fact_ = {"compares-none", "it has no compare"};
    }
    add_branch(txn.success, LinePart::Then, depth, runs && holds);
    add_branch(txn.failure, LinePart::Else, depth, runs && !holds);
  }

  TxnExplanation take() { return std::move(out_); }
  const std::optional<narration::WordedFact>& fact() const { return fact_; }

 private:
  void add_compare(const rpc::Compare& compare, int depth, bool runs) {
    TxnLine& line = out_.lines.emplace_back();
    line.depth = depth;
    line.text = compare_text(compare, leases_);
    if (decision_ == nullptr || denies(line, {{compare}, {}, {}})) return;
    const bool holds = compares_hold(decision_->run(), {compare});
    const CompareOperand found = narration::operand_of(decision_->run(), compare);
    line.state = holds ? LineState::True : LineState::False;
    line.detail = text("{}: {}{}", describe_operand(compare, found, leases_),
                       runs ? "" : "would be ", holds ? "true" : "false");
    if (!holds && runs && !std::exchange(has_false_compare_, true)) {
      fact_ = false_compare_fact(compare, found, leases_, depth > 0);
    }
  }

  void add_branch(const std::vector<rpc::RequestOp>& ops, LinePart part, int depth, bool runs) {
    for (const rpc::RequestOp& op : ops) {
      TxnLine& line = out_.lines.emplace_back();
      line.depth = depth;
      line.part = part;
      line.begins_part = &op == &ops.front();
      line.text = operation_text(op, leases_);
      if (decision_ != nullptr) line.state = runs ? LineState::Executed : LineState::Skipped;
      if (const auto* inner = get_if<rpc::TxnRequest>(&op.request)) {
        add(*inner, depth + 1, runs);
      } else if (decision_ != nullptr) {
        denies(line, {{}, {op}, {}});
      }
    }
  }

  // Puts the verdict of the permission check into the line.
  bool denies(TxnLine& line, const rpc::TxnRequest& part) const {
    if (!decision_->run().auth.enabled()) return false;
    const std::vector<Access> accesses = accesses_in_txn(*decision_, part, line.depth > 0);
    const auto refused =
        std::ranges::find_if(accesses, [](const Access& one) { return one.refusal.has_value(); });
    if (refused == accesses.end()) {
      line.detail = accesses.empty() ? "not checked by this member" : accesses.front().reason;
      return false;
    }
    line.state = LineState::Denied;
    line.detail = "denied: " + refused->reason;
    return true;
  }

  const Decision* decision_;
  const LeaseNames& leases_;
  TxnExplanation out_;
  std::optional<narration::WordedFact> fact_;
  bool has_false_compare_ = false;
};

}  // namespace

TxnExplanation explain_txn(const Decision& decision) {
  TxnLister lister(&decision, decision.leases);
  lister.add(get<rpc::TxnRequest>(decision.request), 0, !decision.error);
  TxnExplanation out = lister.take();
  if (const auto& fact = lister.fact())
    out.sentence = narration::sentence_about(decision.member, *fact);
  out.step = decision.step;
  out.member = decision.member;
  if (decision.error) out.branch = TxnExplanation::Branch::Rejected;
  return out;
}

std::optional<narration::WordedFact> compare_fact(const Decision& decision) {
  TxnLister lister(&decision, decision.leases);
  lister.add(get<rpc::TxnRequest>(decision.request), 0, !decision.error);
  return lister.fact();
}

TxnExplanation pending_txn(const rpc::TxnRequest& txn, const LeaseNames& leases) {
  TxnLister lister(nullptr, leases);
  lister.add(txn, 0, false);
  return lister.take();
}

}  // namespace orrery::trace
