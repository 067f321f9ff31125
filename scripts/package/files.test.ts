import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { toRepoPath } from "../lib/paths.ts";

it("the package has every file that its documents lead to", () => {
  const { files }: { files: string[] } = JSON.parse(readFileSync(toRepoPath("package.json"), "utf8"));
  const isPacked = (file: string) =>
    (files.includes("*.md") && /^[^/]+\.md$/.test(file)) ||
    files.some((packed) => file === packed || file.startsWith(`${packed}/`));
  const documents = [
    ...readdirSync(toRepoPath()),
    ...readdirSync(toRepoPath("docs")).map((name) => `docs/${name}`),
  ];
  const links = documents
    .filter((file) => file.endsWith(".md"))
    .flatMap((document) => {
      const text = readFileSync(toRepoPath(document), "utf8");
      return [...text.matchAll(/(?:\]\(|src=")([^)#":]+)(?:#[^)]*)?[)"]/g)].map(([, link = ""]) =>
        path.join(path.dirname(document), link),
      );
    });
  expect(links).toContain("docs/install.md");
  expect(links.filter((target) => !isPacked(target))).toEqual([]);
});
