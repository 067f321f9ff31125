import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { toRepoPath } from "../lib/paths.ts";
import { type Library, listLibrariesInside, listNamesInPages, readJson } from "./libraries.ts";

const inPackage = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/;
const isLicence = (name: string): boolean => /^(?:licen[cs]e|copying|notice)(?:[.-].*)?$/i.test(name);

/** The package folder of a file, or null for our own files. */
export function findPackageFolder(file: string): string | null {
  return inPackage.exec(file)?.[0] ?? null;
}

export function listPackagesOfPages(): string[] {
  return [
    "@fontsource-variable/inter",
    "@fontsource-variable/jetbrains-mono",
    ...listNamesInPages("node_modules"),
  ]
    .map((name) => `node_modules/${name}`)
    .filter((folder) => existsSync(toRepoPath(folder, "package.json")));
}

function readLicence({ folder, licenceText }: Library): string | null {
  if (folder === undefined) return licenceText ?? null;
  const name = existsSync(toRepoPath(folder)) ? readdirSync(toRepoPath(folder)).find(isLicence) : undefined;
  return name === undefined ? null : readFileSync(toRepoPath(folder, name), "utf8").trim();
}

const formatTitle = ({ name, version, license }: Library): string =>
  [name, version, typeof license === "string" && `(${license})`].filter(Boolean).join(" ");

/**
 * The licenses of all libraries in a program, which are those of its SBOM. Libraries with the same text are grouped.
 *
 * @param folders of packages, in the checkout
 * @param files unchanged files of Next
 */
export function buildNotice(folders: string[], files: string[] = []): string {
  const libraries = [...new Set(folders)]
    .sort()
    .flatMap((folder) => [
      { name: path.basename(folder), ...readJson(folder, "package.json"), folder },
      ...listLibrariesInside(folder, files),
    ]);
  const byText = new Map<string, Set<string>>();
  for (const library of libraries) {
    const text = readLicence(library) ?? "Its package has no text of the licence.";
    byText.set(text, new Set([...(byText.get(text) ?? []), formatTitle(library)]));
  }
  const parts = [...byText].map(([text, titles]) => `${[...titles].join("\n")}\n\n${text}`);
  return `Snapkeep carries these packages of others.\n\n${parts.join(`\n\n${"-".repeat(80)}\n\n`)}\n`;
}
