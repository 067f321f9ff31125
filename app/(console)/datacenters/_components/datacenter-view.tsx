"use client";

import { useQuery } from "@tanstack/react-query";
import { isNotFoundError } from "#app/_client/requests/api.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import { datacenterParams } from "#app/_client/url/datacenter-url.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { WrittenAtContext } from "#app/_ui/text/local-times.tsx";
import { UnmetRpoNotes } from "#app/(console)/_cluster-settings/index.ts";
import { SilenceNotes } from "#app/(console)/alerts/index.ts";
import { TakeHost } from "#app/(console)/snapshots/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { isIncident } from "../_lib/incident.ts";
import { LeftOutTokensProvider } from "../_lib/left-out-tokens.tsx";
import { useFrequentDeletionChecks } from "../_lib/use-frequent-deletion-checks.ts";
import { ApprovalsWaitingForUser } from "./approvals.tsx";
import { DatacenterPagePlaceholder } from "./page-placeholder.tsx";
import { PhraseText } from "./phrase-text.tsx";
import { SafeguardsPanel } from "./safeguards-panel.tsx";
import { StatusActions } from "./status-actions.tsx";
import { StatusHead } from "./status-head.tsx";
import { TimelineAndPick } from "./timeline-and-pick.tsx";
import { TryIt } from "./try-it.tsx";

/** A datacenter's status, its five safeguards, and a timeline that ends with the live state. */
export function DatacenterView({ dc, demo }: { dc: Datacenter; demo: string | null }) {
  const { data: page, error, dataUpdatedAt, refetch } = useQuery(datacenterPageQuery(dc));
  const [url] = useUrlState(datacenterParams);
  useFrequentDeletionChecks(dc, page !== undefined);
  if (page === undefined || isNotFoundError(error))
    return <DatacenterPagePlaceholder title={dc.datacenter} error={error} onRetry={refetch} />;
  const { verdict: status } = page;
  return (
    <WrittenAtContext value={dataUpdatedAt}>
      <LeftOutTokensProvider>
        <Crumbs items={[{ label: "Overview", href: "/" }, { label: formatDatacenterLabel(page) }]} />
        <StatusHead
          tone={status.tone}
          headline={<PhraseText phrase={status.headlineParts} />}
          sentence={status.sentenceParts}
        >
          <StatusActions page={page} dc={dc} />
        </StatusHead>
        <TryIt demo={demo} datacenters={[dc]} />
        <ApprovalsWaitingForUser />
        <SilenceNotes scope={dc} />
        <UnmetRpoNotes dc={dc} />
        <SafeguardsPanel row={page} isFolded={isIncident(page) || url.key !== ""} />
        <TimelineAndPick page={page} dc={dc} />
        <TakeHost />
      </LeftOutTokensProvider>
    </WrittenAtContext>
  );
}
