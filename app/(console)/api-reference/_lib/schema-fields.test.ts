import { describe, expect, it } from "vitest";
import { z } from "zod";
import { type ApiSchemaField, type JsonSchemaObject, listApiSchemaFields } from "./schema-fields.ts";

const listFields = (schema: z.ZodType): ApiSchemaField[] =>
  listApiSchemaFields(z.toJSONSchema(schema, { io: "input" }) as JsonSchemaObject);

describe("the list of a schema's fields", () => {
  it("gives each field's type, limits and default, and whether it is required", () => {
    const fields = listFields(
      z.object({
        name: z.string().max(60),
        mode: z.enum(["a", "b"]).default("a"),
        days: z.number().int().min(1).nullable(),
        at: z.iso.datetime().optional(),
      }),
    );
    expect(fields.map(({ name, type, required, notes }) => [name, type, required, notes])).toEqual([
      ["name", "string", true, ["at most 60 characters"]],
      ["mode", '"a" | "b"', false, ['"a" by default']],
      ["days", "integer or null", true, []],
      ["at", "time", false, []],
    ]);
  });

  it("expands nested objects, also in lists and if they are nullable", () => {
    const inner = z.object({ id: z.string() });
    const fields = listFields(z.object({ one: inner, many: z.array(inner), perhaps: inner.nullable() }));
    expect(fields.map(({ type }) => type)).toEqual(["object", "list of objects", "object or null"]);
    for (const field of fields) expect(field.children.map(({ name }) => name)).toEqual(["id"]);
  });

  it("shows every form that a field can have", () => {
    const fields = listFields(
      z.object({
        side: z.union([z.object({ snapshotId: z.string() }), z.object({ clusterId: z.string() })]),
      }),
    );
    expect(fields[0]?.children.map(({ name, children }) => [name, children[0]?.name])).toEqual([
      ["either", "snapshotId"],
      ["or", "clusterId"],
    ]);
  });

  it("describes the type of nested values once", () => {
    const document = {
      Any: { anyOf: [{ type: "string" }, { type: "array", items: { $ref: "#/Any" } }] },
      body: { type: "object", properties: { value: { $ref: "#/Any" } } },
    };
    expect(listApiSchemaFields(document.body, document)[0]?.type).toBe("string or list of the same");
  });

  it("ends for a recursive schema", () => {
    const node: z.ZodType = z.object({
      name: z.string(),
      get children() {
        return z.array(node);
      },
    });
    expect(listFields(node).map(({ name }) => name)).toEqual(["name", "children"]);
  });
});
