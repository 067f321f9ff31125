// `snapkeep demo` in an installed package. prepare.ts bundles it into dist/app, beside the server.
import { accessSync, constants, mkdirSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import { runDemo } from "../lib/demo/demo-run.ts";
import { toRepoPath } from "../lib/paths.ts";
import { runMain } from "../lib/script-error.ts";

/** The package belongs to root, so a downloaded Consul is kept for the user. Without a home folder, it isn't kept. */
function prepareConsulCache(demoFolder: string): string {
  try {
    const folder = path.join(
      process.env.XDG_CACHE_HOME || path.join(homedir(), ".cache"),
      "snapkeep",
      "consul",
    );
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
    return folder;
  } catch {
    return path.join(demoFolder, "consul");
  }
}

await runMain(() =>
  runDemo(process.argv.slice(3), {
    command: "snapkeep demo",
    server: toRepoPath("dist", "app", "main.mjs"),
    consulArguments: [toRepoPath("dist", "app", "demo-consul.mjs")],
    story: async () => toRepoPath("dist", "app", "demo-story.mjs"),
    consulCache: prepareConsulCache,
  }),
);
