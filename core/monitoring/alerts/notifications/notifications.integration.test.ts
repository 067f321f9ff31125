import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { webhooks } from "#core/runtime/api/webhooks.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul } from "#testing/consul-http.ts";
import { readPage } from "#testing/manual.ts";
import { lostWebhookFields, type WebhookRequest } from "#testing/released-fields.ts";
import { administrator, clusterId, startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";

const baseUrl = "https://snapkeep.test";
const secret = `whsec_${Buffer.from("a secret of at least 24 bytes").toString("base64")}`;

let consul: SingleServer;
let receiver: Server;
let url: string;
let status = 200;
let received: string[];
let requests: WebhookRequest[];
let snapkeep: TestRuntime;
let nowMs: number;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  receiver = createServer(async (req, res) => {
    let text = "";
    for await (const piece of req) text += String(piece);
    if (text === "") received.push("ping");
    else {
      const body = JSON.parse(text);
      requests.push({ headers: Object.keys(req.headers), body });
      const { type, data } = body;
      if (type === "snapshot.changed") received.push(JSON.stringify(data));
      else
        received.push(
          `${type} ${data.alarms.map((alert: { key: string }) => alert.key.split("/").at(-1)).join()}`,
        );
    }
    res.writeHead(status).end();
  });
  await new Promise<void>((resolve) => receiver.listen(0, "127.0.0.1", resolve));
  url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
});
beforeEach(async () => {
  received = [];
  requests = [];
  status = 200;
  nowMs = Date.parse("2027-03-01T12:00:00Z");
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    env: { SNAPKEEP_BASE_URL: baseUrl },
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() },
  });
  await snapkeep.take();
});
afterEach(() => snapkeep.remove());
afterAll(async () => {
  receiver?.close();
  await consul?.stop();
});

const addHook = (change: object = {}) =>
  snapkeep.execute("alerts.saveChannel", {
    name: "ops",
    config: { kind: "webhook", url, secret },
    ...change,
  });
const look = async (hours = 0) => {
  nowMs += hours * hourMs;
  await snapkeep.runtime.watch();
};

it("a webhook gets every header and field that a release has sent, as the API and the manual describe them", async () => {
  await snapkeep.runtime.summarize();
  await addHook({ config: { kind: "webhook", url, secret, summaries: "on" } });
  await look(26);
  await snapkeep.take();
  await snapkeep.runtime.summarize();
  await look();
  expect(lostWebhookFields(requests)).toEqual([]);
  const examples = [...readPage("alerts.md").matchAll(/^```json\n(.*?)^```/gms)];
  expect(examples).toHaveLength(2);
  // Parsing drops the fields that a schema lacks.
  const described = webhooks.alert.body.or(webhooks.snapshot.body);
  for (const body of [
    ...requests.map(({ body }) => body),
    ...examples.map(([, json = ""]) => JSON.parse(json)),
  ])
    expect(described.parse(body)).toEqual(body);
});

describe("an alert", () => {
  it("is sent once, repeated while it lasts, and resolved", async () => {
    await addHook();
    await look();
    expect(received).toEqual([]);
    await look(26);
    await look();
    await look(1);
    expect(received).toEqual(["alarm.raised overdue"]);
    const { alarms: alerts, datacenters } = await snapkeep.execute("alerts.list", {});
    expect(alerts).toMatchObject([{ condition: "overdue", severity: "critical", endedAt: null }]);
    expect(datacenters).toMatchObject([{ datacenter: "dc1", condition: "overdue", ageSeconds: 27 * 3_600 }]);
    await look(24);
    await snapkeep.take();
    await look();
    await look();
    expect(received).toEqual(["alarm.raised overdue", "alarm.repeated overdue", "alarm.resolved overdue"]);
  });

  it("of a cluster that was added later reaches a channel for all, with links to the base URL", async () => {
    await addHook();
    const { id } = await snapkeep.execute("clusters.create", {
      name: "second",
      addresses: [consul.server.httpAddress],
    });
    await snapkeep.take({ clusterId: id });
    await expect
      .poll(async () => (await snapkeep.execute("clusters.datacenters", {})).datacenters)
      .toHaveLength(2);
    await look(26);
    const alert = expect.objectContaining({
      key: `${id}/dc1/overdue`,
      link: `${baseUrl}/datacenters/${id}/dc1`,
      manual: `${baseUrl}/manual/alert/overdue`,
    });
    expect(requests).toMatchObject([{ body: { data: { alarms: expect.arrayContaining([alert]) } } }]);
  });

  it("that can't be delivered is tried again, and the page says why", async () => {
    const { id } = await addHook();
    status = 500;
    await look(26);
    const [failed] = (await snapkeep.execute("alerts.deliveries", {})).rows;
    expect(failed).toMatchObject({
      state: "waiting",
      attempts: 1,
      text: expect.stringContaining("responded with 500"),
    });
    status = 200;
    await look();
    expect(received).toHaveLength(1);
    await look(0.1);
    expect(received).toHaveLength(2);
    const { channels } = await snapkeep.execute("alerts.channels", {});
    expect(channels).toMatchObject([
      { id, kind: "webhook", host: new URL(url).host, last: { state: "sent" } },
    ]);
    expect(JSON.stringify(channels)).not.toContain(secret);
  });

  it("is sent only to the selected channels", async () => {
    await addHook({ name: "other", clusterId, datacenter: "dc2" });
    await addHook({ name: "off", enabled: false });
    await look(26);
    expect(received).toEqual([]);
  });
});

it("a webhook receives the changes in each new snapshot if enabled, only as numbers", async () => {
  await addHook();
  const take = async () => {
    nowMs += 60_000;
    await snapkeep.take();
  };
  await take();
  await snapkeep.runtime.summarize();
  await look();
  expect(received).toEqual([]);
  await addHook({ name: "numbers", config: { kind: "webhook", url, secret, summaries: "on" } });
  await askConsul(consul.target(), "PUT", "/v1/kv/secret/name", "secret value");
  await take();
  await snapkeep.runtime.summarize();
  await look();
  expect(received).toHaveLength(1);
  const [message = ""] = received;
  expect(JSON.parse(message)).toMatchObject({ datacenter: "dc1", added: 1, removed: 0 });
  expect(message).not.toContain("secret");
  const { rows } = await snapkeep.execute("alerts.deliveries", {});
  expect(rows).toMatchObject([{ kind: "snapshot", title: "Snapshot of dc1: +1", state: "sent" }]);
});

it("an open alert shows who was notified, and whether it was delivered, to users who manage channels", async () => {
  await addHook();
  await look(26);
  const told = async (caller = administrator) =>
    (await snapkeep.execute("alerts.list", {}, caller)).alarms[0]?.told;
  const at = new Date(nowMs).toISOString();
  expect(await told()).toEqual([{ channelName: "ops", at, state: "sent" }]);
  expect(await told(userWith("viewer"))).toEqual([]);
  const { conditions } = await snapkeep.execute("alerts.channels", {});
  expect(conditions.find(({ name }) => name === "overdue")).toMatchObject({
    severity: "critical",
    last: { since: at, endedAt: null, datacenter: "dc1" },
  });
  expect(conditions.find(({ name }) => name === "drill")?.last).toBeNull();
});

it("a channel can be tested before it is saved, and the test stores nothing", async () => {
  const config = { kind: "webhook", url, secret } as const;
  await snapkeep.execute("alerts.tryChannel", { name: "new", config });
  expect(received).toEqual(["alarm.test test"]);
  await snapkeep.execute("alerts.tryChannel", { config: { kind: "heartbeat", url } });
  expect(received).toEqual(["alarm.test test", "ping"]);
  status = 403;
  await expect(snapkeep.execute("alerts.tryChannel", { config })).rejects.toMatchObject({
    code: "conflict",
    userMessage: expect.stringContaining("responded with 403"),
  });
  expect((await snapkeep.execute("alerts.channels", {})).channels).toEqual([]);
  expect((await snapkeep.execute("alerts.deliveries", {})).rows).toEqual([]);
});

it("a test message is sent immediately, or the other server's error is shown", async () => {
  const { id } = await addHook();
  await snapkeep.execute("alerts.test", { id });
  expect(received).toEqual(["alarm.test test"]);
  status = 403;
  await expect(snapkeep.execute("alerts.test", { id })).rejects.toThrow(/responded with 403/);
});

it("a channel shows its settings, except its secrets", async () => {
  const mail = { host: "smtp.example.com", port: "25", encryption: "none", username: "snapkeep" };
  const users = { from: "snapkeep@example.com", to: "ops@example.com" };
  await snapkeep.execute("alerts.saveChannel", {
    name: "mail",
    enabled: false,
    config: { kind: "email", password: "S3CRET-password", ...mail, ...users } as never,
  });
  for (const [name, address] of Object.entries({ open: url, proxied: url.replace("//", "//ops:S3CRET@") })) {
    const config = { kind: "pagerduty", url: address, routingKey: "S3CRET-key" } as const;
    await snapkeep.execute("alerts.saveChannel", { name: `pager, ${name}`, enabled: false, config });
  }
  await addHook();
  const { channels } = await snapkeep.execute("alerts.channels", {});
  expect(channels).toMatchObject([
    { settings: { ...mail, ...users }, secrets: ["password"] },
    { settings: {}, secrets: ["url", "secret"] },
    { settings: { url }, secrets: ["routingKey"] },
    { settings: {}, secrets: ["url", "routingKey"] },
  ]);
  expect(JSON.stringify(channels)).not.toMatch(/S3CRET|whsec_/);
});

it("a heartbeat is only sent while the RPO is met", async () => {
  await snapkeep.execute("alerts.saveChannel", {
    name: "switch of dc1",
    clusterId,
    datacenter: "dc1",
    config: { kind: "heartbeat", url },
  });
  await look();
  await look();
  expect(received).toEqual(["ping", "ping"]);
  const { rows } = await snapkeep.execute("audit.list", { action: "channel.set" });
  expect(rows).toMatchObject([{ clusterId: null }]);
  await look(26);
  expect(received).toHaveLength(2);
  const { channels } = await snapkeep.execute("alerts.channels", {});
  expect(channels[0]?.last).toMatchObject({
    state: "failed",
    text: "Ping not sent: RPO missed: dc1.",
  });
  await snapkeep.take();
  await look();
  expect(received).toHaveLength(3);
});

it("a snapshot that would crash Consul is a warning at once, and counts for no RPO, heartbeat or metric", async () => {
  const goodAtMs = nowMs;
  const readState = async () => {
    const { text } = await snapkeep.runtime.metrics(null, {});
    const read = (name: string) => Number(new RegExp(`^snapkeep_${name}\\{.* (\\d+)$`, "m").exec(text)?.[1]);
    return {
      messages: received.splice(0).sort(),
      status: /^snapkeep_verdict\{.*verdict="(\w+)"/m.exec(text)?.[1],
      lastSuccessMs: read("snapshot_last_success_timestamp_seconds") * 1_000,
      attemptSuccess: read("snapshot_last_attempt_success"),
      recoverable: read("recoverable"),
    };
  };
  await addHook();
  await addHook({ name: "heart", config: { kind: "heartbeat", url } });
  nowMs += 20 * hourMs;
  const { id } = await snapkeep.take();
  // Only old versions of Consul write such a snapshot.
  const problem = JSON.stringify({ isCertain: true, title: "", detail: "node Abc-0 / abc-0", todo: "" });
  await askRecords(
    snapkeep.dataFolder,
    `UPDATE "Snapshot" SET "loadProblemJson" = '${problem}' WHERE "id" = '${id}'`,
  );
  await look();
  const skipped = { lastSuccessMs: goodAtMs, attemptSuccess: 0 };
  expect(await readState()).toEqual({
    ...skipped,
    messages: ["alarm.raised failing", "ping"],
    status: "warning",
    recoverable: 1,
  });
  await look(6);
  expect(await readState()).toEqual({
    ...skipped,
    messages: ["alarm.raised overdue"],
    status: "overdue",
    recoverable: 0,
  });
  expect(JSON.stringify(requests)).not.toContain("abc-0");
  expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "verified" });

  await snapkeep.take();
  await look();
  expect(await readState()).toMatchObject({
    messages: [expect.stringMatching(/^alarm.resolved (failing,overdue|overdue,failing)$/), "ping"],
    lastSuccessMs: nowMs,
    attemptSuccess: 1,
    recoverable: 1,
  });
});

it("the checks of the Enterprise agent are registered in Consul, and say whether snapshots are saved", async () => {
  await snapkeep.execute("alerts.saveChannel", { name: "checks", config: { kind: "consul" } });
  const states = async () => {
    const { text } = await askConsul(consul.target(), "GET", "/v1/agent/checks");
    const checks = Object.values(JSON.parse(text) as Record<string, { Name: string; Status: string }>);
    return checks.map(({ Name, Status }) => `${Name}: ${Status}`).sort();
  };
  await look();
  expect(await states()).toEqual([
    "Consul Snapshot Agent Alive: passing",
    "Consul Snapshot Agent Saving Snapshots: passing",
  ]);
  await look(26);
  expect(await states()).toEqual([
    "Consul Snapshot Agent Alive: passing",
    "Consul Snapshot Agent Saving Snapshots: critical",
  ]);
});

describe("a silence", () => {
  const dc1 = { clusterId, datacenter: "dc1" };
  const operator = userWith("operator", dc1);
  const silence = (input: object, caller = administrator) =>
    snapkeep.execute("silences.create", { minutes: 48 * 60, reason: "upgrade", ...input }, caller);
  const silences = async (caller = administrator) =>
    (await snapkeep.execute("silences.list", {}, caller)).silences;
  const openAlert = async () =>
    (await snapkeep.execute("alerts.list", {})).alarms.find((one) => !one.endedAt);

  it("planned before an alert holds it back across a restart, hides no state, and sends it at its end", async () => {
    await addHook();
    await addHook({ name: "heart", config: { kind: "heartbeat", url } });
    const { id } = await silence({ ...dc1, startsAt: "2027-03-01T15:00:00+01:00" }, operator);
    expect(await silences()).toMatchObject([{ id, state: "planned", endsAt: "2027-03-03T14:00:00.000Z" }]);
    expect((await snapkeep.auditRows()).at(-1)).toMatchObject({
      action: "silence.create",
      reason: "upgrade",
    });
    await snapkeep.stop();
    nowMs += 26 * hourMs;
    snapkeep = await startRuntime({
      consulAddress: consul.server.httpAddress,
      dataFolder: snapkeep.dataFolder,
      clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() },
    });
    received = [];
    await look();
    expect(received).toEqual([]);
    expect(await openAlert()).toMatchObject({ condition: "overdue", severity: "critical", silence: { id } });
    expect((await snapkeep.runtime.metrics(null, {})).text).toMatch(
      /^snapkeep_condition_silenced\{.*overdue.* 1$/m,
    );
    // A check that spans the last step dates its message before it, so that step is too short for a reminder.
    await look(23.5);
    expect(received).toEqual([]);
    await look(1);
    expect(received).toEqual(["alarm.raised overdue"]);
    await look(-2);
    expect(await silences()).toEqual([]);
  });

  it("stops reminders, and sends the end only of an alert that the channel got", async () => {
    await addHook();
    await look(26);
    const { id } = await silence(
      { alerts: [(await openAlert())?.id, "a-resolved"], minutes: 6_000 },
      operator,
    );
    for (const _ of ["the first alert", "its return"]) {
      await look(26);
      await snapkeep.take();
      await look();
    }
    await look(26);
    expect(received).toEqual(["alarm.raised overdue", "alarm.resolved overdue"]);
    await snapkeep.execute("silences.end", { id }, operator);
    await look();
    expect(received.slice(2)).toEqual(["alarm.raised overdue"]);
  });

  it("ends with its cluster, and stays in the evidence report with its period and reason", async () => {
    const lab = { name: "lab", addresses: [consul.server.httpAddress] };
    const { id } = await snapkeep.execute("clusters.create", lab);
    await silence({ clusterId: id, startsAt: "2027-03-01T15:00:00Z" });
    await silence(dc1);
    const scopes = async () => (await silences()).map(({ scope }) => scope);
    await snapkeep.execute("clusters.remove", { id });
    expect(await scopes()).toEqual(["all alerts of dc1 in default"]);
    await look();
    expect(await snapkeep.execute("clusters.create", { ...lab, continuesHistory: true })).toMatchObject({
      id,
    });
    expect(await scopes()).toEqual(["all alerts of dc1 in default"]);
    const report = await snapkeep.execute("evidence.report", { from: "2027-03-01", to: "2027-03-01" });
    expect(JSON.stringify(report)).toMatch(
      /silenced all alerts of lab\..{0,30}Set from 2027-03-01 15:00 until 2027-03-03 15:00.{0,40}Reason: upgrade/,
    );
  });

  it("needs the role for its whole scope, and is only listed there", async () => {
    const refused: [object, typeof operator, string][] = [
      [dc1, userWith("viewer"), "forbidden"],
      [{ clusterId }, operator, "not_found"],
      [{ clusterId: null }, userWith("operator"), "forbidden"],
      [{}, administrator, "invalid_input"],
      [{ ...dc1, datacenter: "dc-1" }, administrator, "not_found"],
      [{ ...dc1, startsAt: "2027-02-01T00:00:00Z" }, administrator, "invalid_input"],
      [{ ...dc1, minutes: 31 * 1_440 }, administrator, "invalid_input"],
    ];
    for (const [input, caller, code] of refused)
      await expect(silence(input, caller)).rejects.toMatchObject({ code });
    await silence(dc1);
    expect(await silences(userWith("viewer", dc1))).toMatchObject([
      { scope: "all alerts of dc1 in default" },
    ]);
    expect(await silences(userWith("viewer", { clusterId, datacenter: "dc2" }))).toEqual([]);
  });

  it("of future alerts waits for approval where a cluster requires it, and one of open alerts doesn't", async () => {
    await look(26);
    const guarded = {
      name: "prod",
      addresses: [consul.server.httpAddress],
      restoreApproval: "second-person" as const,
    };
    await snapkeep.storeUsers(administrator);
    const prod = await snapkeep.execute("clusters.create", guarded);
    expect(await silence({ alerts: [(await openAlert())?.id] })).toMatchObject({ waiting: false });
    expect(await silence({ clusterId: null })).toMatchObject({ waiting: true });
    const { id, waiting } = await silence({ clusterId: prod.id }, userWith("operator"));
    expect([waiting, (await silences()).length]).toEqual([true, 1]);
    await snapkeep.execute("approvals.agree", { id }, { ...userWith("operator"), userId: "u-bob" });
    expect((await silences()).map(({ scope }) => scope)).toContain("all alerts of prod");
  });
});
