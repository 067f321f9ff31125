import { createHash } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { expect, it } from "vitest";
import { buildForwardedHeader, forwardedHeader } from "./forwarded.ts";
import { assertSameOrigin } from "./origin.ts";
import { clientAddressHeader, identifyRequestAndSetHeaders } from "./request-context.ts";
import { createTrustedHopCounter } from "./trusted-proxies.ts";

const own = "https://snapkeep.example";
const peer = "192.0.2.1";
const client = "198.51.100.1";
const request = (headers: object, more: object = {}) =>
  ({
    method: "POST",
    url: "/api/v1/snapshots",
    socket: { remoteAddress: peer },
    headers: { host: "snapkeep.example", ...headers },
    ...more,
  }) as IncomingMessage;
const token = { authorization: "Bearer skt_a" };

it.each<[string, boolean, IncomingMessage, null?]>([
  ["from Snapkeep's page", true, request({ origin: own })],
  ["from another site", false, request({ origin: `${own}.other.example` })],
  ["from the same host without TLS", false, request({ origin: "http://snapkeep.example" })],
  ["from a sandboxed page", false, request({ origin: "null" })],
  ["without an origin", false, request({})],
  ["that deletes, without an origin", false, request({}, { method: "DELETE" })],
  ["that only reads", true, request({}, { method: "GET" })],
  ["from the requested host, without a base URL", true, request({ origin: own }), null],
  ["from another port, without a base URL", false, request({ origin: `${own}:8443` }), null],
  ["with an API token", true, request({ ...token, cookie: "a=b" })],
  ["with an API token for a page", false, request(token, { url: "/snapshots" })],
  ["with an API token for the sign-in", false, request(token, { url: "/api/v1/sign-in?a" })],
  ["with an API token for the setup", false, request(token, { url: "/api/v1/setup" })],
  ["with a proxy's token", true, request({ authorization: "Bearer other" })],
  ["with a proxy's token and a cookie", false, request({ authorization: "Bearer other", cookie: "a=b" })],
  ["with a proxy's password", false, request({ authorization: "Basic YTpi" })],
])("a request %s passes the check of its origin: %s", (...[, passes, req, baseUrl = own]) => {
  const check = () => assertSameOrigin(req, baseUrl);
  if (passes) expect(check).not.toThrow();
  else expect(check).toThrow("different origin");
});

const sign = (text: string) => createHash("sha256").update(text).digest("hex");
const passedOn = (more: object = {}) => ({
  [forwardedHeader]: buildForwardedHeader(sign, request({}, more), client),
});
const proxied = { "x-forwarded-for": `203.0.113.1, ${client}` };

it.each<[string, string, object, string[]]>([
  ["a trusted proxy", client, proxied, [peer]],
  ["a proxy in a trusted network", client, proxied, ["2001:db8::/32", "192.0.2.0/24"]],
  ["another proxy", peer, proxied, ["192.0.2.2"]],
  ["a proxy that names no address", peer, { "x-forwarded-for": "anything" }, [peer]],
  ["a waiting instance", client, passedOn(), []],
  ["an instance that signed another path", peer, passedOn({ url: "/" }), []],
  ["an instance that signed another method", peer, passedOn({ method: "GET" }), []],
  ["an instance that signed nothing", peer, { [forwardedHeader]: client }, []],
])("a request through %s comes from %s", (_, address, headers, proxyAddresses) => {
  const req = request(headers);
  expect(
    identifyRequestAndSetHeaders(req, createTrustedHopCounter({ trustedHops: 1, proxyAddresses })(req), sign)
      .context.address,
  ).toBe(address);
  expect(req.headers).not.toHaveProperty("x-forwarded-for");
});

it.each([
  ["the same headers", true, {}],
  ["another address", false, { [clientAddressHeader]: client }],
  ["a short seal", false, { "x-snapkeep-seal": "a" }],
  ["no seal", false, { "x-snapkeep-seal": undefined }],
])("a request with %s counts as a part of an earlier one: %s", (_, isFollowUp, change) => {
  const first = request({});
  identifyRequestAndSetHeaders(first, 0);
  expect(identifyRequestAndSetHeaders(request({ ...first.headers, ...change }), 0)).toMatchObject({
    isFollowUp,
    context: { address: peer },
  });
});
