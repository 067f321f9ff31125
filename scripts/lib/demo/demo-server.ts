import { createConnection } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { toRepoPath } from "../paths.ts";
import { type RunningCommand, start, type Variables } from "../run.ts";
import { say } from "../say.ts";
import { ScriptError } from "../script-error.ts";
import { serverEnvironment, serverFlags } from "../server-flags.mjs";
import { takeLastLines } from "../text.ts";
import { devArguments, devEnvironment } from "./dev-server.ts";

type Options = {
  host: string;
  port: number;
  env: Variables;
  /** Modules to run inside it first. */
  preload?: string[];
  program?: string;
  /** A command that starts it. */
  through?: string[];
  /** It has a user, so it prints no token. */
  isSetUp?: boolean;
  /** Runs the sources instead, as `npm run dev` does, and shows their output. */
  reloads?: boolean;
};

function canConnect(port: number, host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createConnection({ port, host }, () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", () => resolve(false));
  });
}

/** Starts the program of `npm start`, and waits until it listens and has printed its setup token. */
export async function startSnapkeep({
  host,
  port,
  env,
  preload = [],
  program = toRepoPath("dist/main.mjs"),
  through = [],
  isSetUp = false,
  reloads = false,
}: Options): Promise<{ server: RunningCommand; setupToken: string | null }> {
  let setupToken: string | null = null;
  const imports = [toRepoPath("scripts/lib/die-with-parent.mjs"), ...preload].flatMap((file) => [
    "--import",
    file,
  ]);
  const nodeArguments = reloads ? [...imports, ...devArguments] : [...serverFlags, ...imports, program];
  const [command = "", ...args] = [...through, process.execPath, ...nodeArguments];
  const server = start(command, args, {
    ipc: true,
    env: {
      ...(reloads ? {} : serverEnvironment),
      ...env,
      ...(reloads ? devEnvironment : { NODE_ENV: "production" }),
      SNAPKEEP_HOST: host,
      SNAPKEEP_PORT: String(port),
    },
    onLine: (line) => {
      setupToken ??= /Setup token: (\S+)/.exec(line)?.[1] ?? null;
      // The demo does the setup itself.
      if (reloads && !/^Setup (?:link|token): |isn't set up yet/.test(line)) say(line);
    },
  });
  const deaths: { output: string }[] = [];
  void server.ended.then((end) => {
    deaths.push(end);
  });
  // There is no time limit: on a busy host, giving up would throw away minutes of building and playing the story.
  while ((setupToken === null && !isSetUp) || !(await canConnect(port, host))) {
    for (const { output } of deaths)
      throw new ScriptError(`${takeLastLines(output, 20)}\n\nSnapkeep exited during startup.`);
    await sleep(100);
  }
  return { server, setupToken };
}
