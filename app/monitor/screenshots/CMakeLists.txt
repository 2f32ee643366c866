# SPDX-License-Identifier: GPL-3.0-or-later
#
# dsmsg-monitor --screenshots and --record: the pictures of the documentation, and the checks that come with taking them.
# Its tests use the same window.
add_library(dsmsg_pictures STATIC
  Await.cpp Await.h
  MonitorWindow.cpp MonitorWindow.h
  PictureBook.cpp PictureBook.h
  PictureCheck.cpp PictureCheck.h
  PictureIndex.cpp PictureIndex.h
  Recording.cpp Recording.h
  Scenes.cpp Scenes.h
  Screenshots.cpp Screenshots.h
  ShopQueues.cpp ShopQueues.h
  ShopWebhooks.cpp ShopWebhooks.h
  Strangers.cpp Strangers.h
  Traffic.cpp Traffic.h
  WarningCatcher.cpp WarningCatcher.h)
dsmsg_reuse_headers(dsmsg_pictures dsmsg_precompiled_qml)
dsmsg_merge(dsmsg_pictures)
target_link_libraries(dsmsg_pictures PUBLIC dsmsg_compile dsmsg_model dsmsg_client Qt6::Quick Qt6::QuickControls2 Qt6::Widgets)
