// SPDX-License-Identifier: MIT
//
// Timers that respect abort signals, and the moment at which a batch is sent.
const timerMsMax = 2 ** 31 - 1; // a timer fires at once if its delay is longer
const [clearTimeout, performance, setTimeout] = ["clearTimeout", "performance", "setTimeout"].map(realGlobal);

/**
 * The tests of an application may fake the timers, before or after they load the client. Jest, Vitest and Sinon keep
 * the real ones in the clock of the fakes, and may fake node:timers, too. Jest's legacy fakes are plain mock functions.
 * @param {string} name
 */
function realGlobal(name) {
    const found = globalThis[name];
    const real = found?._isMockFunction ? globalThis.process?.getBuiltinModule?.("node:timers")[name] : undefined;
    return found?.clock?.[`_${name}`] ?? real ?? found;
}

/** In milliseconds. */
export function now() {
    return performance.now();
}

export function stopTimer(timer) {
    clearTimeout(timer);
}

/** How long a client that stops still waits for an answer. An election takes less. */
export const graceMs = 4000;

/** @param {() => void} action @param {number} ms may be Infinity */
export function startTimer(action, ms) {
    return setTimeout(action, Math.min(Math.max(ms, 0), timerMsMax));
}

/** Calls `action` when a signal aborts or has aborted, until the returned function is called.
 * @param {(AbortSignal | undefined)[]} signals @param {() => void} action */
export function onAbort(signals, action) {
    if (signals.some((signal) => signal?.aborted)) action();
    const known = signals.flatMap((signal) => (signal ? [actionsOf(signal)] : []));
    for (const actions of known) actions.add(action);
    return () => known.forEach((actions) => actions.delete(action));
}

const actionsBySignal = new WeakMap();

/** A signal gets one listener for all actions, because Node warns of more than ten. */
function actionsOf(signal) {
    if (!actionsBySignal.has(signal)) {
        const actions = new Set();
        actionsBySignal.set(signal, actions);
        signal.addEventListener("abort", () => actions.forEach((action) => action()));
    }
    return actionsBySignal.get(signal);
}

/** Ends early if a signal aborts. @param {number} ms @param {(AbortSignal | undefined)[]} signals */
export async function pause(ms, ...signals) {
    let timer, forget;
    await new Promise((resolve) => {
        timer = startTimer(() => resolve(undefined), ms);
        forget = onAbort(signals, () => resolve(undefined));
    });
    clearTimeout(timer);
    forget?.();
}

/** Runs `action` with a signal that aborts when the grace period after `stop` is over.
 * @template T @param {AbortSignal} stop @param {(cancel: AbortSignal) => Promise<T>} action */
export async function withGrace(stop, action, ms = graceMs) {
    const cancel = new AbortController();
    let timer;
    const forget = onAbort([stop], () => (timer = startTimer(() => cancel.abort(), ms)));
    try {
        return await action(cancel.signal);
    } finally {
        clearTimeout(timer);
        forget();
    }
}

// Browsers have no setImmediate(), and delay the timers of a hidden page by a second.
const defer = realGlobal("setImmediate") ?? ((action) => action());

/** Resolves when the code that is ready to run has run, so that all it adds to a batch shares one request. */
export function endOfTurn() {
    return new Promise((resolve) => defer(resolve));
}
