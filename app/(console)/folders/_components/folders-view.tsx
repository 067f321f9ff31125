"use client";

import { useQuery } from "@tanstack/react-query";
import { timelinePeriods } from "#app/_client/url/datacenter-url.ts";
import { folderParams } from "#app/_client/url/folder-url.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { accountQuery } from "#app/(console)/account/index.ts";
import { FolderHistoryPanel } from "#app/(console)/datacenters/index.ts";
import { RevertDialog } from "./revert-dialog.tsx";

/** A link from a message can also name a subfolder, or be opened by a user with another role. */
export function FoldersView() {
  const account = useQuery(accountQuery);
  const [url, setUrl] = useUrlState(folderParams);
  const ownFolders = account.data?.folders ?? [];
  const { clusterId, datacenter, folder } =
    url.folder === null && ownFolders[0] !== undefined ? ownFolders[0] : { ...url, clusterId: url.cluster };
  if (clusterId === null || datacenter === null || folder === null)
    return account.isError ? (
      <ErrorPanel
        title="Could not load your folders"
        error={account.error}
        onRetry={() => void account.refetch()}
      />
    ) : (
      <Panel>
        <h1 className="sr-only">Your folders</h1>
        {account.isSuccess && (
          <Empty title="You have no folders">
            An administrator can give you the folder role for your team's keys.
          </Empty>
        )}
      </Panel>
    );
  const clusterName = ownFolders.find((ownFolder) => ownFolder.clusterId === clusterId)?.clusterName;
  return (
    <>
      <Crumbs
        items={[{ label: clusterName ? `${clusterName}/${datacenter}` : datacenter }, { label: folder }]}
      />
      <h1 className="sr-only">Your folders</h1>
      <FolderHistoryPanel
        key={`${clusterId}/${datacenter}`}
        dc={{ clusterId, datacenter }}
        folder={folder}
        period={url.since ?? timelinePeriods[0]}
        onPeriod={(since) => setUrl({ since })}
        onPlan={(revert) => setUrl({ revert })}
      />
      {url.revert !== null && (
        <RevertDialog key={url.revert} id={url.revert} onClose={() => setUrl({ revert: null })} />
      )}
    </>
  );
}
