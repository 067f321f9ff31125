// npm run bench: measures the figures of docs/benchmarks.md on this host, each against a named alternative.
// --runs N           rounds per figure (5)
// --only a,b         of usual, tenfold, take, save, verify, download, upload, restore, preflight, recover, memory, inspect, compare,
// keys, answers, audit, history, take-over, schedules, copies, crowd, pages, losses, live, fleet
// --databases a,b    for the fleet: sqlite, postgresql (both)
// --days N           for the fleet: the length of its history (365)
// --quick            a tenth of the sizes: only for work on the benchmark itself
// --no-build         uses the last build of the pages, with a newly bundled server
// BENCH_STATES names a folder that keeps Consul's states for the next run.
import { statfsSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { findConsul } from "../testing/consul-binary.mjs";
import { findProgram } from "../testing/programs/find-program.mjs";
import { measureAudit } from "./bench/audit-figures.mjs";
import { isThere } from "./bench/commands.mjs";
import { measureCopies } from "./bench/copy-figures.mjs";
import { measureCrowd } from "./bench/crowd-figures.mjs";
import { measureAnswers, measureCompare, measureInspect, measureKeys } from "./bench/engine-figures.mjs";
import {
  measureDownload,
  measurePreflight,
  measureRestore,
  measureSave,
  measureTake,
  measureUpload,
  measureVerify,
} from "./bench/figures.mjs";
import { measureFleet } from "./bench/fleet/figures.mjs";
import { measureHistory } from "./bench/history-figures.mjs";
import { measureLive } from "./bench/live-figures.mjs";
import { measureLosses } from "./bench/loss-figures.mjs";
import { measureManyKeys, measureMemory, toMemoryRows } from "./bench/memory.mjs";
import { measurePages } from "./bench/page-figures.mjs";
import { measurePartialRestore } from "./bench/partial-restore-figures.mjs";
import { measureSchedules } from "./bench/schedule-figures.mjs";
import { openStage } from "./bench/stage.mjs";
import { toTable } from "./bench/statistics.mjs";
import { measureTakeOver } from "./bench/take-over-figures.mjs";
import { measureUsual } from "./bench/usual-figures.mjs";
import { appFolder, ensureBuilt } from "./build.mjs";
import { checkNode } from "./lib/bootstrap.mjs";
import { bundle, bundleInto } from "./lib/bundle.mjs";
import { endOnSignals, stopAll } from "./lib/run.mjs";
import { say, withStep } from "./lib/say.mjs";
import { TestSandbox } from "./lib/test-sandbox.mjs";
import { runMain, Trouble } from "./lib/trouble.mjs";

const findPostgresql = async () => (await findProgram("postgresql", { fetch: true, say })).path;

const names = [
  "usual",
  "tenfold",
  "take",
  "save",
  "verify",
  "download",
  "upload",
  "restore",
  "preflight",
  "recover",
  "memory",
  "inspect",
  "compare",
  "keys",
  "answers",
  "audit",
  "history",
  "take-over",
  "schedules",
  "copies",
  "crowd",
  "pages",
  "losses",
  "live",
  "fleet",
];

/**
 * `usualKeys` are small.
 * The other states have 500 kB per key. Times are measured with text, which gzip reduces to a third, and memory with random data,
 * which can't be compressed. `diskBytes` is the maximum for Consul and Snapkeep together.
 */
const sizes = {
  full: {
    usualKeys: { usual: 30_000, tenfold: 300_000 },
    small: 200,
    figures: 2_100,
    large: 4_200,
    recovered: 10_000,
    auditEntries: 1_000_000,
    snapshots: 100_000,
    schedules: 1_000,
    copied: 1_000,
    liveKeys: [10_000, 100_000, 1_000_000],
    fleetDays: 365,
    diskBytes: 24e9,
  },
  quick: {
    usualKeys: { usual: 3_000, tenfold: 30_000 },
    small: 60,
    figures: 200,
    large: 400,
    recovered: 1_000,
    auditEntries: 50_000,
    snapshots: 10_000,
    schedules: 100,
    copied: 100,
    liveKeys: [10_000, 100_000],
    fleetDays: 36,
    diskBytes: 4e9,
  },
};

function readArguments() {
  const { values } = parseArgs({
    options: {
      runs: { type: "string", default: "5" },
      only: { type: "string", default: names.join(",") },
      databases: { type: "string", default: "sqlite,postgresql" },
      days: { type: "string" },
      quick: { type: "boolean", default: false },
      "no-build": { type: "boolean", default: false },
    },
  });
  const runs = Number(values.runs);
  if (!Number.isInteger(runs) || runs < 1) throw new Trouble(`--runs ${values.runs} is no number of rounds.`);
  const only = values.only.split(",").map((name) => name.trim());
  const unknown = only.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new Trouble(`There is no figure "${unknown}". The figures are ${names.join(", ")}.`);
  const size = sizes[values.quick ? "quick" : "full"];
  const fleet = { days: Number(values.days ?? size.fleetDays), databases: values.databases.split(",") };
  if (!Number.isInteger(fleet.days) || fleet.days < 4) throw new Trouble("--days needs a number from 4 on.");
  if (fleet.databases.some((name) => name !== "sqlite" && name !== "postgresql"))
    throw new Trouble("--databases takes sqlite and postgresql.");
  return {
    runs,
    fleet,
    size,
    build: !values["no-build"],
    wanted: (...some) => some.some((one) => only.includes(one)),
  };
}

async function checkMachine(size) {
  checkNode();
  for (const [command, args] of [
    ["curl", ["--version"]],
    ["gzip", ["--version"]],
  ]) {
    if (!(await isThere(command, args)))
      throw new Trouble(`The bench compares with ${command}, which isn't here.`);
  }
  const { bavail, bsize } = statfsSync(os.tmpdir());
  const gigabytes = (bytes) => (bytes / 1e9).toFixed(0);
  if (bavail * bsize >= size.diskBytes) return;
  throw new Trouble(
    `The bench needs ${gigabytes(size.diskBytes)} GB in ${os.tmpdir()}, and ${gigabytes(bavail * bsize)} GB are free there. Set TMPDIR to a larger disk, or use --quick.`,
  );
}

/** Consul collects its garbage as it does in production, not as in the tests. */
const environmentOf = (sandbox) => ({ ...sandbox.environment(), GOGC: undefined });

/** Opens a stage, runs `work` on it, and removes it. */
async function onStage(sandbox, options, title, work) {
  const environment = { ...environmentOf(sandbox), NODE_ENV: undefined };
  const stage = await withStep(title, () => openStage({ ...options, folder: sandbox.folder, environment }));
  try {
    return await work(stage);
  } finally {
    await stage.close();
  }
}

async function measureAll({ runs, size, fleet, wanted }, sandbox, consulBinary) {
  const program = (name) => path.join(sandbox.folder, `${name}.mjs`);
  const [verifier, engine, manyKeys] = ["verify", "engine", "many-keys"].map(program);
  const programs = {
    verify: "scripts/bench/verify.ts",
    engine: "scripts/bench/engine.ts",
    "many-keys": "scripts/bench/many-keys.ts",
  };
  // The folder has no packages next to it.
  await bundleInto(sandbox.folder, programs);
  const figures = [];
  /** @type {{ small: any, large: any }} */
  const memory = { small: null, large: null };
  const failures = [];
  /** Each figure is printed immediately, and a failed one doesn't affect the others. */
  const add = async (name, work) => {
    try {
      const found = await withStep(name, work);
      for (const { cells } of found) say(`  ${cells.filter((cell) => cell !== "").join(", ")}`);
      figures.push(...found);
    } catch (error) {
      if (!(error instanceof Trouble)) throw error;
      say(`  ${error.message}`);
      failures.push(name);
    }
  };

  for (const [label, keys] of Object.entries(size.usualKeys)) {
    if (!wanted(label)) continue;
    const kit = { label, runs, consulBinary, folder: sandbox.folder };
    await onStage(
      sandbox,
      { name: label, kind: "usual", keys },
      `A Consul with ${keys} small keys`,
      (stage) => add("Restoring deleted data", (step) => measureUsual({ ...kit, stage }, step)),
    );
  }
  if (wanted("memory")) {
    const options = { name: "small", kind: "noise", keys: size.small };
    await onStage(sandbox, options, "A Consul with the small state", async (stage) => {
      memory.small = await withStep("Memory, small archive", (step) =>
        measureMemory({ stage, verifier }, step),
      );
    });
  }
  if (wanted("crowd")) {
    const options = { name: "crowd", kind: "noise", keys: size.small };
    await onStage(sandbox, options, "A Consul for the crowd", (stage) =>
      add("Many at once", (step) => measureCrowd({ stage }, step)),
    );
  }
  if (wanted("pages")) {
    const options = { name: "pages", kind: "text", keys: size.small };
    await onStage(sandbox, options, "A Consul for the pages", async (stage) => {
      const { row } = await stage.take();
      await add("Opening pages", () => measurePages({ stage, id: row.id, runs }));
    });
  }
  if (wanted("audit")) {
    const options = {
      entries: size.auditEntries,
      folder: sandbox.folder,
      environment: environmentOf(sandbox),
    };
    await add("The audit log", (step) => measureAudit(options, step));
  }
  if (wanted("history")) {
    const postgresql = { POSTGRESQL_BIN: await findPostgresql() };
    const environment = { ...environmentOf(sandbox), ...postgresql };
    const options = { snapshots: size.snapshots, folder: sandbox.folder, environment };
    await add("A long history", () => measureHistory(options));
  }
  if (wanted("fleet")) {
    const environment = { ...environmentOf(sandbox), CONSUL_BIN: consulBinary, NODE_ENV: undefined };
    const options = {
      ...fleet,
      programs: fleet.databases.includes("postgresql") ? await findPostgresql() : null,
      folder: sandbox.folder,
      environment,
    };
    await add("A year of a fleet", (step) => measureFleet(options, step));
  }
  if (wanted("take-over")) {
    const programs = await findPostgresql();
    const options = { runs, folder: sandbox.folder, environment: environmentOf(sandbox), programs };
    await add("Taking over", () => measureTakeOver(options));
  }
  if (wanted("schedules")) {
    const options = { ...size, environment: environmentOf(sandbox) };
    await add("A thousand schedules", () => measureSchedules(options));
  }
  if (wanted("losses")) await add("Losses in made-up clusters", measureLosses);
  if (wanted("live"))
    await add("The live check", () =>
      measureLive({ runs, sizes: size.liveKeys, environment: environmentOf(sandbox) }),
    );
  if (wanted("copies")) {
    const options = { runs, megabytes: size.copied, environment: environmentOf(sandbox) };
    await add("Copies in a bucket", () => measureCopies(options));
  }
  if (wanted("keys")) {
    const file = path.join(sandbox.folder, "many-keys.snap");
    await add("A million keys", (step) => measureKeys({ runs, engine, manyKeys, file }, step));
    const options = { name: "keys", kind: "noise", keys: size.small };
    await onStage(sandbox, options, "A Consul beside them", (stage) =>
      add("Taking them in", () => measureManyKeys({ stage, file })),
    );
  }
  if (wanted("take", "save", "verify", "upload", "restore", "preflight", "inspect", "compare", "answers")) {
    const options = { name: "figures", kind: "text", keys: size.figures };
    await onStage(sandbox, options, "A Consul with the state for the figures", async (stage) => {
      const kit = { stage, runs, wanted, verifier, consulBinary, folder: sandbox.folder };
      if (wanted("take")) await add("Taking", (step) => measureTake(kit, step));
      if (wanted("save")) await add("Saving through Snapkeep", (step) => measureSave(kit, step));
      const { row } = await stage.take();
      const file = stage.archiveFile(row.id);
      say(`  ${row.stateBytes} bytes of state, ${row.archiveBytes} of archive`);
      if (wanted("verify")) await add("Verifying", (step) => measureVerify({ ...kit, file }, step));
      if (wanted("inspect"))
        await add("Inspecting", (step) => measureInspect({ ...kit, engine, file }, step));
      if (wanted("compare", "answers")) {
        const other = (await stage.take()).row.id;
        const otherFile = stage.archiveFile(other);
        if (wanted("compare"))
          await add("Comparing", (step) => measureCompare({ ...kit, engine, file, otherFile }, step));
        if (wanted("answers"))
          await add("Answering meanwhile", (step) => measureAnswers({ stage, a: row.id, b: other }, step));
      }
      if (wanted("preflight")) {
        const other = (await stage.take()).row.id;
        await add("Looking before a restore", (step) =>
          measurePreflight({ stage, a: row.id, b: other, runs }, step),
        );
      }
      if (wanted("restore")) await add("Restoring", (step) => measureRestore({ ...kit, id: row.id }, step));
      if (wanted("upload")) await add("Uploading", (step) => measureUpload({ ...kit, id: row.id }, step));
    });
  }
  if (wanted("recover")) {
    const environment = environmentOf(sandbox);
    await add("Partial restore", () => measurePartialRestore({ runs, keys: size.recovered, environment }));
  }
  if (wanted("memory", "download")) {
    const options = { name: "large", kind: "noise", keys: size.large };
    await onStage(sandbox, options, "A Consul with the large state", async (stage) => {
      if (wanted("memory"))
        memory.large = await withStep("Memory, large archive", (step) =>
          measureMemory({ stage, verifier }, step),
        );
      const id = memory.large?.id ?? (await stage.take()).row.id;
      if (wanted("download")) await add("Downloading", (step) => measureDownload({ stage, id, runs }, step));
    });
  }
  return { figures, memory, failures };
}

function printResult({ figures, memory, failures }) {
  if (failures.length > 0) say(`\nNot measured: ${failures.join(", ")}`);
  if (figures.length > 0) {
    say();
    const head = ["what", "Snapkeep", "rival", "ratio of times", "target", ""];
    for (const line of toTable(
      head,
      figures.map(({ cells }) => cells),
    ))
      say(line);
    say();
    for (const { name, note } of figures.filter((one) => one.note !== "")) say(`${name}: ${note}`);
  }
  if (memory.small === null && memory.large === null) return;
  const sizeOf = (one) => (one === null ? "" : `${(one.archiveBytes / 1e6).toFixed(0)} MB archive`);
  const head = ["peak of memory", sizeOf(memory.small), sizeOf(memory.large), "ratio", "target", ""];
  say();
  for (const line of toTable(
    head,
    toMemoryRows(memory.small, memory.large).map(({ cells }) => cells),
  ))
    say(line);
}

await runMain(async () => {
  const options = readArguments();
  await checkMachine(options.size);
  const consul = await findConsul({ fetch: true, say });
  if (options.build) await ensureBuilt();
  else await bundle(appFolder());
  const cores = os.availableParallelism();
  say(
    `${cores} cores, load ${os.loadavg()[0].toFixed(1)}, Node ${process.versions.node}, Consul ${consul.version}`,
  );
  // On a disk: files in memory need no sync, and would count toward the fleet's memory limit.
  const sandbox = new TestSandbox(os.tmpdir());
  endOnSignals(async () => {
    await stopAll({ graceMs: 3_000 });
    await sandbox.close(500);
  });
  try {
    const result = await measureAll(options, sandbox, consul.path);
    printResult(result);
    if (result.failures.length > 0) process.exitCode = 1;
  } finally {
    await stopAll();
    await sandbox.close();
  }
  say(`\nLoad at the end: ${os.loadavg()[0].toFixed(1)}`);
});
