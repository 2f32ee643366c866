# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(storage WITHOUT_MOC
  SOURCES AppliedRow.cpp AppliedRow.h BackwardPages.cpp BackwardPages.h BaseRow.cpp BaseRow.h BatchCache.cpp BatchCache.h BatchMerger.cpp
          BatchMerger.h BatchSegments.cpp BatchSegments.h BatchTable.cpp BatchTable.h Bytes.h ChunkReader.cpp ChunkReader.h
          CursorTable.cpp CursorTable.h Database.cpp Database.h DeliveryPages.cpp DeliveryTable.cpp DeliveryTable.h DeliveryWriter.cpp
          DeliveryWriter.h DirectoryWatch.cpp DirectoryWatch.h EarlyWrites.cpp EarlyWrites.h EntryTable.cpp EntryTable.h ExpiryTable.cpp
          ExpiryTable.h FileCalls.cpp FileCalls.h FilteredPages.cpp FollowingReader.cpp ForgottenTable.cpp ForgottenTable.h FreePages.cpp
          FreePages.h GatheredWrites.cpp GatheredWrites.h HardStateRow.cpp HardStateRow.h Holes.cpp Holes.h IndexRecovery.cpp
          IndexRecovery.h LeafTable.cpp LeafTable.h LogChanges.cpp LogChanges.h LogStore.cpp LogStore.h MarkFile.cpp MarkFile.h
          MessageReader.cpp MessageRemover.cpp MessageRemover.h PageBounds.h PartTable.cpp PartTable.h RemnantRows.cpp RemnantRows.h
          SnapshotInstall.cpp SnapshotInstall.h SnapshotStaging.cpp SnapshotStaging.h SqliteMessageReader.h
          SqliteStateStore.h StateForgetting.cpp StateIndexes.cpp StateIndexes.h StateMaintenance.cpp StateOrders.cpp StateScrub.cpp
          StateScrub.h StateStore.cpp StateStore.h SystemFiles.cpp SystemFiles.h Undelivered.cpp Undelivered.h WalUpkeep.cpp WalUpkeep.h
          WriteRun.cpp WriteRun.h
          files/EntryCatalog.cpp files/EntryCatalog.h files/EntryFile.cpp files/EntryFile.h files/EntryFileCollector.cpp
          files/EntryFileCollector.h files/EntryFileSettings.h files/EntryFileWriter.cpp files/EntryFileWriter.h files/ExtentTable.cpp
          files/ExtentTable.h
          index/BloomFilter.cpp index/BloomFilter.h index/IdIndex.cpp index/IdIndex.h index/IndexEntry.h index/Memtable.cpp
          index/Memtable.h index/PostingIndex.cpp index/PostingIndex.h index/PostingReader.cpp index/PostingReader.h index/Run.cpp
          index/Run.h index/RunBuilder.cpp index/RunBuilder.h index/RunMerge.cpp index/RunMerge.h index/RunSet.cpp index/RunSet.h
          index/RunTable.cpp index/RunTable.h index/TopicNames.cpp index/TopicNames.h
  COLD Backup.cpp Backup.h DataDirectory.cpp DataDirectory.h DirectoryIdentity.cpp DirectoryIdentity.h LogRecovery.cpp LogRecovery.h
       Migrations.cpp Migrations.h Quarantine.cpp Quarantine.h Recover.cpp Restore.cpp Restore.h RestoredTokens.cpp RestoredTokens.h
       RetentionTable.cpp RetentionTable.h Salvage.cpp Salvage.h SalvageState.cpp SalvageState.h SoleMember.cpp SoleMember.h TokenTable.cpp TokenTable.h Verify.cpp Verify.h VerifyDeliveries.cpp VerifyInboxes.cpp
       VerifyLog.cpp VerifyParts.h VerifyState.cpp
  DEPENDS dsmsg_base dsmsg_raft dsmsg_messaging Qt6::Core Qt6::Sql)
# Fault injection: a VFS of our own in the library that Qt's driver loads too.
target_sources(dsmsg_storage PRIVATE DiskFaults.cpp DiskFaults.h FaultCalls.h FaultFile.cpp FaultFile.h FaultVfs.cpp FaultVfs.h)
target_link_libraries(dsmsg_storage PUBLIC PkgConfig::sqlite3)
