# SPDX-License-Identifier: GPL-3.0-or-later
pkg_check_modules(libcurl REQUIRED IMPORTED_TARGET GLOBAL libcurl>=7.85)
pkg_check_modules(libcares REQUIRED IMPORTED_TARGET libcares)
# The monitor's example delivers with these, too.
dsmsg_layer(webhook_request WITHOUT_MOC SOURCES webhook/Receiver.cpp webhook/Receiver.h webhook/WebhookRequest.cpp webhook/WebhookRequest.h
  DEPENDS dsmsg_client dsmsg_signing)
target_link_libraries(dsmsg-bridge PRIVATE dsmsg_webhook_request OpenSSL::SSL PkgConfig::libcurl PkgConfig::libcares)
target_compile_definitions(dsmsg-bridge PRIVATE CARES_NO_DEPRECATED) # Debian 12 lacks the successors
target_sources(dsmsg-bridge PRIVATE
  webhook/AddressRule.cpp webhook/AddressRule.h
  webhook/Courier.cpp webhook/Courier.h
  webhook/Reply.cpp webhook/Reply.h
  webhook/Resolver.cpp webhook/Resolver.h
  webhook/SocketWatch.cpp webhook/SocketWatch.h
  webhook/Transfer.cpp webhook/Transfer.h
  webhook/Trust.cpp webhook/Trust.h
  webhook/WebhookBridge.cpp webhook/WebhookBridge.h
  webhook/WebhookEngine.cpp
  webhook/WebhookOptions.cpp webhook/WebhookOptions.h)
