"""Mutants that break a rule of a stage's page in a way that no changed operator does. They are model-written.

A row has the stage, a text that occurs once in the file, and either the expression that replaces it or the statements
that run before it.
"""

BROKEN_RULES: dict[str, list[tuple[int, str, str]]] = {
    "watch/store.cc": [
        (2, "EventChannel(limits_.event_slots)", "EventChannel(kEventSlots)"),
        (2, "  if (!watchers_.on_stream(stream).empty()) return false;", "return true;"),
        (3, "watcher.filters_out(one)", "watcher.no_put && one.type == EventType::Put"),
        (3, "watcher.filters_out(one)", "watcher.no_delete && one.type == EventType::Delete"),
        (3, "watcher->min_revision = plan.revision + 1;", "if (kind == SendKind::AllFiltered) return {next.who, kind};"),
        (
            4,
            "deliver(next.who, *watcher, next.events, round.current_revision)",
            "deliver(next.who, Watcher{}, next.events, round.current_revision)",
        ),
        (4, "turns_.upper_bound(sync_cursor_)", "turns_.lower_bound(sync_cursor_)"),
        (4, "round.notices.push_back(who);", "round.min_revision = std::min(round.min_revision, watcher.min_revision);"),
        (4, "if (!round.notices.empty()) return send_notice(round);", "if (!round.sends.empty()) round.notices.clear();"),
        (4, "unseen.sends(limits_.revisions_per_batch)", "unseen.sends(1000)"),
        (
            5,
            "deliver(who, watcher, entry.events, watcher.min_revision - 1)",
            "deliver(who, Watcher{}, entry.events, watcher.min_revision - 1)",
        ),
        (5, "victims_.push_back(std::exchange(round.failed, {}));", "victims_.clear();"),
        (5, "  for (const VictimBatch& batch : round.later) {", "if (round.later.size() > 1) round.later.truncate(1);"),
        (6, "by_rule(SafetyRule::ProgressOnlyWhenSynced, watcher.place == Place::Synced)", "watcher.place != Place::Unsynced"),
        (
            6,
            "by_rule(SafetyRule::ProgressOnlyWhenSynced, watcher.place == Place::Synced)",
            "watcher.place == Place::Synced || watcher.place == Place::Moving",
        ),
        (
            6,
            "by_rule(SafetyRule::ProgressOnlyWhenSynced, watcher.place == Place::Synced)",
            "watcher.place == Place::Synced || watcher.place == Place::Compacted",
        ),
        (
            6,
            "channel_of(who.stream).push({.watch_id = who.id, .revision = current_revision});",
            "if (channel_of(who.stream).full()) return false;",
        ),
        (6, "channel_of(stream).push({.watch_id = kInvalidWatchId,", "if (channel_of(stream).full()) return false;"),
        (
            6,
            "current_revision >= watcher.start_revision",
            "current_revision >= watcher.min_revision - 1 && watcher.start_revision <= current_revision + 1",
        ),
    ],
    "mvcc/key_index.cc": [
        (5, "generation.version - later", "static_cast<std::int64_t>(position) + 1"),
        (1, "revisions[i].main <= at", "revisions[i] <= Revision{at, 0}"),
        (
            5,
            "kept.push_back(revisions[*newest]);",
            "for (const Revision one : revisions) if (one.main == at && one != revisions[*newest]) kept.push_back(one);",
        ),
        (5, "    /// Bug #22376: the generations after `i` are overlooked", "return;"),
        (5, "    /// Bug #22376: the generations after `i` stay", "return;"),
    ],
    "mvcc/tree_index.cc": [
        (1, "    ++out.total;", "if (limit > 0 && out.total >= limit) return;"),
    ],
    "mvcc/store_txn.cc": [
        (2, "index_.latest(key)", "index_.find(key, current_revision_)"),
        (2, "write_row(backend, record, revision, /*tombstone=*/true);", "record.mod_revision = revision.main;"),
    ],
    "mvcc/store_range.cc": [
        (2, "request.revision <= 0", "request.revision == 0"),
        (2, "const KeyInterval interval = KeyInterval::of(request.key, request.range_end);", "response.header.revision = at;"),
        (2, "index_.count(interval, at)", "index_.count(interval, now)"),
        (2, "fetch_limit(request)", "request.limit"),
    ],
    "mvcc/store_txn_plan.cc": [
        (3, "store_.index().range(interval, now_, /*limit=*/0)", "store_.index().range(interval, now_, 1)"),
        (3, "store_.index().range(interval, now_, /*limit=*/0)", "store_.index().range(interval, store_.current_revision(), 0)"),
        (3, "store_.index().find(put.key, now_)", "store_.index().latest(put.key)"),
        (
            3,
            "const Result<void> valid = check_lease(put.lease);",
            "if (const auto known = check_ignored(put); !known) return known;",
        ),
        (3, "const Result<void> valid = check_ignored(put);", "return check_put(put);"),
        (3, "range->revision == 0", "range->revision <= 0"),
        (3, "range->revision <= 0", "range->revision == 0"),
        (
            3,
            "      if (put == nullptr) continue;",
            "if (const auto* r = get_if<rpc::RangeRequest>(&planned.op); r && r->revision > now_) return fail(Errc::FutureRev);",
        ),
    ],
    "mvcc/store_txn_steps.cc": [
        (4, "find(backend, View::Batch, op.key, cursor.txn.revision())", "find(backend, View::Batch, op.key, current_revision_)"),
        (4, "range(records, op, cursor.txn.revision())", "range(records, op, cursor.txn.begin_revision)"),
        (4, "index_.range(interval, cursor.txn.revision(), /*limit=*/0)", "index_.range(interval, current_revision_, 0)"),
        (4, "  ++op;  // the LeaveTxn", "txn.header.revision = cursor.txn.revision();"),
        (4, "plan_at(records, now, request, no_lease)", "plan_at(records, current_revision_, request, no_lease)"),
    ],
    "mvcc/store_compact.cc": [
        (6, "  job.rows_deleted += garbage.size();", "job.rows_deleted = 0;"),
        (
            6,
            "    job.hasher.write(*bucket_key, key, value);",
            "if (!job.keep.contains(bucket_key->revision))"
            " { job.next = {bucket_key->revision.main, bucket_key->revision.sub + 1}; return; }",
        ),
    ],
    "mvcc/store_restore.cc": [
        (7, "std::max({*last_record, finished, scheduled})", "std::max(*last_record, finished)"),
        (7, "std::max({*last_record, finished, scheduled})", "std::max(*last_record, scheduled)"),
        (7, "std::max({*last_record, finished, scheduled})", "std::max({*last_record, finished, scheduled, current_revision_})"),
        (7, "finished_note->value_or(-1)", "finished_note->value_or(0)"),
    ],
    "mvcc/restore_index.cc": [
        (
            7,
            "index.restore({kv.create_revision, 0}, row.revision, kv.version);",
            "return index.restore({kv.create_revision, 0}, row.revision, 1);",
        ),
        (
            7,
            "index.restore({kv.create_revision, 0}, row.revision, kv.version);",
            "return index.restore(row.revision, row.revision, kv.version);",
        ),
        (
            7,
            "bucket_key->tombstone ? LeaseId() : kv->lease",
            "kv->lease == LeaseId() && !bucket_key->tombstone ? entry.lease : kv->lease",
        ),
    ],
    "lease/lessor.cc": [
        (1, "if (ttl > kMaxTtl) return", "if (leases_.contains(id)) return fail(Errc::LeaseExist);"),
        (1, "if (id == LeaseId(0)) return", "if (ttl > kMaxTtl) return fail(Errc::LeaseTtlTooLarge);"),
    ],
    "lease/countdown.cc": [
        (
            2,
            "return {.expiry = *lease.expiry, .next_check = now + retry.value(), .revoke = true};",
            "return {.expiry = *lease.expiry, .next_check = lease.next_check + retry.value(), .revoke = true};",
        ),
        (
            2,
            "return {.expiry = *lease.expiry, .next_check = now + retry.value(), .revoke = true};",
            "return {.expiry = now + retry.value(), .next_check = now + retry.value(), .revoke = true};",
        ),
        (2, "rules_.revoke_rate / 2", "rules_.revoke_rate"),
        (2, "lease->start_ttl()", "lease->ttl"),
        (3, "if (!primary_) return fail(Errc::NotLeader);", "if (!leases_.contains(id)) return fail(Errc::LeaseNotFound);"),
        (3, "if (const auto renewable = begin_renew(id)", "if (!primary_ && leases_.contains(id)) return leases_.find(id)->ttl;"),
    ],
    "lease/checkpoints.cc": [
        (3, "(*lease->expiry - now + kSecond - 1) / kSecond", "(*lease->expiry - now) / kSecond"),
        (3, "batch.push_back({.id = id,", "schedule_checkpoint(id, *lease, now);"),
    ],
    "auth/users_and_roles.cc": [
        (5, "set_enabled(backend, true);", "bump_revision(backend);"),
        (5, "if (has_role(user, role)) return {};", "if (has_role(user, role)) bump_revision(backend);"),
        (5, "if (rules_.checks_ranges &&", "if (!roles_.contains(request.name)) return fail(Errc::RoleNotFound);"),
        (5, "if (enabled_ && user == kRoot && role == kRoot)", "if (!has_role(user, role)) return fail(Errc::RoleNotGranted);"),
        (5, "request.options.value_or(rpc::UserAddOptions{})", "rpc::UserAddOptions()"),
    ],
    "auth/auth_store.cc": [
        (6, "if (user.revision == 0) return", "if (has_role(user.username, kRoot)) return {};"),
        (6, "if (user.revision == 0) return", "if (!users_.contains(user.username)) return fail(Errc::PermissionDenied);"),
        (
            6,
            "if (const auto known = is_authenticated(user)",
            "if (user.revision != 0 && user.revision < revision_) return fail(Errc::AuthOldRevision);",
        ),
        (6, "may(user, PermissionType::Read, key, range_end)", "may(user, PermissionType::Read, key, {})"),
        (6, "may(user, PermissionType::Write, key, range_end)", "may(user, PermissionType::Write, key, {})"),
        (6, "may(user, PermissionType::Write, key, range_end)", "may(user, PermissionType::Read, key, range_end)"),
        (6, "may(user, PermissionType::Read, key, range_end)", "may(user, PermissionType::Write, key, range_end)"),
    ],
}
