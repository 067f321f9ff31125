import { afterAll, beforeAll, expect, it } from "vitest";
import { createSameDiskOrHostDetector } from "#core/backup/destinations/coverage/shared-loss.ts";
import { createCopyStore, createDrivers } from "#core/backup/destinations/index.ts";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import { driverConfig } from "#core/engine/storage/contract.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { createManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { type ApprovalFixture, at, dc1, openApprovalFixture } from "#testing/fixtures/approval-fixture.ts";
import { createProtectionService, type ProtectionService } from "./service.ts";
import { createProtectionSettingsReader } from "./settings.ts";
import { createProtectionStore } from "./store.ts";

const box = createSecretBox("a key for tests, and for nothing else");
const drivers = createDrivers({
  managed: createManagedSettings(),
  box,
  targets: createTargetPolicy(false),
  deletion: { withoutDeleteMethods: (driver) => ({ ...driver, [Symbol.dispose]: driver.close }) },
  isRehearsal: false,
});
const made = { enabled: true, byName: "ada", createdAt: at(0), updatedAt: at(0) };
const status = {
  ...dc1,
  lastGood: { id: "s-1", takenAt: at(-hourMs).toISOString() },
  lastProven: null,
  objectiveMinutes: 60,
};

let fixture: ApprovalFixture;
let protection: ProtectionService;
beforeAll(async () => {
  fixture = await openApprovalFixture();
  await fixture.reset();
  await fixture.addSnapshot("s-1", { takenAt: at(-hourMs) });
  await fixture.addSnapshot("s-2");
  const { db } = fixture;
  const detectByConfig = createSameDiskOrHostDetector(fixture.folder);
  protection = createProtectionService({
    store: createProtectionStore(db),
    copyStore: createCopyStore(db),
    detectSharedLoss: (destination) =>
      detectByConfig(destination.kind, drivers.tryDecryptConfig(destination)),
    readSettings: createProtectionSettingsReader({ db, box, drivers, clusters: fixture.services.clusters }),
    clock: { nowMs: () => at(0).getTime(), monotonicMs: () => 0 },
  });
});
afterAll(() => fixture.close());

const factOf = async (name: string) =>
  (await protection.readSafeguards([status]))[0]?.find((one) => one.name === name);

it('a new cluster lacks all five safeguards, and "not needed" applies only to the marked one', async () => {
  const states = async () => (await protection.readSafeguards([status])).flat().map(({ state }) => state);
  expect(await states()).toEqual(Array(5).fill("gap"));
  const by = { byName: "ada", reason: "a lab" };
  await protection.setNotNeededMark({ ...dc1, fact: "drill" }, by, fixture.prisma);
  await protection.setNotNeededMark({ clusterId: "c-other", fact: "copy" }, by, fixture.prisma);
  expect(await states()).toEqual(["gap", "gap", "gap", "not_needed", "gap"]);
  expect(await factOf("drill")).toMatchObject({
    notNeeded: by,
    action: { kind: "drill", snapshotId: "s-1" },
  });
  await protection.setNotNeededMark({ ...dc1, fact: "drill" }, null, fixture.prisma);
  expect(await states()).toEqual(Array(5).fill("gap"));
});

it("a failed run counts until a later one of this datacenter succeeds", async () => {
  const times = { cron: "0 * * * *", timeZone: "UTC", spreadSeconds: 0, maxStaleMs: 0 };
  await fixture.prisma.schedule.create({
    data: {
      id: "p",
      clusterId: dc1.clusterId,
      mode: "consistent",
      staleWithoutLeader: false,
      ...times,
      ...made,
    },
  });
  const runs: [Prisma.ScheduleRunCreateInput["state"], number, string, string][] = [
    ["failed", -5, "dc1", "gap"],
    ["verified", -6, "dc1", "gap"],
    ["running", -4, "dc1", "gap"],
    ["verified", -3, "dc2", "gap"],
    ["verified", 1, "dc1", "gap"],
    ["verified", -2, "dc1", "ok"],
  ];
  for (const [state, hours, datacenter, expected] of runs) {
    const where = { scheduleId: "p", ...dc1, clusterName: "prod", datacenter };
    await fixture.prisma.scheduleRun.create({
      data: { id: `${hours}`, state, dueAt: at(hours * hourMs), ...where },
    });
    expect([hours, (await factOf("schedule"))?.state]).toEqual([hours, expected]);
  }
});

it("a failed delivery counts from its first attempt until a later one arrives", async () => {
  const sealedConfig = box.encrypt(
    JSON.stringify({ kind: "slack", url: "https://chat.invalid" }),
    "channel:n",
  );
  await fixture.prisma.channel.create({
    data: {
      id: "n",
      name: "ops",
      kind: "slack",
      sealedConfig,
      leastSeverity: "critical",
      repeatHours: 0,
      ...made,
    },
  });
  expect(await factOf("notified")).toMatchObject({ state: "ok", detail: "Slack (untested)" });
  const deliveries = [
    ["waiting", 1, "gap"],
    ["waiting", 0, "gap"],
    ["sent", 1, "ok"],
    ["failed", 8, "gap"],
  ] as const;
  for (const [order, [state, attempts, expected]] of deliveries.entries()) {
    const message = { channelId: "n", channelName: "ops", kind: "raised", messageJson: "{}" } as const;
    await fixture.prisma.delivery.create({
      data: { id: `${order}`, state, attempts, at: at(order), ...message },
    });
    expect([order, await factOf("notified")]).toMatchObject([order, { state: expected, detail: "Slack" }]);
  }
});

it.each([
  ["in a bucket counts", { kind: "s3", bucket: "far" }, null, "good", "ok"],
  ["that is damaged doesn't count", { kind: "s3", bucket: "far" }, null, "damaged", "gap"],
  ["in a destination on hold doesn't count", { kind: "s3", bucket: "far" }, "missing", "good", "gap"],
  ["in a folder of this host doesn't count", { kind: "folder" }, null, "good", "gap"],
] as const)("as an off-host copy, a copy %s", async (_, config, heldFor, state, expected) => {
  await fixture.prisma.copy.deleteMany();
  await fixture.prisma.destination.deleteMany();
  const sealedConfig = drivers.encryptConfig("e", driverConfig.parse({ path: fixture.folder, ...config }));
  const kept = { checkDays: 7, outliveDays: 30, since: at(0), heldFor };
  await fixture.prisma.destination.create({
    data: { id: "e", name: "far", kind: config.kind, sealedConfig, ...kept, ...made },
  });
  const file = { objectName: "s-1.snap", bytes: 1, sha256: "checksum", takenAt: at(-hourMs) };
  await fixture.prisma.copy.create({
    data: { id: "e/s-1", destinationId: "e", snapshotId: "s-1", ...dc1, clusterName: "prod", state, ...file },
  });
  expect((await factOf("copy"))?.state).toBe(expected);
});
