// SPDX-License-Identifier: MIT

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.SendApi;
import org.openapitools.client.model.Draft;
import org.openapitools.client.model.Job;

/** Sends orders, and turns them into invoices. README.md says how to build and run it. */
public class Orders {
    private static final String QUEUE = "orders";
    private static final int JOBS_AT_ONCE = 4;

    /** The work. It may run twice for a job, but only one invoice is stored. */
    static List<Draft> invoiceFor(Job job) throws InterruptedException, Worker.Hopeless {
        if (!(job.getPayload() instanceof Map<?, ?> order && order.get("number") instanceof Number number)) {
            throw new Worker.Hopeless("the payload is no order");
        }
        if (order.get("seconds") instanceof Number seconds) { // stands for real work
            Thread.sleep((long) (seconds.doubleValue() * 1000));
        }
        return List.of(new Draft().recipient("invoices").payload(Map.of("order", number.longValue())));
    }

    static void sendOrders(Cluster cluster, long count) throws ApiException, InterruptedException {
        for (long number = 0; number < count; number++) {
            // The id is made once, outside the retries. So a repeat after a lost answer stores nothing.
            Draft draft = new Draft().recipient(QUEUE).msgId(UUID.randomUUID().toString()).payload(Map.of("number", number));
            cluster.ask(node -> new SendApi(node).postSend(draft, "quorum", null), () -> false);
        }
    }

    static void run(List<String> words) throws ApiException, InterruptedException {
        Cluster cluster = new Cluster(System.getenv("DSMSG_NODES"), System.getenv("DSMSG_TOKEN"));
        if (words.equals(List.of("work"))) {
            Worker worker = new Worker(cluster, QUEUE, Orders::invoiceFor, JOBS_AT_ONCE);
            Runtime.getRuntime().addShutdownHook(new Thread(worker::stop));
            worker.run();
        } else if (words.size() == 2 && words.getFirst().equals("send") && words.get(1).matches("\\d{1,18}")) {
            sendOrders(cluster, Long.parseLong(words.get(1)));
        } else {
            throw new IllegalArgumentException("usage: Orders work | Orders send COUNT");
        }
    }

    public static void main(String[] words) throws InterruptedException {
        try {
            run(List.of(words));
        } catch (ApiException failure) {
            System.err.println(Cluster.explain(failure));
            System.exit(1);
        } catch (IllegalArgumentException failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
        }
    }
}
