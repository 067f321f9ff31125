import { parseBrowser } from "#app/_ui/text/parse-browser.ts";
import type { AuditEntry } from "#core/platform/audit/contract.ts";

const entryPointLabels: Record<string, string> = {
  action: "web",
  route: "API",
  stream: "transfer",
  cli: "command line",
  system: "Snapkeep",
};
const charsMax = 60;

/** `web, Firefox 141 on Linux`, `API, curl 8.5.0`, `command line`: the entry point and program of an action. */
export function describeAuditClient({ door, userAgent }: Pick<AuditEntry, "door" | "userAgent">): string {
  const entryPoint = entryPointLabels[door] ?? door;
  if (userAgent === null || userAgent.trim() === "") return entryPoint;
  const browser = parseBrowser(userAgent);
  // Pages use the same routes as programs.
  if (browser !== null)
    return `${door === "route" ? "web" : entryPoint}, ${browser.name} ${browser.version}${browser.on}`;
  const program = /^([\w.-]+)\/v?(\d[\w.-]*)/.exec(userAgent);
  return `${entryPoint}, ${program === null ? userAgent.slice(0, charsMax) : `${program[1]} ${program[2]}`}`;
}
