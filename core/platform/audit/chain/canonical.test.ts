import { createHash, createHmac } from "node:crypto";
import { describe, expect, it } from "vitest";
import { plausibleRows } from "#testing/data/audit-log.ts";
import { firstPreviousHash } from "../contract.ts";
import {
  computeChainHash,
  createChainSigners,
  hashedColumns,
  toCanonicalFields,
  toCanonicalText,
  toStorableText,
} from "./canonical.ts";

const [row] = plausibleRows(1, Date.UTC(2026, 0, 1));

describe("the canonical form", () => {
  it("is one JSON array: its version, then every field in the order that never changes", () => {
    if (row === undefined) throw new Error("no row");
    const read: unknown = JSON.parse(toCanonicalText(toCanonicalFields(row)));
    expect(read).toEqual(["snapkeep-audit-1", ...hashedColumns.map((column) => row[column])]);
    expect(hashedColumns.join(" ")).toBe(
      "entry at actorKind actorId actorName role signedInWith address userAgent door action target targetId snapshotId clusterId datacenter reason outcome detail changesJson requestId correlationId",
    );
  });
});

describe("the hash and the seals", () => {
  it("can be recomputed with plain SHA-256 and HMAC", () => {
    const canonical = '["snapkeep-audit-1",1,"ключ"]';
    const hash = createHash("sha256").update(`${firstPreviousHash}\n${canonical}`, "utf8").digest("hex");
    expect(computeChainHash(firstPreviousHash, canonical)).toBe(hash);
    const seal = createHmac("sha256", "key").update(`entry\n1\n${hash}`).digest("hex");
    expect(createChainSigners("key").row(1, hash)).toBe(seal);
  });

  it("differ by purpose, so no seal is valid as one of another kind", () => {
    const seals = createChainSigners("key");
    expect(seals.row(1, "a")).not.toBe(seals.head(1, "a"));
    expect(seals.row(11, "a")).not.toBe(seals.row(1, "1a"));
  });
});

it("a text that can't be encoded in UTF-8 is stored as it will be read", () => {
  expect(toStorableText("a \ud800 b \udc00")).toBe("a \ufffd b \ufffd");
  expect(toStorableText("a\0b \uffff")).toBe("a␀b \ufffd");
  expect(toStorableText("\u{1f511} ключ")).toBe("\u{1f511} ключ");
});
