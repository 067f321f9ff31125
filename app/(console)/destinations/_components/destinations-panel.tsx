"use client";
import { Button } from "@mantine/core";
import { IconHistory, IconLock, IconPencil, IconSend, IconTrash } from "@tabler/icons-react";
import { type UseMutationResult, useQuery } from "@tanstack/react-query";
import { toServerMs } from "#app/_client/requests/server-clock.ts";
import { pickPanelError } from "#app/_client/requests/staleness.ts";
import { snapshotStatusQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import type { DialogController } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelBody } from "#app/_ui/layout/panel.tsx";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { describeEncryptionQuestion } from "#core/backup/destinations/names.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { destinationsQuery } from "../queries.ts";
import { destinationColumns, isSnapkeepHostRow, type SnapkeepHostRow } from "./destination-columns.tsx";
import type { DestinationDialogName, OpenDestinationDialog } from "./destination-dialogs.tsx";
import css from "./destinations.module.css";
import { NoDestinations } from "./no-destinations.tsx";

type Test = Pick<
  UseMutationResult<unknown, Error, string>,
  "error" | "isSuccess" | "mutate" | "submittedAt" | "variables"
>;

/** Lists the destinations with the number of copies, their protection, and problems. */
export function DestinationsPanel({
  dialog,
  test,
}: {
  dialog: DialogController<OpenDestinationDialog>;
  test: Test;
}) {
  const query = useQuery(destinationsQuery);
  const status = useQuery(snapshotStatusQuery).data;
  const toHostRow = (folder: string): SnapkeepHostRow => ({
    id: "host",
    folder,
    count: status?.localCount,
    bytes: status?.storedBytes,
    freeBytes: status?.freeBytes ?? null,
  });
  const createDialogOpener = (destination: Destination) => (dialogName: DestinationDialogName) =>
    dialog.open({ act: dialogName, destination });
  const tested = query.data?.destinations.find(({ id }) => id === test.variables);
  const testError = tested === undefined ? null : test.error;
  const hasPassed = test.isSuccess && tested?.hold === null;
  const error = testError ?? pickPanelError(query);
  const errorTitle = testError === null ? "Could not load the destinations." : `Can't use ${tested?.name}.`;
  return (
    <Panel aria-busy={query.isPending}>
      {(error !== null || hasPassed) && (
        <PanelBody>
          <ErrorNote title={errorTitle} error={error} />
          {hasPassed && (
            <Note
              tone="good"
              title={`Test passed: Snapkeep can write, read, list and delete files in ${tested.name}.`}
              role="status"
            >
              Tested at <Time at={toServerMs(test.submittedAt)} />.
            </Note>
          )}
        </PanelBody>
      )}
      {query.isPending && <SkeletonList rows={2} height={52} />}
      {query.data !== undefined && (
        <DataTable
          label="Destinations"
          density="tall"
          columns={destinationColumns}
          rows={[toHostRow(query.data.archivesFolder), ...query.data.destinations]}
          rowKey={({ id }) => id}
          below={(row) => (isSnapkeepHostRow(row) ? null : renderProblemLines(row, createDialogOpener(row)))}
          actions={(row) =>
            !isSnapkeepHostRow(row) && (
              <Menu destination={row} onTest={() => test.mutate(row.id)} onAsk={createDialogOpener(row)} />
            )
          }
        />
      )}
      {query.data?.destinations.length === 0 && <NoDestinations mayManage />}
    </Panel>
  );
}

/** Why copies are missing, and what waits for a decision. */
function renderProblemLines(destination: Destination, onAsk: (dialogName: DestinationDialogName) => void) {
  const { hold, fault, searchText, skippedFolders, older, unaccepted, enabled } = destination;
  const problem = hold?.text ?? fault ?? searchText;
  const lines: { text: string; act?: DestinationDialogName; href?: string; label?: string }[] = [];
  const question = describeEncryptionQuestion(destination.encryptionState, destination.fixed !== null);
  if (question !== null) lines.push({ text: question, act: "encrypt", label: "Encrypt…" });
  else if (!enabled && destination.fixed === null)
    lines.push({ text: "It gets no copies until you enable it.", act: "edit", label: "Edit…" });
  if (hold !== null && hold.reason !== "unreachable")
    lines.push({ text: hold.text, act: "confirm", label: "Confirm location…" });
  else if (problem !== null) lines.push({ text: problem });
  else if (older > 0 && enabled)
    lines.push({
      text: `${formatCountWithNoun(older, "existing snapshot hasn't", "existing snapshots haven't")} been copied.`,
      act: "older",
      label: "Copy…",
    });
  if (unaccepted > 0) {
    const text = `${formatCountWithNoun(unaccepted, "unknown snapshot")} found here. Retention won't delete unknown snapshots until you release them.`;
    lines.push({ text, href: "/schedules#kept", label: "Show list" });
  }
  if (skippedFolders.length > 0) lines.push({ text: describeSkippedFolders(skippedFolders) });
  if (destination.fileSystem === "fuse.rclone") lines.push({ text: rcloneText });
  if (lines.length === 0) return null;
  return lines.map(({ text, act: dialogName, href, label }) => (
    <div key={text} className={css.more}>
      <span className={text === problem ? "c-late" : "t2"}>{text}</span>
      {href !== undefined && (
        <Button size="xs" component={Link} href={href}>
          {label}
        </Button>
      )}
      {dialogName !== undefined && (
        <Button size="xs" onClick={() => onAsk(dialogName)}>
          {label}
        </Button>
      )}
      {dialogName === "encrypt" && destination.fixed === null && (
        <Button size="xs" onClick={() => onAsk("unencrypted")}>
          Leave unencrypted…
        </Button>
      )}
    </div>
  ));
}

const rcloneText =
  "An rclone mount doesn't count as off-host, because its cache can keep a copy on the Snapkeep host. Add a bucket, a container or a file server.";

function describeSkippedFolders(folders: readonly string[]): string {
  return `Snapkeep skips ${formatCountWithNoun(folders.length, "folder")} that it has no permission to read: ${formatShortList(folders, 5)}. This doesn't affect any known copy.`;
}

type MenuProps = {
  destination: Destination;
  onTest: () => void;
  onAsk: (dialogName: DestinationDialogName) => void;
};

function Menu({ destination: { name, isSealed, fixed, older }, onTest, onAsk }: MenuProps) {
  return (
    <ActionMenu
      label={`Actions for ${name}`}
      actions={[
        { label: "Test", icon: IconSend, onSelect: onTest },
        {
          label: "Copy existing snapshots…",
          icon: IconHistory,
          disabledReason: older === 0 ? "All existing snapshots are copied or waiting." : null,
          onSelect: () => onAsk("older"),
        },
        {
          label: isSealed ? "Change encryption keys…" : "Encrypt…",
          icon: IconLock,
          onSelect: () => onAsk("encrypt"),
        },
        { label: "Edit…", icon: IconPencil, disabledReason: fixed, onSelect: () => onAsk("edit") },
        {
          label: "Remove…",
          icon: IconTrash,
          danger: true,
          rule: true,
          disabledReason: fixed,
          onSelect: () => onAsk("remove"),
        },
      ]}
    />
  );
}
