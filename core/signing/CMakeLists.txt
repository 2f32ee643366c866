# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(signing WITHOUT_MOC
  SOURCES Addresses.cpp Addresses.h Crypto.cpp Crypto.h Kind.cpp Kind.h KindTable.h Parts.cpp Parts.h Patterns.cpp Patterns.h
          Signer.cpp Signer.h Verifier.cpp Verifier.h
  DEPENDS dsmsg_base)
target_link_libraries(dsmsg_signing PRIVATE OpenSSL::Crypto)
dsmsg_cold(dsmsg_signing)
