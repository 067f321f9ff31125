"use client";

import { IconCamera, IconUpload } from "@tabler/icons-react";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { openTakeDialog } from "../../_lib/take-store.ts";
import { openUploadDialog } from "../../_lib/upload-store.ts";
import classes from "./history-head.module.css";

type Props = {
  page: SnapshotPage | undefined;
  wide: boolean;
  /** True if the history is empty: its primary button is in the middle of the page. */
  quietTake: boolean;
};

/** On a phone, the top bar shows the title, and the buttons are at the bottom. */
export function HistoryHead({ page, wide, quietTake }: Props) {
  if (!wide) return <h1 className="sr-only">Snapshots</h1>;
  return (
    <div className={classes.wideHead}>
      <PageHead
        title="Snapshots"
        sub={page === undefined ? undefined : describeStoredSnapshots(page)}
        actions={
          <>
            <UploadButton />
            <TakeButton primary={!quietTake} />
          </>
        }
      />
    </div>
  );
}

/** The buttons on a phone, above the tabs. */
export function TakeBar() {
  return (
    <div className={classes.bar}>
      <UploadButton />
      <TakeButton primary />
    </div>
  );
}

function UploadButton() {
  return (
    <GuardedButton
      permission="snapshot.upload"
      leftSection={<IconUpload aria-hidden />}
      onClick={openUploadDialog}
    >
      Upload
    </GuardedButton>
  );
}

function TakeButton({ primary }: { primary: boolean }) {
  return (
    <GuardedButton
      permission="snapshot.take"
      variant={primary ? "primary" : "default"}
      leftSection={<IconCamera aria-hidden />}
      onClick={() => openTakeDialog()}
    >
      Take snapshot
    </GuardedButton>
  );
}

const wholeGigabytesFrom = 10e9;

function describeStoredSnapshots(page: SnapshotPage): string {
  if (page.storedCount === 0) return "none yet";
  if (page.storedBytes === 0) return `${formatNumber(page.storedCount)} stored, none on the Snapkeep host`;
  const digits = page.storedBytes < wholeGigabytesFrom ? 1 : 0;
  return `${formatNumber(page.storedCount)} stored, ${formatBytes(page.storedBytes, { digits })}`;
}
