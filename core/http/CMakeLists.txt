# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(http HEADERS dsmsg_precompiled_gateway
  SOURCES AnswerSink.h BodyCoding.cpp BodyCoding.h ChunkedBody.cpp ChunkedBody.h Credentials.cpp Credentials.h HttpConnection.cpp HttpConnection.h
          HttpConnectionAnswers.cpp HttpConnectionEnd.cpp HttpCounters.h HttpLimits.h InputBuffer.h MethodName.h OriginPolicy.cpp OriginPolicy.h
          QtRouter.cpp QtRouter.h Query.cpp Query.h Refusal.h Request.h RequestFramer.cpp RequestFramer.h Response.cpp Response.h ResponseStream.h
          Server.cpp Server.h TrustedProxies.cpp TrustedProxies.h
          ws/Upgrade.cpp ws/Upgrade.h ws/WireReader.cpp ws/WireReader.h
  DEPENDS dsmsg_front dsmsg_net Qt6::Network Qt6::HttpServer)
target_link_libraries(dsmsg_http PRIVATE ZLIB::ZLIB)
