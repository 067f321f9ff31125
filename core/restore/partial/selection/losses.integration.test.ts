// The plan of a loss gives back no access that was taken away on purpose, whether a user or a program applies it.
import { afterEach, describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { aclWords } from "#testing/consul/consul-acls.ts";
import { readList } from "#testing/consul/record-state.ts";
import { callConsul } from "#testing/consul-http.ts";
import {
  call,
  check,
  consul,
  fill,
  first,
  prepareLossFixture,
  remove,
  restore,
  snapkeep,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

const restoresOf = (snapshotId: string) => partialRestoreWords(() => snapkeep, snapshotId);

/** The selections of a snapshot's loss: those of `GET /losses`, and those that its page preselects. */
async function selectionsOf(snapshotId: string) {
  const loss = (await check()).losses.find(({ snapshot }) => snapshot?.snapshotId === snapshotId);
  const { comesBack } = await snapkeep.execute("datacenters.pick", {
    clusterId,
    datacenter: "dc1",
    snapshotId,
  });
  const groups = comesBack.filter(({ isPreselected }) => isPreselected);
  return {
    loss,
    groups,
    ofProgram: loss?.selections ?? [],
    ofUser: groups.flatMap(({ selections }) => selections),
  };
}

describe("lost intentions", () => {
  const path = "/v1/connect/intentions";
  const create = (SourceName: string, DestinationName: string, Action = "allow") =>
    callConsul(consul.target(), "POST", path, { SourceName, DestinationName, Action });
  async function removeAll(isRemoved: (name: string) => boolean = () => true): Promise<void> {
    for (const { ID, SourceName, DestinationName } of await readList(consul.target(), path))
      if (isRemoved(`${SourceName} ${DestinationName}`)) await call("DELETE", `connect/intentions/${ID}`);
  }
  const isAllowed = async (source: string, destination: string) =>
    (
      await callConsul<{ Allowed: boolean }>(
        consul.target(),
        "GET",
        `${path}/check?source=${source}&destination=${destination}`,
      )
    ).Allowed;
  afterEach(() => removeAll());

  it("come back for a program, except those that override a newer deny, which a user is warned about", async () => {
    await create("*", "*", "deny");
    for (const destination of ["db", "cache", "queue"]) await create("web", destination);
    for (const source of ["app", "jobs"]) await create(source, "db");
    await create("app", "cache");
    const snapshotId = await take();
    const restores = restoresOf(snapshotId);
    await create("web", "*", "deny");
    await removeAll((name) => !name.includes("*") && name !== "jobs db");

    const result = await restores.apply((await restores.plan((await selectionsOf(snapshotId)).ofProgram)).id);
    expect(result).toMatchObject({ state: "partial", warnings: [], counts: { applied: 2 } });
    expect(result.missing.names.toSorted()).toEqual(
      ["cache", "db", "queue"].map((to) => `Intention web to ${to}`),
    );
    expect(result.notes.join()).toContain("it would allow what web to * has denied since the snapshot");
    for (const destination of ["db", "cache"])
      expect([await isAllowed("app", destination), await isAllowed("web", destination)]).toEqual([
        true,
        false,
      ]);

    const plan = await restores.plan((await selectionsOf(snapshotId)).ofUser);
    expect(plan.warnings).toMatchObject([
      {
        name: "lifted_denies",
        title: "3 denied connections are allowed again",
        detail: expect.stringContaining("web to db (despite web to *)"),
      },
    ]);
    expect(await restores.items(plan.id)).toContainEqual(
      expect.objectContaining({ label: "Intention web to db", detail: "Allows the connection." }),
    );
    expect(await restores.apply(plan.id)).toMatchObject({ state: "applied" });
    expect(await isAllowed("web", "db")).toBe(true);
  });

  it("are skipped if a deny is added after the plan", async () => {
    for (const source of ["web", "app", "jobs"]) await create(source, "db");
    const snapshotId = await take();
    await removeAll((name) => name !== "jobs db");
    const restores = restoresOf(snapshotId);
    const plan = await restores.plan((await selectionsOf(snapshotId)).ofUser);
    await create("web", "*", "deny");
    expect(await restores.apply(plan.id)).toMatchObject({
      state: "partial",
      warnings: [],
      missing: { names: ["Intention web to db"] },
    });
    expect([await isAllowed("app", "db"), await isAllowed("web", "db")]).toEqual([true, false]);
  });
});

it("a lost service only comes back into a gateway with other settings after a warning", async () => {
  const writeGateway = (names: string[], more: object) =>
    call("PUT", "config", {
      Kind: "ingress-gateway",
      Name: "in",
      Listeners: [{ Port: 8080, Protocol: "http", Services: names.map((Name) => ({ Name })) }],
      ...more,
    });
  const TLS = { Enabled: true };
  await call("PUT", "config", { Kind: "proxy-defaults", Name: "global", Config: { protocol: "http" } });
  await writeGateway(["admin", "shop"], { TLS });
  const snapshotId = await take();
  const restores = restoresOf(snapshotId);
  await writeGateway(["shop"], { TLS, Meta: { team: "edge" } });
  const { ofProgram, ofUser } = await selectionsOf(snapshotId);
  const earlyPlan = await restores.plan(ofProgram);
  expect(earlyPlan).toMatchObject({ counts: { create: 1 }, warnings: [] });

  await writeGateway(["shop"], {});
  expect(await restores.apply(earlyPlan.id)).toMatchObject({ state: "failed", counts: { conflict: 1 } });
  expect(await restores.apply((await restores.plan(ofProgram)).id)).toMatchObject({
    state: "failed",
    missing: { names: ["Service admin in ingress-gateway/in"] },
  });
  const plan = await restores.plan(ofUser);
  expect(plan.warnings).toMatchObject([
    { name: "dropped_fields", detail: expect.stringMatching(/^admin in ingress-gateway\/in \(TLS\)\./) },
  ]);
  expect(await restores.apply(plan.id)).toMatchObject({ state: "applied" });
});

it("tokens have their descriptions in the loss and in the warning, and one can be left out", async () => {
  const acl = aclWords(consul.target());
  for (const name of ["shop", "orders"]) await acl.policy(name);
  const shop = await acl.token(["shop"], [], { Description: "shop\napplication" });
  const contractor = await acl.token(["orders"], [], { Description: "contractor" });
  const snapshotId = await take();
  for (const { AccessorID } of [shop, contractor]) await acl.remove(`token/${AccessorID}`);
  await take();
  const { loss, groups, ofUser } = await selectionsOf(snapshotId);
  const tokens = [
    { accessorId: contractor.AccessorID, description: "contractor" },
    { accessorId: shop.AccessorID, description: "shop application" },
  ];
  for (const listed of [loss?.parts[0], groups[0]])
    expect(
      listed?.names.map((accessorId, at) => ({ accessorId, description: listed.descriptions?.[at] })),
    ).toEqual(expect.arrayContaining(tokens));
  const restores = restoresOf(snapshotId);
  const detail = expect.stringContaining(
    `contractor (${contractor.AccessorID.slice(0, 8)}), shop application (`,
  );
  expect((await restores.plan(ofUser)).warnings).toMatchObject([{ name: "deleted_tokens", tokens, detail }]);

  const plan = await restores.plan([
    { kind: "acl-token", lossId: loss?.id, except: [contractor.AccessorID] },
  ]);
  expect(await restores.apply(plan.id)).toMatchObject({
    state: "applied",
    warnings: [{ tokens: tokens.slice(1) }],
  });
  expect([await acl.reads("shop", shop), await acl.reads("orders", contractor)]).toEqual([[200], [403]]);
});

it("a token comes back without the policies and roles whose deletion was marked as intended", async () => {
  const acl = aclWords(consul.target());
  await acl.policy("reports");
  const [wide, ofRole] = [await acl.policy("wide"), await acl.policy("of-role")];
  const role = await acl.role("gone", "wide");
  await acl.role("stays", "of-role");
  const job = await acl.token(["reports", "wide"], ["gone", "stays"], { Description: "job" });
  const contractor = await acl.token(["wide"], ["gone", "stays"]);
  const snapshotId = await take();
  await acl.remove(`token/${job.AccessorID}`);
  await take();
  for (const path of [`policy/${wide}`, `policy/${ofRole}`, `role/${role}`]) await acl.remove(path);
  await take();
  const restores = restoresOf(snapshotId);
  const { ofUser } = await selectionsOf(snapshotId);
  const earlyPlan = await restores.plan(ofUser);
  expect(earlyPlan.counts.create).toBe(4);

  const [revoked] = (await stored()).losses.filter(({ snapshot }) => snapshot?.snapshotId !== snapshotId);
  await snapkeep.execute("losses.markIntended", { id: revoked?.id ?? "", reason: "too wide" });
  await expect(restores.apply(earlyPlan.id)).rejects.toThrow("was marked as intended after this plan");
  const ofSnapshot = await restores.plan([{ kind: "acl-token", identity: job.AccessorID }]);
  expect(ofSnapshot.counts.create).toBe(4);

  const result = await restores.apply((await restores.plan(ofUser)).id);
  expect(result).toMatchObject({ state: "applied", counts: { applied: 1 } });
  for (const name of ["ACL policy wide", "ACL role gone"])
    expect(result.notes.join()).toContain(
      `(job) is restored without ${name}, whose deletion was marked as intended.`,
    );
  expect(await acl.reads("reports", job)).toEqual([200]);
  for (const key of ["wide", "of-role"]) expect(await acl.reads(key, job, contractor)).toEqual([403, 403]);

  // A policy that a user has restored after all is linked again.
  await restores.undo(result.id);
  await restores.apply((await restores.plan([{ kind: "acl-policy", identity: wide }])).id);
  await restores.apply((await restores.plan(ofUser)).id);
  expect(await acl.reads("wide", job)).toEqual([200]);
});

describe("a token that was deleted after its policy", () => {
  /** Deletes the records one by one, each with a snapshot and a loss of its own. @returns the IDs of the losses */
  async function deleteInTurn(...paths: string[]): Promise<string[]> {
    const ids: string[] = [];
    await take();
    await take(8 * dayMs);
    for (const path of paths) {
      await call("DELETE", `acl/${path}`);
      await take();
      const [loss, ...others] = (await stored()).losses.filter(({ id }) => !ids.includes(id));
      expect([loss?.severity, others]).toEqual(["warning", []]);
      ids.push(loss?.id ?? "");
    }
    return ids;
  }
  const findLoss = async (id: string | undefined) => (await stored()).losses.find((loss) => loss.id === id);

  it.each([
    ["first", [0, 1, 2], [1, 1, 1]],
    ["last", [2], [3]],
  ])("works through its role if the policy is restored %s", async (name, order, createdCounts) => {
    const acl = aclWords(consul.target());
    const policy = await acl.policy(name);
    const role = await acl.role(name, name);
    const [token, surviving] = [await acl.token([], [name]), await acl.token([name])];
    const lossIds = await deleteInTurn(`policy/${policy}`, `role/${role}`, `token/${token.AccessorID}`);
    const counts: number[] = [];
    for (const at of order) {
      counts.push(await restore(await findLoss(lossIds[at])));
      await take();
    }
    expect(counts).toEqual(createdCounts);
    expect(await acl.reads(name, token, surviving)).toEqual([200, 200]);
    expect((await stored()).losses).toEqual([]);
  });

  it("is a warning if no snapshot saw it go before the policy was restored, and follows the renamed policy", async () => {
    const acl = aclWords(consul.target());
    const policy = await acl.policy("cart");
    const tokens = [await acl.token(["cart"]), await acl.token(["cart"])];
    const [lossId] = await deleteInTurn(`policy/${policy}`);
    for (const { AccessorID } of tokens) await acl.remove(`token/${AccessorID}`);
    await restore(await findLoss(lossId));
    await take();
    const { losses } = await stored();
    expect(losses).toMatchObject([{ severity: "warning", count: 2 }]);
    const restored = await callConsul<{ ID: string }>(consul.target(), "GET", "/v1/acl/policy/name/cart");
    await acl.put(`policy/${restored.ID}`, { ...restored, Name: "basket" });
    expect(await restore(losses[0])).toBe(2);
    expect(await acl.reads("cart", ...tokens)).toEqual([200, 200]);
  });

  it("works with a policy that someone has created again, also if its role still exists", async () => {
    const acl = aclWords(consul.target());
    const policy = await acl.policy("manual");
    await acl.role("manual", "manual");
    const token = await acl.token([], ["manual"]);
    const [, lossId] = await deleteInTurn(`policy/${policy}`, `token/${token.AccessorID}`);
    await acl.policy("manual");
    expect(await restore(await findLoss(lossId))).toBe(1);
    expect(await acl.reads("manual", token)).toEqual([200]);
  });

  it("doesn't get an unrelated policy with that name, and its plan warns about the link", async () => {
    const acl = aclWords(consul.target());
    const policy = await acl.policy("reused");
    const token = await acl.token(["reused"]);
    const [, lossId] = await deleteInTurn(`policy/${policy}`, `token/${token.AccessorID}`);
    await acl.policy("reused", 'key_prefix "other" { policy = "write" }');
    const loss = await findLoss(lossId);
    const restores = restoresOf(loss?.snapshot?.snapshotId ?? "");
    const plan = await restores.plan(loss?.selections ?? []);
    expect(plan.warnings.map(({ name }) => name)).toContain("links");
    await restores.apply(plan.id);
    expect(await acl.reads("other", token)).toEqual([403]);
  });

  it("stays revoked if that policy made it a management token", async () => {
    const acl = aclWords(consul.target());
    const policy = await acl.policy("operators", 'acl = "write"');
    const token = await acl.token(["operators"]);
    const [, lossId] = await deleteInTurn(`policy/${policy}`, `token/${token.AccessorID}`);
    const loss = await findLoss(lossId);
    const plan = await restoresOf(loss?.snapshot?.snapshotId ?? "").plan(loss?.selections ?? []);
    expect(plan.counts.create).toBe(0);
    expect(plan.notes.join()).toContain("it is a management token");
  });

  it("is no warning once that deletion is marked as intended, and its plan warns about the link", async () => {
    const acl = aclWords(consul.target());
    const policy = await acl.policy("retired");
    const token = await acl.token(["retired"], [], { Description: "job" });
    const [lossId] = await deleteInTurn(`policy/${policy}`);
    const policyLoss = await findLoss(lossId);
    await snapkeep.execute("losses.markIntended", { id: lossId ?? "", reason: "retired" });
    const restores = restoresOf(await take());
    await acl.remove(`token/${token.AccessorID}`);
    await take();
    expect((await stored()).losses.filter(({ severity }) => severity !== "notice")).toEqual([]);

    const plan = await restores.plan([{ kind: "acl-token", identity: token.AccessorID }]);
    expect(plan.warnings).toMatchObject([
      { name: "deleted_tokens" },
      {
        name: "links",
        detail: expect.stringContaining(`ACL policy retired for ACL token ${token.AccessorID} (job).`),
      },
    ]);
    await restores.apply(plan.id);
    expect(await acl.reads("retired", token)).toEqual([403]);

    const earlier = restoresOf(policyLoss?.snapshot?.snapshotId ?? "");
    await earlier.apply((await earlier.plan([{ kind: "acl-policy", identity: policy }])).id);
    expect(await acl.reads("retired", token)).toEqual([200]);
  });
});

it("a loss isn't called restored from another snapshot that lacks some of it", async () => {
  await fill("payments/limits/new-", 3);
  await call("PUT", "config", { Kind: "service-defaults", Name: "new" });
  const snapshotId = await take();
  await remove("payments/limits/");
  await call("DELETE", "config/service-defaults/new");
  const restores = restoresOf(first);
  expect(
    await restores.apply((await restores.plan((await selectionsOf(snapshotId)).ofProgram)).id),
  ).toMatchObject({
    state: "partial",
    counts: { applied: 20 },
    missing: { names: ["config-entry:service-defaults/new", "3 keys of the loss"] },
  });
});
