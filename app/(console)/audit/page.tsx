import type { Metadata } from "next";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { AuditView } from "./_components/audit-view.tsx";
import { auditUrlParams, toAuditListInput } from "./_lib/filters.ts";
import { auditEntryQuery, auditFacetsQuery, auditListQuery, chainQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Audit log" };

export default async function AuditPage(props: PageSearchProps) {
  const url = await readSearchParams(auditUrlParams, props);
  const queries = [
    auditListQuery(toAuditListInput(url, Date.now())),
    chainQuery,
    auditFacetsQuery,
    ...(url.entry === null ? [] : [auditEntryQuery(url.entry)]),
  ];
  return (
    <Prefetch queries={queries}>
      <AuditView />
    </Prefetch>
  );
}
