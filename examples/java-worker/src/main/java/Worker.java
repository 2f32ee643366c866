// SPDX-License-Identifier: MIT

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.ConsumeApi;
import org.openapitools.client.model.Draft;
import org.openapitools.client.model.Job;
import org.openapitools.client.model.Settle;
import org.openapitools.client.model.SettledJob;
import org.openapitools.client.model.Take;
import org.openapitools.client.model.Verdict;
import org.openapitools.client.model.Verdict.DoEnum;

/** The life of a job: take it, extend its lease while the handler runs, and settle it. */
final class Worker {
    /** A stop waits for the take in flight, because its answer may have a job. */
    private static final double TAKE_WAIT_SECONDS = 2;
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(1);
    private static final String NAME = ManagementFactory.getRuntimeMXBean().getName();

    interface Handler {
        /** Returns the messages that are stored together with the end of the job. Is interrupted when the lease is lost. */
        List<Draft> handle(Job job) throws Exception;
    }

    /** Makes a job dead at once. After any other exception of the handler, the job is tried again later. */
    static final class Hopeless extends Exception {
        private static final long serialVersionUID = 1;

        Hopeless(String reason) {
            super(reason);
        }
    }

    private final Cluster cluster;
    private final String queue;
    private final Handler handler;
    private final int jobsAtOnce;
    private final ExecutorService takers = Executors.newVirtualThreadPerTaskExecutor();
    private final ExecutorService handlers;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean stopping;

    Worker(Cluster cluster, String queue, Handler handler, int jobsAtOnce) {
        this.cluster = cluster;
        this.queue = queue;
        this.handler = handler;
        this.jobsAtOnce = jobsAtOnce;
        handlers = Executors.newFixedThreadPool(jobsAtOnce);
    }

    /** Works until stop() is called or the cluster refuses a take, and then lets the running jobs finish. */
    void run() throws ApiException, InterruptedException {
        try {
            for (Future<Void> taker : takers.invokeAll(Collections.<Callable<Void>>nCopies(jobsAtOnce, this::takeJobs))) {
                taker.get();
            }
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof ApiException refusal) {
                throw refusal;
            }
            throw new IllegalStateException(failure.getCause());
        } finally {
            takers.shutdown();
            handlers.shutdown();
            ended.complete(null);
        }
    }

    /** Returns when run() has ended. */
    void stop() {
        stopping = true;
        ended.join();
    }

    private Void takeJobs() throws ApiException, InterruptedException {
        try {
            while (!stopping) {
                // A repeat with the same take_id gets the same lease, so a lost answer costs the job no attempt.
                Take take = new Take().takeId(UUID.randomUUID().toString()).wait(TAKE_WAIT_SECONDS).worker(NAME);
                for (Job job : cluster.ask(node -> new ConsumeApi(node).postQueueNameTake(queue, null, take), () -> stopping).getMessages()) {
                    if (stopping) {
                        finish(job, new Verdict()._do(DoEnum.RETURN), List.of());
                    } else {
                        workOn(job);
                    }
                }
            }
        } catch (ApiException failure) {
            if (Cluster.isRefusal(failure)) {
                throw failure;
            }
        } finally {
            stopping = true;
        }
        return null;
    }

    /** Extends the lease after each third of it, until the handler has ended. */
    private void workOn(Job job) throws InterruptedException {
        Future<List<Draft>> work = handlers.submit(() -> handler.handle(job));
        for (Double left = job.getExpiresIn(); left != null; ) {
            try {
                finish(job, new Verdict()._do(DoEnum.DONE), work.get(Math.max((long) (left / 3 * 1000), 20), TimeUnit.MILLISECONDS));
                return;
            } catch (ExecutionException failure) {
                StringWriter trace = new StringWriter();
                failure.getCause().printStackTrace(new PrintWriter(trace));
                DoEnum action = failure.getCause() instanceof Hopeless ? DoEnum.DEAD : DoEnum.RETRY;
                finish(job, new Verdict()._do(action).reason(trace.toString()), List.of());
                return;
            } catch (TimeoutException stillRunning) {
                left = extend(job, work);
            }
        }
        work.cancel(true);
        finish(job, new Verdict()._do(DoEnum.RETRY).reason("the lease was lost"), List.of()); // ends a cancelled job
    }

    /** The seconds that are left of the lease. Null: the job is cancelled, or another worker's. */
    private Double extend(Job job, Future<?> work) throws InterruptedException {
        try {
            return settle(new Verdict().lease(job.getLease())._do(DoEnum.EXTEND), List.of(), work::isDone).getExpiresIn();
        } catch (ApiException _) {
            return work.isDone() ? Double.valueOf(0) : null;
        }
    }

    /** Reports the end of an attempt. If that fails, the job comes back when its lease ends. */
    private void finish(Job job, Verdict verdict, List<Draft> drafts) throws InterruptedException {
        for (Draft draft : drafts) {
            if (draft.getMsgId() == null) { // made once, so that a repeated settle finds its messages
                draft.setMsgId(UUID.randomUUID().toString());
            }
        }
        long deadline = System.nanoTime() + SETTLE_TIMEOUT.toNanos();
        String trouble;
        try {
            trouble = settle(verdict.lease(job.getLease()), drafts, () -> System.nanoTime() - deadline > 0).getReason();
        } catch (ApiException failure) {
            trouble = Cluster.explain(failure);
            if (Cluster.isRefusal(failure) && failure.getCode() != 409 && !drafts.isEmpty()) {
                finish(job, new Verdict()._do(DoEnum.RETRY).reason(trouble), List.of()); // so that the job shows why
            }
        }
        if (trouble != null) {
            System.err.println("the result of job " + job.getSeq() + " does not count: " + trouble);
        }
    }

    private SettledJob settle(Verdict verdict, List<Draft> drafts, BooleanSupplier givesUp) throws ApiException, InterruptedException {
        Settle body = new Settle().addResultsItem(verdict).send(drafts);
        return cluster.ask(node -> new ConsumeApi(node).postQueueNameSettle(queue, body, null), givesUp).getResults().getFirst();
    }
}
