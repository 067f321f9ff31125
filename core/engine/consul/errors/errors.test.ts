import { describe, expect, it } from "vitest";
import type { ErrorCode } from "#core/kernel/errors.ts";
import { describeNetworkFault } from "#core/kernel/network/network-faults.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { isBareStatus, toConsulConnectionError, toConsulResponseError } from "./errors.ts";
import type { ConsulTextResponse } from "./gateway-responses.ts";

const management = 'Snapshots and restores require an ACL token with acl = "write" (a management token).';
const accessor = "token with AccessorID '61aab855-c84d-a019-aaf7-f4fc38a1c6c8'";

/** A response to another request than one for a snapshot. */
const judged = (answer: ConsulTextResponse) => {
  const { code, retryable, userMessage } = toConsulResponseError(answer);
  return { code, retryable, words: userMessage };
};

describe("an error contains Consul's message and a solution", () => {
  // The texts are Consul's own, from 1.8 to 2.1.
  it.each<[number, string, ErrorCode, boolean, string | RegExp]>([
    [500, "No cluster leader", "consul_no_leader", true, "No cluster leader"],
    [
      500,
      "Raft leader not found in server lookup mapping",
      "consul_no_leader",
      true,
      "Raft leader not found in server lookup mapping",
    ],
    [
      500,
      "leadership has not been established",
      "consul_no_leader",
      true,
      "leadership has not been established",
    ],
    [500, "Not ready to serve consistent reads", "consul_no_leader", true, /The leader was just elected/],
    [500, "No known Consul servers", "consul_error", true, /is a client that can't find any server/],
    [
      500,
      "No path to datacenter",
      "consul_unknown_datacenter",
      false,
      /or the WAN connection to it is down\.$/,
    ],
    [500, "Remote DC has no server currently reachable", "consul_unknown_datacenter", false, /are down/],
    [403, "Permission denied", "consul_denied", false, "Permission denied"],
    [
      403,
      `Permission denied: ${accessor} lacks permission 'agent:read' on "vm"`,
      "consul_denied",
      false,
      `Permission denied: ${accessor} lacks permission 'agent:read' on "vm"`,
    ],
    [403, "ACL not found", "consul_denied", false, /^ACL not found\. The token was deleted, has expired or/],
    [
      500,
      "rpc error making call: ACL not found",
      "consul_denied",
      false,
      /The token was deleted, has expired or/,
    ],
    [
      403,
      "ACL system must be bootstrapped: ACL not found",
      "consul_denied",
      false,
      /found\. These servers may be new .* global token\.$/,
    ],
    [404, "Supplied token does not exist", "consul_denied", false, /exist\. The token was deleted, has/],
    [403, "token has expired: ACL not found", "consul_denied", false, /ACL not found\. Use another token\.$/],
    [
      403,
      "Endpoint is blocked by agent configuration",
      "consul_error",
      false,
      /http_config\.block_endpoints/,
    ],
    [403, "Access is restricted", "consul_error", false, /http_config\.allow_write_http_from/],
    [429, "RPC rate limit exceeded", "consul_error", true, /limits\.rpc_rate/],
    [
      429,
      "Your IP is issuing too many concurrent connections, please rate limit your calls\n",
      "consul_error",
      true,
      /limits\.http_max_conns_per_client/,
    ],
    [
      429,
      "rate limit exceeded, try again later or against a different server",
      "consul_error",
      true,
      /limits\.request_limits/,
    ],
    [
      500,
      "failed to create snapshot file: open /nowhere/snapshot123: no such file or directory",
      "consul_error",
      false,
      /to its TMPDIR first/,
    ],
    [500, "write /tmp/snapshot1: no space left on device", "consul_error", false, /disk is full/],
    [
      500,
      "Raft error when taking snapshot: nothing new to snapshot",
      "consul_error",
      true,
      /just started or joined/,
    ],
    [
      500,
      "failed to decompress snapshot: gzip: invalid header",
      "consul_error",
      true,
      "failed to decompress snapshot: gzip: invalid header",
    ],
    [401, "ACL support disabled", "consul_error", false, "ACL support disabled"],
    [404, "", "consul_error", false, /^Consul responded with 404 and no message\. This Consul version/],
    [
      400,
      "Client sent an HTTP request to an HTTPS server.\n",
      "consul_tls",
      false,
      "This address uses HTTPS. Add https:// to it.",
    ],
    [500, "", "consul_error", true, "Consul responded with 500 and no message"],
  ])("%i %j", (status, text, code, retryable, words) => {
    expect(judged({ status, text })).toEqual({
      code,
      retryable,
      words: typeof words === "string" ? words : expect.stringMatching(words),
    });
  });
});

it.each([
  ["Permission denied", `Permission denied. ${management}`],
  [
    `Permission denied: ${accessor} lacks permission 'acl:write'`,
    `Permission denied: ${accessor} lacks permission 'acl:write'. ${management}`,
  ],
  ["ACL not found", /or belongs to another cluster\. Use a token with acl = "write"/],
  ["token has expired: ACL not found", /Create a new token with acl = "write"/],
])("only for snapshots and restores, %j asks for a management token", (text, words) => {
  const { userMessage } = toConsulResponseError({ status: 403, text, isSnapshot: true });
  expect(userMessage).toEqual(typeof words === "string" ? words : expect.stringMatching(words));
  expect(toConsulResponseError({ status: 403, text }).userMessage).not.toMatch(/management|acl = "write"/);
});

const nginx = (title: string) =>
  `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>nginx/1.24.0 (Ubuntu)</center>\r\n</body>\r\n</html>\r\n`;

describe("a gateway's error names the gateway, and shows the page's title instead of its markup", () => {
  it.each<[string, ConsulTextResponse, boolean, string]>([
    [
      "nginx that refuses a body",
      { status: 413, text: nginx("413 Request Entity Too Large"), server: "nginx" },
      false,
      "Response from nginx instead of Consul: 413 Request Entity Too Large. It rejects uploads of this size. Increase its limit (nginx: client_max_body_size).",
    ],
    [
      "nginx without the header",
      { status: 502, text: nginx("502 Bad Gateway") },
      true,
      "Response from nginx/1.24.0 (Ubuntu) instead of Consul: 502 Bad Gateway. It got no response from Consul.",
    ],
    [
      "HAProxy",
      {
        status: 503,
        text: "<html><body><h1>503 Service Unavailable</h1>\nNo server is available to handle this request.\n</body></html>\n",
      },
      true,
      "Response from a gateway instead of Consul: 503 Service Unavailable. No Consul server behind it is available.",
    ],
    [
      "Envoy with a rule",
      { status: 403, text: "RBAC: access denied", server: "envoy" },
      false,
      "Response from envoy instead of Consul: 403 RBAC: access denied. It blocks Snapkeep. This has nothing to do with Consul's ACLs.",
    ],
    [
      "an API gateway",
      { status: 429, text: '{\n  "message":"API rate limit exceeded"\n}', server: "kong/3.4.2" },
      true,
      "Response from kong/3.4.2 instead of Consul: 429 API rate limit exceeded. It is rate-limiting Snapkeep. Try again in a moment.",
    ],
    [
      "one that says nothing",
      { status: 403, text: "" },
      false,
      "Response from a gateway instead of Consul: 403 Forbidden. It blocks Snapkeep. This has nothing to do with Consul's ACLs.",
    ],
    [
      "a page with a title full of markup and escapes",
      {
        status: 404,
        text: "<!DOCTYPE html><title lang=en>\n Not <b>here</b> &amp; &lt;nowhere&gt;&#33;\u0007</title>",
      },
      false,
      "Response from a gateway instead of Consul: 404 Not here & <nowhere>!. Check that this is the address of Consul's HTTP API.",
    ],
  ])("%s", (_who, answer, retryable, words) => {
    expect(judged(answer)).toEqual({ code: "consul_error", retryable, words });
  });

  it("Consul's own message is shown unchanged, through any gateway", () => {
    const passedOn = { status: 403, text: "Permission denied", server: "nginx/1.24.0" };
    expect(judged(passedOn)).toMatchObject({ code: "consul_denied", words: expect.stringMatching(/^Perm/) });
  });

  it("an HTML page that says \"Permission denied\" isn't taken for Consul's refusal", () => {
    const page = { status: 403, text: "<html><title>Permission denied</title>" };
    expect(judged(page)).toMatchObject({ code: "consul_error" });
  });
});

describe("Consul's text on a screen", () => {
  it("is one line without control characters", () => {
    expect(toShortPrintableLine("  a\n\tb\u0000\u001b[31mc \u007f\r\n")).toBe("a b [31mc");
  });
  it("is cut when it is long", () => {
    expect(toShortPrintableLine("x".repeat(10_000))).toBe(`${"x".repeat(600)}…`);
    expect(toShortPrintableLine(`${"x".repeat(599)}😀y`)).toBe(`${"x".repeat(599)}…`);
  });
  it("contains no characters that reorder or hide other text", () => {
    expect(toShortPrintableLine("a\u202eb\u200bc\u2028d\u009be")).toBe("a b c d e");
  });
});

const fault = (code: string, message = "x") => Object.assign(new Error(message), { code });

describe("a connection's fault names the address and the reason", () => {
  it.each([
    ["ECONNREFUSED", "connection refused"],
    ["ECONNRESET", "the connection was reset"],
    ["EPIPE", "the server closed the connection"],
    ["ENOTFOUND", "the hostname can't be resolved"],
    ["ETIMEDOUT", "timed out"],
    ["ENOENT", "the socket file doesn't exist"],
    ["EACCES", "permission denied for the socket file"],
    ["UND_ERR_CONNECT_TIMEOUT", "timed out while connecting"],
    ["UND_ERR_HEADERS_TIMEOUT", "no response in time"],
    ["UND_ERR_BODY_TIMEOUT", "the transfer stalled for too long"],
    ["UND_ERR_SOCKET", "the connection was closed"],
  ])("%s: %s", (code, words) => {
    const error = toConsulConnectionError(fault(code), "10.0.3.11:8500");
    expect(error.code).toBe("consul_unreachable");
    expect(error.userMessage).toBe(`Can't connect to 10.0.3.11:8500: ${words}.`);
    expect(error.retryable).toBe(true);
  });

  it('Snapkeep\'s own timeout is reported as "timed out"', () => {
    expect(
      describeNetworkFault(new DOMException("The operation was aborted due to timeout", "TimeoutError")),
    ).toBe("timed out");
  });

  it("the innermost cause is reported, also from several parallel attempts", () => {
    const attempts = new AggregateError([fault("ECONNREFUSED"), fault("ECONNREFUSED")]);
    expect(describeNetworkFault(new Error("fetch failed", { cause: attempts }))).toBe("connection refused");
  });

  it("an error without a code is reported with its message", () => {
    expect(describeNetworkFault(new Error("strange\nthing"))).toBe("strange thing");
    expect(describeNetworkFault("text")).toBe("unknown error");
  });

  it("a port of Consul's that isn't its HTTP API is named", () => {
    expect(toConsulConnectionError(fault("UND_ERR_SOCKET"), "10.0.3.11:8300").userMessage).toBe(
      "Can't connect to 10.0.3.11:8300: the connection was closed. Consul uses port 8300 for the servers' RPC. By default, the HTTP API uses port 8500, or 8501 for HTTPS.",
    );
  });
});

it.each(["", "Request Entity Too Large", "http: request body too large"])(
  "a 413 with the text %j may come from Consul or a gateway",
  (text) => {
    const { userMessage } = toConsulResponseError({ status: 413, text });
    expect(userMessage).toMatch(/limits\.http_max_request_body_size.*client_max_body_size/);
    expect(userMessage).not.toContain("instead of Consul");
  },
);

it.each([
  [404, "", true],
  [400, "", false],
  [404, "<html><title>Not Found</title></html>", false],
  [500, "the upstream responded with 404", false],
])("%i with the text %j is Consul's bare 404: %s", (status, text, isBare) => {
  expect(isBareStatus(toConsulResponseError({ status, text }), 404)).toBe(isBare);
});
