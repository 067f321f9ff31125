// @ts-nocheck
import { toRepoPath } from "../lib/paths.ts";
import { runNode } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { toRow } from "./statistics.ts";

const formatMs = (value) => `${value.toFixed(1)} ms`;

function toFigure(name, { p50, p95 }, targetMs) {
  const target = { text: `p95 < ${targetMs} ms`, isMet: p95 < targetMs };
  return toRow({ name, ours: `p50 ${formatMs(p50)}, p95 ${formatMs(p95)}`, target });
}

/** Reads pages of a large audit log, and adds entries to it. */
export async function measureAudit({ entries, environment }) {
  // From the sources, because it needs the database's native code.
  const args = [toRepoPath("scripts", "bench", "audit.ts"), String(entries)];
  const { code, output } = await runNode(args, { env: environment });
  if (code !== 0) throw new ScriptError(`The audit log could not be measured:\n${output.slice(-2_000)}`);
  const { pages, writes } = JSON.parse(output.slice(output.indexOf("{")));
  return [
    toFigure("a filtered page of the audit log", pages, 30),
    toFigure("writing an audit entry", writes, 2),
  ];
}
