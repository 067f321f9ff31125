import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { inRepo } from "../lib/paths.mjs";

const inPackage = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/;
const isLicence = (name) => /^(?:licen[cs]e|copying|notice)(?:[.-].*)?$/i.test(name);

/** The package folder of a file, or null for our own files. */
export function packageFolderOf(file) {
  return inPackage.exec(file)?.[0] ?? null;
}

function filesBelow(folder) {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));
}

/** The packages below a folder that are in the pages. The source maps of Next's bundles contain their names. */
export function namesInPages(folder) {
  const pattern = new RegExp(`${folder}/((?:%40[^/"]+/)?[^/"%]+)/`, "g");
  const found = new Set();
  for (const file of filesBelow(inRepo(".next", "server"))) {
    if (!file.endsWith(".map")) continue;
    for (const [, name] of readFileSync(file, "utf8").matchAll(pattern))
      found.add(decodeURIComponent(name ?? ""));
  }
  return [...found];
}

export function packagesOfPages() {
  return [
    "@fontsource-variable/inter",
    "@fontsource-variable/jetbrains-mono",
    ...namesInPages("node_modules"),
  ]
    .map((name) => `node_modules/${name}`)
    .filter((folder) => existsSync(inRepo(folder, "package.json")));
}

function licenceOf(folder) {
  const name = readdirSync(inRepo(folder)).find(isLicence);
  return name === undefined ? null : readFileSync(inRepo(folder, name), "utf8").trim();
}

/** Next contains other packages under its own paths, each with its license. */
function carriedByNext(files) {
  const folders = files.flatMap(
    (file) => /^node_modules\/next\/dist\/compiled\/.+(?=\/)/.exec(file)?.[0] ?? [],
  );
  return [...new Set(folders)].filter((folder) => licenceOf(folder) !== null);
}

function titleOf(folder) {
  const file = inRepo(folder, "package.json");
  const { name, version, license } = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  return `${[name ?? path.basename(folder), version].filter(Boolean).join(" ")} (${license ?? "licence below"})`;
}

/**
 * The licenses of all packages in a program. Packages with the same text are grouped.
 *
 * @param {string[]} folders of packages, in the checkout
 * @param {string[]} [files] unchanged files of Next
 */
export function noticeOf(folders, files = []) {
  const byText = new Map();
  for (const folder of [...new Set([...folders, ...carriedByNext(files)])].sort()) {
    const text = licenceOf(folder) ?? "Its package has no text of the licence.";
    byText.set(text, [...(byText.get(text) ?? []), titleOf(folder)]);
  }
  const parts = [...byText].map(([text, titles]) => `${titles.join("\n")}\n\n${text}`);
  return `Snapkeep carries these packages of others.\n\n${parts.join(`\n\n${"-".repeat(80)}\n\n`)}\n`;
}
