import { closeSync, openSync, statSync, writeSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { afterEach, beforeEach, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let dataFolder: string;
let file: string;

beforeEach(async () => {
  dataFolder = makeTempFolder("snapkeep-damaged-");
  file = path.join(dataFolder, "snapkeep.db");
  await (await start()).stop();
});
afterEach(() => removeTempFolder(dataFolder));

const start = () => startRuntime({ consulAddress: "http://127.0.0.1:1", dataFolder });

/** The page where a table's rows begin. */
function readRootPage(table: string): { page: number; pageBytes: number } {
  const db = new Sqlite(file, { readonly: true });
  try {
    const page = db.prepare("SELECT rootpage FROM sqlite_master WHERE name = ?").pluck().get(table);
    return { page: Number(page), pageBytes: Number(db.pragma("page_size", { simple: true })) };
  } finally {
    db.close();
  }
}

function overwrite(at: number, bytes: number): void {
  const handle = openSync(file, "r+");
  writeSync(handle, Buffer.alloc(bytes, 0x5a), 0, bytes, at);
  closeSync(handle);
}

it("an intact database isn't reported as damaged", async () => {
  const snapkeep = await start();
  await snapkeep.execute("audit.verify", {});
  await snapkeep.stop();
  expect(snapkeep.logLines.join("\n")).not.toContain("damaged");
});

it("damage in a table that the start doesn't read is logged, with a solution", async () => {
  const { page, pageBytes } = readRootPage("Recovery");
  overwrite((page - 1) * pageBytes, pageBytes);
  const snapkeep = await start();
  const logLine = await waitFor(
    "the log to say it",
    async () => snapkeep.logLines.find((line) => line.includes("is damaged")) ?? null,
  );
  expect(logLine).toContain("snapkeep backup --restore");
  await snapkeep.stop();
});

it("a completely damaged database stops the start with an error that says so", async () => {
  overwrite(4096, statSync(file).size - 4096);
  const words = await start().then(
    () => "started",
    (error: unknown) => (isAppError(error) ? error.userMessage : `fault: ${String(error)}`),
  );
  expect(words).toMatch(/is damaged/);
});
