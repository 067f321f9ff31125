import type { IncomingMessage, ServerResponse } from "node:http";
import { isDeepStrictEqual } from "node:util";
import { toAppError } from "#core/kernel/errors.ts";
import type { RequestContext, TicketOwner } from "#core/kernel/operations/operation.ts";
import { hasOnlyFolders } from "#core/kernel/operations/permission.ts";
import { filterVisibleTopics, type Runtime } from "#core/runtime/index.ts";
import { toWebHeaders } from "./request-context.ts";
import { onResponseClosed } from "./when-closed.ts";

export const changesPath = "/stream/changes";

/** Proxies close a connection after a minute of silence. The browser expects a message at least this often. */
const beatMs = 20_000;
/** Combines many changes at once into a single message. */
const gatherMs = 50;
const pauseMs = 1_000;

/**
 * Each sign-in makes every stream check its session again. They do so one after the other, so that page requests don't
 * have to wait.
 */
let lastSessionCheck: Promise<void> = Promise.resolve();

/**
 * Sends server-sent events with the changed topics that the caller can see, and regular beats that show that the stream works. Only for signed-in
 * users: the session is checked again with every beat and after every change of accounts or sessions. The first event
 * contains the changes `within` the milliseconds since the page started to load. `roles` says that the caller's own have changed.
 */
export function streamChangeEvents(
  runtime: Runtime,
  firstCaller: TicketOwner,
  req: IncomingMessage,
  res: ServerResponse,
  context: RequestContext,
): void {
  const changedTopics = new Set<string>();
  let timer: NodeJS.Timeout | null = null;
  let sentMs = Number.NEGATIVE_INFINITY;
  let isCheckQueued = false;
  let currentCaller = firstCaller;

  function flushChangedTopics(): void {
    timer = null;
    sentMs = performance.now();
    res.write(`data: ${[...changedTopics].join(" ")}\n\n`);
    changedTopics.clear();
  }

  function queueSessionCheck(): void {
    if (isCheckQueued) return;
    isCheckQueued = true;
    lastSessionCheck = lastSessionCheck.then(endStreamIfSignedOut);
  }

  async function endStreamIfSignedOut(): Promise<void> {
    // Changes from here on need another check.
    isCheckQueued = false;
    if (res.destroyed) return;
    const caller = await runtime
      .identifyCaller(toWebHeaders(req), context.address, context.requestId)
      .catch((error: unknown) => {
        if (toAppError(error).code !== "unauthenticated")
          runtime.log.warn(
            { err: error, requestId: context.requestId },
            "session of an event stream could not be checked",
          );
        return null;
      });
    if (caller === null) return void res.end();
    if (!isDeepStrictEqual(caller.grants, currentCaller.grants)) res.write("data: roles\n\n");
    currentCaller = caller;
    if (hasOnlyFolders(caller)) res.end();
  }

  res.writeHead(200, {
    "Content-Type": "text/event-stream",
    "Cache-Control": "no-store",
    // nginx would otherwise buffer the events up to 4 kB.
    "X-Accel-Buffering": "no",
  });
  const withinMs = Number(new URL(req.url ?? "", "http://any").searchParams.get("within") ?? 0);
  const recentTopics = filterVisibleTopics(runtime.events.listRecentTopics(withinMs), currentCaller);
  res.write(`data: ${["beat", ...recentTopics].join(" ")}\n\n`);
  const unsubscribe = runtime.events.follow({
    onChange(topics) {
      for (const topic of filterVisibleTopics(topics, currentCaller)) changedTopics.add(topic);
      if (topics.includes("account")) queueSessionCheck();
      if (changedTopics.size === 0) return;
      timer ??= setTimeout(flushChangedTopics, Math.max(gatherMs, sentMs + pauseMs - performance.now()));
    },
    end: () => res.end(),
  });
  const beat = setInterval(() => {
    // After two unread beats, the client is gone.
    if (res.writableNeedDrain) res.destroy();
    else res.write("data: beat\n\n");
    queueSessionCheck();
  }, beatMs);
  onResponseClosed(res, () => {
    unsubscribe();
    clearInterval(beat);
    if (timer !== null) clearTimeout(timer);
  });
}
