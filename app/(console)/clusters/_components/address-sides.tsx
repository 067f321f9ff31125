"use client";
import { Button } from "@mantine/core";
import { lazy } from "react";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import type { AddressSide, ClusterView } from "#core/platform/clusters/contract.ts";
import css from "./address-notes.module.css";
import { useWhyAddressesFixed } from "./use-why-addresses-fixed.ts";

const ChooseSideDialog = lazy(() =>
  import("./choose-side-dialog.tsx").then((module) => ({ default: module.ChooseSideDialog })),
);

/** A button for each group of addresses. They look alike, because Snapkeep can't tell which is right. */
export function AddressSides({ cluster }: { cluster: ClusterView }) {
  const dialog = useDialog<AddressSide>();
  const whyFixed = useWhyAddressesFixed(cluster);
  if (whyFixed !== null) return <p className={css.sides}>{whyFixed}</p>;
  return (
    <div className={css.sides}>
      {cluster.sides?.map((side) => (
        <Button key={side.addresses.join()} size="xs" onClick={() => dialog.open(side)}>
          Use only {side.addresses[0]}
          {side.addresses.length > 1 && ` and ${side.addresses.length - 1} more`}…
        </Button>
      ))}
      <DialogSlot dialog={dialog}>
        {(common, side) => <ChooseSideDialog cluster={cluster} side={side} {...common} />}
      </DialogSlot>
    </div>
  );
}
