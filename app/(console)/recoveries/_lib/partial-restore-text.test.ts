import { describe, expect, it } from "vitest";
import { isRestorableRecord } from "#app/_ui/restores/restorable-kinds.ts";
import {
  type PartialRestoreCounts,
  type PartialRestoreSelection,
  partialRestoreStates,
  replacedPlanText,
} from "#core/restore/partial/contract.ts";
import {
  describePlanCounts,
  explainPartialRestore,
  formatPartialRestoreButton,
  formatPartialRestoreTitle,
  formatUndoSentence,
  isPartialRestoreInProgress,
  listSelectionLabels,
  mayNeedOtherToken,
  toPartialRestoreBadge,
} from "./partial-restore-text.ts";

const zeroCounts: PartialRestoreCounts = {
  create: 0,
  update: 0,
  unchanged: 0,
  applied: 0,
  conflict: 0,
  refused: 0,
  unknown: 0,
  undone: 0,
  undoConflict: 0,
  matched: 0,
  delete: 0,
};
const prefix: PartialRestoreSelection = { prefix: "checkout/" };
const policy: PartialRestoreSelection = { kind: "acl-policy", identity: "operators" };
const plan = (counts: Partial<PartialRestoreCounts>, selections: PartialRestoreSelection[] = [prefix]) => ({
  counts: { ...zeroCounts, ...counts },
  selections,
  clusterName: "prod",
  datacenter: "dc1",
});

describe("a plan", () => {
  it("counts created, changed and unchanged items", () => {
    expect(describePlanCounts(plan({ create: 12, update: 3, unchanged: 1_040 }))).toBe(
      "12 keys to create, 3 to update, 1,040 unchanged",
    );
    expect(describePlanCounts(plan({ create: 1, update: 1, unchanged: 1 }))).toBe(
      "1 key to create, 1 to update, 1 unchanged",
    );
    expect(describePlanCounts(plan({ update: 1 }))).toBe("1 key to update");
    expect(describePlanCounts(plan({}))).toBe("Nothing to restore");
  });

  it('says "records" or "keys and records", depending on the selection', () => {
    expect(describePlanCounts(plan({ create: 2 }, [policy]))).toBe("2 records to create");
    expect(describePlanCounts(plan({ create: 2 }, [policy, prefix]))).toBe("2 keys and records to create");
  });

  it("counts on its button only what is written", () => {
    expect(formatPartialRestoreButton(plan({ create: 12, update: 3, unchanged: 40 }))).toBe(
      "Restore 15 keys in dc1",
    );
    expect(formatUndoSentence(plan({ create: 12, update: 3, applied: 14 }))).toBe(
      "Undo the restore of 14 keys in dc1",
    );
  });
});

describe("the result of a partial restore", () => {
  it('begins with "Only" unless everything was restored', () => {
    const row = { ...plan({ create: 3, applied: 2, conflict: 1 }), state: "partial" } as const;
    expect(formatPartialRestoreTitle(row)).toBe("Only 2 keys restored");
    expect(
      formatPartialRestoreTitle({
        ...row,
        state: "applied",
        counts: { ...zeroCounts, create: 3, applied: 3 },
      }),
    ).toBe("3 keys restored in dc1");
  });

  it("is green only if everything was restored", () => {
    expect(
      partialRestoreStates.filter(
        (state) => toPartialRestoreBadge({ state, outcomeText: null }).tone === "good",
      ),
    ).toEqual(["applied"]);
  });

  it("calls a replaced plan replaced, and not failed", () => {
    expect(toPartialRestoreBadge({ state: "failed", outcomeText: replacedPlanText })).toMatchObject({
      name: "cancelled",
      word: "Replaced",
    });
    expect(toPartialRestoreBadge({ state: "failed", outcomeText: "No cluster leader." }).word).toBe("Failed");
  });

  it("never says that nothing was written where it is not known", () => {
    const row = { ...plan({ create: 3, applied: 1, unknown: 2 }), state: "interrupted" } as const;
    expect(explainPartialRestore(row)).toBe(
      "2 keys may or may not have been written. See the list for details.",
    );
    expect(explainPartialRestore(row)).not.toContain("sent");
  });

  it("shows as in progress only while planning, applying or undoing", () => {
    const moving = partialRestoreStates.filter((state) => isPartialRestoreInProgress({ state }));
    expect(moving).toEqual(["planning", "applying", "undoing"]);
    for (const state of moving) expect(toPartialRestoreBadge({ state, outcomeText: null }).tone).toBe("run");
  });
});

describe("selectable items", () => {
  it("excludes records that Consul creates itself", () => {
    expect(isRestorableRecord("config-entry", "bound-api-gateway/any")).toBe(false);
    expect(isRestorableRecord("acl-policy", "00000000-0000-0000-0000-000000000001")).toBe(false);
    expect(isRestorableRecord("acl-policy", "00000000-0000-0000-0000-000000000002")).toBe(false);
    expect(isRestorableRecord("config-entry", "api-gateway/any")).toBe(true);
    expect(isRestorableRecord("acl-policy", "operators")).toBe(true);
    expect(isRestorableRecord("session", "any")).toBe(false);
  });
});

describe("the selected items", () => {
  it("are described as a key, a folder, all keys or a record", () => {
    const id = Buffer.from("checkout/ü").toString("base64url");
    const folder = [{ differences: "shop/ (differences)" }, { differences: "shop/ (additions)" }];
    expect(
      listSelectionLabels([{ keyId: id }, prefix, { prefix: "" }, policy, ...folder, { keyId: "%%%" }]),
    ).toEqual(["checkout/ü", "checkout/…", "All keys", "Policy operators", "shop/", "%%%"]);
  });
});

it.each([
  ["planned", ["a"], 1, "The plan doesn't include a"],
  ["failed", ["a"], 1, "a wasn't restored"],
  ["partial", ["a", "b", "c"], 1_202, "a, b and 1,200 more weren't restored"],
] as const)("names what is missing in the state %s, and what to do", (state, names, count, headline) => {
  const missing = { count, names: [...names], todos: ["Create a new plan."] };
  const row = { ...plan({}, []), state, missing };
  expect(formatPartialRestoreTitle(row)).toBe(headline);
  expect(explainPartialRestore(row)).toMatch(/\. Create a new plan\.$/);
});

it("names the keys that differ after a revert, without saying that its writes are missing", () => {
  const missing = { count: 1, names: ["shop/late"], todos: ["Revert it again."] };
  const row = {
    ...plan({ update: 2, applied: 2 }, []),
    selections: [{ folder: "shop/" }],
    state: "partial" as const,
    missing,
  };
  expect(formatPartialRestoreTitle(row)).toBe("shop/late differs from the snapshot");
  expect(explainPartialRestore(row)).toBe("2 keys restored. Revert it again.");
});

const createWarning = (name: "token" | "links" | "vault", detail = "") => ({
  name,
  title: "",
  detail,
  todo: "",
  accept: "",
});

it.each<[boolean, Partial<Parameters<typeof mayNeedOtherToken>[0]>]>([
  [
    false,
    { notes: ["1 key is not included, because locks aren't data"], warnings: [createWarning("vault")] },
  ],
  [false, { state: "failed", outcomeText: "No cluster leader. No data was changed." }],
  [false, { state: "undone-partial", counts: { ...zeroCounts, undone: 1, undoConflict: 1 } }],
  [true, { state: "failed", outcomeText: "ACL not found. No data was changed." }],
  [true, { state: "failed", outcomeText: "Snapkeep's ACL token can't read all keys in this folder." }],
  [true, { notes: ["The plan doesn't delete an item if the token can't read it: shop/a."] }],
  [true, { warnings: [createWarning("links", "Could not find the tokens and roles: Permission denied")] }],
  [true, { warnings: [createWarning("token")] }],
  [true, { state: "partial", counts: { ...zeroCounts, applied: 1, refused: 1 } }],
  [true, { state: "undone-partial", counts: { ...zeroCounts, applied: 1 } }],
])("offers another token: %s, for %j", (isOffered, fields) => {
  const row = { counts: zeroCounts, warnings: [], notes: [], outcomeText: null };
  expect(mayNeedOtherToken({ state: "planned", ...row, ...fields })).toBe(isOffered);
});
