import { ActionIcon } from "@mantine/core";
import { IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { PanelFooter } from "../layout/panel.tsx";

/** `cursor` undefined: there is no such page. */
type PageLink<Cursor> = { label: string; cursor: Cursor | undefined };
type Props<Cursor> = {
  /** Says what the page shows. */
  status?: ReactNode;
  previous: PageLink<Cursor>;
  next: PageLink<Cursor>;
  onPage: (cursor: Cursor) => void;
  children?: ReactNode;
};

export function Pager<Cursor>({ status, previous, next, onPage, children }: Props<Cursor>) {
  const renderButton = ({ label, cursor }: PageLink<Cursor>, icon: ReactNode) => (
    <ActionIcon
      size="xs"
      aria-label={label}
      disabled={cursor === undefined}
      onClick={() => cursor !== undefined && onPage(cursor)}
    >
      {icon}
    </ActionIcon>
  );
  return (
    <PanelFooter>
      <span className="tn grow" role={status === undefined ? undefined : "status"}>
        {status}
      </span>
      {children}
      <nav aria-label="Pages" className="row">
        {renderButton(previous, <IconChevronLeft aria-hidden />)}
        {renderButton(next, <IconChevronRight aria-hidden />)}
      </nav>
    </PanelFooter>
  );
}
