import { writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { toPlanFailure } from "./failure.ts";

it("a full disk is no internal error", { tags: ["linux"] }, async () => {
  const error = await Promise.try(() => writeFileSync("/dev/full", "x")).catch((cause: unknown) => cause);
  expect([error, new Error("a bug")].map((cause) => toPlanFailure(cause).code)).toEqual([
    "storage_full",
    "internal",
  ]);
});
