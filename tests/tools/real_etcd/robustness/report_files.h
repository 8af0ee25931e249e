// Writes the records of a robustness test report, in the JSON form that etcd's tests use.
#pragma once

#include <string>
#include <vector>

#include "base/text.h"

namespace orrery::robustness::records {

inline std::string operation(int called, int returned, const std::string& input,
                             const std::string& output) {
  return text(R"({{"ClientId":0,"Input":{},"Call":{}000000,"Output":{},"Return":{}000000}})"
              "\n",
              input, called, output, returned);
}

inline std::string put_request(const std::string& key, const std::string& value, int lease = 0) {
  return text(R"({{"Type":"txn","Txn":{{"OperationsOnSuccess":[{{"Type":"put-operation",)"
              R"("Put":{{"Key":"{}","Value":{{"Value":"{}"}},"LeaseID":{}}}}}]}}}})",
              key, value, lease);
}

inline std::string get_request(const std::string& key, int revision = 0) {
  return text(R"({{"Type":"range","Range":{{"Start":"{}","Revision":{}}}}})", key, revision);
}

inline std::string written(int revision) {
  return text(R"({{"Txn":{{"Results":[{{}}]}},"Revision":{}}})", revision);
}

inline std::string found(const std::string& key, const std::string& value, int mod, int revision) {
  return text(R"({{"Range":{{"KVs":[{{"Key":"{}","Value":{{"Value":"{}"}},"ModRevision":{}}}],)"
              R"("Count":1}},"Revision":{}}})",
              key, value, mod, revision);
}

inline std::string absent(int revision) {
  return text(R"({{"Range":{{"KVs":[],"Count":0}},"Revision":{}}})", revision);
}

inline std::string timed_out() {
  return R"({"Error":"context deadline exceeded"})";
}

// `more` holds further fields, each with a leading comma.
inline std::string put_event(const std::string& key, const std::string& value, int revision,
                             const std::string& more = "") {
  return text(R"({{"Type":"put-operation","Key":"{}","Value":{{"Value":"{}"}},"Revision":{}{}}})",
              key, value, revision, more);
}

inline std::string events(const std::vector<std::string>& all) {
  return text(R"({{"Events":[{}],"Time":50000000}})", joined(all, ","));
}

inline std::string progress(int revision) {
  return text(R"({{"IsProgressNotify":true,"Revision":{},"Time":50000000}})", revision);
}

inline std::string watch_of(const std::string& prefix, int revision,
                            const std::vector<std::string>& responses) {
  return text(R"({{"Request":{{"Key":"{}","Revision":{},"WithPrefix":true,"WithPrevKV":true}},)"
              R"("Responses":[{}]}})"
              "\n",
              prefix, revision, joined(responses, ","));
}

}  // namespace orrery::robustness::records
