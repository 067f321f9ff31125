import { expect, it, onTestFinished } from "vitest";
import { writeSetting } from "#core/engine/db/index.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { startRuntime } from "#testing/runtime.ts";
import { openTestDatabase } from "#testing/test-records.ts";

it("Snapkeep starts with unreadable values, reports them, keeps its snapshots and takes new ones", async () => {
  const consul = await startConsulServer({ dev: true });
  onTestFinished(() => consul.stop());
  const first = await startRuntime({ consulAddress: consul.server.httpAddress });
  const earlier = await first.take();
  await first.runtime.checkLive();
  await first.stop();

  const db = await openTestDatabase(first.dataFolder);
  const text = '{"s3cret';
  await db.prisma.setting.updateMany({
    where: {
      OR: [{ value: { startsWith: "{" } }, { value: { startsWith: "[" } }],
      // A changed anchor counts as a manipulated audit log.
      NOT: { key: { startsWith: "audit.anchors" } },
    },
    data: { value: text },
  });
  for (const key of ["alerts.silences", "database.old"]) await writeSetting(db.prisma, key, text);
  const columns = {
    Cluster: ["watched"],
    Snapshot: ["responseHeaders", "meta", "records", "loadProblem", "recordChanges"],
    SnapshotChange: ["kinds", "mostlyIn", "removedFrom", "writes", "counts"],
    SnapshotAges: ["ages", "restored"],
    LossReport: ["check", "found"],
  };
  for (const [table, names] of Object.entries(columns))
    for (const name of names)
      await db.prisma.$executeRawUnsafe(`UPDATE "${table}" SET "${name}Json" = ?`, text);
  await db.close();

  const second = await startRuntime({
    consulAddress: consul.server.httpAddress,
    dataFolder: first.dataFolder,
  });
  onTestFinished(second.remove);
  expect(await second.take()).toMatchObject({ state: "verified", failureText: null });
  await second.runtime.checkLive();
  await second.runtime.watch();
  await second.runtime.watch();

  expect(await second.snapshotRow(earlier.id)).toMatchObject({ loadProblem: { isCertain: false } });
  const alerts = JSON.stringify((await second.execute("alerts.list", {})).alarms);
  expect(alerts).toContain("the silences");
  expect(alerts).toContain("1 earlier snapshot is exempt from retention");
  expect(second.logLines.filter((line) => line.includes('"value":"the silences"'))).toHaveLength(1);
  expect(second.logLines.filter((line) => /s3cret|"err":/.test(line))).toEqual([]);
});
