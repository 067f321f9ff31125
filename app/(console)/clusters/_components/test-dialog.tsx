"use client";
import { Modal } from "@mantine/core";
import { useEffect } from "react";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { toSavedClusterTestInput } from "#app/(console)/_cluster-settings/index.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { ConnectionTest } from "./connection-test.tsx";
import { useConnectionTest } from "./use-connection-test.ts";

type Props = DialogProps & { cluster: ClusterView };

/** Tests a saved connection with its stored secrets as soon as it opens. */
export function ConnectionTestDialog({ cluster, opened, onClose }: Props) {
  const { run, report, pending, error } = useConnectionTest();
  useEffect(() => {
    run(toSavedClusterTestInput(cluster)).catch(() => undefined);
  }, [run, cluster]);
  return (
    <Modal opened={opened} onClose={onClose} title={`Test ${cluster.name}`}>
      <ConnectionTest
        report={report}
        pending={pending}
        error={error}
        onTest={() => void run(toSavedClusterTestInput(cluster)).catch(() => undefined)}
      />
    </Modal>
  );
}
