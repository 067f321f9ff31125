// npm run bench: measures the figures of the manual on this host. CONTRIBUTING.md says which part feeds which page.
// --only a,b         of accidents, accidents-tenfold, folders, folders-tenfold, teams,
//                    values, values-tenfold, timeline, snapshots, usual, tenfold,
//                    gigabyte, crowd, memory, keys, indexing, search, audit, take-over, losses, live, load,
//                    report, pages, fleet (all)
// --runs N           rounds per figure (5, but 20 for snapshots, and 1 at ten times the size and for gigabyte)
// --databases a,b    for the fleet: sqlite, postgresql (both)
// --days N           for the fleet: the length of its history (365)
// --baseline FOLDER  for values, timeline, indexing and report: another built checkout to compare with
// --quick            a tenth of the sizes: only for work on the benchmark itself
// --no-build         uses the last build of the pages, with a newly bundled server
// BENCH_STATES names a folder that keeps Consul's states for the next run.
import os from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { deferAsync } from "#core/kernel/disposal.ts";
import { findConsul } from "../testing/consul-binary.mjs";
import { findProgram } from "../testing/programs/find-program.ts";
import { measureAccidents } from "./bench/accident-figures.ts";
import { measureChanges } from "./bench/change-figures.ts";
import { canStart } from "./bench/commands.ts";
import { measureCrowd } from "./bench/crowd-figures.ts";
import { measureEvidence } from "./bench/evidence-figures.ts";
import { measureFleet } from "./bench/fleet/figures.ts";
import { measurePages } from "./bench/fleet/page-figures.ts";
import { measureFolders } from "./bench/folder-figures.ts";
import { measureIndexing } from "./bench/indexing-figures.ts";
import { measureLive } from "./bench/live-figures.ts";
import { measureLoad } from "./bench/load-figures.ts";
import { measureManyKeys, measureMemory, toMemoryFigures } from "./bench/memory.ts";
import { measureRestores } from "./bench/restore-figures.ts";
import { measureSearch } from "./bench/search-figures.ts";
import { measureSnapshots } from "./bench/snapshot-figures.ts";
import { type BenchKit, type BenchStage, openStage } from "./bench/stage.ts";
import { type BenchFigure, toTable } from "./bench/statistics.ts";
import { measureTakeOver } from "./bench/take-over-figures.ts";
import { measureTeams } from "./bench/team-figures.ts";
import { measureTimeline } from "./bench/timeline-figures.ts";
import { measureValues } from "./bench/value-figures.ts";
import { ensureBuilt, readAppFolder } from "./build.ts";
import { bundle } from "./lib/build/bundle.ts";
import { readFreeBytes } from "./lib/free-bytes.mjs";
import { endOnSignals, stopAll } from "./lib/run.ts";
import { type ProgressStep, say, withStep } from "./lib/say.ts";
import { runMain, ScriptError } from "./lib/script-error.ts";
import { TestSandbox } from "./lib/tests/test-sandbox.ts";

type Size = typeof sizes.full;
type Options = ReturnType<typeof readArguments>;
type Part = (step: ProgressStep) => Promise<BenchFigure[]>;
type Result = { figures: BenchFigure[]; failures: string[] };
type TimedState = {
  name: string;
  sizeName: keyof Size["keys"];
  kind: string;
  rounds: number;
  measure: (kit: BenchKit, step: ProgressStep) => Promise<BenchFigure[]>;
};

const findPostgresql = async (): Promise<string> =>
  (await findProgram("postgresql", { fetch: true, say })).path;

const names = [
  "accidents",
  "accidents-tenfold",
  "folders",
  "folders-tenfold",
  "teams",
  "values",
  "values-tenfold",
  "timeline",
  "report",
  "snapshots",
  "usual",
  "tenfold",
  "gigabyte",
  "crowd",
  "memory",
  "keys",
  "indexing",
  "search",
  "audit",
  "take-over",
  "losses",
  "live",
  "load",
  "pages",
  "fleet",
];

/** The states whose snapshots and restores are timed. A round of the larger ones takes minutes. */
const timedStates: TimedState[] = [
  { name: "accidents", sizeName: "usual", kind: "usual", rounds: 5, measure: measureAccidents },
  { name: "accidents-tenfold", sizeName: "tenfold", kind: "usual", rounds: 1, measure: measureAccidents },
  { name: "folders", sizeName: "usual", kind: "usual", rounds: 5, measure: measureFolders },
  { name: "folders-tenfold", sizeName: "tenfold", kind: "usual", rounds: 1, measure: measureFolders },
  { name: "teams", sizeName: "small", kind: "usual", rounds: 5, measure: measureTeams },
  { name: "values", sizeName: "usual", kind: "usual", rounds: 5, measure: measureValues },
  { name: "values-tenfold", sizeName: "tenfold", kind: "usual", rounds: 1, measure: measureValues },
  { name: "timeline", sizeName: "small", kind: "usual", rounds: 5, measure: measureTimeline },
  { name: "report", sizeName: "small", kind: "usual", rounds: 5, measure: measureEvidence },
  { name: "snapshots", sizeName: "usual", kind: "usual", rounds: 20, measure: measureSnapshots },
  { name: "usual", sizeName: "usual", kind: "usual", rounds: 5, measure: measureRestores },
  { name: "tenfold", sizeName: "tenfold", kind: "usual", rounds: 1, measure: measureRestores },
  { name: "gigabyte", sizeName: "gigabyte", kind: "text", rounds: 1, measure: measureRestores },
];

/**
 * The keys of `usual` and `tenfold` are small, and the others have 500 kB each. Times are measured with text, which gzip
 * reduces to a third, and memory with random data, which can't be compressed. `diskBytes` is the maximum for Consul and
 * Snapkeep together.
 */
const sizes = {
  full: {
    keys: { usual: 30_000, tenfold: 300_000, gigabyte: 2_100, small: 200, large: 4_200 },
    auditEntries: 1_000_000,
    liveKeys: [10_000, 100_000, 1_000_000],
    // An idle Consul collects its garbage every two minutes.
    loadMinutes: 4,
    fleetDays: 365,
    diskBytes: 24e9,
  },
  quick: {
    keys: { usual: 3_000, tenfold: 30_000, gigabyte: 200, small: 60, large: 400 },
    auditEntries: 50_000,
    liveKeys: [10_000, 100_000],
    loadMinutes: 0.5,
    fleetDays: 36,
    diskBytes: 4e9,
  },
};

function readArguments() {
  const { values } = parseArgs({
    options: {
      runs: { type: "string" },
      only: { type: "string", default: names.join(",") },
      databases: { type: "string", default: "sqlite,postgresql" },
      days: { type: "string" },
      baseline: { type: "string" },
      quick: { type: "boolean", default: false },
      "no-build": { type: "boolean", default: false },
    },
  });
  const runs = values.runs === undefined ? undefined : Number(values.runs);
  if (runs !== undefined && (!Number.isInteger(runs) || runs < 1))
    throw new ScriptError(`--runs ${values.runs} is no number of rounds.`);
  const only = values.only.split(",").map((name) => name.trim());
  const unknown = only.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new ScriptError(`There is no figure "${unknown}". The figures are ${names.join(", ")}.`);
  const size = sizes[values.quick ? "quick" : "full"];
  const fleet = { days: Number(values.days ?? size.fleetDays), databases: values.databases.split(",") };
  if (!Number.isInteger(fleet.days) || fleet.days < 4)
    throw new ScriptError("--days needs a number from 4 on.");
  if (fleet.databases.some((name) => name !== "sqlite" && name !== "postgresql"))
    throw new ScriptError("--databases takes sqlite and postgresql.");
  return {
    runs,
    fleet,
    size,
    baseline: values.baseline,
    build: !values["no-build"],
    wanted: (name: string) => only.includes(name),
  };
}

async function checkMachine(size: Size): Promise<void> {
  if (!(await canStart("curl", ["--version"])))
    throw new ScriptError("The bench needs curl, which isn't installed.");
  const freeBytes = readFreeBytes(os.tmpdir());
  const formatGigabytes = (bytes: number) => (bytes / 1e9).toFixed(0);
  if (freeBytes >= size.diskBytes) return;
  throw new ScriptError(
    `The bench needs ${formatGigabytes(size.diskBytes)} GB in ${os.tmpdir()}, and ${formatGigabytes(freeBytes)} GB are free there. Set TMPDIR to a larger disk, or use --quick.`,
  );
}

/** By name: a function that measures one part of the benchmark, and returns its figures. */
function createParts(
  { runs: chosenRuns, size, fleet, baseline }: Options,
  sandbox: TestSandbox,
  consulBinary: string,
): Map<string, Part> {
  const { folder } = sandbox;
  // Consul collects its garbage as it does in production, not as in the tests.
  const environment = { ...sandbox.createEnvironment(), GOGC: undefined };
  const fleetEnvironment = { ...environment, CONSUL_BIN: consulBinary, NODE_ENV: undefined };
  const runs = chosenRuns ?? 5;
  /** Opens a stage, runs `work` on it, and removes it. */
  async function withStage<Value>(
    options: { name: string; kind: string; keys: number; notesPauses?: boolean },
    step: ProgressStep,
    work: (stage: BenchStage) => Promise<Value>,
  ): Promise<Value> {
    step.detail(`starting a Consul with ${options.keys} keys`);
    await using stage = await openStage({ ...options, folder, environment });
    return await work(stage);
  }
  const timedParts = timedStates.map(({ name, sizeName, kind, rounds, measure }): [string, Part] => {
    const kit = {
      label: name,
      hasLargeValues: kind === "text",
      runs: chosenRuns ?? rounds,
      consulBinary,
      folder,
      baseline,
      environment,
    };
    const options = {
      name,
      kind,
      keys: size.keys[sizeName],
      notesPauses: /^(?:timeline|folders)/.test(name),
    };
    return [name, (step) => withStage(options, step, (stage) => measure({ ...kit, stage }, step))];
  });
  const otherParts: Record<string, Part> = {
    crowd: (step) =>
      withStage({ name: "crowd", kind: "noise", keys: size.keys.small }, step, (stage) =>
        measureCrowd(stage, step),
      ),
    async memory(step) {
      const measure = (name: "small" | "large") =>
        withStage({ name, kind: "noise", keys: size.keys[name] }, step, (stage) =>
          measureMemory(stage, step),
        );
      return toMemoryFigures(await measure("small"), await measure("large"));
    },
    async keys(step) {
      const file = path.join(folder, "many-keys.snap");
      return [
        ...(await measureChanges({ runs, folder, file }, step)),
        ...(await withStage({ name: "keys", kind: "noise", keys: 0 }, step, (stage) =>
          measureManyKeys(stage, file),
        )),
      ];
    },
    indexing: (step) => measureIndexing({ runs, keys: size.keys, folder, baseline }, step),
    search: () => measureSearch({ runs, keys: size.keys.usual, environment }),
    // The audit log and the losses are loaded later, because core needs the database's client, which the build generates.
    audit: async () => (await import("./bench/audit-figures.ts")).measureAudit(size.auditEntries, folder),
    "take-over": async () => measureTakeOver({ runs, folder, environment, programs: await findPostgresql() }),
    losses: async () => (await import("./bench/losses/figures.ts")).measureLosses(),
    live: () => measureLive({ runs, sizes: size.liveKeys, environment }),
    load: () => measureLoad({ keys: size.keys.usual, minutes: size.loadMinutes, environment }),
    pages: (step) => measurePages({ folder, environment: fleetEnvironment }, step),
    async fleet(step) {
      const programs = fleet.databases.includes("postgresql") ? await findPostgresql() : null;
      return measureFleet({ ...fleet, programs, folder, environment: fleetEnvironment }, step);
    },
  };
  return new Map([...timedParts, ...Object.entries(otherParts)]);
}

/** Each figure is printed immediately, and a failed part doesn't affect the others. */
async function measureAll(options: Options, sandbox: TestSandbox, consulBinary: string): Promise<Result> {
  const parts = [...createParts(options, sandbox, consulBinary)].filter(([name]) => options.wanted(name));
  const figures: BenchFigure[] = [];
  const failures: string[] = [];
  for (const [name, part] of parts) {
    try {
      const measured = await withStep(`Measuring ${name}`, part);
      for (const { cells } of measured) say(`  ${cells.filter((cell) => cell !== "").join(", ")}`);
      figures.push(...measured);
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      say(`  ${error.message}`);
      failures.push(name);
    }
  }
  return { figures, failures };
}

function printResult({ figures, failures }: Result): void {
  if (failures.length > 0) say(`\nNot measured: ${failures.join(", ")}`);
  if (figures.length === 0) return;
  const head = ["what", "Snapkeep", "compared with", "ratio", "target", ""];
  const rows = figures.map(({ cells }) => cells);
  for (const line of ["", ...toTable(head, rows), ""]) say(line);
  for (const { name, note } of figures) if (note !== "") say(`${name}: ${note}`);
}

await runMain(async () => {
  const options = readArguments();
  await checkMachine(options.size);
  const consul = await findConsul({ fetch: true, say });
  if (options.build) await ensureBuilt();
  else await bundle(readAppFolder());
  const cores = os.availableParallelism();
  say(
    `${cores} cores, load ${os.loadavg()[0]?.toFixed(1)}, Node ${process.versions.node}, Consul ${consul.version}`,
  );
  // On a disk: files in memory need no sync, and would count toward the fleet's memory limit.
  const sandbox = new TestSandbox(os.tmpdir());
  endOnSignals(async () => {
    await stopAll({ graceMs: 3_000 });
    await sandbox.close(500);
  });
  await using _sandbox = deferAsync(() => stopAll().then(() => sandbox.close()));
  const result = await measureAll(options, sandbox, consul.path);
  printResult(result);
  if (result.failures.length > 0) process.exitCode = 1;
  say(`\nLoad at the end: ${os.loadavg()[0]?.toFixed(1)}`);
});
