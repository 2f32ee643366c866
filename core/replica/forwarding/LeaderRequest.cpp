// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/forwarding/LeaderRequest.h"

namespace dsmsg::replica {

LeaderRequest::LeaderRequest() = default;
LeaderRequest::LeaderRequest(const LeaderRequest&) = default;
LeaderRequest::LeaderRequest(LeaderRequest&&) noexcept = default;
LeaderRequest& LeaderRequest::operator=(const LeaderRequest&) = default;
LeaderRequest& LeaderRequest::operator=(LeaderRequest&&) noexcept = default;
LeaderRequest::~LeaderRequest() = default;

LeaderAnswer::LeaderAnswer() = default;
LeaderAnswer::LeaderAnswer(const LeaderAnswer&) = default;
LeaderAnswer::LeaderAnswer(LeaderAnswer&&) noexcept = default;
LeaderAnswer& LeaderAnswer::operator=(const LeaderAnswer&) = default;
LeaderAnswer& LeaderAnswer::operator=(LeaderAnswer&&) noexcept = default;
LeaderAnswer::~LeaderAnswer() = default;

} // namespace dsmsg::replica
