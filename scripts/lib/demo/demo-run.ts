// The demo, for `npm run demo`, `npm run dev` and `snapkeep demo`: starts a temporary Consul, plays the sample story, and
// starts Snapkeep. Ctrl-C ends both.
// --once            takes a snapshot of each datacenter instead of the story, and ends
// --port, --host    as for `snapkeep serve`
// CONSUL_HTTP_ADDR  uses that server (and the other CONSUL_* variables) instead of starting one, without the story
// DEMO_EVERY_HOURS  the time between the story's scheduled snapshots, for the pictures
import path from "node:path";
import { findConsul } from "../../../testing/consul-binary.mjs";
import { toErrorText } from "../../../testing/programs/error-details.ts";
import type { InstalledProgram } from "../../../testing/programs/find-program.ts";
import { findNextFreePort, isPortFree, readWantedAddress } from "../port.ts";
import { endOnSignals, type RunningCommand, stopAll, type Variables } from "../run.ts";
import { progress, say, withStep } from "../say.ts";
import { ScriptError } from "../script-error.ts";
import { readServeArguments } from "../serve-arguments.mjs";
import { withoutOwnSettings } from "../tests/test-sandbox.ts";
import { takeLastLines } from "../text.ts";
import { playStory, startConsul } from "./demo-children.ts";
import type { DemoConsul } from "./demo-consul.ts";
import { takeFirstSnapshots } from "./demo-first-snapshots.ts";
import { makeDemoFolder, removeDemoFolder } from "./demo-folder.ts";
import { startReceiver } from "./demo-receiver.ts";
import { startSnapkeep } from "./demo-server.ts";

/** What differs between a checkout and a package. */
type Programs = {
  /** How the user starts the demo. */
  command: string;
  /** The server's program. */
  server?: string;
  /** Runs the server from its sources instead. */
  reloads?: boolean;
  /** More variables for the server. */
  env?: Variables;
  /** Node's arguments for demo-consul.ts. */
  consulArguments: string[];
  /** Gives the bundle of demo-story.ts. */
  story: (demoFolder: string) => Promise<string>;
  build?: () => Promise<unknown>;
  /** The folder for a downloaded Consul. */
  consulCache?: (demoFolder: string) => string;
};
type Address = { host: string; port: number };
type Login = { username: string; password: string; role?: string };

function readArguments(args: string[]): { env: Variables; isOnce: boolean } {
  try {
    const { env, unknown } = readServeArguments(args.filter((argument) => argument !== "--once"));
    for (const argument of unknown) say(`Ignored unknown argument ${argument}.`);
    return { env, isOnce: args.includes("--once") };
  } catch (error) {
    throw new ScriptError(toErrorText(error));
  }
}

async function choosePort(flags: Variables): Promise<Address> {
  const { host, port, isExplicit } = readWantedAddress({ ...process.env, ...flags });
  if (await isPortFree(port, host)) return { host, port };
  if (isExplicit)
    throw new ScriptError(
      `Port ${port} is already in use. Stop the other process, or choose another port with --port.`,
    );
  const free = await findNextFreePort(port + 1, host);
  if (free === null)
    throw new ScriptError(`Port ${port} and the next ones are in use. Choose one with --port.`);
  say(`Port ${port} is in use. The demo uses ${free} instead.`);
  return { host, port: free };
}

/** @returns the program for a temporary Consul, or null if the user has named a server. */
async function fetchConsul(
  { command, consulCache }: Programs,
  folder: string,
): Promise<InstalledProgram | null> {
  if (process.env.CONSUL_HTTP_ADDR?.trim()) return null;
  return findConsul({ fetch: true, say, cacheFolder: consulCache?.(folder) }).catch((error: Error) => {
    throw new ScriptError(`${error.message}\nOr use your own Consul: CONSUL_HTTP_ADDR=<address> ${command}`);
  });
}

/**
 * The variables for Snapkeep: the address of the temporary Consul, or the user's own variables for Consul. Never those of
 * a real Snapkeep on this host, whose database and archives the demo would use.
 */
async function prepareConsul(
  binary: InstalledProgram | null,
  programs: Programs,
  folder: string,
): Promise<{ env: Variables; consul: DemoConsul | null }> {
  if (binary === null) {
    say(`Using the Consul server at CONSUL_HTTP_ADDR (${process.env.CONSUL_HTTP_ADDR?.trim()}).`);
    const ofConsul = Object.entries(process.env).filter(([name]) => name.startsWith("CONSUL_"));
    return {
      env: { ...withoutOwnSettings(), ...Object.fromEntries(ofConsul), SNAPKEEP_DEMO: "true" },
      consul: null,
    };
  }
  const consul = await startConsul(programs.consulArguments, binary, folder);
  const { httpAddress, token } = consul.targets.dc1;
  say(`  Consul ${binary.version} at ${httpAddress}; leader of dc1 is ${consul.leader}`);
  return {
    env: {
      ...withoutOwnSettings(),
      CONSUL_HTTP_ADDR: httpAddress,
      CONSUL_HTTP_TOKEN: token,
      CONSUL_BIN: binary.path,
      SNAPKEEP_DEMO: listCommandsToTry(consul).join("\n"),
    },
    consul,
  };
}

function listCommandsToTry({ targets, otherPids }: DemoConsul): string[] {
  const { httpAddress: address, token } = targets.dc1;
  const header = `-H "X-Consul-Token: ${token}"`;
  return [
    `curl -X DELETE "${address}/v1/kv/payments/routes/?recurse" ${header}`,
    `curl -o demo.snap "${address}/v1/snapshot" ${header}`,
    `kill -STOP ${otherPids.join(" ")}`,
    `kill -CONT ${otherPids.join(" ")}`,
  ];
}

function printClosing(url: string, [first, ...others]: Login[], folder: string): void {
  const { username = "", password = "" } = first ?? {};
  const makeBold = (text: string) => progress.paint("bold", text);
  const more = others.map(
    (other) => `\n    Or          ${other.username} with password ${other.password} (${other.role})`,
  );
  say(`
  ${makeBold("Snapkeep is ready")}

    Address     ${makeBold(url)}
    Username    ${makeBold(username)}
    Password    ${makeBold(password)}${more.join("")}
    Data        ${folder} (deleted when the demo ends)
`);
}

export async function runDemo(args: string[], programs: Programs): Promise<void> {
  const { env, isOnce } = readArguments(args);
  const address = await choosePort(env);
  const folder = makeDemoFolder();
  const stop = async () => {
    await stopAll();
    removeDemoFolder(folder);
  };
  let isEnding = false;
  // Ctrl-C is the normal way to end a demo, so the exit code is 0.
  endOnSignals(
    async () => {
      isEnding = true;
      say("\nStopping Snapkeep and Consul");
      await stop();
    },
    { code: 0 },
  );
  try {
    const server = await startDemo({ ...address, isOnce, folder }, programs);
    if (!isOnce) throw await waitForUnexpectedExit(server);
  } catch (error) {
    // Errors during the shutdown are expected.
    if (isEnding) return await new Promise(() => {});
    await stop();
    throw error;
  }
  await stop();
  say("Stopped.");
}

/** Resolves if the server ends without a Ctrl-C. */
async function waitForUnexpectedExit(server: RunningCommand): Promise<ScriptError> {
  const { output } = await server.ended;
  return new ScriptError(`${takeLastLines(output, 20)}\n\nSnapkeep exited unexpectedly.`);
}

/** Starts the demo and prints its instructions. Resolves with the running server. */
async function startDemo(
  { host, port, isOnce, folder }: Address & { isOnce: boolean; folder: string },
  programs: Programs,
): Promise<RunningCommand> {
  // Consul comes first, because the build takes minutes and is of no use without it.
  const binary = await fetchConsul(programs, folder);
  await programs.build?.();
  const [{ consul, env: ofConsul }, story] = await Promise.all([
    prepareConsul(binary, programs, folder),
    // The story writes to Consul, so the user's own cluster has none.
    binary === null || isOnce ? null : programs.story(folder),
  ]);
  const dataFolder = path.join(folder, "data");
  // The story needs the server's address for the links in its alerts.
  const address = { SNAPKEEP_HOST: host, SNAPKEEP_PORT: String(port) };
  const env = { ...ofConsul, ...programs.env, ...address, SNAPKEEP_DATA: dataFolder };
  const team =
    story === null || consul === null
      ? null
      : await playStory(story, env, {
          consul: consul.targets,
          webhookUrl: await startReceiver(),
          // With fewer snapshots, the last day wouldn't always have two in a row that fold.
          everyHours: Number(process.env.DEMO_EVERY_HOURS) || 4,
        });
  const { server: program, reloads } = programs;
  const { server, setupToken } = await withStep("Starting Snapkeep", () =>
    startSnapkeep({ host, port, program, reloads, env, isSetUp: team !== null }),
  );
  const url = `http://${host}:${port}`;
  const datacenters = consul === null ? undefined : Object.keys(consul.targets);
  const accounts = team ?? (await takeFirstSnapshots(url, setupToken, datacenters));
  printClosing(url, accounts, dataFolder);
  const aboutAlerts = team === null ? "" : "Alerts take a few minutes, and appear here. ";
  if (!isOnce) say(`  ${aboutAlerts}Press Ctrl-C to stop the demo.`);
  return server;
}
