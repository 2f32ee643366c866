// SPDX-License-Identifier: GPL-3.0-or-later
//
// Clocks, and the delivery in the order of time. Notation.h explains the notation.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::schemas {

inline constexpr std::string_view time = R"schema(
TimeExchange = {server_receive_time server_send_time synchronized_time local_time clock_offset: num,
    node_id: text, is_synchronized: bool, sync_accuracy last_sync_time bound: num|null}
TimeSync = {synchronized: bool, clock_offset network_delay drift_rate predicted_offset success_rate: num,
    sync_accuracy last_sync_time bound: num|null,
    offset_history_size sync_attempts successful_syncs clock_jumps: int, peer_offsets peer_delays: map<num>,
    peers: map<{id: text|null, votes: bool, bound since_exchange: num|null,
        exchanges: {attempts accepted rejected outliers: int}}>}
TimeRound = {status: 'ok'|'partial', message node_id: text, sync_status: TimeSync, asked answered: int}
CorrectedTime = {...Ok, original_timestamp corrected_timestamp: num, estimated_accuracy: Accuracy,
    correction_info: {applied_offset magnitude: num, method: CorrectionMethod},
    client_clock: 'verified'|'unverified'}
Skew = {current_skew drift_rate std_deviation: num, measurements: int, acceptable: bool}
SkewAnalysis = {...Skew, mean_offset median_offset min_offset max_offset range last_analysis: num,
    peer_statistics: map<{current_offset drift_rate mean_offset std_deviation: num, measurements: int}>}

Delivery = {msg_id sender: text, corrected_timestamp: num}
Ordering = {buffer_size max_buffer_size messages_buffered messages_reordered messages_delivered
        messages_dropped messages_late delivered_tracking_size deliverable_messages_count: int,
    buffer_utilization average_message_age max_message_age reorder_rate watermark window: num,
    sample_deliverable_messages: {...Delivery, original_timestamp: num}[]}
ForcedDelivery = {...Ok, message: text, delivered_count: int, more: bool,
    delivered_messages: {...Delivery, recipient: text, delivery_seq: int}[]}

Clock = {current_time timestamp synchronized_time: num, node_id: text, time_synchronization: TimeSync,
    clock_skew_analysis: SkewAnalysis|{error: text}, message_ordering: Ordering,
    timestamp_correction: {corrections_applied: int,
        average_correction_magnitude max_correction_magnitude: num,
        current_method: CorrectionMethod}}
TimeStatistics = {timestamp: num, node_id: text,
    synchronization: {is_synchronized: bool, success_rate current_offset: num, accuracy: num|null,
        attempts successful peer_count: int},
    clock_skew: {...Skew, recommended_sync_interval: int},
    timestamp_correction: {corrections_applied: int, average_magnitude max_magnitude: num,
        method: CorrectionMethod},
    message_ordering: {buffer_size reordered delivered: int, utilization reorder_rate average_age: num}}
)schema";

} // namespace dsmsg::api::openapi::schemas
