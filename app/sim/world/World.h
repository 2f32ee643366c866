// SPDX-License-Identifier: GPL-3.0-or-later
//
// One seed's cluster: nodes, network, clients, faults; then healing, and the demand that it makes progress.
// One thread, no wall clock, no chance but the seed's: the same options give the same history, event by
// event.
#pragma once

#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/sim/world/Administrator.h"
#include "app/sim/world/Client.h"
#include "app/sim/world/Consumer.h"
#include "app/sim/world/Devices.h"
#include "app/sim/world/FaultPlan.h"
#include "app/sim/world/FlowOperator.h"
#include "app/sim/world/GraphSender.h"
#include "app/sim/world/GroupManager.h"
#include "app/sim/world/JobWorker.h"
#include "app/sim/world/Lab.h"
#include "app/sim/world/PeerLinks.h"
#include "app/sim/world/QueueManager.h"
#include "app/sim/world/ReadingClient.h"
#include "app/sim/world/RetentionClient.h"
#include "app/sim/world/RoomOperator.h"
#include "app/sim/world/SimNetwork.h"
#include "app/sim/world/SimNode.h"
#include "app/sim/world/Stranger.h"
#include "app/sim/world/TokenKeeper.h"

namespace dsmsg::sim {

struct WorldOptions
{
    std::uint64_t seed = 1;
    std::optional<int> nodes;      ///< that form the cluster; none: drawn from the seed (1, 3 or 5)
    std::ostream* trace = nullptr; ///< every line goes there
    /// The product's stores run beside the model, on disks in memory; none: in some seeds.
    std::optional<bool> realStorage{};
};

struct WorldResult
{
    std::optional<Violation> violation;
    std::uint64_t traceHash = 0;
    std::vector<std::string> tail; ///< the end of the trace
    Coverage coverage;
    int nodes = 0;
    std::uint64_t events = 0;
    std::uint64_t messages = 0; ///< acknowledged to clients
    SimTime duration{};
    Duration recovery{}; ///< from healing until the cluster had converged
};

class World final : public NodeHost
{
public:
    explicit World(const WorldOptions& options);
    ~World() override;

    WorldResult run();

private:
    void transmit(int from, const raft::Envelope& envelope) override;
    void transmitTime(int from, ServerId to, const TimeFrame& frame) override;
    void transmitMark(int from, const replica::StateMark& mark) override;
    bool transmitPeerMessage(int from, ServerId receiver, const std::string& parcel) override;
    std::vector<ServerId> connectedTo(int slot) const override;
    void helloChanged(int slot) override;
    int slotOf(ServerId server) const override;
    std::uint8_t levelOf(int slot) const override { return node(slot).identity().level; }
    void deliver(int from, int to, ServerId sender, ServerId receiver, std::uint32_t run,
                 const raft::Message& message);
    std::function<void()> hello(int from, int to);
    bool compatible(int a, int b) const;
    void installing(int slot, InstallStage stage) override;
    void damaged(int slot) override;
    void call(int slot, const Request& request, const Answer& answer);
    void callForRead(int slot, const ReadDemand& demand, const ReadAnswer& answer);
    void callForInbox(int slot, const InboxDemand& demand, const InboxAnswer& answer);
    /// `order` is an acknowledgement of an inbox, a rule of retention or a change of tokens.
    void callForOrder(int slot, std::function<void(SimProcess&, OrderAnswer)> order,
                      const OrderAnswer& answer);
    void callForJobs(int slot, const replica::LeaderRequest& request, const JobsAnswer& answer);
    void checkpointLater(SimNode& node);
    void lookAtClocksLater();
    void operateLater(SimNode& node);
    SimNode::Options drawMachine();
    void addClients();
    void addConsumers();
    void addQueueUsers();
    void addRoomOperator();

    void runUntil(SimTime end);
    void healedTime();
    void tryRoom();
    bool converged() const;
    std::string unfinishedMembers() const;
    std::string unfinishedJobs() const;
    std::string describeDivergence() const;
    std::size_t acknowledged() const;

    SimNode& node(int slot) { return *nodes_[static_cast<std::size_t>(slot)]; }
    const SimNode& node(int slot) const { return *nodes_[static_cast<std::size_t>(slot)]; }

    Lab lab_;
    Random random_;
    int initial_;           ///< nodes that form the cluster
    int count_;             ///< with those that may join it
    bool edges_;            ///< clients and workers send times at the edges of their ranges
    const bool smallDisks_; ///< messages fill them, unless a rule removes enough
    std::unique_ptr<SimNetwork> network_;
    std::unique_ptr<PeerLinks> links_;
    std::vector<std::unique_ptr<SimNode>> nodes_;
    std::vector<std::unique_ptr<Client>> clients_;
    std::vector<std::unique_ptr<ReadingClient>> readers_;
    std::vector<std::unique_ptr<Consumer>> consumers_;
    std::unique_ptr<RetentionClient> retention_;
    std::unique_ptr<RoomOperator> roomOperator_; ///< null in most seeds
    std::unique_ptr<TokenKeeper> keeper_;
    std::unique_ptr<Stranger> stranger_;
    std::vector<std::unique_ptr<JobWorker>> workers_;
    std::unique_ptr<QueueManager> manager_;
    std::unique_ptr<FlowOperator> flowOperator_;
    std::unique_ptr<GraphSender> graphSender_;   ///< null in a third of the seeds
    std::unique_ptr<GroupManager> groupManager_; ///< same
    std::vector<std::unique_ptr<Devices>> devices_;
    std::unique_ptr<Administrator> administrator_;
    std::unique_ptr<FaultPlan> faults_;
    std::uint64_t eventCount_ = 0;
    Duration recovery_{};
};

} // namespace dsmsg::sim
