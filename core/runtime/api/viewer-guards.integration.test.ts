import { afterAll, beforeAll, expect, it } from "vitest";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { administrator, clusterId, startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";

const consul = prepareConsul();
const dc1 = { clusterId, datacenter: "dc1" };
const dc2 = { clusterId, datacenter: "dc2" };
const anHour = { minutes: 60, reason: "upgrade" };
let snapkeep: TestRuntime;

// dc1 has a snapshot and an ended alert. Both datacenters have the open alert of a restore.
beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: consul.address(), token: consul.connection().token });
  const { id: snapshotId } = await snapkeep.take();
  const now = new Date().toISOString();
  const sql = (text: string, ...values: unknown[]) => askRecords(snapkeep.dataFolder, text, ...values);
  for (const name of ["dc1", "dc2"])
    await sql(
      `INSERT INTO "Restore" ("id", "state", "phase", "snapshotId", "clusterId", "clusterName", "datacenter", "reason",
       "byName", "startedAt", "finishedAt", "bytesTotal", "correlationId")
       VALUES ('r-${name}', 'unknown', 'done', ?, ?, 'default', '${name}', 'a test', 'ada', ?, ?, 1, 'x-${name}')`,
      snapshotId,
      clusterId,
      now,
      now,
    );
  await sql(
    `INSERT INTO "Alarm" ("id", "key", "clusterId", "clusterName", "datacenter", "condition", "severity", "title",
     "detail", "since", "endedAt") VALUES ('a', 'a', ?, 'default', 'dc1', 'no-leader', 'critical', '', '', ?, ?)`,
    clusterId,
    now,
    now,
  );
  await snapkeep.runtime.watch();
});
afterAll(() => snapkeep?.remove());

const findSilence = async (id: string) =>
  (await snapkeep.execute("silences.list", {})).silences.find((silence) => silence.id === id);

it.each([
  ["viewer", /^ok/],
  ["backup", /^forbidden/],
])("the role %s gets %s for the metrics", async (role, outcome) => {
  expect(await refusal(snapkeep.runtime.metrics(userWith(role), {}))).toMatch(outcome);
});

it.each([
  ["the state", true, /^snapkeep_recoverable\{.*"dc1"/m],
  ["the archives", true, /^snapkeep_store_archives 1$/m],
  ["an open alert", true, /datacenter="dc1",condition="restore"/],
  ["an ended alert", false, /condition="no-leader"/],
])(
  "the metrics hide %s of dc1 from viewers of dc2. Its own viewers get that: %s",
  async (_, isShown, line) => {
    const isShownToViewer = async (scope: typeof dc1) =>
      line.test((await snapkeep.runtime.metrics(userWith("viewer", scope), {})).text);
    expect([await isShownToViewer(dc1), await isShownToViewer(dc2)]).toEqual([isShown, false]);
  },
);

it.each([
  ["everything", /^ok/, administrator],
  [
    "dc1",
    /^forbidden/,
    { ...administrator, grants: [...userWith("operator").grants, { role: "administrator", ...dc1 }] },
  ],
])("an operator who administers %s gets %s for a silence of everything", async (_, outcome, caller) => {
  expect(await refusal(snapkeep.execute("silences.create", { clusterId: null, ...anHour }, caller))).toMatch(
    outcome,
  );
});

it.each([
  ["everything", ["dc1", "dc2"], userWith("operator")],
  ["dc1", ["dc1"], userWith("operator", dc1)],
])("an operator of %s who names the alerts of both datacenters silences %j", async (_, silenced, caller) => {
  const { alarms } = await snapkeep.execute("alerts.list", {});
  const alerts = alarms.filter(({ condition }) => condition === "restore").map(({ id }) => id);
  const { id } = await snapkeep.execute("silences.create", { alerts, ...anHour }, caller);
  expect((await findSilence(id))?.places.map(({ datacenter }) => datacenter).sort()).toEqual(silenced);
});

it.each([
  ["an operator of dc1", "ok", userWith("operator", dc1)],
  ["an operator of dc2", "not_found", userWith("operator", dc2)],
  ["a viewer of dc1", "forbidden", userWith("viewer", dc1)],
])("%s gets %s for ending a silence of dc1", async (_, outcome, caller) => {
  const { id } = await snapkeep.execute("silences.create", { ...dc1, ...anHour });
  expect(await refusal(snapkeep.execute("silences.end", { id }, caller))).toMatch(new RegExp(`^${outcome}`));
  expect((await findSilence(id)) === undefined).toBe(outcome === "ok");
});
