// A stored value that the reader of the settings leaves out could be weakened without approval.
import { afterAll, beforeAll, expect, it } from "vitest";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import {
  administrator,
  type OperationName,
  startRuntime,
  systemCaller,
  type TestRuntime,
} from "#testing/runtime.ts";

let snapkeep: TestRuntime;
let clusterId: string;
const nowhere = await startClosedServer();
const { url } = nowhere;

const run = (name: OperationName, input: object, caller?: typeof systemCaller) =>
  snapkeep.execute(name, input as never, caller) as Promise<{ id: string }>;

const cluster = { name: "prod", addresses: [url], restoreApproval: "second-person" };
const bucket = { kind: "s3", bucket: "one", endpoint: url, accessKeyId: "A", secretAccessKey: "B" };
const locked = { ...bucket, lockDays: 90, lockMode: "COMPLIANCE" };
const email = {
  kind: "email",
  host: "127.0.0.1",
  port: new URL(url).port,
  from: "a@example.com",
  to: "b@example.com",
};
const pagerduty = { kind: "pagerduty", url, routingKey: "one" };
const check = { kind: "consul", address: url, service: "one" };

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "" });
  await snapkeep.storeUsers(administrator);
  clusterId = (await run("clusters.create", cluster, systemCaller)).id;
});
afterAll(async () => {
  await snapkeep?.remove();
  nowhere.stop();
});

/** What the request says after a user has changed the settings from `before` to `after`. */
async function requestFor(operation: OperationName, common: object, before: object, after: object) {
  const { id } = await run(operation, { ...common, ...before }, systemCaller);
  await run(operation, { id, ...common, ...before, ...after });
  const { waiting } = await snapkeep.execute("approvals.list", {});
  for (const request of waiting) await run("approvals.decline", { id: request.id });
  return waiting.map(({ text }) => text).join();
}

it.each([
  ["stop verifying Consul's certificate", { tlsVerify: true }, { tlsVerify: false }],
  ["expect the TLS server name two", { tlsServerName: "one" }, { tlsServerName: "two" }],
  ["stop watching a folder", { watchedFolders: ["app/"] }, { watchedFolders: [] }],
])("a cluster needs approval to %s", async (text, before, after) => {
  expect(await requestFor("clusters.update", { id: clusterId, ...cluster }, before, after)).toContain(text);
});

it.each([
  ["minimum age in days 1 instead of 9", { leastDays: 9 }, { leastDays: 1 }],
  ["delete old snapshots automatically", { enabled: false }, { enabled: true }],
])("retention needs approval for: %s", async (text, before, after) => {
  expect(await requestFor("retention.save", { clusterId, daily: 7 }, before, after)).toContain(text);
});

it.each([
  ["move the destination", {}, { config: { ...bucket, bucket: "two" } }],
  ["disable the destination", {}, { enabled: false }],
  ["for 30 days instead of for 90 days", { config: locked }, { config: { ...locked, lockDays: 30 } }],
  ["governance instead of compliance", { config: locked }, { config: { ...locked, lockMode: "GOVERNANCE" } }],
  ["for 1 instead of 30 days", { outliveDays: 30 }, { outliveDays: 1 }],
  ["copy fewer snapshots", {}, { datacenter: "dc1" }],
  ["remove local archives older than 1 day that", { giveUpDays: 9 }, { giveUpDays: 1 }],
])("a destination needs approval for: %s", async (text, before, after) => {
  const common = { name: "vault", encryption: "none", clusterId, config: bucket };
  const request = await requestFor("copies.saveDestination", common, before, after);
  for (const { id } of (await snapkeep.execute("copies.destinations", {})).destinations)
    await run("copies.removeDestination", { id }, systemCaller);
  expect(request).toContain(text);
});

it.each([
  ["email address", email, { to: "c@example.com" }],
  ["mail server", email, { host: "localhost" }],
  ["routing key", pagerduty, { routingKey: "two" }],
  ["service", check, { service: "two" }],
  ["agent", check, { address: `${url}/two` }],
])("a channel needs approval for another %s", async (name, config, change) => {
  expect(
    await requestFor("alerts.saveChannel", { name }, { config }, { config: { ...config, ...change } }),
  ).toContain("another recipient");
});
