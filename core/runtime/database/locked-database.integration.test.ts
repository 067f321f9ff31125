import path from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import Sqlite from "better-sqlite3";
import { expect, it } from "vitest";
import { startKillableServer } from "#testing/faults/killable-server.ts";

it("while another program locks the database for nine seconds, pages respond and changes wait", async () => {
  const snapkeep = await startKillableServer({ consulAddress: "http://127.0.0.1:1" });
  const other = new Sqlite(path.join(snapkeep.dataFolder, "snapkeep.db"), { timeout: 5_000 });
  other.exec("BEGIN IMMEDIATE");
  // Its entry in the audit log needs the lock.
  let isWritten = false;
  const act = snapkeep.execute("audit.verify", {}).then(() => {
    isWritten = true;
  });
  const startMs = performance.now();
  let slowestMs = 0;
  while (performance.now() - startMs < 9_000) {
    const askedMs = performance.now();
    expect((await fetch(`${snapkeep.origin}/healthz`)).status).toBe(200);
    await snapkeep.execute("snapshots.list", {});
    slowestMs = Math.max(slowestMs, performance.now() - askedMs);
    await pause(100);
  }
  expect(isWritten).toBe(false);
  expect(slowestMs).toBeLessThan(4_000);
  other.exec("COMMIT");
  other.close();
  await act;
  await snapkeep.stop();
  snapkeep.removeData();
});
