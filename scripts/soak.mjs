// npm run soak: runs `never-lose` and all other property tests with one seed after another, and shrinks what fails.
// --seeds <count>   how many seeds, 20 by default
// --from <seed>     the first one, random by default
// [filter …]        only the files whose path contains one of these
import { randomInt } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { findConsul } from "../testing/consul-binary.mjs";
import { findProgram } from "../testing/programs/find-program.mjs";
import { ensureGenerated, ensurePackages } from "./lib/bootstrap.mjs";
import { codeFolders, inRepo } from "./lib/paths.mjs";
import { endOnSignals, runNode, stopAll } from "./lib/run.mjs";
import { say } from "./lib/say.mjs";
import { TestSandbox } from "./lib/test-sandbox.mjs";
import { runMain, Trouble } from "./lib/trouble.mjs";

function readArguments() {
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
    throw new Trouble(
      `${error.message}\nUsage: npm run soak -- [--seeds <count>] [--from <seed>] [filter …]`,
    );
  }
}

/** @param {string[]} filters */
function propertyTests(filters) {
  return codeFolders
    .flatMap((folder) => readdirSync(inRepo(folder), { recursive: true }).map((name) => `${folder}/${name}`))
    .filter(
      (file) => /\.test\.\w+$/.test(file) && readFileSync(inRepo(file), "utf8").includes('"fast-check"'),
    )
    .filter((file) => filters.length === 0 || filters.some((filter) => file.includes(filter)));
}

await runMain(async () => {
  const { count, first, filters } = readArguments();
  const files = propertyTests(filters);
  if (files.length === 0) throw new Trouble(`No property test matches ${filters.join(" or ")}.`);
  await findConsul({ fetch: true, say });
  const needsS3 = files.some((file) => readFileSync(inRepo(file), "utf8").includes("startS3Server"));
  if (needsS3 && !process.env.S3_TEST_ENDPOINT) await findProgram("s3", { fetch: true, say });
  await ensurePackages();
  await ensureGenerated();
  const sandbox = new TestSandbox();
  endOnSignals(async () => {
    await stopAll({ graceMs: 3_000 });
    await sandbox.close(500);
  });
  const vitest = [
    inRepo("node_modules/vitest/vitest.mjs"),
    "run",
    "--project=!postgresql",
    "--retry=0",
    ...files,
  ];
  const failed = [];
  for (let seed = first; seed < first + count; seed++) {
    say(`\nSeed ${seed} (${seed - first + 1} of ${count})`);
    const { code } = await runNode(vitest, {
      env: { ...sandbox.environment(), SOAK_SEED: String(seed) },
      show: true,
    });
    if (code !== 0) failed.push(seed);
  }
  await sandbox.close();
  for (const seed of failed)
    say(
      [`Seed ${seed} failed. To repeat it: npm run soak -- --from ${seed} --seeds 1`, ...filters].join(" "),
    );
  say(`Seeds: ${count - failed.length} passed, ${failed.length} failed`);
  process.exitCode = failed.length > 0 ? 1 : 0;
});
