# SPDX-License-Identifier: GPL-3.0-or-later
add_executable(dsmsg-bridge
  main.cpp Bridge.cpp Bridge.h ClaimWatch.cpp ClaimWatch.h Side.h TakeOver.cpp TakeOver.h
  Destroyer.h Engines.cpp Engines.h Fenced.h HeaderBounds.cpp HeaderBounds.h HeaderSupport.cpp HeaderSupport.h
  Incoming.cpp Incoming.h Outgoing.cpp Outgoing.h Report.cpp Report.h Rights.cpp Rights.h Settings.cpp Settings.h Source.cpp Source.h Target.h)
dsmsg_reuse_headers(dsmsg-bridge dsmsg_precompiled)
target_link_libraries(dsmsg-bridge PRIVATE dsmsg_compile dsmsg_program dsmsg_client dsmsg_messaging PkgConfig::tomlplusplus)

foreach(engine kafka nats postgresql webhook)
  include(${engine}/Engine.cmake)
endforeach()
dsmsg_merge(dsmsg-bridge)
dsmsg_with_exceptions(Settings.cpp)
