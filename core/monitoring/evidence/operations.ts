import { createHash } from "node:crypto";
import { operation } from "#core/engine/db/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { everywhere } from "#core/kernel/scope.ts";
import { evidenceFile, evidenceInput } from "./contract.ts";
import { type EvidenceSources, gatherEvidence } from "./gather.ts";
import { reportPeriod } from "./names.ts";
import { evidencePage } from "./page.ts";

export function createEvidenceOperations(deps: EvidenceSources & { clock: Clock }) {
  const periodOf = async (given: Parameters<typeof reportPeriod>[0]) =>
    reportPeriod(given, await deps.installedAt(), deps.clock.nowMs());
  return {
    "evidence.report": operation({
      api: ["GET /evidence", "Create an evidence report of a period, as one file"],
      input: evidenceInput,
      output: evidenceFile,
      permission: "audit.read",
      uses: "auditLog",
      audit: "read",
      auditAction: "evidence.report",
      target: async (_, input) => {
        const { from, to } = await periodOf(input);
        return {
          kind: "audit",
          id: null,
          label: `backup evidence from ${from} to ${to}`,
          scopes: [everywhere],
        };
      },
      judge: ({ sha256 }) => ({ outcome: "ok", detail: `SHA-256 ${sha256}` }),
      run: async ({ caller }, given) => {
        const input = { ...given, ...(await periodOf(given)) };
        const now = new Date(deps.clock.nowMs());
        const found = await gatherEvidence(deps, input, { madeBy: caller.name, now });
        const content =
          input.format === "json" ? `${JSON.stringify(found, null, 2)}\n` : await evidencePage(found);
        return {
          fileName: `backup-evidence-${input.from}-to-${input.to}.${input.format}`,
          sha256: createHash("sha256").update(content).digest("hex"),
          content,
        };
      },
    }),
  };
}
