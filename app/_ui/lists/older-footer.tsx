import { ActionIcon } from "@mantine/core";
import { IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import { PanelFooter } from "../layout/panel.tsx";

export type Paging = {
  /** Null on the first page. */
  cursor: string | null;
  onCursor: (cursor: string | null) => void;
};

/** Links to the first and to the next page; empty if there is only one. */
export function OlderFooter({
  what,
  nextCursor,
  cursor,
  onCursor,
}: Paging & { what: string; nextCursor: string | null }) {
  if (nextCursor === null && cursor === null) return null;
  return (
    <PanelFooter>
      <span className="grow" />
      <ActionIcon
        size="xs"
        aria-label={`Latest ${what}`}
        disabled={cursor === null}
        onClick={() => onCursor(null)}
      >
        <IconChevronLeft aria-hidden />
      </ActionIcon>
      <ActionIcon
        size="xs"
        aria-label={`Older ${what}`}
        disabled={nextCursor === null}
        onClick={() => onCursor(nextCursor)}
      >
        <IconChevronRight aria-hidden />
      </ActionIcon>
    </PanelFooter>
  );
}
