import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  type AuditFixture,
  actOf,
  type Intruder,
  openAuditFixture,
} from "#testing/fixtures/audit-fixture.ts";
import type { AuditService } from "../service.ts";
import type { AnchorSettings } from "./anchors.ts";

let fixture: AuditFixture;
let audit: AuditService;
let posted: number[];

const anchors = (more: Partial<AnchorSettings> = {}): AnchorSettings => ({
  file: null,
  url: null,
  everyMs: 60_000,
  post: async (_url, { entry }) => void posted.push(entry),
  ...more,
});

beforeEach(async () => {
  posted = [];
  fixture = await openAuditFixture({ anchors: anchors() });
  audit = fixture.audit;
});
afterEach(() => fixture.close());

const own = () => path.join(fixture.archives, "anchors.jsonl");
const lines = () =>
  readFileSync(own(), "utf8")
    .trim()
    .split("\n")
    .map((line): unknown => JSON.parse(line));
const verdict = async (of = audit) => {
  const { state, broken } = await of.verify();
  return broken === null ? state : `${broken.kind} ${broken.entry}: ${broken.words}`;
};
async function write(count: number, to = audit): Promise<void> {
  for (let i = 0; i < count; i += 1) {
    fixture.now.ms += 1_000;
    await to.write(actOf(), "ok");
  }
}
const wipe = async (ask: Intruder) => {
  for (const table of ["AuditEntry", "AuditHead", "AuditSegment"]) await ask(`DELETE FROM "${table}"`);
};
/** Another process with the same database, like the next start. */
const nextStart = async (more: Partial<AnchorSettings> = {}) => {
  const next = (await fixture.another({ anchors: anchors(more) })).audit;
  await next.prepareChainAndSearchIndex();
  return next;
};

describe("the data folder contains a file with anchors by default", () => {
  it("that gets a line with entry, hash and time each time that the log has grown", async () => {
    expect(await audit.anchors.queueAnchorRound()).toBe(true);
    expect(existsSync(own())).toBe(false);
    await write(2);
    await audit.anchors.queueAnchorRound();
    await audit.anchors.queueAnchorRound();
    await write(1);
    await audit.anchors.queueAnchorRound();
    const { hash } = await audit.get(3);
    expect(lines()).toEqual([
      expect.objectContaining({ entry: 2 }),
      { at: "2026-07-23T03:14:05.005Z", entry: 3, hash },
    ]);
    expect(await audit.verify()).toMatchObject({ state: "intact", anchors: { checked: 1, lastEntry: 3 } });
  });

  it("at the start and at the stop, too", async () => {
    await write(2);
    audit.anchors.start();
    await expect.poll(() => existsSync(own()) && lines().length, { timeout: 30_000 }).toBe(1);
    await write(2);
    await audit.anchors.stop();
    expect(lines()).toMatchObject([{ entry: 2 }, { entry: 4 }]);
  });
});

describe("the anchor file reveals", () => {
  beforeEach(async () => {
    await write(5);
    await audit.anchors.queueAnchorRound();
  });

  it("a log that was emptied together with its head and its segments", async () => {
    await fixture.tamper(wipe);
    expect(await verdict()).toBe(
      "anchor 1: The log is empty, but an anchor exists for entry 5. All entries were deleted.",
    );
  });

  it("changes made before Snapkeep continued, restarted and wrote more entries", async () => {
    await fixture.tamper(async (ask) => {
      await wipe(ask);
      await ask(`DELETE FROM "Setting"`);
    });
    const next = await nextStart();
    await write(1, next);
    expect(await verdict(next)).toMatch(/^anchor 5: .*The latest entries were deleted/);
    await write(8, next);
    expect(await verdict(next)).toMatch(/^anchor 5: .*doesn't match its anchor/);
    // A new anchor can't hide this: none is written for a log that lost entries.
    expect(await next.anchors.queueAnchorRound()).toBe(false);
    expect(lines()).toHaveLength(1);
    expect(fixture.logged.at(-1)).toMatchObject({ where: "file" });
  });

  it("a tail that was cut off with a once genuine head, even after new entries", async () => {
    const [head] = await fixture.raw((ask) => ask(`SELECT * FROM "AuditHead"`));
    await write(4);
    await audit.anchors.queueAnchorRound();
    await fixture.tamper(async (ask) => {
      await ask(`DELETE FROM "AuditEntry" WHERE "entry" > 5`);
      const values = [head?.entry, head?.hash, head?.seal];
      await ask(`UPDATE "AuditHead" SET "entry" = ?, "hash" = ?, "seal" = ?`, ...values);
    });
    const next = await nextStart();
    await write(10, next);
    expect(await next.anchors.queueAnchorRound()).toBe(false);
    expect(await verdict(next)).toMatch(/^anchor 9: /);
  });

  it("a missing, empty or replaced anchor file, which isn't created again", async () => {
    const text = readFileSync(own(), "utf8");
    rmSync(own());
    expect(await verdict()).toMatch(/^anchor 1: Anchor file anchors.jsonl is missing or empty/);
    expect(await verdict(await nextStart())).toMatch(/^anchor 1: /);
    await write(1);
    expect(await audit.anchors.queueAnchorRound()).toBe(false);
    expect(existsSync(own())).toBe(false);
    writeFileSync(own(), "");
    expect(await verdict()).toMatch(/^anchor 1: .*is missing or empty/);
    const { hash } = await audit.get(6);
    writeFileSync(own(), `${JSON.stringify({ at: "2026-07-23T03:14:08.005Z", entry: 6, hash })}\n`);
    expect(await verdict()).toMatch(/^anchor 1: .*was changed/);
    writeFileSync(own(), text);
    expect(await verdict()).toBe("intact");
  });

  it("nothing if the anchored entries were moved to an archive file", async () => {
    const small = (await fixture.another({ anchors: anchors(), entriesPerSegment: 5 })).audit;
    await write(3, small);
    fixture.now.ms += 40 * 24 * 3_600_000;
    expect(await small.archive(30)).toMatchObject({ archivedThrough: 5 });
    expect(await small.anchors.queueAnchorRound()).toBe(true);
    expect(lines()).toMatchObject([{ entry: 5 }, { entry: 8 }]);
    expect(await verdict(small)).toBe("intact");
  });
});

it("a file that a setting names and that vanished does not count for one without anchors", async () => {
  const file = path.join(fixture.folder, "elsewhere", "anchors.txt");
  const next = await nextStart({ own: false, file });
  await write(3, next);
  await next.anchors.queueAnchorRound();
  expect(await verdict(next)).toBe("intact");
  rmSync(file);
  expect(await verdict(next)).toMatch(/^anchor 1: Anchor file anchors.txt is missing or empty/);
});

describe("an address gets no entry lower than", () => {
  const url = "https://anchors.example/";

  it("its last anchor", async () => {
    const next = await nextStart({ own: false, url });
    await write(4, next);
    await next.anchors.queueAnchorRound();
    await fixture.tamper(wipe);
    await write(2, next);
    expect(await next.anchors.queueAnchorRound()).toBe(false);
    expect(posted).toEqual([4]);
    expect(fixture.logged.at(-1)).toMatchObject({ where: "url" });
  });

  it("the last anchor in the data folder, also after a start", async () => {
    await write(4);
    await audit.anchors.queueAnchorRound();
    await fixture.tamper(wipe);
    const next = await nextStart({ url });
    await write(2, next);
    expect(await next.anchors.queueAnchorRound()).toBe(false);
    expect(posted).toEqual([]);
  });
});

it("a log with many anchors is compared with the latest, because the chain proves all the others", async () => {
  await write(1);
  await audit.anchors.queueAnchorRound();
  await write(30);
  for (let i = 0; i < 20; i += 1) {
    await write(1);
    await audit.anchors.queueAnchorRound();
  }
  expect(lines()).toHaveLength(21);
  expect(await audit.verify()).toMatchObject({ state: "intact", anchors: { checked: 1, lastEntry: 51 } });
});
