// @ts-nocheck
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";

const require = createRequire(import.meta.url);

/** @type {Promise<any> | null} */
let loaded = null;

/** Loads the schema engine of Prisma's own tool as WebAssembly from its npm package. */
async function loadEngine() {
  // The package only exports one entry, with its two parts next to it.
  const here = path.dirname(require.resolve("@prisma/schema-engine-wasm"));
  const background = await import(pathToFileURL(path.join(here, "schema_engine_bg.js")).href);
  const bytes = readFileSync(path.join(here, "schema_engine_bg.wasm"));
  const { instance } = await WebAssembly.instantiate(bytes, { "./schema_engine_bg.js": background });
  background.__wbg_set_wasm(instance.exports);
  /** @type {() => void} */ (instance.exports.__wbindgen_start)();
  return background.SchemaEngine;
}

/**
 * The SQL that turns one schema into another; `from` is null for an empty database.
 *
 * @param {any} adapter Prisma's adapter of a database, which stays as it is
 * @param {{ from: string | null, to: string }} schemas
 * @returns {Promise<string>}
 */
export async function diffSchemas(adapter, { from, to }) {
  loaded ??= loadEngine();
  const { bindMigrationAwareSqlAdapterFactory } = await import("@prisma/driver-adapter-utils");
  const factory = bindMigrationAwareSqlAdapterFactory(adapter);
  const engine = await (await loaded).new({ datamodels: undefined }, () => {}, factory);
  const toDatamodel = (content) => ({
    tag: "schemaDatamodel",
    files: [{ path: "prisma/schema.prisma", content }],
  });
  const result = await engine.diff({
    from: from === null ? { tag: "empty" } : toDatamodel(from),
    to: toDatamodel(to),
    script: true,
    exitCode: null,
    filters: { externalTables: [], externalEnums: [] },
    shadowDatabaseUrl: null,
  });
  return result.stdout ?? "";
}
