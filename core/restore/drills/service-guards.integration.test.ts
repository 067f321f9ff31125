import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { beforeEach, expect, it } from "vitest";
import { createManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import { createSystemSubject } from "#core/platform/audit/index.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { writeArchive } from "#testing/data/archive-writer.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  prepareApprovalFixture,
  system,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { drillListInput, saveDrillScheduleInput } from "./contract.ts";
import { createDrillService, type DrillService } from "./service.ts";
import { createDrillStore } from "./store.ts";

const where = { CONSUL_BIN: (await findConsul({ fetch: true })).path };
const subject = createSystemSubject({
  action: "snapshot.drill",
  by: "test",
  target: { id: null, label: "" },
});
let fixture: ApprovalFixture;
let drills: DrillService;
let scheduleId: string;

const archiveFile = () => path.join(fixture.folder, "archives", "s.snap");
const saveSchedule = (timeZone: string) =>
  drills.saveSchedule(
    saveDrillScheduleInput.parse({ ...dc1, cron: "0 3 * * *", timeZone }),
    "ada",
    fixture.prisma,
  );
const prepare = () =>
  fixture.act(system, (context) => drills.prepareDrillJob("s", context), {
    kind: "slot",
    scheduleId,
    due: at(0),
  });

prepareApprovalFixture((opened) => {
  fixture = opened;
});
beforeEach(async () => {
  await fixture.prisma.drill.deleteMany();
  await fixture.prisma.drillSchedule.deleteMany();
  await fixture.addSnapshot("s");
  drills = createDrillService({
    ...fixture.services,
    store: createDrillStore(fixture.db),
    folder: path.join(fixture.folder, "drills"),
    managed: createManagedSettings(),
    where,
    timeLimitMs: 60_000,
  });
  scheduleId = (await saveSchedule("UTC")).after.id;
});

async function takeSlot(): Promise<void> {
  await prepare();
  await fixture.prisma.drill.updateMany({ data: { state: "passed" } });
}

it.each<[string, RegExp, boolean, () => unknown]>([
  ["nothing is wrong", /^ok/, true, () => undefined],
  ["another one runs", /is already running/, true, prepare],
  ["Snapkeep stops", /^stopping/, true, () => drills.stop()],
  ["its scheduled time already had a drill", /has already run/, false, takeSlot],
  [
    "the archive is corrupt",
    /^archive_invalid/,
    false,
    () => fixture.prisma.snapshot.updateMany({ data: { state: "corrupt" } }),
  ],
])("if %s, a drill gets %s, and the next one has to wait: %s", async (_, outcome, isBusy, change) => {
  await change();
  expect(await refusal(prepare())).toMatch(outcome);
  expect(await drills.isBusy()).toBe(isBusy);
});

it.each([
  ["dc1", 1],
  ["dc2", 0],
])("a viewer of %s sees %i of the drills and schedules of dc1", async (datacenter, count) => {
  await prepare();
  const reach = [{ ...dc1, datacenter }];
  expect((await drills.listPage(drillListInput.parse({}), reach)).rows).toHaveLength(count);
  expect(await drills.listSchedules(reach)).toHaveLength(count);
});

it.each([
  ["Europe/Dublin", "Europe/Dublin"],
  ["IST", "UTC"],
])("after saving the time zone %s, the schedule has %s", async (given, timeZone) => {
  await refusal(saveSchedule(given));
  expect(await drills.listSchedules(null)).toMatchObject([{ timeZone }]);
});

it.each([
  [false, /^ok/],
  [true, /^conflict: The drill finished before/],
])("if a stop has ended the drill first (%s), cancelling gets %s", async (isStopped, outcome) => {
  const { id, start } = await prepare();
  // Without its archive, the drill starts no Consul.
  rmSync(archiveFile());
  const ended = Promise.all([start(subject), isStopped && drills.stop()]);
  expect(await refusal(drills.cancel(id, "ada"))).toMatch(outcome);
  await ended;
});

it.each<[string, RegExp, () => void]>([
  ["missing", /missing/, () => rmSync(archiveFile())],
  ["damaged", /failed verification/, () => writeFileSync(archiveFile(), writeArchive().fill(0, 100, 120))],
])(
  "if a drill finds its archive %s, it says so, and the snapshot no longer counts as good",
  async (_, text, change) => {
    const { id, start } = await prepare();
    change();
    await start(subject);
    expect(await drills.get(id)).toMatchObject({ state: "failed", outcomeText: expect.stringMatching(text) });
    expect(await fixture.services.snapshots.get("s")).toMatchObject({ state: "corrupt", drill: null });
  },
);
