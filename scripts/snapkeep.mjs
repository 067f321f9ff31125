#!/usr/bin/env node
// The command `snapkeep`, in a checkout and in an installed package. `snapkeep serve` runs the console.
import "./lib/require-node.mjs";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { chooseProgram, recordsProgram } from "./lib/command-names.mjs";

const root = path.dirname(import.meta.dirname);
const isCheckout = existsSync(path.join(root, "core", "cli", "main.ts"));
const packed = path.join(root, "dist", "app");
/** Without sources and without a package, the build was copied manually. */
const programs = !isCheckout && existsSync(packed) ? packed : path.join(root, "dist");
const [command = "", ...args] = process.argv.slice(2);
const program = chooseProgram(command);
const isPacked = programs === packed;
const isHelp = args.includes("--help") || args.includes("-h");
const isServer = command === "serve" && !isHelp;
const isDemo = command === "demo" && !isHelp && (isPacked || isCheckout);

/** A UID without a name has no home folder. */
function findHomeFolder() {
  try {
    return homedir();
  } catch {
    // Commands that only read files need no data folder.
    if (!isServer && program !== recordsProgram) return "/";
    console.error("snapkeep: This user has no home folder. Set SNAPKEEP_DATA to the data folder.");
    process.exit(2);
  }
}

// An installed package belongs to root and is replaced by updates, so its data is in the user's home folder.
if (isPacked && !process.env.SNAPKEEP_DATA?.trim()) {
  const shared = process.env.XDG_DATA_HOME || path.join(findHomeFolder(), ".local", "share");
  process.env.SNAPKEEP_DATA = path.join(shared, "snapkeep");
  // A command can then prefer the data of this host's service (core/cli/service/settings.ts).
  Object.assign(globalThis, { [Symbol.for("snapkeep.defaultData")]: true });
}

if (isPacked && (isServer || isDemo || program === recordsProgram)) {
  const { findDriverFault } = await import("./package/driver.mjs");
  const fault = findDriverFault(packed);
  if (fault !== null) {
    console.error(fault);
    process.exit(1);
  }
}

async function runServer() {
  const { serve } = await import("./lib/serve.mjs");
  const { readServeArguments } = await import("./lib/serve-arguments.mjs");
  const { env, unknown } = readServeArguments(args);
  for (const argument of unknown)
    console.error(`Ignored unknown argument ${argument}. Run snapkeep serve --help for usage.`);
  if (!isPacked)
    return serve(isCheckout ? path.join(root, "scripts", "start.mjs") : path.join(programs, "main.mjs"), {
      env,
    });
  const { copyToRun } = await import("./package/own-copy.mjs");
  const copy = copyToRun(packed, process.env.SNAPKEEP_DATA?.trim() ?? "");
  serve(path.join(copy.folder, "main.mjs"), { env, atEnd: copy.remove });
}

if (isServer) {
  await runServer().catch((error) => {
    console.error(`snapkeep: ${error.message}`);
    process.exit(2);
  });
} else if (isDemo) {
  await (isPacked ? import(pathToFileURL(path.join(packed, "demo.mjs")).href) : import("./demo.ts"));
} else {
  if (isCheckout) await (await import("./lib/build/checkout-command.ts")).prepareCommand(program);
  await import(pathToFileURL(path.join(programs, `${program}.mjs`)).href);
}
