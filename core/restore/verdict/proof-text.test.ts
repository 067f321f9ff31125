import { describe, expect, it } from "vitest";
import { identityReport } from "#testing/identity-report.ts";
import { describeRestoreProof, type RestoreAttempt } from "./proof-text.ts";
import type { RestoreVerdict } from "./verdict.ts";

const prove = (verdict: RestoreVerdict, report = {}, restored: Partial<RestoreAttempt> = {}) =>
  describeRestoreProof(
    { verdict, snapshot: identityReport(report), safety: null },
    { datacenter: "dc1", consulStatus: null, hasSafety: false, cutBy: null, ...restored },
  );
const newer = { writtenSince: 2 };

describe("a datacenter that matches the snapshot, with additional newer records", () => {
  it("doesn't prove a restore without Consul's response and without a safety snapshot", () => {
    expect(prove("snapshot", newer)).toEqual({
      end: "unproven",
      text: "Consul's response was lost. dc1 has the restored data and 2 more records. Without a safety snapshot, it is unknown whether the restore replaced any data. Check the datacenter before you do anything else.",
    });
  });

  it.each([
    ["if Consul responded with 200", newer, { consulStatus: 200 }],
    ["if the safety snapshot matches less well", newer, { hasSafety: true }],
    ["if no record looks newer", {}, {}],
  ])("counts as restored %s", (_name, report, restored) => {
    expect(prove("snapshot", report, restored).end).toBe("restored");
  });
});

it("names the time limit of Consul that ended it", () => {
  const cutBy = "http_config.write_timeout on 10.0.3.11:8500 limits each response to 15 min";
  expect(prove("safety", {}, { cutBy }).text).toBe(
    `Consul's response was lost (${cutBy}). Two comparisons show that dc1 still has its previous data. Nothing was replaced.`,
  );
});
