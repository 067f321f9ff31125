"use client";

import { Button } from "@mantine/core";
import { type Icon, IconCheck, IconCopy, IconLink } from "@tabler/icons-react";
import { useCopyToClipboard } from "#app/_ui/controls/copy-button.tsx";
import { formatActor } from "#app/_ui/text/actor-name.ts";
import type { AuditEntryDetail } from "#core/platform/audit/contract.ts";
import { emptyAuditFilters } from "../../_lib/filters.ts";
import type { AuditUrl } from "../use-audit-url.ts";
import css from "./entry-drawer.module.css";

type Props = { detail: AuditEntryDetail; onFilter: AuditUrl["change"] };

export function DrawerFooter({ detail, onFilter }: Props) {
  return (
    <footer className={css.footer}>
      <CopyAction label="Copy link" icon={IconLink} text={() => buildEntryUrl(detail.entry)} />
      <CopyAction
        label="Copy JSON"
        icon={IconCopy}
        text={() => JSON.stringify(omitNeighbors(detail), null, 2)}
      />
      <span className="grow" />
      <Button
        variant="ghost"
        onClick={() => onFilter({ ...emptyAuditFilters, actor: detail.actorName, entry: null })}
      >
        <span className={css.by}>Entries by {formatActor(detail.actorName, detail.actorKind)}</span>
      </Button>
    </footer>
  );
}

const buildEntryUrl = (entry: number): string => `${window.location.origin}/audit?entry=${entry}`;

/** The entry itself with its hash, without neighboring entries. */
function omitNeighbors({
  correlated: _rows,
  neighbours: _beside,
  nextHash: _next,
  ...row
}: AuditEntryDetail) {
  return row;
}

type CopyProps = { label: string; icon: Icon; text: () => string };

/** Shows a confirmation for two seconds, also for screen readers. */
function CopyAction({ label, icon: Picture, text }: CopyProps) {
  const [copied, copy] = useCopyToClipboard();
  return (
    <Button
      leftSection={copied ? <IconCheck className="c-good" aria-hidden /> : <Picture aria-hidden />}
      onClick={() => copy(text())}
    >
      {label}
      <span className="sr-only" role="status">
        {copied ? "Copied" : ""}
      </span>
    </Button>
  );
}
