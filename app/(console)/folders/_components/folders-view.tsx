"use client";

import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { ApiError } from "#app/_client/requests/api.ts";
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

/** Whether a request got 403 while this folder was shown. All that was loaded about folders is dropped then. */
function useRefusal(folderKey: string): boolean {
  const client = useQueryClient();
  const [refusedKey, setRefusedKey] = useState<string | null>(null);
  useEffect(
    () =>
      client.getQueryCache().subscribe((event) => {
        const error: unknown =
          event.type === "updated" && event.action.type === "error" && event.action.error;
        const isAboutFolder = JSON.stringify(event.query.queryKey).includes("/folders/");
        if (isAboutFolder && error instanceof ApiError && error.code === "forbidden")
          setRefusedKey(folderKey);
      }),
    [client, folderKey],
  );
  const isRefused = refusedKey === folderKey;
  useEffect(() => {
    if (!isRefused) return;
    client.removeQueries({ type: "inactive" });
    void client.invalidateQueries(accountQuery);
  }, [client, isRefused]);
  return isRefused;
}

/** A link from a message can also name a subfolder, or be opened by a user with another role. */
export function FoldersView() {
  const account = useQuery(accountQuery);
  const [url, setUrl] = useUrlState(folderParams);
  // A folder stays here if the user loses it, so that the page can say so.
  const [ownFolders, setOwnFolders] = useState(account.data?.folders ?? []);
  if ((account.data?.folders.length ?? 0) > ownFolders.length) setOwnFolders(account.data?.folders ?? []);
  const ownFolder =
    url.folder === null ? ownFolders[0] : ownFolders.find((entry) => url.folder?.startsWith(entry.folder));
  const folder = url.folder ?? ownFolder?.folder ?? null;
  const clusterId = url.cluster ?? (ownFolder ?? ownFolders[0])?.clusterId ?? null;
  const datacenter = url.datacenter ?? (ownFolder ?? ownFolders[0])?.datacenter ?? null;
  const isRefused = useRefusal(`${clusterId}/${datacenter}/${folder}`);
  if (clusterId === null || datacenter === null || folder === null)
    return account.isError ? (
      <ErrorPanel title="Could not load your folders" error={account.error} onRetry={account.refetch} />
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
  if (isRefused)
    return (
      <Panel>
        <h1 className="sr-only">Your folders</h1>
        <Empty title={`${folder} ${ownFolder === undefined ? "isn't" : "is no longer"} your folder`}>
          You don't have the folder role for it. If you need it, ask an administrator.
        </Empty>
      </Panel>
    );
  const clusterName = ownFolders.find((entry) => entry.clusterId === clusterId)?.clusterName;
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
        <RevertDialog
          id={url.revert}
          onPlan={(revert) => setUrl({ revert })}
          onClose={() => setUrl({ revert: null })}
        />
      )}
    </>
  );
}
