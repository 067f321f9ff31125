import { expect, expectTypeOf, it } from "vitest";
import { z } from "zod";
import { toJson } from "./to-json.ts";

const view = z.object({ id: z.string(), at: z.string(), endedAt: z.string().nullable(), bytes: z.number() });
const row = { id: "s-1", at: new Date("2026-03-01T12:00:00Z"), endedAt: null, bytes: 5n, requestId: "req-1" };

it("a view has the fields of its schema and no others, with dates as texts and BigInts as numbers", () => {
  expect(toJson(view, row)).toStrictEqual({
    id: "s-1",
    at: "2026-03-01T12:00:00.000Z",
    endedAt: null,
    bytes: 5,
  });
});

it("the compiler refuses a row with an encrypted column, a missing field or a field of another type", () => {
  type Row = typeof row;
  type Accepted = Parameters<typeof toJson<typeof view>>[1];
  expectTypeOf<Row>().toExtend<Accepted>();
  expectTypeOf<Row & { sealedToken: string | null }>().not.toExtend<Accepted>();
  expectTypeOf<Omit<Row, "at">>().not.toExtend<Accepted>();
  expectTypeOf<Omit<Row, "at"> & { at: Date | null }>().not.toExtend<Accepted>();
});
