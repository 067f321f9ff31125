// npm run soak: runs `never-lose` and all other property tests with one seed after another, and shrinks what fails.
// `incidents` plays a generated accident for each seed (testing/incidents/README.md).
// Then `nth-fault` fails one database statement or file operation after the other (testing/nth-fault/README.md).
// On Linux, `endurance` then cuts transfers for 600 cycles, and checks that they leave nothing behind.
// --seeds <count>   how many seeds, 20 by default
// --from <seed>     the first one, random by default
// [filter …]        only the files whose path contains one of these
import { randomInt } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { findConsul } from "../testing/consul-binary.mjs";
import { toErrorText } from "../testing/programs/error-details.ts";
import { findProgram } from "../testing/programs/find-program.ts";
import { ensureGenerated, ensurePackages } from "./lib/install/bootstrap.ts";
import { codeFolders, toRepoPath } from "./lib/paths.ts";
import { endOnSignals, runNode, stopAll } from "./lib/run.ts";
import { say } from "./lib/say.ts";
import { runMain, ScriptError } from "./lib/script-error.ts";
import { TestSandbox } from "./lib/tests/test-sandbox.ts";

function readArguments(): { count: number; first: number; filters: string[] } {
  try {
    const { values, positionals } = parseArgs({
      options: {
        seeds: { type: "string", default: "20" },
        from: { type: "string", default: String(randomInt(1, 1e9)) },
      },
      allowPositionals: true,
    });
    for (const [name, value] of Object.entries(values))
      if (!/^[1-9]\d{0,8}$/.test(value)) throw new Error(`--${name} needs a number from 1 to 999999999.`);
    return { count: Number(values.seeds), first: Number(values.from), filters: positionals };
  } catch (error) {
    throw new ScriptError(
      `${toErrorText(error)}\nUsage: npm run soak -- [--seeds <count>] [--from <seed>] [filter …]`,
    );
  }
}

const vitest = [toRepoPath("node_modules/vitest/vitest.mjs"), "run", "--retry=0"];
const endurance = {
  name: "endurance",
  args: ["--config=testing/endurance/vitest.config.ts"],
  env: {},
  again: "endurance",
};

const createIncidentsRun = (first: number, count: number) => ({
  name: "incidents",
  args: ["--config=testing/incidents/vitest.config.ts"],
  env: { SOAK_SEED: String(first), SOAK_SEEDS: String(count) },
  again: `--from ${first} --seeds ${count} incidents`,
});

const isChosen = (path: string, filters: string[]): boolean =>
  filters.length === 0 || filters.some((filter) => path.includes(filter));

function listPropertyTests(filters: string[]): string[] {
  return codeFolders
    .flatMap((folder) =>
      readdirSync(toRepoPath(folder), { recursive: true }).map((name) => `${folder}/${name}`),
    )
    .filter(
      (file) => /\.test\.\w+$/.test(file) && readFileSync(toRepoPath(file), "utf8").includes('"fast-check"'),
    )
    .filter((file) => isChosen(file, filters));
}

await runMain(async () => {
  const { count, first, filters } = readArguments();
  const files = listPropertyTests(filters);
  const databases = ["sqlite", "postgresql"].filter((name) => isChosen(`nth-fault/${name}`, filters));
  const hasEndurance = process.platform === "linux" && isChosen("endurance", filters);
  const hasIncidents = isChosen("incidents", filters);
  if (files.length + databases.length === 0 && !hasEndurance && !hasIncidents)
    throw new ScriptError(`No test of the soak matches ${filters.join(" or ")}.`);
  await findConsul({ fetch: true, say });
  const needsS3 = files.some((file) => readFileSync(toRepoPath(file), "utf8").includes("startS3Server"));
  if (needsS3 && !process.env.S3_TEST_ENDPOINT) await findProgram("s3", { fetch: true, say });
  if (databases.includes("postgresql")) await findProgram("postgresql", { fetch: true, say });
  await ensurePackages();
  await ensureGenerated();
  const sandbox = new TestSandbox();
  endOnSignals(async () => {
    await stopAll({ graceMs: 3_000 });
    await sandbox.close(500);
  });
  const seeds = Array.from({ length: files.length === 0 ? 0 : count }, (_, index) => first + index);
  const runs = [
    ...seeds.map((seed) => ({
      name: `Seed ${seed}`,
      args: ["--project=!*postgresql", ...files],
      env: { SOAK_SEED: String(seed) },
      again: [`--from ${seed} --seeds 1`, ...(filters.length === 0 ? [".test."] : filters)].join(" "),
    })),
    ...(hasIncidents ? [createIncidentsRun(first, count)] : []),
    ...databases.map((database) => ({
      name: `nth-fault/${database}`,
      args: ["--config=testing/nth-fault/vitest.config.ts", `--project=${database}`],
      env: {},
      again: `nth-fault/${database}`,
    })),
    ...(hasEndurance ? [endurance] : []),
  ];
  const failed = [];
  for (const [index, run] of runs.entries()) {
    say(`\n${run.name} (${index + 1} of ${runs.length})`);
    const env = { ...sandbox.createEnvironment(), ...run.env };
    if ((await runNode([...vitest, ...run.args], { env, show: true })).code !== 0) failed.push(run);
  }
  await sandbox.close();
  for (const { name, again } of failed) say(`${name} failed. To repeat it: npm run soak -- ${again}`);
  say(`Runs: ${runs.length - failed.length} passed, ${failed.length} failed`);
  process.exitCode = failed.length > 0 ? 1 : 0;
});
