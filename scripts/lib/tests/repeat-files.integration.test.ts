import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { folderWith } from "../../../testing/fixtures/folder-fixture.ts";
import { toRepoPath } from "../paths.ts";
import { runNode } from "../run.ts";
import { repeatFailedFiles } from "./repeat-files.ts";

/** Its first run fails, and spoils the process. */
const racing = `import { existsSync, writeFileSync } from "node:fs";
  it("prepares", () => {});
  it("races", async () => {
    const mark = new URL(import.meta.url + ".ran");
    globalThis.isSpoiled ||= !existsSync(mark);
    writeFileSync(mark, "");
    expect(globalThis.isSpoiled).toBe(false);
  });`;
const dying = racing.replace(
  "expect(",
  'if (globalThis.isSpoiled) await new Promise(() => setTimeout(() => process.kill(process.pid, "SIGKILL"), 500)); expect(',
);
const leaking = `it("leaks", () => new Promise((resolve) => { Promise.reject(new Error("leaked")); setTimeout(resolve); }));`;

it("a race and a killed file pass in a new process and are named, but a fault, a race in quick and a leak stay failures", async () => {
  const projects = ["integration", "quick"];
  const config = {
    projects: projects.map((name) => ({ test: { name, globals: true, include: [`${name}/*.mjs`] } })),
  };
  const root = folderWith({
    "vitest.config.mjs": `export default ${JSON.stringify({ test: config })};`,
    "integration/race.mjs": racing,
    "integration/killed.mjs": dying,
    "integration/fault.mjs": `it("fails", () => expect.unreachable());`,
    "integration/leak.mjs": leaking,
    "quick/race.mjs": racing,
  });
  async function run(names: string[], ...files: string[]) {
    const reporters = ["--reporter=verbose", "--reporter=json", "--outputFile.json=report.json"];
    const args = ["run", ...names.map((name) => `--project=${name}`), ...reporters, ...files];
    const ended = await runNode([toRepoPath("node_modules/vitest/vitest.mjs"), ...args], { cwd: root });
    return { ...ended, report: JSON.parse(readFileSync(path.join(root, "report.json"), "utf8")) };
  }

  const result = await repeatFailedFiles(await run(projects), { name: "the step", root, projects, run });
  expect(result.passed).toBe(6);
  expect(result.retried.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["integration/race.mjs › races", "integration/killed.mjs › races"]),
  );
  expect(result.failures.map(({ name }) => name).sort()).toEqual([
    "integration/fault.mjs › fails",
    "quick/race.mjs › races",
    "the step",
  ]);
});
