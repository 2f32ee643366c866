# SPDX-License-Identifier: MIT
#
# The client library, dsmsg::Client: of which files it is made, and what a program gets that links it. Every file that is named
# here, and every one that it includes, is under the MIT licence (LICENSE.txt); the suite `packaging` looks at them.

set(dsmsg_client_sources
  Access.cpp Access.h AdminCalls.h Answers.cpp Answers.h Backoff.cpp Backoff.h BatchJudge.cpp BatchJudge.h BodyJson.cpp BodyJson.h
  Call.cpp Call.h Client.cpp Client.h ClientSend.cpp
  ClockEstimate.cpp ClockEstimate.h ClockMeter.cpp ClockMeter.h DraftBody.cpp DraftBody.h DraftLine.cpp DraftLine.h EndpointAdmin.cpp EndpointAdmin.h Endpoints.cpp Endpoints.h
  EventConnection.cpp EventConnection.h EventStream.cpp EventStream.h FlowAdmin.cpp FlowAdmin.h FlowTypes.h HeadersJson.cpp HeadersJson.h Http.cpp Http.h Inbox.h JsonText.cpp JsonText.h
  MessageJson.cpp MessageJson.h Outbox.cpp Outbox.h QueueAdmin.cpp QueueAdmin.h QueueAnswers.cpp QueueAnswers.h QueueJob.h QueueTypes.h
  QueueWire.cpp QueueWire.h QueueWorker.cpp QueueWorkerLeases.cpp QueueWorker.h Route.h SendQueue.cpp SendQueue.h Subscription.cpp Subscription.h SubscriptionNotice.h
  Types.cpp Types.h Verdicts.cpp Verdicts.h dsmsg/Client.h)
list(TRANSFORM dsmsg_client_sources PREPEND ${PROJECT_SOURCE_DIR}/core/client/)

# What it has of the layer below it.
set(dsmsg_client_base_sources
  Assert.cpp Assert.h BreakOff.h Clock.cpp Clock.h Code.cpp Code.h HostAddresses.cpp HostAddresses.h Ids.cpp Ids.h JsonScanner.cpp JsonScanner.h NewUuid.cpp NewUuid.h PartialChain.h PlainText.cpp PlainText.h
  Random.cpp Random.h Result.cpp Result.h SteadyClock.cpp SteadyClock.h UnixSeconds.cpp UnixSeconds.h)
list(TRANSFORM dsmsg_client_base_sources PREPEND ${PROJECT_SOURCE_DIR}/core/base/)

# The headers that dsmsg/Client.h leads to.
set(dsmsg_client_headers
  base/Assert.h base/Clock.h base/Code.h base/HostAddresses.h base/Ids.h base/Random.h base/Result.h
  client/Access.h client/Backoff.h client/Call.h client/Client.h client/ClockEstimate.h client/ClockMeter.h client/EndpointAdmin.h client/Endpoints.h
  client/EventConnection.h client/EventStream.h client/FlowAdmin.h client/FlowTypes.h client/Http.h client/Inbox.h client/Outbox.h client/QueueAdmin.h client/QueueJob.h client/QueueTypes.h
  client/QueueWorker.h client/SendQueue.h client/Subscription.h
  client/SubscriptionNotice.h client/Types.h)

# dsmsg_client_header(<source> <below include/>): with includes that begin with dsmsg/, so that no program's own core/ can be taken
# for ours.
function(dsmsg_client_header source target)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
  file(READ ${source} text)
  string(REPLACE "#include \"core/" "#include \"dsmsg/core/" text "${text}")
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/client-package/include/${target} CONTENT "${text}" @ONLY)
endfunction()

# dsmsg_client_library(<source or object> ...): the target dsmsg::Client. One archive, so that a program links one file.
function(dsmsg_client_library)
  foreach(header IN LISTS dsmsg_client_headers)
    dsmsg_client_header(${PROJECT_SOURCE_DIR}/core/${header} dsmsg/core/${header})
  endforeach()
  dsmsg_client_header(${PROJECT_SOURCE_DIR}/core/client/dsmsg/Client.h dsmsg/Client.h)

  add_library(dsmsg_client_package STATIC ${ARGN})
  add_library(dsmsg::Client ALIAS dsmsg_client_package)
  set_target_properties(dsmsg_client_package PROPERTIES AUTOMOC OFF LINKER_LANGUAGE CXX OUTPUT_NAME dsmsg-client EXPORT_NAME Client)
  target_include_directories(dsmsg_client_package SYSTEM INTERFACE $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/client-package/include>)
  target_link_libraries(dsmsg_client_package PUBLIC Qt6::Core Qt6::Network)
  target_compile_features(dsmsg_client_package INTERFACE cxx_std_20)
endfunction()
