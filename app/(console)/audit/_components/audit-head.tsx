"use client";

import { Button } from "@mantine/core";
import { IconFileCertificate, IconRefresh } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { resolveReportPeriod } from "#core/monitoring/evidence/names.ts";
import { toReportDayRange } from "../_lib/filtered-days.ts";
import { parseAuditTimeRange } from "../_lib/time-range.ts";
import { verifyChain } from "../actions.ts";
import { auditFacetsQuery, chainQuery } from "../queries.ts";
import css from "./audit-head.module.css";
import { BrokenChainNote, ChainBadge, ChainFacts } from "./chain-badge.tsx";
import { ExportMenu } from "./export-menu.tsx";
import type { AuditUrl } from "./use-audit-url.ts";

/** The title of the page, the state of the hash chain, and the buttons to verify and export. */
export function AuditHead({ url }: { url: AuditUrl }) {
  // Rendering the page starts no check, so the browser asks for one.
  const chain = useQuery({ ...chainQuery, refetchOnMount: "always" });
  const verify = useVerifyHashChain();
  const { report: last = null, unchecked = 0 } = chain.data ?? {};
  // The check at the first start finds an empty log, which says nothing about later entries.
  const report = last?.state === "empty" && unchecked > 0 ? null : last;
  return (
    <>
      <div className={css.head}>
        <PageHead
          title="Audit log"
          badge={<ChainBadge report={report} unchecked={unchecked} checking={verify.isPending} />}
          {...(report === null || report.state === "unchecked"
            ? {}
            : { sub: <ChainFacts report={report} /> })}
          actions={
            <>
              <Button
                leftSection={<IconRefresh aria-hidden />}
                loading={verify.isPending}
                onClick={() => verify.mutate()}
              >
                {report === null ? "Verify" : "Verify again"}
              </Button>
              <EvidenceButton url={url} />
              <ExportMenu url={url} />
            </>
          }
        />
      </div>
      <ErrorNote title="Could not verify the hash chain." error={verify.error}>
        This doesn't mean the log was changed.
      </ErrorNote>
      {report?.state === "unchecked" && (
        <Note tone="warn" role="alert" title={report.readError}>
          This doesn't mean the log was changed. Snapkeep's server log has the error. Fix it, then verify
          again.
        </Note>
      )}
      {report?.broken != null && (
        <BrokenChainNote broken={report.broken} readError={report.readError} onOpen={url.open} />
      )}
    </>
  );
}

function useVerifyHashChain() {
  return useActionAndRefresh(() => verifyChain({}));
}

const EvidenceDialog = lazyDialog(() => import("./evidence-dialog.tsx"), "EvidenceDialog");

/** Asks for a period and saves the evidence report as a file. */
function EvidenceButton({ url }: { url: AuditUrl }) {
  const dialog = useDialog<null>();
  const installedAt = useQuery(auditFacetsQuery).data?.beginsAt ?? null;
  const days = toReportDayRange(
    parseAuditTimeRange(url.filters.time, url.nowMs),
    installedAt,
    useTimeFormatters(),
  );
  return (
    <>
      <Button leftSection={<IconFileCertificate aria-hidden />} onClick={() => dialog.open(null)}>
        Evidence report…
      </Button>
      <DialogSlot dialog={dialog}>
        {(common) => (
          <EvidenceDialog period={resolveReportPeriod(days, installedAt, url.nowMs)} {...common} />
        )}
      </DialogSlot>
    </>
  );
}
