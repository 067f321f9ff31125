import { execFileSync } from "node:child_process";

/** Lets a real shell split a command that starts with variables and `snapkeep`. */
export function splitCommand(command: string): { env: Record<string, string>; args: string[] } {
  const words = execFileSync("sh", ["-c", `printf '%s\\0' ${command}`], { encoding: "utf8" })
    .split("\0")
    .slice(0, -1);
  const at = words.indexOf("snapkeep");
  const variables = words.slice(0, at).map((word) => word.split(/=(.*)/s, 2));
  return { env: Object.fromEntries(variables), args: words.slice(at + 1) };
}
