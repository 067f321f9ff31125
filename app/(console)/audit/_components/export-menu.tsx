"use client";

import { Button, Menu } from "@mantine/core";
import { IconChevronDown, IconDownload } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { startDownload } from "#app/_client/server-actions/start-download.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import popup from "#app/_ui/popups/popup.module.css";
import { Popup } from "#app/_ui/popups/popup.tsx";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import type { ExportFormat } from "#core/platform/audit/contract.ts";
import { exportEntries } from "../actions.ts";
import type { AuditUrl } from "./use-audit-url.ts";

const formats: readonly { format: ExportFormat; label: string; hint: string }[] = [
  { format: "sheet", label: "CSV", hint: "for spreadsheets" },
  { format: "jsonl", label: "JSON Lines", hint: "one entry per line" },
];

/** Exports all rows of the filter as a file. */
export function ExportMenu({ url }: { url: AuditUrl }) {
  const download = useDownloadAuditExport(url);
  const button = (
    <Button
      leftSection={<IconDownload aria-hidden />}
      rightSection={<IconChevronDown aria-hidden />}
      loading={download.isPending}
    >
      Export
    </Button>
  );
  return (
    <Popup button={button} position="bottom-end" role="menu" label="Export" width={240}>
      {formats.map(({ format, label, hint }) => (
        <Menu.Item key={format} onClick={() => download.mutate(format)}>
          {label}
          <span className={popup.hint}>{hint}</span>
        </Menu.Item>
      ))}
      <Menu.Label>
        {url.filtered ? "All entries that match the filters." : "All entries in the log."}
      </Menu.Label>
    </Popup>
  );
}

/** Requests a ticket and then starts a normal browser download. */
function useDownloadAuditExport(url: AuditUrl) {
  const client = useQueryClient();
  return useAction({
    mutationFn: (format: ExportFormat) => awaitActionData(exportEntries({ ...url.exportInput(), format })),
    onSuccess: (ticket) => {
      startDownload(ticket);
      void client.invalidateQueries({ queryKey: ["audit"] });
    },
    onError: createFailureToastHandler("Could not start the export"),
  });
}
