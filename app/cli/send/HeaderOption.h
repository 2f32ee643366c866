// SPDX-License-Identifier: GPL-3.0-or-later
//
// The option --header, in the spellings that people know from other programs: "NAME: TEXT" and NAME=TEXT.
// A JSON object gives several headers, with any names.
#pragma once

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

inline constexpr CommandLine::Option headerOption{
    .name = "header",
    .value = "NAME:TEXT",
    .text = "add a header, also as NAME=TEXT; repeat the option for several",
    .letter = "H",
    .repeats = true};
/// The headers in the order of the options. Complains and returns false when they are wrong.
bool readHeaderOptions(const CommandLine& line, client::Headers& headers);

} // namespace dsmsg::cli
