# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(mqtt WITHOUT_MOC HEADERS dsmsg_precompiled_gateway
  SOURCES Broker.cpp Broker.h Connection.cpp Connection.h ConnectionDelivery.cpp ConnectionOpening.cpp ConnectionPackets.cpp
          ClientInfo.cpp ClientInfo.h Deliverer.cpp Deliverer.h Output.h PendingSteps.h
          Framing.cpp Framing.h Inflow.cpp Inflow.h Item.cpp Item.h Outbox.cpp Outbox.h Server.cpp Server.h Settings.h Shares.cpp Shares.h
          BacklogBound.h Incidents.h Lanes.cpp Lanes.h LargeItems.h SystemTopics.cpp SystemTopics.h
          codec/Decoder.cpp codec/Decoder.h codec/Encoder.cpp codec/Encoder.h codec/Packets.h
  DEPENDS dsmsg_front dsmsg_http)
