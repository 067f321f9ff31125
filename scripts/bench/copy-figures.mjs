import { findProgram } from "../../testing/programs/find-program.mjs";
import { inRepo } from "../lib/paths.mjs";
import { runNode } from "../lib/run.mjs";
import { serverEnvironment, serverFlags } from "../lib/server-flags.mjs";
import { Trouble } from "../lib/trouble.mjs";
import { isThere } from "./commands.mjs";
import { toFigure } from "./statistics.mjs";

/** Compares copies by Snapkeep with rclone, and measures the cost of encryption. */
export async function measureCopies({ runs, megabytes, environment }) {
  const { path: s3 } = await findProgram("s3", { fetch: true });
  if (!(await isThere("rclone", ["version"])))
    throw new Trouble("Copies are compared with rclone, which isn't installed.");
  const program = inRepo("scripts", "bench", "copies.ts");
  const args = [...serverFlags, "--import", "tsx", program, String(runs), String(megabytes)];
  const env = { ...environment, ...serverEnvironment, S3_BIN: s3 };
  const { code, output } = await runNode(args, { env });
  if (code !== 0) throw new Trouble(`Copies could not be measured:\n${output.slice(-2_000)}`);
  const { plain, sealed: encrypted, rival, peakBytes } = JSON.parse(output.slice(output.lastIndexOf("{")));
  const note = `${megabytes} MB; peak of memory ${(peakBytes / 1e6).toFixed(0)} MB`;
  return [
    toFigure({
      name: "copy to a bucket",
      ours: plain,
      against: "rclone copyto",
      rival,
      target: 1 / 0.9,
      note,
    }),
    toFigure({
      name: "the same, sealed",
      ours: encrypted,
      against: "not sealed",
      rival: plain,
      target: 1 / 0.8,
    }),
  ];
}
