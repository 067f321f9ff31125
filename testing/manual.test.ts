import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { maxStaleMsDefault } from "#core/backup/snapshots/names.ts";
import { commandTable } from "#core/cli/commands/index.ts";
import { archiveFindingCodes } from "#core/engine/archive/contract.ts";
import { listUnknownVariables } from "#core/kernel/env.ts";
import { errorTable } from "#core/kernel/errors.ts";
import { alertConditions } from "#core/monitoring/alerts/conditions/conditions.ts";
import { renderMetrics } from "#core/monitoring/metrics/index.ts";
import { preflightNames } from "#core/restore/full/names.ts";
import { partialRestore } from "#core/restore/partial/contract.ts";
import { valuesKeptDays } from "#core/restore/partial/names.ts";
import { readPage } from "./manual.ts";

// The manual says what the code does. Commands are run by disaster-recovery.integration.test.ts and
// consul-token.integration.test.ts, and limits.integration.test.ts compares the limits.

const root = fileURLToPath(new URL("..", import.meta.url));
/** The files with a matching ending in these folders and their subfolders. */
const filesIn = (folders: readonly string[], ending: RegExp): string[] =>
  folders.flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: "utf8" })
      .filter((file) => ending.test(file) && !file.includes("generated"))
      .map((file) => path.join(folder, file)),
  );
const read = (file: string): string => readFileSync(path.join(root, file), "utf8");
const withoutCode = (text: string): string => text.replaceAll(/^```[\s\S]*?^```/gm, "");

const documents = readdirSync(root).filter((file) => file.endsWith(".md"));
const pages = [...documents, ...filesIn(["docs", "app", "core", "testing"], /\.md$/)];

/** The anchors of a page, as GitHub makes them of its headings. */
function anchorsOf(file: string): Set<string> {
  const headings = withoutCode(read(file)).matchAll(/^#+ (.+)$/gm);
  return new Set(
    [...headings].map(([, heading = ""]) =>
      heading
        .toLowerCase()
        .replaceAll(/[^\p{L}\p{N}\s_-]/gu, "")
        .replaceAll(" ", "-"),
    ),
  );
}

it("links to pages and headings that exist", () => {
  const broken = pages.flatMap((page) =>
    [...withoutCode(read(page)).matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)]
      .filter(([, link = "", anchor]) => {
        const file = link === "" ? page : path.join(path.dirname(page), link);
        return !existsSync(path.join(root, file)) || (anchor !== undefined && !anchorsOf(file).has(anchor));
      })
      .map(([link]) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
});

it("names files that exist", () => {
  const files = [
    ...documents,
    ...filesIn(["docs"], /\.md$/),
    ...filesIn(["deploy"], /\.\w+$|Containerfile$/),
  ].flatMap((page) =>
    [
      ...read(page).matchAll(
        /(?:^|[`| ])((?:app|core|deploy|docs|e2e|scripts|server|testing)\/[\w/.()-]+\.\w+)/gm,
      ),
    ].map(([, file = ""]) => `${page}: ${file}`),
  );
  expect(files.length).toBeGreaterThan(60);
  expect(files.filter((one) => !existsSync(path.join(root, one.split(": ")[1] ?? "")))).toEqual([]);
});

it("only names files in a folder's README that exist in that folder", () => {
  const missing = filesIn(["core", "testing"], /README\.md$/).flatMap((page) => {
    const folder = path.dirname(page);
    const there = filesIn([folder], /\.\w+$/);
    return [...read(page).matchAll(/`([\w/-]+\.(?:test\.)?(?:ts|mjs|py))`/g)]
      .filter(
        ([, file = ""]) =>
          !existsSync(path.join(root, file)) && !there.some((one) => one.endsWith(`/${file}`)),
      )
      .map(([, file]) => `${page}: ${file}`);
  });
  expect(missing).toEqual([]);
});

it("quotes texts as Snapkeep shows them", () => {
  const sources = filesIn(["app", "core", "server"], /(?<!\.test)\.tsx?$/);
  const texts = sources.map((file) => read(file).replaceAll(/\s+/g, " ")).join("\n");
  const isShown = (text: string) =>
    texts.includes(text) || text.split("…").every((part) => texts.includes(part));
  const unknown = ["README.md", ...filesIn(["docs"], /^[^/]+\.md$/)].flatMap((page) =>
    [...withoutCode(read(page)).matchAll(/(?<![*\w])\*([A-Z][^*]+)\*(?![*\w])/g)]
      .flatMap(([, text = ""]) => text.replaceAll(/\s+/g, " ").split(" → "))
      .filter((text) => !isShown(text))
      .map((text) => `${page}: ${text}`),
  );
  expect(unknown).toEqual([]);
});

it("lists every setting, and no other", () => {
  const manual = readPage("settings.md");
  const forDevelopment = ["SNAPKEEP_DEV", "SNAPKEEP_DEMO"];
  const known = [...read("core/kernel/env.ts").matchAll(/^ {2}((?:SNAPKEEP|CONSUL)_\w+):/gm)].map(
    ([, name = ""]) => name,
  );
  expect(known.length).toBeGreaterThan(40);
  expect(known.filter((name) => !manual.includes(`\`${name}\``) && !forDevelopment.includes(name))).toEqual(
    [],
  );
  const named = [...manual.matchAll(/`(SNAPKEEP_\w+)`/g)].map(([, name = ""]) => [name, "1"]);
  expect(listUnknownVariables(Object.fromEntries(named))).toEqual([]);
});

it.each([
  ["snapshots.md", `${maxStaleMsDefault / 1_000} seconds by default`],
  ["partial-restores.md", `For ${valuesKeptDays} days, *Undo…*`],
])("%s has the same figure as the code: %s", (page, words) => {
  expect(readPage(page).replaceAll("\n", " ")).toContain(words);
});

it("lists every alert by its name on the pages", () => {
  const manual = readPage("alerts.md");
  expect(
    Object.values(alertConditions).flatMap(({ label }) => (manual.includes(label) ? [] : [label])),
  ).toEqual([]);
});

it("lists every metric, and no other", async () => {
  const { text } = await renderMetrics([], {
    version: "1.0.0",
    commit: null,
    jobs: {},
    alarms: {},
    conditions: [],
    storeFreeBytes: 1,
    storeDiskBytes: 1,
    storedBytes: 0,
    stored: 0,
    http: {},
  });
  const listed = readPage("alerts.md").match(/(?<=^\| `)snapkeep_\w+/gm);
  expect(listed?.toSorted()).toEqual(text.match(/(?<=^# TYPE )\w+/gm)?.toSorted());
});

it("lists every check of the preflight, and every warning of a partial restore", () => {
  const [full, partial] = readPage("checks.md")
    .split("## Warnings of a plan")
    .map((section) => [...section.matchAll(/^\| `(\w+)` \|/gm)].map(([, name]) => name).toSorted());
  expect(full).toEqual(preflightNames.toSorted());
  expect(partial).toEqual(partialRestore.shape.warnings.element.shape.name.options.toSorted());
});

it("lists every command, every finding of a verification, and every error with its status", () => {
  const commands = readPage("cli.md");
  expect(Object.keys(commandTable).filter((name) => !commands.includes(`\`${name}\``))).toEqual([]);
  const format = readPage("archive-format.md");
  expect(archiveFindingCodes.filter((code) => !format.includes(code))).toEqual([]);
  const errors = readPage("api.md").match(/^\| \d{3}.*$/gm) ?? [];
  const isListed = ([code, { status }]: [string, { status: number }]) =>
    errors.some((row) => row.includes(`\`${code}\``) && row.split("|")[1]?.includes(String(status)));
  expect(Object.entries(errorTable).filter((entry) => !isListed(entry))).toEqual([]);
});
