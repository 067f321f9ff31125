import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import manualFiles from "./files.json" with { type: "json" };
import { type Rendered, renderManualMarkdown, toManualHref } from "./render.ts";
import { type Section, splitIntoSections } from "./sections.ts";

type PageName = { href: string; title: string };
export type Chapter = { title: string; pages: PageName[] };

/** The table of contents. Tests check that it has every page of docs/, and that the README has the same one. */
const pageNamesByChapter = {
  Start: ["getting-started", "install", "consul-token", "production"],
  Everyday: [
    "snapshots",
    "folders",
    "teams",
    "schedules",
    "destinations",
    "clouds",
    "drills",
    "alerts",
    "audit-review",
    "another-cluster",
  ],
  Emergencies: [
    "after-an-accident",
    "lost-writes",
    "disaster-recovery",
    "no-leader",
    "rebuild",
    "dead-server",
    "after-a-restore",
    "integrations",
    "troubleshooting",
    "troubleshooting-snapkeep",
  ],
  Administration: [
    "access",
    "connections",
    "scripts",
    "upgrade",
    "consul-versions",
    "own-backups",
    "postgresql",
    "two-hosts",
    "audit-log",
    "security",
  ],
  Reference: [
    "datacenters",
    "changes",
    "restores",
    "partial-restores",
    "checks",
    "cli",
    "api",
    "settings",
    "archive-format",
    "benchmarks",
    "terms",
  ],
};

const extractTitle = (markdown: string): string => /^# (.+)$/m.exec(markdown)?.[1]?.replaceAll("`", "") ?? "";

/** Reads the manual on each request, so that it takes no memory. @param root has the files as the checkout does */
export function openManual(root: string) {
  const toFullPath = (file: string) => path.join(/* turbopackIgnore: true */ root, file);
  const readManualFile = (file: string) => readFileSync(toFullPath(file), "utf8");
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
    if (file.endsWith(".md")) return readManualFile(file);
    if (!isFolder(file)) return `# \`${file}\`\n\n~~~~~~\n${readManualFile(file).trimEnd()}\n~~~~~~`;
    const items = files
      .filter((child) => child.startsWith(`${file}/`) && !isFolder(child))
      .map((child) => `- [\`${path.relative(file, child)}\`](${path.relative(path.dirname(file), child)})`);
    return `# \`${file}\`\n\n${items.join("\n")}`;
  }

  return {
    hrefs: files.map(toManualHref),

    renderPage(href: string): (Rendered & { title: string }) | null {
      const file = files.find((candidate) => toManualHref(candidate) === href);
      if (file === undefined) return null;
      const markdown = readAsMarkdown(file);
      return { ...renderManualMarkdown(file, markdown), title: extractTitle(markdown) };
    },

    /** The sections of the pages in the table of contents, and of the changelog. */
    sections: (): Section[] =>
      files
        .filter((file) => /^(?:docs\/[^/]+|CHANGELOG)\.md$/.test(file))
        .flatMap((file) => splitIntoSections(file, readManualFile(file))),

    listChapters(): Chapter[] {
      const names = files
        .map((file) => /^docs\/([^/]+)\.md$/.exec(file)?.[1])
        .filter((name) => name !== undefined);
      return Object.entries(pageNamesByChapter).map(([title, pageNames]) => ({
        title,
        pages: pageNames
          .filter((name) => names.includes(name))
          .map((name) => ({
            href: `/manual/${name}`,
            title: extractTitle(readManualFile(`docs/${name}.md`)),
          })),
      }));
    },
  };
}
