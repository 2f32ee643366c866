// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes the usual answer of a route: 200, with a JSON object that begins with "status": "ok".
#pragma once

#include "core/api/Names.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

class OkJson : public JsonWriter
{
public:
    /// Leaves the object open for further members.
    OkJson()
        : JsonWriter(body_)
    {
        beginObject().field("status", "ok");
    }
    OkJson(const OkJson&) = delete;
    OkJson& operator=(const OkJson&) = delete;

    std::size_t bytesWritten() const { return body_.size(); }
    /// Closes the object. Nothing may be written afterwards.
    Response finish()
    {
        endObject();
        return {.body = std::move(body_)};
    }

private:
    std::string body_;
};

} // namespace dsmsg::api
