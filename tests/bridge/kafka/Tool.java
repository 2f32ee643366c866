// SPDX-License-Identifier: GPL-3.0-or-later
//
// Kafka's own administrator, producer and consumer for a test: java Tool BROKERS
// Each line of input is a request in JSON, and gets one line of output. Kafka's scripts would start Java anew for each.
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.*;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.*;
import org.apache.kafka.common.serialization.*;

public class Tool {
    static final ObjectMapper json = new ObjectMapper();
    static String brokers;
    static Admin admin;

    public static void main(String[] arguments) throws IOException {
        brokers = arguments[0];
        var lines = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line; (line = lines.readLine()) != null;) {
            Map<String, Object> answer;
            try {
                answer = Map.of("result", obey(json.readTree(line)));
            } catch (Exception error) {
                answer = Map.of("error", error.toString());
            }
            System.out.write(json.writeValueAsBytes(answer));
            System.out.println();
        }
        System.exit(0);
    }

    static Properties settings(String... pairs) {
        var all = new Properties();
        all.putAll(Map.of("bootstrap.servers", brokers, "enable.metrics.push", "false", "retry.backoff.ms", "20"));
        for (int at = 0; at < pairs.length; at += 2)
            all.put(pairs[at], pairs[at + 1]);
        return all;
    }

    static Object obey(JsonNode request) throws Exception {
        String verb = request.get("verb").asText(), topic = request.path("topic").asText();
        if (verb.equals("format"))
            return kafka.tools.StorageTool.execute(json.treeToValue(request.get("arguments"), String[].class), System.err);
        if (admin == null)
            admin = Admin.create(settings());
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Map<String, String> given = new HashMap<>();
        request.path("settings").properties().forEach(each -> given.put(each.getKey(), each.getValue().asText()));
        switch (verb) {
        case "brokers":
            return admin.describeCluster().nodes().get().stream().map(Node::id).toList();
        case "mark": // changes a setting that does not matter, and tells whether each broker that runs has the new value
            var mark = new AlterConfigOp(new ConfigEntry("max.connections", request.get("mark").asText()), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(mark))).all().get();
            var running = admin.describeCluster().nodes().get().stream().map(each -> new ConfigResource(ConfigResource.Type.BROKER, each.idString()));
            return admin.describeConfigs(running.toList()).all().get().values().stream()
                .allMatch(each -> each.get("max.connections").value().equals(mark.configEntry().value()));
        case "create":
            Map<Integer, List<Integer>> replicas = new HashMap<>();
            for (JsonNode ofPartition : request.get("replicas"))
                replicas.put(replicas.size(), List.of(json.treeToValue(ofPartition, Integer[].class)));
            admin.createTopics(List.of(new NewTopic(topic, replicas).configs(given))).all().get();
            return true;
        case "delete":
            if (admin.listTopics().names().get().contains(topic))
                admin.deleteTopics(List.of(topic)).all().get();
            return true;
        case "configure":
            var changes = given.keySet().stream().map(name -> new AlterConfigOp(new ConfigEntry(name, given.get(name)), AlterConfigOp.OpType.SET));
            admin.incrementalAlterConfigs(Map.of(resource, changes.toList())).all().get();
            return true;
        case "settings":
            admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().forEach(each -> given.put(each.name(), each.value()));
            return given;
        case "partitions":
            return partitionsOf(topic).stream().map(each -> Map.of("leader", each.leader() == null ? -1 : each.leader().id(),
                "replicas", each.replicas().size(), "in_sync", each.isr().size())).toList();
        case "transaction":
            var state = admin.describeTransactions(List.of(topic)).description(topic).get();
            return Map.of("epoch", state.producerEpoch(), "coordinator", state.coordinatorId(), "state", state.state().toString());
        case "transactional ids":
            return admin.listTransactions().all().get().stream().map(TransactionListing::transactionalId).toList();
        case "allow":
        case "revoke":
            var right = new AclBinding(
                new ResourcePattern(ResourceType.fromString(request.get("kind").asText()), topic, PatternType.LITERAL),
                new AccessControlEntry(request.get("user").asText(), "*", AclOperation.fromString(request.get("operation").asText()), AclPermissionType.ALLOW));
            (verb.equals("allow") ? admin.createAcls(List.of(right)).all() : admin.deleteAcls(List.of(right.toFilter())).all()).get();
            return true;
        case "write":
            return write(topic, request);
        case "read":
            return read(topic, request.get("isolation").asText());
        default:
            throw new IllegalArgumentException(verb);
        }
    }

    static List<TopicPartitionInfo> partitionsOf(String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
    }

    // One transaction in the first partition. The topic's name is the transactional id and the key, as with a bridge's position.
    static boolean write(String topic, JsonNode request) {
        try (var producer = new KafkaProducer<>(settings("transactional.id", topic), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (JsonNode value : request.get("values"))
                producer.send(new ProducerRecord<>(topic, 0, topic, value.asText()));
            producer.flush();
            if (request.get("commits").asBoolean())
                producer.commitTransaction();
            else
                producer.abortTransaction();
        }
        return true;
    }

    // All records up to the present ends of the partitions. Bytes become Base64.
    static List<Object> read(String topic, String isolation) throws Exception {
        var wanted = settings("isolation.level", isolation, "fetch.max.wait.ms", "10", "auto.offset.reset", "earliest", "allow.auto.create.topics", "false");
        var partitions = partitionsOf(topic).stream().map(each -> new TopicPartition(topic, each.partition())).toList();
        List<Object> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(wanted, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            var ends = consumer.endOffsets(partitions);
            long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                if (System.nanoTime() > deadline)
                    throw new IOException("the ends " + ends + " are not reached");
                for (var record : consumer.poll(Duration.ofMillis(10))) {
                    var headers = Arrays.stream(record.headers().toArray()).map(each -> List.of(each.key(), each.value())).toList();
                    records.add(List.of(record.partition(), record.timestamp(), record.key(), record.value(), headers));
                }
            }
        }
        return records;
    }
}
