// Checks the imports, the browser's code and CSS classes in the given folders, and prints a line for each violation.
//
// The rules for single imports are in .dependency-cruiser.cjs. The two rules for chains of imports are here:
// dependency-cruiser searches for cycles once per import, and can only ignore types by reading all files again.
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { cruise, type IDependency, type IModule } from "dependency-cruiser";
import config from "../.dependency-cruiser.cjs";
import { findTooNewForBrowsers } from "./lib/checks/browser-types.ts";
import { findMissingClasses, parseClasses } from "./lib/checks/missing-classes.ts";
import { findUncheckedJson } from "./lib/checks/unchecked-json.ts";
import { toRepoPath } from "./lib/paths.ts";

/** The files that each file imports. */
type Graph = Map<string, string[]>;
type Chain = string[] | null;

const { forbidden, options } = config;
const cruised = await cruise(
  process.argv.slice(2),
  { ...options, validate: true, ruleSet: { forbidden } },
  // No file changes during the check, so each import is resolved once per folder.
  { unsafeCache: true },
);
if (typeof cruised.output === "string") throw new Error(cruised.output);
const { output } = cruised;

const buildGraph = (listImports: (module: IModule) => IDependency[]): Graph =>
  new Map(
    output.modules.map((module) => [module.source, listImports(module).map(({ resolved }) => resolved)]),
  );

/** The shortest chain of imports from `start` to a file that `isEnd` accepts, or null. */
function findChain(graph: Graph, start: string, isEnd: (file: string) => boolean): Chain {
  const importers = new Map<string, string | undefined>([[start, undefined]]);
  const buildChainTo = (file?: string): string[] =>
    file === undefined ? [] : [...buildChainTo(importers.get(file)), file];
  for (const file of importers.keys()) {
    for (const next of graph.get(file) ?? []) {
      if (isEnd(next)) return [...buildChainTo(file), next];
      if (!importers.has(next)) importers.set(next, file);
    }
  }
  return null;
}

/** Imports of types count, too: a type belongs in the lower of two files. Prisma's client has its own cycles. */
function findCycles(): Chain[] {
  const graph = buildGraph(({ dependencies }) => dependencies);
  return [...graph.keys()]
    .filter((file) => !file.startsWith("core/engine/db/generated/"))
    .map((file) => findChain(graph, file, (next) => next === file));
}

const hasDirective = (file: string, directive: string): boolean =>
  /^app\/.*\.tsx?$/.test(file) && new RegExp(`^\\s*['"]${directive}['"]`).test(readFileSync(file, "utf8"));

/**
 * Only `import type` and `export type` load nothing. dependency-cruiser also calls `import A, { type B }` an import of
 * types.
 */
function isLoaded(file: string, { module, dependencyTypes }: IDependency): boolean {
  if (!dependencyTypes.includes("type-only")) return true;
  const loading = readFileSync(file, "utf8").matchAll(/^(?:import|export) (?!type )[^;]*? from "(.+?)"/gm);
  return [...loading].some(([, name]) => name === module);
}

/** zod is as large as all of a page's own code. */
const onlyForServer = /^core\/(engine\/db|runtime)\/|node_modules\/(server-only|@prisma|zod)\//;

/** A "use server" file is a remote call for its importers, so a chain ends there. */
const loadedImports = buildGraph(({ source, dependencies }) =>
  hasDirective(source, "use server") ? [] : dependencies.filter((dependency) => isLoaded(source, dependency)),
);
const clientFiles = [...loadedImports.keys()].filter((file) => hasDirective(file, "use client"));

const findChainsFromClientToServer = (): Chain[] =>
  clientFiles.map((file) => findChain(loadedImports, file, (next) => onlyForServer.test(next)));

function listBrowserFiles(): string[] {
  const files = new Set(clientFiles);
  for (const file of files) for (const next of loadedImports.get(file) ?? []) files.add(next);
  return [...files]
    .filter((file) => /^(app|core)\/.*\.tsx?$/.test(file) && !hasDirective(file, "use server"))
    .map((file) => path.resolve(file));
}

/** The server's JSON needs a schema. Prisma's client and tests aren't checked. */
function listUncheckedJson(): string[] {
  return output.modules
    .map(({ source }) => source)
    .filter(
      (file) =>
        /^(core|server)\/.*\.ts$/.test(file) && !/\.test\.ts$|\/generated\/|\/stored-json\.ts$/.test(file),
    )
    .flatMap((file) => findUncheckedJson(readFileSync(file, "utf8")).map((line) => `${file}:${line}`));
}

/** Old entries move to files, so a state that is read from the audit log would change. Each exception says why it can't. */
const auditLogReaders = [
  "core/platform/audit/",
  "core/monitoring/evidence/",
  // They handle all tables, or run once.
  "core/engine/db/",
  "core/runtime/database/",
  // They end the entries that a crash has left open.
  "core/runtime/background/audit-intent-closer.ts",
  "core/backup/snapshots/storing/crash-cleanup.ts",
  // It lists what the log still has, and says so.
  "core/runtime/keyring/consequences.ts",
  // It names who has just ended an alert.
  "core/monitoring/alerts/store.ts",
];
const readsAuditLog =
  /\.auditEntry\.|"AuditEntry" |\baudit\.(approvals|find|listOpenIntents|listCorrelated|list\(|get\()/;

const listAuditLogReads = (): string[] =>
  output.modules
    .map(({ source }) => source)
    .filter((file) => /^(core|server)\/.*(?<!\.test)\.ts$/.test(file))
    .filter((file) => !auditLogReaders.some((start) => file.startsWith(start)))
    .filter((file) => readsAuditLog.test(readFileSync(file, "utf8")));

function listMissingClasses(): string[] {
  const files = readdirSync("app", { recursive: true }).map((name) => `app/${name}`);
  const read = (file: string) => readFileSync(file, "utf8");
  const globalSheets = files.filter((file) => /(?<!\.module)\.css$/.test(file));
  const globalClasses = parseClasses(globalSheets.map(read).join("\n"));
  return files
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .flatMap((file) => {
      const readModuleClasses = (name: string) =>
        parseClasses(read(name.startsWith("#") ? name.slice(1) : path.join(file, "..", name)));
      return findMissingClasses(read(file), readModuleClasses, globalClasses).map(
        (name) => `${file} → ${name}`,
      );
    });
}

const formatChains = (rule: string, chains: Chain[]): string[] =>
  chains.filter((chain) => chain !== null).map((chain) => `${rule}: ${chain.join(" → ")}`);
const violations = [
  ...output.summary.violations.map(({ rule, from, to }) => `${rule.name}: ${from} → ${to}`),
  ...formatChains("no-cycles", findCycles()),
  ...formatChains("client-never-reaches-server", findChainsFromClientToServer()),
  ...findTooNewForBrowsers(toRepoPath("tsconfig.json"), listBrowserFiles()).map(
    (use) => `browsers-have-it: ${use}`,
  ),
  ...listUncheckedJson().map((call) => `json-needs-a-schema: ${call} (see core/kernel/stored-json.ts)`),
  ...listAuditLogReads().map((file) => `no-state-from-the-audit-log: ${file}`),
  ...listMissingClasses().map((use) => `css-class-exists: ${use}`),
];
for (const line of violations) console.log(line);
process.exitCode = violations.length === 0 ? 0 : 1;
