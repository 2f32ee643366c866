// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/metrics/PrometheusText.h"

#include <array>
#include <charconv>
#include <cmath>
#include <vector>

namespace dsmsg::api {

namespace {

constexpr unsigned exponentFirst = 6;
constexpr unsigned exponentLast = 23;

template <class Number>
void appendNumber(std::string& out, Number number)
{
    std::array<char, 32> digits;
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
    out.append(digits.data(), end);
}

void appendValue(std::string& out, double value)
{
    if (std::isnan(value))
        out += "NaN";
    else if (std::isinf(value))
        out += value > 0 ? "+Inf" : "-Inf";
    else
        appendNumber(out, value);
}

void appendEscaped(std::string& out, std::string_view text)
{
    for (const char c : text) {
        if (c == '\n') {
            out += "\\n";
            continue;
        }
        if (c == '\\' || c == '"')
            out += '\\';
        out += c;
    }
}

} // namespace

void PrometheusText::head(std::string_view type, std::string_view name, std::string_view help)
{
    family_ = name;
    out_.append("# HELP ").append(name).append(" ").append(help).append("\n");
    out_.append("# TYPE ").append(name).append(" ").append(type).append("\n");
}

PrometheusText& PrometheusText::family(Type type, std::string_view name, std::string_view help)
{
    head(type == Type::Counter ? "counter" : type == Type::Gauge ? "gauge" : "histogram", name, help);
    return *this;
}

void PrometheusText::name(std::string_view suffix, Labels labels, std::string_view limit)
{
    out_.append(family_).append(suffix);
    char separator = '{';
    for (const Label& label : labels) {
        out_ += separator;
        out_.append(label.name).append("=\"");
        appendEscaped(out_, label.value);
        out_ += '"';
        separator = ',';
    }
    if (!limit.empty())
        out_.append(1, separator).append("le=\"").append(limit).append("\"");
    out_ += labels.size() == 0 && limit.empty() ? " " : "} ";
}

PrometheusText& PrometheusText::sample(double value, Labels labels)
{
    name({}, labels);
    appendValue(out_, value);
    out_ += '\n';
    return *this;
}

PrometheusText& PrometheusText::sample(std::uint64_t value, Labels labels)
{
    name({}, labels);
    appendNumber(out_, value);
    out_ += '\n';
    return *this;
}

PrometheusText& PrometheusText::histogram(std::string_view familyName, std::string_view help,
                                          const Histogram& histogram)
{
    std::vector<Bucket> buckets;
    for (unsigned exponent = exponentFirst; exponent <= exponentLast; ++exponent)
        buckets.push_back({Duration(std::int64_t{1} << exponent), histogram.countBelowPowerOfTwo(exponent)});
    return family(Type::Histogram, familyName, help)
        .histogramSamples(buckets, histogram.count(), toSeconds(histogram.sum()));
}

PrometheusText& PrometheusText::histogramSamples(std::span<const Bucket> buckets, std::uint64_t count,
                                                 double sum, Labels labels)
{
    const auto line = [&](std::string_view suffix, std::string_view limit, std::uint64_t number) {
        name(suffix, labels, limit);
        appendNumber(out_, number);
        out_ += '\n';
    };
    for (const Bucket& bucket : buckets) {
        std::string limit;
        appendNumber(limit, toSeconds(bucket.limit));
        line("_bucket", limit, bucket.within);
    }
    line("_bucket", "+Inf", count);
    name("_sum", labels);
    appendValue(out_, sum);
    out_ += '\n';
    line("_count", {}, count);
    return *this;
}

} // namespace dsmsg::api
