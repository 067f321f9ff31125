import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const readPage = (page: string): string =>
  readFileSync(fileURLToPath(new URL(`../docs/${page}`, import.meta.url)), "utf8");

export type Block = { readonly section: string; readonly code: string };

/** The commands of a page in docs/: every block for a shell, with the nearest heading above it. */
export function readCommands(page: string, language = "sh"): Block[] {
  const blocks: Block[] = [];
  let section = "";
  let code: string[] | null = null;
  for (const line of readPage(page).split("\n")) {
    if (code !== null && line === "```") {
      blocks.push({ section, code: code.join("\n") });
      code = null;
    } else if (code !== null) code.push(line);
    else if (line === `\`\`\`${language}`) code = [];
    else if (/^#{2,3} /.test(line)) section = line.replace(/^#+ /, "");
  }
  return blocks;
}
