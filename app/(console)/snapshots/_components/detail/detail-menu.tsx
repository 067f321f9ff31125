"use client";

import {
  IconCopy,
  IconGitCompare,
  IconPencil,
  IconPinned,
  IconPinnedOff,
  IconTrash,
} from "@tabler/icons-react";
import { differencesHref } from "#app/_client/restore-url.ts";
import { isInProgress, isKept, whyNoArchive, whyNotRestorable } from "#app/_client/snapshot-facts.ts";
import { type Permission, useDecide } from "#app/_client/viewer.tsx";
import { ActionMenu, type MenuAction } from "#app/_ui/popups/action-menu.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { newCopyHref } from "#core/restore/full/names.ts";
import { usePin } from "../../_lib/use-snapshot-acts.tsx";
import { useWhyNoCopy } from "../../_lib/use-why-no-copy.ts";

type Props = { row: SnapshotDetail; onNote: () => void; onDelete: () => void };

export function DetailMenu({ row, onNote, onDelete }: Props) {
  const decide = useDecide();
  const pin = usePin();
  const whyNoCopy = useWhyNoCopy(row);
  function whyNot(permission: Permission, reason: string | null): string | null {
    const decision = decide(permission, row);
    return decision.allowed ? reason : decision.reason;
  }
  const inProgress = isInProgress(row) ? "Still in progress" : null;
  const actions: MenuAction[] = [
    {
      label: "Compare with now",
      icon: IconGitCompare,
      href: differencesHref(row.id),
      disabledReason: whyNot("snapshot.take", whyNotRestorable(row)),
    },
    {
      label: "Compare…",
      icon: IconGitCompare,
      href: `/comparisons?a=${row.id}`,
      disabledReason: whyNoArchive(row),
    },
    {
      label: "Copy into…",
      icon: IconCopy,
      href: newCopyHref(row.id),
      disabledReason: whyNot("restore.run", whyNoCopy),
    },
    {
      label: row.pinned ? "Unpin" : "Pin",
      icon: row.pinned ? IconPinnedOff : IconPinned,
      rule: true,
      onSelect: () => pin.mutate({ row, pinned: !row.pinned }),
      disabledReason: whyNot("snapshot.pin", isKept(row) ? null : whyNoArchive(row)),
    },
    {
      label: row.note === "" ? "Add note" : "Edit note",
      icon: IconPencil,
      onSelect: onNote,
      disabledReason: whyNot("snapshot.pin", null),
    },
    {
      label: "Delete…",
      icon: IconTrash,
      rule: true,
      danger: true,
      onSelect: onDelete,
      disabledReason: whyNot(
        "snapshot.delete",
        row.pinned ? "Pinned snapshots can't be deleted" : inProgress,
      ),
    },
  ];
  return <ActionMenu label="More actions" size="sm" variant="default" actions={actions} />;
}
