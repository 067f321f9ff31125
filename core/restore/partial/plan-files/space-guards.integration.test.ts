import path from "node:path";
import { describe, expect, it } from "vitest";
import { readFreeArchiveBytes } from "#core/engine/storage/index.ts";
import { readDiskSize } from "#core/kernel/files/disk-size.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  partialRestoreRow,
  prepareApprovalFixture,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { planReplacedAfterMs } from "../names.ts";
import { createPartialRestoreStore } from "../store.ts";
import { createPartialRestoreFiles } from "./files.ts";
import { createPlanSpaceCheck, readUnusedPlansBytes, smallPlanBytes } from "./plan-space.ts";
import { replaceUnusedPlans } from "./replace-plans.ts";

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});
const openFiles = () =>
  createPartialRestoreFiles(path.join(fixture.folder, "recoveries"), fixture.services.box);

describe("an unused plan", () => {
  type Row = NonNullable<Parameters<typeof partialRestoreRow>[1]>;
  type Situation = { old?: Row; newer?: Row; both?: Row; meanwhile?: () => Promise<unknown> };
  const toTokenRow = (id: string): Row => ({
    countsJson: JSON.stringify({ folderToken: { id, isOwnSnapshot: true } }),
  });
  const request = () =>
    fixture.prisma.approval.create({
      data: {
        id: "a-1",
        state: "waiting",
        operation: "recoveries.apply",
        basis: "v-old",
        ...dc1,
        text: "",
        byName: "ada",
        expiresAt: at(1),
      },
    });
  const apply = () => fixture.prisma.recovery.update({ where: { id: "v-old" }, data: { state: "applying" } });

  async function listPlansLeft({ old, newer, both, meanwhile }: Situation): Promise<string[]> {
    const revert = { selectionJson: '[{"folder":"a/"}]', ...both };
    const rows = [
      partialRestoreRow("v-old", { ...revert, plannedAt: at(-planReplacedAfterMs), ...old }),
      partialRestoreRow("v-new", { ...revert, ...newer }),
    ];
    await fixture.prisma.recovery.createMany({ data: rows });
    const files = openFiles();
    for (const { id } of rows)
      for (const kind of ["plan", "items"] as const) await (await files.openAppender(id, kind)).close();
    const store = createPartialRestoreStore(fixture.db);
    const listRevertsPlannedSince = (since: Date) => store.listRevertsPlannedSince(since).finally(meanwhile);
    await replaceUnusedPlans({ ...fixture.services, store: { ...store, listRevertsPlannedSince }, files });
    const isKept = await files.exists("v-old", "items");
    expect((await store.find("v-old"))?.state === "failed").toBe(!isKept);
    return (await files.listIdsWithValues()).sort();
  }

  it.each<[string, Situation]>([
    ["its user has a newer plan for the folder", {}],
    ["its token has one", { both: toTokenRow("k-1") }],
    ["that is still being created", { newer: { state: "planning" } }],
    ["that was applied", { newer: { state: "applied" } }],
    [
      "that is old, too",
      { newer: { plannedAt: at(-planReplacedAfterMs) }, old: { plannedAt: at(-2 * planReplacedAfterMs) } },
    ],
  ])("is replaced if %s", async (_, situation) => {
    expect(await listPlansLeft(situation)).toEqual(["v-new"]);
  });

  it.each<[string, Situation]>([
    ["it isn't quite ten minutes old", { old: { plannedAt: at(1 - planReplacedAfterMs) } }],
    ["it was applied", { old: { state: "applied" } }],
    ["it is still being created", { old: { state: "planning" } }],
    ["it is applied at that moment", { meanwhile: apply }],
    ["approval is requested at that moment", { meanwhile: request }],
    ["the newer plan has failed", { newer: { state: "failed" } }],
    ["the newer plan is for a subfolder", { newer: { selectionJson: '[{"folder":"a/b/"}]' } }],
    ["the newer plan is for another datacenter", { newer: { datacenter: "dc2" } }],
    ["the newer plan is for another cluster", { newer: { clusterId: null } }],
    ["the newer plan is another user's", { newer: { byUserId: "bob" } }],
    ["the newer plan is from its user's API token", { newer: { byName: "api:ci" } }],
    [
      "the newer plan is from another token of that name",
      { old: toTokenRow("k-1"), newer: toTokenRow("k-2") },
    ],
    ["neither is a revert", { both: { selectionJson: '[{"prefix":"a/"}]' } }],
    ["their selections are unreadable", { both: { selectionJson: '[{"folder":' } }],
  ])("stays if %s", async (_, situation) => {
    expect(await listPlansLeft(situation)).toEqual(["v-new", "v-old"]);
  });
});

describe("a new plan", () => {
  const createCheck = (
    nextArchivesBytes: number,
    archivesFolder = path.join(fixture.folder, "archives"),
    unusedBytes = 0,
  ) =>
    createPlanSpaceCheck(
      {
        folder: fixture.folder,
        archivesFolder,
        snapshots: { readNextArchivesBytes: async () => nextArchivesBytes },
      },
      unusedBytes,
    );
  const wholeDisk = Number.MAX_SAFE_INTEGER;

  it.each<[string, string, number, number, string?]>([
    ["the disk has space", "ok", smallPlanBytes, 0],
    ["the next snapshots need that space", "storage_full", smallPlanBytes, wholeDisk],
    ["they need it, but the plan is small", "ok", smallPlanBytes - 1, wholeDisk],
    ["the archives are on another disk", "ok", smallPlanBytes, wholeDisk, "/dev"],
  ])("if %s, gets %s", async (name, outcome, bytes, nextArchivesBytes, archivesFolder) => {
    const assertFits = createCheck(nextArchivesBytes, archivesFolder);
    const files = openFiles();
    const writeFiles = async (): Promise<void> => {
      for (const [kind, size] of [
        ["items", 1],
        ["plan", bytes - 1],
      ] as const) {
        const file = await files.openAppender(name, kind, assertFits);
        file.add(Buffer.alloc(size));
        await file.close();
      }
    };
    expect((await refusal(writeFiles())).split(":")[0]).toBe(outcome);
    expect(await files.readFileSize(name, "plan")).toBe(outcome === "ok" ? bytes - 1 : 0);
    await files.remove(name);
  });

  it.each<[string, string, NonNullable<Parameters<typeof partialRestoreRow>[1]>]>([
    ["is unused", "storage_full", {}],
    ["is still being created", "storage_full", { state: "planning" }],
    ["was applied", "ok", { state: "applied", appliedAt: at(0) }],
    ["has expired", "ok", { plannedAt: at(-dayMs) }],
    ["is another user's", "ok", { byUserId: "bob" }],
    ["is from an API token", "ok", { byName: "api:ci" }],
  ])("that is small, on a full disk, beside a megabyte that %s, gets %s", async (_, outcome, other) => {
    const store = createPartialRestoreStore(fixture.db);
    await store.create(partialRestoreRow("v-other", other));
    const plan = await store.create(partialRestoreRow("v-small"));
    const files = openFiles();
    for (const kind of ["plan", "items"] as const) {
      const file = await files.openAppender("v-other", kind);
      file.add(Buffer.alloc(smallPlanBytes / 2));
      await file.close();
    }
    const assertFits = createCheck(wholeDisk, undefined, await readUnusedPlansBytes({ store, files }, plan));
    await files.remove("v-other");
    expect((await refusal(assertFits(1))).split(":")[0]).toBe(outcome);
  });

  it("can't use the disk's reserve unless it is small", async () => {
    const { freeBytes } = await readDiskSize(fixture.folder);
    const halfIntoReserveBytes = (freeBytes + (await readFreeArchiveBytes(fixture.folder))) / 2;
    expect(await refusal(createCheck(0)(halfIntoReserveBytes))).toMatch(/^storage_full/);
  });
});
