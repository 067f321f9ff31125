// A process for tests of the lease. Once it is active, it writes rows as core/engine/db does: each transaction locks the fence.
import pg from "pg";
import { holdLease } from "#core/engine/db/postgresql/lease.ts";
import { createLogger } from "#core/kernel/logger.ts";

const { DATABASE_URL: url = "", NAME: name = "", PAUSE_MS: pauseMs = "20" } = process.env;
const tell = (message: Record<string, unknown>) => process.send?.(message);

const lease = await holdLease({
  url,
  address: `http://${name}`,
  onWaiting: (seen) => tell({ kind: "waiting", ...seen }),
  onLost: (reason) => {
    tell({ kind: "lost", reason });
    process.exit(1);
  },
  log: createLogger("debug"),
});
tell({ kind: "active" });

const client = new pg.Client({ connectionString: url });
client.on("error", () => undefined);
await client.connect();
let isStopping = false;
process.on("message", () => {
  isStopping = true;
});
process.on("disconnect", () => process.exit(0));

async function append(): Promise<void> {
  await client.query("BEGIN");
  const { rowCount } = await client.query(
    `SELECT 1 FROM "Lease" WHERE "name" = 'active' AND "holder" = $1 FOR UPDATE`,
    [lease.holder],
  );
  if (rowCount === 0) throw new Error("fenced");
  const { rows } = await client.query(`SELECT coalesce(max("entry"), 0) + 1 AS "next" FROM "Log"`);
  await new Promise((resolve) => setTimeout(resolve, Number(pauseMs)));
  await client.query(`INSERT INTO "Log" VALUES ($1, $2)`, [rows[0].next, name]);
  await client.query("COMMIT");
}

while (!isStopping) {
  try {
    await append();
  } catch (error) {
    tell({ kind: "refused", text: error instanceof Error ? error.message : String(error) });
    // The lease has to end this process, not the failed write.
    await new Promise((resolve) => setTimeout(resolve, 60_000));
  }
}
await client.end();
await lease.release();
process.exit(0);
