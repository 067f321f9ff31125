import { hash } from "node:crypto";
import { toSafeFolderName } from "#core/backup/destinations/index.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { type EvidenceReport, evidenceFile, evidenceInput } from "./contract.ts";
import { type EvidenceSources, gatherEvidence, readReportScope } from "./gather.ts";
import { formatReportScope } from "./labels.ts";
import { resolveReportPeriod } from "./names.ts";
import { renderEvidencePage } from "./page/page.ts";

const isLimited = ({ clusterName, datacenter }: EvidenceReport["scope"]): boolean =>
  clusterName !== null || datacenter !== null;

function formatFileName(
  { clusterName, datacenter }: EvidenceReport["scope"],
  { from, to, format }: Record<"from" | "to" | "format", string>,
): string {
  const limits = [clusterName, datacenter].filter((name) => name !== null);
  return `${["backup-evidence", ...limits.map(toSafeFolderName), from, "to", to].join("-")}.${format}`;
}

export function createEvidenceOperations(
  deps: EvidenceSources & {
    clock: Clock /** Only the server has it. It brings the records up to date. */;
    recordSafeguards?: () => Promise<void>;
  },
) {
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
        const scope = await readReportScope(deps, input);
        const limit = isLimited(scope) ? ` for ${formatReportScope(scope)},` : "";
        return {
          kind: "audit",
          id: null,
          label: `backup evidence${limit} from ${from} to ${to}`,
          scopes: [everywhere],
        };
      },
      judge: ({ sha256 }) => ({ outcome: "ok", detail: `SHA-256 ${sha256}` }),
      run: async ({ caller }, rawInput) => {
        const input = { ...rawInput, ...(await readReportPeriod(rawInput)) };
        await deps.recordSafeguards?.();
        const now = new Date(deps.clock.nowMs());
        const evidence = await gatherEvidence(deps, input, { madeBy: caller.name, now });
        const content =
          input.format === "json"
            ? `${JSON.stringify(evidence, null, 2)}\n`
            : await renderEvidencePage(evidence);
        return {
          fileName: formatFileName(evidence.scope, input),
          sha256: hash("sha256", content),
          content,
        };
      },
    }),
  };
}
