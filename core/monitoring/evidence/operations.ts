import { createHash } from "node:crypto";
import { defineOperation } from "#core/engine/db/index.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { evidenceFile, evidenceInput } from "./contract.ts";
import { type EvidenceSources, gatherEvidence } from "./gather.ts";
import { resolveReportPeriod } from "./names.ts";
import { renderEvidencePage } from "./page.ts";

export function createEvidenceOperations(deps: EvidenceSources & { clock: Clock }) {
  const readReportPeriod = async (requestedDays: Parameters<typeof resolveReportPeriod>[0]) =>
    resolveReportPeriod(requestedDays, await deps.readInstallTime(), deps.clock.nowMs());
  return {
    "evidence.report": defineOperation({
      api: ["GET /evidence", "Create an evidence report of a period, as one file"],
      input: evidenceInput,
      output: evidenceFile,
      permission: "audit.read",
      uses: "auditLog",
      audit: "read",
      auditAction: "evidence.report",
      target: async (_, input) => {
        const { from, to } = await readReportPeriod(input);
        return {
          kind: "audit",
          id: null,
          label: `backup evidence from ${from} to ${to}`,
          scopes: [everywhere],
        };
      },
      judge: ({ sha256 }) => ({ outcome: "ok", detail: `SHA-256 ${sha256}` }),
      run: async ({ caller }, rawInput) => {
        const input = { ...rawInput, ...(await readReportPeriod(rawInput)) };
        const now = new Date(deps.clock.nowMs());
        const evidence = await gatherEvidence(deps, input, { madeBy: caller.name, now });
        const content =
          input.format === "json"
            ? `${JSON.stringify(evidence, null, 2)}\n`
            : await renderEvidencePage(evidence);
        return {
          fileName: `backup-evidence-${input.from}-to-${input.to}.${input.format}`,
          sha256: createHash("sha256").update(content).digest("hex"),
          content,
        };
      },
    }),
  };
}
