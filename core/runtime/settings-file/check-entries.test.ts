import { expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { checkEntries } from "./check-entries.ts";

it("refuses two destinations in one location, as the API does", async () => {
  const destinations = ["/mnt/a", "/mnt/b", "/mnt/a/"].map((path) => ({ config: { kind: "folder", path } }));
  expect(await checkEntries({ destinations }, readEnv({}), true)).toEqual([
    "destinations.2: destinations.0 already uses this location",
  ]);
});
