import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import manualFiles from "./files.json" with { type: "json" };
import { hrefOf, type Rendered, render } from "./render.ts";
import { type Section, sectionsOf } from "./sections.ts";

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

const titleOf = (markdown: string): string => /^# (.+)$/m.exec(markdown)?.[1]?.replaceAll("`", "") ?? "";

/** Reads the manual on each request, so that it takes no memory. @param root has the files as the checkout does */
export function openManual(root: string) {
  const fullPath = (file: string) => path.join(/* turbopackIgnore: true */ root, file);
  const read = (file: string) => readFileSync(fullPath(file), "utf8");
  const isFolder = (file: string) => statSync(fullPath(file)).isDirectory();
  const filesBelow = (folder: string) =>
    readdirSync(fullPath(folder), { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`);
  // An address only selects from this list. It never becomes a path.
  const files = manualFiles
    .flatMap((file) => (isFolder(file) ? [file, ...filesBelow(file)] : [file]))
    .filter((file) => file !== "docs")
    .sort();

  /** Folders become lists of links, and samples become code. */
  function markdownOf(file: string): string {
    if (file.endsWith(".md")) return read(file);
    if (!isFolder(file)) return `# \`${file}\`\n\n~~~~~~\n${read(file).trimEnd()}\n~~~~~~`;
    const items = files
      .filter((one) => one.startsWith(`${file}/`) && !isFolder(one))
      .map((one) => `- [\`${path.relative(file, one)}\`](${path.relative(path.dirname(file), one)})`);
    return `# \`${file}\`\n\n${items.join("\n")}`;
  }

  return {
    hrefs: files.map(hrefOf),

    page(href: string): (Rendered & { title: string }) | null {
      const file = files.find((one) => hrefOf(one) === href);
      if (file === undefined) return null;
      const markdown = markdownOf(file);
      return { ...render(file, markdown), title: titleOf(markdown) };
    },

    /** The sections of the pages in the table of contents. */
    sections: (): Section[] =>
      files.filter((file) => /^docs\/[^/]+\.md$/.test(file)).flatMap((file) => sectionsOf(file, read(file))),

    /** The guides come first. Pages that no chapter names are in the last one. */
    chapters(): Chapter[] {
      const names = files.flatMap((file) => /^docs\/([^/]+)\.md$/.exec(file)?.[1] ?? []);
      const chapters = { Guides: guides, ...reference };
      const named = Object.values(chapters).flat();
      const all = { ...chapters, Background: names.filter((name) => !named.includes(name)) };
      return Object.entries(all).map(([title, its]) => ({
        title,
        pages: its
          .filter((name) => names.includes(name))
          .map((name) => ({ href: `/manual/${name}`, title: titleOf(read(`docs/${name}.md`)) })),
      }));
    },
  };
}
