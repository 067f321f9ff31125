import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type RecordFields, recordKinds } from "../records/visitor.ts";
import { createLoadCheck } from "./load-check.ts";
import { hasValidInterpolations } from "./query-template.ts";
import { isStoredUuid } from "./uuid.ts";

const literal = fc.string().filter((text) => !text.includes("$"));
const known = fc.constantFrom("name.full", " name.suffix ", "match(1)", "match(2) ", "agent.segment");

describe("a template of a prepared query", () => {
  it("has to close each interpolation, and use names that Consul knows", async () => {
    const part = fc.oneof(
      literal,
      known.map((code) => `\${${code}}`),
      literal.map((text) => `$\${${text}`),
    );
    await fc.assert(fc.property(fc.array(part), (parts) => hasValidInterpolations(parts.join(""))));
  });

  it("is invalid if the last brace is missing, or a name is unknown", async () => {
    await fc.assert(
      fc.property(literal, known, (text, code) => !hasValidInterpolations(`${text}\${${code}`)),
    );
    expect(hasValidInterpolations(`web-\${nam.full}`)).toBe(false);
    expect(hasValidInterpolations(`web-\${match(1)}-$\${x}"`)).toBe(true);
  });
});

describe("a UUID as Consul stores it", () => {
  it("has any case, and its hyphens anywhere", async () => {
    await fc.assert(fc.property(fc.uuid(), (uuid) => isStoredUuid(uuid) && isStoredUuid(uuid.toUpperCase())));
    expect(isStoredUuid("0123456789abcdef0123456789abcdef0123")).toBe(true);
  });

  it("has 36 characters, and nothing but hex between up to four hyphens", async () => {
    await fc.assert(fc.property(fc.string(), (text) => text.length === 36 || !isStoredUuid(text)));
    for (const text of ["0123456789abcdef0123456789abcdef-012", "5e1f0000-1111-2222-3333-44445555666g"])
      expect(isStoredUuid(text)).toBe(false);
    expect(isStoredUuid("5-e-1-f-0000111122223333444455556666")).toBe(true);
    expect(isStoredUuid("5-e-1-f-0-00011112222333344445555666")).toBe(false);
  });
});

describe("a record of any shape", () => {
  const names = [
    "Node",
    "ID",
    "Service",
    "Check",
    "Checks",
    "Policies",
    "Template",
    "Entry",
    "Config",
    "State",
  ];
  const { fields } = fc.letrec<{ fields: RecordFields; value: RecordFields[string] }>((tie) => ({
    fields: fc.dictionary(fc.constantFrom(...names), tie("value")),
    value: fc.oneof(
      { depthSize: "small" },
      fc.string(),
      fc.integer(),
      fc.constant(null),
      fc.uint8Array(),
      fc.array(tie("value")),
      tie("fields"),
    ),
  }));

  it("is checked without an error, and each fault names at most five records", async () => {
    const one = fc.record({ kind: fc.constantFrom(...recordKinds), identity: fc.string(), fields });
    await fc.assert(
      fc.property(fc.array(one), (records) => {
        const check = createLoadCheck();
        for (const each of records) check.other({ type: 0, offset: 0, bytes: 9, typeName: "", ...each });
        return check
          .result()
          .every(({ count, records: found }) => found.length <= 5 && count >= found.length);
      }),
    );
  });
});
