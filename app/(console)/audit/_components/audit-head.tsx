"use client";

import { Button } from "@mantine/core";
import { IconRefresh } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useAction } from "#app/_client/use-action.ts";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { verifyChain } from "../actions.ts";
import { chainQuery } from "../queries.ts";
import css from "./audit-head.module.css";
import { BrokenNote, ChainBadge, ChainFacts } from "./chain-badge.tsx";
import { EvidenceButton } from "./evidence-button.tsx";
import { ExportMenu } from "./export-menu.tsx";
import type { AuditUrl } from "./use-audit-url.ts";

/** The title of the page, the state of the hash chain, and the buttons to verify and export. */
export function AuditHead({ url }: { url: AuditUrl }) {
  // Rendering the page starts no check, so the browser asks for one.
  const chain = useQuery({ ...chainQuery, refetchOnMount: "always" });
  const verify = useVerify();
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
                leftSection={<IconRefresh size={16} aria-hidden />}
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
      {verify.isError && (
        <ErrorNote title="Could not verify the hash chain." error={verify.error}>
          This doesn't mean the log was changed.
        </ErrorNote>
      )}
      {report?.state === "unchecked" && (
        <Note tone="warn" role="alert" title={report.readError}>
          This doesn't mean the log was changed. Snapkeep's server log has the error. Fix it, then verify
          again.
        </Note>
      )}
      {report?.broken != null && (
        <BrokenNote broken={report.broken} readError={report.readError} onOpen={url.open} />
      )}
    </>
  );
}

function useVerify() {
  return useAction(() => verifyChain({}));
}
