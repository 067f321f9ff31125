"use client";

import { IconArrowBackUp } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";
import css from "./rail.module.css";
import { SideTag } from "./side-tag.tsx";

type Props = {
  dc: Datacenter;
  before: { snapshotId: string; timeText: string; isKept: boolean };
  focus: DifferenceFocus;
  /** False where the page suggests another action. */
  isPrimary: boolean;
  children?: ReactNode;
};

/** Opens the differences between the snapshot before a change and now. */
export function UndoSection({
  dc,
  before: { snapshotId, timeText, isKept },
  focus,
  isPrimary,
  children,
}: Props) {
  const name = `${timeText} snapshot`;
  return (
    <section className={css.uses} aria-label="The snapshot before the change">
      <header>
        <h3>
          Undo uses the{" "}
          {isKept ? <Link href={`/snapshots/${encodeURIComponent(snapshotId)}`}>{name}</Link> : name}
        </h3>
        <SideTag side="Before" />
      </header>
      {children}
      <div className={css.buttons}>
        <GuardedButton
          permission="snapshot.take"
          scopes={[dc]}
          variant={isPrimary ? "primary" : "default"}
          reason={isKept ? null : `The ${name} was deleted or is damaged, and there is no earlier one`}
          leftSection={<IconArrowBackUp aria-hidden />}
          href={buildDifferencesHref(snapshotId, dc, focus)}
        >
          Review and undo…
        </GuardedButton>
      </div>
    </section>
  );
}
