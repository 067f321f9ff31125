import { AppError, nullIfExpected } from "#core/kernel/errors.ts";
import { isNeverConnected } from "#core/kernel/network/network-faults.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { explainRefusal } from "./acl/acl-replication.ts";
import type { ConsulChangeRequest, ConsulJsonResponse, ItemsOptions, QueryOptions } from "./client-types.ts";
import {
  type AddressQuery,
  readRaftStatus,
  restartedText,
  statusTimeoutMs,
} from "./cluster/server-status.ts";
import type { ConsulAddress } from "./connection/address.ts";
import type { ConsulConnection } from "./connection/connection.ts";
import { createSender, type RawConsulResponse, toConsulRequestError } from "./connection/sender.ts";
import { toConsulResponseError } from "./errors/errors.ts";
import type { ConsulTextResponse } from "./errors/gateway-responses.ts";
import { findHeaderValue, parseStalenessHeaders, toHeaderPairs } from "./responses/headers.ts";
import { extractHtmlTitle } from "./responses/html-title.ts";
import { findIncompleteListError } from "./responses/incomplete-list.ts";
import { splitJsonItems } from "./responses/json-items.ts";
import {
  acceptGzip,
  bodyBufferBytes,
  createRefusalReader,
  openDecompressedBody,
  readChangeBody,
  readJsonBody,
} from "./responses/response-bodies.ts";
import {
  createAddressOrder,
  createNoAddressError,
  isConnectionFailure,
  parseDatacenterParameter,
  readFromFirstGoodAddress,
} from "./retries/address-order.ts";
import { isLostStream, repeatAfterLostStream } from "./retries/lost-stream.ts";
import { type RateLimitPatience, waitOutRateLimit } from "./retries/rate-limit.ts";
import { isReadOnlyRequest } from "./retries/read-only-requests.ts";
import { createSnapshotEndpoint } from "./snapshots/snapshot-endpoint.ts";

/** Answers of a fixed size and single items of a list are far below this. */
const jsonBytesMax = 16 * 1024 * 1024;
const queryTimeoutMs = 10_000;
/** For a whole list, as long as it keeps arriving. */
const listTimeoutMs = 120_000;
/** A transaction only returns after raft has committed it, which is slow on a busy leader. */
const changeTimeoutMs = 30_000;

export type ConsulClient = ReturnType<typeof createConsulClient>;

/**
 * Sends requests to one cluster's HTTP API. Addresses are tried in order, except that the one that last responded for the
 * request's datacenter comes first. If an address has no leader, asks to slow down or is unreachable, a read tries the
 * next one. A snapshot does so only if no server can have started it, and a change is never sent twice. Errors are
 * AppErrors with Consul's words (`consul_*` codes). If no address helps against a rate limit, reads and snapshots wait
 * briefly and try again.
 * @param source the connection, or a function that returns the current one.
 * @param targets the allowed addresses.
 */
export function createConsulClient(
  source: ConsulConnection | (() => ConsulConnection),
  targets: TargetPolicy,
) {
  const sender = createSender(typeof source === "function" ? source : () => source, targets);
  const addressOrder = createAddressOrder(sender.addresses);
  const { toRefusal, readRefusal } = createRefusalReader(sender);

  const createAddressQuery =
    (address: ConsulAddress, token?: string): AddressQuery =>
    (path) =>
      queryFrom(address, path, { token, timeoutMs: statusTimeoutMs });
  const queryLeader = (address: ConsulAddress) => createAddressQuery(address)("/v1/status/leader");
  const knowsLeader = (address: ConsulAddress): Promise<boolean> =>
    queryLeader(address).then(
      ({ json }) => json !== "",
      () => false,
    );
  const isResponding = (address: ConsulAddress): Promise<boolean> =>
    queryLeader(address).then(
      () => true,
      (error: AppError) => !isConnectionFailure(error),
    );

  function readWithFailoverAndRetry<T>(
    addresses: ConsulAddress[],
    waiting: RateLimitPatience & { signal?: AbortSignal },
    ask: (address: ConsulAddress) => Promise<T>,
    isPoor: (response: T) => boolean = () => false,
  ): Promise<T> {
    const askAgainIfStreamLost = (address: ConsulAddress): Promise<T> =>
      repeatAfterLostStream(() => ask(address));
    return waitOutRateLimit(
      () => readFromFirstGoodAddress(addresses, { ask: askAgainIfStreamLost, isPoor, knowsLeader }),
      waiting,
    );
  }

  function throwWithSetAsideNote(failure: unknown): never {
    throw addressOrder.explainFailure(failure);
  }

  async function query(path: string, options: QueryOptions): Promise<ConsulJsonResponse> {
    const { address, isPoor, datacenter = parseDatacenterParameter(path) } = options;
    if (address !== undefined)
      return readWithFailoverAndRetry(addressOrder.selectAddress(address), options, (only) =>
        queryFrom(only, path, options),
      );
    const response = await readWithFailoverAndRetry(
      addressOrder.listInOrder(datacenter),
      options,
      (nextAddress) => queryFrom(nextAddress, path, options),
      ({ json }) => isPoor?.(json) ?? false,
    ).catch(throwWithSetAsideNote);
    addressOrder.recordResponder(datacenter, response.address);
    return response;
  }

  async function queryFrom(
    address: ConsulAddress,
    path: string,
    options: QueryOptions,
  ): Promise<ConsulJsonResponse> {
    const timeoutMs = options.timeoutMs ?? queryTimeoutMs;
    const response = await sender.get(address, path, {
      token: options.token,
      headers: options.keepOfItem === undefined ? {} : acceptGzip,
      headersTimeout: timeoutMs,
      bodyTimeout: timeoutMs,
      signal: AbortSignal.timeout(options.keepOfItem === undefined ? timeoutMs : listTimeoutMs),
    });
    const { statusCode: status } = response;
    if (status !== 200 && !options.acceptStatuses?.includes(status))
      throw await explainUnloadedAcls(await readRefusal(response, options.token), address, path);
    const { json, text } = await readJsonBody(
      openDecompressedBody(response),
      jsonBytesMax,
      options.keepOfItem,
    );
    if (json !== undefined) {
      const headers = toHeaderPairs(response);
      const date = findHeaderValue(headers, "date");
      return { json, address: address.text, date, ...parseStalenessHeaders(headers) };
    }
    // Autopilot uses status 429 for valid responses, and rate limits use it for refusals. A gateway that requires a
    // sign-in responds with 200 and a page.
    if (status !== 200 || extractHtmlTitle(text) !== null)
      throw toConsulResponseError(toRefusal(response, text, options.token));
    throw new AppError(
      "consul_error",
      `${address.text} doesn't seem to be Consul: the response to ${path} isn't JSON.`,
    );
  }

  /** A restarted server asks for an ACL bootstrap, as a new one does, until a leader makes it load its tokens. */
  async function explainUnloadedAcls(
    refusal: ConsulTextResponse,
    address: ConsulAddress,
    path: string,
  ): Promise<AppError> {
    const failure = toConsulResponseError(refusal);
    if (failure.reason !== "not_bootstrapped" || path.startsWith("/v1/status/")) return failure;
    const status = await readRaftStatus(createAddressQuery(address), "").catch(nullIfExpected);
    if (status === null) return failure;
    if (status.hasLeader || status.peers.length === 0)
      return explainRefusal(refusal, createAddressQuery(address), path);
    return new AppError("consul_no_leader", restartedText, { retryable: true });
  }

  /** Resolves with the unread body of a response with 200 or 404. */
  const openList = (
    path: string,
    request: Omit<ItemsOptions, "itemBytesMax">,
    headers: Record<string, string> = {},
  ): Promise<RawConsulResponse> =>
    readWithFailoverAndRetry(
      addressOrder.listInOrder(parseDatacenterParameter(path)),
      request,
      async (address) => {
        const response = await sender.get(address, path, {
          token: request.token,
          headers,
          headersTimeout: request.firstByteTimeoutMs,
          bodyTimeout: request.idleTimeoutMs,
          highWaterMark: bodyBufferBytes,
          signal: request.signal,
        });
        if (response.statusCode === 200 || response.statusCode === 404) return response;
        throw await explainRefusal(
          await readRefusal(response, request.token),
          createAddressQuery(address),
          path,
        );
      },
    ).catch(throwWithSetAsideNote);

  return {
    openList,
    redactCredentials: sender.redactCredentials,
    addresses: sender.addresses.map((address) => address.text),

    /** From now on, these addresses only get the requests that name them. */
    setAside: addressOrder.setAside,

    appendSetAsideNote: addressOrder.appendSetAsideNote,

    /** The addresses that aren't set aside, starting with the one that last responded for this datacenter. */
    listAddressesInOrder: (datacenter?: string) =>
      addressOrder.listInOrder(datacenter).map(({ text }) => text),

    /** GET of a JSON endpoint, such as `/v1/status/leader?dc=dc1`. Unparsed: the caller knows the shape. */
    getJson: (path: string, options: QueryOptions = {}) =>
      query(path, options).then((response) => response.json),

    /** Like getJson, with the three headers about the freshness of the response. */
    getJsonWithStaleness: (path: string, options: QueryOptions = {}) => query(path, options),

    /**
     * Reads an endpoint that returns a list of any length, such as `/v1/kv/?recurse`, and yields the text of each item
     * as Consul wrote it. 404 means an empty list, as for keys.
     * @throws AppError `consul_broken_stream` if the list is incomplete.
     */
    getItems: async function* (path: string, request: ItemsOptions): AsyncGenerator<string> {
      const response = await openList(path, request);
      const fault = request.needsAllItems === true ? findIncompleteListError(toHeaderPairs(response)) : null;
      if (fault !== null) {
        await response.body.dump();
        throw fault;
      }
      if (response.statusCode === 404) await response.body.dump();
      else yield* splitJsonItems(response.body, request.itemBytesMax);
    },

    /**
     * Sends a change, or a request with a body, to a single server. It goes to the datacenter's first address, and
     * never a second time once it may have arrived. Only a request that just reads is repeated after a lost stream.
     * @returns every response of Consul, including refusals: only the caller knows what a 409 means.
     * @throws AppError if there was no response (`consul_unreachable` and similar). The change may have happened then,
     * unless the connection was never made.
     */
    change: async (path: string, request: ConsulChangeRequest): Promise<{ status: number; text: string }> => {
      const timeoutMs = request.timeoutMs ?? changeTimeoutMs;
      const datacenter = parseDatacenterParameter(path);
      let lastFailure: AppError | null = null;
      for (const address of request.address === undefined
        ? addressOrder.listInOrder(datacenter)
        : addressOrder.selectAddress(request.address)) {
        const signal = AbortSignal.any([
          AbortSignal.timeout(timeoutMs),
          ...(request.signal === undefined ? [] : [request.signal]),
        ]);
        const send = async (): Promise<{ status: number; text: string }> => {
          const response = await sender.send(address, path, {
            method: request.method,
            token: request.token,
            headers: { "content-type": "application/json" },
            body: request.body ?? null,
            headersTimeout: timeoutMs,
            bodyTimeout: timeoutMs,
            signal,
          });
          const { statusCode: status } = response;
          if (status < 500) addressOrder.recordResponder(datacenter, address.text);
          const text = await readChangeBody(response, request.bytesMax ?? jsonBytesMax);
          return { status, text: status === 200 ? text : sender.redactCredentials(text, request.token) };
        };
        try {
          const response = await send();
          const isRepeated =
            response.status === 500 && isLostStream(response.text) && isReadOnlyRequest(path, request);
          return isRepeated ? await send() : response;
        } catch (error) {
          lastFailure = toConsulRequestError(error, signal, address.text);
          if (!isNeverConnected(error)) throw lastFailure;
        }
      }
      throw addressOrder.explainFailure(lastFailure ?? createNoAddressError());
    },

    ...createSnapshotEndpoint({ sender, addressOrder, isResponding, createAddressQuery }),

    /** Finishes the running requests and accepts no new ones. */
    closeAfterRequests: () => sender.close(),

    close: () => sender.destroy(),
  };
}
