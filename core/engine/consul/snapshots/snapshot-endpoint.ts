import { setTimeout as sleep } from "node:timers/promises";
import type { AppError } from "#core/kernel/errors.ts";
import { explainRefusal } from "../acl/acl-replication.ts";
import type { ConsulRestoreRequest, ConsulSnapshotResponse, SnapshotRequest } from "../client-types.ts";
import type { AddressQuery } from "../cluster/server-status.ts";
import type { ConsulAddress } from "../connection/address.ts";
import { type createSender, type RawConsulResponse, toConsulRequestError } from "../connection/sender.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";
import type { ConsulTextResponse } from "../errors/gateway-responses.ts";
import { type HeaderPair, parseStalenessHeaders, toHeaderPairs } from "../responses/headers.ts";
import { bodyBufferBytes, createRefusalReader } from "../responses/response-bodies.ts";
import {
  type createAddressOrder,
  createNoAddressError,
  pickMoreUsefulError,
} from "../retries/address-order.ts";
import { RateLimitError, waitOutRateLimit } from "../retries/rate-limit.ts";
import { isNeverSent, isRefusedBeforeWork } from "../retries/work-not-started.ts";
import { explainRestart, isServerSpecificFailure, orderForStaleSnapshot } from "./snapshot-sources.ts";

type SnapshotOrRefusal =
  { snapshot: ConsulSnapshotResponse; refusal?: never } | { snapshot?: never; refusal: ConsulTextResponse };

const buildSnapshotPath = (request: SnapshotRequest): string =>
  `/v1/snapshot?dc=${encodeURIComponent(request.datacenter)}${request.stale ? "&stale=" : ""}`;

/** The two requests to `/v1/snapshot`. One takes a snapshot, and the other restores one. */
export function createSnapshotEndpoint(deps: {
  sender: ReturnType<typeof createSender>;
  addressOrder: ReturnType<typeof createAddressOrder>;
  /** Whether an address responds within a few seconds. */
  isResponding: (address: ConsulAddress) => Promise<boolean>;
  createAddressQuery: (address: ConsulAddress, token: string | undefined) => AddressQuery;
}) {
  const { sender, addressOrder, isResponding, createAddressQuery } = deps;
  const { readRefusal } = createRefusalReader(sender);
  const readSnapshotRefusal = async (
    response: RawConsulResponse,
    token: string | undefined,
  ): Promise<ConsulTextResponse> => ({
    ...(await readRefusal(response, token)),
    isSnapshot: true,
  });

  async function resolveSnapshotAddresses({
    address,
    stale,
    datacenter,
    token,
  }: SnapshotRequest): Promise<ConsulAddress[]> {
    const inUse = stale ? addressOrder.listInUse() : addressOrder.listInOrder(datacenter);
    const candidateAddresses = address === undefined ? inUse : addressOrder.selectAddress(address);
    const resolved = (await Promise.all(candidateAddresses.map(sender.resolve))).flat();
    if (!stale) return resolved;
    const ordered = await orderForStaleSnapshot(
      resolved,
      (candidate) => createAddressQuery(candidate, token),
      datacenter,
    );
    // If this snapshot never starts, `explainSnapshotNotStarted` asks the datacenter's first address why.
    if (address === undefined && ordered[0] !== undefined)
      addressOrder.recordResponder(datacenter, ordered[0].text);
    return ordered;
  }

  async function toSnapshotFailure(
    refusal: ConsulTextResponse,
    address: ConsulAddress,
    request: SnapshotRequest,
  ) {
    const ask = createAddressQuery(address, request.token);
    const failure = await explainRefusal(refusal, ask, buildSnapshotPath(request));
    const mayTryNext = isRefusedBeforeWork(refusal) || isServerSpecificFailure(failure, request.stale);
    if (!mayTryNext || !request.stale || failure instanceof RateLimitError) return { failure, mayTryNext };
    return {
      failure: await explainRestart(failure, ask, request.datacenter),
      mayTryNext,
    };
  }

  async function requestSnapshotWithFailover(request: SnapshotRequest): Promise<ConsulSnapshotResponse> {
    const path = buildSnapshotPath(request);
    const requestOnce = async (address: ConsulAddress): Promise<SnapshotOrRefusal> => {
      const startedAt = performance.now();
      const response = await sender.get(address, path, {
        token: request.token,
        headersTimeout: request.firstByteTimeoutMs,
        bodyTimeout: request.idleTimeoutMs,
        highWaterMark: bodyBufferBytes,
        signal: request.signal,
      });
      if (response.statusCode !== 200) return { refusal: await readSnapshotRefusal(response, request.token) };
      const redactHeaderValue = (text: string) => sender.redactCredentials(text, request.token);
      return { snapshot: toSnapshot(response, address, path, { startedAt, redactHeaderValue }) };
    };
    let lastFailure: AppError | null = null;
    for (const address of await resolveSnapshotAddresses(request)) {
      // A snapshot can take Consul half an hour. An address that doesn't respond must not block for that long.
      if (lastFailure !== null && !(await isResponding(address))) continue;
      try {
        const { snapshot, refusal } = await retryIfInterrupted(() => requestOnce(address), request.signal);
        if (snapshot !== undefined) {
          if (request.address === undefined) addressOrder.recordResponder(request.datacenter, address.text);
          return snapshot;
        }
        const { failure, mayTryNext } = await toSnapshotFailure(refusal, address, request);
        lastFailure = pickMoreUsefulError(lastFailure, failure);
        if (!mayTryNext) break;
      } catch (error) {
        const failure = toConsulRequestError(error, request.signal, address.text);
        // Consul may have started this snapshot. An earlier address's RateLimitError would make the caller request it again.
        if (lastFailure instanceof RateLimitError && !isNeverSent(error)) throw failure;
        lastFailure = pickMoreUsefulError(lastFailure, failure);
        if (!isNeverSent(error)) break;
      }
    }
    const failure = lastFailure ?? createNoAddressError();
    throw request.address === undefined ? addressOrder.explainFailure(failure) : failure;
  }

  return {
    /**
     * `GET /v1/snapshot?dc=`. Resolves with an unread body after Consul responded with 200.
     * @throws AppError in Consul's words for all other responses.
     */
    getSnapshot: (request: SnapshotRequest) =>
      waitOutRateLimit(() => requestSnapshotWithFailover(request), request),

    /**
     * Sends a whole archive to one address with `PUT /v1/snapshot?dc=`. Resolves with every response of Consul. If
     * there was none, rejects with the original error: its meaning depends on how much of the body was sent, which only
     * the caller knows.
     */
    putSnapshot: async (request: ConsulRestoreRequest, addressText: string): Promise<ConsulTextResponse> => {
      const [address] = addressOrder.selectAddress(addressText);
      if (address === undefined) throw createNoAddressError();
      const path = `/v1/snapshot?dc=${encodeURIComponent(request.datacenter)}`;
      const response = await sender.send(address, path, {
        method: "PUT",
        token: request.token,
        headers: {
          "content-type": "application/octet-stream",
          "content-length": String(request.bytes),
        },
        body: request.body,
        // Consul responds only after raft has applied everything, without a time limit. But a server that never
        // responds must not block other operations.
        headersTimeout: request.answerTimeoutMs,
        bodyTimeout: request.idleTimeoutMs,
        signal: request.signal,
      });
      return readSnapshotRefusal(response, request.token);
    },
  };
}

function toSnapshot(
  response: RawConsulResponse,
  address: ConsulAddress,
  path: string,
  { startedAt, redactHeaderValue }: { startedAt: number; redactHeaderValue: (text: string) => string },
): ConsulSnapshotResponse {
  // A gateway's cookie gives access to its session, and all users who see the snapshot see its headers.
  const headers = toHeaderPairs(response).map(([name, value]): HeaderPair => {
    return [name, name.toLowerCase() === "set-cookie" ? "[redacted]" : redactHeaderValue(value)];
  });
  return {
    requestLine: `GET ${address.base}${path}`,
    address: address.text,
    status: response.statusCode,
    headers,
    ...parseStalenessHeaders(headers),
    firstByteMs: Math.round(performance.now() - startedAt),
    body: response.body,
  };
}

/**
 * A server writes each requested snapshot among its own, of which it keeps two (one with -dev), and opens it
 * afterwards. With several requests at once, the first snapshot may already be deleted (hashicorp/consul#12078).
 */
const triesMax = 4;
const longestPauseMs = 600;

/** Retries while parallel snapshots or a reset between agents get in the way. Returns the last response in any case. */
async function retryIfInterrupted<Outcome extends { refusal?: ConsulTextResponse }>(
  ask: () => Promise<Outcome>,
  signal: AbortSignal,
): Promise<Outcome> {
  for (let tries = 1; ; tries += 1) {
    const outcome = await ask();
    const text = outcome.refusal?.text;
    const isInterrupted =
      hasConsulErrorText("snapshotOvertaken", text) || hasConsulErrorText("snapshotReset", text);
    if (tries === triesMax || !isInterrupted) return outcome;
    // A random pause, so that the same requests don't collide again.
    await sleep(Math.random() * longestPauseMs, undefined, { signal });
  }
}
