"use client";
import { IconPencil, IconPlugConnected, IconTrash } from "@tabler/icons-react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import type { ClusterView, DatacenterHealth } from "#core/platform/clusters/contract.ts";

export type ClusterDialogRequest =
  | { act: "edit" | "remove" | "test"; cluster: ClusterView }
  | { act: "removeDatacenter"; cluster: ClusterView; datacenter: string };

type Props = {
  cluster: ClusterView;
  health: readonly DatacenterHealth[];
  onAct: (act: ClusterDialogRequest) => void;
};

const fromEnvironment =
  "Configured through CONSUL_HTTP_ADDR and related environment variables. Change them and restart Snapkeep.";

export function ClusterMenu({ cluster, health, onAct }: Props) {
  const can = useCan("cluster.manage", { clusterId: cluster.id, datacenter: null });
  const refusal = can.allowed ? null : can.reason;
  const editReason = refusal ?? cluster.fixed ?? null;
  const removeReason = editReason ?? (cluster.source === "environment" ? fromEnvironment : null);
  const createActionHandler = (name: "edit" | "remove" | "test") => () => onAct({ act: name, cluster });
  const unlisted = health.filter(({ isListed }) => !isListed);
  return (
    <ActionMenu
      label={`Actions for ${cluster.name}`}
      actions={[
        {
          label: "Test connection",
          icon: IconPlugConnected,
          onSelect: createActionHandler("test"),
          disabledReason: refusal,
        },
        {
          label: "Edit…",
          icon: IconPencil,
          onSelect: createActionHandler("edit"),
          disabledReason: editReason,
        },
        ...unlisted.map(({ datacenter }) => ({
          label: `Remove datacenter ${datacenter}…`,
          icon: IconTrash,
          onSelect: () => onAct({ act: "removeDatacenter", cluster, datacenter }),
          disabledReason: refusal,
          danger: true,
        })),
        {
          label: "Remove…",
          icon: IconTrash,
          onSelect: createActionHandler("remove"),
          disabledReason: removeReason,
          danger: true,
          rule: true,
        },
      ]}
    />
  );
}
