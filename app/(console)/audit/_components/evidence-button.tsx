"use client";

import { Button } from "@mantine/core";
import { IconFileCertificate } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { useTimes } from "#app/_ui/text/time.tsx";
import { resolveReportPeriod } from "#core/monitoring/evidence/names.ts";
import { toReportDayRange } from "../_lib/filtered-days.ts";
import { parseTime } from "../_lib/time-range.ts";
import { auditFacetsQuery } from "../queries.ts";
import type { AuditUrl } from "./use-audit-url.ts";

const EvidenceDialog = lazy(() =>
  import("./evidence-dialog.tsx").then((module) => ({ default: module.EvidenceDialog })),
);

/** Asks for a period and saves the evidence report as a file. */
export function EvidenceButton({ url }: { url: AuditUrl }) {
  const dialog = useDialog<null>();
  const installedAt = useQuery(auditFacetsQuery).data?.beginsAt ?? null;
  const days = toReportDayRange(parseTime(url.filters.time, url.nowMs), installedAt, useTimes());
  return (
    <>
      <Button leftSection={<IconFileCertificate size={16} aria-hidden />} onClick={() => dialog.open(null)}>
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
