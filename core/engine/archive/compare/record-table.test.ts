import * as fc from "fast-check";
import { expect, it } from "vitest";
import { encodeMsgpack, type MsgpackValue } from "#testing/data/archive-writer.ts";
import { decodeNonKvRecord } from "../records/decode-other.ts";
import { compareTables } from "./compare-tables.ts";
import { createRecordTables } from "./record-table.ts";

type Arrival = readonly [side: 0 | 1, raw: Buffer];

const node = (Node: string, NodeMeta: MsgpackValue = {}, type = 0) =>
  Buffer.concat([Buffer.of(type), encodeMsgpack({ Node, NodeMeta })]);

function compare(arrivals: readonly Arrival[], { decodesAll = false } = {}) {
  const sides = createRecordTables();
  let decoded = 0;
  for (const [offset, [side, raw]] of arrivals.entries()) {
    if (!decodesAll && sides[side].recognizes(raw)) continue;
    sides[side].add(decodeNonKvRecord(raw, offset, 100), raw);
    decoded += 1;
  }
  const findings = [...compareTables(sides[0].table, sides[1].table, { version: null, primary: null })];
  return { findings, decoded };
}

it("finds the same as if it decoded every record, in whatever order they arrive", async () => {
  const metadata = fc.constantFrom({ a: "1", b: "2" }, { b: "2", a: "1" }, { a: "2", b: "1" });
  const raw = fc
    .tuple(fc.constantFrom("a", "b"), metadata, fc.constantFrom(0, 0, 120))
    .map((parts) => node(...parts));
  const arrivals = fc.array(fc.tuple(fc.constantFrom(0, 1), raw), { maxLength: 20, size: "max" });
  const property = fc.property(arrivals, (all) => {
    expect(compare(all).findings).toEqual(compare(all, { decodesAll: true }).findings);
  });
  await fc.assert(property, { numRuns: 500 });
});

it("decodes one record of each pair, and both only after a gap", () => {
  const from = (side: 0 | 1, names: string) => [...names].map((name): Arrival => [side, node(name)]);
  expect(compare([...from(0, "abcde"), ...from(1, "acdefg"), ...from(0, "fg")]).decoded).toBe(8);
});

it("decodes both records if they name a version of Consul", () => {
  const server = node("server", { "consul-version": "1.21.4" });
  expect(compare(([0, 1] as const).map((side) => [side, server])).decoded).toBe(2);
});
