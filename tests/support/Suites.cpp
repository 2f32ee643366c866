// SPDX-License-Identifier: GPL-3.0-or-later
#include <cstdio>
#include <map>
#include <string>
#include <string_view>

#include "tests/support/Suite.h"

namespace dsmsg::test {

namespace {

std::map<std::string, Suite::Run>& suites()
{
    static std::map<std::string, Suite::Run> suites;
    return suites;
}

/// The suite's name: `routes` for `tests/http/tst_routes.cpp`.
std::string nameOf(std::string_view source)
{
    source.remove_prefix(source.rfind('/') + 1);
    if (source.starts_with("tst_"))
        source.remove_prefix(4);
    return std::string(source.substr(0, source.rfind('.')));
}

} // namespace

Suite::Suite(const char* source, Run run)
{
    suites().emplace(nameOf(source), run);
}

} // namespace dsmsg::test

int main(int argc, char** argv)
{
    using dsmsg::test::suites;
    const auto wanted = suites().find(argc > 1 ? argv[1] : "");
    if (wanted == suites().end()) {
        std::fprintf(stderr, "usage: %s SUITE [ARGUMENTS OF QT TEST]; the suites are:\n", argv[0]);
        for (const auto& [name, run] : suites())
            std::fprintf(stderr, "  %s\n", name.c_str());
        return 2;
    }
    argv[1] = argv[0];
    return wanted->second(argc - 1, argv + 1);
}
