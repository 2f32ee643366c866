# SPDX-License-Identifier: GPL-3.0-or-later
#
# Fuzzing. With DSMSG_FUZZ (preset `fuzz`, clang; run.sh does it) this folder is all that is built: one libFuzzer
# program a target, over just the sources that they attack, because libFuzzer measures every source that it is linked
# with. Without it, one ordinary test replays the seeds, and fuzz_smoke runs the fuzzers for a moment.
set(dsmsg_fuzz_sources
  Choices.h Command.cpp Configuration.cpp EncodedSeeds.cpp HttpBody.cpp HttpFraming.cpp MqttPackets.cpp NodeOptions.cpp PeerFrame.cpp WsFraming.cpp
  RaftCore.cpp RaftHost.cpp RaftHost.h SnapshotChunk.cpp Targets.h
  ${CMAKE_SOURCE_DIR}/app/node/ConfigFile.cpp
  ${CMAKE_SOURCE_DIR}/app/node/NodeCommandLine.cpp
  ${CMAKE_SOURCE_DIR}/app/node/OptionTable.cpp
  ${CMAKE_SOURCE_DIR}/app/node/OptionValues.cpp
  ${CMAKE_SOURCE_DIR}/app/node/TlsChecks.cpp
  ${CMAKE_SOURCE_DIR}/app/program/StateHome.cpp
  ${CMAKE_SOURCE_DIR}/app/program/TomlText.cpp
  ${CMAKE_SOURCE_DIR}/tests/raft/Subject.cpp
  ${CMAKE_SOURCE_DIR}/app/sim/world/Describe.cpp)

dsmsg_with_exceptions(${CMAKE_SOURCE_DIR}/app/node/ConfigFile.cpp)

if(NOT DSMSG_FUZZ)
  dsmsg_test(fuzz_seeds SOURCES tst_fuzz_seeds.cpp ${dsmsg_fuzz_sources}
    DEPENDS dsmsg_api dsmsg_memory_store PkgConfig::tomlplusplus LABELS fuzz)

  # Sanitizer builds have sanitizers in other places; one run of the fuzzers a machine is enough.
  if(NOT DSMSG_SANITIZE)
    # The first run compiles the fuzzers. It gets only idle processor time, so it may last as long as all other tests.
    dsmsg_suite(fuzz_smoke COMMAND nice ${CMAKE_CURRENT_SOURCE_DIR}/run.sh --seconds 3 TIMEOUT 1440 LABELS fuzz)
    dsmsg_busy_tests(fuzz_smoke)
  endif()
  return()
endif()

if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  message(FATAL_ERROR "DSMSG_FUZZ needs clang, which brings libFuzzer: use tests/fuzz/run.sh or --preset fuzz.")
endif()

set(core ${CMAKE_SOURCE_DIR}/core)
file(GLOB dsmsg_pure_sources CONFIGURE_DEPENDS ${core}/base/*.cpp ${core}/raft/*.cpp ${core}/messaging/*.cpp
  ${core}/messaging/compat/*.cpp ${core}/messaging/records/*.cpp ${core}/messaging/jobs/*.cpp ${core}/messaging/sessions/*.cpp
  ${core}/messaging/topics/*.cpp ${core}/messaging/owners/*.cpp ${core}/mqtt/codec/*.cpp ${core}/signing/*.cpp
  ${core}/queues/state/*.cpp ${core}/queues/state/compat/*.cpp ${core}/state/*.cpp ${core}/state/*/*.cpp
  ${core}/state/sessions/compat/*.cpp)
# It needs moc, and nothing that is attacked needs it.
list(FILTER dsmsg_pure_sources EXCLUDE REGEX "/HostAddresses.cpp$")
add_library(dsmsg_fuzzed STATIC ${dsmsg_fuzz_sources} ${dsmsg_pure_sources}
  ${CMAKE_SOURCE_DIR}/app/sim/memory/MemoryStore.cpp
  ${CMAKE_SOURCE_DIR}/app/sim/memory/MemoryTombstones.cpp
  ${core}/net/Frame.cpp ${core}/net/RaftCodec.cpp ${core}/net/TlsIdentity.cpp ${core}/net/Urls.cpp
  ${core}/net/ClientCertificates.cpp ${core}/net/PemFiles.cpp ${core}/net/RenewedCredentials.cpp ${core}/net/TlsCredentials.cpp
  ${core}/front/Drafts.cpp ${core}/front/access/Principal.cpp ${core}/node/Faults.cpp ${core}/replica/forwarding/LeaderRequest.cpp
  ${core}/replica/forwarding/PeerMessage.cpp ${core}/timesync/Correction.cpp ${core}/timesync/Drift.cpp
  ${core}/api/AckLevels.cpp ${core}/api/Consistency.cpp
  ${core}/api/json/BatchReader.cpp ${core}/http/BodyCoding.cpp ${core}/api/Failures.cpp ${core}/api/FeedPosition.cpp
  ${core}/api/ws/CborFrame.cpp ${core}/api/ws/ClientFrame.cpp ${core}/api/ws/JsonFrame.cpp ${core}/http/ws/WireReader.cpp
  ${core}/http/ChunkedBody.cpp ${core}/api/json/DraftReader.cpp ${core}/api/routes/FaultOrder.cpp
  ${core}/api/json/MemberChanges.cpp ${core}/http/Query.cpp ${core}/http/TrustedProxies.cpp
  ${core}/api/json/FilterReader.cpp ${core}/api/json/ArgumentReader.cpp ${core}/api/json/RecordJson.cpp ${core}/http/OriginPolicy.cpp ${core}/http/RequestFramer.cpp ${core}/http/Response.cpp ${core}/api/json/Seconds.cpp ${core}/api/SteeringGuard.cpp
  ${core}/messaging/room/RoomGate.cpp)
dsmsg_merge(dsmsg_fuzzed BATCH 32 APART ${core}/net/RaftCodec.cpp ${core}/api/json/RecordJson.cpp)
set(sanitizers address,undefined)
target_compile_options(dsmsg_fuzzed PUBLIC
  -O1 -g1 -fno-omit-frame-pointer -fsanitize=fuzzer-no-link,${sanitizers} -fno-sanitize-recover=undefined)
target_link_options(dsmsg_fuzzed PUBLIC -fsanitize=${sanitizers})
target_link_libraries(dsmsg_fuzzed PUBLIC dsmsg_compile Qt6::Core Qt6::Network Qt6::WebSockets Qt6::HttpServer
  PkgConfig::libcbor PkgConfig::libdeflate PkgConfig::tomlplusplus ZLIB::ZLIB OpenSSL::SSL)

add_executable(fuzz_write_seeds write_seeds.cpp)
target_link_libraries(fuzz_write_seeds PRIVATE dsmsg_fuzzed)

# The list of Targets.h: program name, function.
foreach(pair http_framing:httpFraming http_body:httpBody ws_framing:wsFraming peer_frame:peerFrame command:command
             snapshot_chunk:snapshotChunk configuration:configuration node_options:nodeOptions raft_core:raftCore
             mqtt_packets:mqttPackets)
  string(REPLACE ":" ";" pair ${pair})
  list(GET pair 0 name)
  list(GET pair 1 function)
  add_executable(fuzz_${name} FuzzerEntry.cpp)
  target_compile_definitions(fuzz_${name} PRIVATE DSMSG_FUZZ_TARGET=${function})
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  target_link_libraries(fuzz_${name} PRIVATE dsmsg_fuzzed)
endforeach()
