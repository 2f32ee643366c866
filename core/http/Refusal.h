// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

#include "core/base/Code.h"

namespace dsmsg::http {

/// Why a request is refused: the status of the answer and a sentence that says what to do.
struct Refusal
{
    int status = 400;
    std::string reason;
    int retryAfter = 0; ///< seconds; 0: as usual for the status
    bool endsConnection = false;
    Code exactCode = Code::None; ///< None: the code follows from the status

    Code code() const { return exactCode == Code::None ? codeOfAnswer(status) : exactCode; }
};

} // namespace dsmsg::http
