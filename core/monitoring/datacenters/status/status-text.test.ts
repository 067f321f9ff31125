import { expect, it } from "vitest";
import type { Loss } from "#core/inspect/changes/contract.ts";
import {
  createTestAlert,
  createTestLoss,
  createWentBackSituation,
  missingKeysPart,
  missingPolicyPart,
  newServersSituation,
  protectedSituation,
  rejectedTokenSituation,
  sampleLargeLoss,
  sampleSnapshot,
  toTestTime,
  withAlerts,
  withCheckState,
  withHealth,
  withLiveState,
} from "#testing/data/situations.ts";
import { datacenterStatusKinds, offerKinds } from "../names.ts";
import { judgeDatacenterStatus } from "./datacenter-status.ts";
import type { DatacenterSituation } from "./situation.ts";

const error = "Consul responded with 500. It said: rpc error making call.";
const services = {
  ...missingPolicyPart,
  kind: "service",
  count: 20,
  selections: [],
  isOfAgents: true,
} satisfies Loss["parts"][0];
const loss = createTestLoss(missingKeysPart, missingPolicyPart);
/** The offered snapshot doesn't have its records. */
const later = (change: Partial<Loss>): Loss => ({
  ...loss,
  snapshot: { snapshotId: "s-2", takenAt: toTestTime("03:00") },
  ...change,
});
const wordy = {
  ...createTestAlert("records", "warning", "2 earlier snapshots are exempt from retention."),
  detail:
    "Snapkeep's database was restored from a backup that is older than these snapshots. This database may be missing later pins or rules, so nothing from before 2026-07-23 02:32 UTC is deleted automatically. Pin what you need, then release the rest, unless this is a test instance.",
};
const depleted = {
  pick: "complete",
  latest: { id: "s-3", takenAt: toTestTime("03:12"), countsText: "" },
  complete: { id: "s-0", takenAt: toTestTime("01:00"), countsText: "" },
  reason:
    "The latest snapshot is missing at least 180 of 200 keys and 12 of 14 ACL records. It may have been taken after an accidental deletion.",
} as const;
const newerStale = { id: "s-stale", takenAt: toTestTime("03:00"), isComplete: false };
const problem =
  "The ACL token isn't allowed to read all keys, so a deletion only shows in the next snapshot. Give the token the policy from the docs. Or turn the check off.";
const outageAfter = (
  change: Partial<Loss>,
  state: "unreachable" | "no_leader" = "unreachable",
): DatacenterSituation => withLiveState({ losses: [{ ...loss, ...change }] }, withHealth({ state }));

// biome-ignore format: a table
const statuses: [string, DatacenterSituation, mustSay: string][] = [
  ["protected", protectedSituation, "RPO"],
  ["a notice", withLiveState({ losses: [{ ...loss, severity: "notice" }] }), "payments/routes/"],
  ["a notice about agents", withLiveState({ losses: [{ ...createTestLoss(services), severity: "notice" }] }), "a restore won't help"],
  ["not checked yet", withCheckState("waiting"), "RPO"],
  ["partly checked", withLiveState({ check: { ...protectedSituation.live.check, state: "partial", problem } }), "isn't allowed"],
  ["an unknown state", withHealth({ state: "unknown", problem: error }), error],
  ["a gap", { ...protectedSituation, facts: [{ name: "copy", state: "gap", at: null }] }, "RPO"],
  ["a long alert", withAlerts(protectedSituation, wordy), "was restored from a backup"],
  ["two alerts and a notice", withLiveState({ losses: [later({ severity: "notice" })] }, withAlerts(protectedSituation, wordy, wordy)), "1 more alert is open"],
  ["a denied snapshot", { ...protectedSituation, denial: error }, error],
  ["a loss", withLiveState({ losses: [loss] }), "02:32 UTC snapshot"],
  ["two losses", withLiveState({ losses: [loss, createTestLoss(missingPolicyPart)] }), "1 more loss"],
  ["a loss without a snapshot", withLiveState({ losses: [later({ isRestorable: false }), loss] }), "was deleted or is damaged"],
  ["a loss of agents", withLiveState({ losses: [later({ parts: [missingKeysPart, services] }), loss] }), "a restore won't help"],
  ["overdue with a loss", withLiveState({ losses: [loss] }, { ...protectedSituation, denial: error, nowMs: Date.parse(toTestTime("09:00")) }), "lost 30 keys"],
  ["no snapshot", { ...protectedSituation, lastGood: null }, "uploaded or imported"],
  ["a large loss", withLiveState({ large: sampleLargeLoss }, { ...protectedSituation, toRestore: depleted }), "last complete snapshot"],
  ["new servers", withLiveState({ large: sampleLargeLoss }, { ...newServersSituation, newerStale }), "depleted"],
  ["an unknown token", { ...withHealth({ tokenProblem: error }, rejectedTokenSituation), toRestore: depleted, newerStale }, "replace the token"],
  ["a moved address", withHealth({ movedAddress: "https://consul.example.com" }), "now use these servers"],
  ["no leader", { ...withHealth({ state: "no_leader" }), laterCopy: newerStale }, "whether it is consistent"],
  ["unreachable", withHealth({ state: "unreachable", problem: error }), error],
  ["unreachable after a loss", outageAfter({ missingIn: sampleSnapshot }), "02:32 UTC, but it lacks data"],
  ["no leader after a loss", outageAfter({ missingIn: sampleSnapshot }, "no_leader"), "02:32 UTC, but it lacks data"],
  ["an outage after a wipe", { ...outageAfter({}), toRestore: depleted }, "lacks data that the 01:00 UTC snapshot has"],
  ["an outage after a notice", outageAfter({ missingIn: sampleSnapshot, severity: "notice" }), "from 02:32 UTC."],
  ["an outage with a loss that no snapshot shows", outageAfter({}), "from 02:32 UTC."],
  ["an outage with a loss that only a deleted snapshot showed", outageAfter({ missingIn: later({}).snapshot }), "from 02:32 UTC."],
];
const proven = createWentBackSituation(90, 1).offer;
const offers = [undefined, proven, ...offerKinds.map((kind) => ({ kind, ...sampleSnapshot }))];

it("the table has every kind of status", () => {
  expect(new Set(statuses.map(([, all]) => judgeDatacenterStatus(all).kind))).toEqual(
    new Set(datacenterStatusKinds),
  );
});

it.each(statuses)("%s needs at most two sentences and 45 words, also with any offer", (_, all, mustSay) => {
  expect(judgeDatacenterStatus(all).sentence).toContain(mustSay);
  for (const offer of offers) {
    const text = judgeDatacenterStatus({ ...all, offer })
      .sentence.replace(error, "")
      .trim();
    expect(text.split(" ").length, text).toBeLessThanOrEqual(45);
    expect(text.match(/\.(?: |$)/g)?.length, text).toBeLessThanOrEqual(2);
  }
});

it.each(statuses)("%s says what may be back while it leads to the lost writes", (_, all) => {
  const { sentence, actions } = judgeDatacenterStatus({ ...all, offer: proven });
  const isOffered = actions.some(({ kind }) => kind === "dismiss");
  expect(/old values and revoked tokens may be back/i.test(sentence), sentence).toBe(isOffered);
});

it.each<[string, DatacenterSituation, string, string]>([
  ["alone", protectedSituation, "dc1 went back in time", "Snapkeep offers the 02:32 UTC snapshot"],
  [
    "with its loss",
    withLiveState({ losses: [createTestLoss(missingKeysPart)] }),
    "dc1 went back in time",
    "Also, dc1 lost payments/routes/.",
  ],
  [
    "with a later loss",
    withLiveState({ losses: [later({ parts: [missingKeysPart] })] }),
    "dc1 lost payments/routes/",
    "Also, dc1 went back in time",
  ],
])("a proof %s names each problem, but no index", (_, all, headline, words) => {
  const status = judgeDatacenterStatus({ ...all, offer: proven });
  expect(status).toMatchObject({ headline, sentence: expect.stringContaining(words) });
  expect(status.sentence).not.toContain("index");
});
