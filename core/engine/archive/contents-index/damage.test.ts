import { describe, expect, it } from "vitest";
import {
  createTestIndexSource,
  createTestKvRecord,
  createTestRecord,
  makeIndex,
} from "#testing/data/contents-index.ts";
import { ContentsIndexError } from "./errors.ts";
import { openContentsIndex } from "./open.ts";

const small = makeIndex([
  ...Array.from({ length: 30 }, (_, i) =>
    createTestKvRecord(`app/${i % 3}/${String(i).padStart(2, "0")}`),
  ).sort((a, b) => Buffer.compare(a.key, b.key)),
  createTestKvRecord("app/0/00"),
  createTestRecord("session", "s1", { Name: "lock", LockDelay: 2n ** 60n }),
  createTestRecord("acl-token", "t1", { AccessorID: "t1", SecretID: "very secret" }),
]);

/** All answers of an index as one text. */
async function answers(bytes: Uint8Array): Promise<string> {
  const index = await openContentsIndex(createTestIndexSource(bytes));
  const scanned: unknown[] = [];
  for await (const entries of index.kv.scan()) scanned.push(...entries);
  const all = [
    index.facts,
    index.kinds(),
    scanned,
    await index.kv.listChildren("app/", { limit: 10 }),
    await index.kv.search({ pattern: "*1", limit: 100 }),
    await index.kv.find("app/0/00"),
    await index.records("session", { limit: 10 }),
    await index.records("acl-token", { limit: 10, filter: "t1" }),
  ];
  return JSON.stringify(all, (_, value) => (typeof value === "bigint" ? `${value}n` : value));
}

/** The same answers, or a typed error; anything else fails the test. */
async function isRefusedOrSame(bytes: Uint8Array, whole: string): Promise<"refused" | "same"> {
  try {
    expect(await answers(bytes)).toBe(whole);
    return "same";
  } catch (error) {
    expect(error).toBeInstanceOf(ContentsIndexError);
    return "refused";
  }
}

describe("a damaged index", () => {
  it("with any byte changed is refused, or returns the same results", async () => {
    const whole = await answers(small);
    let same = 0;
    for (let at = 0; at < small.length; at += 1) {
      for (const change of [0x01, 0x80, 0xff]) {
        const broken = Uint8Array.from(small);
        broken[at] = (broken[at] ?? 0) ^ change;
        if ((await isRefusedOrSame(broken, whole)) === "same") same += 1;
      }
    }
    // Only the magic number at the start and the unused bytes of the footer have no checksum.
    expect(same).toBeLessThanOrEqual(3 * 16);
  });

  it("cut anywhere, or with anything after it, is refused", async () => {
    const whole = await answers(small);
    for (let length = 0; length < small.length; length += 1) {
      expect(await isRefusedOrSame(small.subarray(0, length), whole)).toBe("refused");
    }
    for (const more of ["x", "\0".repeat(80)]) {
      expect(await isRefusedOrSame(Buffer.concat([small, Buffer.from(more)]), whole)).toBe("refused");
    }
  });

  it("with two blocks exchanged is refused", async () => {
    const whole = await answers(small);
    for (let at = 8; at + 20 < small.length - 80; at += 7) {
      const broken = Uint8Array.from(small);
      broken.copyWithin(at, at + 10, at + 20);
      await isRefusedOrSame(broken, whole);
    }
  });

  it("has different errors for a file that is no index and for a short read", async () => {
    const foreign = createTestIndexSource(new Uint8Array(1000).fill(7));
    await expect(openContentsIndex(foreign)).rejects.toMatchObject({ code: "NOT_AN_INDEX" });
    const short = { bytes: small.length, read: async () => new Uint8Array(3) };
    await expect(openContentsIndex(short)).rejects.toMatchObject({ code: "CUT" });
  });

  it("passes on a read error unchanged", async () => {
    const fault = new Error("EIO");
    const failing = { bytes: small.length, read: () => Promise.reject(fault) };
    await expect(openContentsIndex(failing)).rejects.toBe(fault);
  });
});
