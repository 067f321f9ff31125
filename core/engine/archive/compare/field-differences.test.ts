import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { DecodedFieldValue, RecordFields } from "../records/visitor.ts";
import { toCanonicalRecord } from "./canonical.ts";
import { diffRecordFields } from "./field-differences.ts";

const { value } = fc.letrec<{ value: DecodedFieldValue }>((tie) => ({
  value: fc.oneof(
    { depthSize: "small" },
    fc.constantFrom<DecodedFieldValue>(null, true, false, 0, 1, "", "a", 2n ** 60n),
    fc.constantFrom<DecodedFieldValue>(new Uint8Array(), new Uint8Array([1])),
    fc.array(tie("value"), { maxLength: 4 }),
    fc.dictionary(fc.constantFrom("Name", "Meta", "x-y", "ModifyIndex"), tie("value"), { maxKeys: 4 }),
  ),
}));
const fields: fc.Arbitrary<RecordFields> = fc.dictionary(
  fc.constantFrom("ID", "Meta", "Tags", "Check", "CreateIndex"),
  value,
  { maxKeys: 5 },
);

/** The same value with the entries of every map reversed. */
function turned(from: DecodedFieldValue): DecodedFieldValue {
  if (from === null || typeof from !== "object" || from instanceof Uint8Array) {
    return from;
  }
  return Array.isArray(from)
    ? from.map(turned)
    : Object.fromEntries(
        Object.entries(from)
          .reverse()
          .map(([name, item]) => [name, turned(item)]),
      );
}

describe("diffFields", () => {
  it("finds a difference exactly where the comparison finds one, churn or not", async () => {
    await fc.assert(
      fc.property(fields, fields, (before, after) => {
        const found = diffRecordFields(before, after);
        const [a, b] = [toCanonicalRecord(before, {}), toCanonicalRecord(after, {})];
        expect(found.length > 0).toBe(a.content !== b.content || a.churn !== b.churn);
      }),
      { numRuns: 700 },
    );
  });

  it("attributes the same differences to Consul as the comparison does, for any names", async () => {
    const names = [
      "Service",
      "TaggedAddresses",
      "consul-virtual",
      "Entry",
      "Subsets",
      "Limits",
      "JWT",
      "Hash",
    ];
    const { inner } = fc.letrec<{ inner: DecodedFieldValue }>((tie) => ({
      inner: fc.oneof(
        { depthSize: "small" },
        fc.constantFrom<DecodedFieldValue>(null, 0, 1, "", "a"),
        fc.array(tie("inner"), { maxLength: 2 }),
        fc.dictionary(fc.constantFrom(...names), tie("inner"), { maxKeys: 3 }),
      ),
    }));
    const some = fc.dictionary(fc.constantFrom(...names), inner, { maxKeys: 4 });
    const owners = fc.constantFrom(
      { kind: "service", identity: "n/s" } as const,
      { kind: "config-entry", identity: "proxy-defaults/global" } as const,
    );
    await fc.assert(
      fc.property(some, some, owners, (before, after, owner) => {
        const [a, b] = [toCanonicalRecord(before, owner), toCanonicalRecord(after, owner)];
        const isSomebodys = diffRecordFields(before, after, owner).some(({ churn }) => !churn);
        expect(isSomebodys).toBe(a.content !== b.content);
      }),
      { numRuns: 700 },
    );
  });

  it("ignores the order of maps", async () => {
    await fc.assert(
      fc.property(fields, (before) => {
        expect(diffRecordFields(before, turned(before) as RecordFields)).toEqual([]);
        expect(toCanonicalRecord(turned(before) as RecordFields, {})).toEqual(toCanonicalRecord(before, {}));
      }),
      { numRuns: 500 },
    );
  });

  it("lists each field with its path, and marks churn", () => {
    const before = {
      Check: { Status: "passing", Output: "a", ModifyIndex: 1 },
      Node: "n",
      NodeMeta: { a: "1" },
    };
    const after = {
      Check: { Status: "critical", Output: "b", ModifyIndex: 2 },
      Node: "n",
      NodeMeta: { a: "2" },
    };
    expect(diffRecordFields(before, after, { kind: "check", identity: "n/c" })).toEqual([
      { path: ["Check", "ModifyIndex"], before: 1, after: 2, churn: true },
      { path: ["Check", "Output"], before: "a", after: "b", churn: true },
      { path: ["Check", "Status"], before: "passing", after: "critical", churn: false },
    ]);
    expect(
      diffRecordFields(
        { Value: "a" },
        { Value: "b" },
        { kind: "system-metadata", identity: "server-management-token" },
      ),
    ).toEqual([{ path: ["Value"], before: "a", after: "b", churn: true }]);
  });

  it("lists inserted, removed and changed list items", () => {
    const policy = (Name: string, ID = Name) => ({ ID, Name });
    const before = { Policies: [policy("a"), policy("b"), policy("c")], Tags: ["x"] };
    const after = { Policies: [policy("a"), policy("B", "b"), policy("c"), policy("d")], Tags: [] };
    expect(diffRecordFields(before, after)).toEqual([
      { path: ["Policies", 1, "Name"], before: "b", after: "B", churn: false },
      { path: ["Policies", 3], before: undefined, after: policy("d"), churn: false },
      { path: ["Tags", 0], before: "x", after: undefined, churn: false },
    ]);
  });

  it("treats a missing field as empty, except in user-defined maps", () => {
    expect(diffRecordFields({ Peer: "", Locality: null, Port: 0 }, { Weights: {} })).toEqual([]);
    expect(diffRecordFields({ Meta: { A: "" } }, { Meta: {} })).toHaveLength(1);
    const logs = { Enabled: false, Path: "" };
    expect(diffRecordFields({ Proxy: { AccessLogs: logs } }, { Proxy: {} })).toEqual([]);
    expect(diffRecordFields({ Entry: { Subsets: { v1: logs } } }, { Entry: { Subsets: {} } })).toHaveLength(
      1,
    );
    expect(diffRecordFields({ JWT: { Providers: null } }, { JWT: null })).toHaveLength(1);
    // 0 connections is a limit, while a missing number means the default.
    expect(
      diffRecordFields({ Limits: { MaxConnections: 0 } }, { Limits: { MaxConnections: null } }),
    ).toHaveLength(1);
  });

  it("reports a heavily changed list as a whole", () => {
    const many = (from: number) => Array.from({ length: 3_000 }, (_, at) => `${from + at}`);
    expect(diffRecordFields({ Tags: many(0) }, { Tags: many(9_000) })).toHaveLength(1);
  });

  it("reports a redacted field as one value", () => {
    const hidden = (fingerprint: string) => ({ redacted: true, bytes: 36, fingerprint });
    const [before, after] = [hidden("3f9a"), hidden("b01c")];
    expect(diffRecordFields({ SecretID: before }, { SecretID: after })).toEqual([
      { path: ["SecretID"], before, after, churn: false },
    ]);
    expect(diffRecordFields({ SecretID: before }, { SecretID: hidden("3f9a") })).toEqual([]);
  });
});
