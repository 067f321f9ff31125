import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Database, openDatabase } from "#core/engine/db/index.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createAccessStore } from "./store.ts";
import { createTicketService, type TicketKind, type TicketService, type TicketUse } from "./tickets.ts";

let folder: string;
let db: Database;
let tickets: TicketService;
let nowMs = 1_700_000_000_000;

const clock = { nowMs: () => nowMs, monotonicMs: () => 0 };
const build = (key: string) =>
  createTicketService({ store: createAccessStore(db), box: createSecretBox(key), clock });

beforeAll(async () => {
  folder = makeTempFolder("snapkeep-tickets-");
  db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  tickets = build("a-master-key-of-at-least-32-characters");
});
afterAll(async () => {
  await db?.close();
  removeTempFolder(folder);
});

const issue = (by = tickets) =>
  by.issue(
    { kind: "download", objectId: "s-1", userId: "u-1", correlationId: "x-1", context: { a: 1 } },
    db.prisma,
  );

async function redeem(
  text: string,
  userId = "u-1",
  kind: TicketKind = "download",
  use: TicketUse = "once",
): Promise<string> {
  try {
    return (await tickets.redeem(kind, text, userId, use)).objectId;
  } catch (error) {
    if (!isAppError(error)) throw error;
    return error.code;
  }
}

describe("a ticket", () => {
  it("opens its object once, and returns the request it was created for", async () => {
    const { text } = await issue();
    expect(await tickets.redeem("download", text, "u-1")).toEqual({
      objectId: "s-1",
      userId: "u-1",
      correlationId: "x-1",
      contextJson: '{"a":1}',
      isResumed: false,
    });
    expect(await redeem(text)).toBe("ticket_invalid");
  });

  it("works for only one of ten simultaneous requests", async () => {
    const { text } = await issue();
    const answers = await Promise.all(Array.from({ length: 10 }, () => redeem(text)));
    expect(answers.filter((answer) => answer === "s-1")).toHaveLength(1);
  });

  it("isn't used up by a HEAD request", async () => {
    const { text } = await issue();
    expect(await redeem(text, "u-1", "download", "look")).toBe("s-1");
    expect(await redeem(text, "u-1", "download", "look")).toBe("s-1");
    expect(await redeem(text)).toBe("s-1");
    expect(await redeem(text, "u-1", "download", "look")).toBe("ticket_invalid");
  });

  it("can resume an interrupted download for half a day, but only for its user", async () => {
    const { text } = await issue();
    const rest = (userId = "u-1", kind: TicketKind = "download") => redeem(text, userId, kind, "resume");
    expect(await redeem(text)).toBe("s-1");
    nowMs += 12 * 3_600_000 - 1;
    expect(await tickets.redeem("download", text, "u-1", "resume")).toMatchObject({ isResumed: true });
    expect([await rest("u-2"), await rest("u-1", "export"), await redeem(text)]).toEqual(
      Array(3).fill("ticket_invalid"),
    );
    nowMs += 1;
    expect(await rest()).toBe("ticket_invalid");
  });

  it("can't be used for ranges after its minute if it wasn't used before", async () => {
    const { text } = await issue();
    nowMs += 60_000;
    expect(await redeem(text, "u-1", "download", "resume")).toBe("ticket_invalid");
  });

  it("is valid for a minute", async () => {
    const [early, late] = [await issue(), await issue()];
    expect(late.expiresAt.getTime()).toBe(nowMs + 60_000);
    nowMs += 59_999;
    expect(await redeem(early.text)).toBe("s-1");
    nowMs += 1;
    expect(await redeem(late.text, "u-1", "download", "look")).toBe("ticket_invalid");
    expect(await redeem(late.text)).toBe("ticket_invalid");
  });

  it("works for no other user or object, and not with another signature", async () => {
    const { text } = await issue();
    const [id = "", signature = ""] = text.split(".");
    const foreign = await issue(build("another-master-key-of-32-characters-"));
    expect(await redeem(text, "u-2")).toBe("ticket_invalid");
    expect(await redeem(text, "u-1", "upload")).toBe("ticket_invalid");
    for (const changed of [
      id,
      `${id}.`,
      `${id}.${"0".repeat(32)}`,
      `${id}.${signature.slice(1)}`,
      `t-none.${signature}`,
      "",
      ".",
    ]) {
      expect(await redeem(changed), changed).toBe("ticket_invalid");
    }
    expect(await redeem(foreign.text)).toBe("ticket_invalid");
    expect(await redeem(text)).toBe("s-1");
  });

  it("isn't there when its transaction was rolled back", async () => {
    let text = "";
    const work = db.transaction(async (tx) => {
      ({ text } = await tickets.issue(
        { kind: "upload", objectId: "s-2", userId: "u-1", correlationId: "x-2" },
        tx,
      ));
      throw new Error("on purpose");
    });
    await expect(work).rejects.toThrow("on purpose");
    expect(await redeem(text, "u-1", "upload")).toBe("ticket_invalid");
  });

  it("is deleted a day later; the cleanup reports unused ones", async () => {
    await db.prisma.ticket.deleteMany();
    const [used, unused] = [await issue(), await issue()];
    await redeem(used.text);
    nowMs += 24 * 3_600_000 + 60_000;
    expect(await tickets.sweep()).toEqual([]);
    nowMs += 1;
    expect((await tickets.sweep()).map((row) => row.id)).toEqual([unused.text.split(".")[0]]);
    expect(await db.prisma.ticket.count()).toBe(0);
  });
});
