"use client";

import { ActionIcon, Button } from "@mantine/core";
import { IconEye, IconX } from "@tabler/icons-react";
import { useInfiniteQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { ApiError } from "#app/_client/requests/api.ts";
import { pickPanelError } from "#app/_client/requests/staleness.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import type { TimelineUrlPeriod } from "#app/_client/url/datacenter-url.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { sumField } from "#core/kernel/collections/sum.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { folderLogQuery } from "../../queries.ts";
import { actionButtonLooks } from "../action-button.tsx";
import { formatPeriod, PeriodButtons } from "../period-buttons.tsx";
import split from "../split.module.css";
import css from "./folder.module.css";
import { FolderSteps } from "./folder-steps.tsx";
import type { FolderView } from "./step-changes.tsx";

type Props = {
  dc: Datacenter;
  folder: string;
  period: TimelineUrlPeriod;
  /** The folder is still that of the previous search. */
  isOutdated?: boolean;
  /** Whether the folder exists, and which snapshot last had it. */
  presence?: ReactNode;
  search?: ReactNode;
  onClear?: () => void;
  onPlan?: FolderView["onPlan"];
  onPeriod: (period: TimelineUrlPeriod) => void;
};

/** What happened to one folder, newest first, and the way back to each of its states. */
export function FolderHistoryPanel({
  dc,
  folder,
  period,
  isOutdated,
  presence,
  search,
  onClear,
  onPlan,
  onPeriod,
}: Props) {
  const times = useTimeFormatters();
  const [unlimitedFolder, setUnlimitedFolder] = useState<string | null>(null);
  const since = unlimitedFolder === folder ? null : period;
  const log = useInfiniteQuery(folderLogQuery(dc, folder, since));
  const canRestore = useCan("folder.restore", { ...dc, folder }).allowed;
  // While another period loads, the previous one stays. Another folder's steps must not.
  const pages = log.data?.pages.filter((page) => page.folder === folder) ?? [];
  const isEmpty = onPlan !== undefined && log.error instanceof ApiError && log.error.code === "not_found";
  const now = pages[0]?.now ?? null;
  const snapshots = sumField(pages, "snapshots");
  const unchecked = sumField(pages, "unchecked");
  const isWholePeriod = since !== null && !log.hasNextPage && !log.isPlaceholderData;
  return (
    <section className={css.panel} aria-label="History of the folder">
      <header className={`${split.tools} ${css.head}`}>
        <h2>
          <KeyNameText text={folder} className="" dimsFolder />{" "}
          <span className="t3 fs12">
            {onPlan && now?.problem === null && `${formatCountWithNoun(now.keyCount, "key")} `}({times.city})
          </span>
        </h2>
        {search}
        <PeriodButtons
          pressed={since}
          onPress={(pressed) => {
            setUnlimitedFolder(null);
            onPeriod(pressed);
          }}
        />
        {onClear && (
          <ActionIcon aria-label="Back to the timeline" onClick={onClear}>
            <IconX size={14} aria-hidden />
          </ActionIcon>
        )}
      </header>
      {onPlan &&
        pages[0]?.waitingRevertIds.map((id) => (
          <Note
            key={id}
            tone="warn"
            className={css.waiting ?? ""}
            action={
              <Button size="xs" onClick={() => onPlan(id)}>
                Show the plan
              </Button>
            }
          >
            A revert of this folder is waiting for approval.
          </Note>
        ))}
      {pages.length > 0 && (
        <div inert={isOutdated}>
          <FolderSteps
            key={folder}
            view={{ dc, folder, canRestore, onPlan }}
            now={now}
            rows={pages.flatMap((page) => page.rows)}
          />
        </div>
      )}
      {pages.length > 0 && pages.every(({ rows }) => rows.length === 0) && (
        <p className={split.note}>No snapshot of this period has a change. {presence}</p>
      )}
      {pages.length === 0 && !log.isError && <SkeletonList height={48} />}
      {isEmpty && (
        <p className={split.note}>This folder has no keys yet. Its history starts with the first one.</p>
      )}
      {pickPanelError(log) !== null && !isEmpty && (
        <ErrorNote title="Could not load the folder's history." error={log.error} />
      )}
      <footer className={`${split.foot} ${css.foot}`}>
        <span className="grow">
          {pages.length > 0 &&
            `${formatCountWithNoun(snapshots, "snapshot")} ${isWholePeriod ? `in the last ${formatPeriod(period)}` : "searched"}`}
          {unchecked > 0 &&
            `. The folder is so large that ${formatCountWithNoun(unchecked, "snapshot")} could hide a write that kept a value's length.`}
        </span>
        {canRestore && (
          <span className="row">
            <IconEye size={14} aria-hidden />
            Viewing values is recorded in the audit log.
          </span>
        )}
        {(log.hasNextPage || pages.at(-1)?.hasEarlier) && (
          <Button
            {...actionButtonLooks.link}
            loading={log.isFetchingNextPage || log.isPlaceholderData}
            onClick={() => (log.hasNextPage ? void log.fetchNextPage() : setUnlimitedFolder(folder))}
          >
            Show earlier
          </Button>
        )}
      </footer>
    </section>
  );
}
