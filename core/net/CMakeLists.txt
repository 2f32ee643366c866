# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(net
  SOURCES Acceptor.cpp Acceptor.h AcceptorTls.cpp Arrival.cpp Arrival.h
          BulkQueue.cpp BulkQueue.h Frame.cpp Frame.h FrameFields.h Handshakes.cpp Handshakes.h HubTraffic.cpp IncomingLink.cpp Listen.cpp LinkFaults.cpp LinkFaults.h LinkSocket.h MaybeTls.h OutgoingLink.cpp PeerHub.cpp PeerHub.h PeerLinks.h
          RaftCodec.cpp RaftCodec.h SecureSocket.cpp SecureSocket.h DirectSocketIo.cpp DirectSocketIo.h ScatteredBytes.cpp ScatteredBytes.h Sizes.h SocketNotes.h
          clients/ClientSocket.h clients/LocalSocket.cpp clients/LocalSocket.h clients/Outbound.h clients/SocketThread.cpp clients/SocketThread.h
          clients/SocketWorker.cpp clients/SocketWorker.h
          Expiry.h PemFiles.cpp PemFiles.h RenewedCredentials.cpp RenewedCredentials.h TlsCredentials.cpp TlsCredentials.h TlsIdentity.cpp TlsIdentity.h Urls.cpp Urls.h
  COLD ClientCertificates.cpp ClientCertificates.h ProxyHeader.cpp ProxyHeader.h
  DEPENDS dsmsg_base dsmsg_raft Qt6::Core Qt6::Network Qt6::WebSockets)
target_link_libraries(dsmsg_net PRIVATE OpenSSL::SSL)
