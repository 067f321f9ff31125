import { Readable } from "node:stream";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import { createAccessStore } from "#core/platform/access/store.ts";
import { createTicketService, type TicketKind } from "#core/platform/access/tickets.ts";
import {
  type ApprovalFixture,
  dc1,
  openApprovalFixture,
  request,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createStreams } from "./streams.ts";

let fixture: ApprovalFixture;
beforeAll(async () => {
  fixture = await openApprovalFixture();
  await fixture.reset();
  await fixture.addSnapshot("s-1");
});
afterAll(() => fixture.close());

const here = user("ada", "administrator", dc1);
const elsewhere = user("ada", "administrator", { ...dc1, datacenter: "dc2" });
const comparison = { a: dc1, b: { ...dc1, datacenter: "dc2" } } as ReturnType<
  ApprovalFixture["services"]["comparisons"]["get"]
>;
const upload = {
  ...dc1,
  fileName: "a.snap",
  bytes: 100,
  clusterName: "prod",
  byName: "ada",
  requestId: "req-1",
};

// The cases for the download of a folder are in core/inspect/contents/export-guards.integration.test.ts.
it.each<[Exclude<TicketKind, "folder-export">, string, string, UserCaller]>([
  ["download", "ok", "still has the role", here],
  ["download", "forbidden", "is only a viewer now", user("ada", "viewer")],
  ["download", "forbidden", "has another datacenter now", elsewhere],
  ["audit-export", "ok", "still has the role", user("ada")],
  ["audit-export", "forbidden", "has only one datacenter now", here],
  ["export", "ok", "still has the role", user("ada")],
  ["export", "forbidden", "has only the first side now", here],
  ["export", "forbidden", "has only the second side now", elsewhere],
  ["upload", "invalid_input", "sends another size", here],
  ["upload", "forbidden", "is only a viewer now", user("ada", "viewer")],
  ["upload", "forbidden", "has another datacenter now", elsewhere],
])("a link for one %s gets %s if its user %s", async (kind, outcome, _, caller) => {
  const tickets = createTicketService({ ...fixture.services, store: createAccessStore(fixture.db) });
  const runIfPostponedAndGet = vi.fn(async () => comparison);
  const comparisons = { ...fixture.services.comparisons, get: () => comparison, runIfPostponedAndGet };
  const streams = createStreams({
    ...fixture.services,
    tickets,
    comparisons,
    differences: { loadSearchFilter: vi.fn() },
  });
  const context = kind === "upload" ? upload : { format: "csv", id: "s-1" };
  const { text } = await tickets.issue(
    { kind, context, objectId: "s-1", userId: "ada", correlationId: "x" },
    fixture.prisma,
  );
  const transfers = {
    download: () => streams.download(text, caller, request, "once"),
    "audit-export": () => streams.exportAudit(text, caller, request),
    export: () => streams.exportDifferences(text, caller, request),
    upload: () => streams.upload(text, caller, request, Readable.from([]), 99),
  };
  expect(await refusal(transfers[kind]())).toMatch(new RegExp(`^${outcome}`));
  expect(runIfPostponedAndGet).toHaveBeenCalledTimes(Number(kind === "export" && outcome === "ok"));
});
