// Verifies one file in a separate process like `gzip -t`, so that both include their start-up time.
import { createReadStream } from "node:fs";
import { verifyArchive } from "#core/engine/archive/index.ts";

const report = await verifyArchive(createReadStream(process.argv[2] ?? "", { highWaterMark: 1024 * 1024 }));
process.stdout.write(
  JSON.stringify({
    ok: report.ok,
    findings: report.findings,
    stateBytes: report.stateBytes,
    archiveBytes: report.archiveBytes,
    peakBytes: process.resourceUsage().maxRSS * 1024,
  }),
);
