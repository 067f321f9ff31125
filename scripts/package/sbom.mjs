// The software bill of materials of a build, in CycloneDX 1.6. `npm sbom` can't write it: everything is bundled, so npm
// knows no dependency of the package. It has no time or serial number, so that the same sources give the same file.
import { existsSync, readFileSync } from "node:fs";
import { inRepo } from "../lib/paths.mjs";
import { namesInPages } from "./notice.mjs";

export const sbomName = "sbom.cdx.json";

const readJson = (...file) =>
  existsSync(inRepo(...file)) ? JSON.parse(readFileSync(inRepo(...file), "utf8")) : {};

/** @param {{ name: string, version?: string, license?: unknown }} manifest */
function componentOf({ name, version, license }) {
  return {
    type: "library",
    name,
    ...(version === undefined ? {} : { version, purl: `pkg:npm/${name.replace("@", "%40")}@${version}` }),
    ...(typeof license === "string" ? { licenses: [{ expression: license }] } : {}),
  };
}

/** @param {string | undefined} integrity the checksum of a package's download, as in package-lock.json */
function hashesOf(integrity) {
  if (!integrity?.startsWith("sha512-")) return {};
  const content = Buffer.from(integrity.slice("sha512-".length), "base64").toString("hex");
  return { hashes: [{ alg: "SHA-512", content }] };
}

function sqlite() {
  const header = readFileSync(inRepo("node_modules/better-sqlite3/deps/sqlite3/sqlite3.h"), "utf8");
  const [, version] = /#define SQLITE_VERSION\s+"([\d.]+)"/.exec(header) ?? [];
  return {
    type: "library",
    name: "sqlite",
    version,
    cpe: `cpe:2.3:a:sqlite:sqlite:${version}:*:*:*:*:*:*:*`,
  };
}

const compiled = "node_modules/next/dist/compiled";

/** Pages run Next's own React and polyfills, on the server and in the browser. No file or source map names them all. */
function versionsInNext() {
  const { dependencies, peerDependencies } = readJson(compiled, "react-dom/package.json");
  const polyfills = readFileSync(
    inRepo("node_modules/next/dist/build/polyfills/polyfill-nomodule.js"),
    "utf8",
  );
  const react = ["react", "react-dom", "react-server-dom-turbopack", "react-server-dom-webpack"];
  return {
    ...Object.fromEntries(react.map((name) => [name, peerDependencies.react])),
    scheduler: dependencies.scheduler,
    "core-js": /core-js\/blob\/v([\d.]+)/.exec(polyfills)?.[1],
  };
}

/** Next removes the versions of most packages that it contains. */
function containedInNext(files) {
  const versions = versionsInNext();
  const inFolder = new RegExp(`^${compiled}/(?!next-server/|@next/)((?:@[^/]+/)?[^/]+)/`);
  const asFiles = files.flatMap((file) => inFolder.exec(file)?.[1] ?? []);
  return [...new Set([...asFiles, ...namesInPages(compiled), ...Object.keys(versions)])]
    .sort()
    .map((name) =>
      componentOf({ version: versions[name], ...readJson(compiled, name, "package.json"), name }),
    );
}

/**
 * @param {string[]} folders of the bundled packages, in the checkout
 * @param {string[]} files unchanged files of Next
 */
export function sbomOf(folders, files) {
  const locked = readJson("package-lock.json").packages;
  const inside = { next: () => containedInNext(files), "better-sqlite3": () => [sqlite()] };
  const components = new Map();
  for (const folder of [...folders].sort()) {
    const manifest = readJson(folder, "package.json");
    if (manifest.name === undefined) continue;
    const component = { ...componentOf(manifest), ...hashesOf(locked[folder]?.integrity) };
    if (components.has(component.purl)) continue;
    const contained = inside[manifest.name]?.();
    components.set(component.purl, {
      "bom-ref": component.purl,
      ...component,
      ...(contained && { components: contained }),
    });
  }
  const own = { ...componentOf(readJson("package.json")), type: "application", "bom-ref": "snapkeep" };
  return {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: { component: own },
    components: [...components.values()],
    dependencies: [{ ref: "snapkeep", dependsOn: [...components.keys()] }],
  };
}
