# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(storage WITHOUT_MOC
  SOURCES directory/DirectoryWatch.cpp directory/DirectoryWatch.h directory/FileCalls.cpp directory/FileCalls.h directory/SystemFiles.cpp
          directory/SystemFiles.h
          files/EntryCatalog.cpp files/EntryCatalog.h files/EntryFile.cpp files/EntryFile.h files/EntryFileCollector.cpp
          files/EntryFileCollector.h files/EntryFileSettings.h files/EntryFileWriter.cpp files/EntryFileWriter.h files/Seals.cpp files/Seals.h files/ExtentTable.cpp
          files/ExtentTable.h
          index/BloomFilter.cpp index/BloomFilter.h index/IdIndex.cpp index/IdIndex.h index/IndexEntry.h index/Memtable.cpp
          index/Memtable.h index/PostingIndex.cpp index/PostingIndex.h index/PostingReader.cpp index/PostingReader.h index/Run.cpp
          index/Run.h index/RunBuilder.cpp index/RunBuilder.h index/RunMerge.cpp index/RunMerge.h index/RunSet.cpp index/RunSet.h
          index/RunTable.cpp index/RunTable.h index/TimeIndex.cpp index/TimeIndex.h index/TimeSpans.cpp index/TimeSpans.h
          index/TimeTable.cpp index/TimeTable.h index/TopicNames.cpp index/TopicNames.h
          log/BaseRow.cpp log/BaseRow.h log/EntryTable.cpp log/EntryTable.h log/HardStateRow.cpp log/HardStateRow.h log/LogChanges.cpp
          log/LogChanges.h log/LogStore.cpp log/LogStore.h log/MarkFile.cpp log/MarkFile.h
          reading/BatchCache.cpp reading/BatchCache.h reading/DeliveryPages.cpp
          reading/FilteredPages.cpp reading/FollowingReader.cpp reading/MessageReader.cpp reading/PageBounds.h
          reading/RecipientIndex.cpp reading/RecipientIndex.h
          reading/RowFinder.cpp reading/RowFinder.h reading/SqliteMessageReader.h reading/TailReader.cpp reading/TailReader.h
          snapshots/ChunkReader.cpp snapshots/ChunkReader.h snapshots/SnapshotInstall.cpp snapshots/SnapshotInstall.h
          snapshots/SnapshotStaging.cpp snapshots/SnapshotStaging.h
          sqlite/Bytes.h sqlite/Database.cpp sqlite/Database.h sqlite/EarlyWrites.cpp sqlite/EarlyWrites.h sqlite/FreePages.cpp
          sqlite/FreePages.h sqlite/GatheredWrites.cpp sqlite/GatheredWrites.h sqlite/Holes.cpp sqlite/Holes.h sqlite/ReadAhead.cpp
          sqlite/ReadAhead.h sqlite/ScrubStep.h sqlite/WalLocks.cpp sqlite/WalLocks.h sqlite/WalUpkeep.cpp sqlite/WalUpkeep.h
          sqlite/WriteRun.cpp sqlite/WriteRun.h
          state/BatchMerger.cpp state/BatchMerger.h state/DeliveryWriter.cpp state/DeliveryWriter.h state/IndexRecovery.cpp
          state/IndexRecovery.h state/JoinedRow.cpp state/JoinedRow.h
          state/MessageRemover.cpp state/MessageRemover.h state/SqliteStateStore.h state/StateForgetting.cpp
          state/StateIndexes.cpp state/StateIndexes.h state/StateMaintenance.cpp state/StateOrders.cpp state/StateScrub.cpp
          state/StateScrub.h state/StateStore.cpp state/StateStore.h state/Undelivered.cpp state/Undelivered.h
          tables/AppliedRow.cpp tables/AppliedRow.h tables/BatchSegments.cpp tables/BatchSegments.h tables/BatchTable.cpp
          tables/BatchTable.h tables/CursorTable.cpp tables/CursorTable.h tables/DeliveryTable.cpp tables/DeliveryTable.h
          tables/ExpiryTable.cpp tables/ExpiryTable.h tables/ForgottenTable.cpp tables/ForgottenTable.h tables/LeafTable.cpp
          tables/LeafTable.h tables/PartTable.cpp tables/PartTable.h
          tables/TombstoneRows.cpp tables/TombstoneRows.h
  COLD directory/DataDirectory.cpp directory/DataDirectory.h directory/DirectoryIdentity.cpp directory/DirectoryIdentity.h
       directory/Quarantine.cpp directory/Quarantine.h directory/StoredTokens.cpp directory/StoredTokens.h
       log/LogRecovery.cpp log/LogRecovery.h
       repair/Recover.cpp repair/Restore.cpp repair/Restore.h repair/RestoredTokens.cpp repair/RestoredTokens.h repair/Salvage.cpp
       repair/Salvage.h repair/SalvageState.cpp repair/SalvageState.h repair/SoleMember.cpp repair/SoleMember.h repair/Verify.cpp
       repair/Verify.h repair/VerifyDeliveries.cpp repair/VerifyInboxes.cpp repair/VerifyLog.cpp repair/VerifyParts.h
       repair/VerifyState.cpp
       snapshots/Backup.cpp snapshots/Backup.h
       sqlite/Migrations.cpp sqlite/Migrations.h
       state/TailNote.cpp state/TailNote.h
       tables/RetentionTable.cpp tables/RetentionTable.h tables/TokenTable.cpp tables/TokenTable.h
  DEPENDS dsmsg_base dsmsg_raft dsmsg_messaging dsmsg_state Qt6::Core Qt6::Sql)
# Fault injection: a VFS of our own in the library that Qt's driver loads too.
target_sources(dsmsg_storage PRIVATE
  faults/DiskFaults.cpp faults/DiskFaults.h faults/FaultCalls.h faults/FaultFile.cpp faults/FaultFile.h faults/FaultVfs.cpp
  faults/FaultVfs.h)
target_link_libraries(dsmsg_storage PUBLIC PkgConfig::sqlite3)
