import { expect, it } from "vitest";
import { parseBackupChoice } from "./backup-choice.ts";

it.each([
  ["2026-12-24 03:10 UTC", "2026-12-24T03:10:59.999Z"],
  [" 2026-12-24t03:10:22z\r\n", "2026-12-24T03:10:22.999Z"],
  ["2026-12-24T03:10:22.500+01:00", "2026-12-24T02:10:22.999Z"],
  ["2026-12-24", "2026-12-24T23:59:59.999Z"],
])("--at %j includes backups up to %s", (at, until) => {
  expect(parseBackupChoice({ at }).until?.toISOString()).toBe(until);
});

it.each(["", "yesterday", "24.12.2026", "2026-02-30", "2026-12-24 25:00"])("--at %j is refused", (at) => {
  expect(() => parseBackupChoice({ at })).toThrow("--at needs a time");
});

it("--installation takes a printed name or the ID in the marker, and nothing else", () => {
  const typed = [" 1F2E3D4C", "1f2e3d4c-00aa11bb", "1f2e3d4c-1111-4222-8333-444455556666"];
  const found = typed.map((installation) => parseBackupChoice({ installation }).installation);
  expect(found).toEqual(["1f2e3d4c", "1f2e3d4c-00aa11bb", "1f2e3d4c"]);
  expect(() => parseBackupChoice({ installation: "" })).toThrow("--installation needs");
});
