// SPDX-License-Identifier: MIT
//
// Carries a trace of OpenTelemetry in the headers of messages. Its API keeps what a program has registered in a global
// object, so that all copies of the API share it. This file reads that object, and needs no package.
import { Postpone } from "./errors.js";

const registry = Symbol.for("opentelemetry.js.api.1");
const spanKey = Symbol.for("OpenTelemetry Context Key SPAN");
const consumerKind = 4;
const errorStatus = 2;
const headersMax = 256;
const traceCharactersMax = 8192; // more baggage than this stays behind; it must not get a message refused

const setter = {
    set(carrier, name, text) {
        if (text.length > 0 && text.length <= traceCharactersMax) carrier[name] = text;
    },
};
const getter = { keys: Object.keys, get: (carrier, name) => carrier[name] };

/** Undefined if the program does not trace this client. */
function api() {
    const { trace, context, propagation } = globalThis[registry] ?? {};
    if (!trace || !context || !propagation) return undefined;
    const disabled = globalThis.process?.env?.OTEL_NODE_DISABLED_INSTRUMENTATIONS ?? "";
    return disabled.split(",").some((name) => name.trim() === "dsmsg") ? undefined : { trace, context, propagation };
}

/** The headers that continue the span of a context, by default the active one. Undefined if it has none. */
export function traceHeaders(given = api()?.context.active()) {
    if (!given?.getValue(spanKey)) return undefined;
    const headers = {};
    api()?.propagation.inject(given, headers, setter);
    return Object.keys(headers).length > 0 ? headers : undefined;
}

/** Adds a trace to headers from plainHeaders(). Those that have a trace already keep it. */
export function withTrace(headers, trace) {
    if (!trace) return headers;
    const isList = Array.isArray(headers);
    const pairs = isList ? headers : Object.entries(headers ?? {});
    const count = pairs.reduce((sum, pair) => sum + [pair?.[1]].flat().length, Object.keys(trace).length);
    if (count > headersMax || pairs.some((pair) => Object.hasOwn(trace, String(pair?.[0]).toLowerCase()))) return headers;
    return isList ? [...headers, ...Object.entries(trace)] : { ...headers, ...trace };
}

/**
 * Gives each call of a worker's `handle` a span. A job continues its sender's trace. A batch only links to the traces
 * of its jobs, and their follow-up messages continue those.
 */
export function traced(queue, isBatch, handle) {
    return async (messages, jobs) => {
        const telemetry = api();
        if (!telemetry) return handle(messages, jobs);
        const root = telemetry.context.active().deleteValue(spanKey);
        const contexts = messages.map(({ headers = {} }) => {
            const carrier = Object.fromEntries(Object.entries(headers).map(([name, text]) => [name.toLowerCase(), text]));
            return telemetry.propagation.extract(root, carrier, getter);
        });
        const [{ msg_id, attempt, job }] = messages;
        const attributes = {
            "messaging.system": "dsmsg",
            "messaging.operation.name": "process",
            "messaging.operation.type": "process",
            "messaging.destination.name": queue,
            ...(isBatch ? { "messaging.batch.message_count": messages.length }
                : { "messaging.message.id": msg_id, "dsmsg.job.attempt": attempt, "dsmsg.job.name": job?.name }),
        };
        const senders = isBatch ? contexts.map((context) => context.getValue(spanKey)).filter(Boolean) : [];
        if (isBatch) contexts.forEach((context, index) => (jobs[index].trace = traceHeaders(context)));
        const options = { kind: consumerKind, attributes, links: senders.map((span) => ({ context: span.spanContext() })) };
        const tracer = telemetry.trace.getTracer("dsmsg");
        return tracer.startActiveSpan(`process ${queue}`, options, isBatch ? root : contexts[0], (span) => (
            inSpan(span, handle(messages, jobs))
        ));
    };
}

async function inSpan(span, handling) {
    const fail = (reason) => span.setStatus({ code: errorStatus, message: reason.split("\n")[0] });
    try {
        const settlements = await handling;
        const failure = settlements.find((settlement) => !["done", "return"].includes(settlement.do));
        if (failure) fail(failure.reason ?? "");
        return settlements;
    } catch (error) {
        if (!(error instanceof Postpone)) fail(error instanceof Error ? `${error.name}: ${error.message}` : "");
        throw error;
    } finally {
        span.end();
    }
}
