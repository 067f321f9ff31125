import { toRepoPath } from "../paths.ts";
import { run } from "../run.ts";
import { progress, say } from "../say.ts";
import { ScriptError } from "../script-error.ts";
import { takeBothEnds } from "../text.ts";

/** Prisma's tool wants to download a schema engine that `generate` doesn't use; any file that exists will do. */
export const prismaEnvironment = {
  PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
  PRISMA_HIDE_UPDATE_MESSAGE: "1",
  PRISMA_SKIP_POSTINSTALL_GENERATE: "1",
  CHECKPOINT_DISABLE: "1",
};

/** Turns npm's output into a helpful sentence. */
export function explainInstallFailure(output: string): string {
  if (/EUSAGE|in sync/.test(output)) {
    return "package-lock.json doesn't match package.json. Run `npm install`, then `node scripts/lock.ts`.";
  }
  if (/ENOSPC/.test(output)) return "The disk is full; the packages need about 1 GB.";
  if (/EACCES|EPERM/.test(output)) {
    return "npm may not write here. Who owns node_modules and npm's cache folder?";
  }
  if (/ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT|ECONNRESET|network/i.test(output)) {
    return "npm does not reach its registry. Check the network, or `npm config get registry` and the proxy settings.";
  }
  return "npm could not install the packages. See the output above.";
}

/** `npm ci` without install scripts. Prisma's would download unused engines, and esbuild's API works without its own. */
export async function downloadPackages(): Promise<void> {
  // Without `include`, NODE_ENV=production in the user's shell would exclude the build tools. Their binaries are optional.
  const args = ["ci", "--include=dev", "--include=optional", "--ignore-scripts", "--no-audit", "--no-fund"];
  const step = progress.begin("Installing packages (npm ci)");
  const { code, output } = await run("npm", [...args, "--loglevel=error"], {
    cwd: toRepoPath(),
    env: {
      npm_config_update_notifier: "false",
      // Unpacking creates much short-lived garbage, which is cheaper to collect less often.
      NODE_OPTIONS: `--max-semi-space-size=64 ${process.env.NODE_OPTIONS ?? ""}`,
    },
  });
  if (code === 0) return step.done();
  step.fail();
  say(takeBothEnds(output, 15, 25));
  if (code === 127) throw new ScriptError("npm is not on the PATH. It comes with Node.");
  throw new ScriptError(explainInstallFailure(output));
}
