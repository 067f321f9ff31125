// @ts-nocheck
import { toRepoPath } from "../lib/paths.ts";
import { runNode } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { toRow } from "./statistics.ts";

const toFigure = (name, text) => toRow({ name: name.slice(0, 50), ours: text });

/** Counts the alerts without an accident, and the accidents that are sent, in made-up clusters. */
export async function measureLosses() {
  const { code, output } = await runNode([toRepoPath("scripts", "bench", "losses", "run.ts")], {});
  if (code !== 0) throw new ScriptError(`The losses could not be simulated:\n${output.slice(-2_000)}`);
  return JSON.parse(output.slice(output.indexOf("{"))).figures.map(([name, text]) => toFigure(name, text));
}
