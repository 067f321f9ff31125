import { afterAll, beforeAll, expect, it } from "vitest";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { openAccess, type TestAccess } from "#testing/fixtures/access-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import type { TicketKind, TicketUse } from "./tickets.ts";

type Redemption = {
  kind?: TicketKind;
  userId?: string;
  use?: TicketUse;
  before?: TicketUse;
  afterMs?: number;
  signature?: string;
  objectId?: string;
};

let fixture: TestAccess;
beforeAll(async () => {
  fixture = await openAccess();
});
afterAll(() => fixture.remove());

it.each<[string, boolean, Redemption]>([
  ["at once", true, {}],
  ["for an upload", false, { kind: "upload" }],
  ["by another user", false, { userId: "bob" }],
  ["without its signature", false, { signature: "" }],
  ["with another signature", false, { signature: "a".repeat(32) }],
  ["after its row got another snapshot", false, { objectId: "s-2" }],
  ["after a minute", false, { afterMs: minuteMs }],
  ["twice", false, { before: "once" }],
  ["after a HEAD request", true, { before: "look" }],
  ["for a HEAD request after its use", false, { before: "once", use: "look" }],
  ["for a HEAD request after a minute", false, { afterMs: minuteMs, use: "look" }],
  ["to resume after 11 hours", true, { before: "once", use: "resume", afterMs: 11 * hourMs }],
  ["to resume after 12 hours", false, { before: "once", use: "resume", afterMs: 12 * hourMs }],
  ["to resume what never began", false, { use: "resume", afterMs: minuteMs }],
  ["to resume another user's download", false, { before: "once", use: "resume", userId: "bob" }],
])("a download link that is used %s works: %s", async (_, works, redemption) => {
  const { kind = "download", userId = "ada", objectId = "s-1", afterMs = 0, before, use } = redemption;
  const { tickets } = fixture.access;
  const { prisma } = fixture.db;
  const { text } = await tickets.issue(
    { kind: "download", objectId: "s-1", userId: "ada", correlationId: "x" },
    prisma,
  );
  if (before !== undefined) await tickets.redeem("download", text, "ada", before);
  await prisma.ticket.updateMany({ data: { objectId } });
  fixture.pass(afterMs);
  const [id, signature] = text.split(".");
  const link = `${id}.${redemption.signature ?? signature}`;
  expect(await refusal(tickets.redeem(kind, link, userId, use))).toMatch(works ? /^ok$/ : /^ticket_invalid/);
});
