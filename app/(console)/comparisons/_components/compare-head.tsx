"use client";

import { IconDownload, IconRestore } from "@tabler/icons-react";
import { useMutation } from "@tanstack/react-query";
import { unwrapped } from "#app/_client/action-result.ts";
import { startDownload } from "#app/_client/start-download.ts";
import { useCanAll } from "#app/_client/use-can-all.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import { sayFailed } from "#app/_ui/status/say-failed.ts";
import { newRestoreHref } from "#core/restore/full/names.ts";
import { apartWords } from "../_lib/side-words.ts";
import { exportComparison } from "../actions.ts";
import type { ComparisonState } from "./use-comparison.ts";

export function CompareHead({ state }: { state: ComparisonState }) {
  const apart = apartWords(state.a.side, state.b.side);
  const both = state.a.side !== null && state.b.side !== null;
  return (
    <PageHead
      title="Compare"
      {...(apart === undefined ? {} : { sub: <span className="tn">{apart}</span> })}
      {...(both ? { actions: <Actions state={state} /> } : {})}
    />
  );
}

function Actions({ state }: { state: ComparisonState }) {
  const download = useExport();
  const { comparison, a, b, liveDc } = state;
  const target = b.side?.snapshotId === null ? liveDc : null;
  const ready = comparison?.state === "ready";
  const restorable = a.side?.state === "verified" || a.side?.state === "stale";
  const permission = useCanAll(
    "restore.run",
    [a.side, target].filter((scope) => scope !== null),
  );
  const whyNotRestorable = restorable ? null : "Snapshot A can't be restored";
  return (
    <>
      <GuardedButton
        permission="snapshot.read"
        reason={ready ? null : "Nothing to export yet"}
        leftSection={<IconDownload aria-hidden />}
        loading={download.isPending}
        onClick={() => ready && download.mutate(comparison.id)}
      >
        Export diff
      </GuardedButton>
      {a.side !== null && a.side.snapshotId !== null && (
        <ActionMenu
          label="More actions"
          size="sm"
          variant="default"
          actions={[
            {
              label: "Restore A…",
              icon: IconRestore,
              href: newRestoreHref(
                target === null ? a.side.snapshotId : { ...target, snapshotId: a.side.snapshotId },
              ),
              disabledReason: permission.allowed ? whyNotRestorable : permission.reason,
            },
          ]}
        />
      )}
    </>
  );
}

/** Requests a ticket and then starts a normal browser download. */
function useExport() {
  return useMutation({
    mutationFn: (id: string) => unwrapped(exportComparison({ id })),
    onSuccess: startDownload,
    onError: sayFailed("Could not start the export"),
  });
}
