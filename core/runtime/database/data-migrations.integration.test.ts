import { expect, it } from "vitest";
import { readSetting, writeSetting } from "#core/engine/db/index.ts";
import { parseStoredDriverConfig } from "#core/engine/storage/contract.ts";
import { createLossStore } from "#core/inspect/changes/index.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { createSavedDatacenters } from "#core/platform/clusters/index.ts";
import { settingsWith } from "#testing/data/protection-settings.ts";
import {
  ago,
  type DeletionFixture,
  dc1,
  prepareDeletionFixtures,
} from "#testing/fixtures/deletion-fixture.ts";
import { dataMigrationsSettingKey, migrateStoredData } from "./data-migrations.ts";

const openFixture = prepareDeletionFixtures();
const box = createSecretBox("a key for tests, and for nothing else");
const getContext = encryptedColumns.Destination.sealedConfig;

const migrate = ({ db, clock }: DeletionFixture) =>
  migrateStoredData({
    db,
    box,
    clock,
    store: createLossStore(db),
    readSettings: async () => settingsWith({}),
    clusters: { list: async () => [] },
    contents: { openWithoutCreating: async () => null },
  });

async function openOldDatabase(): Promise<DeletionFixture> {
  const fixture = await openFixture();
  await fixture.db.prisma.setting.deleteMany({ where: { key: dataMigrationsSettingKey } });
  return fixture;
}

it("keeps a bucket's copies where they are, and leaves a destination alone whose key is lost", async () => {
  const fixture = await openOldDatabase();
  const config = JSON.stringify({ kind: "s3", bucket: "acme", endpoint: "https://acme.s3.example.com" });
  const lostConfig = createSecretBox("another key, which is lost by now").encrypt(config, getContext("lost"));
  await fixture.addDestinations({
    old: { sealedConfig: box.encrypt(config, getContext("old")) },
    lost: { sealedConfig: lostConfig },
  });
  const listRows = () => fixture.db.prisma.destination.findMany({ orderBy: { id: "asc" } });
  const [lostBefore, oldBefore] = await listRows();
  await migrate(fixture);
  const [lost, old] = await listRows();
  expect([lost, old?.updatedAt]).toEqual([lostBefore, oldBefore?.updatedAt]);
  expect(parseStoredDriverConfig(box.decrypt(old?.sealedConfig ?? "", getContext("old")))).toMatchObject({
    addressingStyle: "path",
  });
});

it("drops only the false problem of sameness groups, on every page of rows, and only once", async () => {
  const fixture = await openOldDatabase();
  const sentences = [
    "The snapshot contains sameness groups, an Enterprise feature (sameness-group a). Since 1.16, the Community Edition rejects these entries.",
    "The snapshot contains sameness groups, an Enterprise feature (sameness-group a). The Community Edition rejects these entries since 1.16.",
    "Sameness groups are there, which only Enterprise has (sameness-group a). The community edition knows the kind since 1.16, and refuses every entry of it.",
  ];
  const toJson = (detail = "") =>
    JSON.stringify({ isCertain: true, title: "It can't load", detail, todo: "" });
  const addSnapshot = (id: string, loadProblemJson: string) => [
    id,
    { state: "failed" as const, loadProblemJson },
  ];
  await fixture.addSnapshots(
    Object.fromEntries([
      ...Array.from({ length: 501 }, (_, at) => addSnapshot(`false-${at}`, toJson(sentences[at % 3]))),
      addSnapshot("mixed", toJson(`One fault. ${sentences[0]} Another.`)),
      addSnapshot("unreadable", "{"),
    ]),
  );
  await migrate(fixture);
  await fixture.addSnapshots(Object.fromEntries([addSnapshot("written-later", toJson(sentences[0]))]));
  await migrate(fixture);
  const rows = await fixture.db.prisma.snapshot.findMany({
    where: { loadProblemJson: { not: null } },
    orderBy: { id: "asc" },
  });
  expect(
    rows.map(({ loadProblemJson }) =>
      JSON.stringify(loadProblemJson?.match(/"detail":"(.*?)"/)?.[1] ?? loadProblemJson),
    ),
  ).toEqual(["One fault. Another.", "{", sentences[0]].map((text) => JSON.stringify(text)));
});

it("names the stalled workers of an alert and of its message, and keeps the IDs of servers", async () => {
  const fixture = await openOldDatabase();
  const { prisma } = fixture.db;
  const wording = {
    key: "workers",
    title: "Snapkeep can't copy snapshots to destinations.",
    detail: "It also can't apply retention rules.",
  };
  const toldJson = JSON.stringify({ "n-1": "2026-12-01T00:00:00Z" });
  await prisma.alarm.create({
    data: {
      ...wording,
      id: "a-1",
      clusterName: "",
      condition: "workers",
      severity: "warning",
      since: ago(0),
      toldJson,
    },
  });
  const messageJson = JSON.stringify({ kind: "raised", alarms: [wording] });
  await prisma.delivery.create({
    data: {
      id: "d-1",
      channelId: "n-1",
      channelName: "ops",
      kind: "raised",
      state: "sent",
      at: ago(0),
      messageJson,
    },
  });
  const facts = { state: "ok", since: ago(0).toISOString(), consulVersion: null, raftIndex: null };
  await writeSetting(prisma, "clusters.seen", JSON.stringify([{ ...dc1, ...facts, serverIds: ["one"] }]));
  await migrate(fixture);
  const reasons = "copies,retention";
  expect(await prisma.alarm.findMany()).toMatchObject([
    { reasons, toldJson: '{"n-1":{"at":"2026-12-01T00:00:00Z"}}' },
  ]);
  const [delivery] = await prisma.delivery.findMany();
  expect(JSON.parse(delivery?.messageJson ?? "")).toEqual({
    kind: "raised",
    alarms: [{ ...wording, reasons }],
  });
  expect(await createSavedDatacenters(fixture.db).read()).toMatchObject([
    { raftServers: [{ id: "one", address: "" }] },
  ]);
  expect(await readSetting(prisma, dataMigrationsSettingKey)).toContain('"losses in rows","old shapes"');
});
