import { expect, it } from "vitest";
import { buildCopyObjectName, parseCopyName } from "./object-name.ts";

const snapshot = {
  id: "s-0123456789ab",
  clusterName: "prod",
  datacenter: "dc1",
  takenAt: "2026-12-19T18:40:18.000Z",
};

it.each([
  [{ state: "verified", source: "schedule", mode: "stale" }, "", null],
  [{ state: "stale", source: "schedule", mode: "stale" }, "stale-", "stale"],
  [{ state: "verified", source: "safety", mode: "consistent" }, "safety-", "safety"],
])("the copy of %j has %j after its time", (facts, text, mark) => {
  const name = buildCopyObjectName({ ...snapshot, ...facts });
  expect(name).toBe(`prod/dc1/2026-12-19T18-40-18Z-${text}s-0123456789ab.snap`);
  expect(parseCopyName(`${name}.age`)).toMatchObject({ snapshotId: snapshot.id, mark });
});
