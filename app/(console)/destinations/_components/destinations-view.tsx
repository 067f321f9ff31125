"use client";
import { Button } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { PendingApprovals } from "../../schedules/index.ts";
import { testDestination } from "../actions.ts";
import { coverageQuery } from "../queries.ts";
import { CopyProblemsPanel } from "./copy-problems-panel.tsx";
import { DatabaseBackupsPanel } from "./database-backups-panel.tsx";
import { DestinationDialogs, type OpenDestinationDialog } from "./destination-dialogs.tsx";
import { DestinationsPanel } from "./destinations-panel.tsx";
import { NoDestinations } from "./no-destinations.tsx";
import { OffHostCopiesPanel } from "./off-host-copies-panel.tsx";

/** The destinations, and then which datacenters have an off-host copy. */
export function DestinationsView() {
  const coverage = useQuery(coverageQuery);
  const mayManage = useCan("destination.manage", everywhere).allowed;
  const dialog = useDialog<OpenDestinationDialog>();
  const test = useAction({ mutationFn: (id: string) => awaitActionData(testDestination({ id })) });
  const add = (
    <Button
      variant="primary"
      leftSection={<IconPlus aria-hidden />}
      onClick={() => dialog.open({ act: "add" })}
    >
      Add destination…
    </Button>
  );
  return (
    <>
      <PageHead title="Destinations" {...(mayManage ? { actions: add } : {})} />
      <PendingApprovals />
      {mayManage && <DestinationsPanel dialog={dialog} test={test} />}
      <ListFrame
        list={coverage}
        failed="Could not load copies"
        goesOn="This doesn't affect copying."
        shape={[
          [1, 72],
          [2, 52],
        ]}
      >
        {(destinationList) =>
          destinationList.destinations.length === 0 ? (
            !mayManage && (
              <Panel>
                <NoDestinations mayManage={false} />
              </Panel>
            )
          ) : (
            <OffHostCopiesPanel coverage={destinationList} />
          )
        }
      </ListFrame>

      {mayManage && <DatabaseBackupsPanel dialog={dialog} />}
      {coverage.data !== undefined && coverage.data.troubles.length > 0 && (
        <CopyProblemsPanel coverage={coverage.data} mayManage={mayManage} />
      )}
      <DestinationDialogs dialog={dialog} onAdded={test.mutate} />
    </>
  );
}
