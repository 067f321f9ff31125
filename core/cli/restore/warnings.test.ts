import { expect, it } from "vitest";
import { checkReplicatedRecords, checkServerHealth } from "#core/restore/full/preflight/index.ts";
import { assertAccepted, formatRestoreWarning, selectPreflightWarnings } from "./warnings.ts";

const primary = { datacenter: "dc1", acls: "tokens", isReplicating: true } as const;
const warnings = selectPreflightWarnings([
  checkServerHealth({ serversHealthy: 3, serversTotal: 3 }),
  checkReplicatedRecords("dc2", primary, 2),
]);

it("names the datacenter that the ACLs belong to, and leaves out the checks that pass", () => {
  expect(warnings.map(formatRestoreWarning)).toEqual([
    expect.stringMatching(
      /^ACLs and config entries belong to dc1: .* Restart the leader of dc2 after the restore\.$/,
    ),
  ]);
});

it("stops only a strict caller that hasn't accepted the warning", () => {
  expect(() => assertAccepted(warnings, { isStrict: true, accepted: ["age"] })).toThrow('Missing: "primary"');
  expect(() => assertAccepted(warnings, { isStrict: true, accepted: ["primary"] })).not.toThrow();
  expect(() => assertAccepted(warnings, { isStrict: false, accepted: [] })).not.toThrow();
});
