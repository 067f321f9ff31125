import { execSync, type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { registerChild } from "#testing/leftovers.ts";
import { StopWaiting, waitFor } from "#testing/wait-for.ts";
import { cardOf } from "./datacenter-page.ts";
import { expect } from "./fixtures.ts";

export type Demo = Awaited<ReturnType<typeof startDemo>>;

const inCheckout = [process.execPath, fileURLToPath(new URL("../../scripts/demo.ts", import.meta.url))];

/** Starts the demo as a user does, and reads what it prints. */
export async function startDemo(options: SpawnOptions = {}, [command = "", ...args] = inCheckout) {
  const reserved = await reservePorts(1);
  const child = spawn(command, [...args, "--port", String(reserved.ports[0])], {
    ...options,
    stdio: ["ignore", "pipe", "pipe"],
  });
  registerChild(child);
  const exit = once(child, "exit");
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
    });
  const isReady = async () => {
    if (child.exitCode !== null) throw new StopWaiting(new Error(`The demo has ended:\n${output}`));
    return output.includes("Press Ctrl-C") || null;
  };
  await waitFor("the demo", isReady, { timeoutMs: 15 * minuteMs });
  const printed = (pattern: RegExp) => pattern.exec(output)?.[1] ?? "";
  const address = printed(/Address\s+(http\S+)/);
  const dataFolder = printed(/Data\s+(.+) \(deleted/);
  return {
    address,
    dataFolder,
    output: () => output,
    async signIn(page: Page, username: string): Promise<void> {
      const password = printed(new RegExp(`${username}\\s+(?:Password|with password)\\s+(\\S+)`));
      await page.context().clearCookies();
      await page.goto(address);
      await page.getByLabel("Username").fill(username);
      await page.getByLabel("Password", { exact: true }).fill(password);
      await page.getByRole("button", { name: "Sign in", exact: true }).click();
      await expect(cardOf(page, "dc1").or(page.getByRole("link", { name: "checkout/" }))).toBeVisible();
    },
    /** Runs a command of *Try it* in the demo's temporary folder. */
    run: (line: string) => execSync(line, { cwd: dirname(dataFolder), stdio: "ignore" }),
    async stop(): Promise<void> {
      child.kill("SIGINT");
      await exit;
      reserved.release();
    },
  };
}

export const tryItOf = (page: Page) => page.getByRole("region", { name: "Try it" });

/** Goes on to the step of *Try it* that has this command. @returns the whole command */
export async function commandOf(page: Page, start: string): Promise<string> {
  const tryIt = tryItOf(page);
  const command = tryIt.locator("code").filter({ hasText: start });
  await expect(tryIt.getByRole("button", { name: "Close" })).toBeEnabled();
  while ((await command.count()) === 0) await tryIt.getByRole("button", { name: "Next step" }).click();
  return (await command.textContent()) ?? "";
}
