"use client";
import { ActionIcon } from "@mantine/core";
import { IconArrowLeft } from "@tabler/icons-react";

/** On a phone, the selection replaces its list. This button leads back, and takes the focus that the list had. */
export function PaneBack({ label, onClick }: { label: string; onClick: () => void }) {
  return (
    <ActionIcon className="below-768" aria-label={label} autoFocus onClick={onClick}>
      <IconArrowLeft aria-hidden />
    </ActionIcon>
  );
}
