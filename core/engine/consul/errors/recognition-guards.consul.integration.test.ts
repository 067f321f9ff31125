import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { type AppError, toAppError } from "#core/kernel/errors.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { tryCreateAuthMethod } from "../acl/auth-methods.ts";
import { createAuthMethodWriteRoute } from "../acl/auth-route.ts";
import { type ConsulClient, createConsulClient } from "../client.ts";
import { followConnectionFromEnv } from "../connection/renewal.ts";
import { redactConsulResponse } from "../responses/redact-response.ts";
import { refusalPatterns } from "./consul-refusals.ts";
import { type ConsulErrorName, hasConsulErrorText, parseUnknownFields } from "./consul-texts.ts";
import { toConsulResponseError } from "./errors.ts";

const consul = prepareConsul();
let proxy: Awaited<ReturnType<typeof startFaultProxy>>;
beforeAll(async () => {
  proxy = await startFaultProxy({ target: consul.address() });
});
afterAll(() => proxy.stop());

/** Whole responses of Consul 1.8 to 2.1. */
const texts: Record<ConsulErrorName, string[]> = {
  aclsDisabled: ["ACL support disabled"],
  aclNotFound: [
    "ACL not found",
    "ACL system must be bootstrapped before making any requests that require authorization: ACL not found",
    "token has expired: ACL not found",
    "Supplied token does not exist",
  ],
  notBootstrapped: [
    "ACL system must be bootstrapped before making any requests that require authorization: ACL not found",
  ],
  noSnapshotYet: ["Raft error when taking snapshot: nothing new to snapshot"],
  denied: [
    "Permission denied: Failed JWT authorization: no known key successfully validated the token signature",
  ],
  deniedWithoutRule: ["Permission denied"],
  writesRestricted: ["Access is restricted"],
  unknownDatacenter: ["No path to datacenter"],
  rateLimited: [
    "RPC rate limit exceeded",
    "rate limit exceeded, try again later or against a different server",
  ],
  tooManyConnections: ["Your IP is issuing too many concurrent connections, please rate limit your calls"],
  notStarted: [
    "No cluster leader",
    "Raft leader not found in server lookup mapping",
    "No known Consul servers",
    "Not ready to serve consistent reads",
    "node is not the leader",
  ],
  dialFailed: ["dial tcp 10.0.1.1:0->10.0.2.1:8300: connect: connection refused"],
  serverLost: [
    "EOF",
    "rpc error getting client: failed to get conn: connection refused",
    "raft apply failed: leadership lost while committing log",
  ],
  timedOut: ["failed to read snapshot file: read tcp 10.0.0.1:8500: i/o timeout"],
  snapshotOvertaken: ["failed to open snapshot: no such file or directory"],
  snapshotReset: [
    "failed to decode response: read tcp 10.0.0.2:36259->10.0.0.1:8300: read: connection reset by peer",
  ],
  keyNameInvalid: ["invalid key name, keys should respect the format"],
  keyNotFound: ['key "shop/a" doesn\'t exist'],
  indexStale: ['failed to set key "shop/a", index is stale'],
  nothingToUpdate: ["cannot find policy 0f6c1a52", "Cannot modify non-existent prepared query: '0f6c1a52'"],
  configEntryNotFound: ['Config entry not found for "service-defaults" / "web"'],
  unknownConfigKind: ["invalid config entry kind: service-intentions"],
  connectDisabled: ["Connect must be enabled in order to use this endpoint"],
  queryNotFound: ["Query not found"],
  linkedPolicyNotFound: ['No such ACL policy with name "nobody"'],
  authMethodWithoutName: ["Invalid Auth Method: no Name is set"],
  legacyIntentionRefused: ["cannot use legacy intention API to edit intentions with a destination of web"],
  checkNotFound: ['Unknown check ID "alive"', 'CheckID "alive" does not have associated TTL'],
  needsHttps: ["Client sent an HTTP request to an HTTPS server."],
};
/** Snapkeep only explains these. */
const refusals = [
  "Remote DC has no server currently reachable",
  "Endpoint is blocked by agent configuration",
  "Cannot resolve root ACL",
  "write /tmp/snapshot1: no space left on device",
  "failed to create snapshot file: open /nowhere/snapshot123: no such file or directory",
  "Raft error when taking snapshot: nothing new to snapshot",
];
const allTexts = [...Object.values(texts).flat(), ...refusals];
const names = Object.keys(texts) as ConsulErrorName[];

function connectWith(password: string): ConsulClient {
  const env = readEnv({ CONSUL_HTTP_ADDR: proxy.address, CONSUL_HTTP_AUTH: `snapkeep:${password}` });
  const client = createConsulClient(
    followConnectionFromEnv(env)?.read ?? expect.unreachable(),
    createTargetPolicy(true),
  );
  onTestFinished(() => client.close());
  return client;
}

async function answerWith(text: string): Promise<void> {
  await proxy.clear();
  await proxy.use({ kind: "answer-at-once", status: 500, text: `${text}\n` }, { path: /^\/v1\/(?!status)/ });
}

const refused = (request: Promise<unknown>): Promise<AppError> =>
  request.then(() => expect.unreachable(), toAppError);
const meaningOf = (error: AppError) => ({
  code: error.code,
  retryable: error.retryable,
  says: names.filter((name) => hasConsulErrorText(name, error)),
});

const patience = { firstByteTimeoutMs: 30_000, idleTimeoutMs: 30_000, signal: new AbortController().signal };
const once = { patienceMs: 0 };
const put = { method: "PUT", body: "{}" } as const;
const ways = {
  read: (client, token) => refused(client.getJson("/v1/operator/autopilot/health", { ...once, token })),
  list: (client, token) => refused(client.openList("/v1/kv/?keys", { ...patience, ...once, token })),
  change: async (client, token) => toConsulResponseError(await client.change("/v1/txn", { ...put, token })),
  "auth method": async (client, token) =>
    toConsulResponseError(
      await tryCreateAuthMethod(createAuthMethodWriteRoute(client, { datacenter: "dc1", token }), {
        Config: { Secret: token },
      }),
    ),
} satisfies Record<string, (client: ConsulClient, token: string) => Promise<AppError>>;

it("every refusal that Snapkeep explains has a text here", () => {
  expect(refusalPatterns.filter((pattern) => !allTexts.some((text) => pattern.test(text)))).toEqual([]);
});

it.each(names)("the texts for %s are recognized as Consul sends them", (name) => {
  expect(texts[name].filter((text) => !hasConsulErrorText(name, text))).toEqual([]);
});

it.each(allTexts)(
  "%s is recognized in every kind of request, even if the token equals its longest word",
  async (text) => {
    const client = connectWith("correct horse");
    await answerWith(text);
    const [token = ""] = (text.match(/\w+/g) ?? []).toSorted((a, b) => b.length - a.length);
    const expected = meaningOf(toConsulResponseError({ status: 500, text }));
    for (const [way, ask] of Object.entries(ways))
      expect(meaningOf(await ask(client, token)), way).toEqual(expected);
    const snapshot = client.getSnapshot({ ...patience, ...once, datacenter: "dc1", stale: false, token });
    expect(meaningOf(await refused(snapshot))).toEqual(
      meaningOf(toConsulResponseError({ status: 500, text, isSnapshot: true })),
    );
  },
);

it.each(allTexts)("%s means the same after it was forwarded, even if all its words are secrets", (text) => {
  const sent = `rpc error making call: ${text}`;
  const redacted = redactConsulResponse(sent, sent.match(/\w+/g) ?? []);
  expect(meaningOf(toConsulResponseError({ status: 500, text: redacted }))).toEqual(
    meaningOf(toConsulResponseError({ status: 500, text: sent })),
  );
});

it("a secret beside a recognized text is still redacted", async () => {
  await answerWith("ACL not found: correct horse, X-Consul-Token: 61aab855");
  const { text } = await connectWith("correct horse").change("/v1/txn", put);
  expect(text).toBe("ACL not found: [redacted], X-Consul-Token: [redacted]\n");
});

it("unknown fields keep their names", async () => {
  await answerWith('invalid config key "Mode", json: unknown field "Mode"');
  const { text } = await connectWith("Mode").change("/v1/config", put);
  expect(parseUnknownFields(text)).toEqual({ paths: ["Mode"], name: "Mode" });
});

it.each(["0", "null", "What", "exist"])(
  "a refused transaction stays JSON with the password %s",
  async (password) => {
    await proxy.clear();
    const body = JSON.stringify([{ KV: { Verb: "get", Key: "links/a?sig=1" } }]);
    const { token } = consul.connection();
    const { text } = await connectWith(password).change("/v1/txn", { method: "PUT", body, token });
    expect(JSON.parse(text)).toMatchObject({
      Errors: [{ OpIndex: 0, What: expect.stringContaining("doesn't exist") }],
    });
  },
);
