// MetricsText writes metrics in the Prometheus text format.
//   from: Prometheus, Exposition formats (text)
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "base/text.h"
#include "platform/histogram.h"

namespace orrery::net {

inline constexpr std::string_view kGauge = "gauge";
inline constexpr std::string_view kCounter = "counter";
inline constexpr std::string_view kHistogram = "histogram";

// Describes one Prometheus metric.
struct Metric {
  std::string_view name;
  std::string_view kind;
  std::string_view help;
};

// A metric's HELP and TYPE lines are written with its first value.
class MetricsText {
 public:
  void head(const Metric& metric) {
    if (!names_.emplace(metric.name).second) return;
    text_ += text("# HELP {0} {1}\n# TYPE {0} {2}\n", metric.name, metric.help, metric.kind);
  }

  // Writes one sample. `labels` has the form a="b",c="d", or is empty.
  void line(const Metric& metric, const std::string& labels, const auto& number) {
    head(metric);
    text_ += text("{}{} {}\n", metric.name, in_braces(labels), number);
  }

  void gauge(std::string_view name, std::string_view help, const auto& number) {
    line({name, kGauge, help}, {}, number);
  }

  void counter(std::string_view name, std::string_view help, const auto& number) {
    line({name, kCounter, help}, {}, number);
  }

  // Writes a metric whose information is in a label, such as a version.
  void label(std::string_view name, std::string_view help, std::string_view which,
             std::string_view value) {
    line({name, kGauge, help}, text(R"({}="{}")", which, value), 1);
  }

  void times(std::string_view name, std::string_view help, const std::string& labels,
             const Histogram& histogram) {
    head({name, kHistogram, help});
    constexpr double kSecond = 1e9;
    const std::string comma = labels.empty() ? "" : ",";
    const std::string alone = in_braces(labels);
    std::uint64_t below = 0;
    for (std::size_t i = 0; i < histogram.bounds().size(); ++i) {
      below += histogram.counts()[i];
      text_ += text("{}_bucket{{{}{}le=\"{}\"}} {}\n", name, labels, comma,
                    static_cast<double>(histogram.bounds()[i]) / kSecond, below);
    }
    text_ += text("{}_bucket{{{}{}le=\"+Inf\"}} {}\n", name, labels, comma, histogram.total());
    text_ += text("{}_sum{} {}\n{}_count{} {}\n", name, alone,
                  static_cast<double>(histogram.sum()) / kSecond, name, alone, histogram.total());
  }

  // Adds a metric that is not measured, as NaN or as an empty histogram or summary.
  void add_unmeasured(std::string_view name, std::string_view kind,
                      const std::string& labels = {}) {
    const Metric metric{name, kind, "Not measured by Orrery."};
    if (kind == kGauge || kind == kCounter) return line(metric, labels, "NaN");
    head(metric);
    if (kind == kHistogram) text_ += text("{}_bucket{{le=\"+Inf\"}} 0\n", name);
    text_ += text("{0}_sum 0\n{0}_count 0\n", name);
  }

  bool has(std::string_view name) const { return names_.contains(name); }
  const std::string& contents() const { return text_; }

 private:
  static std::string in_braces(const std::string& labels) {
    return labels.empty() ? "" : text("{{{}}}", labels);
  }

  std::string text_;
  std::set<std::string, std::less<>> names_;  // the metrics whose header has been written
};

}  // namespace orrery::net
