import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import manualFiles from "./files.json" with { type: "json" };
import { type Rendered, render, toManualHref } from "./render.ts";
import { type Section, splitIntoSections } from "./sections.ts";

export type PageName = { href: string; title: string };
export type Chapter = { title: string; pages: PageName[] };

/** Guides say what to do, in the order in which a new user reads them. All other pages are reference. */
export const guides = [
  "getting-started",
  "snapshots",
  "after-an-accident",
  "disaster-recovery",
  "production",
  "audit-review",
];

const reference = {
  "Alerts and restores": [
    "troubleshooting",
    "datacenters",
    "alerts",
    "changes",
    "restores",
    "another-cluster",
    "partial-restores",
    "drills",
  ],
  "Snapshots and copies": ["schedules", "destinations", "clouds", "scripts"],
  Installation: [
    "install",
    "upgrade",
    "own-backups",
    "consul-token",
    "connections",
    "postgresql",
    "two-hosts",
  ],
  Security: ["access", "audit-log", "security"],
  Interfaces: ["cli", "api", "settings"],
};

const extractTitle = (markdown: string): string => /^# (.+)$/m.exec(markdown)?.[1]?.replaceAll("`", "") ?? "";

/** Reads the manual on each request, so that it takes no memory. @param root has the files as the checkout does */
export function openManual(root: string) {
  const toFullPath = (file: string) => path.join(/* turbopackIgnore: true */ root, file);
  const read = (file: string) => readFileSync(toFullPath(file), "utf8");
  const isFolder = (file: string) => statSync(toFullPath(file)).isDirectory();
  const listFilesRecursively = (folder: string) =>
    readdirSync(toFullPath(folder), { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`);
  // An address only selects from this list. It never becomes a path.
  const files = manualFiles
    .flatMap((file) => (isFolder(file) ? [file, ...listFilesRecursively(file)] : [file]))
    .filter((file) => file !== "docs")
    .sort();

  /** Folders become lists of links, and samples become code. */
  function readAsMarkdown(file: string): string {
    if (file.endsWith(".md")) return read(file);
    if (!isFolder(file)) return `# \`${file}\`\n\n~~~~~~\n${read(file).trimEnd()}\n~~~~~~`;
    const items = files
      .filter((child) => child.startsWith(`${file}/`) && !isFolder(child))
      .map((child) => `- [\`${path.relative(file, child)}\`](${path.relative(path.dirname(file), child)})`);
    return `# \`${file}\`\n\n${items.join("\n")}`;
  }

  return {
    hrefs: files.map(toManualHref),

    page(href: string): (Rendered & { title: string }) | null {
      const file = files.find((candidate) => toManualHref(candidate) === href);
      if (file === undefined) return null;
      const markdown = readAsMarkdown(file);
      return { ...render(file, markdown), title: extractTitle(markdown) };
    },

    /** The sections of the pages in the table of contents. */
    sections: (): Section[] =>
      files
        .filter((file) => /^docs\/[^/]+\.md$/.test(file))
        .flatMap((file) => splitIntoSections(file, read(file))),

    /** The guides come first. Pages that no chapter names are in the last one. */
    chapters(): Chapter[] {
      const names = files.flatMap((file) => /^docs\/([^/]+)\.md$/.exec(file)?.[1] ?? []);
      const chapters = { Guides: guides, ...reference };
      const assignedNames = Object.values(chapters).flat();
      const allChapters = { ...chapters, Background: names.filter((name) => !assignedNames.includes(name)) };
      return Object.entries(allChapters).map(([title, pageNames]) => ({
        title,
        pages: pageNames
          .filter((name) => names.includes(name))
          .map((name) => ({ href: `/manual/${name}`, title: extractTitle(read(`docs/${name}.md`)) })),
      }));
    },
  };
}
