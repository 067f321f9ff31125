import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type { SqlMigrationAwareDriverAdapterFactory } from "@prisma/driver-adapter-utils";
import type { DiffTarget, SchemaEngine } from "@prisma/schema-engine-wasm";

/** `from` is null for an empty database. */
type Schemas = { from: string | null; to: string };

/** Writes and checks the migrations for one database. */
export type MigrationWriter = {
  folder: string;
  provider: string;
  write: (schemas: Schemas) => Promise<string>;
  /** The structure of a database after these scripts, as text. */
  readShape: (scripts: string[]) => Promise<string>;
};

const require = createRequire(import.meta.url);

let loaded: Promise<typeof SchemaEngine> | null = null;

/** Loads the schema engine of Prisma's own tool as WebAssembly from its npm package. */
async function loadEngine(): Promise<typeof SchemaEngine> {
  // The package only exports one entry, with its two parts next to it.
  const here = path.dirname(require.resolve("@prisma/schema-engine-wasm"));
  const background = await import(pathToFileURL(path.join(here, "schema_engine_bg.js")).href);
  const bytes = readFileSync(path.join(here, "schema_engine_bg.wasm"));
  const { instance } = await WebAssembly.instantiate(bytes, { "./schema_engine_bg.js": background });
  background.__wbg_set_wasm(instance.exports);
  const { __wbindgen_start: startEngine } = instance.exports;
  if (typeof startEngine !== "function") throw new Error("Prisma's schema engine has no start function.");
  startEngine();
  return background.SchemaEngine;
}

/**
 * The SQL that turns one schema into another.
 *
 * @param adapter Prisma's adapter of a database, which stays as it is
 */
export async function diffSchemas(
  adapter: SqlMigrationAwareDriverAdapterFactory,
  { from, to }: Schemas,
): Promise<string> {
  loaded ??= loadEngine();
  const { bindMigrationAwareSqlAdapterFactory } = await import("@prisma/driver-adapter-utils");
  const factory = bindMigrationAwareSqlAdapterFactory(adapter);
  const engine = await (await loaded).new({ datamodels: undefined }, () => {}, factory);
  const toDatamodel = (content: string): DiffTarget => ({
    tag: "schemaDatamodel",
    files: [{ path: "prisma/schema.prisma", content }],
  });
  const result = await engine.diff({
    from: from === null ? { tag: "empty" } : toDatamodel(from),
    to: toDatamodel(to),
    script: true,
    exitCode: null,
    filters: { externalTables: [], externalEnums: [] },
  });
  return result.stdout ?? "";
}
