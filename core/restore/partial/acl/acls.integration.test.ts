import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { mayKeepOnlyOneAuthMethod } from "#core/engine/archive/loadable/index.ts";
import { isAtLeast, parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { type AppToken, aclWords } from "#testing/consul/consul-acls.ts";
import { callConsul } from "#testing/consul-http.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import {
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  partialRestoreWords,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { startRuntime } from "#testing/runtime.ts";
import { type PartialRestoreSelection, type RestorableKind, selectionsMax } from "../contract.ts";

// Each result is judged by requests with the applications' own tokens.

let fixture: PartialRestoreFixture;
let acl: ReturnType<typeof aclWords>;
beforeAll(async () => {
  fixture = await openPartialRestoreFixture(async () => undefined);
  acl = aclWords(fixture.target);
});
afterAll(() => fixture?.close());

const one = (kind: RestorableKind, identity: string): PartialRestoreSelection => ({ kind, identity });
const missing = (kind: RestorableKind): PartialRestoreSelection => ({ kind, onlyMissing: true });
const removeTokens = async (...tokens: AppToken[]) => {
  for (const { AccessorID } of tokens) await acl.remove(`token/${AccessorID}`);
};

async function take() {
  const words = partialRestoreWords(fixture.snapkeep, (await fixture.snapkeep().take()).id);
  return {
    ...words,
    /** Plans and applies, and expects that every write succeeds. */
    async restore(...selections: PartialRestoreSelection[]) {
      const { id } = await words.plan(selections);
      const applied = await words.apply(id);
      expect([applied.state, applied.outcomeText]).toEqual(["applied", expect.any(String)]);
      return applied;
    },
    async expectUndone(id: string) {
      expect(await words.undo(id)).toMatchObject({ state: "undone" });
    },
    async expectNoChange(...selections: PartialRestoreSelection[]) {
      expect((await words.plan(selections)).counts).toMatchObject({ create: 0, update: 0 });
    },
  };
}

/** The plan files, the database, the log, and the responses about a plan. */
async function everythingTold(id: string): Promise<string> {
  const folder = path.join(fixture.snapkeep().dataFolder, "recoveries");
  const files = fixture.files().map((name) => readFileSync(path.join(folder, name), "latin1"));
  return [...files, fixture.told(), JSON.stringify([await fixture.get(id), await fixture.items(id)])].join(
    "\n",
  );
}

describe("a deleted policy", () => {
  it("works again for its tokens and roles, also newer ones, but not for a revoked token", async () => {
    const policy = await acl.policy("config");
    await acl.policy("other");
    await acl.role("apps", "config");
    const more = {
      Description: "checkout",
      ExpirationTTL: "2h",
      ServiceIdentities: [{ ServiceName: "web" }],
    };
    const direct = await acl.token(["config", "other"], [], more);
    const [byRole, revoked] = [await acl.token([], ["apps"]), await acl.token(["config"])];
    const snapshot = await take();
    await acl.put(`token/${revoked.AccessorID}`, { Description: "revoked" });
    const newer = await acl.token(["config"]);
    await acl.remove(`policy/${policy}`);
    const reads = () => acl.reads("config", direct, byRole, newer, revoked);
    expect(await reads()).toEqual([403, 403, 403, 403]);

    const { id, notes, warnings } = await snapshot.restore(one("acl-policy", policy));
    expect(await reads()).toEqual([200, 200, 200, 403]);
    expect((await snapshot.items(id)).map(({ label }) => label).sort()).toEqual(
      [
        "ACL policy config",
        "Link config to role apps",
        `Link config to token ${direct.AccessorID} (checkout)`,
        `Link config to token ${newer.AccessorID}`,
      ].sort(),
    );
    expect(notes.join()).toContain(`isn't linked to ACL token ${revoked.AccessorID} (revoked).`);
    expect(warnings).toEqual([]);
    const { Policies: _, Hash: __, ModifyIndex: ___, ...kept } = direct as Record<string, unknown>;
    expect(await callConsul(fixture.target, "GET", `/v1/acl/token/${direct.AccessorID}`)).toMatchObject(kept);
    await snapshot.expectNoChange(one("acl-policy", policy));

    const restored = await callConsul<{ ID: string }>(fixture.target, "GET", "/v1/acl/policy/name/config");
    const afterRestore = await take();
    await snapshot.expectUndone(id);
    expect(await reads()).toEqual([403, 403, 403, 403]);

    // The loss after an undo offers the snapshot that has the policy with its new ID.
    const again = await afterRestore.restore(one("acl-policy", restored.ID));
    expect(await reads()).toEqual([200, 200, 200, 403]);
    await afterRestore.expectUndone(again.id);
    expect(await acl.reads("other", direct)).toEqual([200]);

    // Undoing has erased the dead links in Consul.
    await snapshot.restore(one("acl-policy", policy));
    expect(await reads()).toEqual([200, 200, 200, 403]);

    // The script runs again, and the links point to an ID that the snapshot doesn't know.
    const { ID } = await callConsul<{ ID: string }>(fixture.target, "GET", "/v1/acl/policy/name/config");
    await acl.put(`token/${newer.AccessorID}`, { Description: "revoked" });
    await acl.remove(`policy/${ID}`);
    await snapshot.restore(one("acl-policy", policy));
    expect(await reads()).toEqual([200, 200, 403, 403]);
  });

  it("gets its links if someone has created it again, unless the token has changed since the plan", async () => {
    const policy = await acl.policy("again");
    const [token, changed] = [await acl.token(["again"]), await acl.token(["again"])];
    const snapshot = await take();
    await acl.remove(`policy/${policy}`);
    await acl.policy("again");
    const { id } = await snapshot.plan([missing("acl-policy")]);
    await acl.put(`token/${changed.AccessorID}`, { Description: "revoked" });
    expect(await snapshot.apply(id)).toMatchObject({ state: "partial", counts: { applied: 1, conflict: 1 } });
    expect(await acl.reads("again", token, changed)).toEqual([200, 403]);
  });

  it("comes back together with another one in a single write, and a warning names what only one would erase", async () => {
    const ids = [await acl.policy("first"), await acl.policy("second")];
    const token = await acl.token(["first", "second"]);
    const snapshot = await take();
    for (const id of ids) await acl.remove(`policy/${id}`);
    const both = ids.map((id) => one("acl-policy", id));
    expect((await snapshot.plan(both.slice(1))).warnings).toMatchObject([
      { name: "links", detail: expect.stringContaining(token.AccessorID) },
    ]);
    expect(await snapshot.restore(...both)).toMatchObject({ counts: { create: 2, update: 1 }, warnings: [] });
    expect([await acl.reads("first", token), await acl.reads("second", token)]).toEqual([[200], [200]]);
  });

  it("doesn't count as undone if it was renamed since", async () => {
    const policy = await acl.policy("before");
    const snapshot = await take();
    await acl.remove(`policy/${policy}`);
    const { id } = await snapshot.restore(one("acl-policy", policy));
    const { ID } = await callConsul<{ ID: string }>(fixture.target, "GET", "/v1/acl/policy/name/before");
    await acl.put(`policy/${ID}`, { ID, Name: "after" });
    expect(await snapshot.undo(id)).toMatchObject({ state: "undone-partial", counts: { undoConflict: 1 } });
  });

  it("can be planned with a token that only reads, with a warning that its links are unknown", async () => {
    const policy = await acl.policy("unseen");
    await acl.policy("acl-reader", 'acl = "read"');
    const reader = await acl.token(["acl-reader"]);
    const snapshot = await take();
    await acl.remove(`policy/${policy}`);
    expect(await snapshot.plan([one("acl-policy", policy)], reader.SecretID)).toMatchObject({
      counts: { create: 1 },
      warnings: [{ name: "links", title: "Links aren't restored" }],
    });
  });
});

it("a plan that changes the policy of the token in use gets a warning", async () => {
  const ID = await acl.policy("own", 'acl = "read"');
  const token = await acl.token(["own"]);
  const snapshot = await take();
  await acl.put(`policy/${ID}`, { ID, Name: "own", Rules: 'acl = "write"' });
  expect((await snapshot.plan([one("acl-policy", ID)], token.SecretID)).warnings).toMatchObject([
    { name: "token" },
    { name: "changed_acls", detail: expect.stringContaining("ACL policy own (Rules)") },
  ]);
  await acl.remove(`policy/${ID}`);
});

it("a deleted role and auth method work again, for tokens and for logins", async () => {
  const policy = await acl.policy("logins");
  const role = await acl.role("pods", "logins");
  await acl.authMethod("cluster", "pods");
  const [token, loggedIn] = [await acl.token([], ["pods"]), await acl.logIn("cluster")];
  const snapshot = await take();
  await acl.remove(`role/${role}`);
  await acl.remove(`policy/${policy}`);
  const { notes } = await snapshot.restore(one("acl-role", role));
  expect(notes).toContain("ACL policy logins is added, because it is missing and ACL role pods needs it.");
  expect(await acl.reads("logins", token, loggedIn)).toEqual([200, 200]);

  await acl.remove("auth-method/cluster");
  expect(await acl.logIn("cluster")).toBeNull();
  const selections = [one("acl-auth-method", "cluster"), one("acl-token", loggedIn?.AccessorID ?? "")];
  const method = await snapshot.apply((await snapshot.plan(selections)).id);
  expect(method).toMatchObject({
    state: "partial",
    missing: { count: 1 },
    nextSteps: [{ title: expect.stringContaining("still denied") }],
  });
  expect(method.counts.applied).toBe(2);
  expect(method.notes.join()).toContain("The application has to log in again.");
  expect(await acl.reads("logins", await acl.logIn("cluster"))).toEqual([200]);
  await snapshot.expectNoChange(...selections, missing("acl-binding-rule"));
  expect(await everythingTold(method.id)).not.toContain("issuer-of-cluster");
  await snapshot.expectUndone(method.id);
  expect(await acl.logIn("cluster")).toBeNull();

  // Consul would delete someone else's rule together with the method.
  const again = await snapshot.restore(missing("acl-auth-method"));
  await acl.put("binding-rule", { AuthMethod: "cluster", BindType: "service", BindName: "web" });
  expect(await snapshot.undo(again.id)).toMatchObject({ state: "undone-partial", counts: { applied: 1 } });
});

it("one of several auth methods comes back, or the plan says that Consul left it out of the snapshot", async () => {
  await acl.role("several");
  for (const name of ["method-a", "method-b"]) await acl.authMethod(name, "several");
  const snapshot = await take();
  await acl.remove("auth-method/method-b");
  const plan = await snapshot.plan([one("acl-auth-method", "method-b")]);
  const isLost = mayKeepOnlyOneAuthMethod(parseConsulVersion(fixture.consul.server.version));
  expect(plan).toMatchObject(
    isLost
      ? { state: "failed", outcomeText: expect.stringContaining("only the first auth method") }
      : { counts: { create: 2 }, warnings: [] },
  );
});

describe("deleted tokens", () => {
  it("come back with their expiry and the policies they need, or the plan says why not", async () => {
    const policy = await acl.policy("needed");
    await acl.policy("admin", '{ "acl": "write" }');
    await acl.role("admins", "admin");
    const expiring = await acl.token(["needed"], [], { ExpirationTTL: "2h", Local: true });
    const ending = await acl.token(["needed"], [], { ExpirationTTL: "1m" });
    const [admin, taken] = [await acl.token(["needed"], ["admins"]), await acl.token(["needed"])];
    const snapshot = await take();
    await removeTokens(expiring, ending, admin, taken);
    await acl.remove(`policy/${policy}`);
    const other = await acl.token([], [], { SecretID: taken.SecretID });

    const { id, notes, warnings } = await snapshot.plan([missing("acl-token")]);
    expect(await snapshot.apply(id)).toMatchObject({ state: "partial", counts: { applied: 2 } });
    expect(await acl.reads("needed", expiring, ending, admin, taken)).toEqual([200, 403, 403, 403]);
    const why = ({ AccessorID }: AppToken) =>
      notes.find((note) => note.startsWith(`ACL token ${AccessorID}`));
    expect(why(ending)).toContain("expires within a minute");
    expect(why(admin)).toContain("it is a management token");
    expect(why(taken)).toContain("another token has its secret");
    expect(warnings.map(({ name }) => name)).toEqual(["deleted_tokens"]);
    expect((await snapshot.items(id)).map(({ detail }) => detail)).toEqual(["", "Policies: needed."]);
    const { ExpirationTime } = expiring as Record<string, unknown>;
    const now = await callConsul(fixture.target, "GET", `/v1/acl/token/${expiring.AccessorID}`);
    expect(now).toMatchObject({ Local: true, ExpirationTime });

    await snapshot.restore(one("acl-token", admin.AccessorID));
    expect(await acl.reads("needed", admin)).toEqual([200]);
    await removeTokens(other);
  });

  it.each([
    ["is missing", "lost", false],
    ["was created again", "replaced", true],
  ])("work again through a role whose deleted policy %s", async (_, name, isCreatedAgain) => {
    const [policy, revoked] = [await acl.policy(name), await acl.policy(`${name}-revoked`)];
    const ID = await acl.role(name, name, `${name}-revoked`);
    const token = await acl.token([], [name]);
    const snapshot = await take();
    await acl.put(`role/${ID}`, { ID, Name: name, Policies: [{ Name: name }] });
    await removeTokens(token);
    for (const id of [policy, revoked]) await acl.remove(`policy/${id}`);
    if (isCreatedAgain) await acl.policy(name);
    const { counts } = await snapshot.restore(one("acl-token", token.AccessorID));
    expect(counts).toMatchObject({ create: isCreatedAgain ? 1 : 2, update: 1 });
    expect([await acl.reads(name, token), await acl.reads(`${name}-revoked`, token)]).toEqual([[200], [403]]);
  });

  it("aren't taken for deleted when Consul rejects the token that undoes them", async () => {
    const token = await acl.token([]);
    const snapshot = await take();
    await removeTokens(token);
    const { id } = await snapshot.restore(one("acl-token", token.AccessorID));
    const rejected = await snapshot.undo(id, "11111111-2222-3333-4444-555555555555");
    expect(rejected).toMatchObject({ state: "undone-partial", counts: { applied: 1, undone: 0 } });
    await snapshot.expectUndone(id);
  });

  it("keep a templated policy", async ({ skip }) => {
    skip(!isAtLeast(fixture.consul.server.version, 1, 17), "Consul has them since 1.17");
    const TemplatedPolicies = [{ TemplateName: "builtin/service", TemplateVariables: { name: "web" } }];
    const token = await acl.token([], [], { TemplatedPolicies });
    const snapshot = await take();
    await removeTokens(token);
    const { id } = await snapshot.restore(one("acl-token", token.AccessorID));
    await snapshot.expectNoChange(one("acl-token", token.AccessorID));
    await snapshot.expectUndone(id);
  });

  it("have true results after Snapkeep was killed, and a new plan restores the rest", async () => {
    await acl.policy("killed");
    const tokens = [await acl.token(["killed"]), await acl.token(["killed"]), await acl.token(["killed"])];
    const victim = await startKillableServer(fixture.options);
    let after: Awaited<ReturnType<typeof startRuntime>> | null = null;
    try {
      const words = partialRestoreWords(() => after ?? victim, (await victim.take()).id);
      await removeTokens(...tokens);
      const { id } = await words.plan([missing("acl-token")]);
      const held = await fixture.proxy.hold("answer", { method: "PUT", path: /^\/v1\/acl\/token\?/ });
      await victim.execute("recoveries.apply", { id, reason: "a test", accepted: ["deleted_tokens"] });
      await held.reached;
      await victim.kill();
      await fixture.proxy.clear();
      after = await startRuntime({ ...fixture.options, dataFolder: victim.dataFolder });
      expect(await words.get(id)).toMatchObject({ state: "interrupted", counts: { applied: 1, unknown: 0 } });
      const items = await words.items(id);
      const results = tokens.map(
        ({ AccessorID }) => items.find(({ key }) => key.endsWith(AccessorID))?.result,
      );
      expect(await acl.reads("killed", ...tokens)).toEqual(
        results.map((result) => (result === "applied" ? 200 : 403)),
      );
      await words.apply((await words.plan([missing("acl-token")])).id);
      expect(await acl.reads("killed", ...tokens)).toEqual([200, 200, 200]);
    } finally {
      await victim.kill();
      await after?.remove();
    }
  });

  it("come back by the hundreds with one selection, named in the audit log, and no secret is shown", async () => {
    await acl.policy("fleet");
    const tokens: AppToken[] = [];
    // More than can be selected one by one, or named in one audit entry. Larger numbers only take longer.
    while (tokens.length <= selectionsMax)
      tokens.push(...(await Promise.all(Array.from({ length: 10 }, () => acl.token(["fleet"])))));
    const snapshot = await take();
    await removeTokens(...tokens);
    const { id, counts } = await snapshot.restore(missing("acl-token"));
    expect(counts.applied).toBe(tokens.length);
    expect(new Set(await acl.reads("fleet", ...tokens))).toEqual(new Set([200]));
    await snapshot.expectNoChange(missing("acl-token"));

    const uuids = (text: string) => new Set(text.match(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g));
    const told = uuids(await everythingTold(id));
    expect(tokens.filter(({ SecretID }) => told.has(SecretID))).toEqual([]);
    const audited = uuids(JSON.stringify(await fixture.snapkeep().auditRows()));
    expect(tokens.filter(({ AccessorID }) => !audited.has(AccessorID))).toEqual([]);
    const { rows } = await fixture.snapkeep().execute("audit.list", { q: tokens.at(-1)?.AccessorID });
    expect(rows).toMatchObject([{ action: "recovery.apply.names", actorName: "ada" }]);
  });
});
