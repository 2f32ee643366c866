# SPDX-License-Identifier: GPL-3.0-or-later
#
# Dsmsg.Model: everything the pages know of a cluster, in C++ only. A header with a QML type is included by its bare name in the
# generated registration: no two of them may have the same.
dsmsg_qml_module(dsmsg_model URI Dsmsg.Model
  SOURCES
    # app: the window's own things
    app/Alerts.cpp app/Alerts.h
    app/Appearance.cpp app/Appearance.h
    app/ColourScheme.h
    app/CommandLine.cpp app/CommandLine.h
    app/CommandModel.cpp app/CommandModel.h
    app/Connection.h
    app/DesktopPortal.cpp app/DesktopPortal.h
    app/FuzzyMatch.cpp app/FuzzyMatch.h
    app/Graphics.cpp app/Graphics.h
    app/Keyring.cpp app/Keyring.h
    app/FileChooser.cpp app/FileChooser.h
    app/KnownMembers.cpp app/KnownMembers.h
    app/Languages.cpp app/Languages.h
    app/Notifier.cpp app/Notifier.h
    app/Profiles.cpp app/Profiles.h
    app/Session.cpp app/Session.h
    app/Settings.cpp app/Settings.h
    app/SoftwareSteps.cpp app/SoftwareSteps.h
    app/Tray.cpp app/Tray.h
    # rows: what all lists have in common
    rows/RowModel.cpp rows/RowModel.h
    rows/Rows.h
    # cluster: its picture, and requests to it
    cluster/AnswerRows.cpp cluster/AnswerRows.h
    cluster/ApiCall.cpp cluster/ApiCall.h
    cluster/ClusterMonitor.cpp cluster/ClusterMonitor.h cluster/ClusterPicture.cpp cluster/Membership.cpp
    cluster/ClusterVerdict.cpp cluster/ClusterVerdict.h
    cluster/CurlLine.cpp cluster/CurlLine.h
    cluster/EachNode.cpp cluster/EachNode.h
    cluster/EventModel.cpp cluster/EventModel.h
    cluster/Figures.h
    cluster/Identity.cpp cluster/Identity.h
    cluster/NodeAddress.cpp cluster/NodeAddress.h
    cluster/NodeClient.cpp cluster/NodeClient.h
    cluster/NodeModel.cpp cluster/NodeModel.h
    cluster/NodeTable.cpp cluster/NodeTable.h cluster/NodeFields.cpp
    cluster/NodeWords.cpp cluster/NodeWords.h
    cluster/NodeFigures.cpp cluster/NodeFigures.h
    cluster/NodeState.cpp cluster/NodeState.h
    cluster/ObserveStream.cpp cluster/ObserveStream.h
    cluster/PeerState.cpp cluster/PeerState.h
    cluster/Requests.cpp cluster/Requests.h
    cluster/Sample.cpp cluster/Sample.h
    cluster/StatusAnswer.cpp cluster/StatusAnswer.h
    cluster/VerdictWords.cpp cluster/VerdictWords.h
    # embedded: nodes inside this process
    embedded/EmbeddedCluster.cpp embedded/EmbeddedCluster.h
    embedded/EmbeddedNode.cpp embedded/EmbeddedNode.h
    embedded/EmbeddedPlan.cpp embedded/EmbeddedPlan.h
    embedded/NodeHost.cpp embedded/NodeHost.h
    embedded/OwnerAccess.cpp embedded/OwnerAccess.h
    # lab: breaking a cluster on purpose, and what it shows
    lab/FaultKinds.cpp lab/FaultKinds.h
    lab/FaultLab.cpp lab/FaultLab.h
    lab/FaultLabRisk.cpp
    lab/FaultList.cpp lab/FaultList.h
    lab/JobLedger.cpp lab/JobLedger.h
    lab/LabJobs.cpp lab/LabJobs.h
    lab/LabJudge.cpp lab/LabJudge.h
    lab/LabRun.cpp lab/LabRun.h
    lab/LabVerdict.cpp lab/LabVerdict.h
    lab/LinkMatrix.cpp lab/LinkMatrix.h
    lab/QuorumRisk.cpp lab/QuorumRisk.h
    lab/Scenario.cpp lab/Scenario.h
    lab/ScenarioModel.cpp lab/ScenarioModel.h
    lab/ScenarioTexts.h
    tour/Tour.cpp tour/Tour.h
    # scope: the live picture of Raft
    scope/LaneGlyph.cpp scope/LaneGlyph.h
    scope/LanesPicture.cpp scope/LanesPicture.h
    scope/LanesView.cpp scope/LanesView.h
    scope/LiveClock.cpp scope/LiveClock.h
    scope/PaintedOffThread.cpp scope/PaintedOffThread.h
    scope/PulseGlyph.cpp scope/PulseGlyph.h
    scope/ScopeDrawing.cpp scope/ScopeDrawing.h
    scope/ScopeEvents.cpp scope/ScopeEvents.h
    scope/ScopeFile.cpp scope/ScopeFile.h
    scope/ScopeGlyph.cpp scope/ScopeGlyph.h
    scope/ScopeGlyphs.cpp scope/ScopeGlyphs.h
    scope/ScopeLayout.cpp scope/ScopeLayout.h
    scope/ScopeNodes.cpp scope/ScopeNodes.h
    scope/ScopePicture.cpp scope/ScopePicture.h
    scope/ScopePlayer.cpp scope/ScopePlayer.h
    scope/ScopePulses.cpp scope/ScopePulses.h
    scope/ScopeRecording.cpp scope/ScopeRecording.h
    scope/ScopeScene.cpp scope/ScopeScene.h
    scope/ScopeStyle.cpp scope/ScopeStyle.h
    scope/ScopeTrack.cpp scope/ScopeTrack.h
    scope/ScopeView.cpp scope/ScopeView.h
    # publish: single sends, templates, history, import, load
    publish/CurlSend.cpp publish/CurlSend.h
    publish/DraftImport.cpp publish/DraftImport.h
    publish/FormFields.cpp publish/FormFields.h
    publish/LoadGenerator.cpp publish/LoadGenerator.h
    publish/MessageForm.cpp publish/MessageForm.h
    publish/Publisher.cpp publish/Publisher.h
    publish/PublishStore.cpp publish/PublishStore.h
    publish/Receipt.cpp publish/Receipt.h
    publish/SendHistory.cpp publish/SendHistory.h
    publish/SendRecord.cpp publish/SendRecord.h
    publish/SendRun.cpp publish/SendRun.h
    publish/SendWorker.cpp publish/SendWorker.h
    publish/StateFile.cpp publish/StateFile.h
    publish/TemplateStore.cpp publish/TemplateStore.h
    # messages: the log of the cluster, one message, its life
    messages/DeliveryModel.cpp messages/DeliveryModel.h
    messages/JsonHighlighter.cpp messages/JsonHighlighter.h
    messages/LifeLine.cpp messages/LifeLine.h
    messages/LogSearch.cpp messages/LogSearch.h
    messages/MessageBrowser.cpp messages/MessageBrowser.h messages/MessageBrowserWindow.cpp
    messages/MessageDetail.cpp messages/MessageDetail.h
    messages/MessageExport.cpp messages/MessageExport.h
    messages/MessageFilter.cpp messages/MessageFilter.h
    messages/MessageModel.cpp messages/MessageModel.h
    messages/MessageRow.cpp messages/MessageRow.h
    messages/MessageTail.cpp messages/MessageTail.h
    messages/MessageTrace.cpp messages/MessageTrace.h
    messages/PageLoader.cpp messages/PageLoader.h
    messages/PayloadText.cpp messages/PayloadText.h
    # storage: backups
    storage/BackupJob.cpp storage/BackupJob.h
    # clocks
    clocks/ClockRows.cpp clocks/ClockRows.h
    clocks/Correction.cpp clocks/Correction.h
    # timeline: one time axis
    timeline/HistoryReader.cpp timeline/HistoryReader.h
    timeline/HistoryRow.cpp timeline/HistoryRow.h
    timeline/LiveSecond.cpp timeline/LiveSecond.h
    timeline/Past.cpp timeline/Past.h
    timeline/Timeline.cpp timeline/Timeline.h
    timeline/TimelineMarkers.cpp timeline/TimelineMarkers.h
    # queues: their lists, their jobs, and why those died
    queues/AnswerFacts.cpp queues/AnswerFacts.h
    queues/FailedJobs.cpp queues/FailedJobs.h
    queues/JobBatch.cpp queues/JobBatch.h
    queues/JobList.cpp queues/JobList.h
    queues/JobSearch.cpp queues/JobSearch.h
    queues/NameList.cpp queues/NameList.h
    queues/NameTree.cpp queues/NameTree.h
    queues/PolledRows.cpp queues/PolledRows.h
    queues/QueueText.cpp queues/QueueText.h
    queues/Reasons.cpp queues/Reasons.h
    # webhooks: hooks, endpoints and their attempts
    webhooks/HookRows.cpp webhooks/HookRows.h
    webhooks/HookSources.cpp webhooks/HookSources.h
    webhooks/PageRows.cpp webhooks/PageRows.h
    # outages, and whether the work is being done
    cluster/Outages.cpp cluster/Outages.h
    work/PastConcerns.cpp work/PastConcerns.h
    work/PastFigures.cpp work/PastFigures.h
    work/WorkConcerns.cpp work/WorkConcerns.h
    work/WorkFindings.cpp work/WorkFindings.h
    work/WorkHealth.cpp work/WorkHealth.h
    work/WorkPoll.cpp work/WorkPoll.h
    work/WorkView.cpp work/WorkView.h
    work/WorkWatch.cpp work/WorkWatch.h
    # topics: their last values and histories, and the devices
    topics/DeviceRows.cpp topics/DeviceRows.h
    topics/Devices.cpp topics/Devices.h
    topics/FollowedRows.cpp topics/FollowedRows.h
    topics/RetainedBranch.cpp topics/RetainedBranch.h
    topics/TopicHistory.cpp topics/TopicHistory.h
    topics/TopicRows.cpp topics/TopicRows.h topics/TopicReading.cpp
    topics/TopicTree.cpp topics/TopicTree.h
    topics/TopicValue.cpp topics/TopicValue.h
    topics/ValueText.cpp topics/ValueText.h
    # the living example of the three jobs
    example/Example.cpp example/Example.h
    example/ExampleDevice.cpp example/ExampleDevice.h
    example/ExampleJobs.cpp example/ExampleJobs.h
    example/ExampleNames.h
    example/ExampleReceiver.cpp example/ExampleReceiver.h
    example/ExampleRun.cpp example/ExampleRun.h
    example/ExampleWebhooks.cpp example/ExampleWebhooks.h
  IMPORTS Dsmsg.Ui
  DEPENDS dsmsg_ui dsmsg_client dsmsg_drafts dsmsg_server dsmsg_soak Qt6::DBus Qt6::QuickControls2 Qt6::Widgets)
# messages read JSON without changing it
target_link_libraries(dsmsg_model PRIVATE dsmsg_backup dsmsg_profiles dsmsg_program dsmsg_webhook_request simdjson::simdjson qt6keychain)

# The scenarios of the fault lab. lab/ScenarioTexts.h repeats their words for translators.
file(GLOB scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/scenarios/*.json)
qt_add_resources(dsmsg_model scenarios PREFIX / BASE ${PROJECT_SOURCE_DIR} FILES ${scenarios})

# The texts in other languages; packaging/scripts/checking/translations.sh brings them up to date.
set(translations ${PROJECT_SOURCE_DIR}/resources/translations)
qt_add_lrelease(dsmsg_model TS_FILES ${translations}/monitor_de.ts ${translations}/monitor_en.ts QM_FILES_OUTPUT_VARIABLE texts)
qt_add_resources(dsmsg_model texts PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${texts})

# pageNames() is made from the table of pages, because the command line needs it before there is a QML engine.
set(pages ${PROJECT_SOURCE_DIR}/qml/Monitor/Pages.qml)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${pages})
file(STRINGS ${pages} names REGEX "^ +name: ")
list(TRANSFORM names REPLACE "^ +name: (.+)$" "QStringLiteral(\\1)")
list(JOIN names ", " names)
file(CONFIGURE OUTPUT PageNames.cpp CONTENT "#include \"app/monitor/app/CommandLine.h\"
const QStringList& dsmsg::monitor::pageNames() { static const QStringList names{${names}}; return names; }\n")
target_sources(dsmsg_model PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/PageNames.cpp)

# proof: --screenshots and --record
add_subdirectory(screenshots)

add_executable(dsmsg-monitor main.cpp)
dsmsg_reuse_headers(dsmsg-monitor dsmsg_precompiled_qml)
dsmsg_cold(dsmsg-monitor dsmsg_model dsmsg_pictures)
target_link_libraries(dsmsg-monitor PRIVATE
  dsmsg_program dsmsg_pictures
  dsmsg_model dsmsg_modelplugin dsmsg_ui dsmsg_uiplugin dsmsg_pages dsmsg_pagesplugin Qt6::QuickControls2 Qt6::Widgets)
# The same icon as the one that is installed for desktops.
qt_add_resources(dsmsg-monitor icon PREFIX / BASE ${PROJECT_SOURCE_DIR}
  FILES ${PROJECT_SOURCE_DIR}/resources/app-icon/org.dsmsg.Monitor.svg)
