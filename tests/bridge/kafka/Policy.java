// SPDX-License-Identifier: GPL-3.0-or-later
//
// A plug-in by which brokers refuse topics, as an operator's policy does. A word in the topic's name chooses the rule.
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

public class Policy implements CreateTopicPolicy {
    public void validate(RequestMetadata wanted) {
        if (wanted.topic().contains("forbidden"))
            throw new PolicyViolationException("ask the platform team");
        if (wanted.topic().contains("plain") && !Set.of("cleanup.policy").containsAll(wanted.configs().keySet()))
            throw new PolicyViolationException("no such settings");
        if (wanted.topic().contains("cheap") && wanted.replicationFactor() != null && wanted.replicationFactor() > 2)
            throw new PolicyViolationException("two replicas at most");
    }

    public void configure(Map<String, ?> settings) {}

    public void close() {}
}
