import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { adminCommands } from "../admin/commands.ts";
import { type CommandLoaders, runCommandLine } from "../run.ts";
import { allActions } from "./index.ts";

// Loading all of Snapkeep can take longer than a test may on a busy machine.
for (const load of Object.values(adminCommands)) await load();

async function run(args: string[], commands?: CommandLoaders): Promise<string> {
  let said = "";
  const out = {
    write(piece: string | Uint8Array): undefined {
      said += piece;
    },
    flush: async () => undefined,
  };
  const progress = { add: () => undefined, hide: () => undefined };
  await runCommandLine(args, { out, errors: out, progress }, commands);
  return said;
}

it("every command has --json and --format json, unless it prints no data", () => {
  const without = allActions.filter(
    ([, { flags }]) => flags.json?.type !== "boolean" || flags.format?.choices?.includes("json") !== true,
  );
  expect(
    without.map(([call]) => call).filter((call) => !/^(?:serve|demo|service|completion)/.test(call)),
  ).toEqual(["token revoke", "user reset-second-factor", "user revoke-sessions", "destination confirm"]);
});

// The launcher runs the first two, and the third repeats none of its arguments.
it.each(allActions.filter(([call]) => !["serve", "demo", "key rotate"].includes(call)))(
  "%s accepts every flag that its help lists",
  async (call, { flags }) => {
    const words = call.split(" ");
    const help = await run([...words, "--help"]);
    expect(Object.keys(flags).filter((name) => !help.includes(`  --${name} `))).toEqual([]);
    const all = Object.entries(flags).map(([name, { type }]) => `--${name}${type === "string" ? "=1" : ""}`);
    const commands = Object.hasOwn(adminCommands, words[0] ?? "") ? adminCommands : undefined;
    // The parser names the first flag that it doesn't know, before the command does anything.
    expect(await run([...words, ...all, "--last"], commands)).toContain("Unknown option '--last'.");
  },
);

describe("bash completes", () => {
  it.each([
    ["t", "take token"],
    ["token ", "create generate list revoke"],
    ["token create --ro", "--role"],
    ["token create --role a", "auditor administrator"],
    ["diff a b --format = j", "json jsonl"],
    ["list --j", "--json"],
    ["take --note ", ""],
  ])("snapkeep %s", async (line, offers) => {
    const typed = `COMP_WORDS=(snapkeep "$@"); COMP_CWORD=$#; _snapkeep; echo "\${COMPREPLY[*]}"`;
    const script = `${await run(["completion", "bash"])}\n${typed}`;
    const said = execFileSync("bash", ["-c", script, "bash", ...line.split(" ")], { encoding: "utf8" });
    expect(said.trim().split(" ").sort()).toEqual(offers.split(" ").sort());
  });
});
