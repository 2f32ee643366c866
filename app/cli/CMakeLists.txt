# SPDX-License-Identifier: GPL-3.0-or-later
#
# The load of `dsmsg bench`, free of Qt's event loop: it shares its cores with the nodes that it measures.
add_library(dsmsg_bench STATIC
  bench/Connection.cpp bench/Connection.h bench/HttpProtocol.cpp bench/HttpProtocol.h bench/Load.cpp bench/Load.h bench/LoadLanes.cpp
  bench/MessageFormat.cpp bench/MessageFormat.h bench/NodeCpu.cpp bench/NodeCpu.h bench/Protocol.h bench/Results.cpp bench/Results.h
  bench/Tally.cpp bench/Tally.h bench/Targets.cpp bench/Targets.h bench/Task.h bench/TlsSession.cpp bench/TlsSession.h
  bench/WebSocketProtocol.cpp bench/WebSocketProtocol.h)
target_precompile_headers(dsmsg_bench REUSE_FROM dsmsg_precompiled)
dsmsg_merge(dsmsg_bench)
target_link_libraries(dsmsg_bench PUBLIC dsmsg_compile dsmsg_load PRIVATE OpenSSL::SSL)

# What a command has for itself is in a namespace of its own, because several of them are compiled as one.
add_library(dsmsg_cli STATIC
  Backup.cpp Hook.cpp HookList.cpp HookList.h Bridges.cpp BridgeText.cpp BridgeText.h Certs.cpp certs/Authority.cpp certs/Authority.h Cluster.cpp CommandLine.cpp CommandLine.h Commands.cpp Commands.h Completion.cpp ConcernText.cpp ConcernText.h Confirm.cpp Confirm.h Console.cpp Console.h
  Destination.cpp Destination.h EachNode.cpp EachNode.h ExitCode.cpp ExitCode.h Follow.cpp Follow.h GapReport.cpp GapReport.h Inbox.cpp inbox/CommandReader.cpp inbox/CommandReader.h inbox/Cursors.cpp inbox/Cursors.h
  inbox/InboxRun.cpp inbox/InboxRun.h inbox/PipeReader.cpp inbox/PipeReader.h inbox/Reader.h Interrupt.h Job.cpp JsonTable.cpp JsonTable.h ListOptions.cpp ListOptions.h Members.cpp Members.h MessageRemoval.cpp MessageRemoval.h Messages.cpp MessageText.cpp MessageText.h
  NodePoller.cpp NodePoller.h OneRequest.cpp OneRequest.h Ordering.cpp OutputFile.cpp OutputFile.h Profiles.cpp Profiles.h Progress.cpp Progress.h Queue.cpp
  queue/JobList.cpp queue/JobList.h queue/JobText.cpp queue/JobText.h queue/QueueText.cpp queue/QueueText.h queue/SettingOptions.cpp queue/SettingOptions.h
  ReaderWatch.h Recover.cpp Replies.cpp Replies.h Request.cpp Restore.cpp Retention.cpp RetentionPreview.cpp RetentionPreview.h Salvage.cpp Schedule.cpp Screen.cpp Screen.h
  Send.cpp send/Drafts.cpp send/Drafts.h send/HeaderOption.cpp send/HeaderOption.h send/ImportDrafts.cpp send/ImportDrafts.h send/LineReader.cpp send/LineReader.h send/QueueOptions.cpp send/QueueOptions.h send/Receipt.cpp send/Receipt.h send/SendRun.cpp send/SendRun.h send/Source.cpp send/Source.h send/TemplateDrafts.cpp send/TemplateDrafts.h send/TextInput.cpp send/TextInput.h
  Soak.cpp Status.cpp StatusTable.cpp StatusTable.h StopSignal.cpp StopSignal.h NewDirectory.h Suggest.cpp Suggest.h Tail.cpp Texts.cpp Texts.h Time.cpp Token.cpp token/Restored.cpp token/Restored.h token/Rotate.cpp token/Rotate.h token/SecretFile.cpp token/SecretFile.h
  token/TokenOptions.cpp token/TokenOptions.h TokenText.h UserCommand.cpp UserCommand.h Verify.cpp Warden.cpp Warden.h Watch.cpp When.cpp When.h Whoami.cpp
  words/Forms.cpp words/Forms.h words/Names.cpp words/Names.h words/Rephrase.cpp words/Rephrase.h
  Work.cpp work/WorkReport.cpp work/WorkReport.h work/WorkRun.cpp work/WorkRun.h
  bench/Bench.cpp bench/Report.cpp bench/Report.h bench/Settings.cpp bench/Settings.h
  collect/Chart.cpp collect/Chart.h collect/Collect.cpp collect/Page.cpp collect/Page.h collect/Report.cpp collect/Report.h
  doctor/Access.cpp doctor/Access.h doctor/ClockProbe.cpp doctor/ClusterProbe.cpp doctor/ClusterProbe.h doctor/Disk.cpp doctor/Doctor.cpp doctor/Expiries.cpp doctor/Expiries.h doctor/Finding.h doctor/Host.cpp doctor/Room.cpp doctor/Room.h
  doctor/Probes.h
  endpoint/Endpoint.cpp endpoint/EndpointOptions.cpp endpoint/EndpointOptions.h endpoint/EndpointText.cpp endpoint/EndpointText.h Hook.h
  mqtt/Accounts.cpp mqtt/Accounts.h mqtt/Actions.h mqtt/Admission.cpp mqtt/Admission.h mqtt/BrokerLink.cpp mqtt/BrokerLink.h
  mqtt/Changes.cpp mqtt/Configuration.cpp mqtt/Configuration.h mqtt/Import.cpp mqtt/ImportedUsers.cpp mqtt/ImportedUsers.h mqtt/Lists.cpp
  mqtt/Mqtt.cpp mqtt/NodeSettings.cpp mqtt/NodeSettings.h mqtt/Remote.cpp mqtt/Remote.h mqtt/RetainedReader.cpp mqtt/RetainedReader.h
  mqtt/SourceFiles.cpp mqtt/SourceFiles.h mqtt/Text.cpp mqtt/Text.h mqtt/TextFile.cpp mqtt/TextFile.h mqtt/Upload.cpp mqtt/Upload.h)
target_precompile_headers(dsmsg_cli REUSE_FROM dsmsg_precompiled)
dsmsg_merge(dsmsg_cli)
dsmsg_cold(dsmsg_cli)
dsmsg_with_exceptions(Profiles.cpp)
# net only for what a base URL is: the one that a node compares its own with.
target_link_libraries(dsmsg_cli PUBLIC dsmsg_program dsmsg_backup dsmsg_drafts dsmsg_soak dsmsg_bench dsmsg_storage dsmsg_net OpenSSL::Crypto PkgConfig::tomlplusplus)

add_executable(dsmsg main.cpp)
target_precompile_headers(dsmsg REUSE_FROM dsmsg_precompiled)
dsmsg_link_first(dsmsg dsmsg_bench dsmsg_load dsmsg_client)
target_link_libraries(dsmsg PRIVATE dsmsg_cli)
