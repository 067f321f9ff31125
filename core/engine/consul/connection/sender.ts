import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { type Dispatcher, request } from "undici";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { toBasicAuthHeader } from "#core/kernel/network/basic-auth.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { markErrorAsCaMismatch } from "#core/kernel/network/trust.ts";
import { extractUrlSecrets, type SecretsToRedact } from "#core/kernel/text/foreign-text.ts";
import { toConsulConnectionError } from "../errors/errors.ts";
import { findHeaderValue, toHeaderPairs } from "../responses/headers.ts";
import { redactConsulResponse } from "../responses/redact-response.ts";
import { type ConsulAddress, parseConsulAddress } from "./address.ts";
import { assertIpLiteralAllowed, type ConsulConnection } from "./connection.ts";
import { redirectStatuses, redirectsMax, resolveRedirectUrl } from "./redirects.ts";
import { createTransport } from "./transport.ts";

type ConsulRequestOptions = Omit<Dispatcher.RequestOptions, "origin" | "path" | "headers"> & {
  /** Replaces the connection's token for this request. */
  token?: string;
  headers?: Record<string, string>;
};
export type RawConsulResponse = Dispatcher.ResponseData;

const learnTimeoutMs = 10_000;

/**
 * Sends requests to the addresses of a connection, with its credentials and through its proxies.
 * @param getConnection returns the current connection, whose files can be renewed at any time.
 */
export function createSender(getConnection: () => ConsulConnection, targets: TargetPolicy) {
  let connection = getConnection();
  let transport = createTransport(connection, targets);
  const addresses = connection.addresses.map((text) => {
    const address = parseConsulAddress(text);
    assertIpLiteralAllowed(address, targets);
    return address;
  });
  /** The final URL of each address after redirects. */
  const redirectedUrls = new WeakMap<ConsulAddress, string>();

  function replaceTransportIfChanged(): void {
    const next = getConnection();
    if (isDeepStrictEqual(next, connection)) return;
    // Running requests keep their sockets until they end.
    transport.close().catch(() => undefined);
    connection = next;
    transport = createTransport(next, targets);
  }

  function buildAuthHeaders(token: string | undefined): Record<string, string> {
    const sentToken = token !== undefined && token !== "" ? token : (connection.token ?? "");
    const auth = connection.httpAuth ?? "";
    return {
      ...(sentToken === "" ? {} : { "x-consul-token": sentToken }),
      ...(auth === "" ? {} : { authorization: toBasicAuthHeader(auth) }),
    };
  }

  /** The secrets that are sent with a request, and have to be removed if the response repeats them. */
  function collectSecrets(token: string | undefined): SecretsToRedact {
    const { httpAuth, proxies } = connection;
    const auth = httpAuth ?? "";
    const proxySecrets = [proxies?.http, proxies?.https].flatMap((proxy) => extractUrlSecrets(proxy ?? ""));
    return [token, connection.token, auth, auth.slice(auth.indexOf(":") + 1), ...proxySecrets];
  }

  async function sendOnce(
    url: URL,
    address: ConsulAddress,
    options: ConsulRequestOptions,
  ): Promise<RawConsulResponse> {
    await transport.assertProxiedHostsAllowed(url, address);
    replaceTransportIfChanged();
    const { token, headers, ...rest } = options;
    return request(url, {
      ...rest,
      dispatcher: transport.getDispatcher(url, address),
      responseHeaders: "raw",
      headers: {
        // Without `identity`, Consul's handler compresses the archive a second time.
        "accept-encoding": "identity",
        "user-agent": "snapkeep",
        ...buildAuthHeaders(token),
        ...headers,
      },
    }).catch((error: unknown) => {
      markErrorAsCaMismatch(error, connection.caPem);
      throw error;
    });
  }

  /** Sends a GET past any cache, and follows redirects like Go. */
  async function getFollowingRedirects(
    address: ConsulAddress,
    path: string,
    options: ConsulRequestOptions,
  ): Promise<RawConsulResponse> {
    let url = new URL(`${address.base}${path}`);
    const requestedPath = url.href.slice(new URL(address.base).href.replace(/\/$/, "").length);
    for (let redirects = 0; ; redirects += 1) {
      const response = await sendOnce(addCacheBuster(url), address, options);
      const location = redirectStatuses.has(response.statusCode)
        ? findHeaderValue(toHeaderPairs(response), "location")
        : null;
      if (location === null) {
        const base = url.href.endsWith(requestedPath)
          ? url.href.slice(0, -requestedPath.length)
          : address.base;
        redirectedUrls.set(address, base);
        return response;
      }
      await response.body.dump();
      if (redirects === redirectsMax)
        throw new AppError("consul_error", `${address.text}: too many redirects.`);
      const hasCredentials = Object.keys(buildAuthHeaders(options.token)).length > 0;
      url = removeCacheBuster(
        resolveRedirectUrl(url, location, { name: address.text, hasCredentials, targets }),
      );
    }
  }

  return {
    addresses,
    resolve: (address: ConsulAddress) => transport.resolve(address),
    /** Removes credentials from a response, because gateways repeat requests on their pages. */
    redactCredentials: (text: string, token: string | undefined) =>
      redactConsulResponse(text, collectSecrets(token)),

    /** @throws AppError that names the address, when no answer came. */
    async get(
      address: ConsulAddress,
      path: string,
      options: Omit<ConsulRequestOptions, "method" | "body">,
    ): Promise<RawConsulResponse> {
      try {
        return await getFollowingRedirects(address, path, { ...options, method: "GET" });
      } catch (error) {
        throw toConsulRequestError(error, options.signal, describeAddress(address));
      }
    },

    /**
     * Sends a change once, directly to the URL that reads of this address are redirected to. A redirect would turn it
     * into a GET, as for `consul`, or need the body a second time. Rejects with the original error, which shows how far
     * the request came.
     */
    async send(
      address: ConsulAddress,
      path: string,
      options: ConsulRequestOptions,
    ): Promise<RawConsulResponse> {
      if (!redirectedUrls.has(address)) {
        const signal = AbortSignal.timeout(learnTimeoutMs);
        const response = await getFollowingRedirects(address, "/v1/status/leader", { method: "GET", signal });
        await response.body.dump();
      }
      return sendOnce(new URL(`${redirectedUrls.get(address) ?? address.base}${path}`), address, options);
    },

    /** Finishes the running requests and accepts no new ones. */
    close: () => transport.close(),
    destroy: () => transport.destroy(),
  };

  /** Includes the proxy, because it can be the one that doesn't respond. */
  function describeAddress(address: ConsulAddress): string {
    const proxy = transport.findProxy(new URL(address.base), address);
    return proxy === null ? address.text : `${address.text} (through the proxy ${proxy.origin})`;
  }
}

/** Converts a network error. If our own code aborted the request, returns its reason instead. */
export function toConsulRequestError(error: unknown, signal: unknown, addressText: string): AppError {
  if (isAppError(error)) return error;
  if (signal instanceof AbortSignal && signal.aborted && isAppError(signal.reason)) return signal.reason;
  return toConsulConnectionError(error, addressText);
}

const parameter = "nocache=";

/**
 * Adds a parameter that no other request has had, and that Consul ignores. Consul sends no `Cache-Control`, so Varnish
 * keeps its responses for two minutes, and an old archive would pass as a new snapshot. Headers don't help: caches
 * ignore those of a request, and don't always send `Age`.
 */
const addCacheBuster = (url: URL): URL =>
  replaceParameters(url, [...listOtherParameters(url), `${parameter}${randomBytes(12).toString("hex")}`]);

/** Removes that parameter from the target of a redirect, which usually repeats the query. */
const removeCacheBuster = (url: URL): URL => replaceParameters(url, listOtherParameters(url));

/** `searchParams` would encode the parameters again. */
const listOtherParameters = ({ search }: URL): string[] =>
  search
    .slice(1)
    .split("&")
    .filter((pair) => pair !== "" && !pair.startsWith(parameter));

const replaceParameters = (url: URL, parameters: string[]): URL =>
  Object.assign(new URL(url), { search: parameters.join("&") });
