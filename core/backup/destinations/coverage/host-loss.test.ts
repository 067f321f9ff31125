import { expect, it } from "vitest";
import type { CopyCoverage } from "../contract.ts";
import { assessHostLoss } from "./host-loss.ts";

const now = Date.parse("2026-07-23T03:14:00Z");
const latestAt = "2026-07-23T02:32:00.000Z";
const dc = (datacenter: string, change: Partial<CopyCoverage["datacenters"][number]> = {}) => ({
  clusterId: "c-prod",
  clusterName: "prod",
  datacenter,
  snapshots: 30,
  onlyHere: 0,
  latestAt,
  latestAwayAt: latestAt,
  copies: [],
  ...change,
});
const bucket = { id: "e-s3", name: "s3-backups", lostWith: null, isSealed: false };
const answer = (change: Partial<CopyCoverage>) =>
  assessHostLoss({ destinations: [bucket], datacenters: [], troubles: [], ...change }, now);
const lost = { latestAwayAt: null, onlyHere: 30 };
const inBucket = (state: "none" | "copying" | "late") => [
  { destinationId: "e-s3", state, latestAt: null, behind: 1 },
];

it("is good only while the latest snapshot of each datacenter has a copy elsewhere", () => {
  expect(answer({ datacenters: [dc("dc1"), dc("stg")] })).toMatchObject({
    tone: "good",
    title: "dc1 and stg have an off-host copy",
    help: null,
  });
  expect(answer({ datacenters: [dc("dc1"), dc("stg", lost)] })).toMatchObject({
    tone: "warn",
    title: "stg has no off-host copy",
    detail: "30 snapshots exist only on the Snapkeep host. dc1 has an off-host copy.",
  });
  const late = { latestAwayAt: "2026-07-22T23:22:00.000Z", copies: inBucket("late") };
  expect(answer({ datacenters: [dc("dc1", late)] })).toMatchObject({
    tone: "warn",
    title: "The latest snapshots of dc1 have no off-host copy",
    detail: "If the Snapkeep host is lost, you can restore dc1 to 22 Jul 23:22 UTC.",
  });
  expect(answer({ datacenters: [dc("dc1", { ...late, copies: inBucket("copying") })] }).tone).toBe("good");
});

it("only names the destinations that have the latest copies, and their recovery kits", () => {
  const destinations = [
    { ...bucket, isSealed: true },
    { ...bucket, id: "e-new", name: "empty", isSealed: true },
  ];
  const copies = [{ destinationId: "e-s3", state: "good" as const, latestAt, behind: 0 }];
  expect(answer({ destinations, datacenters: [dc("dc1", { copies })] }).detail).toBe(
    "The latest copies are in s3-backups. Keep the recovery kit for s3-backups off-host, too.",
  );
});

it("offers a solution", () => {
  const helpOf = (change: Partial<CopyCoverage>) => answer(change).help;
  const folder = { ...bucket, lostWith: "disk" as const };
  const datacenters = [dc("stg", lost)];
  expect(helpOf({ destinations: [folder], datacenters })).toBeNull();
  expect(helpOf({ datacenters })).toEqual({ act: "edit", destinationId: "e-s3" });
  const missing = [dc("stg", { ...lost, copies: inBucket("none") })];
  expect(helpOf({ datacenters: missing })).toEqual({ act: "older", destinationId: "e-s3" });
  const coming = [dc("stg", { ...lost, copies: inBucket("copying") })];
  expect(helpOf({ datacenters: coming })).toBeNull();
});
