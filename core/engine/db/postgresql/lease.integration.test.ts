import { type ChildProcess, spawn } from "node:child_process";
import pg from "pg";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { bundledProgram } from "#testing/bundled-programs.ts";
import { registerChild } from "#testing/leftovers.ts";
import { startPostgres } from "#testing/servers/postgres.ts";
import { waitFor } from "#testing/wait-for.ts";

type Message = { kind: "waiting" | "active" | "lost" | "refused" } & Record<string, unknown>;

// Real processes with real timers. lease-guards.integration.test.ts has each condition and the time limits.
describe("several instances on one database", () => {
  let postgres: Awaited<ReturnType<typeof startPostgres>>;
  let records: pg.Client;
  let program: string;
  beforeAll(async () => {
    program = await bundledProgram("lease-entry");
    postgres = await startPostgres();
    records = new pg.Client({ connectionString: postgres.url });
    await records.connect();
  });
  afterAll(async () => {
    await records.end();
    await postgres.stop();
  });

  const instances: ReturnType<typeof startInstance>[] = [];
  beforeEach(async () => {
    await records.query(`DROP TABLE IF EXISTS "Lease", "Log"`);
    await records.query(`CREATE TABLE "Log" ("entry" INT PRIMARY KEY, "by" TEXT NOT NULL)`);
  });
  afterEach(() => {
    for (const one of instances.splice(0)) one.kill("SIGKILL");
  });

  /** A process that writes row after row as soon as it is the active one. */
  function startInstance(name: string, env: Record<string, string> = {}) {
    const child: ChildProcess = spawn(process.execPath, [program], {
      env: { NODE_ENV: "test", DATABASE_URL: postgres.url, NAME: name, ...env },
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    registerChild(child);
    const messages: Message[] = [];
    child.on("message", (message) => messages.push(message as Message));
    const ended = new Promise<number | null>((resolve) => child.once("exit", resolve));
    const find = (kind: Message["kind"]) => messages.find((message) => message.kind === kind);
    return {
      ended,
      find,
      active: () => waitFor(`${name} to be active`, async () => find("active") ?? null),
      waiting: () => waitFor(`${name} to wait`, async () => find("waiting") ?? null),
      stop: () => child.send("stop"),
      kill: (signal: NodeJS.Signals) => child.kill(signal),
    };
  }

  function start(name: string, env?: Record<string, string>) {
    const instance = startInstance(name, env);
    instances.push(instance);
    return instance;
  }

  const entries = async (): Promise<{ entry: number; by: string }[]> =>
    (await records.query(`SELECT "entry", "by" FROM "Log" ORDER BY "entry"`)).rows;

  const hasWritten = (name: string) =>
    waitFor(`a row of ${name}`, async () => (await entries()).some(({ by }) => by === name) || null);

  /** Checks that no number is repeated or missing, and that the first instance wrote nothing after the takeover. */
  async function expectOneAfterTheOther(...names: string[]): Promise<void> {
    const rows = await entries();
    expect(rows.map(({ entry }) => entry)).toEqual(rows.map((_, index) => index + 1));
    expect(rows.map(({ by }) => by).filter((by, index, all) => by !== all[index - 1])).toEqual(names);
  }

  async function startTwo(env: Record<string, string> = {}) {
    const first = start("first", env);
    await first.active();
    const second = start("second");
    expect(await second.waiting()).toMatchObject({ active: "http://first", fault: null });
    await hasWritten("first");
    return { first, second };
  }

  it("another instance takes over after the active one was killed", async () => {
    const { first, second } = await startTwo();
    first.kill("SIGKILL");
    await second.active();
    await hasWritten("second");
    await expectOneAfterTheOther("first", "second");
  });

  it("another instance takes over after a clean stop, which ends the process", async () => {
    const { first, second } = await startTwo();
    first.stop();
    expect(await first.ended).toBe(0);
    await second.active();
    await hasWritten("second");
    await expectOneAfterTheOther("first", "second");
  });

  it("an instance suspended during a write can't write anymore, and exits", async () => {
    const { first, second } = await startTwo({ PAUSE_MS: "300" });
    first.kill("SIGSTOP");
    await second.active();
    await hasWritten("second");
    first.kill("SIGCONT");
    expect(await first.ended).toBe(1);
    expect(first.find("lost")).toMatchObject({ reason: "Another instance has taken over." });
    await expectOneAfterTheOther("first", "second");
  });
});
