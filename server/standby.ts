import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import { newRequestId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { version } from "#core/kernel/release.ts";
import type { ActiveInstanceStatus } from "#core/runtime/index.ts";
import {
  createPeer,
  type ForwardOutcome,
  forwardRequest,
  notActiveStatus,
  type PeerInstance,
  probePeerFault,
} from "./forward-request.ts";
import { buildForwardedHeader, forwardedHeader, type InstanceSigner } from "./forwarded.ts";
import { answerIfHealthRequest } from "./health.ts";
import { sendProblem } from "./problem.ts";
import { resolveClientAddress } from "./request-context.ts";
import { createTrustedHopCounter, type ProxySettings } from "./trusted-proxies.ts";

/** How long a browser that opens a page waits for the next active instance. */
const patienceMs = 20_000;
const retryMs = 250;
const retryAfterS = 5;

const isPage = ({ method, headers }: IncomingMessage): boolean =>
  method === "GET" && headers.accept?.includes("text/html") === true;
const isReadRequest = ({ method }: IncomingMessage): boolean => method === "GET" || method === "HEAD";

const createUnavailableError = (userMessage: string) =>
  new AppError("stopping", userMessage, { retryable: true, retryAfterS });
const createInterruptedError = () =>
  new AppError(
    "outcome_unknown",
    "The active Snapkeep instance stopped before it responded. Check whether the change was made.",
  );

function sendWaitingPage(res: ServerResponse, reason: string): void {
  res.writeHead(503, {
    "Content-Type": "text/plain; charset=utf-8",
    "Cache-Control": "no-store",
    "Retry-After": retryAfterS,
    Refresh: retryAfterS,
  });
  res.end(`Snapkeep is unavailable.\n\n${reason}\n\nThis page reloads automatically.\n`);
}

type StandbyOptions = ProxySettings & {
  /** Null until the first instance has created the key. */
  signature: () => InstanceSigner | null;
  log: Logger;
};

/** Answers requests while this instance waits, by passing them on to the active one, and while it has no database. */
export function createStandby({ signature: getSigner, log, ...proxies }: StandbyOptions) {
  const countProxyHops = createTrustedHopCounter(proxies);
  let activeStatus: ActiveInstanceStatus = { active: null, fault: null };
  let peer: PeerInstance | null = null;
  let activeHere: { listener: RequestListener; fault: () => string | null } | null = null;
  const getWorkingListener = () => (activeHere?.fault() === null ? activeHere.listener : null);
  const getDatabaseFault = () => activeHere?.fault() ?? activeStatus.fault;

  function getOrCreateActivePeer(): PeerInstance | null {
    const sign = getSigner();
    if (activeStatus.active !== null && sign !== null) peer ??= createPeer(activeStatus.active, sign);
    return peer;
  }

  let peerWarnedAsUnreachable: PeerInstance | null = null;
  function warnUnreachableOnce(unreachable: PeerInstance, reason?: string): void {
    if (peerWarnedAsUnreachable === unreachable) return;
    peerWarnedAsUnreachable = unreachable;
    log.warn(
      { address: unreachable.address.origin, reason },
      "can't reach the active instance; if it is running, check its SNAPKEEP_INSTANCE_URL. With a proxy or a service mesh between instances, set SNAPKEEP_INSTANCE_ENCRYPTION=false",
    );
  }

  async function tryForward(req: IncomingMessage, res: ServerResponse): Promise<ForwardOutcome> {
    const sign = getSigner();
    const target = getOrCreateActivePeer();
    if (target === null || sign === null) return "not-active";
    const forwarded = buildForwardedHeader(sign, req, resolveClientAddress(req, countProxyHops(req)));
    const outcome = await forwardRequest(target, req, res, forwarded);
    if (outcome === "not-active") warnUnreachableOnce(target);
    // The active instance may have closed an idle connection in the moment in which this request used it.
    const isWorthRetrying = outcome === "broken" && isReadRequest(req) && target === peer;
    return isWorthRetrying ? forwardRequest(target, req, res, forwarded) : outcome;
  }

  async function forwardToActive(req: IncomingMessage, res: ServerResponse): Promise<void> {
    const giveUpMs = performance.now() + (isPage(req) ? patienceMs : 0);
    for (;;) {
      const outcome = await tryForward(req, res);
      if (outcome === "answered" || res.destroyed) return;
      if (outcome === "broken" && !isReadRequest(req)) throw createInterruptedError();
      if (performance.now() >= giveUpMs) throw createUnavailableError(describeUnavailability());
      await sleep(retryMs);
      const listener = getWorkingListener();
      if (listener !== null) return void listener(req, res);
    }
  }

  function describeUnavailability(): string {
    const fault = getDatabaseFault();
    if (fault !== null) return fault;
    return activeStatus.active === null
      ? "No Snapkeep instance is active at the moment. One is starting."
      : "The active Snapkeep instance can't be reached. If it has failed, another one takes over within seconds.";
  }

  async function listReadinessFaults(): Promise<string[]> {
    const fault = getDatabaseFault();
    if (fault !== null) return [fault];
    const target = getOrCreateActivePeer();
    if (target === null) return ["No instance is active."];
    const reason = await probePeerFault(target);
    if (reason === null) return [];
    warnUnreachableOnce(target, reason);
    return ["The active instance can't be reached."];
  }
  const health = {
    version,
    readiness: { alive: async () => [], ready: listReadinessFaults, serving: listReadinessFaults },
  };

  return {
    /** Updates which instance is active. */
    updateActiveInstance(next: ActiveInstanceStatus): void {
      if (next.active !== activeStatus.active) {
        // Open requests to a host that disappeared would never end.
        peer?.agent.destroy();
        peer = null;
        log.info({ active: next.active }, next.active === null ? "no instance is active" : "standing by");
      }
      activeStatus = next;
    },
    /** This instance is active now, and answers with this listener unless it has a fault. */
    serveWith(listener: RequestListener, fault: () => string | null): void {
      activeHere = { listener, fault };
    },
    listener(req: IncomingMessage, res: ServerResponse): void {
      const listener = getWorkingListener();
      if (listener !== null) return void listener(req, res);
      if (req.headers[forwardedHeader] !== undefined) {
        res.writeHead(notActiveStatus, { Connection: "close" }).end();
        return;
      }
      if (answerIfHealthRequest(health, req, res, "standing by")) return;
      forwardToActive(req, res).catch((error: unknown) => {
        if (isPage(req) && !res.headersSent) sendWaitingPage(res, toAppError(error).userMessage);
        else sendProblem(res, error, newRequestId());
      });
    },
  };
}

export type Standby = ReturnType<typeof createStandby>;
