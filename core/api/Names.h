// SPDX-License-Identifier: GPL-3.0-or-later
//
// The types of core/http that all of this layer uses.
#pragma once

#include "core/http/AnswerSink.h"
#include "core/http/HttpLimits.h"
#include "core/http/Query.h"

namespace dsmsg::api {

using http::AnswerSink;
using http::HttpLimits;
using http::Method;
using http::Query;
using http::Refusal;
using http::refusalResponse;
using http::ReplyTo;
using http::Request;
using http::Response;

} // namespace dsmsg::api
