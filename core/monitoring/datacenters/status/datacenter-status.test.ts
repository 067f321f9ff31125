import { expect, it } from "vitest";
import type { Loss, MissingPart } from "#core/inspect/changes/contract.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { createLatestOnlyChoice } from "#core/restore/full/choice/index.ts";
import {
  createTestAlert,
  createTestLoss,
  createWentBackSituation,
  deniedSituation,
  missingKeysPart,
  missingPolicyPart,
  newServersSituation,
  protectedSituation,
  rejectedTokenSituation,
  sampleFolder,
  sampleLargeLoss,
  sampleSnapshot,
  toTestTime,
  withAlerts,
  withCheckState,
  withHealth,
  withLiveState,
} from "#testing/data/situations.ts";
import { datacenterStatusKinds } from "../names.ts";
import { buildFleetOverview } from "../overview/fleet.ts";
import { countTones, summarizeFleet } from "../overview/fleet-summary.ts";
import { buildLiveState } from "../timeline/live-state.ts";
import { judgeDatacenterStatus } from "./datacenter-status.ts";
import type { DatacenterSituation } from "./situation.ts";

it("the status shows the most serious problem, and is only green without any", () => {
  const worse: ((all: DatacenterSituation) => DatacenterSituation)[] = [
    (all) => all,
    () => withCheckState("failed"),
    (all) => ({ ...all, facts: [{ name: "copy", state: "gap", at: null }] }),
    (all) => ({
      ...all,
      alerts: [createTestAlert("drill", "warning", "The latest restore drill of dc1 in prod failed.")],
    }),
    (all) => withLiveState({ losses: [createTestLoss(missingKeysPart, missingPolicyPart)] }, all),
    (all) => ({ ...all, nowMs: Date.parse(toTestTime("05:00")) }),
    (all) => ({ ...all, lastGood: null }),
    (all) => withLiveState({ large: sampleLargeLoss }, all),
    (all) => ({ ...all, health: { ...all.health, state: "no_leader" } }),
    (all) => ({ ...all, health: { ...all.health, state: "unreachable" } }),
  ];
  let all = protectedSituation;
  const verdicts = worse.map((change) => {
    all = change(all);
    return judgeDatacenterStatus(all);
  });
  expect(verdicts.map(({ kind }) => kind)).toEqual(datacenterStatusKinds.toReversed());
  expect(verdicts.map(({ tone, headline }) => `${tone}: ${headline}`)).toEqual([
    "good: dc1 is protected",
    "warning: dc1 is backed up, but hasn't been checked for losses",
    "warning: dc1 is backed up, but has no off-host copy",
    "warning: The latest restore drill of dc1 failed",
    "warning: dc1 lost payments/routes/ and 1 ACL policy",
    "bad: dc1 has had no good snapshot since 02:32 UTC",
    "bad: Snapkeep hasn't taken a good snapshot of dc1",
    "bad: dc1 lost 180 of 180 keys",
    "bad: dc1 has no leader",
    "bad: dc1 is unreachable",
  ]);
});

it("is green only with a complete deletion check, or with one that is turned off", () => {
  const states = ["checked", "off", "waiting", "partial", "failed"] as const;
  expect(states.filter((state) => judgeDatacenterStatus(withCheckState(state)).tone === "good")).toEqual([
    "checked",
    "off",
  ]);
  expect(states.filter((state) => buildLiveState(withCheckState(state)).tone === "good")).toEqual([
    "checked",
  ]);
  expect(
    judgeDatacenterStatus({
      ...protectedSituation,
      health: { ...protectedSituation.health, state: "unknown" },
    }).tone,
  ).toBe("neutral");
});

it("warns with the reason if a rate limit hides the state", () => {
  const health = {
    ...protectedSituation.health,
    state: "unknown",
    problem: "Consul is limiting requests",
  } as const;
  expect(judgeDatacenterStatus({ ...protectedSituation, health })).toMatchObject({
    tone: "warning",
    sentence: expect.stringContaining("Consul is limiting requests. The latest"),
  });
});

it("ignores small losses, notices, and a saved alert whose cause has ended", () => {
  const alerts = [
    createTestAlert("servers", "notice", "A server is down."),
    createTestAlert("no-leader", "critical", "dc1 has no leader."),
  ];
  expect(
    judgeDatacenterStatus(
      withLiveState(
        { losses: [{ ...createTestLoss(missingKeysPart), leads: false }] },
        { ...protectedSituation, alerts },
      ),
    ).kind,
  ).toBe("protected");
});

const small = { ...createTestLoss(missingKeysPart), severity: "notice", leads: false } as const;
const old = { ...small, firstSeenAt: "2026-07-20T03:13:00.000Z" };

it("counts the other losses of the last three days", () => {
  const all = withLiveState({
    losses: [createTestLoss(missingKeysPart), createTestLoss(missingPolicyPart), small, old],
  });
  expect(judgeDatacenterStatus(all).sentence).toContain("Also, there are 2 more losses.");
  expect(buildLiveState(all).detail).toBe("Deleted: payments/routes/. There are 2 more losses.");
});

it.each<[string, Loss[], string, number, number]>([
  ["no loss", [], "Nothing missing", 0, 0],
  ["new and old losses", [small, small, old], "60 keys are missing", 2, 1],
  ["only an old loss", [old], "No new losses in three days", 0, 1],
  ["an old critical loss", [{ ...old, severity: "critical", leads: true }], "30 keys are missing", 1, 0],
])(
  'the timeline\'s "Now" row counts recent and older losses separately, with %s',
  (_, losses, title, recent, older) => {
    expect(buildLiveState(withLiveState({ losses }))).toMatchObject({ title, losses: { recent, older } });
  },
);

it("doesn't rule out new losses while the check fails", () => {
  expect(buildLiveState(withLiveState({ losses: [old] }, withCheckState("failed")))).toMatchObject({
    title: "Could not check for losses",
    losses: { older: 1 },
  });
});

it("doesn't call an old off-host copy missing", () => {
  const facts = [{ name: "copy", state: "gap", at: toTestTime("00:00") }] as const;
  expect(judgeDatacenterStatus({ ...protectedSituation, facts }).headline).toBe(
    "dc1 is backed up, but its off-host copy is too old",
  );
});

it("offers the plan of a loss, and after it a full restore if nodes are lost", () => {
  const of = (...parts: MissingPart[]) =>
    judgeDatacenterStatus(withLiveState({ losses: [createTestLoss(...parts)] }));
  expect(of(missingKeysPart, missingPolicyPart).actions).toEqual([
    {
      kind: "restorePart",
      label: "Restore 30 keys and 1 ACL policy…",
      snapshotId: "s-1",
      selections: [...missingKeysPart.selections, ...missingPolicyPart.selections],
    },
    expect.objectContaining({ label: "Mark as intended…" }),
  ]);
  const nodes: MissingPart = { ...missingPolicyPart, kind: "node", count: 12, selections: [] };
  expect(of(missingKeysPart, nodes).actions.map(({ label }) => label)).toEqual([
    "Restore 30 keys…",
    "Restore everything…",
    "Mark as intended…",
  ]);
  const [billing, orders, web] = ["billing/", "orders/", "web/"].map((text) => ({
    ...missingKeysPart,
    place: { keyId: text, text, isUtf8: true, isFolder: true },
    count: 2,
  })) as [MissingPart, MissingPart, MissingPart];
  expect(of(missingKeysPart, billing).headline).toBe("dc1 lost 32 keys in payments/routes/ and billing/");
  expect(of(missingKeysPart, billing, orders, web).headline).toBe(
    "dc1 lost 36 keys in payments/routes/, billing/, orders/ and 1 more",
  );
  expect(of(missingKeysPart, billing, missingPolicyPart).headline).toBe(
    "dc1 lost 32 keys (in payments/routes/ and billing/) and 1 ACL policy",
  );
  expect(of({ ...missingKeysPart, of: 40 }).headline).toBe("dc1 lost 30 keys in payments/routes/");
});

it("stays green with a notice, and adds its sentence and its button", () => {
  const all = withLiveState({ losses: [{ ...createTestLoss(missingKeysPart), severity: "notice" }] });
  expect(judgeDatacenterStatus(all)).toMatchObject({
    kind: "protected",
    sentence: expect.stringContaining("At 03:11 UTC, Snapkeep detected the deletion of payments/routes/."),
    sentenceParts: expect.arrayContaining([{ text: sampleFolder.text, isName: true }]),
    actions: [{ kind: "take" }, { label: "Restore 30 keys…" }],
  });
  expect(buildLiveState(all).tone).toBe("neutral");
});

it("says only on Consul Enterprise that other namespaces aren't checked", () => {
  const details = ["1.21.3", "1.21.3+ent"].map((build) => buildLiveState(protectedSituation, build).detail);
  expect(details).toEqual(["", expect.stringContaining("other namespaces")]);
});

it("offers no restore from a snapshot that is gone", () => {
  const { sentence, actions } = judgeDatacenterStatus(
    withLiveState({ losses: [{ ...createTestLoss(missingKeysPart), isRestorable: false }] }),
  );
  expect(sentence).toContain("was deleted or is damaged");
  expect(actions.map(({ kind }) => kind)).toEqual(["intended"]);
});

it("names a rejected ACL token, and is never green with one", () => {
  const all = [
    deniedSituation,
    { ...deniedSituation, lastGood: null },
    { ...deniedSituation, nowMs: Date.parse(toTestTime("05:00")) },
  ];
  expect(all.map(judgeDatacenterStatus).map(({ tone, headline }) => `${tone}: ${headline}`)).toEqual([
    "warning: dc1 is backed up, but Consul rejected the ACL token of cluster prod",
    "bad: Snapkeep hasn't taken a good snapshot of dc1: Consul rejected the ACL token of cluster prod",
    "bad: dc1 has had no good snapshot since 02:32 UTC: Consul rejected the ACL token of cluster prod",
  ]);
});

it('shows the RPO as "24 h", like the form', () => {
  const { sentence } = judgeDatacenterStatus({
    ...protectedSituation,
    health: { ...protectedSituation.health, objectiveMinutes: 24 * 60 },
  });
  expect(sentence).toContain("(RPO: 24 h)");
});

it("sums up several datacenters by the worst of them", () => {
  const [good, lost] = [
    judgeDatacenterStatus(protectedSituation),
    judgeDatacenterStatus(withLiveState({ losses: [createTestLoss(missingKeysPart)] })),
  ];
  const none = judgeDatacenterStatus({ ...protectedSituation, lastGood: null });
  const typo = { clusterId: "c-2", clusterName: "typo", problem: "Refused", since: toTestTime("03:00") };
  const sum = (all: (typeof good)[], ...unreached: (typeof typo)[]) =>
    Object.values(summarizeFleet(countTones(all), unreached)).join(" | ");
  expect(sum([good, good])).toBe("good | Both datacenters are protected | ");
  expect(sum([good, lost, good])).toBe(
    "warning | 1 of 3 datacenters has warnings | The other 2 are protected.",
  );
  expect(sum([good, lost, none, none])).toBe(
    "bad | 2 of 4 datacenters are in trouble | Of the others, 1 has warnings and 1 is protected.",
  );
  expect(sum([good], typo)).toBe("bad | Snapkeep has never connected to typo | 1 datacenter is protected.");
});

const fewKeys = { losses: [{ ...createTestLoss(missingKeysPart), leads: false }] };

it.each<[string, DatacenterSituation, boolean]>([
  ["reject the token", rejectedTokenSituation, true],
  [
    "reject the token since a restore",
    {
      ...rejectedTokenSituation,
      alerts: [
        { ...createTestAlert("repairs", "critical", ""), action: { kind: "link", label: "View", href: "/" } },
      ],
    },
    false,
  ],
  ["are new and lack most records", withLiveState({ large: sampleLargeLoss }, newServersSituation), true],
  [
    "are new and empty in the latest snapshot, too",
    withLiveState(
      { large: sampleLargeLoss },
      {
        ...newServersSituation,
        toRestore: createLatestOnlyChoice({ id: "s-empty", takenAt: toTestTime("03:12") }),
      },
    ),
    true,
  ],
  [
    "are new and lack all of a few keys",
    withLiveState({ ...fewKeys, check: { ...protectedSituation.live.check, keys: 0 } }, newServersSituation),
    true,
  ],
  ["have their old IDs, no keys and a lower index", createWentBackSituation(12, 0), true],
  [
    "came back without keys and with a lower index, before any proof",
    {
      ...withHealth({ recoveredAt: toTestTime("03:10") }, createWentBackSituation(12, 0)),
      offer: undefined,
      isBackBelow: true,
    },
    true,
  ],
  ["have a lower index, but keys", createWentBackSituation(12, 1), false],
  ["have no keys, but a higher index", createWentBackSituation(90, 0), false],
  ["are new and lack some keys", withLiveState(fewKeys, newServersSituation), false],
  ["are new and have the data", newServersSituation, false],
  ["are the old ones and lack most records", withLiveState({ large: sampleLargeLoss }), false],
  [
    "were new before the snapshot",
    withLiveState({ large: sampleLargeLoss }, withHealth({ newServersSince: toTestTime("01:00") })),
    false,
  ],
  [
    "are new and have no leader",
    withLiveState({ large: sampleLargeLoss }, withHealth({ state: "no_leader" }, newServersSituation)),
    false,
  ],
])("decides whether to offer a restore first if the servers %s", (_, all, isOffered) => {
  const { tone, actions } = judgeDatacenterStatus(all);
  expect(actions[0]?.label === "Restore onto new servers…").toBe(isOffered);
  if (isOffered) expect([tone, JSON.stringify(actions[0])]).toEqual(["bad", expect.stringContaining("s-1")]);
});

it("only says that the servers are new if their IDs are", () => {
  expect(
    judgeDatacenterStatus(withLiveState({ large: sampleLargeLoss }, newServersSituation)).headline,
  ).toContain("has new servers");
  expect(judgeDatacenterStatus(createWentBackSituation(12, 0)).headline).toContain("may have new servers");
  const replacedEarlier = withHealth(
    { newServersSince: toTestTime("01:00") },
    createWentBackSituation(12, 0),
  );
  expect(judgeDatacenterStatus(replacedEarlier).headline).toContain("may have new servers");
});

const offered = (id: string) => ({ id, takenAt: toTestTime("03:00"), countsText: "" });

it.each([
  ["latest", "snapshot=s-3"],
  ["complete", "snapshot=s-2"],
  ["none", "cluster=c-1&datacenter=dc1"],
] as const)(
  "if the recommended snapshot is %s, the link for new servers has %s, despite an open loss",
  (pick, query) => {
    const toRestore = { pick, latest: offered("s-3"), complete: offered("s-2"), reason: "" };
    const { actions } = judgeDatacenterStatus(
      withLiveState({ large: sampleLargeLoss }, { ...rejectedTokenSituation, toRestore }),
    );
    expect(actions[0]).toMatchObject({ href: `/restores/new?${query}&servers=new` });
  },
);

it("offers empty new servers the latest snapshot of the old ones, not that of an earlier loss", () => {
  const toRestore = createLatestOnlyChoice({ id: "s-2", takenAt: toTestTime("03:00") });
  expect(
    judgeDatacenterStatus(withLiveState({ large: sampleLargeLoss }, { ...newServersSituation, toRestore }))
      .actions[0],
  ).toMatchObject({
    snapshotId: "s-2",
  });
});

const failedDrill = createTestAlert("drill", "warning", "A drill failed.");
const failing = createTestAlert("failing", "critical", "Snapshots fail.");

it.each<[string, string, string, DatacenterSituation]>([
  ["a warning", "warning", "A drill failed", withAlerts(protectedSituation, failedDrill)],
  [
    "a critical alert after a warning",
    "bad",
    "Snapshots fail",
    withAlerts(protectedSituation, failedDrill, failing),
  ],
  ["a critical alert and a denied snapshot", "bad", "Snapshots fail", withAlerts(deniedSituation, failing)],
  [
    "an unknown token and its alert",
    "bad",
    "Snapkeep can't read dc1",
    withAlerts(
      withHealth({ state: "unknown" }, rejectedTokenSituation),
      createTestAlert("token", "critical", ""),
    ),
  ],
  [
    "a critical loss",
    "bad",
    "dc1 lost",
    withLiveState({ losses: [{ ...createTestLoss(missingKeysPart), severity: "critical" }] }),
  ],
])("with %s, the tone is %s and the headline says: %s", (_, tone, words, all) => {
  const headline = expect.stringContaining(words);
  expect(judgeDatacenterStatus(all)).toMatchObject({ tone, headline, isInTrouble: tone === "bad" });
});

it.each<[string, DatacenterSituation, string]>([
  [
    "no snapshot has the removed records",
    withLiveState({ large: { ...sampleLargeLoss, snapshot: null } }),
    "intended",
  ],
  ["an alert is open and the servers know the token", withAlerts(protectedSituation, failing), "take"],
])("offers no restore if %s", (_, all, only) => {
  expect(judgeDatacenterStatus(all).actions.map(({ kind }) => kind)).toEqual([only]);
});

it("doesn't call a later copy good", () => {
  const all = {
    ...withHealth({ state: "unreachable" }),
    laterCopy: { id: "s-2", takenAt: toTestTime("03:00") },
  };
  expect(judgeDatacenterStatus(all).sentence).toContain("doesn't know whether it is consistent");
});

it.each([
  ["latest", { snapshotId: sampleLargeLoss.snapshot?.snapshotId }],
  ["complete", { snapshotId: "s-0" }],
  ["none", { kind: "link", href: expect.not.stringContaining("snapshot=") }],
] as const)('"Restore everything…" for a loss uses the recommended snapshot: %s', (pick, action) => {
  const complete = pick === "latest" ? null : offered("s-0");
  const all = {
    ...withLiveState({ large: sampleLargeLoss }),
    toRestore: { pick, latest: offered("s-3"), complete, reason: "" },
  };
  const { actions, sentence } = judgeDatacenterStatus(all);
  expect(actions[0]).toMatchObject({ label: "Restore everything…", ...action });
  expect(sentence.includes("last complete snapshot")).toBe(pick === "complete");
});

it.each<[string, string | null, number, DatacenterSituation?]>([
  ["no-snapshot", null, 1],
  ["no-snapshot", toTestTime("03:13"), 0],
  ["overdue", null, 1],
  ["overdue", toTestTime("00:00"), 1],
  ["overdue", toTestTime("03:13"), 0],
  ["failing", toTestTime("03:13"), 1],
  ["loss", toTestTime("03:13"), 0],
  ["loss", toTestTime("03:13"), 1, withLiveState({ losses: [createTestLoss(missingKeysPart)] })],
  ["removal", toTestTime("03:13"), 0],
  ["removal", toTestTime("03:13"), 1, withLiveState({ large: sampleLargeLoss })],
])(
  "with the alert %s and a good snapshot from %s, the overview has %i groups",
  (condition, takenAt, count, situation = protectedSituation) => {
    const lastGood = takenAt === null ? null : { id: "s-1", takenAt, archiveBytes: 1 };
    const situations = [
      {
        ...situation,
        facts: [],
        lastGood,
        lastGoodForPrograms: lastGood,
        lastGoodAt: takenAt,
        awaitsSearch: false,
        awaitsCheck: false,
      },
    ];
    const alerts = [
      { clusterId: "c-1", datacenter: "dc1", condition, detail: "", silence: null } as AlertView,
    ];
    expect(buildFleetOverview({ situations, alerts, unreached: [], sizes: new Map() }).groups).toHaveLength(
      count,
    );
  },
);

it.each<[string, Partial<DatacenterSituation["health"]>, string]>([
  ["Consul's answers are understood", {}, "good"],
  ["an answer isn't understood", { unclearAnswer: "Something new" }, "bad"],
  ["all servers are new", { newServersSince: toTestTime("03:10") }, "bad"],
])(
  "decides whether an outage's open alert keeps the status red once there is a leader, if %s",
  (_, health, tone) => {
    const outage = {
      ...createTestAlert("unreachable", "critical", "dc1 in prod was unreachable."),
      since: toTestTime("03:00"),
    };
    const situation = {
      ...withCheckState("off"),
      health: { ...protectedSituation.health, ...health },
      alerts: [outage],
    };
    expect(judgeDatacenterStatus(situation).tone).toBe(tone);
  },
);

it("leads to a restore with an unknown outcome if Consul rejects the token", () => {
  const action = { kind: "link", label: "View", href: "/restores/r-1" } as const;
  const alerts = [
    createTestAlert("token", "critical", ""),
    { ...createTestAlert("restore", "critical", ""), action },
  ];
  expect(
    judgeDatacenterStatus({ ...protectedSituation, ...rejectedTokenSituation, alerts }).actions[0],
  ).toEqual(action);
});

it.each<[string, Partial<DatacenterSituation>, string]>([
  ["nothing seems to be missing", {}, "warning"],
  ["most records are missing", withLiveState({ large: sampleLargeLoss }), "removal"],
])("leads to the differences after a recovery from servers that were behind, if %s", (_, change, kind) => {
  const situation = {
    ...protectedSituation,
    ...change,
    offer: { kind: "behind", ...sampleSnapshot },
  } as const;
  expect(judgeDatacenterStatus(situation)).toMatchObject({
    kind,
    actions: [
      { href: "/comparisons?a=s-1&b=live&view=lost" },
      { kind: "restoreAll", snapshotId: "s-1" },
      { kind: "dismiss" },
    ],
  });
  expect(buildLiveState(situation).tone).not.toBe("good");
});

it("says that a second offer follows, even if a later loss leads the status", () => {
  const offer = { kind: "behind", snapshotId: "s-accident", takenAt: toTestTime("00:30") } as const;
  const nextOffer = { ...offer, snapshotId: "s-complete", takenAt: toTestTime("00:00") };
  const situation = { ...protectedSituation, ...withLiveState({ large: sampleLargeLoss }), offer };
  expect(judgeDatacenterStatus(situation).sentence).not.toContain("older snapshot");
  expect(judgeDatacenterStatus({ ...situation, nextOffer }).sentence).toContain("an older snapshot follows");
});

it.each([
  ["complete", true, "s-stale"],
  ["incomplete", false, "s-1"],
])("chooses the snapshot for new servers if the newer stale one is %s", (_, isComplete, snapshotId) => {
  const newerStale = { id: "s-stale", takenAt: toTestTime("02:40"), isComplete };
  const status = judgeDatacenterStatus({
    ...protectedSituation,
    ...withLiveState({ large: sampleLargeLoss }, newServersSituation),
    newerStale,
  });
  expect(status.actions[0]).toMatchObject({ kind: "restoreAll", snapshotId });
  expect(status.sentence).toContain("The stale snapshot from 02:40 UTC");
});

it.each([
  [{}, "Take snapshot"],
  [{ unclearAnswer: "The ACL system is in legacy mode" }, "Check cluster…"],
])("with %j, the alert of an outage that waits for a snapshot leads to %s", (health, label) => {
  const action = {
    kind: "link",
    label: "Open",
    href: buildDatacenterHref(protectedSituation.health),
  } as const;
  const outage = {
    ...createTestAlert("unreachable", "critical", "dc1 was unreachable."),
    since: toTestTime("03:05"),
    action,
  };
  expect(
    judgeDatacenterStatus(withAlerts(withHealth(health, newServersSituation), outage)).actions[0]?.label,
  ).toBe(label);
});
