import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { listFieldEdits } from "#core/kernel/operations/field-edits.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { operationTable } from "#testing/data/operation-table.ts";
import { auditOutcomes, formatAuditEdit } from "../contract.ts";
import { auditActionTexts } from "./action-text.ts";
import { listAuditEdits } from "./edits.ts";
import { formatAuditSentence } from "./sentence.ts";
import type { SentenceEntry } from "./target-text.ts";

const usual = { actorKind: "person", actorName: "ada", targetId: null, outcome: "ok" } as const;
const said = (action: string, target: string, more: Partial<SentenceEntry> = {}) =>
  formatAuditSentence({ ...usual, detail: null, changes: null, action, target, ...more });

/** The actions that the code names, in operations and outside of them. */
function actionsInSources(): string[] {
  const files = readdirSync("core", { recursive: true, encoding: "utf8" });
  return files
    .filter((file) => file.endsWith(".ts") && !/\.test\.ts$|generated/.test(file))
    .flatMap(
      (file) => readFileSync(`core/${file}`, "utf8").match(/(?:[aA]ction(?::| =)|ubject\()[^\n,]*/g) ?? [],
    )
    .flatMap((line) => line.match(/(?<=")[a-z_]+\.[a-zA-Z_.]+(?=")/g) ?? []);
}

it("every action has its text in core/platform/audit/sentences/action-text.ts", () => {
  const actions = [...Object.values(operationTable).map(([, action]) => action), ...actionsInSources()];
  expect(actions).toEqual(expect.arrayContaining(["key.rotate", "session.sign_out", "recovery.undo.names"]));
  expect([...new Set(actions)].filter((action) => said(action, "x").includes(action))).toEqual([]);
});

it("no sentence has the name of an action or operation, even if the request was refused before its target was known", () => {
  for (const [operation, [, action]] of Object.entries(operationTable))
    expect(said(action, operation, { outcome: "denied" }), operation).toMatch(
      /^ada was not allowed to [^.{}]+$/,
    );
});

it("only the outcome ok says that something was done", () => {
  for (const action of Object.keys(auditActionTexts)) {
    const [started, done, ...others] = auditOutcomes.map((outcome) => said(action, "x", { outcome }));
    expect(done, action).toMatch(/^ada (?!started|failed|tried|was|undefined)[^.{}]+$/);
    for (const text of [started, ...others])
      expect(text).toMatch(/^ada (started|failed|tried|was not allowed) to /);
  }
});

const routes = "part of s-88jan (payments/routes/*) into dc1 in prod";
const added = { before: null, after: { location: "/mnt/backup" } };
const system = (actorName: string) => ({ actorKind: "system", actorName }) as const;
const prod = { clusterId: "c-1", clusterName: "production" };
const alone = {
  cluster: { id: "c-1", name: "production" },
  formatDatacenter: createDatacenterLabeler([prod]),
};
const amongTwo = {
  ...alone,
  formatDatacenter: createDatacenterLabeler([prod, { clusterId: "c-2", clusterName: "lab" }]),
};

// biome-ignore format: a table
it.each<[string, string, Partial<SentenceEntry>, string]>([
  ["snapshot.compare", "s-1 and dc1 in lab (live)", amongTwo, "ada compared s-1 and lab/dc1 (live)"],
  ["snapshot.compare", "s-1 and dc1 in production (live)", alone, "ada compared s-1 and dc1 (live)"],
  ["snapshot.compare", "s-1 and dc1 (live)", amongTwo, "ada compared s-1 and dc1 (live)"],
  ["recovery.apply", routes, { detail: "30 of 30 restored." }, "ada restored 30 keys from payments/routes/ in dc1 in prod"],
  ["recovery.apply", routes, { detail: "28 of 30 restored. 2 skipped." }, "ada restored 28 of 30 keys from payments/routes/ in dc1 in prod"],
  ["recovery.apply", routes, { detail: "Everything already matched." }, "ada restored nothing from payments/routes/ in dc1 in prod"],
  ["recovery.apply", routes, { outcome: "unknown", detail: "3 of 30 restored." }, "ada tried to restore payments/routes/ in dc1 in prod (result unknown)"],
  ["recovery.apply.request", routes, {}, "ada asked for approval to restore payments/routes/ in dc1 in prod"],
  ["recovery.apply", "part of s-5m51 into dc1 in default", { detail: "2 of 2 recovered." }, "ada restored 2 records in dc1 in default"],
  ["recovery.plan", "part of s-1 (a, b/*, c and 4 more) into dc1 in prod", {}, "ada planned a restore of a, b/, c and 4 more in dc1 in prod"],
  ["recovery.plan", "part of s-1 (web/ (differences), web/ (additions)) into dc1 in prod", {}, "ada planned a restore of web/, the additions to web/ in dc1 in prod"],
  ["recovery.undo", routes, { detail: "1 undone. Keys: payments/routes/skipped" }, "ada undid the restore of payments/routes/ in dc1 in prod"],
  ["recovery.undo", routes, { detail: "1 undone. 29 not undone." }, "ada undid a part of the restore of payments/routes/ in dc1 in prod"],
  ["restore.run", "dc1 in prod from s-1", { outcome: "failed" }, "ada failed to restore everything in dc1 in prod from s-1"],
  ["restore.run", "dc1 in prod from s-2 (rollback of r-1)", {}, "ada rolled back dc1 in prod to s-2"],
  ["restore.request", "dc1 in prod from s-1", { ...system("expiry"), outcome: "failed" }, "Snapkeep ended the expired request to restore dc1 in prod from s-1"],
  ["snapshot.delete", "dc1, s-1", system("retention"), "Retention deleted snapshot s-1 of dc1"],
  ["snapshot.take", "dc1, s-1", system("restart"), "Snapkeep (after a restart) took a snapshot of dc1"],
  ["snapshot.take", "dc1, s-1", system("restore follow-up"), "Snapkeep (after a restore) took a snapshot of dc1"],
  ["snapshot.take", "dc1 in prod from s-1", {}, "ada took a safety snapshot of dc1 in prod"],
  ["snapshot.take", "dc1 in prod from s-2 (rollback of r-1)", {}, "ada took a safety snapshot of dc1 in prod"],
  ["snapshot.dismiss", "dc1 in prod", alone, "ada dismissed the offer of a snapshot for dc1"],
  ["snapshot.pin", "archive, s-1", { detail: "unpinned" }, "ada unpinned snapshot s-1"],
  ["secret.reveal", "dc1, s-1", { detail: "folder app/ with 3 keys" }, "ada revealed a folder's secrets in snapshot s-1 of dc1"],
  ["snapshot.download", "a link", { outcome: "denied" }, "ada was not allowed to download a snapshot"],
  ["destination.set", "{user}", { changes: added }, "ada added the destination {user} (/mnt/backup)"],
  ["destination.set.request", "offsite", { targetId: "d-1" }, "ada asked for approval to change the destination offsite"],
  ["session.sign_in", "password", { actorKind: "unknown", outcome: "denied" }, "Failed sign-in with a password"],
  ["recovery.apply", "part of s-1 (app/leases) into dc1 in prod", { ...amongTwo, detail: "1 of 1 restored." }, "ada restored app/leases in production/dc1"],
  ["restore.run", "dc1 in prod from s-1", amongTwo, "ada restored everything in production/dc1 from s-1"],
  ["snapshot.delete", "dc1, s-1", amongTwo, "ada deleted snapshot s-1 of production/dc1"],
  ["silence.create", "all alerts of dc1 in prod", amongTwo, "ada silenced all alerts of production/dc1"],
  ["schedule.set", "all datacenters in prod", amongTwo, "ada set the schedule for all datacenters in prod"],
  ["snapshot.take", "dc1 in prod", alone, "ada took a snapshot of dc1"],
  ["constructor", "x", {}, "ada ran the action constructor on x"],
])("%s on %s with %j reads: %s", (action, target, more, sentence) => {
  expect(said(action, target, more)).toBe(sentence);
});

it("an edit lists only what changed, also inside stored JSON, and a secret without values", () => {
  const before = { name: "a", config: { lockDays: "30" }, rulesJson: '{"daily":7,"weekly":4}' };
  const after = { name: "a", config: { lockDays: "0" }, rulesJson: '{"daily":1,"weekly":4}', key: "changed" };
  expect(listFieldEdits({ changes: { before, after } }).map(formatAuditEdit)).toEqual([
    "Object Lock days: 30 → 0",
    "rules daily: 7 → 1",
    "key: changed",
  ]);
});

it("calls an approval required, although the edit keeps the value of the API", () => {
  const changes = { before: { restoreApproval: "second-person" }, after: { restoreApproval: "none" } };
  const edits = listFieldEdits({ changes });
  expect(edits).toMatchObject([{ before: "second-person" }]);
  expect(edits.map(formatAuditEdit)).toEqual(["approval for restores: required → none"]);
});

it("a sign-in that needs another step names its user", () => {
  const entry = { actorKind: "unknown", detail: "sam: The sign-in needs another step." } as const;
  expect(said("session.password_accepted", "password", entry)).toBe("sam entered a valid password");
});

it("a change of folder roles names the cluster", () => {
  const grants = [{ role: "folder", clusterId: "c-1", datacenter: "dc1", folder: "shop/" }];
  const changes = { before: { grants: [] }, after: { grants } };
  const entry = { ...usual, action: "person.grants", target: "sam", detail: null, changes };
  expect(listAuditEdits(entry, new Map([["c-1", "production"]])).map(formatAuditEdit)).toEqual([
    "roles: none → folder / production / dc1 / shop/",
  ]);
});

it("nobody has declined a request that is outdated", () => {
  expect(said("approval.decline", "restore 1 key", system("Snapkeep"))).toBe(
    "Snapkeep ended the request to restore 1 key",
  );
  expect(said("approval.decline", "restore 1 key")).toBe("ada declined the request to restore 1 key");
});
