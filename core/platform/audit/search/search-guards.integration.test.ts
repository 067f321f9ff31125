import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { testChainKey } from "#testing/data/audit-log.ts";
import { type AuditFixture, actOf, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";
import { createChainSigners } from "../chain/canonical.ts";
import { type AuditListInput, type AuditOutcome, auditListInput, restoreActions } from "../contract.ts";
import { createAuditReads } from "../reading/reads.ts";
import { createAuditStore } from "../store.ts";

const log: [
  action: string,
  outcome: AuditOutcome,
  clusterId: string | null,
  correlationId: string,
  label?: string,
][] = [
  ["snapshot.download", "intent", "c-1", "x-1"],
  // As earlier versions wrote it.
  ["snapshot.download", "ok", null, "x-1"],
  ["snapshot.download", "ok", "c-10", "x-3"],
  ["secret.reveal", "ok", "c-1", "x-4"],
  ["restore.run", "ok", "c-10", "x-5"],
  ["recovery.apply", "ok", "c-1", "x-6", "app/download/url"],
  ["session.sign_in", "ok", null, "x-7"],
  ["cluster.remove", "ok", "c-1", "x-8", "Production Zürich"],
  ["session.sign_in", "denied", null, "x-9"],
  ["cluster.not_needed", "failed", "c-10", "x-10", "lab"],
];

let fixture: AuditFixture;
beforeAll(async () => {
  fixture = await openAuditFixture();
  for (const [action, outcome, clusterId, correlationId, label = "dc1"] of log) {
    const target = { id: clusterId, label, scopes: [{ clusterId, datacenter: null }] };
    await fixture.audit.write(actOf({ action, target, correlationId }), outcome);
  }
});
afterAll(() => fixture.close());

/** An export reads the log in its own way, and has to find what the page shows. */
async function list(input: AuditListInput) {
  const filter = auditListInput.parse(input);
  const { rows } = await fixture.audit.list(filter);
  const store = createAuditStore(fixture.db, createChainSigners(testChainKey));
  expect(await createAuditReads(store).readBatch(filter, null, filter.limit)).toHaveLength(rows.length);
  return rows;
}

it.each<[AuditListInput, number[]]>([
  [{ q: "download" }, [6, 3, 2, 1]],
  [{ q: " Downloads " }, [3, 2, 1]],
  [{ q: "snapshot.downl" }, [3, 2, 1]],
  [{ q: "app/download" }, [6]],
  [{ q: "signed in" }, [9, 7]],
  [{ q: "login" }, [9, 7]],
  [{ q: "successful logins" }, [7]],
  [{ q: "denied" }, [9]],
  [{ q: "failed" }, [10, 9]],
  [{ q: "Failed sign\u2011ins" }, [9]],
  [{ q: "Who failed to log in?" }, [9]],
  [{ q: "denied", outcome: "ok" }, []],
  [{ q: "gap in the protection" }, [10]],
  [{ q: "Production Zürich/dc1" }, [4, 2, 1]],
  [{ q: "restored" }, [6, 5]],
  [{ q: "rolled back" }, [5]],
  [{ q: "the" }, []],
  [{ q: "prod" }, [8, 6, 4, 2, 1]],
  [{ q: "PRODUCTION\u00a0zurich" }, [8, 6, 4, 2, 1]],
  [{ q: "ada downloaded Zu\u0308rich" }, [2, 1]],
  [{ q: "Who downloaded production's secrets?" }, [2, 1]],
  [{ q: "who has a copy of production's secrets" }, [4, 2, 1]],
  [{ q: "who revealed production’s secrets" }, [4]],
  [{ q: "grace downloaded production" }, []],
  [{ clusterId: "c-1" }, [8, 6, 4, 2, 1]],
  [{ clusterId: "c-1", action: "snapshot.", outcome: "ok" }, [2]],
  [{ clusterId: "c-1", action: "nothing." }, []],
  [{ clusterId: "c-1", q: "?" }, []],
  [{ clusterId: "c-10", q: "download" }, [3]],
  [{ action: restoreActions }, [6, 5]],
  [{ action: restoreActions, clusterId: "c-1" }, [6]],
  [{ action: "secret., secret.reveal" }, [4]],
])("%j finds the entries %j", async (filter, entries) => {
  expect((await list(filter)).map(({ entry }) => entry)).toEqual(entries);
});

it("an old outcome is shown with the cluster of its intent, and exported as it was written", async () => {
  const filter = { clusterId: "c-1", action: "snapshot.download", outcome: "ok" } as const;
  const rows = await list(filter);
  expect(rows.map(({ cluster }) => cluster)).toEqual([{ id: "c-1", name: "Production Zürich" }]);
  const { value } = await fixture.audit.export(filter, "jsonl").next();
  expect(JSON.parse(value ?? "")).toMatchObject({ entry: 2, clusterId: null });
  const sheet = fixture.audit.export(filter, "sheet");
  expect((await sheet.next()).value).toMatch(/,hash,timeZone,clusterName\r\n$/);
  expect((await sheet.next()).value).toMatch(/,UTC,Production Zürich\r\n$/);
});

it("a search reads the clusters once, for its words and for its rows", async () => {
  const store = createAuditStore(fixture.db, createChainSigners(testChainKey));
  const asked = vi.spyOn(store, "queryJson");
  const { rows } = await createAuditReads(store).list({ q: "prod", limit: 1 });
  expect(rows).toMatchObject([{ cluster: { name: "Production Zürich" } }]);
  expect(asked.mock.calls.filter(([{ text }]) => text.includes('FROM "Cluster"'))).toHaveLength(1);
});

it("a user's name finds what her API token did, but not another user's token of the same name", async () => {
  for (const makerName of ["carol", "dave"]) {
    const [id, makerId] = [`k-${makerName.length}`, `u-${makerName}`];
    const data = { id, name: "nightly", prefix: "", hash: id, grantsJson: "[]", makerId, makerName };
    await fixture.db.prisma.apiToken.create({ data: { ...data, createdAt: new Date() } });
    const caller = {
      kind: "token",
      tokenId: id,
      name: "api:nightly",
      role: "",
      makerId,
      grants: [],
    } as const;
    await fixture.audit.write(actOf({ caller, correlationId: id }), "ok");
  }
  for (const q of ["carol", "Caro", "carol pinned"])
    expect(await list({ q })).toMatchObject([{ actorId: "k-5" }]);
  expect(await list({ actor: "carol" })).toEqual([]);
  expect(await fixture.audit.listTokens()).toContainEqual({ id: "k-5", name: "nightly", creator: "carol" });
});

it.each<[AuditListInput, string[]]>([
  [{ q: "who downloaded production today?" }, ["today"]],
  [{ q: "grace downloaded production" }, ["grace"]],
  [{ q: "who restored app today" }, ["today"]],
  [{ q: "who restored flags today" }, ["flags today"]],
  [{ q: "who downloaded production?" }, []],
  [{ q: "denied", outcome: "ok" }, []],
  [{ q: "revealed signed in" }, []],
  [{ clusterId: "c-404" }, []],
])("the search %j names %j as the words that no entry has", async (input, words) => {
  expect((await fixture.audit.list(auditListInput.parse(input))).unmatchedWords).toEqual(words);
});
