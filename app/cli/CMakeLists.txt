# SPDX-License-Identifier: GPL-3.0-or-later
#
# The load of `dsmsg bench`, free of Qt's event loop: it shares its cores with the nodes that it measures.
add_library(dsmsg_bench STATIC
  bench/Connection.cpp bench/Connection.h bench/HttpProtocol.cpp bench/HttpProtocol.h bench/Load.cpp bench/Load.h bench/LoadLanes.cpp
  bench/MessageFormat.cpp bench/MessageFormat.h bench/NodeCpu.cpp bench/NodeCpu.h bench/Protocol.h bench/Results.cpp bench/Results.h
  bench/Tally.cpp bench/Tally.h bench/Targets.cpp bench/Targets.h bench/Task.h bench/TlsSession.cpp bench/TlsSession.h
  bench/WebSocketProtocol.cpp bench/WebSocketProtocol.h)
dsmsg_reuse_headers(dsmsg_bench dsmsg_precompiled)
dsmsg_merge(dsmsg_bench)
target_link_libraries(dsmsg_bench PUBLIC dsmsg_compile dsmsg_load PRIVATE OpenSSL::SSL)

# The file of profiles, which the monitor reads too.
add_library(dsmsg_profiles STATIC arguments/Profiles.cpp arguments/Profiles.h arguments/Toml.cpp arguments/Toml.h output/Texts.cpp output/Texts.h
  words/Suggest.cpp words/Suggest.h)
dsmsg_reuse_headers(dsmsg_profiles dsmsg_precompiled)
dsmsg_merge(dsmsg_profiles)
dsmsg_cold(dsmsg_profiles)
dsmsg_with_exceptions(arguments/Toml.cpp)
target_link_libraries(dsmsg_profiles PUBLIC dsmsg_program PRIVATE PkgConfig::tomlplusplus)

# What a command has for itself is in a namespace of its own, because several of them are compiled as one.
add_library(dsmsg_cli STATIC
  # What all commands share.
  Commands.cpp Commands.h
  arguments/CommandLine.cpp arguments/CommandLine.h arguments/Destination.cpp arguments/Destination.h arguments/ListOptions.cpp
  arguments/ListOptions.h arguments/When.cpp arguments/When.h
  calls/EachNode.cpp calls/EachNode.h calls/Follow.cpp calls/Follow.h calls/Members.cpp calls/Members.h calls/NodePoller.cpp
  calls/NodePoller.h calls/OneRequest.cpp calls/OneRequest.h
  output/Confirm.cpp output/Confirm.h output/Console.cpp output/Console.h output/JsonTable.cpp output/JsonTable.h output/MessageText.cpp
  output/MessageText.h output/OutputFile.cpp output/OutputFile.h output/Progress.cpp output/Progress.h
  process/ExitCode.cpp process/ExitCode.h process/Interrupt.h process/ReaderWatch.h process/StopSignal.cpp process/StopSignal.h
  process/UserCommand.cpp process/UserCommand.h process/Warden.cpp process/Warden.h
  words/Forms.cpp words/Forms.h words/Names.cpp words/Names.h words/Rephrase.cpp words/Rephrase.h
  # A folder for each command, or for a few related ones.
  apply/Apply.cpp apply/Export.cpp apply/File.cpp apply/File.h apply/Plan.cpp apply/Plan.h apply/Target.cpp apply/Target.h apply/Things.cpp apply/Things.h
  backup/Backup.cpp backup/NewDirectory.h backup/Recover.cpp backup/Restore.cpp backup/Salvage.cpp backup/Series.cpp backup/Series.h
  backup/Verify.cpp
  bench/Bench.cpp bench/Report.cpp bench/Report.h bench/Settings.cpp bench/Settings.h
  bridges/BridgeText.cpp bridges/BridgeText.h bridges/Bridges.cpp
  certs/Authority.cpp certs/Authority.h certs/Certs.cpp
  cluster/Cluster.cpp
  collect/Chart.cpp collect/Chart.h collect/Collect.cpp collect/Page.cpp collect/Page.h collect/Report.cpp collect/Report.h
  completion/Completion.cpp completion/NameCompletion.cpp completion/NameCompletion.h
  doctor/Access.cpp doctor/Access.h doctor/ClockProbe.cpp doctor/ClusterProbe.cpp doctor/ClusterProbe.h doctor/Disk.cpp doctor/Doctor.cpp
  doctor/Expiries.cpp doctor/Expiries.h doctor/Finding.h doctor/Host.cpp doctor/Probes.h doctor/Room.cpp doctor/Room.h
  endpoint/Endpoint.cpp endpoint/EndpointOptions.cpp endpoint/EndpointOptions.h endpoint/EndpointText.cpp endpoint/EndpointText.h
  hook/Hook.cpp hook/Hook.h hook/HookList.cpp hook/HookList.h
  inbox/CommandReader.cpp inbox/CommandReader.h inbox/Cursors.cpp inbox/Cursors.h inbox/Inbox.cpp inbox/InboxRun.cpp inbox/InboxRun.h
  inbox/PipeReader.cpp inbox/PipeReader.h inbox/Reader.h
  init/Init.cpp init/Machines.cpp init/Machines.h
  messages/GapReport.cpp messages/GapReport.h messages/MessageRemoval.cpp messages/MessageRemoval.h messages/Messages.cpp messages/Tail.cpp
  mqtt/Accounts.cpp mqtt/Accounts.h mqtt/Actions.h mqtt/Admission.cpp mqtt/Admission.h mqtt/BrokerLink.cpp mqtt/BrokerLink.h
  mqtt/Backlogs.cpp mqtt/Backlogs.h
  mqtt/Changes.cpp mqtt/Configuration.cpp mqtt/Configuration.h mqtt/Import.cpp mqtt/ImportedUsers.cpp mqtt/ImportedUsers.h mqtt/Lists.cpp
  mqtt/DynamicSecurity.cpp mqtt/DynamicSecurity.h mqtt/OrderedRules.cpp mqtt/OrderedRules.h mqtt/Provision.cpp mqtt/FleetFile.cpp mqtt/FleetFile.h
  mqtt/Mqtt.cpp mqtt/NodeSettings.cpp mqtt/NodeSettings.h mqtt/Remote.cpp mqtt/Remote.h mqtt/RetainedReader.cpp mqtt/RetainedReader.h
  mqtt/SourceFiles.cpp mqtt/SourceFiles.h mqtt/Text.cpp mqtt/Text.h mqtt/TextFile.cpp mqtt/TextFile.h mqtt/Upload.cpp mqtt/Upload.h
  queue/Job.cpp queue/JobList.cpp queue/JobList.h queue/JobText.cpp queue/JobText.h queue/Queue.cpp queue/QueueText.cpp queue/QueueText.h
  queue/Flow.cpp queue/FlowText.cpp queue/FlowText.h
  queue/Figures.cpp queue/Figures.h queue/Groups.cpp queue/Groups.h queue/Schedule.cpp
  queue/SettingOptions.cpp queue/SettingOptions.h
  request/Replies.cpp request/Replies.h request/Request.cpp
  retention/Retention.cpp retention/RetentionPreview.cpp retention/RetentionPreview.h
  room/Room.cpp room/RoomText.cpp room/RoomText.h
  send/Drafts.cpp send/Drafts.h send/HeaderOption.cpp send/HeaderOption.h send/ImportDrafts.cpp send/ImportDrafts.h send/LineReader.cpp
  send/LineReader.h send/QueueOptions.cpp send/QueueOptions.h send/Receipt.cpp send/Receipt.h send/Send.cpp send/SendRun.cpp send/SendRun.h
  send/GraphDrafts.cpp send/GraphDrafts.h send/Slip.cpp send/Slip.h
  send/Source.cpp send/Source.h send/TemplateDrafts.cpp send/TemplateDrafts.h send/TextInput.cpp send/TextInput.h
  soak/LeaderWatch.cpp soak/LeaderWatch.h soak/Soak.cpp
  status/ConcernText.cpp status/ConcernText.h status/PastText.cpp status/PastText.h status/Status.cpp status/StatusTable.cpp status/StatusTable.h
  time/Ordering.cpp time/Time.cpp
  token/Restored.cpp token/Restored.h token/Rotate.cpp token/Rotate.h token/SecretFile.cpp token/SecretFile.h token/Token.cpp
  token/Leaving.cpp token/Leaving.h
  token/TokenOptions.cpp token/TokenOptions.h token/TokenText.h token/Whoami.cpp
  watch/Screen.cpp watch/Screen.h watch/Watch.cpp
  work/PredecessorFile.cpp work/PredecessorFile.h
  work/Work.cpp work/WorkReport.cpp work/WorkReport.h work/WorkRun.cpp work/WorkRun.h)
dsmsg_reuse_headers(dsmsg_cli dsmsg_precompiled)
dsmsg_merge(dsmsg_cli BATCH 72)
dsmsg_cold(dsmsg_cli)
target_compile_options(dsmsg_cli PRIVATE ${dsmsg_layer_options})
# net only for what a base URL is: the one that a node compares its own with.
target_link_libraries(dsmsg_cli PUBLIC dsmsg_profiles dsmsg_backup dsmsg_drafts dsmsg_soak dsmsg_bench dsmsg_storage dsmsg_net OpenSSL::Crypto)
# front only for the hashes of the first tokens and of generated passwords.
target_link_libraries(dsmsg_cli PRIVATE dsmsg_front)

add_executable(dsmsg main.cpp)
dsmsg_reuse_headers(dsmsg dsmsg_precompiled)
dsmsg_link_first(dsmsg dsmsg_bench dsmsg_load dsmsg_client)
target_link_libraries(dsmsg PRIVATE dsmsg_cli)
